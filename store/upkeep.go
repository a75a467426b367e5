package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"path/filepath"
	"sync"
	"time"

	"github.com/dgraph-io/badger/v4"

	"abad/internal/pace"
	"abad/internal/system"
)

const (
	// upkeepInterval is how often to look for garbage. If there is none, this takes
	// microseconds.
	upkeepInterval = 10 * time.Second
	// upkeepBytes is the amount of payload after which the next upkeep comes early. It
	// limits the growth of the resident memory.
	upkeepBytes = 32 << 20
	// garbageRatio is the part of a value log file that must be garbage before badger
	// copies the rest to another file. With one half, the disk holds at most twice the
	// live data, and each byte is written at most twice.
	garbageRatio = 0.5
)

// Run does the upkeep of the store until ctx ends. It drops old versions, collects
// garbage in the value log, removes written value log files from the resident memory,
// and frees the disk space of dropped batches. It returns nil when ctx ends, or the
// error if the store fails.
func (s *Store) Run(ctx context.Context) error {
	tick := time.NewTicker(upkeepInterval)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-s.failure.broken:
			return s.failure.get()
		case <-tick.C:
		case <-s.upkeep:
		}
		s.maintain(ctx)
	}
}

// wrote counts payload, and requests an upkeep when there is enough of it.
func (s *Store) wrote(payload int) {
	if s.written.Add(int64(payload)) < upkeepBytes {
		return
	}
	s.written.Store(0)
	pace.Wake(s.upkeep)
}

func (s *Store) maintain(ctx context.Context) {
	in, err := s.calls.acquire(writes)
	if err != nil {
		return // the store is being closed
	}
	defer s.calls.release(in)
	if err := s.checkInPlace(); err != nil {
		s.failure.set(err)
		return
	}
	if version := s.durable.Load(); s.values.release(s) && s.outlastReaders() {
		s.db.SetDiscardTs(version)
	}
	if err := pageOut(s.dir); err != nil {
		s.options.Log.Warn("store: resident memory will grow", "err", err)
	}
	if err := s.reap(); err != nil {
		s.options.Log.Warn("store: cannot reclaim the space of dropped batches", "err", err)
	}
	for ctx.Err() == nil && s.collectGarbage() {
	}
}

// collectGarbage rewrites the value log file with the most garbage. It reports whether there
// was one.
func (s *Store) collectGarbage() bool {
	in, err := s.calls.acquire(writes)
	if err != nil {
		return false // the store is being closed
	}
	defer s.calls.release(in)
	ready, err := s.prepareCollection()
	if ready {
		s.values.hold(s.db)
		defer s.values.release(s)
		err = s.db.RunValueLogGC(garbageRatio)
		if err := s.cache.flushLogs(); err != nil { // the copies, before their originals are deleted
			s.failure.set(err)
		}
	}
	if err != nil && !errors.Is(err, badger.ErrNoRewrite) && !errors.Is(err, badger.ErrRejected) {
		s.options.Log.Warn("store: garbage collection failed", "err", err)
	}
	return ready && err == nil
}

// values keeps badger from deleting value log files that it has rewritten. A reader may
// have found a value there before, and reads it in a moment. Badger deletes no such file
// while there is an iterator.
type values struct {
	mu   sync.Mutex
	held *badger.Iterator // nil: none
}

func (v *values) hold(db *badger.DB) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.held == nil {
		o := badger.DefaultIteratorOptions
		o.PrefetchValues = false
		v.held = db.NewTransactionAt(0, false).NewIterator(o)
	}
}

// release lets badger delete the files, once those who read now have left. If they stay for
// long, it returns false, and the next upkeep tries again. Old versions must stay until
// then: the iterator also keeps write-ahead logs, and after a crash badger would read from
// them what was deleted since.
func (v *values) release(s *Store) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.held != nil && !s.outlastReaders() {
		return false
	}
	v.end()
	return true
}

// end deletes the files. Nobody may be reading what was found before.
func (v *values) end() {
	if v.held != nil {
		v.held.Close()
		v.held = nil
	}
}

// Usage is the disk space that the store uses, in bytes.
type Usage struct {
	Tree   int64 // the LSM tree: journal, blocks, certificates, places of batches
	Recent int64 // the redo log, memtables and their write-ahead logs
	Values int64 // batches: their files, and the value log
	Other  int64
	// Free is the free space of the file system; 0 if it is not known. If it is less
	// than MinFree, the store fails.
	Free, MinFree uint64
	// FreeInodes is the number of free inodes of the file system; 0 if it is not known.
	FreeInodes uint64
}

// Total returns the size of all files together.
func (u Usage) Total() int64 { return u.Tree + u.Recent + u.Values + u.Other }

// Usage measures the files.
func (s *Store) Usage() (Usage, error) {
	u := Usage{MinFree: s.options.MinFree}
	err := filepath.WalkDir(s.dir, func(path string, d fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = d.Info()
		}
		switch {
		case errors.Is(err, fs.ErrNotExist): // badger may have removed the file
			return nil
		case err != nil:
			return err
		}
		size, kind := allocated(info), filepath.Ext(path)
		switch {
		case kind == ".sst":
			u.Tree += size
		case kind == ".mem", filepath.Base(path) == redoFile:
			u.Recent += size
		case kind == ".vlog", filepath.Base(filepath.Dir(path)) == filesDir:
			u.Values += size
		default:
			u.Other += size
		}
		return nil
	})
	if err != nil {
		return u, fmt.Errorf("size of the store: %w", err)
	}
	free, err := system.FreeSpace(s.dir)
	if err != nil {
		return u, fmt.Errorf("free space: %w", err)
	}
	if free != math.MaxUint64 {
		u.Free = free
	}
	if free, err = system.FreeInodes(s.dir); err != nil {
		return u, fmt.Errorf("free inodes: %w", err)
	}
	if free != math.MaxUint64 {
		u.FreeInodes = free
	}
	return u, nil
}

// Size returns the disk space that the store uses, in bytes.
func (s *Store) Size() (int64, error) {
	u, err := s.Usage()
	return u.Total(), err
}

// Observer gets measured values. A prometheus.Histogram is an Observer.
type Observer interface{ Observe(value float64) }

// CommittedBytes returns the number of bytes in the batches that blocks have taken
// since the store was opened.
func (s *Store) CommittedBytes() uint64 { return s.taken.Load() }

// Transactions returns the number of writes since the store was made. Writes that
// shared a sync count once.
func (s *Store) Transactions() uint64 { return s.writes.Load() }
