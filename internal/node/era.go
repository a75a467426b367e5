package node

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/replica"
	"abad/ledger"
	"abad/net"
	"abad/store"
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
	n.head.own.Store(next)
	return n.driver.tell(ctx, ledger.Succeed{Next: next})
}

// End returns the last block of the era, or 0 while the log does not say when it ends.
func (n *Node) End(ctx context.Context) (last uint64, err error) {
	err = n.driver.do(ctx, func() { last, _ = n.driver.replica.Log().End() })
	return last, err
}

// Transport returns the node's links.
func (n *Node) Transport() *net.Transport { return n.transport }

// AwaitEnd returns when the node has the last block of its era with the certificate, or nil when the
// node stops. It goes on running, and helps the others to the same.
func (n *Node) AwaitEnd(ctx context.Context) (*Over, error) {
	over := new(Over)
	if n.head.waitFor(ctx, n.head.over) != nil || n.driver.do(ctx, func() { over.Met = n.driver.replica.Past().Met }) != nil {
		return nil, nil
	}
	over.Last.Height = n.head.end.Load()
	err := n.repairer.Retry(ctx, func(context.Context) error {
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
func (n *Node) enterEra(p past, known bool) (past, error) {
	if known {
		if err := checkEntry(n.store, p, n.rules); err != nil {
			return p, err
		}
		p.Silent = replica.Forgotten // in case somebody takes the home back to the old era
		if err := p.write(n.store); err != nil {
			return p, err
		}
		if err := n.keepStances(p.Ended.Era()); err != nil {
			return p, err
		}
		for _, epoch := range n.store.Epochs() {
			if err := n.store.Drop(epoch); err != nil {
				return p, err
			}
		}
		if err := n.store.DropMeta(metMeta); err != nil {
			return p, err
		}
		if len(p.Ended) < len(n.config.Former) { // the key has changed, and with it the book
			if err := n.endBook(p.Ended.Era()); err != nil {
				return p, err
			}
		}
	}
	entry := replica.PastAtEntry(n.quorum, n.config.First)
	p = past{Ended: n.config.Ended, New: entry.New, Silent: entry.Silent}
	if !n.config.First {
		n.config.Log.Warn("the store is empty but the node has run before: recovering, not voting until it cannot contradict its earlier votes")
	}
	return p, p.write(n.store)
}

// ErrLaterEra: the store has been in a later era than cluster.toml.
var ErrLaterEra = errors.New("the store is from a later era than cluster.toml")

// StoreState describes the store of a node that is not running.
type StoreState struct {
	Last   bft.Tip // the last block
	Silent bool    // the node does not know what it has said, and will be silent at first
	// Converted says that the first release has made the store.
	Converted bool
	// Forgotten is the last block whose values the node does not know any more, see [bft.Tip].
	Forgotten uint64
	Next      bool // the members or the key have changed after the era of the store: its node goes on by itself
}

// CheckStore opens the store in dir and checks that it fits the log described by rules. The error
// is [ledger.ErrEra] if the store has blocks that are not in this log, or [ErrLaterEra]. first says
// that the node has never run in the current era.
func CheckStore(dir string, rules ledger.Config, first bool) (st StoreState, err error) {
	s, err := store.Open(dir, withConversion(store.Options{}))
	if err != nil {
		return st, err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	p, known, err := readPast(s)
	if err != nil {
		return st, err
	}
	if st.Last.Height = s.Height(); st.Last.Height > 0 {
		block, err := logstore.ReadBlock(s, st.Last.Height)
		if err != nil {
			return st, err
		}
		st.Last.Hash = block.Hash()
	}
	if known && slices.Equal(p.Ended, rules.Ended) {
		st.Silent = p.Silent > st.Last.Height
	} else {
		st.Silent = !first
	}
	if st.Converted, err = logstore.ReadMeta(s, convertedMeta, &st.Forgotten); err != nil {
		return st, err
	}
	if len(p.Ended) < len(rules.Ended) {
		st.Next = endedByChange(s, rules.Ended[len(p.Ended):])
	}
	return st, checkEntry(s, p, rules)
}

// checkEntry checks that a store is of no later era, and that all of its blocks are in the log.
func checkEntry(s *store.Store, p past, rules ledger.Config) error {
	if len(p.Ended) > len(rules.Ended) {
		way := p.Ended.Command("DIR")
		if endedByChange(s, p.Ended[len(rules.Ended):]) {
			way = "the cluster.toml of another node, and then abad recover-share --home DIR"
		}
		return fmt.Errorf("%w: %d, not %d. To update the home, use: %s", ErrLaterEra, p.Ended.Era(), rules.Ended.Era(), way)
	}
	return logstore.CheckLog(s, rules)
}

// endedByChange reports whether one of these eras has ended with a change of the members or the key, as far as a
// store knows.
func endedByChange(s *store.Store, ended bft.Ended) bool {
	return slices.ContainsFunc(ended, func(t bft.Tip) bool {
		block, err := logstore.ReadBlock(s, t.Height)
		return err == nil && block.Header.Last && t.Height <= s.Certified()
	})
}
