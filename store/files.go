package store

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"syscall"

	"abad/batch"
	"abad/bft"
)

// Large batches are in separate files, one after the other. Badger has a record with
// the place of each batch, and the name of a batch is its checksum. Badger itself would
// copy large batches into a memory map page by page, write twice as much, and keep up
// to half of each file as garbage. If a block has many values, their names are in these
// files too.
//
// A batch is on disk before its record. If a crash leaves data after the last recorded
// batch of a file, nothing refers to it. Each start begins a new file.
//
// Each batch begins at a page boundary, so that it can bypass the system's cache. A
// copy into the cache would cost as much as everything else on the way to the disk.
//
// A dropped batch becomes a hole in its file (fallocate(2)). A file without batches is
// deleted.

const (
	// filesDir is the directory of these files within the store's directory.
	filesDir = "batches"
	// fullFile is the size from which a file gets no more batches.
	fullFile = 64 << 20
	// LargeBatch is the size from which a batch is stored in a file and written at
	// once. A smaller batch shares a request to the disk with other writes.
	LargeBatch = maxRedo
)

// files is the directory of large batches.
type files struct {
	dir   string
	sync  bool
	punch func(path string, at, size int64) error // the function of this name, or a test's

	// Only the leader of the queue uses these.
	out    *os.File // nil: the next batch begins a new file
	direct bool     // writes to out bypass the cache
	last   uint64   // the number of the newest file
	end    int64    // the end of the data in out

	mu      sync.Mutex
	live    map[uint64]int // number of batches that have a record or are getting one, by file
	writing uint64         // the file that can still get batches; 0: none
	dropped []place        // places whose disk space was not freed yet
}

// inFile is data for a file, and its record. The record gets the place when it is
// known.
type inFile struct {
	data, record []byte
}

// loadFiles finds out which files must exist, and removes the others.
func (s *Store) loadFiles() error {
	f := &files{dir: filepath.Join(s.dir, filesDir), sync: !s.options.unsynced, punch: punch, live: map[uint64]int{}}
	s.files = f
	var places []place
	for _, family := range []byte{placeKey, namesPlaceKey} {
		err := s.scan([]byte{family}, []byte{family}, func(key []byte, r record) error {
			p, _, err := r.place(key)
			places = append(places, p)
			return err
		})
		if err != nil {
			return err
		}
	}
	slices.SortFunc(places, func(a, b place) int { return cmp.Or(cmp.Compare(a.file, b.file), cmp.Compare(a.at, b.at)) })
	for len(places) > 0 {
		n := slices.IndexFunc(places, func(p place) bool { return p.file != places[0].file })
		if n < 0 {
			n = len(places)
		}
		if err := f.load(places[:n:n]); err != nil {
			return err
		}
		places = places[n:]
	}
	return f.removeUnused()
}

// load checks a file against its places, which are in order. The gaps between them have
// no record, and may be dropped batches whose space was not freed before a crash.
func (f *files) load(places []place) error {
	number := places[0].file
	info, err := os.Stat(f.path(number))
	if errors.Is(err, fs.ErrNotExist) {
		return damaged(f.name(number), "it is missing")
	}
	if err != nil {
		return err
	}
	f.live[number] = len(places)
	end := int64(0) // of the batches
	for _, p := range append(places, place{file: number, at: info.Size()}) {
		// In files from earlier versions, batches do not begin at page boundaries.
		if gap := p.at - wholePage(end); gap > 0 {
			f.dropped = append(f.dropped, place{file: number, at: wholePage(end), size: int(gap)})
		}
		end = max(end, p.at+int64(p.size))
	}
	if end > info.Size() {
		return damaged(f.name(number), "it has %d bytes and had %d", info.Size(), end)
	}
	return nil
}

// removeUnused creates the directory, or removes the files without batches.
func (f *files) removeUnused() error {
	if err := os.Mkdir(f.dir, 0o700); err == nil {
		return syncDir(filepath.Dir(f.dir))
	} else if !errors.Is(err, fs.ErrExist) {
		return err
	}
	entries, err := os.ReadDir(f.dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		number, err := strconv.ParseUint(e.Name(), 10, 64)
		if err != nil {
			continue // not a file of the store
		}
		if f.last = max(f.last, number); f.live[number] > 0 {
			continue
		}
		if err := os.Remove(f.path(number)); err != nil {
			return err
		}
	}
	return nil
}

func (f *files) name(number uint64) string {
	return filepath.Join(filesDir, fmt.Sprintf("%08d", number))
}

func (f *files) path(number uint64) string { return filepath.Join(filepath.Dir(f.dir), f.name(number)) }

// put writes batches and fills in their records. The batches are durable when it
// returns.
func (f *files) put(list []inFile) error {
	for _, b := range list {
		if f.out != nil && f.end >= fullFile {
			if err := f.close(); err != nil {
				return err
			}
		}
		if f.out == nil {
			if err := f.beginFile(); err != nil {
				return err
			}
		}
		f.mu.Lock()
		f.live[f.last]++ // now, because the file may be full before the record is written, and must not be deleted
		f.mu.Unlock()
		if err := f.write(b.data); err != nil {
			return err
		}
		place{f.last, f.end, len(b.data)}.put(b.record)
		f.end = wholePage(f.end + int64(len(b.data)))
	}
	return f.flush()
}

// beginFile creates a new file.
func (f *files) beginFile() error {
	out, err := os.OpenFile(f.path(f.last+1), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	f.out, f.last, f.end = out, f.last+1, 0
	f.direct = f.sync && setDirect(out, true) == nil
	f.mu.Lock()
	f.writing = f.last
	f.mu.Unlock()
	if !f.sync {
		return nil
	}
	return syncDir(f.dir)
}

// write writes data at the end of the file.
func (f *files) write(data []byte) error {
	if f.direct {
		err := writeDirect(f.out, data, f.end)
		if !errors.Is(err, syscall.EINVAL) {
			return err
		}
		// This file system needs another alignment.
		f.direct = false
		if err := setDirect(f.out, false); err != nil {
			return err
		}
	}
	_, err := f.out.WriteAt(data, f.end)
	return err
}

func (f *files) flush() error {
	if !f.sync {
		return nil
	}
	return f.out.Sync()
}

// close ends the current file.
func (f *files) close() error {
	if f.out == nil {
		return nil
	}
	err := errors.Join(f.flush(), f.out.Close())
	f.out = nil
	f.mu.Lock()
	f.writing = 0
	f.mu.Unlock()
	return err
}

// get reads the data at a place and checks its digest.
func (f *files) get(p place, digest bft.Hash) ([]byte, error) {
	in, err := os.Open(f.path(p.file))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, damaged(f.name(p.file), "it is missing")
	}
	if err != nil {
		return nil, err
	}
	defer in.Close()
	data := make([]byte, p.size)
	switch _, err := in.ReadAt(data, p.at); {
	case errors.Is(err, io.EOF):
		return nil, damaged(f.name(p.file), "it ends in the middle of a batch")
	case err != nil:
		return nil, err
	case batch.Digest(data) != digest:
		return nil, damaged(f.name(p.file), "what is at %d has another digest", p.at)
	}
	return data, nil
}

// readFile returns the data for this key and record. If it cannot be read, the store
// fails, because it has lost data.
func (s *Store) readFile(key []byte, r record) ([]byte, error) {
	p, digest, err := r.place(key)
	if err != nil {
		return nil, err
	}
	data, err := s.files.get(p, digest)
	if err != nil {
		return nil, s.failure.setUnreadable(err)
	}
	return data, nil
}
