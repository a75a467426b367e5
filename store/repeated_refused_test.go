package store

import (
	"errors"
	"slices"
	"testing"
)

// Commit promises to write nothing if a block does not follow the last one.
func TestARefusedCommitOfBlocksThatShareABatchWritesNothing(t *testing.T) {
	s := open(t, t.TempDir(), Options{unsynced: true})
	d := putBatch(t, s, 1, 100)
	if err := s.Commit(slices.Concat(blockWith(1, d), blockWith(3, d)), nil); !errors.Is(err, ErrHeight) || s.Height() != 0 {
		t.Errorf("the store has %d blocks after: %v", s.Height(), err)
	}
}
