package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"syscall"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/system"
)

// A store of the first release has oldFormat. [Open] converts it if [Options].Convert says how:
//
//  1. The directory gets another name (see aside).
//  2. Convert copies what is in it to a new store, which takes its place.
//
// The old one stays. Until the new one is complete, the next Open begins step 2 again.

// oldFormat has the same files and the same families of keys as [badgerFormat]. What is in some of them is
// different, and so are the rules that made the blocks.
const oldFormat = 5

// errOldFormat is the [ErrVersion] for a store that [Options].Convert can convert.
var errOldFormat = fmt.Errorf("%w: the first release wrote it (format %d), and only abad start, reopen and restore convert it", ErrVersion, oldFormat)

// oldStoreDir returns where the old store stays.
func oldStoreDir(dir string) string { return fmt.Sprintf("%s.format%d", followLink(dir), oldFormat) }

// followLink follows a symbolic link, because the link leads to a disk with room for stores.
func followLink(dir string) string {
	to, err := os.Readlink(dir)
	switch {
	case err != nil:
		return filepath.Clean(dir)
	case filepath.IsAbs(to):
		return filepath.Clean(to)
	}
	return filepath.Join(filepath.Dir(dir), to)
}

// halfway reports whether a crash has interrupted step 2.
func halfway(dir string) (bool, error) {
	if there, err := exists(dir); there || err != nil || Replacing(dir) {
		return false, err
	}
	return exists(oldStoreDir(dir))
}

// convert makes a store in dir from the old one there, or from the one that an interrupted conversion has left.
func (o Options) convert(dir string) error {
	dir = followLink(dir)
	old := oldStoreDir(dir)
	if begun, err := halfway(dir); err != nil {
		return err
	} else if !begun {
		if _, err := os.Lstat(old); !errors.Is(err, fs.ErrNotExist) {
			return errors.Join(fmt.Errorf("both %s and %s are stores in format %d: move away the one that is not needed", dir, old, oldFormat), err)
		}
		if err := roomFor(dir, o.withDefaults().MinFree); err != nil {
			return err
		}
		err := moveDir(dir, old)
		if errors.Is(err, syscall.EBUSY) {
			return fmt.Errorf("%s is a mount point, so the new store cannot replace it: mount the disk elsewhere, and create a symbolic link to a directory on it: %w", dir, err)
		}
		if err != nil {
			return err
		}
	}
	o.Log.Info("converting the store of the first release; the original is kept", "old", old)
	unlock, err := tryLock(old)
	if err != nil {
		return err
	}
	return errors.Join(o.copyOld(dir, old, old+".reading"), unlock())
}

// copyOld makes a new store in dir from the old one in another directory, which it reads through a store in a third.
func (o Options) copyOld(dir, old, beside string) error {
	reads := o
	reads.format, reads.reads = oldFormat, old
	from, _, err := openStore(beside, reads) // it is never finished, so the next one begins anew
	if err == nil {
		if err = from.keepEarly(); err == nil {
			err = o.convertFrom(from, dir, nil)
		}
		err = errors.Join(err, from.Close())
	}
	return errors.Join(err, os.RemoveAll(beside))
}

func (o Options) convertFrom(from *Store, dir string, amend []func(*Store) error) error {
	return o.create(dir, append([]func(*Store) error{func(s *Store) error { return o.Convert(from, s) }}, amend...)...)
}

// roomFor checks that the file system has room for a copy of a store.
func roomFor(dir string, spare uint64) error {
	u, err := (&Store{disk: disk{dir: dir}}).Usage()
	if err != nil {
		return err
	}
	free, err := system.FreeSpace(dir)
	if need := uint64(u.Total()) + spare; err == nil && free != math.MaxUint64 && free < need {
		return fmt.Errorf("converting the store requires %d MiB, but only %d are free: %w", need>>20, free>>20, syscall.ENOSPC)
	}
	return err
}

func moveDir(from, to string) error {
	return errors.Join(os.Rename(from, to), system.SyncDir(filepath.Dir(to)))
}

// restoreOld restores a backup of the first release: first as it is, and then as a conversion of that.
func (o Options) restoreOld(dir string, backup io.ReadSeeker, amend []func(*Store) error) error {
	old := followLink(dir) + ".restoring"
	reads := o
	reads.format = oldFormat
	err := os.RemoveAll(old) // of an interrupted restore
	if err == nil {
		_, err = backup.Seek(0, io.SeekStart)
	}
	if err == nil {
		err = Restore(old, reads, backup)
	}
	var from *Store
	if err == nil {
		from, _, err = openStore(old, reads)
	}
	if err == nil {
		err = errors.Join(o.convertFrom(from, dir, amend), from.Close())
	}
	return errors.Join(err, os.RemoveAll(old))
}

// earlyFile has blocks that nodes of the first release had spoken of, but not made durable. After a kill they are
// the next ones. A record is a MAC, the size of its blocks (uint32), and the blocks. Older records can follow.
const earlyFile = "EARLY"

// keepEarly makes them durable, as that release does when it starts.
func (s *Store) keepEarly() error {
	data, err := os.ReadFile(filepath.Join(s.options.reads, earlyFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	const head = macLen + 4
	for err == nil && len(data) >= head {
		size := int(binary.BigEndian.Uint32(data[macLen:]))
		if size > len(data)-head {
			return nil
		}
		mac := s.old.Load().mac.Clone()
		mac.Reset()
		mac.WriteString("\xff\xff\xff\xff\xff\xff\xff\xff" + earlyFile)
		mac.Write(data[macLen : head+size])
		var blocks []struct {
			_      struct{} `cbor:",toarray"`
			Height uint64
			Record []byte
			IDs    []byte
			Taken  []bft.Hash
		}
		if !bytes.Equal(mac.Sum(nil)[:macLen], data[:macLen]) || codec.Unmarshal(data[head:head+size], &blocks) != nil {
			return nil
		}
		data = data[head+size:]
		for _, b := range blocks {
			if b.Height == s.Height()+1 && err == nil {
				err = s.Commit([]Block{{Height: b.Height, Record: b.Record, Names: b.IDs, Taken: b.Taken}}, nil)
			}
		}
	}
	return err
}
