package store

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/zeebo/blake3"

	"abad/internal/system"
)

// The redo log makes small writes cheap. It is one file with a fixed size that is written in place, with one system call and
// one request to the disk. So it also works on a full disk.
//
// Its records are also in memory ([recent]), until a fold moves them to the other files. The log has two halves: while the
// contents of one are folded, which takes tens of milliseconds, new writes go to the other.
//
// The file begins with a page that has a key. Then come the records. Each begins at a
// page boundary, so that a torn write cannot damage another record:
//
//	MAC (16 bytes) | number (8) | size of the rest (4) | entries
//
// The numbers are consecutive. The MAC is keyed BLAKE3. It is necessary because there
// are remains of older records after the last one, and clients choose some of their
// contents.
const (
	redoFile   = "REDO"
	redoSize   = 4 << 20
	redoMiddle = redoSize / 2
	redoMagic  = "abad-redo 2\n"
	redoKeyLen = 32
	macLen     = 16
	redoHead   = macLen + 8 + 4

	// maxRedo is the size above which a group of writes is folded at once, and so is written only once.
	maxRedo = 1 << 20
)

// halves has the first and last offsets of the two halves.
var halves = [2]struct{ begin, end int64 }{{pageSize, redoMiddle}, {redoMiddle, redoSize}}

// redo is the open log.
type redo struct {
	file    *os.File // every write is synced
	head    []byte   // its first page
	mac     *blake3.Hasher
	at      int64  // offset of the next record
	half    int    // index of the current half
	scratch []byte // whole pages for the record that is being written
}

// createRedo creates an empty log. It replaces an existing one.
func createRedo(dir string) (err error) {
	path := filepath.Join(dir, redoFile)
	f, err := os.OpenFile(path+".new", os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	page := make([]byte, pageSize)
	n := copy(page, redoMagic)
	rand.Read(page[n : n+redoKeyLen]) // never fails
	copy(page[n+redoKeyLen:], headSum(page))
	// Write zeros instead of making a hole, so that later writes in place need no more
	// disk space.
	_, err = f.Write(append(page, make([]byte, redoSize-pageSize)...))
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := os.Rename(path+".new", path); err != nil {
		return err
	}
	return system.SyncDir(dir)
}

// headSum returns the checksum of the magic and the key in the first page.
func headSum(page []byte) []byte {
	sum := blake3.Sum256(page[:len(redoMagic)+redoKeyLen])
	return sum[:macLen]
}

// redoRecord is a record that was read from the log.
type redoRecord struct {
	number  uint64
	entries []entry // their slices stay valid
	turned  bool    // whether the previous record is in the other half
}

// readRedo reads the log, and returns the records after number last, in order.
func readRedo(dir, magic string, last uint64) (*redo, []redoRecord, error) {
	path := filepath.Join(dir, redoFile)
	data, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil, damaged(redoFile, "it is missing")
	}
	if err != nil {
		return nil, nil, err
	}
	r, err := headed(data, magic)
	if err != nil {
		return nil, nil, err
	}
	records := r.recordsAfter(data, last)
	if len(records) > 0 {
		last = records[len(records)-1].number
	}
	// A record is written only when the previous one is on disk.
	for at := int64(pageSize); at < redoSize; at += pageSize {
		later, body := binary.BigEndian.Uint64(data[at+macLen:]), binary.BigEndian.Uint32(data[at+macLen+8:])
		if later <= last+1 || body > maxRedo {
			continue // most pages do not begin a record, and this check is fast
		}
		if _, _, size := r.read(data[at:]); size > 0 {
			return nil, nil, damaged(redoFile, "the data after write %d is unreadable, but write %d exists", last, later)
		}
	}
	return r, records, nil
}

// recordsAfter returns the records after number last, and continues the log after them.
func (r *redo) recordsAfter(data []byte, last uint64) (records []redoRecord) {
	for _, half := range []int{0, 1, 0} {
		turned := len(records) > 0
		for at := halves[half].begin; at < redoSize; at = r.at {
			number, entries, size := r.read(data[at:])
			if size == 0 || number != last+1 {
				break
			}
			records = append(records, redoRecord{number, entries, turned})
			r.half, r.at, last, turned = half, at+size, number, false
			if r.at == redoMiddle {
				break
			}
		}
	}
	return records
}

// headed checks the first page.
func headed(data []byte, magic string) (*redo, error) {
	key := len(redoMagic)
	if len(data) != redoSize || string(data[:key]) != magic || !bytes.Equal(data[key+redoKeyLen:][:macLen], headSum(data)) {
		return nil, damaged(redoFile, "it has no valid header")
	}
	mac, err := blake3.NewKeyed(data[key : key+redoKeyLen])
	if err != nil {
		return nil, err
	}
	r := &redo{head: wholePages(pageSize), mac: mac, at: pageSize}
	copy(r.head, data)
	return r, nil
}

// mendHead writes the first page again if it has changed. Any goroutine may call it.
func (r *redo) mendHead() error {
	page := wholePages(pageSize)
	if _, err := r.file.ReadAt(page, 0); err == nil && bytes.Equal(page, r.head) {
		return nil
	}
	_, err := r.file.WriteAt(r.head, 0)
	return err
}

// read decodes the record at the beginning of data. If the record is incomplete, the
// size is 0.
func (r *redo) read(data []byte) (number uint64, entries []entry, size int64) {
	if len(data) < redoHead {
		return 0, nil, 0
	}
	number = binary.BigEndian.Uint64(data[macLen:])
	body := uint64(binary.BigEndian.Uint32(data[macLen+8:]))
	if body > uint64(len(data)-redoHead) {
		return 0, nil, 0
	}
	end := redoHead + int(body)
	if !bytes.Equal(r.sum(data[macLen:end]), data[:macLen]) {
		return 0, nil, 0
	}
	entries, err := decodeEntries(data[redoHead:end])
	if err != nil {
		return 0, nil, 0 // impossible, because the MAC is correct
	}
	return number, entries, pages(end)
}

func (r *redo) sum(data []byte) []byte {
	r.mac.Reset()
	r.mac.Write(data)
	return r.mac.Sum(nil)[:macLen]
}

// pages rounds a size up to whole pages.
func pages(size int) int64 { return int64(size+pageSize-1) / pageSize * pageSize }

// append writes a record. It returns a copy of the entries.
func (r *redo) append(number uint64, entries []entry, write func(*os.File, []byte, int64) error) ([]entry, error) {
	if most := int(pages(redoHead + encodedSize(entries))); most > len(r.scratch) {
		r.scratch = wholePages(most)
	}
	data := r.scratch[:redoHead]
	binary.BigEndian.PutUint64(data[macLen:], number)
	data = encodeEntries(data, entries)
	end := len(data)
	binary.BigEndian.PutUint32(data[macLen+8:], uint32(end-redoHead))
	copy(data, r.sum(data[macLen:]))
	data = data[:pages(end)]
	clear(data[end:])
	if err := write(r.file, data, r.at); err != nil {
		return nil, err
	}
	r.at += int64(len(data))
	return decodeEntries(bytes.Clone(data[redoHead:end]))
}

// fits reports whether a record with these entries still fits into the current half.
func (r *redo) fits(entries []entry) bool {
	return r.at+pages(redoHead+encodedSize(entries)) <= halves[r.half].end
}

// switchHalf begins the other half. Everything in it is folded, and the contents
// of the current half will be before the next turn.
func (r *redo) switchHalf() {
	r.half = 1 - r.half
	r.restart()
}

// restart begins the current half again, because everything in the log is folded.
func (r *redo) restart() { r.at = halves[r.half].begin }

// An entry has the length of the key, the key, the length of the value, and the value.
// Lengths are unsigned varints. The length of the key is doubled, plus 1 for a removal.

func encodedSize(entries []entry) (size int) {
	for _, e := range entries {
		size += 2*binary.MaxVarintLen32 + len(e.key) + len(e.value)
	}
	return size
}

func encodeEntries(data []byte, entries []entry) []byte {
	for _, e := range entries {
		head := uint64(len(e.key)) << 1
		if e.remove {
			head |= 1
		}
		data = append(binary.AppendUvarint(data, head), e.key...)
		data = append(binary.AppendUvarint(data, uint64(len(e.value))), e.value...)
	}
	return data
}

var errEntries = errors.New("entries of a redo record are malformed")

// decodeEntries returns entries that share memory with data.
func decodeEntries(data []byte) (entries []entry, err error) {
	part := func(shift int) (low uint64, part []byte) {
		head, n := binary.Uvarint(data)
		if n <= 0 || head>>shift > uint64(len(data)-n) {
			err = errEntries
			return 0, nil
		}
		end := n + int(head>>shift)
		part, data = data[n:end:end], data[end:]
		return head, part
	}
	for len(data) > 0 && err == nil {
		head, key := part(1)
		if err == nil {
			_, value := part(0)
			entries = append(entries, entry{key: key, value: value, remove: head&1 == 1})
		}
	}
	return entries, err
}
