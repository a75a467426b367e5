package store

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"path/filepath"
	"strings"

	"abad/internal/base/system"
)

// Usage is the disk space that the store uses, in bytes.
type Usage struct {
	Tree   int64 // blocks, certificates, names, the archive of outcomes, and the indexes
	Recent int64 // the redo log, and the journal and other records that change
	Values int64 // batches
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
	dir := cmp.Or(s.options.reads, s.dir)
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		var info fs.FileInfo
		if err == nil {
			info, err = d.Info()
		}
		switch {
		case errors.Is(err, fs.ErrNotExist): // the file may have been removed
			return nil
		case err != nil:
			return err
		}
		size, kind, in := allocated(info), filepath.Ext(path), filepath.Base(filepath.Dir(path))
		switch {
		case kind == ".vlog", in == filesDir, in == valuesDir:
			u.Values += size
		case kind == ".sst", kind == ".seg", kind == ".idx":
			u.Tree += size
		case kind == ".mem", d.Name() == redoFile, strings.HasPrefix(d.Name(), recordsPrefix):
			u.Recent += size
		default:
			u.Other += size
		}
		return nil
	})
	if err != nil {
		return u, fmt.Errorf("size of the store: %w", err)
	}
	free, err := system.FreeSpace(dir)
	if err != nil {
		return u, fmt.Errorf("free space: %w", err)
	}
	if free != math.MaxUint64 {
		u.Free = free
	}
	if free, err = system.FreeInodes(dir); err != nil {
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
