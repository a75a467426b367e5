package store

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"unsafe"
)

// pageSize is a multiple of the disk's block size, as direct writes need it.
const pageSize = 4 << 10

// wholePage rounds up to the next page boundary.
func wholePage(at int64) int64 { return (at + pageSize - 1) &^ (pageSize - 1) }

// openPages opens a file of whole pages for writing in place. With sync, each write
// waits for the disk. If possible, such writes bypass the system's cache, because it
// would be flushed at once anyway.
func (d disk) openPages(name string) (*os.File, error) {
	path := filepath.Join(d.dir, name)
	if d.readOnly {
		return os.Open(path)
	}
	if !d.sync {
		return os.OpenFile(path, os.O_RDWR, 0)
	}
	f, err := os.OpenFile(path, os.O_RDWR|dsync|direct, 0)
	if err == nil {
		// Reads have the same restrictions as writes, and do no harm.
		if _, err = f.ReadAt(wholePages(pageSize), 0); err == nil || errors.Is(err, syscall.EIO) {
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
	for _, piece := range pieces { // a short write has no error: only the next one tells that the disk is full
		if done := min(n, len(piece)); err == nil && done < len(piece) {
			_, err = f.WriteAt(piece[done:], at+int64(done))
		}
		n, at = max(n-len(piece), 0), at+int64(len(piece))
	}
	return err
}

// punch frees the whole pages between two offsets.
func (f file) punch(from, end int64) error {
	if from, end = wholePage(from), end&^(pageSize-1); from >= end {
		return nil
	}
	return punch(f.File, from, end-from)
}
