package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
	"syscall"

	"abad/batch"
	"abad/bft"
)

// Large batches are in files of their own, in the order in which they came. So they are written once, before any block takes
// them. A pending one has a record with its place, and then the directory of its block has that. Its digest is its checksum.
//
// A batch is on disk before its record. If a crash leaves data after the last recorded
// batch of a file, nothing refers to it. Each start begins a new file.
//
// Each batch begins at a page boundary, so that it can bypass the system's cache. A
// copy into the cache would cost as much as everything else on the way to the disk.
//
// A dropped batch becomes a hole in its file (fallocate(2)), until the whole file is deleted.

const (
	// filesDir is the directory of these files within the store's directory.
	filesDir = "batches"
	// fullFile is the size from which a file gets no more batches.
	fullFile = 64 << 20
	// LargeBatch is the size from which a batch is stored in a file and written at
	// once. A smaller batch shares a request to the disk with other writes.
	LargeBatch = 64 << 10
)

// files is the directory of large batches.
type files struct {
	disk

	// Only the leader of the queue uses these.
	out     file  // not open: the next batch begins a new file
	direct  bool  // writes to out bypass the cache
	end     int64 // the end of the data in out
	labeled int64 // the length in its label

	mu   sync.Mutex
	last uint64         // the number of the newest file
	live map[uint64]int // number of batches that have a record of their own or are getting one, by file

	kept []uint64 // by the last [files.keepOnly]
}

// inFile is data for a file, and its record. The record gets the place when it is
// known.
type inFile struct {
	data, record []byte
}

func fileName(number uint64) string { return fmt.Sprintf("%s/%08d", filesDir, number) }

// loadFiles finds out which files are in use.
func (s *Store) loadFiles() error {
	f := &s.files
	f.last, f.live = s.folded().Files, map[uint64]int{}
	for _, e := range s.recent.from([]byte{valuePlaceKey}, func() {}) {
		f.last = max(f.last, decodePlace(e.value).file)
	}
	for _, e := range s.recent.from([]byte{blockKey}, func() {}) { // pruning deletes lower numbers, so these must not be used again
		f.last = slices.Max(append(decodeBlock(e.value).inUse, f.last))
	}
	return s.scan([]byte{placeKey}, func(_, data []byte) error {
		p := decodePlace(data)
		f.last = max(f.last, p.file)
		f.live[p.file]++
		return nil
	})
}

func (f *files) newest() uint64 {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.last
}

// inUse returns the files in which later blocks can have batches, besides newer ones. The newest comes last.
func (f *files) inUse() (numbers []uint64) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if numbers = slices.Sorted(maps.Keys(f.live)); f.last > 0 && f.live[f.last] == 0 {
		numbers = append(numbers, f.last)
	}
	return numbers
}

// release records that batches have lost their own records.
func (f *files) release(left []place) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, p := range left {
		if f.live[p.file]--; f.live[p.file] <= 0 {
			delete(f.live, p.file)
		}
	}
}

// keepOnly deletes the files that were no longer in use at a pruned block, and returns the newest that was.
func (f *files) keepOnly(inUse []uint64) (newest uint64, err error) {
	if len(inUse) == 0 || slices.Equal(inUse, f.kept) {
		return 0, nil
	}
	newest = slices.Max(inUse)
	entries, err := os.ReadDir(filepath.Join(f.dir, filesDir))
	for _, e := range entries {
		if n, bad := strconv.ParseUint(e.Name(), 10, 64); bad == nil && n < newest && !slices.Contains(inUse, n) {
			err = errors.Join(err, f.remove(fileName(n)))
		}
	}
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		f.kept, err = inUse, nil
	}
	return newest, err
}

// put writes batches and fills in their records. The batches are durable when it
// returns.
func (f *files) put(list []inFile) error {
	if len(list) == 0 {
		return nil
	}
	for _, b := range list {
		if f.out.File == nil || f.end >= fullFile || !f.intact() {
			if err := f.beginFile(); err != nil {
				return err
			}
		}
		f.mu.Lock()
		f.live[f.last]++
		place{f.last, f.end, len(b.data)}.put(b.record)
		f.mu.Unlock()
		if err := f.write(b.data); err != nil {
			return err
		}
		f.end = wholePage(f.end + int64(len(b.data)))
	}
	err := f.out.flush()
	if err == nil && f.end > f.labeled+f.labeled/4 { // seldom, because it is another request to the disk
		f.label()
	}
	return err
}

// label says in the label of the current file how much is durable. A damaged file keeps the label that shows it, and gets no more.
func (f *files) label() {
	size, err := f.out.size()
	if _, damage := f.checkLabel(f.out.name); err != nil || damage != nil {
		f.end = fullFile
		return
	}
	_ = f.out.label(size) // it only helps to notice damage
	f.labeled = size
}

// intact reports whether the current file still has its name and its length.
func (f *files) intact() bool {
	size, err := f.out.size()
	return err == nil && size+pageSize > f.end && inPlace(f.out.File)
}

// inPlace reports whether an open file still has its name.
func inPlace(f *os.File) bool {
	opened, err := f.Stat()
	named, err2 := os.Stat(f.Name())
	return err == nil && err2 == nil && os.SameFile(opened, named)
}

// beginFile creates a new file. If a crash has left one with its number, nothing refers to that.
func (f *files) beginFile() (err error) {
	if err := f.close(); err != nil {
		return err
	}
	if f.out, err = f.open(fileName(f.newest()+1), os.O_WRONLY|os.O_CREATE|os.O_TRUNC); err != nil {
		return err
	}
	if err := errors.Join(f.out.label(0), f.syncName(f.out.name)); err != nil {
		return err
	}
	f.end, f.labeled, f.direct = pageSize, 0, f.sync && setDirect(f.out.File, true) == nil
	f.mu.Lock()
	defer f.mu.Unlock()
	f.last++
	return nil
}

// write writes data at the end of the file.
func (f *files) write(data []byte) error {
	if f.direct {
		err := writeDirect(f.out.File, data, f.end)
		if !errors.Is(err, syscall.EINVAL) {
			return err
		}
		// This file system needs another alignment.
		f.direct = false
		if err := setDirect(f.out.File, false); err != nil {
			return err
		}
	}
	_, err := f.out.WriteAt(data, f.end)
	return err
}

// close ends the current file.
func (f *files) close() error {
	if f.out.File == nil {
		return nil
	}
	err := f.out.flush()
	if err == nil {
		f.label()
	}
	err = errors.Join(err, f.out.Close())
	f.out = file{}
	return err
}

// place is where a batch is in the files.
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

func decodePlace(record []byte) (p place) {
	if len(record) < placeSize {
		return p
	}
	return place{binary.BigEndian.Uint64(record), int64(binary.BigEndian.Uint64(record[8:])), int(binary.BigEndian.Uint32(record[16:]))}
}

// read reads the data at a place and checks its digest.
func (p place) read(d disk, digest bft.Hash) ([]byte, error) {
	f, err := d.open(fileName(p.file), os.O_RDONLY)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	data := make([]byte, p.size)
	if err := f.readAt(data, p.at); err != nil {
		return nil, err
	}
	if batch.Digest(data) != digest {
		return nil, damaged(f.name, "digest mismatch at offset %d", p.at)
	}
	return data, nil
}
