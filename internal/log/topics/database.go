package topics

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	"github.com/syndtr/goleveldb/leveldb"
	lderrors "github.com/syndtr/goleveldb/leveldb/errors"
	"github.com/syndtr/goleveldb/leveldb/filter"
	"github.com/syndtr/goleveldb/leveldb/opt"
	"github.com/syndtr/goleveldb/leveldb/util"

	"abad/internal/base/system"
)

var (
	// errDamaged says that the database must be built again.
	errDamaged   = errors.New("the index of topics is damaged")
	errClosed    = leveldb.ErrClosed
	errMissing   = fmt.Errorf("%w: a record is missing", errDamaged)
	errMalformed = fmt.Errorf("%w: a record does not fit its key", errDamaged)
)

// database is LevelDB behind a buffer of writes. It has no files before the first flush. Badger will not do here: the index
// must be on disk, and package store says why badger must not be.
type database struct {
	dir     string
	options *opt.Options

	mu     sync.RWMutex
	files  *leveldb.DB       // nil: there are none yet
	disk   *files            // beneath them
	full   error             // why they could not be opened for writing
	recent map[string][]byte // nil: deleted
	size   int               // of what was put into recent, in bytes
	closed bool
}

// options bound the memory and the open files, however much is stored.
var options = opt.Options{
	WriteBuffer: 8 * opt.MiB, BlockCacheCapacity: 32 * opt.MiB, OpenFilesCacheCapacity: 128,
	CompactionTableSize: 8 * opt.MiB, CompactionTotalSize: 16 * opt.MiB, DisableSeeksCompaction: true, DisableLargeBatchTransaction: true,
	Filter: filter.NewBloomFilter(10), Compression: opt.NoCompression, Strict: opt.DefaultStrict | opt.StrictManifest,
	MaxManifestFileSize: math.MaxInt64, // LevelDB loses a write when it begins a new one, except at a start
}

func openDatabase(dir string, exists bool) (*database, error) {
	return openDatabaseWith(dir, exists, &options)
}

func openDatabaseWith(dir string, exists bool, o *opt.Options) (d *database, err error) {
	d = &database{dir: dir, options: o, recent: map[string][]byte{}}
	if exists {
		err = d.open()
	}
	return d, err
}

// open falls back to reading only, because LevelDB needs room to start. The caller holds mu, or is alone.
func (d *database) open() (err error) {
	if d.files != nil {
		d.disk.close(d.files)
	}
	d.files, d.disk, err = openLevelDB(leveldb.Open, d.dir, d.options)
	if d.full, err = nil, classify(d.dir, err); !lacksRoom(err) {
		return err
	}
	readOnly := *d.options
	readOnly.ReadOnly = true
	if d.files, d.disk, _ = openLevelDB(leveldb.Open, d.dir, &readOnly); d.files == nil {
		return err
	}
	d.full = err
	return nil
}

func classify(dir string, err error) error {
	switch {
	case err == nil:
	case lderrors.IsCorrupted(err) || errors.Is(err, fs.ErrNotExist):
		return fmt.Errorf("%w: %s: %v", errDamaged, dir, err)
	case strings.Contains(err.Error(), syscall.ENOSPC.Error()), strings.Contains(err.Error(), syscall.EDQUOT.Error()): // LevelDB keeps only the text of some
		return fmt.Errorf("%w (%v)", errNoRoom, err)
	}
	return err
}

// lacksRoom is also true at a quota, which only a failed write shows.
func lacksRoom(err error) bool { return errors.Is(err, errNoRoom) || system.NoRoom(err) }

// find returns nil if there is no such key. Do not change the result.
func (d *database) find(key string) ([]byte, error) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	if d.closed {
		return nil, errClosed
	}
	if value, known := d.recent[key]; known || d.files == nil {
		return value, nil
	}
	value, err := d.files.Get([]byte(key), nil)
	if err == leveldb.ErrNotFound {
		value, err = nil, nil
	}
	return value, d.disk.check(err)
}

// get is find for a key that must be there.
func (d *database) get(key string) ([]byte, error) {
	value, err := d.find(key)
	if value == nil && err == nil {
		return nil, errMissing
	}
	return value, err
}

// put keeps the value, which must not be empty. nil deletes the key.
func (d *database) put(key string, value []byte) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.recent[key], d.size = value, d.size+len(key)+len(value)
}

// keys returns the first keys with a prefix that come after another one.
func (d *database) keys(prefix, after string, limit int) (keys []string, err error) {
	d.mu.RLock()
	defer d.mu.RUnlock()
	if d.closed {
		return nil, errClosed
	}
	if d.files != nil {
		it := d.files.NewIterator(util.BytesPrefix([]byte(prefix)), &opt.ReadOptions{DontFillCache: true})
		defer it.Release()
		for some := it.Seek([]byte(after + "\x00")); some && len(keys) < limit; some = it.Next() {
			if _, changed := d.recent[string(it.Key())]; !changed {
				keys = append(keys, string(it.Key()))
			}
		}
		err = d.disk.check(it.Error())
	}
	for key, value := range d.recent {
		if value != nil && key > after && strings.HasPrefix(key, prefix) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys[:min(len(keys), limit)], err
}

// scrub returns the damage of an unreadable page in any file.
func (d *database) scrub(ctx context.Context, pause time.Duration) error {
	d.mu.RLock()
	disk := d.disk
	if d.mu.RUnlock(); disk == nil {
		return nil
	}
	return disk.scrub(ctx, pause)
}

// flush makes all writes durable, or none. Only the goroutine that puts may call it.
func (d *database) flush() error {
	if err := d.openForWriting(); err != nil {
		return err
	}
	files := d.files
	writes := leveldb.MakeBatch(d.size + 8*len(d.recent))
	for _, key := range slices.Sorted(maps.Keys(d.recent)) { // LevelDB inserts these faster
		if value := d.recent[key]; value == nil {
			writes.Delete([]byte(key))
		} else {
			writes.Put([]byte(key), value)
		}
	}
	if err := d.disk.check(files.Write(writes, &opt.WriteOptions{Sync: true})); err != nil {
		return err
	}
	d.mu.Lock()
	d.recent, d.size = map[string][]byte{}, 0
	d.mu.Unlock()
	return classify(d.dir, system.SyncDir(d.dir)) // LevelDB does not sync the name of a new journal
}

func (d *database) openForWriting() error {
	if d.files != nil && d.full == nil {
		return nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	had := d.files != nil
	err := d.open()
	d.closed = d.closed || had && err != nil // or it would look empty
	return cmp.Or(err, d.full)
}

func (d *database) close() {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.closed = true; d.files != nil {
		d.disk.close(d.files)
	}
}
