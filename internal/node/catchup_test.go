package node

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"abad/internal/codec"
	"abad/internal/logsync"
	"abad/internal/netem"
	"abad/internal/wire"
	"abad/store"
)

// A new node fetches the whole log, small batches with their blocks and large ones separately. Then
// it takes part.
func TestCatchUpFromNothing(t *testing.T) {
	for _, shape := range []struct{ blocks, size int }{{3*logsync.OfferBlocks + 7, 100}, {20, 2 * logsync.SmallBatch}, {3, 2 * usualSize}} {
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
		if _, err := n.Submit(within(t), value(1_000_000)); err != nil {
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
}

// All batches arrive over links that carry fewer than ten of them within the timeout for an answer,
// and one link that is slower still.
func TestCatchUpOverSlowLinks(t *testing.T) {
	t.Parallel() // it mostly waits
	for _, shape := range []struct{ blocks, size int }{{12, usualSize - 1<<10}, {1, 7 * usualSize}} {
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
		if c.nodes[0].driver.catchUp.fetch(long); long.Err() != nil {
			t.Error("it goes on while there are new blocks")
		}
	}
	load.end()
}

// An answer ends with a certificate, even if that makes it longer than usual.
func TestServedBlocksAreProved(t *testing.T) {
	c := newCluster(t, 3)
	f := c.forge(logsync.OfferBlocks+proofEvery+1, 10)
	c.give(0, f)
	s, err := store.Open(c.confs[0].Dir, store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	last := uint64(len(f.blocks))
	proved := uint64(logsync.OfferBlocks + proofEvery - logsync.OfferBlocks%proofEvery)
	for _, c := range []struct{ from, certified, end uint64 }{{1, last, proved}, {3, last, proved}, {last, last, last}, {4, proofEvery, proofEvery}} {
		answer, err := serve(s, nil, c.certified, wire.AskBlocks, codec.Marshal(wire.BlockRequest{From: c.from}))
		if err != nil {
			t.Fatal(err)
		}
		a, err := logsync.DecodeMessage(answer)
		if blocks := a.Blocks; err != nil || c.from+uint64(len(blocks))-1 != c.end || blocks[len(blocks)-1].Certificate.IsZero() {
			t.Errorf("from block %d of %d on come %d blocks, want up to %d: %v", c.from, c.certified, len(a.Blocks), c.end, err)
		}
	}
}

// A node returns blocks even if their payload is pruned. Large batches are not included.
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
			answer, err := serve(s, nil, 5, wire.AskBlocks, codec.Marshal(wire.BlockRequest{From: 1, Whole: whole}))
			if err != nil {
				t.Fatal(err)
			}
			a, err := logsync.DecodeMessage(answer)
			if err != nil || len(a.Blocks) != 5 {
				t.Fatalf("%d blocks, want 5: %v", len(a.Blocks), err)
			}
			want := 0
			if whole && size < logsync.SmallBatch {
				want = 4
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
