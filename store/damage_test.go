package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/testing/tier"
)

// changeByte changes a byte in place, as a disk would.
func changeByte(t *testing.T, path string, at int, by byte) {
	t.Helper()
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	must(t, err)
	defer f.Close()
	b := []byte{0}
	if _, err = f.ReadAt(b, int64(at)); err == nil {
		_, err = f.WriteAt([]byte{b[0] ^ by}, int64(at))
	}
	must(t, err)
}

// usedBytes returns the offsets of the bytes in a file that are not zero.
func usedBytes(t *testing.T, path string) (offsets []int) {
	data, err := os.ReadFile(path)
	must(t, err)
	for at, b := range data {
		if b != 0 {
			offsets = append(offsets, at)
		}
	}
	return offsets
}

// outcome opens a store if it is not open, and says what has become of it. Anything wrong fails the test.
func outcome(t *testing.T, s *Store, dir string, m *model, what string) string {
	t.Helper()
	var err error
	if s == nil {
		s, err = Open(dir, Options{Log: quiet, unsynced: true})
	}
	repaired := 0
	if err == nil {
		defer s.Close()
		repaired, err = m.compare(s, true)
	}
	if err == nil { // repairs last
		must(t, s.Verify(noRest), s.Close())
		if s, err = Open(dir, Options{Log: quiet, unsynced: true}); err == nil {
			defer s.Close()
			m.check(t, s, what+", and again")
		}
	}
	switch {
	case errors.Is(err, ErrDamaged) && !errors.Is(err, ErrCorrupt):
		return "refused"
	case err != nil:
		t.Fatalf("%s: %v", what, err)
	case repaired > 0:
		return "repaired"
	}
	return "whole"
}

// mayHappen has what damage can lead to, besides nothing. The others are indexes, have a copy, or can be done without.
var mayHappen = map[string]string{
	blocksDir: "repaired", namesDir: "repaired", valuesDir: "repaired", notesDir: "repaired", filesDir: "repaired",
}

// Whatever byte changes, in an open store or a closed one, no record is wrong or absent: it is right, or it can be repaired.
func TestAChangedByte(t *testing.T) {
	tier.Slow(t)
	from, m := stocked(t)
	names, seen := filesOf(t, from), map[string]int{}
	for seed, n, end := tier.Seed(t, 1), 0, time.Now().Add(tier.Hunt(t)); n < 4*len(names) || time.Now().Before(end); seed, n = seed+1, n+1 {
		r, dir, name := rand.New(rand.NewPCG(seed, 0)), crash(t, from), names[n%len(names)]
		used := append(usedBytes(t, filepath.Join(dir, name)), 0)
		at := used[r.IntN(len(used))]
		var s *Store
		if r.IntN(2) == 0 {
			s = open(t, dir, Options{unsynced: true})
		}
		changeByte(t, filepath.Join(dir, name), at, 1<<r.IntN(8))
		what := fmt.Sprintf("seed %d, byte %d of %s, open: %t", seed, at, name, s != nil)
		got := outcome(t, s, dir, m, what)
		if kind, _, _ := strings.Cut(name, "/"); got != "whole" && !strings.Contains(mayHappen[kind], got) {
			t.Errorf("%s: %s", what, got)
		}
		seen[got]++
		os.RemoveAll(dir)
	}
	if t.Log(seen); len(seen) != 2 {
		t.Errorf("not all outcomes have occurred: %v", seen)
	}
}

func TestADeletedFile(t *testing.T) {
	tier.Slow(t)
	from, m := stocked(t)
	for _, name := range filesOf(t, from) {
		dir := crash(t, from)
		must(t, os.Remove(filepath.Join(dir, name)))
		kind, _, _ := strings.Cut(name, "/")
		want, _, _ := strings.Cut(cmp.Or(mayHappen[kind], map[string]string{headFile: "refused"}[name], "whole"), " ")
		if got := outcome(t, nil, dir, m, "without "+name); got != want {
			t.Errorf("without %s: %s", name, got)
		}
	}
}

// Nothing is lost with the indexes: the digests and the tables of the segments. That holds after a crash too.
func TestWithoutAnyIndex(t *testing.T) {
	from, m := stocked(t)
	s := open(t, from, Options{})
	m.grow(t, s, 30)
	dir := crash(t, from)
	for _, name := range filesOf(t, dir) {
		if strings.HasPrefix(name, hashesDir) {
			must(t, os.Remove(filepath.Join(dir, name)))
		}
	}
	for _, r := range []*series{s.blocks, s.names, s.values, s.notes} {
		f, err := os.OpenFile(filepath.Join(dir, r.fileName(0)), os.O_RDWR, 0)
		must(t, err)
		table := make([]byte, r.firstFrame())
		_, err = f.ReadAt(table, 0)
		for slot := pageSize; slot < len(table); slot += slotSize {
			if binary.BigEndian.Uint64(table[slot:])>>16 > noFrame {
				clear(table[slot:][:slotSize])
			}
		}
		_, err2 := f.WriteAt(table, 0)
		must(t, err, err2, f.Close())
	}
	m.check(t, open(t, dir, Options{}), "without indexes")
}

// After a crash, the redo log has writes that no other file has.
func TestALostRedoLog(t *testing.T) {
	s := open(t, t.TempDir(), Options{})
	putBatch(t, s, 1, 100)
	dir := crash(t, s.dir)
	must(t, os.Remove(filepath.Join(dir, redoFile)))
	for range 2 {
		if _, err := Open(dir, Options{Log: quiet}); !errors.Is(err, ErrDamaged) {
			t.Fatal(err)
		}
	}
}

// A segment or batch file that is not what it should be is named without a read, and can be repaired.
func TestAWrongSegment(t *testing.T) {
	tier.Slow(t)
	from, m := stocked(t)
	other := t.TempDir()
	s := open(t, other, Options{unsynced: true})
	newModel(2).grow(t, s, 120)
	must(t, s.Close())
	first := func(dir string) string { return (&series{name: dir}).fileName(0) }
	for _, pair := range [][2]string{{first(blocksDir), first(namesDir)}, {first(valuesDir), first(notesDir)}, {fileName(1), fileName(2)}} {
		name := pair[0]
		for why, harm := range map[string]func(dir string) error{
			"it is missing":          func(dir string) error { return os.Remove(filepath.Join(dir, name)) },
			"it is cut short":        func(dir string) error { return os.Truncate(filepath.Join(dir, name), 2*pageSize) },
			"it has the contents of": func(dir string) error { return copySparse(filepath.Join(dir, pair[1]), filepath.Join(dir, name)) },
			"it belongs to another":  func(dir string) error { return copySparse(filepath.Join(other, name), filepath.Join(dir, name)) },
		} {
			var log bytes.Buffer
			dir := crash(t, from)
			must(t, harm(dir))
			s := open(t, dir, Options{unsynced: true})
			s.options.Log = slog.New(slog.NewTextHandler(&log, nil))
			if must(t, s.checkFiles(t.Context(), map[string]uint{})); len(s.CorruptionFound()) == 0 || !strings.Contains(log.String(), fmt.Sprintf("file=%s why=\"%s", name, why)) {
				t.Fatalf("%s, %s: the log says %s", name, why, &log)
			}
			if repaired, err := m.compare(s, true); repaired == 0 || err != nil {
				t.Fatalf("%s, %s: %d repairs, %v", name, why, repaired, err)
			}
			fold(t, s)
			<-s.CorruptionFound()
			if must(t, s.checkFiles(t.Context(), map[string]uint{})); len(s.CorruptionFound()) > 0 {
				t.Errorf("%s, %s: it is still reported", name, why)
			}
			s.Close()
			os.RemoveAll(dir)
		}
	}
}

// What is left of damaged names tells whether others are the same.
func TestNamesWere(t *testing.T) {
	s, names := open(t, t.TempDir(), Options{}), []byte("sixteen bytes...")
	must(t, s.PutBlock(1, []byte("r"), names, nil))
	fold(t, s)
	changeByte(t, filepath.Join(s.dir, s.names.fileName(0)), int(s.names.firstFrame())+frameHead, 1)
	if _, err := s.BlockNames(1); !errors.Is(err, ErrCorrupt) || !s.NamesWere(1, names) || s.NamesWere(1, []byte("sixteen others..")) {
		t.Error(err)
	}
}

// A store that is set aside is kept whole, and an empty one takes its place.
func TestSetAside(t *testing.T) {
	dir, m := stocked(t)
	aside, err := SetAside(dir)
	if err != nil || !Replacing(dir) {
		t.Fatal(err)
	}
	must(t, os.Symlink(aside, oldStoreDir(dir))) // what a conversion has left is not converted again
	if s := open(t, dir, Options{}); s.Height() != 0 {
		t.Errorf("%d blocks", s.Height())
	}
	old := open(t, aside, Options{})
	m.check(t, old, "set aside")
	if must(t, old.Close(), DropSetAside(dir)); Replacing(dir) {
		t.Error("it is still there")
	}
}

// A batch stays corrupt, and so fails a backup, while another one of its block is repaired. Pruning its block harms no later one.
func TestHalfARepair(t *testing.T) {
	s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
	first, second := m.batch(3*pageSize), m.batch(3*pageSize)
	m.extend(t, s, 3, 3*pageSize)
	must(t, s.PutBatch(batch.Digest(first), 0, first), s.PutBatch(batch.Digest(second), 0, second), s.Commit([]Block{m.block([]byte{}, first, second)}, nil))
	fold(t, s)
	must(t, os.Truncate(filepath.Join(s.dir, s.values.fileName(0)), s.values.firstFrame()+100))
	m.extend(t, s, 1, 15*pageSize)
	must(t, s.Repair(Corruption{Kind: KindBatch, Height: 4, Digest: batch.Digest(first)}, first))
	fold(t, s)
	m.prune(t, s, 3)
	if has, _ := s.HasBatch(batch.Digest(second)); !has || !errors.Is(s.Backup(io.Discard), ErrCorrupt) {
		t.Error("the other batch counts as absent")
	}
	if repaired, err := m.compare(s, true); repaired != 1 || err != nil {
		t.Errorf("%d repairs, %v", repaired, err)
	}
}
