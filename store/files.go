package store

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"unsafe"

	"abad/batch"
	"abad/bft"
	"abad/internal/pace"
	"abad/internal/system"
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
			if err == nil {
				places = append(places, p)
			}
			return unlessCorrupt(err)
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
		if err := f.load(places[:n:n]); s.options.Salvage && errors.Is(err, ErrDamaged) {
			s.salvaged = true
			s.options.Log.Warn("store: batches are missing", "err", err)
		} else if err != nil {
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
	f.live[number], f.last = len(places), number
	info, err := os.Stat(f.path(number))
	if errors.Is(err, fs.ErrNotExist) {
		return damaged(f.name(number), "it is missing")
	}
	if err != nil {
		return err
	}
	end := int64(0) // of the batches
	for _, p := range append(places, place{file: number, at: info.Size()}) {
		// In files from earlier versions, batches do not begin at page boundaries.
		if gap := p.at - wholePage(end); gap > 0 {
			f.dropped = append(f.dropped, place{file: number, at: wholePage(end), size: int(gap)})
		}
		end = max(end, p.at+int64(p.size))
	}
	if end > info.Size() {
		return damaged(f.name(number), "it has %d bytes, expected %d", info.Size(), end)
	}
	return nil
}

// removeUnused creates the directory, or removes the files without batches.
func (f *files) removeUnused() error {
	if err := os.Mkdir(f.dir, 0o700); err == nil {
		return system.SyncDir(filepath.Dir(f.dir))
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
	return system.SyncDir(f.dir)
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
	case errors.Is(err, syscall.EIO):
		return nil, damaged(f.name(p.file), "%v", err)
	case errors.Is(err, io.EOF):
		return nil, damaged(f.name(p.file), "it ends in the middle of a batch")
	case err != nil:
		return nil, err
	case batch.Digest(data) != digest:
		return nil, damaged(f.name(p.file), "digest mismatch at offset %d", p.at)
	}
	return data, nil
}

// readFile returns the data for this key and record. If the system refuses, the store fails.
func (s *Store) readFile(key []byte, r record) ([]byte, error) {
	p, digest, err := r.place(key)
	if err != nil {
		return nil, err
	}
	data, err := s.files.get(p, digest)
	if errors.Is(err, ErrDamaged) {
		return nil, s.badRecord(key, errors.New(strings.TrimPrefix(err.Error(), ErrDamaged.Error()+": ")))
	}
	if err != nil {
		return nil, s.failure.setUnreadable(err)
	}
	return data, nil
}

// place is where a batch or a list of names is in the files.
type place struct {
	file uint64
	at   int64
	size int
}

const placeSize = 8 + 8 + 4

func (p place) put(record []byte) {
	binary.BigEndian.PutUint64(record, p.file)
	binary.BigEndian.PutUint64(record[8:], uint64(p.at))
	binary.BigEndian.PutUint32(record[16:], uint32(p.size))
}

// decodePlace returns a place, and the digest of the data there.
func decodePlace(key, record []byte) (p place, digest bft.Hash, err error) {
	switch {
	case key[0] == placeKey && len(record) == placeSize:
		digest = bft.Hash(key[1:])
	case key[0] == namesPlaceKey && len(record) == placeSize+len(digest):
		digest = bft.Hash(record[placeSize:])
	default:
		return p, digest, fmt.Errorf("the record of a place of kind %q has %d bytes", key[:1], len(record))
	}
	return place{
		binary.BigEndian.Uint64(record), int64(binary.BigEndian.Uint64(record[8:])),
		int(binary.BigEndian.Uint32(record[16:])),
	}, digest, nil
}

// place decodes the record of data in a file.
func (r record) place(key []byte) (p place, digest bft.Hash, err error) {
	err = r.value(func(data []byte) error {
		p, digest, err = decodePlace(key, data)
		return err
	})
	return p, digest, err
}

// freedPlaces returns the places whose data is no longer used once these entries are written.
// No other write may run at the same time.
func (s *Store) freedPlaces(entries []entry) (freedPlaces []place, err error) {
	recent := map[string]*place{} // nil: removed
	for _, e := range entries {
		if !inFiles(e.key[0]) {
			continue
		}
		old, known := recent[string(e.key)]
		if !known {
			err := s.lookUp([][]byte{e.key}, func(_ []byte, r record) error {
				p, _, err := r.place(e.key)
				if err == nil { // otherwise the next start frees the place
					old = &p
				}
				return unlessCorrupt(err)
			})
			if err != nil && !errors.Is(err, ErrNotFound) {
				return nil, err
			}
		}
		if old != nil {
			freedPlaces = append(freedPlaces, *old)
		}
		recent[string(e.key)] = nil
		if !e.remove {
			p, _, err := decodePlace(e.key, e.value)
			if err != nil {
				return nil, err
			}
			recent[string(e.key)] = &p
		}
	}
	return freedPlaces, nil
}

// pageSize is a multiple of the disk's block size, as direct writes need it.
const pageSize = 4 << 10

// wholePage rounds up to the next page boundary.
func wholePage(at int64) int64 { return (at + pageSize - 1) &^ (pageSize - 1) }

// openPages opens a file of whole pages for writing in place. With sync, each write
// waits for the disk. If possible, such writes bypass the system's cache, because it
// would be flushed at once anyway.
func openPages(path string, sync bool) (*os.File, error) {
	if !sync {
		return os.OpenFile(path, os.O_RDWR, 0)
	}
	f, err := os.OpenFile(path, os.O_RDWR|dsync|direct, 0)
	if err == nil {
		// Reads have the same restrictions as writes, and do no harm.
		if _, err = f.ReadAt(wholePages(pageSize), 0); err == nil {
			return f, nil
		}
		f.Close()
	}
	return os.OpenFile(path, os.O_RDWR|dsync, 0)
}

// wholePages returns a slice that begins at a page boundary in memory, as direct writes
// need it. The size must be a multiple of the page size.
func wholePages(size int) []byte {
	data := make([]byte, size+pageSize-1)
	skip := -uintptr(unsafe.Pointer(unsafe.SliceData(data))) % pageSize
	return data[skip:][:size:size]
}

// writeDirect writes data to a page boundary in the file, and bypasses the system's
// cache. It fills the last page with zeros. Data that does not begin at a page boundary
// in memory is copied first. Large slices usually do.
func writeDirect(f *os.File, data []byte, at int64) error {
	whole := len(data) &^ (pageSize - 1)
	pieces := [][]byte{data[:whole]}
	if uintptr(unsafe.Pointer(unsafe.SliceData(data)))%pageSize != 0 {
		pieces[0] = wholePages(whole)
		copy(pieces[0], data)
	}
	if whole < len(data) {
		last := wholePages(pageSize)
		copy(last, data[whole:])
		pieces = append(pieces, last)
	}
	n, err := writev(f, pieces, at)
	if err == nil && int64(n) != wholePage(int64(len(data))) {
		err = io.ErrShortWrite
	}
	return err
}

// drop records that batches have lost their records.
func (f *files) drop(gone []place) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, p := range gone {
		f.live[p.file]--
	}
	f.dropped = append(f.dropped, gone...)
}

// reapAtOnce is how many places are freed before the upkeep looks whether it has to end. A
// hole can take a millisecond.
const reapAtOnce = 512

// reap frees the disk space of dropped batches. It waits for the readers that may have
// found a record before it was deleted. Nobody waits while the disk works.
func (s *Store) reap() error {
	f := s.files
	gone := f.take()
	if !s.outlastReaders() {
		f.giveBack(gone)
		return nil
	}
	for i, p := range gone {
		if err := f.free(p); err != nil && !errors.Is(err, fs.ErrNotExist) {
			f.giveBack(gone[i:])
			return err
		}
	}
	if len(gone) >= reapAtOnce {
		pace.Wake(s.upkeep)
	}
	return nil
}

// take returns places to free, and forgets them. A file without batches is a place without
// a size.
func (f *files) take() (gone []place) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for number, batches := range f.live {
		if batches > 0 || number == f.writing {
			continue
		}
		gone = append(gone, place{file: number})
		delete(f.live, number)
		f.dropped = slices.DeleteFunc(f.dropped, func(p place) bool { return p.file == number })
	}
	n := min(len(f.dropped), reapAtOnce)
	gone = append(gone, f.dropped[:n]...)
	f.dropped = slices.Clone(f.dropped[n:])
	return gone
}

func (f *files) free(p place) error {
	if p.size == 0 {
		return os.Remove(f.path(p.file))
	}
	return f.punch(f.path(p.file), p.at, int64(p.size))
}

// giveBack keeps places for the next time.
func (f *files) giveBack(gone []place) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, p := range gone {
		if p.size == 0 {
			f.live[p.file] = 0
		} else {
			f.dropped = append(f.dropped, p)
		}
	}
}
