package store

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"abad/bft"
	"abad/internal/tier"
)

// batchFiles returns the files with batches.
func batchFiles(t *testing.T, s *Store) []string {
	t.Helper()
	return filesOf(t, s.files.dir)
}

// batchRoom returns the disk space that the files with batches use.
func batchRoom(t *testing.T, s *Store) (bytes int64) {
	t.Helper()
	for _, name := range batchFiles(t, s) {
		info, err := os.Stat(filepath.Join(s.files.dir, name))
		if err != nil {
			t.Fatal(err)
		}
		bytes += allocated(info)
	}
	return bytes
}

// fillFile makes the next large batch begin a new file.
func fillFile(s *Store) { s.files.end = fullFile }

func TestLargeBatchesAreInFiles(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{})
	for n, size := range []int{8, LargeBatch - 1, LargeBatch, 3 << 20, LargeBatch + 1} {
		before := s.files.end
		d := putBatch(t, s, n, size)
		if got := s.files.end - before; size < LargeBatch && got != 0 || size >= LargeBatch && got != wholePage(int64(size)) {
			t.Errorf("of %d bytes %d are in the file", size, got)
		}
		for _, s := range []*Store{s, open(t, crash(t, dir), Options{})} {
			_, want := payload(n, size)
			got, err := s.Batch(d)
			if err != nil || !bytes.Equal(got, want) {
				t.Errorf("%d bytes: %d come back, %v", size, len(got), err)
			}
			if err := s.LookBatch(d, func(data []byte) { got = bytes.Clone(data) }); err != nil || !bytes.Equal(got, want) {
				t.Errorf("%d bytes: %d are shown, %v", size, len(got), err)
			}
			if got, err := s.BatchSize(d); err != nil || got < size || got > size+100 {
				t.Errorf("%d bytes: size %d, %v", size, got, err)
			}
			if has, err := s.HasBatch(d); !has || err != nil {
				t.Errorf("%d bytes: %t, %v", size, has, err)
			}
		}
	}
	d, _ := payload(0, MaxRecord+1)
	if err := s.PutBatch(d, 0, make([]byte, MaxRecord+1)); !errors.Is(err, ErrTooLarge) {
		t.Errorf("too large: %v", err)
	}
}

// A batch bypasses the system's cache, wherever its bytes are in memory. If the disk
// cannot write whole pages directly, the batch goes through the cache.
func TestWritesOfBatches(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		what   string
		shift  int64 // of the offset in the file
		from   int   // offset in memory
		size   int
		direct bool
	}{
		{"whole pages", 0, 0, LargeBatch, true},
		{"a part of a page at the end", 0, 0, LargeBatch + 1, true},
		{"in the middle of a page of memory", 0, 5, LargeBatch + 77, true},
		{"on a disk that takes no pages", 1, 0, LargeBatch, false},
	} {
		dir := t.TempDir()
		s := open(t, dir, Options{})
		putBatch(t, s, 1, LargeBatch+1)
		if !s.files.direct {
			tier.Lacks(t, "a file system with direct writes")
		}
		s.files.end += c.shift
		d, data := payload(2, c.size)
		if err := s.PutBatch(d, 0, append(wholePages(pageSize)[:c.from:c.from], data...)[c.from:]); err != nil {
			t.Fatal(err)
		}
		if s.files.direct != c.direct {
			t.Errorf("%s: direct writes: %t", c.what, s.files.direct)
		}
		putBatch(t, s, 3, LargeBatch)
		for _, s := range []*Store{s, open(t, crash(t, dir), Options{})} {
			for n, size := range map[int]int{1: LargeBatch + 1, 2: c.size, 3: LargeBatch} {
				d, want := payload(n, size)
				if got, err := s.Batch(d); err != nil || !bytes.Equal(got, want) {
					t.Errorf("%s: batch %d: %d bytes, %v", c.what, n, len(got), err)
				}
			}
			if c.shift == 0 && len(s.files.dropped) > 0 {
				t.Errorf("%s: %v have no batch", c.what, s.files.dropped)
			}
		}
	}
}

// Earlier versions wrote batches without gaps between them. A hole for a dropped batch
// must not reach into its neighbours.
func TestFilesWithoutPages(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, filesDir), 0o700); err != nil {
		t.Fatal(err)
	}
	f := &files{dir: filepath.Join(dir, filesDir), live: map[uint64]int{}}
	if err := os.WriteFile(f.path(3), make([]byte, 500_000), 0o600); err != nil {
		t.Fatal(err)
	}
	err := f.load([]place{{file: 3, at: 0, size: 100_001}, {file: 3, at: 100_001, size: 100_001}, {file: 3, at: 300_000, size: 200_000}})
	if want := []place{{file: 3, at: 200_704, size: 300_000 - 200_704}}; err != nil || !slices.Equal(f.dropped, want) {
		t.Errorf("%v, %v, want %v", f.dropped, err, want)
	}
	if err := f.load([]place{{file: 3, at: 300_000, size: 200_001}}); !errors.Is(err, ErrDamaged) {
		t.Errorf("a batch behind the end: %v", err)
	}
}

// If a crash cuts a batch short, the batch is not there. Its remains do no harm,
// because nothing is written over or after them.
func TestTornBatch(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{})
	kept, data := payload(1, LargeBatch)
	if err := s.PutBatch(kept, 0, data); err != nil {
		t.Fatal(err)
	}
	torn := crash(t, dir)
	out, err := os.OpenFile(filepath.Join(torn, s.files.name(1)), os.O_WRONLY|os.O_APPEND, 0)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := out.Write(data[:LargeBatch/2]); err != nil {
		t.Fatal(err)
	}
	out.Close()
	if err := os.WriteFile(filepath.Join(torn, s.files.name(7)), data, 0o600); err != nil { // without a record
		t.Fatal(err)
	}
	s = open(t, torn, Options{})
	if got := batchFiles(t, s); len(got) != 1 {
		t.Errorf("files %v", got)
	}
	if err := s.reap(); err != nil {
		t.Fatal(err)
	}
	if got := batchRoom(t, s); got > LargeBatch+8<<10 {
		t.Errorf("%d bytes are left of a batch of %d", got, LargeBatch)
	}
	next := putBatch(t, s, 2, LargeBatch)
	if got := batchFiles(t, s); len(got) != 2 || s.files.last != 8 {
		t.Errorf("files %v, the last is %d", got, s.files.last)
	}
	for _, s := range []*Store{s, open(t, crash(t, torn), Options{})} {
		for _, d := range []bft.Hash{kept, next} {
			if _, err := s.Batch(d); err != nil {
				t.Error(err)
			}
		}
	}
}

// The node may have vouched for its batches. So if a file with a batch is missing, the
// store is refused at once.
func TestMissingFile(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{})
	putBatch(t, s, 1, LargeBatch)
	for what, do := range map[string]func(path string) error{
		"missing": os.Remove,
		"shorter": func(path string) error { return os.Truncate(path, LargeBatch-1) },
	} {
		to := crash(t, dir)
		if err := do(filepath.Join(to, s.files.name(1))); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(to, Options{Log: quiet}); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), s.files.name(1)) {
			t.Errorf("%s: %v", what, err)
		}
	}
}

// If a file cannot be written or there is not enough space, the store fails and nothing
// is left of the batch.
func TestFileThatCannotBeWritten(t *testing.T) {
	for what, c := range map[string]struct {
		spoil func(*Store) error
		want  error
	}{
		"no directory": {func(s *Store) error { return os.Remove(s.files.dir) }, os.ErrNotExist},
		"no room":      {func(s *Store) error { s.options.MinFree = 1 << 62; return nil }, syscall.ENOSPC},
	} {
		dir := t.TempDir()
		s := open(t, dir, Options{})
		if err := c.spoil(s); err != nil {
			t.Fatal(err)
		}
		d, data := payload(1, LargeBatch)
		if err := s.PutBatch(d, 0, data); !errors.Is(err, ErrFailed) || !errors.Is(err, c.want) {
			t.Errorf("%s: %v", what, err)
		}
		if err := s.SetMeta("later", nil); !errors.Is(err, ErrFailed) {
			t.Errorf("%s: a later write: %v", what, err)
		}
		s.Close()
		s = open(t, dir, Options{})
		if has, err := s.HasBatch(d); has || err != nil || len(pendingDigests(s)) > 0 {
			t.Errorf("%s: the batch is there, %v", what, err)
		}
	}
}

func TestWholePages(t *testing.T) {
	for _, size := range []int{pageSize, 3 * pageSize, 81 * pageSize} {
		data := wholePages(size)
		if at := uintptr(unsafe.Pointer(&data[0])); len(data) != size || cap(data) != size || at%pageSize != 0 {
			t.Errorf("%d bytes, room for %d, at %x; want %d", len(data), cap(data), at, size)
		}
	}
}

// If direct writes do not work, ordinary writes do.
func TestPagesWithoutDirectWrites(t *testing.T) {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	f, err := openPages(path, true) // no page can be read from an empty file
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if _, err := f.WriteAt(make([]byte, 3), 5); err != nil {
		t.Errorf("a write of no whole page: %v", err)
	}
}

// The disk space of a dropped batch is freed: first as a hole, and with the whole file
// once it has no other batch and gets no more. Nothing is freed while a reader may have
// found the record before.
func TestReap(t *testing.T) {
	const size = 8 * LargeBatch
	s := open(t, t.TempDir(), Options{})
	a, b, c := putBatch(t, s, 1, size), putBatch(t, s, 2, size), putBatch(t, s, 3, size)
	small := putBatch(t, s, 4, 10)
	drop := func(digests ...bft.Hash) {
		t.Helper()
		for _, d := range digests {
			if err := s.DropBatch(d); err != nil {
				t.Fatal(err)
			}
		}
	}
	want := func(when string, files int, room int64) {
		t.Helper()
		if got := len(batchFiles(t, s)); got != files {
			t.Errorf("%s: %d files, want %d", when, got, files)
		}
		if got := batchRoom(t, s); got < room-8<<10 || got > room+8<<10 {
			t.Errorf("%s: %d bytes, want %d", when, got, room)
		}
	}
	reap := func() {
		t.Helper()
		if err := s.reap(); err != nil {
			t.Fatal(err)
		}
	}
	drop(a, a, small)
	if err := s.LookBatch(b, func([]byte) { reap() }); err != nil {
		t.Fatal(err)
	}
	want("while somebody reads", 1, 3*size)
	reap()
	want("one dropped", 1, 2*size)
	putBatch(t, s, 1, size)
	if _, err := s.Batch(a); err != nil {
		t.Errorf("dropped, and come again: %v", err)
	}
	drop(a, b, c)
	reap()
	want("all dropped", 1, 0)
	fillFile(s)
	d := putBatch(t, s, 5, size)
	reap()
	want("the next file", 1, size)
	fillFile(s)
	e := putBatch(t, s, 6, size)
	drop(d)
	reap()
	want("a third one", 1, size)
	s.Close()
	s = open(t, s.dir, Options{})
	drop(e)
	reap()
	want("opened again", 0, 0)
	if len(s.files.live) > 0 || len(s.files.dropped) > 0 {
		t.Errorf("%v %v", s.files.live, s.files.dropped)
	}
}

// The space is also freed on a busy node with frequent readers.
func TestReapBetweenReaders(t *testing.T) {
	s := open(t, t.TempDir(), Options{})
	kept := putBatch(t, s, 1, LargeBatch)
	for n := 2; n < 12; n++ {
		if err := s.DropBatch(putBatch(t, s, n, LargeBatch)); err != nil {
			t.Fatal(err)
		}
	}
	reading, met, left := make(chan struct{}), make(chan struct{}), make(chan struct{})
	go func() {
		defer close(left)
		s.LookBatch(kept, func([]byte) {
			close(reading)
			<-met
		})
	}()
	<-reading
	pauses := 0
	s.pause = func() {
		if pauses++; pauses == readerTries-1 {
			close(met)
			<-left
		}
	}
	if err := s.reap(); err != nil {
		t.Fatal(err)
	}
	if pauses != readerTries-1 {
		close(met) // otherwise the store cannot be closed
		t.Errorf("%d pauses", pauses)
	}
	if len(s.files.dropped) > 0 {
		t.Errorf("%d dropped batches keep their room", len(s.files.dropped))
	}
}

// While the disk frees room, everybody can read and write. If it cannot, the room is freed the next time.
func TestNobodyWaitsForTheReaper(t *testing.T) {
	s := open(t, t.TempDir(), Options{})
	kept, gone, next := putBatch(t, s, 1, LargeBatch), putBatch(t, s, 2, LargeBatch), putBatch(t, s, 3, LargeBatch)
	if err := s.DropBatch(gone); err != nil {
		t.Fatal(err)
	}
	refused, holes := errors.New("refused"), 0
	s.files.punch = func(string, int64, int64) error {
		if holes++; holes == 1 {
			return refused
		}
		free := s.files.mu.TryLock() && s.calls.mu.TryLock()
		if !free {
			t.Fatal("the disk works while the store is locked")
		}
		s.files.mu.Unlock()
		s.calls.mu.Unlock()
		if _, err := s.Batch(kept); err != nil {
			t.Error(err)
		}
		return s.DropBatch(next)
	}
	if err := s.reap(); !errors.Is(err, refused) {
		t.Errorf("a refused hole: %v", err)
	}
	if err := s.reap(); err != nil || holes != 2 || len(s.files.dropped) != 1 {
		t.Errorf("%d holes, %d batches wait, %v", holes, len(s.files.dropped), err)
	}
}

// A batch without a record yet keeps its file, even if the file gets no more batches.
func TestReapBeforeTheRecord(t *testing.T) {
	s := open(t, t.TempDir(), Options{})
	if err := errors.Join(s.DropBatch(putBatch(t, s, 1, LargeBatch)), s.reap()); err != nil {
		t.Fatal(err)
	}
	record := make([]byte, placeSize)
	for n := 2; n <= 3; n++ {
		_, data := payload(n, LargeBatch)
		if err := s.files.put([]inFile{{data, record}}); err != nil {
			t.Fatal(err)
		}
		fillFile(s)
	}
	if err := s.reap(); err != nil {
		t.Fatal(err)
	}
	if got := batchFiles(t, s); len(got) != 2 {
		t.Errorf("files %v", got)
	}
}

// A record that is added and removed in the same group counts once.
func TestGoneByOneGroup(t *testing.T) {
	s := open(t, t.TempDir(), Options{})
	d := putBatch(t, s, 1, LargeBatch)
	at := func(file uint64) []byte {
		record := make([]byte, placeSize)
		place{file: file}.put(record)
		return record
	}
	key, other := placeOf(d), placeOf(bft.Hash{1})
	gone, err := s.freedPlaces([]entry{
		{key: key, remove: true}, {key: key, remove: true}, {key: key, value: at(5)}, {key: key, remove: true}, {key: key, value: at(6)},
		{key: other, remove: true}, {key: other, value: at(7)}, {key: numberKey(blockKey, 1), value: []byte("x")},
	})
	var list []uint64
	for _, p := range gone {
		list = append(list, p.file)
	}
	if want := []uint64{1, 5}; err != nil || !slices.Equal(list, want) {
		t.Errorf("%v, %v, want %v", list, err, want)
	}
}
