package store

import (
	"errors"
	"io"
	"os"
	"syscall"
)

// A bad sector reads as EIO, and so does a changed byte where the file system has checksums. Such a page counts as zeros, which
// no checksum accepts. From there on it is damage like any other.

// readPages is ReadAt with zeros for the pages that cannot be read. It also returns their offsets.
func readPages(f *os.File, data []byte, at int64) (n int, bad []int64, err error) {
	if n, err = f.ReadAt(data, at); !errors.Is(err, syscall.EIO) {
		return n, nil, err
	}
	for n, err = 0, nil; n < len(data) && err == nil; {
		from := at + int64(n)
		part := data[n:min(len(data), n+int(pageSize-from%pageSize))]
		var read int
		if read, err = f.ReadAt(part, from); errors.Is(err, syscall.EIO) {
			clear(part)
			read, bad, err = len(part), append(bad, from-from%pageSize), nil
		}
		n += read
	}
	return n, bad, err
}

func unreadable(name string, at int64) error { return damaged(name, "offset %d: %v", at, syscall.EIO) }

// lenient reads a file with [readPages], and names the damage.
type lenient file

func (f lenient) ReadAt(data []byte, at int64) (int, error) {
	n, bad, err := readPages(f.File, data, at)
	if len(bad) > 0 {
		f.report(unreadable(f.name, bad[0]))
	}
	return n, err
}

// writeAt is WriteAt that also works beside unreadable data. The system reads a page before it changes a part of it, so such a page
// is written whole.
func (f file) writeAt(data []byte, at int64) error {
	_, refused := f.WriteAt(data, at)
	if !errors.Is(refused, syscall.EIO) || len(data) == 0 {
		return refused
	}
	begin, end := at-at%pageSize, wholePage(at+int64(len(data)))
	whole := make([]byte, end-begin)
	for _, edge := range []int64{begin, end - pageSize} {
		_, bad, err := readPages(f.File, whole[edge-begin:][:pageSize], edge)
		if err != nil && !errors.Is(err, io.EOF) {
			return refused
		}
		if len(bad) > 0 {
			f.report(unreadable(f.name, edge))
			refused = nil
		}
	}
	if refused != nil { // the write itself has failed
		return refused
	}
	copy(whole[at-begin:], data)
	_, err := f.WriteAt(whole, begin)
	return err
}
