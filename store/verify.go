package store

import (
	"errors"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/table"
)

// Verify checks badger's tables and their list, and the records that only this node has. Damage makes the store fail with [ErrDamaged]. Verify
// also drops the files from the system's cache, so that the next reads come from the disk. It calls rest after each step,
// and ends if that returns an error.
func (s *Store) Verify(rest func() error) error {
	in, err := s.calls.acquire(reads)
	if err != nil {
		return err
	}
	tables := s.db.Tables()
	err = errors.Join(s.redo.mendHead(), s.verifyManifest())
	if s.calls.release(in); err != nil {
		return err
	}
	_ = filepath.WalkDir(s.dir, func(path string, _ fs.DirEntry, _ error) error { dropFromCache(path); return nil })
	for _, t := range tables {
		if err := errors.Join(s.verifyTable(t.ID), rest()); err != nil {
			return err
		}
	}
	// In short steps, because the upkeep waits for readers.
	for from := []byte{metaKey}; from != nil; {
		if from, err = s.verifyRun(from); err == nil {
			err = rest()
		}
		if err != nil {
			return err
		}
	}
	for _, family := range []byte{journalKey, pendingKey} {
		err := s.scan([]byte{family}, []byte{family}, func(_ []byte, r record) error { return r.value(func([]byte) error { return nil }) })
		if err != nil {
			return err
		}
	}
	return nil
}

// verifyManifest finds damage that would keep the store from being opened again. Badger may be adding to the file.
func (s *Store) verifyManifest() error {
	err := inspectManifest(filepath.Join(s.dir, badger.ManifestFilename), 0)
	if err == nil {
		_, err = readManifest(s.dir)
	}
	if errors.Is(err, ErrDamaged) {
		return s.failure.setUnreadable(err)
	}
	return err
}

// verifyRun checks the run of meta records with this key, and returns where the next one begins, or nil.
func (s *Store) verifyRun(key []byte) (next []byte, err error) {
	in, err := s.calls.acquire(reads)
	if err != nil {
		return nil, err
	}
	defer s.calls.release(in)
	return s.visitRun(key, func(item *badger.Item) error {
		return record{store: s, item: item}.value(func([]byte) error { return nil })
	})
}

// verifyTable checks a table of the open database.
func (s *Store) verifyTable(id uint64) error {
	in, err := s.calls.acquire(reads)
	if err != nil {
		return err
	}
	defer s.calls.release(in)
	_, err = inspectTable(table.NewFilename(id, s.dir), true)
	if err == nil || !slices.ContainsFunc(s.db.Tables(), func(t badger.TableInfo) bool { return t.ID == id }) {
		return nil
	}
	if errors.Is(err, ErrDamaged) {
		return s.failure.setUnreadable(err)
	}
	return err
}

// verifyTables checks all tables of the open database.
func (s *Store) verifyTables() error {
	for _, t := range s.db.Tables() {
		if err := s.verifyTable(t.ID); err != nil {
			return err
		}
	}
	return nil
}

// blameTables is deferred around reads of badger, which panics if a table is damaged in some ways. Then the store fails. Any
// other panic goes on.
func (s *Store) blameTables(err *error) {
	if cause := recover(); cause != nil {
		if *err = s.verifyTables(); *err == nil {
			panic(cause)
		}
	}
}

func noRest() error { return nil }
