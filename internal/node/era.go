package node

import (
	"context"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/node/offline"
	"abad/internal/node/rollback"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/net"
)

// Over is the end of an era, as a node has it on its disk.
type Over struct {
	Last        bft.Tip
	Header      ledger.BlockHeader // of that block; Next names the next era
	Certificate []byte             // of that block
	Met         bft.IDSet          // the members that this node has heard in this era
}

// Succeed tells the node that the next era can begin, see [ledger.Succeed].
func (n *Node) Succeed(ctx context.Context, next bft.Hash) error {
	n.head.SetSuccessor(next)
	return n.driver.tell(ctx, ledger.Succeed{Next: next})
}

// End returns the last block of the era, or 0 while the log does not say when it ends.
func (n *Node) End(ctx context.Context) (last uint64, err error) {
	err = n.driver.do(ctx, func() { last, _ = n.driver.replica.Log().End() })
	return last, err
}

// Transport returns the node's links.
func (n *Node) Transport() *net.Transport { return n.peers.Transport }

// AwaitEnd returns when the node has the last block of its era with the certificate, or nil when the
// node stops. It goes on running, and helps the others to the same.
func (n *Node) AwaitEnd(ctx context.Context) (*Over, error) {
	over := new(Over)
	if n.head.Wait(ctx, n.head.Over) != nil || n.driver.do(ctx, func() { over.Met = n.driver.replica.Past().Met }) != nil {
		return nil, nil
	}
	over.Last.Height = n.head.EraEnd()
	err := n.copy.Repairer.Retry(ctx, func(context.Context) error {
		block, err := logstore.ReadBlock(n.store, over.Last.Height)
		if err != nil {
			return err
		}
		c, err := logstore.ReadCertificate(n.store, over.Last.Height)
		over.Last.Hash, over.Header, over.Certificate = block.Hash(), block.Header, c.Block
		return err
	})
	if err != nil || over.Certificate == nil {
		return nil, err
	}
	return over, nil
}

// enterEra begins an era. Blocks and batches stay. The journal goes, because what a node said in an
// earlier era does not bind it in this one, but for decisions that may have been made. After a crash,
// it runs again.
func (n *Node) enterEra(p rollback.Past, known bool) (rollback.Past, error) {
	if known {
		if err := offline.CheckEntry(n.store, p, n.rules); err != nil {
			return p, err
		}
		p.Silent = replica.Forgotten // in case somebody takes the home back to the old era
		if err := p.Write(n.store); err != nil {
			return p, err
		}
		if err := n.Outcomes.EndEra(p.Ended.Era()); err != nil {
			return p, err
		}
		for _, epoch := range n.store.Epochs() {
			if err := n.store.Drop(epoch); err != nil {
				return p, err
			}
		}
		if err := rollback.DropMet(n.store); err != nil {
			return p, err
		}
	}
	entry := replica.PastAtEntry(n.quorum, n.config.First)
	p = rollback.Past{Ended: n.config.Ended, New: entry.New, Silent: entry.Silent}
	if !n.config.First {
		n.config.Log.Warn("the store is empty but the node has run before: recovering, not voting until it cannot contradict its earlier votes")
	}
	return p, p.Write(n.store)
}
