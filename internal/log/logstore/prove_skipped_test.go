package logstore

import (
	"errors"
	"testing"
)

// The check of a position opens the value of its proof, and a skipped block gets no openings.
func TestASkippedBlockHasNoProofsOfSealedValues(t *testing.T) {
	h := newHistory(t)
	h.grow(certifiedEvery-1, [32]byte{})
	h.seals = true
	h.grow(1, [32]byte{})
	h.answers = true
	h.must(SkipValues(h.store, certifiedEvery, certifiedEvery))
	r := h.reader()
	if _, err := r.Values(certifiedEvery); !errors.Is(err, ErrPruned) {
		t.Fatal(err)
	}
	if v, _, err := r.Prove(t.Context(), certifiedEvery, 0); !errors.Is(err, ErrPruned) {
		t.Errorf("the value %q of a skipped block: %v", v.Payload, err)
	}
}

// A slow peer can hold up the filling of a gap when the batches of its newer blocks are here already.
func TestASkippedBlockHasThePlainValuesOfItsBatches(t *testing.T) {
	h := newHistory(t)
	h.grow(2, [32]byte{})
	h.must(SkipValues(h.store, 1, 2))
	if values, err := h.reader().Values(2); len(values) != 1 || err != nil {
		t.Errorf("block 2 has %d values, want 1: %v", len(values), err)
	}
}
