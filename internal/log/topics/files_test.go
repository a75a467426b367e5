package topics

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/syndtr/goleveldb/leveldb"
	"github.com/syndtr/goleveldb/leveldb/opt"
	"github.com/syndtr/goleveldb/leveldb/storage"
	"github.com/syndtr/goleveldb/leveldb/util"

	"abad/internal/testing/testnet"
)

// faultyDisk has a quota for one type of files, or a page of the tables that cannot be read.
type faultyDisk struct {
	storage.Storage
	limited storage.FileType
	left    atomic.Int64
	badPage int64 // its offset
	dir     string
	lossy   atomic.Bool // a sync of the limited type fails, and leaves zeros
}

func (f *faultyDisk) open(t *testing.T, dir string, o opt.Options) *database {
	d := &database{dir: dir, options: &o, recent: map[string][]byte{}}
	f.dir = dir
	var err error
	d.files, d.disk, err = openLevelDB(func(s storage.Storage, o *opt.Options) (*leveldb.DB, error) {
		f.Storage, s.(*files).Storage = s.(*files).Storage, f
		return leveldb.Open(s, o)
	}, dir, &o)
	must(t, err)
	return d
}

type limitedWriter struct {
	storage.Writer
	left *atomic.Int64
}

func (w limitedWriter) Write(data []byte) (int, error) {
	over := -w.left.Add(-int64(len(data)))
	if over <= 0 {
		return w.Writer.Write(data)
	}
	n, _ := w.Writer.Write(data[:max(0, int64(len(data))-over)])
	return n, syscall.EDQUOT
}

type lossyWriter struct {
	storage.Writer
	path   string
	fails  *atomic.Bool
	synced int64
}

func (w *lossyWriter) Sync() error {
	info, err := os.Stat(w.path)
	if err != nil {
		return err
	}
	if w.fails.CompareAndSwap(true, false) {
		return errors.Join(syscall.EIO, os.Truncate(w.path, w.synced), os.Truncate(w.path, info.Size()))
	}
	w.synced = info.Size()
	return nil
}

func (f *faultyDisk) Create(fd storage.FileDesc) (storage.Writer, error) {
	w, err := f.Storage.Create(fd)
	if fd.Type == f.limited && err == nil {
		w = &lossyWriter{Writer: limitedWriter{w, &f.left}, path: filepath.Join(f.dir, fd.String()), fails: &f.lossy}
	}
	return w, err
}

type badReader struct {
	storage.Reader
	name string
	page int64
}

func (r badReader) ReadAt(data []byte, at int64) (int, error) {
	if at < r.page+4096 && at+int64(len(data)) > r.page {
		return 0, &fs.PathError{Op: "read", Path: r.name, Err: syscall.EIO}
	}
	return r.Reader.ReadAt(data, at)
}

func (f *faultyDisk) Open(fd storage.FileDesc) (storage.Reader, error) {
	r, err := f.Storage.Open(fd)
	if fd.Type == storage.TypeTable && f.badPage > 0 && err == nil {
		r = badReader{r, fd.String(), f.badPage}
	}
	return r, err
}

func strictOptions() *opt.Options {
	strict := options
	strict.Strict, strict.WriteBuffer = strict.Strict|opt.StrictJournal, 256*opt.KiB
	return &strict
}

func TestAWriteWithoutRoomIsNoDamage(t *testing.T) {
	for kind, lefts := range map[storage.FileType][]int64{
		storage.TypeManifest: {3, 7, 12},
		storage.TypeJournal:  {3, 7, 12, blockSize - 100, blockSize, 2*blockSize + 9},
	} {
		for _, left := range lefts {
			dir, disk := t.TempDir(), &faultyDisk{limited: kind}
			disk.left.Store(1 << 30)
			d := disk.open(t, dir, *strictOptions())
			d.put("key", []byte("flushed"))
			must(t, d.flush())
			disk.left.Store(left)
			d.put("large", make([]byte, 3*blockSize))
			err := d.flush()
			if err == nil {
				err = classify(dir, d.files.CompactRange(util.Range{}))
			}
			if d.close(); !lacksRoom(err) {
				t.Fatalf("%v with %d bytes left: %v", kind, left, err)
			}
			if d, err = openDatabaseWith(dir, true, strictOptions()); err != nil {
				t.Fatalf("%v with %d bytes left: %v", kind, left, err)
			}
			if value, err := d.get("key"); string(value) != "flushed" {
				t.Errorf("%v with %d bytes left: %q, %v", kind, left, value, err)
			}
			d.close()
		}
	}
}

func TestAFailedSyncIsNoDamage(t *testing.T) {
	for _, kind := range []storage.FileType{storage.TypeManifest, storage.TypeJournal} {
		dir, disk := t.TempDir(), &faultyDisk{limited: kind}
		disk.left.Store(1 << 30)
		d := disk.open(t, dir, *strictOptions())
		d.put("key", []byte("flushed"))
		must(t, d.flush())
		disk.lossy.Store(true)
		d.put("later", []byte("value"))
		err := d.flush()
		if err == nil {
			err = d.files.CompactRange(util.Range{})
		}
		if err == nil {
			t.Fatalf("%v: no sync has failed", kind)
		}
		d.put("last", []byte("value"))
		counts := d.flush() == nil
		d.close()
		if d, err = openDatabaseWith(dir, true, strictOptions()); err != nil {
			t.Fatalf("%v: %v", kind, err)
		}
		if value, err := d.get("key"); string(value) != "flushed" {
			t.Errorf("%v: %q, %v", kind, value, err)
		}
		if _, err := d.get("last"); counts && err != nil {
			t.Errorf("%v: a write after the failure is lost: %v", kind, err)
		}
		d.close()
	}
}

// withTable returns a closed database with one table, and the path of a file there.
func withTable(t *testing.T, records uint64, pattern string) (dir, path string) {
	dir = t.TempDir()
	d, err := openDatabase(dir, false)
	must(t, err)
	for i := range records {
		d.put(numbered(recordKey, i), make([]byte, 130))
	}
	must(t, d.flush())
	d.close()
	d, err = openDatabase(dir, true)
	must(t, err)
	d.close()
	paths, _ := filepath.Glob(filepath.Join(dir, pattern))
	return dir, paths[0]
}

// Neither may pass for a torn write: LevelDB would forget a table, and delete it.
func TestDamageToAManifestIsNoTornWrite(t *testing.T) {
	for name, change := range map[string]func([]byte) []byte{
		"a length": func(data []byte) []byte { data[5] ^= 1; return data },
		"cut":      func(data []byte) []byte { return data[:len(data)-3] },
	} {
		dir := t.TempDir()
		d, err := openDatabase(dir, false)
		must(t, err)
		d.put("key", []byte("flushed"))
		must(t, d.flush())
		d.put("filler", make([]byte, options.WriteBuffer))
		must(t, d.flush(), d.files.CompactRange(util.Range{Start: []byte("z")})) // waits for the table
		d.close()
		paths, _ := filepath.Glob(filepath.Join(dir, "MANIFEST-*"))
		data, err := os.ReadFile(paths[0])
		must(t, err, os.WriteFile(paths[0], change(data), 0o600))
		if _, err := openDatabase(dir, true); !errors.Is(err, errDamaged) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestAChangedLengthInAJournalIsNoTornWrite(t *testing.T) {
	dir := t.TempDir()
	d, err := openDatabase(dir, false)
	must(t, err)
	d.put("key", []byte("flushed"))
	must(t, d.flush())
	d.close()
	paths, _ := filepath.Glob(filepath.Join(dir, "*.log"))
	data, err := os.ReadFile(paths[0])
	data[5] ^= 1
	must(t, err, os.WriteFile(paths[0], data, 0o600))
	if _, err := openDatabaseWith(dir, true, strictOptions()); !errors.Is(err, errDamaged) {
		t.Error(err)
	}
}

func TestOnlyAStartBeginsAManifest(t *testing.T) {
	if size := options.GetMaxManifestFileSize(); size < 1<<60 {
		t.Errorf("LevelDB would lose a write when its manifest has %d bytes", size)
	}
}

func TestAFooterCannotAskForMemory(t *testing.T) {
	dir, path := withTable(t, 50_000, "*.ldb")
	table, err := os.ReadFile(path)
	must(t, err)
	var before, after runtime.MemStats
	for at := len(table) - 48; at < len(table)-36; at++ {
		table[at] ^= 0x80
		must(t, os.WriteFile(path, table, 0o600))
		table[at] ^= 0x80
		d, err := openDatabase(dir, true)
		must(t, err)
		runtime.ReadMemStats(&before)
		_, err = d.get(numbered(recordKey, 7))
		runtime.ReadMemStats(&after)
		if d.close(); after.TotalAlloc-before.TotalAlloc > 400<<20 || err != nil && !errors.Is(err, errDamaged) {
			t.Errorf("byte %d: %d MiB, %v", at, (after.TotalAlloc-before.TotalAlloc)>>20, err)
		}
	}
}

func TestAnUnreadablePageOfATable(t *testing.T) {
	const records = 5000
	dir, path := withTable(t, records, "*.ldb")
	info, err := os.Stat(path)
	must(t, err)
	for page := int64(4096); page < info.Size(); page += 4096 {
		if page > 8192 && page < info.Size()-8*4096 { // the last ones have the filter and the index
			continue
		}
		d, err := (&faultyDisk{badPage: page}).open(t, dir, *strictOptions()), error(nil)
		for i := uint64(0); i < records && err == nil; i++ {
			_, err = d.get(numbered(recordKey, i))
		}
		if d.close(); !errors.Is(err, errDamaged) || !strings.Contains(err.Error(), filepath.Base(path)) {
			t.Errorf("offset %d: %v", page, err)
		}
	}
	lenient := options
	lenient.Strict = opt.StrictBlockChecksum
	d := (&faultyDisk{badPage: 8192}).open(t, dir, lenient)
	defer d.close()
	if keys, err := d.keys(recordKey, "", records); err != nil || len(keys) < records-100 || len(keys) == records {
		t.Errorf("%d records are left: %v", len(keys), err)
	}
}

// Pruning waits for the sweep, so that goes ahead of a repair without room. The repair loses nothing by that.
func TestARepairOfValuesWaitsForRoom(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		fill, free := r.onDiskThatFills()
		register(3, r)
		r.pruneAll()
		r.grow(r.entry("later", "value"))
		rest()
		r.restart(func() { must(t, setValuesAside(r.config.Dir)); fill() })
		r.pruneAll()
		if first, height := r.config.Reader.First(), r.config.Store.Height(); first <= height || !exists(r.path(damagedValuesDir)) {
			t.Fatalf("block %d of %d is the first, and these are left: %v", first, height, damagedValues(r.config.Dir))
		}
		r.restart(func() { must(t, setValuesAside(r.config.Dir)) })
		rest()
		r.restart(free)
		rest()
		r.hasRegistered(3)
		r.shows("later", "value")
		if left := damagedValues(r.config.Dir); len(left) > 0 {
			t.Error("not deleted:", left)
		}
	})
}

// Without a manifest LevelDB has to find the tables anew, and drops their damaged blocks.
func TestWhatIsLeftOfATableWithoutAManifest(t *testing.T) {
	const records = 2000
	for name, versions := range map[string]int{"each key once": 1, "a key many times": 5} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			d, err := openDatabase(dir, false)
			must(t, err)
			for range versions {
				for i := range uint64(records) {
					d.put(numbered(recordKey, i), make([]byte, 130))
				}
				must(t, d.flush())
			}
			must(t, d.open()) // that turns the journal into a table
			d.close()
			tables, _ := filepath.Glob(filepath.Join(dir, "*.ldb"))
			data, err := os.ReadFile(tables[0])
			data[len(data)/2] ^= 1
			must(t, err, os.WriteFile(tables[0], data, 0o600), os.Remove(filepath.Join(dir, "CURRENT")))
			left := 0
			for _, err := range scanDamaged(dir, recordKey, "") {
				must(t, err)
				left++
			}
			if left < records-50 || left == records {
				t.Errorf("%d of %d records are left", left, records)
			}
		})
	}
}

// LevelDB creates a database in steps, and a kill or a full disk can end that after any of them.
func TestAnUnfinishedCreationIsNoDamage(t *testing.T) {
	source := t.TempDir()
	d, err := openDatabase(source, true)
	must(t, err)
	d.close()
	data, err := os.ReadFile(filepath.Join(source, "MANIFEST-000000"))
	must(t, err)
	first := string(data[:chunkHeader+int(data[4])]) // its first record
	for name, left := range map[string]map[string]string{
		"no file":            {},
		"an empty manifest":  {"MANIFEST-000000": ""},
		"a torn manifest":    {"MANIFEST-000000": first[:9]},
		"a manifest":         {"MANIFEST-000000": first},
		"an empty CURRENT.0": {"MANIFEST-000000": first, "CURRENT.0": ""},
		"only CURRENT.0":     {"CURRENT.0": ""},
		"a whole CURRENT.0":  {"MANIFEST-000000": first, "CURRENT.0": "MANIFEST-000000\n"},
		"a second attempt":   {"MANIFEST-000000": "", "CURRENT.0": "MANIFEST-000000\n"},
		"no journal":         {"MANIFEST-000000": first, "CURRENT": "MANIFEST-000000\n"},
		"an unnamed journal": {"MANIFEST-000000": first, "CURRENT": "MANIFEST-000000\n", "000001.log": ""},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for file, content := range left {
				must(t, os.WriteFile(filepath.Join(dir, file), []byte(content), 0o600))
			}
			d, err := openDatabaseWith(dir, true, strictOptions())
			must(t, err)
			defer d.close()
			d.put("key", []byte("flushed"))
			must(t, d.flush(), d.open())
			if value, err := d.get("key"); string(value) != "flushed" {
				t.Errorf("%q, %v", value, err)
			}
		})
	}
}

func TestALaterManifestAloneIsDamage(t *testing.T) {
	dir, manifest := withTable(t, 1, "MANIFEST-*")
	paths, _ := filepath.Glob(filepath.Join(dir, "*"))
	must(t, removeAll(slices.DeleteFunc(paths, func(path string) bool { return path == manifest })))
	if _, err := openDatabase(dir, true); !errors.Is(err, errDamaged) {
		t.Error(err)
	}
}
