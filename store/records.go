package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"log/slog"
	"os"
	"slices"
	"sort"
	"strings"
	"sync"

	"abad/internal/system"
)

// records has what is small and changes: the journal, pending batches and meta records. Each fold appends its changes to a
// file, which is written anew when most of it is garbage. Badger has the present state for lookups, and is filled again from
// the file whenever it is in doubt.
//
// A wrong byte in a table can hide a record, or bring back an older one. So there is a census: a sum over all records. The head
// has the total, and memory has it in spans of neighbors. Each read adds up its span.
type records struct {
	disk
	log  *slog.Logger
	fail func(error) error // makes the store fail

	mu     sync.RWMutex
	file   file
	extent extent
	db     *database // nil: it could not be filled
	lost   error     // why it never can be
	spans  []span    // in order; each family begins one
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
	// spanLength is how many records a span has when it is made. It is split when it has twice as many.
	spanLength = 32
	// spareGarbage is how much more garbage than live data the file may have.
	spareGarbage = 4 << 20
)

func recordsName(generation uint64) string { return fmt.Sprint(recordsPrefix, generation) }

// record is an entry in badger. Its value has the offset of its frame (8), the size of its data (4), and a copy if that is small.
type record struct{ key, value []byte }

func newRecord(key, data []byte, at int64) record {
	value := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(nil, uint64(at)), uint32(len(data)))
	if len(data) <= maxInline {
		value = append(value, data...)
	}
	return record{key, value}
}

func (r record) size() int        { return int(binary.BigEndian.Uint32(r.value[8:])) }
func (r record) frameSize() int64 { return int64(frameHead + len(r.key) + r.size()) }

func (r record) weight() uint64 {
	return 1<<32 | uint64(crc32.Update(crc32.Checksum(r.key, castagnoli), castagnoli, r.value))
}

// data returns the data of a record, whose frame is in a file.
func (r record) data(f file) ([]byte, error) {
	if r.size() <= maxInline {
		return r.value[12:], nil
	}
	_, data, err := f.readFrame(int64(binary.BigEndian.Uint64(r.value)), setKind, uint64(len(r.key)))
	if err != nil {
		return nil, err
	}
	return data[len(r.key):], nil
}

// span has the records from a key on, up to the next span.
type span struct {
	from   []byte
	sum    uint64
	filter [4]uint64 // a bit for each key, so that most lookups of absent ones need no badger
}

func filterBit(key []byte) (word int, bit uint64) {
	sum := crc32.Checksum(key, castagnoli)
	return int(sum % 4), 1 << (sum >> 2 % 64)
}

func (s *span) add(r record) {
	word, bit := filterBit(r.key)
	s.sum += r.weight()
	s.filter[word] |= bit
}

func (t *records) spanOf(key []byte) int {
	return sort.Search(len(t.spans), func(i int) bool { return bytes.Compare(t.spans[i].from, key) > 0 }) - 1
}

var errCensus = errors.New("records are missing or out of date")

// readSpan returns the records of a span. An error is about badger.
func (t *records) readSpan(i int) (list []record, err error) {
	if t.spans[i].sum == 0 {
		return nil, nil
	}
	var end []byte
	if i+1 < len(t.spans) {
		end = t.spans[i+1].from
	}
	sum := uint64(0)
	err = t.db.walk(t.spans[i].from, end, func(r record) { list, sum = append(list, r), sum+r.weight() })
	if err == nil && sum != t.spans[i].sum {
		err = errCensus
	}
	return list, err
}

// view calls read with the lock held, and once more if badger has failed it.
func (t *records) view(read func() error) error {
	t.mu.RLock()
	db, err := t.db, errCensus
	if db != nil {
		err = read()
	}
	if t.mu.RUnlock(); err == nil {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.db == db || t.db == nil {
		if err := t.refill(err); err != nil {
			return t.fail(err)
		}
	}
	return read()
}

// takeCensus makes the spans from what badger has, and compares their sum with the file's.
func (t *records) takeCensus() error {
	var spans []span
	sum := uint64(0)
	for _, family := range []byte(ownFamilies) {
		spans = append(spans, span{from: []byte{family}})
		count := 0
		err := t.db.walk([]byte{family}, nil, func(r record) {
			if count++; count%spanLength == 0 {
				spans = append(spans, span{from: r.key})
			}
			spans[len(spans)-1].add(r)
			sum += r.weight()
		})
		if err != nil {
			return err
		}
	}
	if t.spans = spans; sum != t.extent.Sum {
		return errCensus
	}
	return nil
}

// load opens the file and badger. sum is the checksum of badger's files when they were closed. It reports whether something was
// damaged that it could do without.
func (t *records) load(e extent, sum uint64) (flawed bool, err error) {
	if t.file, err = t.open(recordsName(e.Generation), os.O_RDWR); err != nil {
		return false, err
	}
	t.extent = e
	others, _ := os.ReadDir(t.dir)
	for _, other := range others {
		if strings.HasPrefix(other.Name(), recordsPrefix) && other.Name() != t.file.name {
			_ = t.remove(other.Name()) // a crash has left it
		}
	}
	whole, err := t.isWhole()
	if err != nil {
		return false, err
	}
	tables, _ := system.WithSuffix(t.dir, ".sst")
	if !whole || len(tables) <= spareTables+int(e.Live/(memTable/8)) {
		t.db, flawed = reopenDatabase(t.dir, sum)
	}
	if t.db == nil || t.takeCensus() != nil {
		err = t.refill(nil)
	}
	if err == nil && !whole {
		err = t.each(func(_, _ []byte) error { return nil })
	}
	return flawed || !whole, err
}

// isWhole reads the file.
func (t *records) isWhole() (bool, error) {
	t.mu.RLock()
	defer t.mu.RUnlock()
	sound := true
	whole, err := t.file.scan(0, t.extent.End, func(_ int64, h frame, data []byte) error { sound = sound && h.holds(data); return nil })
	return whole && sound, err
}

// refill replaces badger's database by one with what the file has. why is what was wrong with it, if anything.
func (t *records) refill(why error) (err error) {
	if t.lost != nil { // or each reader would try again, and keep the store from closing
		return t.lost
	}
	if why != nil && !errors.Is(why, errLittleRoom) {
		t.log.Warn("store: rebuilding badger's files", "why", why)
	}
	for _, inMemory := range []bool{false, true} {
		t.db.close()
		if t.db, err = newDatabase(t.dir, inMemory); err == nil {
			err = t.db.update(t.replay)
		}
		if err == nil {
			err = t.takeCensus()
		}
		if err == nil {
			return nil
		}
	}
	t.db.close()
	if t.db = nil; errors.Is(err, errCensus) {
		t.lost = damaged(t.file.name, "records that only this node has are unreadable")
		return t.lost
	}
	return err
}

// replay gives set the changes in the file. It passes over damage: the census tells whether that has hit more than garbage.
func (t *records) replay(set func(record) error) error {
	_, err := t.file.scan(0, t.extent.End, func(at int64, h frame, data []byte) error {
		switch {
		case !h.holds(data):
			return nil
		case h.kind == removeKind:
			return set(record{key: bytes.Clone(data)})
		}
		return set(newRecord(bytes.Clone(data[:h.number]), data[h.number:], at))
	})
	return err
}

// verify reads badger and the file, and reports whether the file is whole. An error says that a rewrite would lose a record.
func (t *records) verify() (whole bool, err error) {
	if err := t.each(func(_, _ []byte) error { return nil }); err != nil {
		return false, err
	}
	return t.isWhole()
}

// each calls fn for all records but damaged batches.
func (t *records) each(fn func(key, data []byte) error) error {
	f, all, err := t.list(nil, func() {})
	if err != nil {
		return err
	}
	defer f.Close()
	for _, r := range all {
		data, err := r.data(f)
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
func (t *records) get(key []byte) (data []byte, result error) {
	err := t.view(func() error {
		i := t.spanOf(key)
		data, result = nil, ErrNotFound
		if word, bit := filterBit(key); t.spans[i].filter[word]&bit == 0 {
			return nil
		}
		list, err := t.readSpan(i)
		if r, there := find(list, key); there && err == nil {
			data, result = r.data(t.file)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return data, result
}

func find(list []record, key []byte) (r record, there bool) {
	i, there := slices.BinarySearchFunc(list, key, func(r record, key []byte) int { return bytes.Compare(r.key, key) })
	if there {
		r = list[i]
	}
	return r, there
}

// list returns the records whose keys begin with a prefix, in order, and a file with their data, which the caller closes. It calls
// beside at a moment when these are the records.
func (t *records) list(prefix []byte, beside func()) (f file, all []record, err error) {
	var refused error
	err = t.view(func() error {
		all = nil
		first := max(0, t.spanOf(prefix))
		for i := first; i < len(t.spans) && (i == first || bytes.HasPrefix(t.spans[i].from, prefix)); i++ {
			list, err := t.readSpan(i)
			if err != nil {
				return err
			}
			all = append(all, slices.DeleteFunc(list, func(r record) bool { return !bytes.HasPrefix(r.key, prefix) })...)
		}
		beside()
		f, refused = t.open(t.file.name, os.O_RDONLY)
		return nil
	})
	return f, all, errors.Join(err, refused)
}

// change is a record as it will be, and what its span gains by that. Without a value, it is removed.
type change struct {
	record
	gain uint64
}

// write appends entries to the file, which are in order and have different keys. They count once the head has the extent that it
// returns, and can be read after [records.apply].
func (t *records) write(entries []entry) (changes []change, next extent, err error) {
	var frames []byte
	err = t.view(func() (err error) {
		changes, frames, next = nil, nil, t.extent
		var list []record
		read := -1
		for _, e := range entries {
			if i := t.spanOf(e.key); i != read {
				if list, err = t.readSpan(i); err != nil {
					return err
				}
				read = i
			}
			c, kind := change{record: record{key: e.key}}, byte(removeKind)
			if old, there := find(list, e.key); there {
				c.gain, next.Live = -old.weight(), next.Live-old.frameSize()
			} else if e.remove {
				continue
			}
			if !e.remove {
				c.record, kind = newRecord(e.key, e.value, next.End+int64(len(frames))), setKind
				c.gain, next.Live = c.gain+c.weight(), next.Live+c.frameSize()
			}
			frames = t.file.appendFrame(frames, next.End, kind, uint64(len(e.key)), slices.Concat(e.key, e.value))
			changes, next.Sum = append(changes, c), next.Sum+c.gain
		}
		return nil
	})
	if err != nil || len(frames) == 0 {
		return nil, next, err
	}
	if _, err = t.file.WriteAt(frames, next.End); err == nil {
		err = t.file.flush()
	}
	next.End += int64(len(frames))
	return changes, next, err
}

// apply gives badger what [records.write] has returned.
func (t *records) apply(changes []change, next extent) error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.extent = next; len(changes) == 0 {
		return nil
	}
	if err := t.update(changes); err != nil {
		return t.refill(err)
	}
	return nil
}

func (t *records) update(changes []change) error {
	if t.db == nil {
		return errCensus
	}
	err := t.db.update(func(set func(record) error) (err error) {
		for i := 0; i < len(changes) && err == nil; i++ {
			err = set(changes[i].record)
		}
		return err
	})
	if err != nil {
		return err
	}
	var changed []int
	for _, c := range changes {
		i := t.spanOf(c.key)
		t.spans[i].sum += c.gain
		changed = append(changed, i)
	}
	for _, i := range slices.Backward(slices.Compact(changed)) {
		list, err := t.readSpan(i)
		if err != nil {
			return err
		}
		spans := []span{{from: t.spans[i].from}}
		for n, r := range list {
			if n > 0 && n%spanLength == 0 && len(list) >= 2*spanLength {
				spans = append(spans, span{from: r.key})
			}
			spans[len(spans)-1].add(r)
		}
		if len(list) == 0 && len(t.spans[i].from) > 1 {
			spans = nil
		}
		t.spans = slices.Replace(t.spans, i, i+1, spans...)
	}
	return nil
}

// rewrite replaces the file by one without garbage or damage. commit makes the new one count. No write may run meanwhile.
func (t *records) rewrite(commit func(extent) error) error {
	next := extent{Generation: t.extent.Generation + 1}
	f, err := t.open(recordsName(next.Generation), os.O_RDWR|os.O_CREATE|os.O_TRUNC)
	if err != nil {
		return err
	}
	var frames []byte
	write := func() error {
		_, err := f.WriteAt(frames, next.End)
		next.End, frames = next.End+int64(len(frames)), frames[:0]
		return err
	}
	err = t.each(func(key, data []byte) error {
		next.Sum += newRecord(key, data, next.End+int64(len(frames))).weight()
		if frames = f.appendFrame(frames, next.End, setKind, uint64(len(key)), slices.Concat(key, data)); len(frames) < 1<<20 {
			return nil
		}
		return write()
	})
	if err := errors.Join(err, write(), f.flush(), t.syncName(f.name)); err != nil {
		return errors.Join(err, f.Close(), t.remove(f.name))
	}
	next.Live = next.End
	if err := commit(next); err != nil {
		return errors.Join(err, f.Close())
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	old := t.file
	t.file, t.extent = f, next
	return errors.Join(t.refill(nil), old.Close(), t.remove(old.name))
}

// close returns the checksum of badger's files, or 0.
func (t *records) close() (sum uint64) {
	t.file.Close()
	if t.db.close() {
		sum, _ = sumOfDatabase(t.dir)
	}
	return sum
}
