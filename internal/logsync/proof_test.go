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
	if _, err := Verify(l.rules, l.keys, 1, []RawBlock{{b.Encode(), l.raw[0].Certificate}}); !errors.Is(err, ledger.ErrBlock) {
		t.Errorf("%v, want ErrBlock", err)
	}
}
