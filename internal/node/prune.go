package node

import (
	"errors"

	"abad/internal/logstore"
	"abad/ledger"
	"abad/store"
)

// pruneStep is how many blocks are pruned at once, so that a large backlog does not delay
// certificates.
const pruneStep = 256

// pruner deletes the payload of old blocks. It keeps a block until every node of the roster has
// reported a certificate for it, because otherwise a peer that was away for long could not catch up
// from here. The operator can turn this off.
type pruner struct {
	retain      uint64 // blocks to keep; 0: all
	old         uint64 // up to here, blocks can be of the first release, see [logstore.SkipCheck]
	pruned      uint64
	checked     bool   // set once the payload that a crash may have left is gone
	nameless    uint64 // the names of values are deleted up to this block
	store       *store.Store
	restoreFrom func(height uint64) uint64 // see [ledger.Machine.RestoreFrom]
	needed      func() uint64              // the last block whose payload nobody needs
}

// prune deletes the payload of old blocks, up to block certified at most. It first stores how far
// it will get, so that after a crash no half-deleted block counts as complete. The next start
// deletes the rest.
func (p *pruner) prune(certified uint64) error {
	if !p.checked {
		if err := p.dropBatches(p.pruned-min(p.pruned, pruneStep), p.pruned); err != nil {
			return err
		}
		p.checked = true
	}
	retain := p.retain
	if certified < p.old {
		retain = max(retain, ledger.RepeatBlocks) // the next ones may have skipped their values
	}
	if p.retain == 0 || certified <= retain {
		return nil
	}
	until := min(certified-retain, p.needed(), p.pruned+pruneStep)
	if until <= p.pruned {
		return nil
	}
	if err := logstore.SetPruned(p.store, until); err != nil {
		return err
	}
	if err := p.dropBatches(p.pruned, until); err != nil {
		return err
	}
	p.pruned = until
	return p.dropNames()
}

// dropBatches deletes the payload of blocks after+1 to until.
func (p *pruner) dropBatches(after, until uint64) error {
	for h := after + 1; h <= until; h++ {
		block, err := logstore.ReadBlock(p.store, h)
		if err != nil {
			return err
		}
		for _, t := range block.Batches {
			if err := p.store.DropBatch(t.Digest); err != nil && !errors.Is(err, store.ErrNotFound) {
				return err
			}
		}
	}
	return nil
}

// dropNames deletes names of values that the ledger will not need again.
func (p *pruner) dropNames() error {
	last := min(p.pruned, p.restoreFrom(p.store.Height())-1)
	if last <= p.nameless {
		return nil
	}
	next, err := p.store.DropNames(p.nameless+1, last)
	p.nameless = next - 1
	return err
}

// lastUnneeded is the last block whose values nobody needs: neither the agreements of this node, nor a
// peer. With PruneAnyway peers do not count.
func (n *Node) lastUnneeded() uint64 {
	if n.config.PruneAnyway {
		return n.agreer.prunable(n.Height())
	}
	return n.agreer.prunable(n.lastCertifiedByAll())
}

// lastCertifiedByAll is the last block that all other nodes have certified, as far as this node knows.
func (n *Node) lastCertifiedByAll() uint64 {
	least := n.Height()
	for id := range n.peers.others() {
		least = min(least, n.driver.catchUp.position(id).Certified)
	}
	return least
}
