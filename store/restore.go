package store

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"strings"
	"time"

	"abad/internal/system"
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

// fill gives an empty store the records of a backup. Those are in any order, so it first makes an index of them.
func (s *Store) fill(backup io.ReadSeeker) error {
	b := backupSource{backup, s.hashes.scratch("restoring")}
	defer b.index.discard()
	h := *s.folded()
	err := eachBackup(backup, func(at int64, key, _ []byte) error {
		switch key[0] {
		case blockKey:
			h.Height = max(h.Height, number(key, 0))
		case certificateKey:
			h.Certified = max(h.Certified, number(key, 0))
		}
		b.index.add(key, uint64(at))
		return b.index.flushIfFull()
	})
	if err == nil {
		err = s.importOwn(b)
	}
	if err != nil {
		return err
	}
	next := *s.folded()
	next.Height, next.Certified, next.Indexed.Height = h.Height, h.Certified, h.Height
	if err := s.setHead(next); err != nil {
		return err
	}
	s.height.Store(h.Height)
	s.certified.Store(h.Certified)
	said := time.Now()
	for p := (progress{Height: h.Height, Done: s.headless.Load()}); p.Done < p.Height && err == nil; {
		if p, _, err = s.importBlocks(b, p); time.Since(said) > progressPause {
			said = time.Now()
			s.options.Log.Info("restoring the store", "blocks", p.Done, "of", p.Height)
		}
	}
	if err == nil {
		err = s.importRest(b)
	}
	return cmp.Or(err, s.bind(false))
}

// backupSource is a backup as a [source].
type backupSource struct {
	backup io.ReadSeeker
	index  *hashes // the offsets of the records
}

func (b backupSource) get(key []byte) ([]byte, error) {
	offsets, err := b.index.find(key)
	for _, at := range offsets {
		if _, err := b.backup.Seek(int64(at), io.SeekStart); err != nil {
			return nil, err
		}
		in := bufio.NewReaderSize(b.backup, 1<<10)
		if found, err := getBytes(in, nil, maxBackupKey); err != nil {
			return nil, err
		} else if bytes.Equal(found, key) {
			return getBytes(in, []byte{}, MaxRecord)
		}
	}
	return nil, cmp.Or(err, ErrNotFound)
}

func (b backupSource) each(families string, fn func(key []byte, value func() ([]byte, error)) error) error {
	return eachBackup(&resuming{b.backup, 0}, func(_ int64, key, value []byte) error {
		if strings.IndexByte(families, key[0]) < 0 {
			return nil
		}
		return fn(bytes.Clone(key), func() ([]byte, error) { return bytes.Clone(value), nil })
	})
}

func (backupSource) hasAllNames(uint64) bool { return false }

// resuming goes on reading where it was, although others seek in between.
type resuming struct {
	io.ReadSeeker
	at int64
}

func (r *resuming) Read(p []byte) (n int, err error) {
	if _, err = r.Seek(r.at, io.SeekStart); err == nil {
		n, err = r.ReadSeeker.Read(p)
	}
	r.at += int64(n)
	return n, err
}
