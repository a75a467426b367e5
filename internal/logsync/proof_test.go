package logsync

import (
	"errors"
	"slices"
	"testing"

	"abad/ledger"
)

// No certificate covers an empty skip list. A node that stored one could not prove the indexes of the block's values.
func TestEmptySkipList(t *testing.T) {
	l := forge(t, 1, 0)
	b := *l.blocks[0].Block
	b.Batches = slices.Clone(b.Batches)
	b.Batches[0].Skip = []byte{0}
	if _, err := Verify(l.rules, l.keys, 1, []RawBlock{{Block: b.Encode(), Certificate: l.raw[0].Certificate}}); !errors.Is(err, ledger.ErrBlock) {
		t.Errorf("%v, want ErrBlock", err)
	}
}

// A node that took blocks without their certificates could not offer them in turn, and its scrub would call its disk damaged.
func TestCertificatesAreLeftOut(t *testing.T) {
	l := forge(t, ledger.MaxUncertified+2, 0)
	for _, gap := range []int{ledger.MaxUncertified, ledger.MaxUncertified + 1} {
		for i := range gap {
			l.raw[i].Certificate = ledger.Certificate{}
		}
		if _, err := Verify(l.rules, l.keys, 1, l.raw); (err == nil) != (gap == ledger.MaxUncertified) {
			t.Errorf("%d blocks without a certificate: %v", gap, err)
		}
	}
}
