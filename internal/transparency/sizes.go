package transparency

import (
	"encoding/binary"
	"errors"
	"io"
	"io/fs"
	"os"
	"sync"
	"syscall"
)

// sizes is the [sizesFile]. It computes a page again that cannot be read. That includes writes to a part of the page, for which
// the system has to read it.
type sizes struct {
	file
	original *original // nil: there is none yet

	mu sync.RWMutex // held while the file changes
}

// file is an [os.File].
type file interface {
	io.ReaderAt
	io.WriterAt
	io.Closer
	Name() string
	Stat() (fs.FileInfo, error)
	Sync() error
	Truncate(size int64) error
}

func (s *sizes) ReadAt(data []byte, at int64) (n int, err error) {
	s.mu.RLock()
	n, err = s.file.ReadAt(data, at)
	if s.mu.RUnlock(); errors.Is(err, syscall.EIO) {
		err = s.mending(at, at+int64(len(data)), func() (err error) { n, err = s.file.ReadAt(data, at); return err })
	}
	return n, err
}

func (s *sizes) WriteAt(data []byte, at int64) (n int, err error) {
	err = s.mending(at, at+int64(len(data)), func() (err error) { n, err = s.file.WriteAt(data, at); return err })
	return n, err
}

// Truncate needs no room if the size is right.
func (s *sizes) Truncate(size int64) error {
	if info, err := s.Stat(); err == nil && info.Size() == size {
		return nil
	}
	return s.mending(size, size+1, func() error { return s.file.Truncate(size) })
}

// mending calls use, and again if it could mend a page from one offset up to another.
func (s *sizes) mending(from, to int64, use func() error) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	err := use()
	if !errors.Is(err, syscall.EIO) || s.original == nil || s.original.blocks.get() == nil {
		return err
	}
	page := make([]byte, os.Getpagesize())
	for at := from - from%int64(len(page)); at < to; at += int64(len(page)) {
		if _, err := s.file.ReadAt(page, at); errors.Is(err, syscall.EIO) {
			if err := s.mend(page, at); err != nil {
				return err
			}
		}
	}
	return use()
}

// mend writes a whole page from the headers of the blocks.
func (s *sizes) mend(page []byte, at int64) error {
	info, err := s.Stat()
	if err != nil {
		return err
	}
	clear(page)
	blocks, size := *s.original.blocks.get(), uint64(0)
	for height := uint64(1); height <= min(blocks.Height(), uint64(at+int64(len(page)))/sizeBytes); height++ {
		b, err := blocks.Block(height)
		if err != nil {
			return err
		}
		size += b.Header.Values
		if offset := int64(height-1)*sizeBytes - at; offset >= 0 {
			binary.BigEndian.PutUint64(page[offset:], size)
		}
	}
	if _, err := s.file.WriteAt(page, at); err != nil {
		return err
	}
	s.original.mended(s.Name())
	return s.file.Truncate(info.Size())
}
