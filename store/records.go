package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"maps"
	"os"
	"slices"
	"strings"
	"sync"
)

// records has what is small and changes: the journal, pending batches and meta records. Each fold appends its changes to a
// file, which is written anew when most of it is garbage. Badger has the present state, and each start fills it from the file.
// What accumulates goes on to the [archive], so none of this grows with the log.
//
// A lost frame can hide a record, or bring back an older one. So the head has a sum over all records.
type records struct {
	disk

	mu      sync.RWMutex
	files   mirror
	extent  extent
	db      database
	lasting backlog
}

// extent is the state of the file.
type extent struct {
	Generation uint64 // in its name
	End        int64
	Live       int64 // bytes in the frames that count
	Sum        uint64
}

const (
	recordsPrefix = "records-"
	// The number of a frame is the length of the key, which the data begins with.
	setKind, removeKind = '+', '-'
	// maxInline is the size up to which badger has a copy of a value.
	maxInline = 1 << 10
	// spareGarbage is how much more garbage than live data the file may have.
	spareGarbage = 4 << 20
)

func recordsName(number uint64) string { return fmt.Sprint(recordsPrefix, number) }

// record is an entry in badger. Its value has the offset of its frame (8), the size of its data (4), and a copy if that is small.
type record struct{ key, value []byte }

func newRecord(key, data []byte, at int64) record {
	value := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(nil, uint64(at)), uint32(len(data)))
	if len(data) <= maxInline {
		value = append(value, data...)
	}
	return record{key, value}
}

func (r record) at() int64        { return int64(binary.BigEndian.Uint64(r.value)) }
func (r record) size() int        { return int(binary.BigEndian.Uint32(r.value[8:])) }
func (r record) frameSize() int64 { return int64(frameHead + len(r.key) + r.size()) }

func (r record) weight() uint64 {
	return 1<<32 | uint64(crc32.Update(crc32.Checksum(r.key, castagnoli), castagnoli, r.value))
}

// data returns the data of a record, whose frame is in some files.
func (r record) data(m mirror) ([]byte, error) {
	if r.size() <= maxInline {
		return r.value[12:], nil
	}
	data, err := m.read(r.at(), setKind, uint64(len(r.key)))
	if err != nil {
		return nil, err
	}
	return data[len(r.key):], nil
}

// load opens the file and fills badger. flaw is damage that it could do without.
func (t *records) load(e extent) (flaw, err error) {
	if t.files, err = t.openMirror(recordsName(e.Generation), os.O_RDWR); err != nil {
		return nil, err
	}
	t.extent = e
	live := map[string]record{}
	whole, err := t.files.scan(e.End, func(at int64, h frame, data []byte) {
		if h.kind == removeKind {
			delete(live, string(data))
		} else {
			live[string(data[:h.number])] = newRecord(bytes.Clone(data[:h.number]), data[h.number:], at)
		}
	})
	if err != nil {
		return nil, err
	}
	sum := uint64(0)
	for _, r := range live {
		sum += r.weight()
		t.lasting.note(r)
	}
	if sum != e.Sum {
		return nil, damaged(t.files[0].name, "records that only this node has are unreadable")
	}
	if t.db, err = newDatabase(t.dir, maps.Values(live)); err != nil {
		return nil, err
	}
	if t.removeLeftovers(); !whole {
		flaw = flawIn(t.files[0])
	}
	return flaw, nil
}

// removeLeftovers deletes what a crash or an earlier release has left.
func (t *records) removeLeftovers() {
	others, _ := os.ReadDir(t.dir)
	for _, other := range others {
		if name := other.Name(); isBadgers(name) || strings.HasPrefix(name, recordsPrefix) && name != t.files[0].name && name != t.files[1].name {
			_ = t.remove(name)
		}
	}
}

// check reads the files, and returns their damage.
func (t *records) check() error {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return t.files.check(t.extent.End)
}

// lacksCopy reports whether there is only one file, as release 0.4.0 leaves it.
func (t *records) lacksCopy() bool {
	t.mu.RLock()
	defer t.mu.RUnlock()
	return t.files[1].File == nil
}

// each calls fn for all records but damaged batches.
func (t *records) each(fn func(key, data []byte) error) error {
	files, all, err := t.list(nil, func() {})
	if err != nil {
		return err
	}
	defer files.close()
	for _, r := range all {
		data, err := r.data(files)
		if err == nil {
			err = fn(r.key, data)
		} else if r.key[0] == batchKey {
			err = unlessDamaged(err)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// get returns the data of a record, or [ErrNotFound].
func (t *records) get(key []byte) ([]byte, error) {
	t.mu.RLock()
	defer t.mu.RUnlock()
	r, err := t.db.get(key)
	if err != nil {
		return nil, err
	}
	return r.data(t.files)
}

// list returns the records whose keys begin with a prefix, in order, and files with their data, which the caller closes. It calls
// beside at a moment when these are the records.
func (t *records) list(prefix []byte, beside func()) (files mirror, all []record, err error) {
	t.mu.RLock()
	defer t.mu.RUnlock()
	if all, err = t.db.list(prefix); err != nil {
		return files, nil, err
	}
	beside()
	files, err = t.openMirror(t.files[0].name, os.O_RDONLY)
	return files, all, err
}

// write appends entries to the file, which have different keys. They count once the head has the extent that it returns, and can be
// read after [records.apply]. Only one who may fold calls these two.
func (t *records) write(entries []entry) (changes []record, next extent, err error) {
	var frames []byte
	next = t.extent
	for _, e := range entries {
		switch old, err := t.db.get(e.key); {
		case err == nil:
			next.Sum, next.Live = next.Sum-old.weight(), next.Live-old.frameSize()
		case !errors.Is(err, ErrNotFound):
			return nil, next, err
		case e.remove:
			continue
		}
		r, kind := record{key: e.key}, byte(removeKind)
		if !e.remove {
			r, kind = newRecord(e.key, e.value, next.End+int64(len(frames))), setKind
			next.Sum, next.Live = next.Sum+r.weight(), next.Live+r.frameSize()
		}
		frames = t.files[0].appendFrame(frames, next.End, kind, uint64(len(e.key)), slices.Concat(e.key, e.value))
		changes = append(changes, r)
	}
	if len(frames) == 0 {
		return nil, next, nil
	}
	err = t.files.both(func(f file) error {
		if err := f.writeAt(frames, next.End); err != nil {
			return err
		}
		return f.flush()
	})
	next.End += int64(len(frames))
	return changes, next, err
}

// apply gives badger what [records.write] has returned.
func (t *records) apply(changes []record, next extent) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.extent = next; len(changes) == 0 {
		return nil
	}
	for _, r := range changes {
		t.lasting.note(r)
	}
	return t.db.update(slices.Values(changes))
}

// generation is [records] after a rewrite, without garbage or damage.
type generation struct {
	files  mirror
	extent extent
	db     database
}

// rewrite makes the next generation. No write may run until it is dropped, or has taken the place of this one.
func (t *records) rewrite() (next generation, err error) {
	e := &next.extent
	e.Generation = t.extent.Generation + 1
	if next.files, err = t.openMirror(recordsName(e.Generation), os.O_RDWR|os.O_CREATE|os.O_TRUNC); err != nil {
		return next, err
	}
	var all []record
	var frames []byte
	write := func() error {
		err := next.files.both(func(f file) error { return f.writeAt(frames, e.End) })
		e.End, frames = e.End+int64(len(frames)), frames[:0]
		return err
	}
	err = t.each(func(key, data []byte) error {
		r := newRecord(key, data, e.End+int64(len(frames)))
		all, e.Sum = append(all, r), e.Sum+r.weight()
		if frames = next.files[0].appendFrame(frames, e.End, setKind, uint64(len(key)), slices.Concat(key, data)); len(frames) < 1<<20 {
			return nil
		}
		return write()
	})
	if err = errors.Join(err, write(), next.files.both(file.flush), t.syncName(next.files[0].name)); err == nil {
		next.db, err = newDatabase(t.dir, slices.Values(all))
	}
	if e.Live = e.End; err != nil {
		next.close()
		_ = next.files.remove() // or the next start does
	}
	return next, err
}

func (r generation) close() {
	r.files.close()
	r.db.close()
}

// replace goes on with the next generation, which the head has by now.
func (t *records) replace(next generation) {
	t.mu.Lock()
	old := generation{files: t.files, db: t.db}
	t.files, t.extent, t.db = next.files, next.extent, next.db
	t.mu.Unlock()
	old.close()
	_ = old.files.remove() // or the next start does
}

func (t *records) close() { generation{files: t.files, db: t.db}.close() }
