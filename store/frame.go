package store

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"abad/internal/base/system"
)

// The files of a store consist of frames:
//
//	CRC of the head (4) | kind (1) | number (8) | size (4) | CRC of the data (4) | data
//
// The first CRC also covers the store's id, the file's name and the offset. So a frame is valid only where it was written,
// and a scan can find the next one after damage.
const frameHead = 4 + 1 + 8 + 4 + 4

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// frame is the head of one.
type frame struct {
	kind   byte
	number uint64
	size   int
	sum    uint32
}

func (h frame) holds(data []byte) bool {
	return len(data) == h.size && crc32.Checksum(data, castagnoli) == h.sum
}

// damage says that a file does not have what was written to it. It is an [ErrDamaged].
type damage struct{ file, what string }

func (d damage) Error() string        { return fmt.Sprintf("%v: %s: %s", ErrDamaged, d.file, d.what) }
func (d damage) Is(target error) bool { return target == ErrDamaged }

func damaged(file, format string, args ...any) error {
	return damage{file, fmt.Sprintf(format, args...)}
}

// disk is the directory of a store.
type disk struct {
	dir      string
	id       uint64 // random; it ties the files to this store
	sync     bool
	readOnly bool
	found    func(damage error) // nil: nobody is told
}

// report names damage that the caller can do without.
func (d disk) report(damage error) {
	if d.found != nil {
		d.found(damage)
	}
}

// file is a file of frames.
type file struct {
	*os.File
	disk
	name string // within the store
	seed uint32
}

// open opens a file. A missing one is damage, unless the flags create it.
func (d disk) open(name string, flag int) (f file, err error) {
	f = file{disk: d, name: name, seed: crc32.Checksum(append(binary.BigEndian.AppendUint64(nil, d.id), name...), castagnoli)}
	if d.readOnly && flag != os.O_RDWR && flag != os.O_RDONLY {
		return f, ErrReadOnly
	} else if d.readOnly {
		flag = os.O_RDONLY
	}
	path := f.path()
	f.File, err = os.OpenFile(path, flag, 0o600)
	if errors.Is(err, fs.ErrNotExist) && flag&os.O_CREATE != 0 {
		if err = os.Mkdir(filepath.Dir(path), 0o700); err == nil || errors.Is(err, fs.ErrExist) {
			f.File, err = os.OpenFile(path, flag, 0o600)
		}
	} else if errors.Is(err, fs.ErrNotExist) {
		err = damaged(name, "it is missing")
	}
	return f, err
}

func (f file) path() string { return filepath.Join(f.dir, f.name) }

func (d disk) remove(name string) error {
	if d.readOnly {
		return ErrReadOnly
	}
	if err := os.Remove(filepath.Join(d.dir, name)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}

// syncName makes the name of a new file durable, with its directory.
func (d disk) syncName(name string) error {
	if !d.sync {
		return nil
	}
	return errors.Join(system.SyncDir(filepath.Join(d.dir, filepath.Dir(name))), system.SyncDir(d.dir))
}

func (f file) flush() error {
	if !f.sync {
		return nil
	}
	return f.Sync()
}

func (f file) size() (int64, error) {
	info, err := f.Stat()
	if err != nil {
		return 0, err
	}
	return info.Size(), nil
}

// readAt is ReadAt for data that was written.
func (f file) readAt(data []byte, at int64) error {
	switch _, err := f.ReadAt(data, at); {
	case errors.Is(err, io.EOF):
		return damaged(f.name, "it is cut short")
	case errors.Is(err, syscall.EIO):
		return unreadable(f.name, at)
	default:
		return err
	}
}

func (f file) headSum(at int64, head []byte) uint32 {
	return crc32.Update(f.seed^uint32(at)^uint32(at>>32), castagnoli, head[4:frameHead])
}

// appendFrame adds a frame to a buffer that will be written at an offset.
func (f file) appendFrame(buffer []byte, at int64, kind byte, number uint64, data []byte) []byte {
	begin := len(buffer)
	buffer = binary.BigEndian.AppendUint64(append(buffer, 0, 0, 0, 0, kind), number)
	buffer = binary.BigEndian.AppendUint32(buffer, uint32(len(data)))
	buffer = binary.BigEndian.AppendUint32(buffer, crc32.Checksum(data, castagnoli))
	binary.BigEndian.PutUint32(buffer[begin:], f.headSum(at+int64(begin), buffer[begin:]))
	return append(buffer, data...)
}

func (f file) parseHead(head []byte, at int64) (h frame, valid bool) {
	if len(head) < frameHead || head[4] == 0 || binary.BigEndian.Uint32(head) != f.headSum(at, head) {
		return h, false
	}
	return frame{head[4], binary.BigEndian.Uint64(head[5:]), int(binary.BigEndian.Uint32(head[13:])), binary.BigEndian.Uint32(head[17:])}, true
}

// readAhead is how much is read with a head. Most frames are no larger.
const readAhead = 1152

// readFrame reads the frame that must be at an offset. If only its data is damaged, it also returns the head.
func (f file) readFrame(at int64, kind byte, number uint64) (h frame, data []byte, err error) {
	data = make([]byte, readAhead)
	n, _ := f.ReadAt(data, at)
	if n < frameHead {
		if n, err = frameHead, f.readAt(data[:frameHead], at); err != nil {
			return h, nil, err
		}
	}
	h, valid := f.parseHead(data, at)
	if !valid || h.kind != kind || h.number != number {
		return frame{}, nil, damaged(f.name, "no valid record at offset %d", at)
	}
	if data = data[frameHead:min(n, frameHead+h.size)]; len(data) < h.size {
		data = make([]byte, h.size)
		err = f.readAt(data, at+frameHead)
	}
	if err == nil && !h.holds(data) {
		err = damaged(f.name, "checksum mismatch at offset %d", at)
	}
	if err != nil {
		return h, nil, err
	}
	return h, data, nil
}

// scan visits the frames with valid heads between two offsets, and reports whether there was nothing else. Their data may
// be wrong, and is valid during the call.
func (f file) scan(at, end int64, visit func(at int64, h frame, data []byte) error) (whole bool, err error) {
	in := bufio.NewReaderSize(io.NewSectionReader(lenient(f), at, end-at), 256<<10)
	var data []byte
	for whole = true; at < end && err == nil; {
		var head []byte
		if head, err = in.Peek(frameHead); err != nil {
			break
		}
		h, valid := f.parseHead(head, at)
		if !valid || int64(h.size) > end-at {
			ahead, _ := in.Peek(in.Buffered())
			zeros := len(ahead) - len(bytes.TrimLeft(ahead, "\x00")) // holes can be long
			skipped, _ := in.Discard(max(1, zeros-4))
			at, whole = at+int64(skipped), false
			continue
		}
		data = append(data[:0], make([]byte, frameHead+h.size)...)
		if _, err = io.ReadFull(in, data); err == nil {
			if err := visit(at, h, data[frameHead:]); err != nil {
				return false, err
			}
		}
		if err == nil && !h.holds(data[frameHead:]) { // after a write that was cut short, the next frames begin inside it
			data, whole = data[:frameHead], false
			in.Reset(io.NewSectionReader(lenient(f), at+frameHead, end-at-frameHead))
		}
		at += int64(len(data))
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return false, nil
	}
	return whole, err
}

// scanSound is scan for the frames whose data is right too. A file that is missing has none.
func (f file) scanSound(at, end int64, visit func(at int64, h frame, data []byte) error) (whole bool, err error) {
	if f.File == nil {
		return at >= end, nil
	}
	sound := true
	whole, err = f.scan(at, end, func(at int64, h frame, data []byte) error {
		if !h.holds(data) {
			sound = false
			return nil
		}
		return visit(at, h, data)
	})
	return whole && sound, err
}

// Segments and batch files begin with a page that has a label: a frame with the store's id, the length that is durable, and the
// file's name. Reads do not depend on it. It tells at a glance what has happened to a file.
const labelKind = 'L'

// label writes the label, as a whole page so that it can bypass the cache.
func (f file) label(length int64) error {
	page := wholePages(pageSize)
	file{}.appendFrame(page[:0], 0, labelKind, f.id, append(binary.BigEndian.AppendUint64(nil, uint64(length)), f.name...))
	_, err := f.WriteAt(page, 0)
	return err
}

type label struct {
	id     uint64
	length int64
	name   string
}

// parseLabel reads the beginning of a file.
func parseLabel(page []byte) (l label, valid bool) {
	h, valid := file{}.parseHead(page, 0)
	data := page[frameHead:]
	if !valid || h.size > len(data) || h.size < 8 || !h.holds(data[:h.size]) {
		return l, false
	}
	return label{h.number, int64(binary.BigEndian.Uint64(data)), string(data[8:h.size])}, true
}

// checkLabel returns the damage that the label of a file shows. garbled says that the label itself is all that is known to be wrong.
func (d disk) checkLabel(name string) (garbled bool, err error) {
	f, err := d.open(name, os.O_RDONLY)
	if err != nil {
		return false, err
	}
	defer f.Close()
	page := make([]byte, 256)
	if err := f.readAt(page, 0); err != nil {
		return err == unreadable(name, 0), err
	}
	l, valid := parseLabel(page)
	if !valid {
		return true, damaged(name, "it has no valid label")
	}
	switch size, err := f.size(); {
	case err != nil:
		return false, err
	case l.id != d.id:
		return false, damaged(name, "it belongs to another node or cluster")
	case l.name != name:
		return false, damaged(name, "it has the contents of %q", l.name)
	case size < l.length:
		return false, damaged(name, "it is cut short: %d of %d bytes are left", size, l.length)
	}
	return false, nil
}

// explain returns the cause of damage in a file, if its label shows one.
func (d disk) explain(name string, err error) error {
	if !errors.Is(err, ErrDamaged) {
		return err
	}
	if _, cause := d.checkLabel(name); errors.Is(cause, ErrDamaged) {
		return cause
	}
	return err
}

// relabel gives a file a label for what it has now.
func (d disk) relabel(name string) error {
	f, err := d.open(name, os.O_RDWR|os.O_CREATE)
	if err != nil {
		return err
	}
	size, err := f.size()
	if err == nil {
		err = f.label(size)
	}
	return errors.Join(err, f.Close())
}
