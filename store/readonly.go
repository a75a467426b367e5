package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// ErrReadOnly says that the store was opened with [Options].ReadOnly.
var ErrReadOnly = errors.New("the store is open for reading only")

// openReadOnly is [Open] with [Options].ReadOnly.
func openReadOnly(dir string, o Options) (*Store, error) {
	begun, err := halfway(dir)
	if begun {
		return o.openConverted(oldStoreDir(dir))
	}
	there := false
	if err == nil {
		there, err = exists(dir)
	}
	if err == nil && !there {
		err = fmt.Errorf("there is none: %w", fs.ErrNotExist)
	}
	if err == nil {
		err = checkFormat(dir)
	}
	if err == nil && isThere(dir, oldDir+movingSuffix) {
		err = errors.New("its conversion was interrupted: start the node, which completes it")
	}
	switch {
	case err != nil:
		return nil, fmt.Errorf("open store %q: %w", dir, err)
	case isOld(dir):
		return o.openConverted(dir)
	}
	s, _, err := openStore(dir, o)
	return s, err
}

// openConverted shows a store of an earlier format through a new one in a temporary directory.
func (o Options) openConverted(dir string) (s *Store, err error) {
	unlock, err := tryLock(dir)
	if err != nil {
		return nil, fmt.Errorf("open store %q: %w", dir, err)
	}
	scratch, err := os.MkdirTemp("", "abad-store-")
	if err != nil {
		return nil, errors.Join(err, unlock())
	}
	done := func() error { return errors.Join(os.RemoveAll(scratch), unlock()) }
	o.ReadOnly, o.unsynced, o.MinFree = false, true, 1
	shows, shown := o, filepath.Join(scratch, "data")
	if shows.reads = dir; isThere(dir, oldDir+stagedSuffix) {
		shows.reads = filepath.Join(dir, oldDir+stagedSuffix)
	}
	s, _, err = openStore(shown, shows)
	if o.Convert != nil && errors.Is(err, errOldFormat) {
		if err = o.withDefaults().copyOld(shown, dir, filepath.Join(scratch, "reading")); err == nil {
			s, _, err = openStore(shown, o)
		}
	}
	if err != nil {
		return nil, errors.Join(err, done())
	}
	own := s.unlock
	s.unlock, s.options.ReadOnly, s.options.reads = func() error { return errors.Join(own(), done()) }, true, dir
	return s, nil
}
