package app

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"maps"
	"math"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"syscall"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/skl"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/badger/v4/y"
	"github.com/dgraph-io/ristretto/v2/z"
	"github.com/syndtr/goleveldb/leveldb/opt"

	"abad/internal/base/codec"
	"abad/internal/base/system"
)

// Up to 0.4.0, a state was a database of badger. Its files are read here without opening that: badger would write to memory
// maps, in goroutines of its own, where a quota or a bad page ends the process.

// Bits of the first byte of an entry.
const badgerDeleted, badgerInTxn, badgerEndOfTxn = 1 << 0, 1 << 6, 1 << 7

func ofBadger(name string) bool {
	return slices.Contains([]string{".sst", ".mem", ".vlog"}, filepath.Ext(name)) ||
		slices.Contains([]string{badger.ManifestFilename, badger.KeyRegistryFileName, "DISCARD", "LOCK", "checksums"}, name)
}

// oldState has the tables and write-ahead logs of badger, the newest first.
type oldState struct {
	parts  []y.Iterator
	tables []*z.MmapFile
	file   string // that is being read
}

// convert replaces the records by those of badger, if there are any. They count until their manifest is deleted.
func (d *database) convert() (converted bool, err error) {
	old := &oldState{file: badger.ManifestFilename}
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if recover() != nil {
			err = fmt.Errorf("%w: %s cannot be read", ErrDamaged, old.file)
		}
		for _, t := range old.tables {
			t.Close(-1)
		}
	}()
	data, err := os.ReadFile(filepath.Join(d.dir, badger.ManifestFilename))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	if err == nil {
		err = errors.Join(old.readLogs(d), old.openTables(d.dir, len(data)))
	}
	if err != nil || len(old.parts) == 0 {
		return false, err
	}
	old.file = "a table"
	it := table.NewMergeIterator(old.parts, false)
	var p progress
	if it.Seek(y.KeyWithTs([]byte(progressKey), math.MaxUint64)); !it.Valid() || string(y.ParseKey(it.Key())) != progressKey {
		for it.Rewind(); it.Valid(); it.Next() {
			if y.ParseTs(it.Key()) > loadedVersion {
				return false, errNoProgress
			}
		}
		return false, nil // a part of a snapshot
	}
	if codec.Unmarshal(it.Value().Value, &p) != nil {
		return false, errNoProgress
	}
	d.log.Info("converting the state of an earlier release", "dir", d.dir)
	if err := errors.Join(os.RemoveAll(filepath.Join(d.dir, recordsDir)), d.openRecords()); err != nil {
		return true, err
	}
	return true, d.copyVersions(it, min(p.Whole, cmp.Or(p.Points[1].Version, p.Points[0].Version, p.Whole)))
}

// copyVersions copies what the versions from the oldest on need. Badger has those of a key with the newest first.
func (d *database) copyVersions(it y.Iterator, oldest uint64) error {
	out := &changes{db: d, bulk: true}
	var key string
	var later uint64 // the version of the key that came before in this loop
	set := func(value, total []byte) {
		records := map[string][]byte{key: value}
		if key == progressKey {
			records[totalKey] = total
		}
		for key, value := range records {
			if later == math.MaxUint64 {
				out.setNewest(key, value)
			} else if later > oldest {
				out.setReplaced(key, later, value)
			}
		}
	}
	for it.Rewind(); it.Valid(); it.Next() {
		if next := string(y.ParseKey(it.Key())); next != key {
			set(nil, nil)
			key, later = next, math.MaxUint64
		}
		var value, total []byte
		if stored := it.Value(); stored.Meta&badgerDeleted == 0 {
			if value = append([]byte{}, stored.Value...); stored.ExpiresAt != 0 { // where releases kept the total
				total = totalValue(stored.ExpiresAt)
			}
		}
		set(value, total)
		later = y.ParseTs(it.Key())
		if err := out.pause(); err != nil {
			return err
		}
	}
	set(nil, nil)
	return out.write()
}

func (o *oldState) openTables(dir string, manifestSize int) error {
	if o.file = badger.ManifestFilename; manifestSize == 0 {
		return fmt.Errorf("%w: %s is empty", ErrDamaged, o.file)
	}
	f, err := os.Open(filepath.Join(dir, o.file))
	if err != nil {
		return err
	}
	defer f.Close()
	manifest, _, err := badger.ReplayManifestFile(f, 0, badger.DefaultOptions(dir).WithLogger(nil))
	if err != nil {
		return fmt.Errorf("%w: %s: %.100q", ErrDamaged, o.file, err)
	}
	for _, id := range slices.SortedFunc(maps.Keys(manifest.Tables), func(a, b uint64) int {
		return cmp.Or(cmp.Compare(manifest.Tables[a].Level, manifest.Tables[b].Level), cmp.Compare(b, a))
	}) {
		o.file = table.IDToFilename(id)
		mapped, err := z.OpenMmapFile(filepath.Join(dir, o.file), os.O_RDONLY, 0)
		if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.EINVAL) {
			return fmt.Errorf("%w: %s is missing or empty", ErrDamaged, o.file)
		}
		if err != nil {
			return err
		}
		o.tables = append(o.tables, mapped)
		t, err := table.OpenInMemoryTable(mapped.Data, id, &table.Options{})
		if err != nil || t.VerifyChecksum() != nil {
			return fmt.Errorf("%w: %s differs from its checksums", ErrDamaged, o.file)
		}
		o.parts = append(o.parts, t.NewIterator(0))
	}
	return nil
}

// readLogs reads each write-ahead log up to its first fault, as badger does.
func (o *oldState) readLogs(d *database) error {
	entries, err := os.ReadDir(d.dir)
	for _, e := range slices.Backward(entries) {
		if o.file = e.Name(); filepath.Ext(o.file) != ".mem" {
			continue
		}
		data, err := os.ReadFile(filepath.Join(d.dir, o.file))
		if system.BadRead(err) {
			d.log.Warn("the end of the state is damaged: the host reads those blocks again", "err", err)
			o.parts = nil // the later logs do not follow from it
		} else if err != nil {
			return err
		}
		o.parts = append(o.parts, parseLog(data).NewUniIterator(false))
	}
	return err
}

func parseLog(data []byte) *skl.Skiplist {
	type entry struct {
		key   []byte
		value y.ValueStruct
	}
	var entries []entry
	const head = 20
	whole, size := 0, 1<<10
	for data = data[min(head, len(data)):]; len(data) > 2; {
		r := bytes.NewReader(data[2:])
		keyLen, err1 := binary.ReadUvarint(r)
		valueLen, err2 := binary.ReadUvarint(r)
		expiry, err3 := binary.ReadUvarint(r)
		if cmp.Or(err1, err2, err3) != nil || keyLen <= 8 || keyLen > math.MaxUint16 || valueLen > math.MaxUint32 ||
			keyLen+valueLen+crc32.Size > uint64(r.Len()) {
			break
		}
		keyAt := len(data) - r.Len()
		valueAt, end := keyAt+int(keyLen), keyAt+int(keyLen+valueLen)
		if crc32.Checksum(data[:end], castagnoli) != binary.BigEndian.Uint32(data[end:]) {
			break
		}
		if data[0]&badgerEndOfTxn == 0 {
			entries = append(entries, entry{data[keyAt:valueAt], y.ValueStruct{Meta: data[0], ExpiresAt: expiry, Value: data[valueAt:end]}})
			size += end + 2*skl.MaxNodeSize
		}
		if data[0]&badgerInTxn == 0 {
			whole = len(entries)
		}
		data = data[end+crc32.Size:]
	}
	list := skl.NewSkiplist(int64(size))
	for _, e := range entries[:whole] {
		list.Put(e.key, e.value)
	}
	return list
}

// dropBadger deletes badger's files, once the records are on the disk.
func (d *database) dropBadger() error {
	entries, err := os.ReadDir(d.dir)
	entries = slices.DeleteFunc(entries, func(e fs.DirEntry) bool { return !ofBadger(e.Name()) })
	if err != nil || len(entries) == 0 {
		return err
	}
	for _, step := range []func() error{
		func() error { return d.records.Delete([]byte(ofNewest), &opt.WriteOptions{Sync: true}) }, // no record has that key
		func() error { return system.SyncDir(filepath.Join(d.dir, recordsDir)) },
		func() error { return system.SyncDir(d.dir) },
		func() error { return os.RemoveAll(filepath.Join(d.dir, badger.ManifestFilename)) },
		func() error { return system.SyncDir(d.dir) },
	} {
		if err := step(); err != nil {
			return err
		}
	}
	for _, e := range entries {
		err = errors.Join(err, os.RemoveAll(filepath.Join(d.dir, e.Name())))
	}
	return err
}
