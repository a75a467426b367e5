package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io"
	"os"
	"slices"
)

// headFile says how much the other files have: writing it commits a fold. It is written in place. It has
// two pages with the same contents, so the loss of one loses nothing.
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

	Folded bool   // the redo log has nothing that the files lack; from an orderly stop until the next write
	_      uint64 // release 0.4.0 has the checksum of badger's files here
}

// errTornHead is no damage: a crash can leave it.
var errTornHead = errors.New("the pages of HEAD differ")

// openHead opens the file, and returns its contents. flaw is [errTornHead], or damage that it could do without.
func (d disk) openHead() (f *os.File, h head, flaw, err error) {
	in, err := d.open(headFile, os.O_RDONLY)
	if err != nil {
		return nil, h, nil, err
	}
	defer in.Close()
	data, size := make([]byte, 2*pageSize), binary.Size(h)
	_, bad, err := readPages(in.File, data, 0)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, h, nil, err
	}
	for page := range slices.Chunk(data, pageSize) {
		var one head
		_, _ = binary.Decode(page, binary.BigEndian, &one) // it has a fixed size
		if binary.BigEndian.Uint32(page[size:]) != crc32.Checksum(page[:size], castagnoli) {
			flaw = damaged(headFile, "it fails its checksum")
		} else if one.Version > h.Version {
			h = one
		}
	}
	if len(bad) > 0 {
		flaw = unreadable(headFile, bad[0])
	}
	if h.Version == 0 {
		return nil, h, nil, cmp.Or(flaw, damaged(headFile, "it has no version"))
	}
	if flaw == nil && !bytes.Equal(data[:size], data[pageSize:][:size]) { // the earlier one is no copy
		flaw = errTornHead
	}
	f, err = d.openPages(headFile)
	return f, h, flaw, err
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

// unfold records that the redo log counts, before it gets a write. A start leaves that to the first one, so it needs no room.
func (s *Store) unfold() error {
	next := *s.folded()
	if !next.Folded {
		return nil
	}
	next.Folded = false
	return s.setHead(next)
}

// writePages writes to a file from [disk.openPages]. On macOS that only reaches the drive's cache, which a power cut empties in any order.
func (s *Store) writePages(f *os.File, data []byte, at int64) error {
	return s.spare.with(func() error {
		_, err := f.WriteAt(data, at)
		if err == nil && s.options.fullSync != nil {
			err = s.options.fullSync(f)
		}
		return err
	})
}
