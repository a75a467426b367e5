package idindex

import (
	"bufio"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sort"
	"sync"
	"sync/atomic"

	"abad/bft"
	"abad/internal/base/system"
)

// The file of a run has pages, and then a footer:
//
//	page   = up to 341 entries, CRC-32C 4
//	entry  = hash 5, height and index 7
//	footer = "abad/ids/v1", key 16, first block 8, last block 8, hash of that block 32, entries 8, CRC-32C 4
//
// Nothing is synced: what a crash tears fails its checksum, and is built again.
const (
	pageSize    = 4096
	crcSize     = 4
	pageEntries = (pageSize - crcSize) / entrySize
	magic       = "abad/ids/v1"
)

var (
	castagnoli  = crc32.MakeTable(crc32.Castagnoli)
	errChecksum = errors.New("a checksum is wrong")
	footerSize  = int64(binary.Size(footer{}))
)

type footer struct {
	Magic       [len(magic)]byte
	Key         [16]byte
	First, Last uint64
	Block       bft.Hash // ties the run to its log, which may have been restored or reopened since
	Entries     uint64
	CRC         uint32
}

func (f footer) encode() []byte {
	data, _ := binary.Append(nil, binary.BigEndian, f) // its size is fixed
	binary.BigEndian.PutUint32(data[len(data)-crcSize:], crc32.Checksum(data[:len(data)-crcSize], castagnoli))
	return data
}

// run is the sorted entries of a range of blocks.
type run struct {
	span
	key     [16]byte
	entries int
	file    *os.File
	damaged atomic.Bool

	// These are guarded by the lock of the index.
	filter   filter
	verified bool // all pages were read or written by this process
}

func compareRuns(a, b *run) int {
	return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(b.last, a.last))
}

func (r *run) pages() int { return (r.entries + pageEntries - 1) / pageEntries }

// size returns the size of all pages.
func (r *run) size() int64 { return int64(r.entries)*entrySize + int64(r.pages())*crcSize }

// checksum also covers where the page belongs.
func (r *run) checksum(number int, entries []byte) uint32 {
	return crc32.Update(binary.BigEndian.Uint32(r.key[:])^uint32(r.first*0x9e3779b1+r.last*0x85ebca6b)+uint32(number), castagnoli, entries)
}

func (r *run) close() { _ = r.file.Close() }

// remove closes the run and deletes its file. One that stays is deleted by [openRuns].
func (r *run) remove() {
	r.close()
	_ = os.Remove(r.file.Name())
}

// write fills a new file with at most so many entries. block is the hash of the last block. If entries fails, the file
// gets no footer, so that no crash leaves a run that seems whole.
func (r *run) write(dir string, block bft.Hash, most int, entries source) (err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	if r.file, err = os.CreateTemp(dir, fmt.Sprintf("%d-%d-*.ids", r.first, r.last)); err != nil {
		return err
	}
	r.filter, r.verified = newFilter(most), true
	w, page := bufio.NewWriterSize(r.file, 64*pageSize), make([]byte, 0, pageSize)
	endPage := func() {
		_, err = w.Write(binary.BigEndian.AppendUint32(page, r.checksum(r.pages()-1, page)))
		page = page[:0]
	}
	failed := entries(func(e entry) bool {
		r.filter.add(e.hash)
		page = binary.BigEndian.AppendUint64(page, e.hash<<(64-hashBits)|e.at>>32)
		page = binary.BigEndian.AppendUint32(page, uint32(e.at))
		if r.entries++; len(page) == pageEntries*entrySize {
			endPage()
		}
		return err == nil
	})
	if err = failed; err == nil {
		if len(page) > 0 {
			endPage()
		}
		_, _ = w.Write(footer{[len(magic)]byte([]byte(magic)), r.key, r.first, r.last, block, uint64(r.entries), 0}.encode())
		err = w.Flush() // it has the errors of all writes
	}
	if err != nil {
		r.remove()
	}
	return err
}

// source yields entries in order, and returns an error if they were not all.
type source func(yield func(entry) bool) error

// openRuns returns sound runs of this log that have one key and do not overlap, in order. It deletes all other files.
func openRuns(dir string, log Log, logger *slog.Logger) (runs []*run) {
	var all []*run
	files, _ := os.ReadDir(dir) // a write says what is wrong
	for _, f := range files {
		path := filepath.Join(dir, f.Name())
		if r, err := openRun(path, log); err == nil {
			all = append(all, r)
		} else if filepath.Ext(path) == ".ids" {
			if system.BadRead(err) { // other faults of a footer are what a crash leaves
				logger.Warn(rebuilt, "err", err)
			}
			_ = os.Remove(path)
		}
	}
	slices.SortFunc(all, compareRuns)
	for _, r := range all {
		if len(runs) == 0 || r.key == runs[0].key && r.first > runs[len(runs)-1].last {
			runs = append(runs, r)
		} else {
			r.remove() // a crash has left it after a merge
		}
	}
	return runs
}

func openRun(path string, log Log) (_ *run, err error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			_ = file.Close()
		}
	}()
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}
	data := make([]byte, footerSize)
	if _, err := file.ReadAt(data, info.Size()-footerSize); err != nil {
		return nil, err
	}
	var f footer
	_, _ = binary.Decode(data, binary.BigEndian, &f) // the size is right
	r := &run{span: span{f.First, f.Last}, key: f.Key, entries: int(f.Entries), file: file}
	if string(f.Magic[:]) != magic || !slices.Equal(f.encode(), data) || r.size()+footerSize != info.Size() {
		return nil, errChecksum
	}
	if hash, err := log.Hash(r.last); err != nil || hash != f.Block {
		return nil, errors.Join(err, errors.New("it belongs to another log"))
	}
	return r, nil
}

// page is the entries of a page, as they are on disk.
type page []byte

func (p page) len() int { return len(p) / entrySize }

func (p page) at(i int) entry {
	head := binary.BigEndian.Uint64(p[i*entrySize:])
	return entry{head >> (64 - hashBits), head&(1<<(64-hashBits)-1)<<32 | uint64(binary.BigEndian.Uint32(p[i*entrySize+8:]))}
}

// readPages fills a buffer with whole pages from one on, and returns their entries.
func (r *run) readPages(buf []byte, number int) (page, error) {
	offset := int64(number) * pageSize
	buf = buf[:min(int64(len(buf)), r.size()-offset)]
	if _, err := r.file.ReadAt(buf, offset); err != nil {
		return nil, fmt.Errorf("%s: %w", r.file.Name(), err)
	}
	entries := buf[:0]
	for p := range slices.Chunk(buf, pageSize) {
		end := len(p) - crcSize
		if r.checksum(number, p[:end]) != binary.BigEndian.Uint32(p[end:]) {
			return nil, fmt.Errorf("%s, page %d: %w", r.file.Name(), number, errChecksum)
		}
		entries, number = append(entries, p[:end]...), number+1
	}
	return entries, nil
}

var pageBuffers = sync.Pool{New: func() any { return new([pageSize]byte) }}

// find appends the first entries with the hash of want, from its position on, up to [MaxCandidates] in all.
func (r *run) find(want entry, found []entry) ([]entry, error) {
	if r.last < want.at>>indexBits || r.filter.excludes(want.hash) || r.entries == 0 || len(found) >= MaxCandidates || r.damaged.Load() {
		return found, nil
	}
	buf := pageBuffers.Get().(*[pageSize]byte)
	defer pageBuffers.Put(buf)
	number, p, err := r.seek(want, buf[:])
	for ; err == nil && p != nil; p, err = r.readPages(buf[:], number) {
		for i := sort.Search(p.len(), func(i int) bool { return compareEntries(p.at(i), want) >= 0 }); i < p.len(); i++ {
			if p.at(i).hash != want.hash || len(found) == MaxCandidates {
				return found, nil
			}
			found = append(found, p.at(i))
		}
		if number++; number == r.pages() {
			break
		}
	}
	return found, err
}

// guesses is how often seek goes by the even spread of the hashes. After that it bisects: many values may have one id.
const guesses = 4

// seek reads the first page whose last entry is not before an entry. The page is nil if there is none.
func (r *run) seek(want entry, buf []byte) (number int, p page, err error) {
	low, high := 0, r.pages() // it is one of these, or high
	lowHash, highHash := uint64(0), uint64(1)<<hashBits
	for try := 0; low < high; try++ {
		if number = (low + high) / 2; try < guesses {
			entries := min(high*pageEntries, r.entries) - low*pageEntries
			number = min(low+int(float64(want.hash-lowHash)/float64(highHash-lowHash+1)*float64(entries))/pageEntries, high-1)
		}
		if p, err = r.readPages(buf, number); err != nil {
			return 0, nil, err
		}
		switch first, last := p.at(0), p.at(p.len()-1); {
		case compareEntries(last, want) < 0:
			low, lowHash = number+1, last.hash
		case compareEntries(first, want) < 0 || number == low:
			return number, p, nil
		default:
			high, highHash = number, first.hash
		}
	}
	if high < r.pages() {
		p, err = r.readPages(buf, high)
		return high, p, err
	}
	return 0, nil, nil
}

// cursor reads a run in order.
type cursor struct {
	run  *run
	buf  []byte
	rest page
	next int // page
	head entry
	err  error
}

const pagesAtOnce = 32

func newCursor(r *run) *cursor { return &cursor{run: r, buf: make([]byte, pagesAtOnce*pageSize)} }

// advance moves head to the next entry, if there is one.
func (c *cursor) advance() bool {
	if len(c.rest) == 0 {
		if c.next >= c.run.pages() {
			return false
		}
		if c.rest, c.err = c.run.readPages(c.buf, c.next); c.err != nil {
			return false
		}
		c.next += pagesAtOnce
	}
	c.head, c.rest = c.rest.at(0), c.rest[entrySize:]
	return true
}
