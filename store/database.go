package store

import (
	"bytes"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"log"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"abad/internal/badgerdir"
	"abad/internal/pace"
	"abad/internal/system"
)

// database is badger, as [records] uses it. Nothing exists only here, so any error means: make a new one.
//
// It never merges its tables. If a merge cannot create a table, badger deletes those that it was merging, and if a merge meets
// a changed byte, it panics in a goroutine of its own. For the same reason it gets no file that is not exactly as it was closed.
type database struct {
	db       *badger.DB
	dir      string // "": it is in memory
	failOnce sync.Once
	failed   chan struct{} // closed when badger has logged an error
	failure  error
}

const (
	memTable = 8 << 20
	// Badger writes through memory maps, where a full disk kills the process. With less room than this, it runs in memory.
	databaseBytes, databaseInodes = 4 * memTable, 16
	// spareTables is how many more tables there may be than the records need. Each orderly stop adds one, and each slows reads.
	spareTables = 8
)

var errLittleRoom = errors.New("the disk has little room for badger")

// closing has the directories with a database that waits for room to close.
var closing sync.Map

func checkDatabaseRoom(dir string) error {
	if free, err := system.FreeSpace(dir); err != nil || free < databaseBytes || system.CheckInodes(dir, databaseInodes) != nil {
		return errLittleRoom
	}
	return nil
}

// isBadgers reports whether a file in the directory of a store is badger's.
func isBadgers(name string) bool {
	return slices.Contains([]string{".mem", ".vlog", ".sst"}, filepath.Ext(name)) || slices.Contains([]string{
		badger.ManifestFilename, "MANIFEST-REWRITE", badger.KeyRegistryFileName, badger.KeyRegistryRewriteFileName, "DISCARD",
	}, name)
}

func databaseFiles(dir string) (paths []string, err error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if isBadgers(e.Name()) {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths, err
}

// sumOfDatabase returns a checksum of badger's files, which is not 0.
func sumOfDatabase(dir string) (uint64, error) {
	paths, err := databaseFiles(dir)
	if err != nil {
		return 0, err
	}
	sum := crc32.New(castagnoli)
	for _, path := range paths {
		f, err := os.Open(path)
		if err != nil {
			return 0, err
		}
		size, err := io.Copy(sum, f)
		if f.Close(); err != nil {
			return 0, err
		}
		fmt.Fprint(sum, filepath.Base(path), size)
	}
	return 1<<32 | uint64(sum.Sum32()), nil
}

// reopenDatabase returns nil unless badger's files have this checksum.
func reopenDatabase(dir string, sum uint64) (d *database, changed bool) {
	if now, err := sumOfDatabase(dir); err != nil || now != sum {
		return nil, sum != 0 && err == nil
	}
	d, _ = openDatabase(dir)
	return d, false
}

// newDatabase returns an empty one.
func newDatabase(dir string, inMemory bool) (*database, error) {
	if inMemory {
		return openDatabase("")
	}
	if _, is := closing.Load(dir); is {
		return nil, errLittleRoom
	}
	paths, err := databaseFiles(dir)
	for _, path := range paths {
		err = errors.Join(err, os.Remove(path))
	}
	if err != nil {
		return nil, err
	}
	return openDatabase(dir)
}

func openDatabase(dir string) (*database, error) {
	d := &database{dir: dir, failed: make(chan struct{})}
	if err := d.checkRoom(); err != nil {
		return nil, err
	}
	o := badger.DefaultOptions(dir)
	o.InMemory, o.Logger = dir == "", d
	o.BypassLockGuard = true // the store has the lock
	o.NumCompactors, o.NumLevelZeroTablesStall = 0, 1<<30
	o.MemTableSize, o.NumMemtables = badgerdir.MemTableSize(dir, memTable), 2
	o.BaseTableSize = o.MemTableSize / 4                      // it only sizes the buffer in which a table is built
	o.ValueThreshold, o.ValueLogFileSize = 2*maxInline, 1<<20 // the value log stays empty
	o.Compression, o.BlockCacheSize = options.None, 0         // blocks are read in place
	o.DetectConflicts = false                                 // only one writes at a time
	o.MetricsEnabled = false                                  // its counters are global to the process
	catchAssertions()
	err := survive(func() (err error) { d.db, err = badger.Open(o); return err })
	if err != nil {
		return nil, err
	}
	return d, nil
}

func (d *database) checkRoom() error {
	if d.dir == "" {
		return nil
	}
	return checkDatabaseRoom(d.dir)
}

// walk visits the records of a family in order, from a key on and up to another, or nil. They belong to visit.
func (d *database) walk(from, end []byte, visit func(record)) error {
	return survive(func() error {
		return d.db.View(func(txn *badger.Txn) error {
			it := txn.NewIterator(badger.IteratorOptions{Prefix: from[:1]})
			defer it.Close()
			for it.Seek(from); it.Valid() && (end == nil || bytes.Compare(it.Item().Key(), end) < 0); it.Next() {
				value, err := it.Item().ValueCopy(nil)
				if err != nil {
					return err
				}
				visit(record{it.Item().KeyCopy(nil), value})
			}
			return nil
		})
	})
}

// update writes what fill sets. A record without a value is removed.
func (d *database) update(fill func(set func(record) error) error) error {
	return survive(func() error {
		txn := d.db.NewTransaction(true)
		defer func() { txn.Discard() }()
		commit := func() error {
			if pace.Closed(d.failed) { // it tries for ever to write a table, and would let us wait
				return d.failure
			}
			if err := d.checkRoom(); err != nil {
				return err
			}
			return txn.Commit()
		}
		add := func(r record) error {
			if r.value == nil {
				return txn.Delete(r.key)
			}
			return txn.Set(r.key, r.value)
		}
		err := fill(func(r record) error {
			if err := add(r); !errors.Is(err, badger.ErrTxnTooBig) {
				return err
			}
			if err := commit(); err != nil {
				return err
			}
			txn = d.db.NewTransaction(true)
			return add(r)
		})
		if err != nil {
			return err
		}
		return commit()
	})
}

// close reports whether it has left complete files. Closing writes a table. If that cannot be done now, it goes on in the background.
func (d *database) close() (complete bool) {
	if d == nil {
		return false
	}
	if d.dir == "" {
		_ = survive(d.db.Close)
		return false
	}
	closing.Store(d.dir, true)
	ended, full := make(chan error, 1), d.checkRoom() != nil
	go func() {
		for errors.Is(d.checkRoom(), errLittleRoom) {
			if _, err := os.Stat(d.dir); err != nil {
				break
			}
			time.Sleep(time.Second)
		}
		err := survive(d.db.Close)
		closing.Delete(d.dir)
		ended <- err
	}()
	if full {
		return false
	}
	select {
	case err := <-ended:
		return err == nil && !pace.Closed(d.failed)
	case <-d.failed:
		return false
	}
}

// Errorf makes the database fail, because badger logs some failures of the disk and continues.
func (d *database) Errorf(format string, args ...any) {
	d.failOnce.Do(func() {
		d.failure = fmt.Errorf("badger: "+format, args...)
		close(d.failed)
	})
}

func (*database) Warningf(string, ...any) {}
func (*database) Infof(string, ...any)    {}
func (*database) Debugf(string, ...any)   {}

// survive calls a function that reads mapped files, which may be damaged or cut short, and turns its panic into an error.
func survive(read func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("badger's files are unreadable: %v", cause)
		}
	}()
	return read()
}

// catchAssertions turns badger's assertions into panics. A changed byte in the index of a table fails one, and it ends the
// process through [log.Fatalf]. The standard logger's writer is the only place before that.
func catchAssertions() {
	if _, is := log.Writer().(assertions); !is {
		log.SetOutput(assertions{log.Writer()})
	}
}

type assertions struct{ io.Writer }

func (a assertions) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte("Assert failed")) && bytes.Contains(debug.Stack(), []byte("badger/v4/y.AssertTrue")) {
		panic("an assertion has failed")
	}
	return a.Writer.Write(line)
}
