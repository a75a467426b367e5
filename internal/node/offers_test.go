package node

import (
	"bytes"
	"errors"
	"slices"
	"testing"

	"abad/bft"
	"abad/internal/wire"
	"abad/store"
)

// Each peer gets a batch once, by request or by push. It gets it again only if the link was lost. A
// malformed request gets an error.
func TestEachPeerGetsABatchOnce(t *testing.T) {
	n := unstarted(t)
	_, _ = launchOne(t, n, value(1)) // small, so no link pushes it
	_, first := launchOne(t, n, largeValue(2))
	_, second := launchOne(t, n, largeValue(3))
	if _, err := n.answer(t.Context(), 2, wire.AskBatch, first.Digest[:]); err != nil && !errors.Is(err, store.ErrNotFound) {
		t.Fatal(err)
	}
	if n.batcher.markGiven(first.Digest, 2) || !n.batcher.markGiven(first.Digest, 1) || n.batcher.markGiven(first.Digest, 1) {
		t.Error("a peer gets a batch twice, or not at all")
	}
	if again := n.batcher.resetGiven(1); !slices.Equal(again, []bft.Hash{first.Digest, second.Digest}) {
		t.Errorf("over a new link %v go again", again)
	}
	if !n.batcher.markGiven(first.Digest, 1) || n.batcher.markGiven(first.Digest, 2) {
		t.Error("a lost link counts for another peer")
	}
	for _, size := range []int{0, 1, 31, 33} {
		if _, err := n.answer(t.Context(), 2, wire.AskBatch, make([]byte, size)); err == nil {
			t.Errorf("a name of %d bytes is answered", size)
		}
	}
}

// A batch is in memory until a block has it, then on disk.
func TestABatchThatIsPushed(t *testing.T) {
	n := unstarted(t)
	b, hold := launchOne(t, n, value(1))
	if data, err := n.driver.tracker.load(hold.Digest); err != nil || &data[0] != &b.data[0] {
		t.Errorf("on its way: %d bytes, %v", len(data), err)
	}
	if err := hold.stored(); err != nil {
		t.Fatal(err)
	}
	if _, ours := n.batcher.landed(hold.Digest); !ours {
		t.Fatal("it is not ours")
	}
	if data, err := n.driver.tracker.load(hold.Digest); err != nil || !bytes.Equal(data, b.data) || &data[0] == &b.data[0] {
		t.Errorf("in a block: %d bytes, %v", len(data), err)
	}
	if _, err := n.driver.tracker.load(bft.Sum(nil)); !errors.Is(err, store.ErrNotFound) {
		t.Errorf("nobody's: %v", err)
	}
}
