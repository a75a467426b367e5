package node

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"abad/internal/codec"
	"abad/internal/node/peers"
	"abad/internal/tier"
	"abad/internal/topics"
	"abad/internal/wire"
)

func mayDeal(n *Node) bool { return !n.RecoversTopics() }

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
		returned.await("the records", func(n *Node) bool { return hasTopicsUpTo(1, 1)(n) && !n.topics.AwaitsRecords() })
		if mayDeal(c.nodes[3]) {
			t.Errorf("the node would deal without the blocks: %+v", c.status(3).Topics)
		}
		late.Store(false)
		returned.await("the topics", hasTopicsUpTo(c.nodes[0].Height(), 1))
		returned.await("the change", mayDeal)
	})
}
