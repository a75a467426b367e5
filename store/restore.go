package store

import (
	"errors"
	"fmt"
	"io"
	"io/fs"

	"abad/internal/base/system"
)

// Restore makes a store in dir from a backup. It first checks that the backup is complete,
// and that [Open] with the same options will take the store. The amend functions can change
// the store before anybody else can open it. After a crash the store is unfinished, and the
// next Restore or [Open] replaces it. If dir already has a store, the error is an
// [fs.ErrExist]. If the backup is damaged, it is an [ErrBackup].
func Restore(dir string, o Options, backup io.ReadSeeker, amend ...func(*Store) error) error {
	if err := system.CheckNode(); err != nil {
		return err
	}
	if there, err := exists(dir); there || err != nil {
		return errors.Join(fmt.Errorf("restore into %q: it already contains a store: %w", dir, fs.ErrExist), err)
	}
	err := o.checkBackup(backup)
	if o.Convert != nil && errors.Is(err, errOldFormat) {
		return o.withDefaults().restoreOld(dir, backup, amend)
	}
	if err != nil {
		return err
	}
	return o.create(dir, append([]func(*Store) error{func(s *Store) error { return s.fill(backup) }}, amend...)...)
}

// create makes a store in dir, in these steps. Nobody can open it before the last one.
func (o Options) create(dir string, steps ...func(*Store) error) error {
	o.Identity = nil // a backup has it
	s, making, err := openStore(dir, o)
	if err != nil {
		return err
	}
	if !making { // another process has just made it
		return errors.Join(fmt.Errorf("restore into %q: it already contains a store: %w", dir, fs.ErrExist), s.Close())
	}
	for _, step := range steps {
		if err == nil {
			err = step(s)
		}
	}
	if err = errors.Join(err, s.Close(), s.Err()); err != nil {
		_, left := beginMaking(dir) // removes the files
		return fmt.Errorf("restore into %q: %w", dir, errors.Join(err, left))
	}
	return finishMaking(dir)
}
