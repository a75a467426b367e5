package app

import (
	"slices"
	"sync"
	"sync/atomic"

	"github.com/dgraph-io/badger/v4"
)

// A merge of badger that cannot write a table counts as done, and deletes its inputs. What causes that, such as a lack of
// inodes, strikes the records and the checksums alike, and then they agree that a key is gone. So one merge runs at a time, and
// its tables are checked before the next begins. Until then the other database is whole, and a read shows the loss.

// Badger tells of a merge only in its log, from the goroutines that do it. The first argument is the compactor.
const (
	logTableBuilt  = "[%d] LOG Compact. Added %d keys. Skipped %d keys. Iteration took: %v" // before the table is written
	logMergeDone   = "[Compactor: %d] Compaction for level: %d DONE"
	logMergeFailed = "[Compactor: %d] LOG Compact FAILED with error: %+v: %+v" // the inputs stay
)

const lostTable = "a merge has lost a table (check the disk's free space and inodes, and the limit of open files)"

// mergeWatch is the log of one of the two databases.
type mergeWatch struct {
	badgerLog
	of     *database
	db     atomic.Pointer[badger.DB] // nil while it opens: the audit follows
	merges sync.Map                  // by compactor
}

type merge struct {
	begin  sync.Once
	newest uint64 // the highest id of a table before it

	mu    sync.Mutex
	built []uint64 // the number of keys in each table
}

func (d *database) openWatched(dir string, log badgerLog) (*badger.DB, error) {
	w := &mergeWatch{badgerLog: log, of: d}
	db, err := openBadger(dir, w)
	w.db.Store(db)
	return db, err
}

func (w *mergeWatch) Debugf(format string, args ...any) {
	switch format {
	case logTableBuilt:
		w.expect(args[0], args[1].(uint64))
	case logMergeDone:
		if m, ok := w.merges.LoadAndDelete(args[0]); ok {
			w.check(m.(*merge))
			w.of.merging.Unlock()
		}
	}
}

func (w *mergeWatch) Warningf(format string, args ...any) {
	w.badgerLog.Warningf(format, args...)
	if format != logMergeFailed {
		return
	}
	if _, ok := w.merges.LoadAndDelete(args[0]); ok {
		w.of.merging.Unlock()
	}
}

// expect notes a table that a merge is about to write. The first one waits for the merge's turn.
func (w *mergeWatch) expect(compactor any, keys uint64) {
	db := w.db.Load()
	if db == nil {
		return
	}
	entry, _ := w.merges.LoadOrStore(compactor, new(merge))
	m := entry.(*merge)
	m.begin.Do(func() {
		w.of.merging.Lock()
		for _, t := range db.Tables() {
			m.newest = max(m.newest, t.ID)
		}
	})
	m.mu.Lock()
	defer m.mu.Unlock()
	if keys > 0 {
		m.built = append(m.built, keys)
	}
}

// check ends the host unless the database has each table that a merge has built.
func (w *mergeWatch) check(m *merge) {
	for _, t := range w.db.Load().Tables() {
		if i := slices.Index(m.built, uint64(t.KeyCount)); i >= 0 && t.ID > m.newest {
			m.built = slices.Delete(m.built, i, i+1)
		}
	}
	if len(m.built) > 0 {
		w.of.tableLost.Store(true)
		_ = w.of.damaged(lostTable) // each read returns it
	}
}
