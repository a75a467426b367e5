package store

import (
	"bytes"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/zeebo/blake3"

	"abad/internal/base/system"
)

// The redo log makes small writes cheap. It is one file with a fixed size that is written in place, with one system call and
// one request to the disk. So it also works on a full disk, if need be with the help of the [spare].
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

	// redoBuffer is how much is written or read at a time when the log is created or opened. It divides redoSize.
	// A buffer for the whole file costs more than the system calls that it saves.
	redoBuffer = 128 << 10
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
	flaw    error  // damage in a part that was not needed
}

// createRedo creates an empty log. It replaces an existing one.
func createRedo(dir string) (err error) {
	path := filepath.Join(dir, redoFile)
	f, err := os.OpenFile(path+".new", os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	buffer := make([]byte, redoBuffer)
	n := copy(buffer, redoMagic)
	rand.Read(buffer[n : n+redoKeyLen]) // never fails
	copy(buffer[n+redoKeyLen:], headSum(buffer))
	// Write zeros instead of making a hole, so that later writes in place need no more
	// disk space.
	for at := 0; at < redoSize && err == nil; at += redoBuffer {
		_, err = f.Write(buffer)
		clear(buffer[:pageSize])
	}
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(path+".new"))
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

// redoPage is what the beginning of a page says if it is read as a record. Only the MAC shows whether it is one.
type redoPage struct {
	number uint64
	body   int64
	bad    bool // it cannot be read
}

// redoReader finds the records in a log. It loads only those that may be needed.
type redoReader struct {
	log   *redo
	file  *os.File
	pages [redoSize / pageSize]redoPage
}

// readRedo reads the log, and returns the records after number last, in order.
func readRedo(dir, magic string, last uint64) (*redo, []redoRecord, error) {
	f, err := os.Open(filepath.Join(dir, redoFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil, damaged(redoFile, "it is missing")
	}
	if err != nil {
		return nil, nil, err
	}
	defer f.Close()
	r, err := scanRedo(f, magic)
	if err != nil {
		return nil, nil, err
	}
	records, err := r.recordsAfter(last)
	if err != nil {
		return nil, nil, err
	}
	if len(records) > 0 {
		last = records[len(records)-1].number
	}
	if err := r.checkEnd(last, len(records) > 0); err != nil {
		return nil, nil, err
	}
	// A record is written only when the previous one is on disk.
	for at := int64(pageSize); at < redoSize; at += pageSize {
		later := r.pages[at/pageSize]
		if later.number <= last+1 || later.body > maxRedo {
			continue // most pages do not begin a record, and this check is fast
		}
		_, size, err := r.load(at)
		if err != nil {
			return nil, nil, err
		}
		if size > 0 {
			return nil, nil, damaged(redoFile, "the data after write %d is unreadable, but write %d exists", last, later.number)
		}
	}
	return r.log, records, nil
}

// scanRedo checks the size and the first page of a log, and notes how each page begins.
func scanRedo(f *os.File, magic string) (*redoReader, error) {
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	if info.Mode().IsRegular() && info.Size() != redoSize {
		return nil, damaged(redoFile, "it has no valid header")
	}
	r := &redoReader{file: f}
	buffer := make([]byte, redoBuffer)
	for at := 0; at < redoSize; at += redoBuffer {
		_, bad, err := readPages(f, buffer, int64(at))
		if err != nil {
			return nil, err
		}
		if at == 0 && slices.Contains(bad, 0) {
			return nil, unreadable(redoFile, 0)
		}
		if at == 0 {
			if r.log, err = headed(buffer, magic); err != nil {
				return nil, err
			}
		}
		for i := 0; i < redoBuffer; i += pageSize {
			head := buffer[i+macLen:]
			r.pages[(at+i)/pageSize] = redoPage{number: binary.BigEndian.Uint64(head), body: int64(binary.BigEndian.Uint32(head[8:]))}
		}
		for _, page := range bad {
			r.pages[page/pageSize].bad, r.log.flaw = true, unreadable(redoFile, page)
		}
	}
	return r, nil
}

// checkEnd returns damage if the write after the last one may be in a page that cannot be read. It may have been acknowledged.
// begun says whether the position of the log is known.
func (r *redoReader) checkEnd(last uint64, begun bool) error {
	places := []int64{r.log.at}
	if !begun || r.log.at+pages(redoHead+maxRedo) > halves[r.log.half].end {
		places = append(places, halves[1-r.log.half].begin)
	}
	for _, begin := range places {
		end := begin + pageSize
		if begin < redoSize && r.pages[begin/pageSize].number == last+1 {
			end = begin + redoHead + r.pages[begin/pageSize].body
		}
		for at := begin; at < min(end, redoSize); at += pageSize {
			if r.pages[at/pageSize].bad {
				return unreadable(redoFile, at)
			}
		}
	}
	return nil
}

// load reads the record at an offset. If there is no complete record, the size is 0.
func (r *redoReader) load(at int64) (entries []entry, size int64, err error) {
	length := redoHead + r.pages[at/pageSize].body
	if at+length > redoSize {
		return nil, 0, nil
	}
	data := make([]byte, length)
	if _, _, err := readPages(r.file, data, at); err != nil {
		return nil, 0, err
	}
	_, entries, size = r.log.read(data)
	return entries, size, nil
}

// recordsAfter returns the records after number last, and continues the log after them.
func (r *redoReader) recordsAfter(last uint64) (records []redoRecord, err error) {
	for _, half := range []int{0, 1, 0} {
		turned := len(records) > 0
		for at := halves[half].begin; at < redoSize && r.pages[at/pageSize].number == last+1; at = r.log.at {
			entries, size, err := r.load(at)
			if err != nil {
				return nil, err
			}
			if size == 0 {
				break
			}
			last++
			records = append(records, redoRecord{last, entries, turned})
			r.log.half, r.log.at, turned = half, at+size, false
			if r.log.at == redoMiddle {
				break
			}
		}
	}
	return records, nil
}

// headed checks the first page.
func headed(data []byte, magic string) (*redo, error) {
	key := len(redoMagic)
	if string(data[:key]) != magic || !bytes.Equal(data[key+redoKeyLen:][:macLen], headSum(data)) {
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
