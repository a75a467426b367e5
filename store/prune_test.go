package store

import (
	"bytes"
	"errors"
	"io"
	"runtime"
	"slices"
	"strings"
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
)

func valueBytes(t *testing.T, s *Store) int64 {
	t.Helper()
	u, err := s.Usage()
	must(t, err)
	return u.Values
}

// Pruning frees the space at once, without further writes, whether the blocks are folded or not.
func TestPruningFreesTheSpace(t *testing.T) {
	tier.Slow(t)
	if runtime.GOOS != "linux" {
		tier.Lacks(t, "holes in files")
	}
	for _, size := range []int{250, 50_000, LargeBatch} {
		s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
		blocks := min(4<<20/size, 5000)
		if m.extend(t, s, blocks, size); size < LargeBatch {
			fold(t, s)
		}
		before := valueBytes(t, s)
		m.prune(t, s, uint64(blocks*9/10))
		if after := valueBytes(t, s); before < int64(blocks*size*8/10) || after > before/5 {
			t.Errorf("batches of %d bytes: %d of %d are left", size, after, before)
		}
		m.check(t, s, "pruned")
	}
}

// Files go when their last block is pruned, but not while a batch in them is pending, or in a later block.
func TestPruningDeletesFiles(t *testing.T) {
	tier.Slow(t)
	s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
	late := m.batch(LargeBatch)
	must(t, s.PutBatch(batch.Digest(late), 0, late))
	for range 3 {
		s.files.end = fullFile
		m.extend(t, s, 1, LargeBatch)
	}
	m.extend(t, s, segmentNumbers, 10)
	must(t, s.Commit([]Block{m.block([]byte{}, late)}, nil))
	m.extend(t, s, 1, 10)
	want := func(names ...string) {
		t.Helper()
		got := slices.DeleteFunc(filesOf(t, s.dir), func(name string) bool { return !strings.Contains(name, "/") || strings.HasPrefix(name, hashesDir) })
		if slices.Sort(names); !slices.Equal(got, names) {
			t.Errorf("there are %v", got)
		}
		m.check(t, s, "pruned")
	}
	fold(t, s)
	m.prune(t, s, s.Height()-2)
	want(fileName(1), fileName(4), s.blocks.fileName(0), s.blocks.fileName(1), s.names.fileName(1), s.values.fileName(1))
	m.prune(t, s, s.Height())
	m.headless = s.Height() - 1
	must(t, s.PutCertificate(1, []byte("late")), s.DropBlocks(s.Height(), nil), s.free())
	fold(t, s)
	want(fileName(4), s.blocks.fileName(1), s.names.fileName(1), s.values.fileName(1))
}

// A crash forgets which batch files are deleted, and a block in a gap does not tell.
func TestPrunedFilesAreNotMissedAfterACrash(t *testing.T) {
	for name, intoGapFirst := range map[string]bool{"pruned into a gap before": true, "and afterwards": false} {
		t.Run(name, func(t *testing.T) {
			s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
			for range 5 {
				s.files.end = fullFile
				m.extend(t, s, 1, LargeBatch)
			}
			s.files.end = fullFile
			data := m.batch(LargeBatch)
			must(t, s.PutBatch(batch.Digest(data), 0, data))
			must(t, s.Commit([]Block{{Height: 100, Record: []byte("after the gap"), Taken: []bft.Hash{batch.Digest(data)}, AfterGap: true}}, nil))
			fold(t, s)
			must(t, s.DropBatches(4), s.free())
			if intoGapFirst {
				must(t, s.DropBatches(50), s.free())
			}
			if isThere(s.dir, fileName(2)) {
				t.Fatal("no file is deleted")
			}
			s = open(t, crash(t, s.dir), Options{unsynced: true})
			must(t, s.DropBatches(50), s.free(), s.checkFiles(t.Context(), map[string]uint{}))
			if len(s.CorruptionFound()) > 0 {
				t.Fatal("a pruned file counts as damage")
			}
			must(t, s.remove(fileName(5)), s.checkFiles(t.Context(), map[string]uint{}))
			if len(s.CorruptionFound()) == 0 {
				t.Error("a file that is lost goes unnoticed")
			}
		})
	}
}

func TestDropBlocksKeepsSome(t *testing.T) {
	s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
	m.extend(t, s, 10, 10)
	m.certify(t, s, 3)
	m.prune(t, s, 8)
	must(t, s.PutBeacons([]Beacon{{3, []byte("c")}, {4, []byte("d")}}), s.DropBlocks(10, []uint64{3}))
	beacon, err := s.Beacon(3)
	if _, gone := s.Beacon(4); string(beacon) != "c" || !errors.Is(gone, ErrNotFound) {
		t.Errorf("the beacons: %v, %v", err, gone)
	}
	note, err := restored(t, s).Meta(BeaconNote(3))
	if _, unverified := restored(t, s).Beacon(3); string(note) != "c" || !errors.Is(unverified, ErrNotFound) {
		t.Errorf("the beacon in a backup: %v, %v", err, unverified)
	}
	for _, s := range []*Store{s, restored(t, s)} {
		block, err := s.Block(3)
		certificate, err2 := s.Certificate(3)
		if _, gone := s.Block(4); !bytes.Equal(block, m.blocks[2].record) || !bytes.Equal(certificate, m.blocks[2].certificate) || !errors.Is(gone, ErrNotFound) || s.FirstBlock() != 9 {
			t.Errorf("the first is %d: %v, %v, %v", s.FirstBlock(), err, err2, gone)
		}
	}
}

// Programs that drop batches one by one get their space back too.
func TestDroppedBatchesGiveTheirRoomBack(t *testing.T) {
	tier.Slow(t)
	if runtime.GOOS != "linux" {
		tier.Lacks(t, "holes in files")
	}
	for size, first := range map[int]int{1000: 0, LargeBatch - 100: 1, LargeBatch: 1} { // small ones only in order
		s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
		m.extend(t, s, 200, size)
		fold(t, s)
		before := valueBytes(t, s)
		for _, b := range m.blocks[first:199] {
			must(t, s.DropBatch(batch.Digest(b.batches[0])))
		}
		if s.maintain(); valueBytes(t, s) > before/4 {
			t.Errorf("batches of %d bytes: %d of %d are left", size, valueBytes(t, s), before)
		}
		for i, b := range m.blocks {
			_, err := s.Batch(batch.Digest(b.batches[0]))
			if taken, _ := s.WasTaken(batch.Digest(b.batches[0])); taken != (i >= first && i < 199) || errors.Is(err, ErrNotFound) != taken || err != nil && !taken {
				t.Fatalf("block %d: dropped %t, %v", i+1, taken, err)
			}
		}
	}
}

// A backup has what was there when it began, although that is pruned meanwhile.
func TestBackupBesidePruning(t *testing.T) {
	s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
	m.extend(t, s, 100, 50_000)
	m.grow(t, s, 50)
	read, write := io.Pipe()
	go func() { write.CloseWithError(s.Backup(write)) }()
	first := make([]byte, 1)
	_, err := read.Read(first)
	must(t, err, s.DropBatches(s.Height()), s.free())
	rest, err := io.ReadAll(read)
	dir := t.TempDir()
	must(t, err, Restore(dir, Options{Log: quiet}, bytes.NewReader(append(first, rest...))))
	m.check(t, open(t, dir, Options{}), "restored")
}

func TestDropNames(t *testing.T) {
	s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
	m.extend(t, s, 700, 10)
	for _, from := range []uint64{300, 1} {
		for last := from + 290; from <= last; {
			next, err := s.DropNames(from, last)
			if err != nil || next <= from || next > last+1 {
				t.Fatalf("from %d: %d, %v", from, next, err)
			}
			for ; from < next; from++ {
				m.blocks[from-1].names = []byte{}
			}
		}
		m.check(t, s, "dropped")
	}
}
