package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sort"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/pace"
	"abad/internal/retry"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// certificateWriter stores certificates. Then it deletes what they make unnecessary: journals and
// messages for peers. Votes do not wait for it.
type certificateWriter struct {
	store     *store.Store
	transport *net.Transport
	head      *head
	pruner    pruner
	wake      chan struct{}

	mu    sync.Mutex
	certs []ledger.Certified // by height
}

func (w *certificateWriter) add(certs []ledger.Certified) {
	w.mu.Lock()
	w.certs = append(w.certs, certs...)
	w.mu.Unlock()
	pace.Wake(w.wake)
}

// prunePause is how often a node looks for old payload to delete. New certificates are no reason for that: an idle
// cluster has none, and a peer may have come back, or the operator may have lowered retain.
const prunePause = time.Second

func (w *certificateWriter) run(ctx context.Context) error {
	look := time.NewTicker(prunePause)
	defer look.Stop()
	if w.pruner.retain == 0 {
		look.Stop()
	}
	for {
		var err error
		select {
		case <-ctx.Done():
			return nil
		case <-w.wake:
			err = w.write()
		case <-look.C:
			if certified := w.head.certified.Load(); certified > 0 {
				err = w.pruner.prune(certified)
			}
		}
		if err != nil && !errors.Is(err, store.ErrCorrupt) { // pruning goes on after the repair
			return err
		}
	}
}

// write stores the certificates that are ready. If the block of a certificate is not durable yet,
// the certificate waits; the block will wake the writer again.
func (w *certificateWriter) write() error {
	w.mu.Lock()
	certs := w.certs
	early := sort.Search(len(certs), func(i int) bool { return certs[i].Epoch > w.store.Height() })
	w.certs = certs[early:]
	w.mu.Unlock()
	if early == 0 {
		return nil
	}
	var ready []store.Certificate
	for _, c := range certs[:early] {
		if !c.Certificate.IsZero() { // the last block of an ended era needs none
			ready = append(ready, store.Certificate{Height: c.Epoch, Data: c.Certificate.Encode()})
		}
	}
	certified := certs[early-1].Epoch
	if err := w.store.PutCertificates(ready); err != nil {
		return err
	}
	if err := w.store.Trim(certified); err != nil {
		return fmt.Errorf("journal: %w", err)
	}
	w.head.certified.Store(certified)
	w.transport.Release(certified)
	w.transport.SetPosition(w.head.position())
	w.head.changed.Signal()
	if err := w.pruner.prune(certified); err != nil {
		return fmt.Errorf("prune: %w", err)
	}
	return nil
}

// gatherCertificate makes a certificate for a block of the store.
func (n *Node) gatherCertificate(ctx context.Context, height uint64) (c ledger.Certificate, err error) {
	block, err := logstore.ReadBlock(n.store, height)
	if err != nil {
		return c, err
	}
	if n.onRetiredKeyAlone(height) {
		return n.driver.certifier.gather(ctx, n.peers, height, block.Hash())
	}
	own, err := n.signBlock(block.Header)
	if err != nil {
		return c, err
	}
	return n.driver.certifier.gather(ctx, n.peers, height, block.Hash(), own)
}

// serveShares signs a block for a peer. If the block is not here yet, it waits a little.
func (n *Node) serveShares(ctx context.Context, body []byte) ([]byte, error) {
	var height uint64
	if err := codec.Unmarshal(body, &height); err != nil {
		return nil, fmt.Errorf("request for shares: %w", err)
	}
	ctx, cancel := context.WithTimeout(ctx, retry.Hold)
	defer cancel()
	if err := n.head.waitFor(ctx, func() bool { return n.store.Height() >= height }); err != nil {
		return nil, err
	}
	block, err := logstore.ReadBlock(n.store, height)
	if err != nil {
		return nil, err
	}
	share, err := n.signBlock(block.Header)
	if err != nil {
		return nil, err
	}
	return codec.Marshal(share), nil
}

// signBlock signs a block of the store. The last one of an era has to wait for its certificate: the replica
// knows when to sign it.
func (n *Node) signBlock(h ledger.BlockHeader) (c ledger.Cert, err error) {
	if h.Last && h.Epoch > n.head.certified.Load() || n.onRetiredKeyAlone(h.Epoch) {
		return c, logstore.ErrUncertified
	}
	return n.driver.certifier.shares(h.Epoch, h.Hash()), nil
}

// onRetiredKeyAlone reports whether a block of the store is of an earlier key, and does not lead to a known end of an
// era yet. This node may have taken it from former members while it was away, so it must not vouch for it.
func (n *Node) onRetiredKeyAlone(block uint64) bool {
	if block == 0 || n.keys.Of(block) == n.keys.Present {
		return false
	}
	height := n.store.Height()
	return !slices.ContainsFunc(n.keys.Ended[n.keys.Ended.Of(block)-1:], func(end bft.Tip) bool { return end.Height <= height })
}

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

// lastUnneeded is the last block whose values nobody needs: neither the agreements and the unsealer of this node, nor a
// peer. With PruneAnyway peers do not count.
func (n *Node) lastUnneeded() uint64 {
	if n.config.PruneAnyway {
		return n.agreer.prunable(n.unsealer.Height())
	}
	return n.agreer.prunable(min(n.unsealer.Height(), n.lastCertifiedByAll()))
}

// lastCertifiedByAll is the last block that all other nodes have certified, as far as this node knows.
func (n *Node) lastCertifiedByAll() uint64 {
	least := n.Height()
	for id := range n.peers.others() {
		least = min(least, n.driver.catchUp.positions.of(id).Certified)
	}
	return least
}
