package node

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/testing/tier"
	"abad/net"
	"abad/store"
)

func TestFalseHeightsDoNotMovePruning(t *testing.T) {
	for name, test := range map[string]struct {
		claims []uint64 // the last one is false
		want   uint64
	}{
		"too low":               {[]uint64{100, 100, 0}, 100},
		"too high":              {[]uint64{40, 40, math.MaxUint64}, 40},
		"beyond this node, too": {[]uint64{200, 200, math.MaxUint64}, 100},
	} {
		n := unstarted(t)
		n.head.SetCertified(100)
		for i, claim := range test.claims {
			n.peers.Positions.Set(bft.ID(i+1), net.Position{Committed: claim, Certified: claim})
		}
		if got := n.replicated.height(); got != test.want {
			t.Errorf("%s: blocks up to %d may be pruned, want %d", name, got, test.want)
		}
	}
}

// snapshotDigests asks a node for a snapshot, and returns nil if it has none.
func (c *cluster) snapshotDigests(i int, height uint64) []byte {
	var a peers.SnapshotAnswer
	data, err := c.nodes[i].answer(within(c.t), 3, wire.AskSnapshot, codec.Marshal(peers.SnapshotRequest{Height: height, Parts: []string{"ledger", "outcomes"}}))
	if err != nil || codec.Unmarshal(data, &a) != nil {
		c.t.Fatal(err)
	}
	return a.Digests
}

// The state after a block without a certificate is the same whether a node is asked before that block, after later ones, or after a restart.
func TestSnapshotsFromTheLastCertificateOn(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newThirds(t, 4)
		c.begin()
		c.makeBlocks(200, 0) // so that the oldest ids are pruned
		c.propose("y", "here", 0)
		c.quiet()
		for _, n := range c.nodes { // no more certificates
			n.Signer.Queue(func(ctx context.Context) error { <-ctx.Done(); return nil })
		}
		certified, want := c.nodes[0].Height(), map[uint64][]byte{}
		for _, step := range []func(){
			func() { c.makeBlocks(1, 0) },
			func() { c.propose("y", "here", 1) },
			func() { c.propose("y", "here", 2) },
			func() { c.propose("z", "there", 0) },
		} {
			want[c.nodes[0].Height()] = c.snapshotDigests(0, c.nodes[0].Height())
			step()
			time.Sleep(time.Second)
		}
		compare := func(when string) {
			for height, right := range want {
				if got := c.snapshotDigests(1, height); len(got) == 0 || !bytes.Equal(got, right) {
					t.Errorf("%s: the snapshot of block %d is %x, want %x", when, height, got, right)
				}
			}
		}
		compare("later")
		c.killAll()
		c.confs[1].Retain.Blocks = retained / 2
		c.start(1)
		eventually(t, "pruning without peers", func() bool { return c.nodes[1].First() > certified-retained/2 })
		compare("after a restart")

		c.kill(1)
		c.change(1, func(s *store.Store) error { return s.DropMeta(fmt.Sprint("undo/", s.Height())) }) // as after release 0.4.0
		if c.start(1); c.snapshotDigests(1, certified) != nil {
			t.Error("there is a snapshot of a state that the node cannot know")
		}
	})
}
