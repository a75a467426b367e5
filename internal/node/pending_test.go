package node

import (
	"errors"
	"slices"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/node/mempool"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/store"
)

// replayBatch has the faulty node 2 list a batch, whether the log has had it or not.
func (c thirds) replayBatch(data []byte) {
	names, err := batch.Check(data)
	if err == nil {
		err = c.nodes[2].Mempool.Inject(c.t.Context(), 2, false, data)
	}
	if err == nil {
		err = c.nodes[2].driver.tell(c.t.Context(), ledger.Hold{Digest: batch.Digest(data), Author: 2, Values: names})
	}
	if err != nil {
		c.t.Fatal(err)
	}
}

// A block has needed an old batch again, but had no room for it. Its peers would vouch for no header in which the node lists it.
func TestAnOldBatchStaysStaleAfterARestart(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c, old := newThirds(t, 4), testnet.Batch([]batch.Value{timeless(1)})
		c.begin()
		c.replayBatch(old)
		c.age(2 * retained)
		c.kill(2)
		c.kill(1)
		c.change(1, func(s *store.Store) error { return s.PutBatch(batch.Digest(old), 2, old) })
		if c.start(1); !c.nodes[1].store.IsPending(batch.Digest(old)) {
			t.Fatal("the batch is not pending")
		}
		for range 2*ledger.OrphanAge + 2 {
			c.logGrows()
		}
	})
}

// Nodes that have pruned its header let a block take a batch again, while node 3 still has the first copy.
func TestABatchInTwoBlocksOutlivesTheFirst(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c, old := newThirds(t, 4), testnet.Batch([]batch.Value{timeless(1)})
		atEach([]int{0, 1, 2}, func(i int) { c.confs[i].Retain.Headers = 200 })
		c.confs[3].Retain = logstore.Retention{}
		c.begin()
		c.replayBatch(old)
		for _, n := range c.nodes[:3] {
			for n.store.FirstBlock() == 1 {
				c.makeBlocks(10, 0)
			}
		}
		c.replayBatch(old)
		var second logstore.Receipt
		eventually(t, "the second block", func() bool { second, _ = c.nodes[0].Find(t.Context(), timeless(1).ID); return second.Block > 0 })
		c.quiet()
		readable := func() bool { values, _ := c.nodes[3].Values(second.Block); return len(values) == 1 }

		c.killAll()
		c.confs[3].Retain.Blocks, c.confs[3].PruneAnyway = retained, true
		c.start(3)
		if eventually(t, "pruning", func() bool { return c.nodes[3].First() > 100 }); !readable() {
			t.Fatal("the batch has gone with its first block")
		}
		backup := c.backup(3)

		// Release 0.4.0 has left stores without it.
		if err := c.nodes[3].store.DropBatch(batch.Digest(old)); err != nil || readable() {
			t.Fatal("the batch is still there: ", err)
		}
		c.start(0)
		eventually(t, "the repair", readable)

		c.killAll()
		c.lose(3, backup)
		if c.start(3); !readable() {
			t.Error("a backup lacks the batch")
		}
	})
}

// A node answers 202 for two values whose ids never expire, and is then away for long. Only the first has reached its peers.
func TestAcceptedValuesOutliveATransfer(t *testing.T) {
	tier.Slow(t)
	for name, forgetful := range map[string][]int{
		"the peers have the headers": {3},
		"one peer has the headers":   {1, 3},
		"nobody has the headers":     {0, 1, 2, 3},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c, sent, unsent := newThirds(t, 4), timeless(1), timeless(2)
				atEach(forgetful, func(i int) { c.confs[i].Retain.Headers = 200 })
				c.begin()
				c.network.Partition(func(_, to int) bool { return to == 3 })
				c.accept(3, sent)
				c.awaitValue(0, sent)
				c.network.Set(3, cutOff)
				c.accept(3, unsent)
				c.kill(3)
				c.makeBlocks(270, 0)
				c.quiet()
				time.Sleep(3 * time.Second) // headers are pruned last
				c.kill(2)
				c.network.Partition(nil)
				c.network.Set(3, present)
				c.start(3)
				c.await("the value", func(n *Node) bool { _, err := n.Find(t.Context(), unsent.ID); return err == nil })
				time.Sleep(5 * time.Second)
				if r, err := c.nodes[0].Find(t.Context(), sent.ID); err == nil && !slices.Contains(forgetful, 0) {
					t.Errorf("block %d repeats a value", r.Block)
				}
				if r, _ := c.nodes[0].Find(t.Context(), unsent.ID); r.Others {
					t.Error("the other value is in the log twice")
				}
			})
		})
	}
}

// A node with a fast clock tries a value again and again, and then refuses it.
func TestARefusedValueStaysOut(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.confs[3].hooks.now = func() time.Time { return time.Now().Add(10 * time.Second) }
		c.startAll()
		c.makeBlocks(130, 3) // from then on batches have stamps
		v := bornIn(10*time.Second, "refused")
		if _, err := c.nodes[3].Mempool.Submit(within(t), v); !errors.Is(err, mempool.ErrEarly) {
			t.Fatal("want a refusal, got ", err)
		}
		time.Sleep(time.Minute)
		if left := slices.Collect(c.nodes[3].store.Pending()); len(left) > 0 {
			t.Errorf("%d batches stay pending", len(left))
		}
		c.kill(3)
		c.start(3)
		c.makeBlocks(3, 3)
		if r, err := c.nodes[3].Find(within(t), v.ID); err == nil {
			t.Errorf("a restart has put the value into block %d", r.Block)
		}
	})
}

// Only one node has a former member's batch, which is larger than a share. Nobody submits anything.
func TestAnInheritedBatchWakesAnIdleCluster(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c, data := newThirds(t, 4), testnet.Batch([]batch.Value{timeless(1), timeless(2), timeless(3)})
		for i := range c.confs {
			c.confs[i].hooks.limits.Values, c.confs[i].Retain.Blocks = 16, 0
		}
		c.begin()
		c.kill(3)
		c.change(3, func(s *store.Store) error { return s.PutBatch(batch.Digest(data), 4, data) })
		c.start(3)
		c.awaitValue(0, timeless(1))
	})
}
