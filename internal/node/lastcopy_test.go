package node

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/testing/tier"
)

// leaveOneCopy leaves the topics to node 0 and the faulty nodes, which sign no head. So the nodes that return need the last head of
// node 0, and more blocks after it than they retain. The other correct nodes are down.
func (c thirds) leaveOneCopy(entries int) (returned thirds) {
	var noSnapshots atomic.Bool
	atEach(c.gone, func(i int) {
		c.confs[i].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskTopics || kind == wire.AskTopicsShare || kind == wire.AskSnapshot && noSnapshots.Load() {
				return nil, peers.ErrNotYet
			}
			return honest()
		}
	})
	if c.begin(); entries > 0 {
		c.appendEntry(0, c.entry(0, "audit", "before"))
	}
	c.outrun()
	atEach(c.steady[1:], c.kill)
	noSnapshots.Store(true)
	atEach(c.away, c.start)
	c.makeBlocks(2*retained, 0)
	noSnapshots.Store(false)
	atEach(c.away, func(i int) { c.transferred(i) })
	return thirds{cluster: c.cluster, away: c.away}
}

func hasTopicsUpTo(height uint64, entries int) func(*Node) bool {
	return func(n *Node) bool {
		s, _ := n.copy.Topics.Status()
		return s.Height >= height && s.Entries == uint64(entries)
	}
}

func TestOneCorrectCopyOfTheTopicsIsEnough(t *testing.T) {
	tier.Slow(t)
	for entries := range 2 {
		t.Run(fmt.Sprint(entries, " entries"), func(t *testing.T) {
			withFourAndSeven(t, func(t *testing.T, c thirds) {
				returned := c.leaveOneCopy(entries)
				c.makeBlocks(2*retained, 0)
				end := c.nodes[0].Height()
				returned.await("the topics after the transfer", hasTopicsUpTo(end, entries))
				atEach(c.gone, c.kill)
				atEach(c.steady[1:], c.start)
				c.await("the topics", hasTopicsUpTo(end, entries))
				c.await("pruning", func(n *Node) bool { return n.First() > end-2*retained })
			})
		})
	}
}

// The key changes as soon as the members would deal.
func TestTheLastCopyOfTheTopicsSurvivesANewKey(t *testing.T) {
	tier.Slow(t)
	withFourAndSeven(t, func(t *testing.T, c thirds) {
		slow := c.withhold(wire.AskTopics, 0)
		slow.Store(true)
		returned := c.leaveOneCopy(1)
		time.AfterFunc(time.Minute, func() { slow.Store(false) })
		returned.await("the change", func(n *Node) bool { return !n.recoversTopics() })
		end := c.nodes[0].Height()
		returned.await("the last block", func(n *Node) bool { return n.Height() == end })
		running := slices.Concat(c.steady[:1], c.gone, c.away)
		atEach(running, c.kill)
		c.renew()
		atEach(running, c.start)
		c.makeBlocks(1, 0)
		returned.await("the topics", hasTopicsUpTo(end+1, 1))
	})
}
