package store

import (
	"bufio"
	"bytes"
	"cmp"
	"fmt"
	"io"
	"strings"
	"time"
)

// fill gives an empty store the records of a backup. Those are in any order, so it first makes an index of them.
func (s *Store) fill(backup io.ReadSeeker) error {
	b := backupSource{backup, s.hashes.scratch(restoringDir)}
	defer b.index.discard()
	h, blocks := *s.folded(), uint64(0)
	err := eachBackup(backup, func(at int64, key, _ []byte) error {
		switch key[0] {
		case blockKey:
			h.Height, blocks = max(h.Height, number(key, 0)), blocks+1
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
	// The store that it is from may have lacked a few blocks until their repair.
	gone := freed{Values: s.pruned.Load(), Names: s.nameless.Load(), Blocks: s.headless.Load()}
	_, valid := s.skipped().size(h.Height)
	missing, _ := gaps(s.Gaps()).size(h.Height)
	if !valid || max(h.Certified, gone.Values, gone.Names) > h.Height || gone.Blocks > min(gone.Values, gone.Names) || (h.Height-gone.Blocks-missing)/2 > blocks || h.Height >= maxHeight {
		return fmt.Errorf("%w: it has %d blocks, and heights that do not fit these", ErrBackup, blocks)
	}
	s.freed.Store(&gone)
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
	if err == nil { // only an edited backup has these, and nobody would verify them
		err = s.dropKept(nil, beaconKey)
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
