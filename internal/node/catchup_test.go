package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/netem"
	"abad/internal/node/catchup"
	"abad/internal/node/mempool"
	"abad/internal/node/wire"
	"abad/internal/protocol/attest"
	"abad/internal/testing/tier"
	"abad/store"
)

// A new node fetches the whole log, small batches with their blocks and large ones separately. Then
// it takes part.
func TestCatchUpFromNothing(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		for _, shape := range []struct{ blocks, size int }{{2*logsync.NodeBlocks + 7, 100}, {20, 2 * logsync.SmallBatch}, {3, 2 * mempool.UsualSize}} {
			c := newCluster(t, 3)
			f := c.forge(shape.blocks, shape.size)
			for i := range 2 {
				c.give(i, f)
				c.start(i)
			}
			c.start(2)
			n := c.nodes[2]
			if err := n.WaitCertificate(within(t), uint64(shape.blocks)); err != nil {
				t.Fatal(err)
			}
			if got := c.oneLog(0, 2); len(got) != shape.blocks {
				t.Errorf("%d values, want %d", len(got), shape.blocks)
			}
			for h := 1; h <= shape.blocks; h++ {
				cert, err := n.Certificate(t.Context(), uint64(h))
				if err != nil || !bytes.Equal(cert.Encode(), f.certs[h-1].Encode()) {
					t.Fatalf("certificate %d: %v", h, err)
				}
				if stored, err := n.store.Certificate(uint64(h)); err != nil || !bytes.Equal(stored, cert.Encode()) {
					t.Fatalf("certificate %d is not kept: %v", h, err)
				}
			}
			if _, err := n.Mempool.Submit(within(t), value(1_000_000)); err != nil {
				t.Fatal(err)
			}
			if s, err := n.Status(within(t)); err != nil || s.Behind != 0 || s.Left != 0 {
				t.Errorf("%+v, %v", s, err)
			}
			c.noFaults(0, 1, 2)
			for i := range 3 {
				c.kill(i)
			}
		}
	})
}

// All batches arrive over links that carry fewer than ten of them within the timeout for an answer,
// and one link that is slower still.
func TestCatchUpOverSlowLinks(t *testing.T) {
	tier.Slow(t)
	t.Parallel() // it mostly waits
	for _, shape := range []struct{ blocks, size int }{{12, mempool.UsualSize - 1<<10}, {1, 7 * mempool.UsualSize}} {
		t.Run(fmt.Sprint(shape.blocks, " blocks"), func(t *testing.T) {
			t.Parallel()
			c := newCluster(t, 3)
			c.emulate(netem.Network{Bandwidth: 1})
			f := c.forge(shape.blocks, shape.size)
			for i := range 2 {
				c.give(i, f)
				c.start(i)
			}
			c.start(2)
			if err := c.nodes[2].WaitCertificate(within(t), uint64(shape.blocks)); err != nil {
				t.Fatal(err)
			}
			c.oneLog(0, 2)
			c.noFaults(0, 1, 2)
		})
	}
}

// emulate puts an emulated network between the nodes.
func (c *cluster) emulate(network netem.Network) {
	c.t.Helper()
	for i := range c.confs {
		var addrs []string
		for _, p := range c.confs[i].Peers {
			addrs = append(addrs, p.Addr)
		}
		wrap, err := network.Wrap(i, addrs)
		if err != nil {
			c.t.Fatal(err)
		}
		c.confs[i].Wrap = wrap
	}
}

// A node that keeps up by votes does not request blocks. It once never stopped, because on slow
// links blocks arrive before their certificates.
func TestCatchUpEnds(t *testing.T) {
	c := newCluster(t, 4)
	c.emulate(netem.Uniform(4, 60*time.Millisecond)) // a round trip takes at least as long as an epoch
	c.startAll()
	load := c.load(slices.Repeat([]int{0, 1, 2, 3}, 16)...)
	if err := c.nodes[0].WaitHeight(within(t), 10); err != nil {
		t.Fatal(err)
	}
	for range 3 {
		long := within(t)
		if c.nodes[0].catchUp.Fetch(long); long.Err() != nil {
			t.Error("it goes on while there are new blocks")
		}
	}
	load.end()
}

// An answer ends with a certificate, even if that makes it longer than usual.
func TestServedBlocksAreProved(t *testing.T) {
	c := newCluster(t, 3)
	f := c.forge(logsync.NodeBlocks+proofEvery+1, 10)
	c.give(0, f)
	s, err := store.Open(c.confs[0].Dir, store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	last := uint64(len(f.blocks))
	proved := uint64(logsync.NodeBlocks + proofEvery - logsync.NodeBlocks%proofEvery)
	for _, c := range []struct{ from, certified, end uint64 }{{1, last, proved}, {3, last, proved}, {last, last, last}, {4, proofEvery, proofEvery}} {
		answer, _, err := catchup.Offer(logsync.Log{Store: s, Certified: c.certified}, 0, wire.BlockRequest{From: c.from})
		if err != nil {
			t.Fatal(err)
		}
		a, err := logsync.DecodeMessage(answer)
		if blocks := a.Blocks; err != nil || c.from+uint64(len(blocks))-1 != c.end || blocks[len(blocks)-1].Certificate.IsZero() {
			t.Errorf("from block %d of %d on come %d blocks, want up to %d: %v", c.from, c.certified, len(a.Blocks), c.end, err)
		}
	}
}

// A node returns blocks even if their payload is pruned. Large batches are not included, nor those of blocks that the peer has.
func TestServeBlocks(t *testing.T) {
	c := newCluster(t, 3)
	for _, size := range []int{100, 2 * logsync.SmallBatch} {
		f := c.forge(5, size)
		c.confs[0].Dir = t.TempDir()
		c.give(0, f)
		s, err := store.Open(c.confs[0].Dir, store.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if err := s.DropBatch(f.blocks[1].Batches[0].Digest); err != nil {
			t.Fatal(err)
		}
		for _, whole := range []bool{true, false} {
			answer, _, err := catchup.Offer(logsync.Log{Store: s, Certified: 5}, 1, wire.BlockRequest{From: 1, Whole: whole})
			if err != nil {
				t.Fatal(err)
			}
			a, err := logsync.DecodeMessage(answer)
			if err != nil || len(a.Blocks) != 5 {
				t.Fatalf("%d blocks, want 5: %v", len(a.Blocks), err)
			}
			want := 0
			if whole && size < logsync.SmallBatch {
				want = 3
			}
			if len(a.Batches) != want {
				t.Errorf("5 blocks come with %d batches of about %d bytes, want %d", len(a.Batches), size, want)
			}
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// Former members may keep their shares of the old key. With these they can certify another past, and a
// member that is faulty can offer it to a new one. But f+1 present members have to sign it, or it has to
// lead to the end of the era.
func TestAnotherPast(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		before, c := newCluster(t, 3), newCluster(t, 4)
		past, other := before.forge(logsync.OfferBlocks+40, 10), before.forge(logsync.OfferBlocks+40, 10)
		q, err := bft.NewQuorum(3)
		if err != nil {
			t.Fatal(err)
		}
		for i := range c.confs {
			c.confs[i].Former = []logstore.Former{{Quorum: q, Key: before.confs[0].CoinKey.Group().PublicKey()}}
			if i < 3 {
				c.give(i, past)
			}
		}
		c.reopenAfter(bft.Tip{Height: uint64(len(past.blocks)), Hash: past.blocks[len(past.blocks)-1].Hash()})
		c.startAll()
		c.submitAll(100, 110, 0, 1, 2)
		c.sameLogs(len(past.blocks)+10, 0, 1, 2, 3)
		for name, f := range map[string]*forged{"the log": past, "another past": other} {
			block := logsync.Block{Block: f.blocks[9], Certificate: f.certs[9]}
			for _, i := range []int{1, 3} {
				n := c.nodes[i]
				confirm := func() error { return n.catchUp.Copier.Confirm(within(t), 0, block) }
				if f == past {
					onDemand(t, func() (bool, error) { return true, confirm() })
				} else if confirm() == nil {
					t.Errorf("node %d believes in %s", i, name)
				}
				alone := logsync.New(logsync.Config{Rules: n.rules, Keys: n.keys, Source: unsigned{catchup.Config{Peers: n.peers}.Source()}, Peers: 4})
				if err := alone.Confirm(within(t), 0, block); (err == nil) != (f == past) {
					t.Errorf("nobody signs, and for node %d %s ends with %v", i, name, err)
				}
			}
		}
	})
}

// A member that was away has taken another past while the old key was the latest that it knew. In the next era it
// must not sign that, nor what follows from it: with one faulty member, the present key would prove it to everybody.
func TestAnotherPastGetsNoShare(t *testing.T) {
	before, c := newCluster(t, 3), newCluster(t, 4)
	past, other := before.forge(20, 10), before.forge(19, 10)
	q, err := bft.NewQuorum(3)
	if err != nil {
		t.Fatal(err)
	}
	for i := range c.confs {
		c.confs[i].Former = []logstore.Former{{Quorum: q, Key: before.confs[0].CoinKey.Group().PublicKey()}}
	}
	c.give(0, past)
	c.give(1, other)
	c.reopenAfter(bft.Tip{Height: 20, Hash: past.blocks[19].Hash()})
	for i, want := range []error{nil, logstore.ErrUncertified} {
		n, err := New(c.confs[i])
		if err != nil {
			t.Fatal(err)
		}
		defer n.store.Close()
		if _, err := n.answer(t.Context(), 0, wire.AskShares, codec.Marshal(uint64(10))); !errors.Is(err, want) {
			t.Errorf("node %d: %v, want %v", i, err, want)
		}
		if err := n.Attester.Attest("app/block/10", []byte("what its host has read there")); err != nil {
			t.Fatal(err)
		}
		answer, err := n.answer(t.Context(), 0, wire.AskAttested, attest.EncodeRequest([]string{"app/block/10"}))
		said, wrong := attest.DecodeAnswer(answer, 1)
		if err := errors.Join(err, wrong); err != nil || said[0].Empty() != (want != nil) {
			t.Errorf("node %d says %q: %v", i, said, err)
		}
	}
}

// unsigned is a source whose members sign nothing.
type unsigned struct{ logsync.Source }

func (unsigned) Signed(context.Context, uint64, bft.Hash) error { return logstore.ErrUncertified }
