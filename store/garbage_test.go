package store

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/dgraph-io/badger/v4"
)

func TestFillersHaveTheirSize(t *testing.T) {
	for size := minFiller; size < 17<<10; size++ {
		if got, _, _ := entryAt(filler(size)); got != size {
			t.Fatalf("%d bytes in place of %d", got, size)
		}
	}
}

// A changed byte in a file with garbage costs at most one record.
func TestCollectingADamagedFile(t *testing.T) {
	for _, at := range []int{logHead + 2, logHead + 3, logHead + 100, 70 << 10} {
		s, kept, _ := withGarbage(t, LargeBatch-1)
		path, err := nextToCollect(s.dir)
		if err != nil {
			t.Fatal(err)
		}
		changeByte(t, path, at, 0x55)
		s.maintain(context.Background())
		if _, err := os.Stat(path); err == nil {
			t.Errorf("byte %d: the file stays", at)
		}
		for _, d := range kept {
			if _, err := s.Batch(d); err != nil && !errors.Is(err, ErrCorrupt) {
				t.Fatal(err)
			}
		}
		if lost := s.Corruptions(); len(lost) > 1 {
			t.Errorf("byte %d: %v are lost", at, lost)
		}
	}
}

// A collection does not copy a deleted meta record, which a compaction would then bring back.
func TestCollectingADeletedRecord(t *testing.T) {
	s := open(t, t.TempDir(), Options{tune: byHand})
	if err := s.SetMeta("large", make([]byte, maxRedo+1)); err != nil {
		t.Fatal(err)
	}
	s, _, _ = addGarbage(t, s, LargeBatch-1)
	if err := s.DropMeta("large"); err != nil {
		t.Fatal(err)
	}
	for range 2 {
		s.Close()
		s = open(t, s.dir, Options{tune: byHand})
	}
	for s.collectGarbage() {
	}
	if _, err := os.Stat(filepath.Join(s.dir, valuesName(1))); err == nil {
		t.Fatal("its file was not collected")
	}
	txn := s.snapshot()
	defer txn.Discard()
	it := txn.NewKeyIterator(namedKey("large"), badger.IteratorOptions{AllVersions: true})
	defer it.Close()
	for it.Rewind(); it.Valid(); it.Next() {
		if value, _ := it.Item().ValueCopy(nil); len(value) > 0 {
			t.Error("it was copied")
		}
	}
}

// Badger would look for ever for a file whose number has more than 32 bits.
func TestADamagedListOfGarbage(t *testing.T) {
	s, _, _ := withGarbage(t, LargeBatch-1)
	changeByte(t, filepath.Join(s.dir, discardFile), 0, 1)
	if err := os.Remove(filepath.Join(s.dir, valuesName(1))); err != nil {
		t.Fatal(err)
	}
	s.Close()
	s = open(t, s.dir, Options{tune: byHand})
	if !s.collectGarbage() {
		t.Error("nothing was collected")
	}
	s.maintain(context.Background())
}
