package logstore

import (
	"errors"
	"testing"
)

// No certificate brings pruned values back, so a reader must not be told to wait for one.
func TestAProofOfAPrunedValueNeedsNoPeers(t *testing.T) {
	h := newHistory(t)
	h.grow(2, [32]byte{})
	h.must(errors.Join(SetPruned(h.store, 1), h.store.DropBatches(1)))
	if _, _, err := h.reader().Prove(t.Context(), 1, 0); !errors.Is(err, ErrPruned) {
		t.Errorf("block 1 is pruned, but the error is: %v", err)
	}
}
