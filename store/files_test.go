package store

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"unsafe"

	"abad/internal/testing/tier"
)

func TestLargeBatchesAreInFiles(t *testing.T) {
	dir := t.TempDir()
	s := open(t, dir, Options{})
	for n, size := range []int{8, LargeBatch - 1, LargeBatch, 3 << 20, LargeBatch + 1} {
		before := max(s.files.end, pageSize)
		d := putBatch(t, s, n, size)
		if got := max(s.files.end, pageSize) - before; size < LargeBatch && got != 0 || size >= LargeBatch && got != wholePage(int64(size)) {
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
		"no directory": {func(s *Store) error { return os.WriteFile(filepath.Join(s.dir, filesDir), nil, 0o600) }, syscall.ENOTDIR},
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
	f, err := disk{sync: true}.openPages(path) // no page can be read from an empty file
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if _, err := f.WriteAt(make([]byte, 3), 5); err != nil {
		t.Errorf("a write of no whole page: %v", err)
	}
}
