package store

import (
	"bytes"
	"errors"
	"testing"

	"abad/batch"
	"abad/bft"
)

// afterATransfer returns a store with blocks 1, 2 and 100 to 105, each with a batch file of its own. It is pruned into the gap.
func afterATransfer(t *testing.T) (s *Store, digests map[uint64]bft.Hash) {
	s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
	digests = map[uint64]bft.Hash{}
	for _, h := range []uint64{1, 2, 100, 101, 102, 103, 104, 105} {
		s.files.end = fullFile
		data := m.batch(LargeBatch)
		digests[h] = batch.Digest(data)
		must(t, s.PutBatch(digests[h], 0, data))
		must(t, s.Commit([]Block{{Height: h, Record: []byte("block"), Taken: []bft.Hash{digests[h]}, AfterGap: true}}, nil))
	}
	fold(t, s)
	must(t, s.DropBatches(50), s.free())
	return s, digests
}

func isReported(t *testing.T, s *Store) bool {
	must(t, s.free(), s.checkFiles(t.Context(), map[string]uint{}))
	return len(s.CorruptionFound()) > 0
}

// File 7 has the batch of block 104, which is not pruned.
func TestAFileThatIsLostInACrashIsReported(t *testing.T) {
	s, digests := afterATransfer(t)
	dir := crash(t, s.dir)
	must(t, disk{dir: dir}.remove(fileName(7)))
	if s = open(t, dir, Options{unsynced: true}); !isReported(t, s) {
		t.Errorf("the loss of file 7 goes unnoticed: files below %d count as pruned", s.freed.Load().Files)
	}
	must(t, s.Close(), disk{dir: dir}.remove(fileName(4)))
	if s = open(t, dir, Options{unsynced: true}); !isReported(t, s) {
		t.Error("after a clean restart, so does that of file 4")
	}
	if _, err := s.TakenBatch(104, digests[104]); !errors.Is(err, ErrCorrupt) || len(s.Corruptions()) != 1 {
		t.Errorf("a read does not notice it either: %v", err)
	}
}

// The last pruned block names file 3. A crash forgets files 2 and 3, whose batches were dropped, and their numbers are used again.
func TestPruningSparesAFileThatWasMadeAfterACrash(t *testing.T) {
	s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
	m.extend(t, s, 1, LargeBatch)
	fold(t, s)
	for range 2 {
		s.files.end = fullFile
		data := m.batch(LargeBatch)
		must(t, s.PutBatch(batch.Digest(data), 0, data), s.DropBatch(batch.Digest(data)))
	}
	m.extend(t, s, 1, 10)
	s = open(t, crash(t, s.dir), Options{unsynced: true})
	m.extend(t, s, 1, LargeBatch)
	must(t, s.DropBatches(2), s.free())
	want := m.blocks[2].batches[0]
	if got, err := s.TakenBatch(3, batch.Digest(want)); !bytes.Equal(got, want) {
		t.Errorf("pruning up to block 2 has deleted the batch of block 3: %v", err)
	}
}
