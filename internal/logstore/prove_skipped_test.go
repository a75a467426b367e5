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
