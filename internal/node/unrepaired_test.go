package node

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/node/wire"
	"abad/internal/protocol/outcome"
	"abad/internal/testing/tier"
	"abad/store"
)

// In these tests a record rots at node 3, nodes 0 and 1 have pruned it, and node 2 is gone for good.

// makeUnreadable ruins a record of a block.
func makeUnreadable(s *store.Store, kind store.Kind, height uint64) error {
	if kind != store.KindBatch {
		return s.Repair(store.Corruption{Kind: kind, Height: height}, []byte("rot"))
	}
	block, err := logstore.ReadBlock(s, height)
	if err != nil {
		return err
	}
	return s.DropBatch(block.Batches[0].Digest)
}

// pruneAtPeers makes blocks until nodes 0 and 1 lack a record.
func (c thirds) pruneAtPeers(kind store.Kind, height uint64) {
	has := func(i int) bool {
		names, _ := c.nodes[i].store.BlockNames(height)
		return !c.nodes[i].Lacks(height) || kind == store.KindNames && len(names) > 0 || kind == store.KindBlock && c.nodes[i].store.HasBlock(height)
	}
	for slices.ContainsFunc(c.steady, has) {
		c.makeBlocks(10, 0)
	}
	c.quiet()
}

// newArchive starts a cluster in which only node 3 keeps all values and headers.
func newArchive(t *testing.T) thirds {
	c := newThirds(t, 4)
	c.confs[0].Retain.Headers, c.confs[1].Retain.Headers, c.confs[3].Retain.Blocks = 200, 200, 0
	c.begin()
	return c
}

// strandReaders stops node 3, and makes its topics, agreements and unsealer read the log again, with one record ruined.
func (c thirds) strandReaders(kind store.Kind, height uint64) {
	c.pruneAtPeers(kind, height)
	c.kill(2)
	c.kill(3)
	c.change(3, func(s *store.Store) error {
		return errors.Join(makeUnreadable(s, kind, height), s.DropMeta("agreements"), s.DropMeta("outcomes-read"), s.DropMeta("unsealed"),
			os.RemoveAll(filepath.Join(c.confs[3].Dir, "topics")))
	})
}

func TestReadersPassARecordThatPeersHavePruned(t *testing.T) {
	tier.Slow(t)
	for _, kind := range []store.Kind{store.KindBatch, store.KindBlock} {
		t.Run(string(kind), func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := newArchive(t)
				history := c.writeTopics()
				rotten := history.receipts[2].Block
				c.strandReaders(kind, rotten)
				c.start(3)
				c.vote("x", true, 0, 1, 3)
				last := c.submit(0, c.sealed(1)).Block
				c.await("the unsealer", func(n *Node) bool { return n.copy.Unsealer.Height() >= last })
				c.await("the topics", func(n *Node) bool { s, _ := n.copy.Topics.Status(); return s.Height >= last })
				c.await("the outcome", func(n *Node) bool {
					return n.Halted() == nil && logged(n, outcome.Topic{Kind: outcome.Vote, Name: "x"}) && n.Outcomes.Stranded() == 0
				})
				c.logGrows()
				for h := uint64(1); h <= last; h++ {
					if _, err := c.nodes[3].Values(h); h == rotten && !errors.Is(err, store.ErrCorrupt) || h != rotten && err != nil {
						t.Errorf("the values of block %d: %v", h, err)
					}
				}

				c.kill(3)
				c.confs[3].Retain = logstore.Retention{Bytes: 1, Least: retained}
				c.start(3)
				c.await("pruning", func(n *Node) bool { return n.First() > rotten })
				c.keepsTopics(history, 3)
				for _, i := range []int{0, 1, 3} {
					if err := c.nodes[i].Succeed(within(t), bft.Hash{1}); err != nil {
						t.Fatal(err)
					}
				}
				c.await("the end of the era", func(n *Node) bool { return n.head.Over() })
			})
		})
	}
}

// The log moves past the snapshot, and the node crashes while it installs it. It needs no peer to finish.
func TestOutcomesFromASnapshotThatTheLogHasPassed(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newArchive(t)
		c.strandReaders(store.KindBatch, c.makeBlocks(1, 0))
		var running atomic.Pointer[Node]
		conf, writes := c.confs[3], atomic.Int64{}
		conf.hooks.disk.BeforeWrite = func() error {
			if n := running.Load(); n != nil && n.head.HasStopped() && writes.Add(1) >= 2 {
				return errTorn
			}
			return nil
		}
		n, err := New(conf)
		if err != nil {
			t.Fatal(err)
		}
		running.Store(n)
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		ended := make(chan error, 1)
		go func() { ended <- n.Run(ctx) }()
		for ; len(ended) == 0; time.Sleep(2 * time.Millisecond) {
			if n.Outcomes.Stranded() > 0 {
				c.accept(0, batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: []byte("meanwhile")})
			}
		}
		if err := <-ended; !errors.Is(err, errTorn) {
			t.Fatalf("the run ends with: %v", err)
		}
		c.network.Set(3, cutOff)
		c.start(3)
		c.transferred(3)
		if err := c.nodes[3].Outcomes.WaitOutcomes(within(t), n.Height()); err != nil || c.nodes[3].First() != 1 {
			t.Errorf("values begin with block %d, and the outcomes give: %v", c.nodes[3].First(), err)
		}
		c.network.Set(3, present)
		c.logGrows()
	})
}

func TestStartWithoutARecordThatPeersHavePruned(t *testing.T) {
	tier.Slow(t)
	for _, kind := range []store.Kind{store.KindNames, store.KindBlock} {
		t.Run(string(kind), func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := newArchive(t)
				rotten := c.makeBlocks(1, 3)
				c.kill(3)
				c.pruneAtPeers(kind, rotten)
				c.kill(2)
				c.change(3, func(s *store.Store) error { return makeUnreadable(s, kind, rotten) })
				if c.start(3); !errors.Is(c.nodes[3].Halted(), store.ErrCorrupt) {
					t.Fatalf("the node is not halted for the record: %v", c.nodes[3].Halted())
				}
				_ = c.nodes[3].store.Corrupt(store.Corruption{Kind: store.KindNames, Height: rotten}, errors.New("they rot with their header"))
				c.awaitReady()
				c.logGrows()
				c.await("the unsealer", func(n *Node) bool { return n.copy.Unsealer.Height() == n.Height() })
				if _, err := c.nodes[3].Values(rotten - 1); err != nil {
					t.Errorf("the values that only this node has: %v", err)
				}
			})
		})
	}
}

func TestNoBypassThatCannotHelp(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		var asked atomic.Bool
		for _, i := range c.steady {
			c.confs[i].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
				if kind == wire.AskSnapshot {
					asked.Store(true)
				}
				return honest()
			}
		}
		c.confs[0].Retain.Blocks, c.confs[1].Retain.Blocks = 0, 0
		c.begin()
		rotten := c.makeBlocks(1, 3)
		c.kill(3)
		last := rotten
		for c.nodes[0].firstRemembered() <= rotten {
			last = c.makeBlocks(10, 0)
		}
		c.quiet()
		c.change(3, func(s *store.Store) error { return s.SetMeta(twoLogsMeta, codec.Marshal("a halt that lasts")) })
		c.start(3)
		time.Sleep(time.Second)
		asked.Store(false)
		bypass := c.nodes[3].transfer.Bypass
		if bypass(t.Context(), func() uint64 { return last }) == nil || asked.Load() {
			t.Error("the node asks for a snapshot that needs the lost block too")
		}
		repairedMeanwhile := func() uint64 {
			if asked.Load() {
				return 0
			}
			return rotten
		}
		if err := bypass(t.Context(), repairedMeanwhile); err == nil || !asked.Load() {
			t.Errorf("for a record that was repaired meanwhile: asked %v, %v", asked.Load(), err)
		}
		atEach(c.steady, c.kill)
		if bypass(t.Context(), func() uint64 { return rotten }) == nil || c.nodes[3].transfer.Progress().Blocked == "" {
			t.Error("the node does not say why it gets no snapshot")
		}
	})
}
