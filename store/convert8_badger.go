package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"iter"
	"maps"
	"math"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sort"
	"sync"
	"sync/atomic"
	"syscall"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
	"github.com/dgraph-io/ristretto/v2/z"

	"abad/internal/base/system"
)

// This file reads the files of badger 4.

// oldEntry is a version of a record.
type oldEntry struct {
	key []byte
	y.ValueStruct
	table string // "": it is in a log
}

const (
	// The flags in Meta.
	metaRemoved = 1 << 0
	metaPlace   = 1 << 1 // the value is a place in a value log: file, size and offset (uint32 each)
	metaInTxn   = 1 << 6
	metaFin     = 1 << 7 // it ends a transaction

	// inRedo is the version of what is in the redo log.
	inRedo = math.MaxUint64
	// logHead is the number of bytes before the first entry of a log.
	logHead = 20
)

// compare puts newer versions first.
func (e oldEntry) compare(o oldEntry) int {
	return cmp.Or(bytes.Compare(e.key, o.key), cmp.Compare(o.Version, e.Version))
}

func (e oldEntry) place() (name string, size, at uint32) {
	var p [12]byte
	copy(p[:], e.Value)
	return fmt.Sprintf("%06d.vlog", binary.NativeEndian.Uint32(p[:])), binary.NativeEndian.Uint32(p[4:]), binary.NativeEndian.Uint32(p[8:])
}

// files returns the files that an entry needs.
func (e oldEntry) files() []string {
	switch name, _, _ := e.place(); {
	case e.Meta&metaRemoved != 0:
	case e.Meta&metaPlace != 0:
		return []string{e.table, name}
	case e.key[0] == placeKey || e.key[0] == oldNamesPlaceKey:
		return []string{e.table, fileName(decodePlace(e.Value).file)}
	}
	return []string{e.table}
}

// seeker yields entries in order, from a key on. If only that key matters, it may leave out others.
type seeker interface {
	seek(key []byte, only bool) iter.Seq[oldEntry]
}

type sorted []oldEntry

func (s sorted) seek(key []byte, _ bool) iter.Seq[oldEntry] {
	return slices.Values(s[sort.Search(len(s), func(i int) bool { return bytes.Compare(s[i].key, key) >= 0 }):])
}

// logEntry reads an entry of a log: flags, a byte for the user, the lengths of key and value, the expiry, key, value and CRC. The
// size is 0 if there is none.
func logEntry(data []byte) (e oldEntry, size int) {
	if len(data) < 2 {
		return e, 0
	}
	f := fields(data[2:])
	keyLen, valueLen, expiry := f.number(), f.number(), f.number()
	if rest := uint64(len(f)); keyLen <= 8 || keyLen > rest || valueLen > rest || keyLen+valueLen+4 > rest {
		return e, 0
	}
	size = len(data) - len(f) + int(keyLen+valueLen)
	if crc32.Checksum(data[:size], castagnoli) != binary.BigEndian.Uint32(data[size:]) {
		return e, 0
	}
	value := y.ValueStruct{Meta: data[0], ExpiresAt: expiry, Value: f[keyLen:][:valueLen], Version: y.ParseTs(f[:keyLen])}
	return oldEntry{key: y.ParseKey(f[:keyLen]), ValueStruct: value}, size + 4
}

// readValue reads from a value log.
func (o *oldStore) readValue(e oldEntry) (name string, data []byte, err error) {
	name, size, at := e.place()
	f, err := o.open(name, os.O_RDONLY)
	if err != nil {
		return name, nil, err
	}
	defer f.Close()
	data = make([]byte, min(size, 2*MaxRecord))
	if err := f.readAt(data, int64(at)); err != nil {
		return name, nil, err
	}
	if got, _ := logEntry(data); bytes.Equal(got.key, e.key) {
		return name, got.Value, nil
	}
	return name, nil, damaged(name, "checksum mismatch at offset %d", at)
}

// loadLogs reads the complete transactions in the write-ahead logs. The last one may be torn, but then none follows it.
func (o *oldStore) loadLogs() (broken error) {
	paths, err := system.WithSuffix(o.dir, ".mem")
	if errors.Is(err, fs.ErrNotExist) {
		return damaged(oldDir, "it is missing")
	} else if err != nil {
		return err
	}
	for _, path := range paths {
		data, err := os.ReadFile(path)
		if errors.Is(err, syscall.EIO) {
			broken = unreadable(filepath.Base(path), int64(len(data)))
		} else if err != nil {
			return err
		}
		var txn []oldEntry
		for data = data[min(logHead, len(data)):]; ; {
			e, size := logEntry(data)
			if data = data[size:]; size == 0 {
				break
			}
			if e.Meta&metaFin == 0 {
				txn = append(txn, e)
			}
			if e.Meta&metaInTxn == 0 {
				o.logged, txn = append(o.logged, txn...), nil
			}
		}
		if bytes.Count(data, []byte("!badger!txn")) > 1 {
			broken = damaged(filepath.Base(path), "it is unreadable before its last transaction")
		}
	}
	slices.Reverse(o.logged) // of equal versions the later one counts: the collection of garbage has moved its value
	slices.SortStableFunc(o.logged, oldEntry.compare)
	return broken
}

// level has tables with disjoint keys, in order.
type level []*oldTable

// loadTables maps the tables that the manifest lists. It passes over those that are missing or unreadable.
func (o *oldStore) loadTables() error {
	f, err := o.open(badger.ManifestFilename, os.O_RDONLY)
	if err != nil {
		return err
	}
	defer f.Close()
	manifest, end, err := badger.ReplayManifestFile(f.File, 0, badger.DefaultOptions("").WithLogger(nil))
	if err != nil {
		return damaged(badger.ManifestFilename, "%v", err)
	}
	for depth, listed := range manifest.Levels {
		var tables level
		for _, id := range slices.Backward(slices.Sorted(maps.Keys(listed.Tables))) {
			t, err := o.openTable(table.IDToFilename(id))
			switch {
			case errors.Is(err, ErrDamaged):
				o.flawed.Store(true)
			case err != nil:
				return err
			case depth == 0: // these overlap
				o.levels = append(o.levels, level{t})
			default:
				tables = append(tables, t)
			}
		}
		slices.SortFunc(tables, func(a, b *oldTable) int { return bytes.Compare(a.first, b.first) })
		o.levels = append(o.levels, tables)
	}
	return checkManifestTail(f, end)
}

// checkManifestTail checks that what badger has ignored of the manifest is a torn record. A record has its length, its CRC and its
// data. The CRC does not cover the length, so badger also ignores all from a length on that has become too large.
func checkManifestTail(f file, at int64) error {
	const head = 8
	size, err := f.size()
	if err != nil || size-at < head {
		return err
	}
	tail := make([]byte, size-at)
	if err := f.readAt(tail, at); err != nil {
		return err
	}
	want, sum := binary.BigEndian.Uint32(tail[4:]), uint32(0)
	for data := tail[head:]; sum != want; data = data[1:] {
		if len(data) == 0 {
			return nil
		}
		sum = crc32.Update(sum, castagnoli, data[:1])
	}
	return damaged(badger.ManifestFilename, "the record at offset %d has a wrong length", at)
}

func (l level) seek(key []byte, only bool) iter.Seq[oldEntry] {
	return func(yield func(oldEntry) bool) {
		first := sort.Search(len(l), func(i int) bool { return bytes.Compare(l[i].first, key) >= 0 })
		for _, t := range l[max(0, first-1):] {
			if only && bytes.Compare(t.first, key) > 0 || !t.seek(key, only, yield) {
				return
			}
		}
	}
}

// oldTable is a mapped table. That has blocks, their index, and its checksum.
type oldTable struct {
	name          string
	data, indexed []byte
	sum           []byte // of indexed
	index         *fb.TableIndex
	blocks        int
	first         []byte // key
	flawed        *atomic.Bool
	checked       sync.Once
	cached        atomic.Pointer[oldBlock]
}

type oldBlock struct {
	number  int
	entries sorted
}

// cutSized splits off the end of data: some bytes, and then their number (uint32) in units of a size.
func cutSized(data []byte, unit int) (before, end []byte) {
	rest := data[: len(data)-4 : len(data)-4]
	at := len(rest) - unit*int(binary.BigEndian.Uint32(data[len(rest):]))
	return rest[:at:at], rest[at:]
}

// isSumOf checks a checksum, which is a protocol buffer.
func isSumOf(sum, data []byte) bool {
	const field = 2 << 3
	want := crc32.Checksum(data, castagnoli)
	return bytes.Equal(sum, binary.AppendUvarint([]byte{field}, uint64(want))) || want == 0 && len(sum) == 0
}

func (o *oldStore) openTable(name string) (*oldTable, error) {
	f, err := o.open(name, os.O_RDONLY)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	t := &oldTable{name: name, flawed: &o.flawed}
	size, err := f.size()
	if err == nil && size > 0 {
		t.data, err = z.Mmap(f.File, false, size)
	}
	if err != nil {
		return nil, err
	}
	if !t.tolerate(func() {
		var rest []byte
		rest, t.sum = cutSized(t.data, 1)
		_, t.indexed = cutSized(rest, 1)
		t.index = fb.GetRootAsTableIndex(t.indexed, 0)
		t.blocks, t.first = min(t.index.OffsetsLength(), len(t.indexed)), bytes.Clone(y.ParseKey(t.offset(0).KeyBytes()))
	}) {
		t.close()
		return nil, damaged(name, "it has no valid index")
	}
	return t, nil
}

// tolerate calls a function that reads mapped bytes, which may be damaged or unreadable, and reports whether it has ended.
func (t *oldTable) tolerate(read func()) (ended bool) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if recover() != nil {
			t.flawed.Store(true)
		}
	}()
	read()
	return true
}

func (t *oldTable) close() bool { return t.data == nil || z.Munmap(t.data) == nil }

func (t *oldTable) offset(block int) *fb.BlockOffset {
	var at fb.BlockOffset
	t.index.Offsets(&at, block)
	return &at
}

// seek reports whether yield wants more.
func (t *oldTable) seek(key []byte, only bool, yield func(oldEntry) bool) bool {
	after, absent := 0, false
	t.tolerate(func() {
		t.checked.Do(func() {
			if !isSumOf(t.sum, t.indexed) {
				t.flawed.Store(true)
			}
		})
		filter := y.Filter(t.index.BloomFilterBytes())
		if absent = only && !t.flawed.Load() && len(filter) > 0 && !filter.MayContain(y.Hash(key)); !absent {
			after = sort.Search(t.blocks, func(i int) bool { return bytes.Compare(y.ParseKey(t.offset(i).KeyBytes()), key) >= 0 })
		}
	})
	for block := max(0, after-1); block < t.blocks && !absent; block++ {
		for e := range t.block(block).seek(key, only) {
			if !yield(e) {
				return false
			}
		}
	}
	return true
}

// block returns what it can of one. That has entries, their offsets, and a checksum. An entry says how much of the first
// key it shares, and how long the rest of its own is. Then come that rest and the value.
func (t *oldTable) block(number int) (entries sorted) {
	if b := t.cached.Load(); b != nil && b.number == number {
		return b.entries
	}
	t.tolerate(func() {
		at := t.offset(number)
		summed, sum := cutSized(bytes.Clone(t.data[at.Offset():][:at.Len()]), 1)
		whole := isSumOf(sum, summed)
		if !whole {
			t.flawed.Store(true)
		}
		data, offsets := cutSized(summed, 4)
		offsets = binary.NativeEndian.AppendUint32(slices.Clone(offsets), uint32(len(data)))
		for ; len(offsets) > 4; offsets = offsets[4:] {
			t.tolerate(func() {
				raw := slices.Clip(data[binary.NativeEndian.Uint32(offsets):binary.NativeEndian.Uint32(offsets[4:])])
				shared, own := int(binary.NativeEndian.Uint16(raw)), int(binary.NativeEndian.Uint16(raw[2:]))
				key := slices.Concat(data[4:4+shared], raw[4:4+own])
				e := oldEntry{key: y.ParseKey(key), table: t.name}
				e.Decode(raw[4+own:])
				if e.Version = y.ParseTs(key); len(e.key) > 0 && (whole || e.plausible()) {
					entries = append(entries, e)
				}
			})
		}
		if !whole {
			slices.SortFunc(entries, oldEntry.compare)
		}
	})
	t.cached.Store(&oldBlock{number, entries})
	return entries
}

// plausible reports whether an entry of a damaged block may be sound. Where the value is elsewhere, a read will tell.
func (e oldEntry) plausible() bool {
	switch {
	case e.Meta&metaRemoved != 0:
		return len(e.Value) == 0 && e.ExpiresAt == 0
	case e.Meta&metaPlace != 0:
		return len(e.Value) == 12
	}
	return e.ExpiresAt == oldChecksum(e.key, e.Value, e.Version)
}
