package node

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"abad/internal/base/codec"
	"abad/internal/log/topics"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/store"
)

func mayDeal(n *Node) bool { return !n.recoversTopics() }

// pruneAnEntry stops all nodes after those that are not away have pruned an entry, which the others have missed.
func (c thirds) pruneAnEntry() {
	c.begin()
	atEach(c.away, c.kill)
	last := c.appendEntry(0, c.entry(0, "audit", "before")).Block
	for c.nodes[0].First() <= last+retained {
		c.makeBlocks(10, 0)
	}
	c.quiet()
	atEach(slices.Concat(c.steady, c.gone), c.kill)
}

func (c thirds) deleteTopics(i int) {
	if err := os.RemoveAll(filepath.Join(c.confs[i].Dir, "topics")); err != nil {
		c.t.Fatal(err)
	}
}

// Or the dead nodes could never be removed.
func TestLostTopicsDoNotHoldUpAChange(t *testing.T) {
	tier.Slow(t)
	withFourAndSeven(t, func(t *testing.T, c thirds) {
		c.pruneAnEntry()
		atEach(c.steady, c.deleteTopics)
		atEach(slices.Concat(c.steady, c.away), c.start)
		if mayDeal(c.nodes[0]) {
			t.Error("the silent nodes get no time")
		}
		c.logGrows()
		c.await("the change", mayDeal)
		if s := c.status(0).Topics; s.Entries > 0 {
			t.Errorf("the topics are not lost: %+v", s)
		}
	})
}

// Node 3 has all the records that it can get, but node 0 is late with the blocks after its head.
func TestAChangeWaitsForTheBlocksAfterTheLastHead(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		late := c.withhold(wire.AskBatch, 0)
		late.Store(true)
		returned := c.leaveOneCopy(1)
		c.kill(2)
		c.confs[2].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			switch kind {
			case wire.AskTopics:
				return codec.Marshal(topics.Answer{Lacks: true}), nil
			case wire.AskTopicsShare:
				return nil, peers.ErrNotYet
			}
			return honest()
		}
		c.start(2)
		returned.await("the records", func(n *Node) bool { return hasTopicsUpTo(1, 1)(n) && !n.copy.Topics.AwaitsRecords() })
		if mayDeal(c.nodes[3]) {
			t.Errorf("the node would deal without the blocks: %+v", c.status(3).Topics)
		}
		late.Store(false)
		returned.await("the topics", hasTopicsUpTo(c.nodes[0].Height(), 1))
		returned.await("the change", mayDeal)
	})
}

// One round fails. In the next, node 0 supplies the blocks after its head, and that takes a while.
func TestAChangeWaitsWhileTheBlocksArrive(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 7)
		var away, slow atomic.Bool
		var served atomic.Int64
		away.Store(true)
		c.confs[0].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if away.Load() && (kind == wire.AskBatch || kind == wire.AskTopics) {
				return nil, peers.ErrNotYet
			}
			if kind == wire.AskBatch && slow.Load() {
				time.Sleep(3 * time.Second)
				served.Add(1)
			}
			return honest()
		}
		returned := c.leaveOneCopy(1)
		atEach(c.gone, func(i int) {
			c.kill(i)
			c.confs[i].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
				switch kind {
				case wire.AskTopics:
					return codec.Marshal(topics.Answer{Lacks: true}), nil
				case wire.AskTopicsShare:
					return nil, peers.ErrNotYet
				case wire.AskBatch:
					return nil, store.ErrNotFound
				}
				return honest()
			}
			c.start(i)
		})
		time.Sleep(time.Minute)
		n := c.nodes[5]
		slow.Store(true)
		away.Store(false)
		began, end := time.Now(), c.nodes[0].Height()
		testnet.Poll(3*time.Minute, 50*time.Millisecond, func() bool { return mayDeal(n) && hasTopicsUpTo(1, 1)(n) })
		if behind, _ := n.copy.Topics.Behind(); behind {
			t.Errorf("the node would deal after %v, while node 0 supplies the blocks (%d batches so far): %+v", time.Since(began), served.Load(), c.status(5).Topics)
		}
		returned.await("the topics", hasTopicsUpTo(end, 1))
	})
}

// Node 3 is left behind, and nobody gives it a snapshot yet. So it has no gap that its topics would have to get past.
func TestAChangeWaitsForAStateTransfer(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		c.withhold(wire.AskSnapshot, 0, 1, 2).Store(true)
		c.begin()
		c.outrun()
		c.start(3)
		c.makeBlocks(2, 0)
		if time.Sleep(time.Second); mayDeal(c.nodes[3]) {
			t.Errorf("it would deal at block %d, and its peers begin with block %d", c.nodes[3].Height(), c.nodes[0].First())
		}
	})
}

// Node 3 has dealt before it lost its topics, and the era cannot end without it.
func TestTheEndOfAnEraWaitsForTheTopics(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		slow := c.withhold(wire.AskTopics, 0)
		slow.Store(true)
		c.leaveOneCopy(1)
		time.AfterFunc(30*time.Second, func() { slow.Store(false) })
		c.endEraAmong([]int{0, 2, 3})
		if n := c.nodes[3]; !hasTopicsUpTo(n.Lacking().Last(), 1)(n) {
			t.Errorf("the era has ended without them: %+v", c.status(3).Topics)
		}
	})
}
