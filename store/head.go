package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
)

// headFile says how much the other files have: writing it commits a fold. It is written in place, so that needs no free
// space. It has two pages with the same contents, so one changed byte loses nothing.
const headFile = "HEAD"

// head is the contents of [headFile].
type head struct {
	ID      uint64 // see [disk]
	Version uint64 // counts the writes of this file
	Writes  uint64 // the files have all writes up to this one, and the redo log has the later ones

	Height, Certified uint64 // the last block and the last certificate in the segments
	Notes             uint64 // how many there are
	Files             uint64 // the newest batch file
	Records           extent
	Indexed           indexed
	Freed             freed

	// These are set while the store is closed.
	Folded bool   // the redo log has nothing that the files lack
	Badger uint64 // the checksum of badger's files
}

// openHead opens the file, and returns its contents.
func openHead(dir string, sync bool) (f *os.File, h head, err error) {
	data, err := os.ReadFile(filepath.Join(dir, headFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, h, damaged(headFile, "it is missing")
	}
	if err != nil {
		return nil, h, err
	}
	for ; len(data) >= pageSize; data = data[pageSize:] {
		var one head
		if _, err := binary.Decode(data, binary.BigEndian, &one); err == nil && bytes.HasPrefix(data, one.encode()) && one.Version > h.Version {
			h = one
		}
	}
	if h.Version == 0 {
		return nil, h, damaged(headFile, "it fails its checksum")
	}
	f, err = openPages(filepath.Join(dir, headFile), sync)
	return f, h, err
}

func (h head) encode() []byte {
	data, _ := binary.Append(nil, binary.BigEndian, h) // it has a fixed size
	return binary.BigEndian.AppendUint32(data, crc32.Checksum(data, castagnoli))
}

func (h head) pages() []byte {
	data := wholePages(2 * pageSize)
	copy(data, h.encode())
	copy(data[pageSize:], data[:pageSize])
	return data
}

// folded returns the head, which must not be changed.
func (s *Store) folded() *head { return s.head.Load() }

// setHead makes a head durable. Only one who may fold calls it.
func (s *Store) setHead(next head) error {
	next.Version++
	if err := s.writePages(s.headFile, next.pages(), 0); err != nil {
		return err
	}
	s.head.Store(&next)
	return nil
}

// writePages writes to a file from [openPages]. On macOS that only reaches the drive's cache, which a power cut empties in any order.
func (s *Store) writePages(f *os.File, data []byte, at int64) error {
	_, err := f.WriteAt(data, at)
	if err == nil && s.options.fullSync != nil {
		err = s.options.fullSync(f)
	}
	return err
}
