package store

import (
	"errors"
	"iter"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"abad/internal/base/badgerdir"
)

// database is badger, as [records] uses it. It runs in memory: on disk it maps its files, so a quota or an unreadable page kills
// the process, and a changed byte can fail an assertion, which ends it too.
type database struct{ db *badger.DB }

const memTable = 8 << 20

// newDatabase returns one with some records, for the store in dir.
func newDatabase(dir string, records iter.Seq[record]) (database, error) {
	o := badger.DefaultOptions("").WithInMemory(true).WithLogger(nil)
	o.MemTableSize, o.NumCompactors = badgerdir.MemTableSize(dir, memTable), 2
	o.BaseTableSize, o.ValueThreshold = o.MemTableSize/4, 2*maxInline
	o.Compression, o.BlockCacheSize = options.None, 0 // blocks are read in place
	o.DetectConflicts = false                         // only one writes at a time
	o.MetricsEnabled = false                          // its counters are global to the process
	db, err := badger.Open(o)
	if err != nil {
		return database{}, err
	}
	d := database{db}
	if err := d.update(records); err != nil {
		return database{}, errors.Join(err, db.Close())
	}
	return d, nil
}

// get returns a record, or [ErrNotFound].
func (d database) get(key []byte) (r record, err error) {
	err = d.db.View(func(txn *badger.Txn) error {
		item, err := txn.Get(key)
		if errors.Is(err, badger.ErrKeyNotFound) {
			return ErrNotFound
		}
		if r.key = key; err == nil {
			r.value, err = item.ValueCopy(nil)
		}
		return err
	})
	return r, err
}

// list returns the records whose keys begin with a prefix, in order.
func (d database) list(prefix []byte) (all []record, err error) {
	err = d.db.View(func(txn *badger.Txn) error {
		it := txn.NewIterator(badger.IteratorOptions{Prefix: prefix})
		defer it.Close()
		for it.Rewind(); it.Valid(); it.Next() {
			value, err := it.Item().ValueCopy(nil)
			if err != nil {
				return err
			}
			all = append(all, record{it.Item().KeyCopy(nil), value})
		}
		return nil
	})
	return all, err
}

// update writes records. One without a value is removed.
func (d database) update(records iter.Seq[record]) (err error) {
	batch := d.db.NewWriteBatch()
	defer batch.Cancel()
	for r := range records {
		if r.value == nil {
			err = batch.Delete(r.key)
		} else {
			err = batch.Set(r.key, r.value)
		}
		if err != nil {
			return err
		}
	}
	return batch.Flush()
}

func (d database) close() {
	if d.db != nil {
		_ = d.db.Close() // nothing exists only here
	}
}

// isBadgers reports whether a file in the directory of a store is one of badger's, which earlier releases kept there.
func isBadgers(name string) bool {
	return slices.Contains([]string{".mem", ".vlog", ".sst"}, filepath.Ext(name)) || slices.Contains([]string{
		badger.ManifestFilename, "MANIFEST-REWRITE", badger.KeyRegistryFileName, badger.KeyRegistryRewriteFileName, "DISCARD",
	}, name)
}
