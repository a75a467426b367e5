package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/fb"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"

	"abad/internal/system"
)

// With [Options].Salvage, Open makes badger accept damaged tables and value logs. What was damaged in them is then
// missing or has a wrong checksum, which the census and the readers notice.

// damagedSuffix is for a table as it was before. It stays until the store has been opened.
const damagedSuffix = ".damaged"

// tableEntry is a record in a table. Its key ends with the version.
type tableEntry struct {
	key   []byte
	value y.ValueStruct
}

// salvageTable replaces a table by one with the records that can be read in it.
func salvageTable(path string) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	entries := readableEntries(data)
	if len(entries) == 0 {
		return damaged(filepath.Base(path), "nothing in it can be read")
	}
	dir := filepath.Dir(path)
	if err := system.WriteAtomically(path+damagedSuffix, dir, data, 0o600); err != nil {
		return err
	}
	if err := system.SyncDir(dir); err != nil {
		return err
	}
	return errors.Join(system.WriteAtomically(path, dir, buildTable(entries, len(data)), 0o600), system.SyncDir(dir))
}

func buildTable(entries []tableEntry, size int) []byte {
	o := badgerOptions("", nil)
	builder := table.NewTableBuilder(table.Options{TableSize: uint64(size), BlockSize: o.BlockSize, BloomFalsePositive: o.BloomFalsePositive})
	defer builder.Close()
	for _, e := range entries {
		builder.Add(e.key, e.value, 0)
	}
	return builder.Finish()
}

// tolerate calls a function that reads damaged bytes, and so may panic.
func tolerate(read func()) {
	defer func() { _ = recover() }()
	read()
}

// cutSized splits off the end of data: some bytes, and then their number (uint32) in units of a size.
func cutSized(data []byte, unit int) (before, end []byte) {
	rest := data[: len(data)-4 : len(data)-4]
	at := len(rest) - unit*int(binary.BigEndian.Uint32(data[len(rest):]))
	return rest[:at:at], rest[at:]
}

// readableEntries returns what it can of a table, in order. That has blocks, their index, and its checksum.
func readableEntries(data []byte) (entries []tableEntry) {
	tolerate(func() {
		rest, _ := cutSized(data, 1)
		blocks, raw := cutSized(rest, 1)
		index := fb.GetRootAsTableIndex(raw, 0)
		for i := range min(index.OffsetsLength(), len(raw)) {
			tolerate(func() {
				var at fb.BlockOffset
				index.Offsets(&at, i)
				entries = append(entries, blockEntries(blocks[at.Offset():][:at.Len()])...)
			})
		}
	})
	var ordered []tableEntry
	for _, e := range entries {
		if len(ordered) == 0 || y.CompareKeys(ordered[len(ordered)-1].key, e.key) < 0 {
			ordered = append(ordered, e)
		}
	}
	return ordered
}

// blockEntries returns what it can of a block. That has entries, their offsets, and a checksum. An entry says how much of
// the first key it shares, and how long the rest of its own is. Then come that rest and the value.
func blockEntries(block []byte) (entries []tableEntry) {
	summed, sum := cutSized(block, 1)
	const field = 2 << 3 // of the checksum's protocol buffer
	whole := bytes.Equal(sum, binary.AppendUvarint([]byte{field}, uint64(crc32.Checksum(summed, castagnoli))))
	data, offsets := cutSized(summed, 4)
	offsets = binary.NativeEndian.AppendUint32(slices.Clone(offsets), uint32(len(data)))
	for ; len(offsets) > 4; offsets = offsets[4:] {
		tolerate(func() {
			raw := slices.Clip(data[binary.NativeEndian.Uint32(offsets):binary.NativeEndian.Uint32(offsets[4:])])
			shared, own := int(binary.NativeEndian.Uint16(raw)), int(binary.NativeEndian.Uint16(raw[2:]))
			e := tableEntry{key: slices.Concat(data[4:4+shared], raw[4:4+own])}
			if e.value.Decode(raw[4+own:]); len(e.key) > 8 && (whole || e.plausible()) {
				entries = append(entries, e)
			}
		})
	}
	if whole {
		return entries
	}
	var kept []tableEntry // a wrong key that is too high would keep all later ones out
	for i, e := range entries {
		if e.value.Meta&(metaPlace|metaRemoved) == 0 || i+1 == len(entries) || y.CompareKeys(e.key, entries[i+1].key) < 0 {
			kept = append(kept, e)
		}
	}
	return kept
}

const (
	metaRemoved = 1 << 0
	placeLen    = 12 // of a place in the value log
)

// plausible reports whether an entry of a damaged block may be sound. Where the value is elsewhere, a read will tell.
func (e tableEntry) plausible() bool {
	switch v := e.value; {
	case v.Meta&metaRemoved != 0:
		return len(v.Value) == 0 && v.ExpiresAt == 0
	case v.Meta&metaPlace != 0:
		return len(v.Value) == placeLen && binary.NativeEndian.Uint32(v.Value[4:]) >= valueThreshold
	default:
		return v.ExpiresAt == checksum(y.ParseKey(e.key), v.Value, y.ParseTs(e.key))
	}
}

// salvageValues begins a new value log after the one with this number. Badger cuts off only the newest.
func salvageValues(dir string, number uint64) error {
	return errors.Join(system.WriteAtomically(filepath.Join(dir, valuesName(number+1)), dir, make([]byte, logHead), 0o600), system.SyncDir(dir))
}

// salvageSmallFiles deletes or clears what is damaged, if the store can do without it: the mark, which is only a check, and what badger
// has for encryption, which is not used. That is a file, and the first field of each value log.
func salvageSmallFiles(dir string) error {
	if _, err := readMark(dir); errors.Is(err, ErrDamaged) {
		if err := os.Remove(filepath.Join(dir, markFile)); err != nil {
			return err
		}
	}
	registry, err := badger.OpenKeyRegistry(badger.KeyRegistryOptions{Dir: dir, ReadOnly: true})
	if err == nil {
		_ = registry.Close() // it has no open file
	} else if systemError(err) == nil {
		if err := os.Remove(filepath.Join(dir, badger.KeyRegistryFileName)); err != nil {
			return err
		}
	}
	logs, err := system.WithSuffix(dir, ".vlog")
	for _, path := range logs {
		f, err := os.OpenFile(path, os.O_RDWR, 0)
		if err != nil {
			return err
		}
		var head, zeros [8]byte
		if n, _ := f.ReadAt(head[:], 0); !bytes.Equal(head[:n], zeros[:n]) {
			_, err = f.WriteAt(zeros[:n], 0)
		}
		if err := errors.Join(err, f.Close()); err != nil {
			return err
		}
	}
	return err
}

// salvagedTables returns the tables that were replaced since the store was last open.
func salvagedTables(dir string) ([]string, error) {
	return system.WithSuffix(dir, ".sst"+damagedSuffix)
}

// checkSalvaged refuses a store that cannot tell what its damaged tables have lost.
func (s *Store) checkSalvaged() error {
	tables, err := salvagedTables(s.dir)
	if len(tables) > 0 && !s.checked {
		return damaged(filepath.Base(tables[0]), "it was written by a release without checksums")
	}
	return err
}

// endSalvage deletes the damaged tables.
func (s *Store) endSalvage() error {
	tables, err := salvagedTables(s.dir)
	for _, path := range tables {
		s.salvaged = true
		s.options.Log.Warn("store: a table was damaged; its readable records were kept", "file", filepath.Base(path))
		if err := os.Remove(path); err != nil {
			return fmt.Errorf("delete a damaged table: %w", err)
		}
	}
	return err
}

// Salvaged reports whether Open has found damaged files, see [Options].Salvage. Then records can be missing that nobody has read yet.
func (s *Store) Salvaged() bool { return s.salvaged }
