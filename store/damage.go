package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"
	"github.com/dgraph-io/badger/v4/table"
	"github.com/dgraph-io/ristretto/v2/z"
	"golang.org/x/sync/errgroup"

	"abad/internal/badgerdir"
	"abad/internal/system"
)

// Badger drops the rest of a log after the first incomplete record. That is right after
// a crash, when the end is torn. It also opens a directory with missing files. Both
// could make a node forget what it has said. So this code checks the files first, and
// refuses a store that has lost something.
//
// It cannot detect damage to the very last transaction of a store that was not closed,
// because that looks like a torn end.

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

func damaged(file, format string, args ...any) error {
	return fmt.Errorf("%w: %s: %s", ErrDamaged, file, fmt.Sprintf(format, args...))
}

// inspect reads the mark, and looks for damage that badger would ignore. It also starts
// a new store, and finds out whether the system would refuse badger any files.
func inspect(dir string, o Options) (m mark, err error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return m, err
	}
	unlock, err := tryLock(dir)
	if err != nil {
		return m, err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	if err := cmp.Or(system.CheckInodes(dir, openInodes), checkFreeSpace(dir, o.leastFree(), size{})); err != nil {
		return m, err
	}
	making, err := beginMaking(dir)
	if err != nil {
		return m, err
	}
	if err := usable(dir); err != nil || making {
		return mark{making: making}, err
	}
	if o.Salvage {
		if err := salvageSmallFiles(dir); err != nil {
			return m, err
		}
	}
	if m, err = readMark(dir); err != nil {
		return m, err
	}
	if err := inspectEmptyLogs(dir, o.Salvage); err != nil {
		return m, err
	}
	if err := badgerdir.DropEmptyLogs(dir); err != nil {
		return m, err
	}
	had, err := readEnd(dir, m)
	if err != nil {
		return m, err
	}
	used, err := inspectFiles(dir, &m, had, o.Salvage)
	if err == nil {
		err = forgetEnd(dir) // badger changes the files from now on
	}
	if err != nil || used >= m.Log {
		return m, err
	}
	// Before badger makes the next log, it removes the newest one if that is empty.
	// After a kill between the two, the log would be missing.
	m.Log = used
	// Without a log, the mark is that of a closed store. But the value log can be torn until
	// badger has cut it.
	if err := (end{Version: m.Version}).write(dir); err != nil {
		return m, err
	}
	return m, m.write(dir)
}

// inspectEmptyLogs checks that the tables have the transactions of each write-ahead log that has
// become empty: only then does badger delete one. Any other empty log counts as missing, and
// later checks find out whether that is a loss.
func inspectEmptyLogs(dir string, salvage bool) error {
	empty, err := badgerdir.EmptyLogs(dir)
	if err != nil {
		return err
	}
	for _, path := range empty {
		if filepath.Ext(path) != ".mem" {
			continue
		}
		next, err := transactionAfter(path)
		if err != nil {
			return err
		}
		if next == 0 {
			continue
		}
		last, err := inspectTables(dir, salvage)
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		if last+1 < next {
			return damaged(filepath.Base(path), "it is empty, and no table has transaction %d", next-1)
		}
	}
	return nil
}

// transactionAfter returns the first transaction in the write-ahead logs after this one, or 0.
func transactionAfter(log string) (first uint64, err error) {
	logs, err := system.WithSuffix(filepath.Dir(log), ".mem")
	for _, path := range logs {
		if logNumber(path) <= logNumber(log) {
			continue
		}
		data, err := os.ReadFile(path)
		if err != nil {
			return 0, err
		}
		for at := logHead; at < len(data); {
			size, fin, ts := entryAt(data[at:])
			if fin && (first == 0 || ts < first) {
				first = ts
			}
			if fin || size == 0 {
				break
			}
			at += size
		}
	}
	return first, err
}

// inspectFiles returns the newest write-ahead log that is not empty.
func inspectFiles(dir string, m *mark, had end, salvage bool) (used uint64, err error) {
	logs, err := system.WithSuffix(dir, ".mem")
	if err != nil {
		return 0, err
	}
	newest := uint64(0)
	for _, path := range logs {
		number := logNumber(path)
		newest = max(newest, number)
		some, err := inspectLog(path)
		if err != nil {
			return 0, err
		}
		if some {
			used = max(used, number)
		}
		values, err := loggedValues(path)
		if err != nil {
			return 0, err
		}
		had.Values = had.Values.max(values)
	}
	if newest < m.Log {
		return 0, damaged("the newest *.mem", "it is missing")
	}
	err = inspectValues(dir, had.Values)
	if m.salvaged = salvage && errors.Is(err, ErrDamaged); m.salvaged {
		err = salvageValues(dir, had.Values.File)
	}
	if err != nil {
		return 0, err
	}
	err = inspectManifest(filepath.Join(dir, badger.ManifestFilename), had.Manifest)
	if errors.Is(err, fs.ErrNotExist) {
		if m.exists || len(logs) > 0 {
			return 0, damaged(badger.ManifestFilename, "it is missing")
		}
		return 0, nil // a new store
	}
	if err != nil {
		return 0, err
	}
	_, err = inspectTables(dir, salvage)
	return used, err
}

func logNumber(path string) uint64 {
	n, _ := strconv.ParseUint(strings.TrimSuffix(filepath.Base(path), filepath.Ext(path)), 10, 64)
	return n // badger refuses other names
}

// inspectManifest checks that the manifest only ends early if it is torn. Badger would cut it there,
// and delete the tables that the rest lists. Each record has a length, a CRC-32C, and the data. If
// the last one is cut off, it is torn, but not if only its length is wrong. After an orderly stop,
// nothing is torn. Wrong checksums are found by badger itself, see inspectTables.
func inspectManifest(path string, whole int64) error {
	data, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	if int64(len(data)) < whole {
		return damaged(filepath.Base(path), "it has %d bytes, expected %d", len(data), whole)
	}
	const head = 8
	for at := head; len(data)-at >= head; {
		size, sum := uint64(binary.BigEndian.Uint32(data[at:])), binary.BigEndian.Uint32(data[at+4:])
		rest := data[at+head:]
		if size > uint64(len(rest)) {
			for end := range len(rest) + 1 { // the first record is empty
				if crc32.Checksum(rest[:end], castagnoli) == sum {
					return damaged(filepath.Base(path), "the length of a record is wrong")
				}
			}
			return nil
		}
		at += head + int(size)
	}
	return nil
}

// finKey begins the key of the entry that ends a transaction in a write-ahead log. The
// value is the transaction's timestamp, in decimal.
var finKey = []byte("!badger!txn")

const (
	logHead  = 20 // bytes before the first entry
	crcSize  = 4
	maxKey   = 1 << 16 // a header with a longer key is not a header
	metaFin  = 1 << 7
	finShape = len("!badger!txn") + 8 // number of bytes in the key, with the timestamp
)

// inspectLog checks a write-ahead log, and reports whether it has any complete entry.
// If an entry is incomplete, the log may be torn. But then no later transaction can
// follow, because badger starts a transaction only when the previous one is on disk.
func inspectLog(path string) (some bool, err error) {
	data, err := os.ReadFile(path)
	if err != nil || len(data) < logHead {
		return false, err
	}
	at, last, known := logHead, uint64(0), false
	for {
		size, fin, ts := entryAt(data[at:])
		if size == 0 {
			break
		}
		if fin {
			last, known = ts, true
		}
		at += size
	}
	some = at > logHead
	for rest := data[at:]; ; {
		k := bytes.Index(rest, finKey)
		if k < 0 {
			return some, nil
		}
		// An entry of this kind begins five bytes before its key.
		if k >= 5 {
			if size, fin, ts := entryAt(rest[k-5:]); size > 0 && fin {
				if known && ts > last+1 {
					return some, damaged(filepath.Base(path), "the data after transaction %d is unreadable, but transaction %d exists", last, ts)
				}
				if !known {
					last, known = ts, true // of the first two transactions, one may be torn
				}
			}
		}
		rest = rest[k+len(finKey):]
	}
}

// entryHead reads the beginning of a log entry: flags, a byte for the user, and the lengths
// of key and value and the expiry, as unsigned varints. size is 0 if there is none.
func entryHead(data []byte) (size int, meta byte, key, value uint64) {
	if len(data) < 2 {
		return 0, 0, 0, 0
	}
	at := 2
	var lens [3]uint64
	for i := range lens {
		v, n := binary.Uvarint(data[at:])
		if n <= 0 {
			return 0, 0, 0, 0
		}
		lens[i], at = v, at+n
	}
	if lens[0] == 0 || lens[0] > maxKey {
		return 0, 0, 0, 0
	}
	return at, data[0], lens[0], lens[1]
}

// entryAt reads a log entry. It returns the size, or 0 if the entry is incomplete. If
// the entry ends a transaction, fin is true, and ts is its timestamp.
func entryAt(data []byte) (size int, fin bool, ts uint64) {
	at, meta, keyLen, valueLen := entryHead(data)
	if at == 0 || valueLen > uint64(len(data)) || uint64(at)+keyLen+valueLen+crcSize > uint64(len(data)) {
		return 0, false, 0
	}
	key, end := data[at:at+int(keyLen)], at+int(keyLen+valueLen)
	if crc32.Checksum(data[:end], castagnoli) != binary.BigEndian.Uint32(data[end:]) {
		return 0, false, 0
	}
	if meta&metaFin != 0 && len(key) == finShape && bytes.HasPrefix(key, finKey) {
		ts, err := strconv.ParseUint(string(data[at+len(key):end]), 10, 64)
		return end + crcSize, err == nil, ts
	}
	return end + crcSize, false, 0
}

// inspectTables checks the tables completely, before badger opens them. Badger would leave out a damaged one,
// and begin to merge the others without it. If the end of a table is damaged, it panics, in a goroutine
// of its own. Tables that are not in the manifest were left by a crash, and badger removes them.
// It returns the last transaction in the tables.
func inspectTables(dir string, salvage bool) (last uint64, err error) {
	manifest, err := readManifest(dir)
	if err != nil {
		return 0, err
	}
	var mu sync.Mutex
	var tables errgroup.Group
	tables.SetLimit(3) // like badger, to keep the disk busy
	for number := range manifest.Tables {
		tables.Go(func() error {
			path := table.NewFilename(number, dir)
			version, err := inspectTable(path, false)
			if salvage && errors.Is(err, ErrDamaged) {
				if failed := salvageTable(path); failed == nil {
					version, err = inspectTable(path, false)
				} else if !errors.Is(failed, ErrDamaged) && !errors.Is(failed, fs.ErrNotExist) {
					err = failed
				}
			}
			mu.Lock()
			defer mu.Unlock()
			last = max(last, version)
			return err
		})
	}
	err = tables.Wait()
	return last, err
}

func readManifest(dir string) (manifest badger.Manifest, err error) {
	f, err := os.Open(filepath.Join(dir, badger.ManifestFilename))
	if err != nil {
		return manifest, err
	}
	defer f.Close()
	if manifest, _, err = badger.ReplayManifestFile(f, 0, badgerOptions(dir, nil)); err != nil {
		return manifest, damaged(badger.ManifestFilename, "%v", err)
	}
	return manifest, nil
}

// inspectTable checks a table. One that is in use is read into memory, because a compaction may truncate the file.
func inspectTable(path string, inUse bool) (last uint64, err error) {
	name := filepath.Base(path)
	f, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) {
		return 0, damaged(name, "it is missing")
	}
	if err != nil {
		return 0, err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return 0, err
	}
	if info.Size() == 0 {
		return 0, damaged(name, "it is empty")
	}
	defer func() {
		if recover() != nil {
			err = damaged(name, "it has no valid table footer")
		}
	}()
	var t *table.Table
	if inUse {
		data := make([]byte, info.Size())
		if _, err := io.ReadFull(f, data); err != nil {
			return 0, err
		}
		t, err = table.OpenInMemoryTable(data, 0, &table.Options{ChkMode: options.NoVerification})
	} else {
		m, failed := z.OpenMmapFileUsing(f, 0, false)
		if failed != nil {
			return 0, failed
		}
		defer func() { err = errors.Join(err, z.Munmap(m.Data)) }()
		t, err = table.OpenTable(m, table.Options{ChkMode: options.NoVerification})
	}
	if err == nil {
		err = t.VerifyChecksum()
	}
	if err != nil {
		return 0, damaged(name, "%v", err)
	}
	return t.MaxVersion(), nil
}
