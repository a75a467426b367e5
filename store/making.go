package store

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"abad/internal/base/badgerdir"
	"abad/internal/base/system"
)

// unfinishedFile exists from before the store's first file is made until the store is
// complete and on disk. A store with this file was never used. So the next Open deletes
// whatever a crash has left, and makes a new store.
const unfinishedFile = "UNFINISHED"

// ownNames are the names of the store's files and directories, except for badger's and the numbered ones.
var ownNames = []string{
	headFile, redoFile, redoFile + ".new", filesDir, blocksDir, namesDir, valuesDir, notesDir, beaconsDir, hashesDir, restoringDir,
	archiveDir, archiveDir + copySuffix, suspectFile, spareDir,
	oldDir, oldDir + movingSuffix, oldDir + stagedSuffix, oldMarkFile, "CLOSED",
}

// ownsFile reports whether a file in the directory belongs to the store. Others are left
// alone: a file system has a lost+found, for example.
func ownsFile(name string) bool {
	return isBadgers(name) || strings.HasPrefix(name, recordsPrefix) || slices.Contains(ownNames, name)
}

// Exists reports whether dir has a complete store, even if it is damaged now, or one that [Open] is to convert.
func Exists(dir string) (bool, error) {
	there, err := exists(dir)
	if !there && err == nil {
		return halfway(dir)
	}
	return there, err
}

// exists reports whether dir has a complete store.
func exists(dir string) (bool, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	found := false
	for _, e := range entries {
		if e.Name() == unfinishedFile {
			return false, err
		}
		found = found || ownsFile(e.Name())
	}
	return found, err
}

// Free returns [ErrLocked] while a process uses the store in dir.
func Free(dir string) error {
	unlock, err := tryLock(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fmt.Errorf("open %q: %w", dir, err)
	}
	return unlock()
}

// tryLock keeps others out of a store.
func tryLock(dir string) (unlock func() error, err error) {
	unlock, err = badgerdir.Lock(dir)
	if errors.Is(err, badgerdir.ErrLocked) {
		err = fmt.Errorf("%w by another process", ErrLocked)
	}
	return unlock, err
}

// beginMaking marks an empty directory as an unfinished store. If a crash has left an
// unfinished store, it deletes its files. It reports whether the caller must finish
// the store.
func beginMaking(dir string) (making bool, err error) {
	there, err := exists(dir)
	if there || err != nil {
		return false, err
	}
	marker, err := os.OpenFile(filepath.Join(dir, unfinishedFile), os.O_CREATE|os.O_WRONLY, 0o600)
	if err == nil {
		err = errors.Join(marker.Close(), system.SyncDir(dir))
	}
	if err != nil {
		return false, err
	}
	return true, removeOwn(dir, "")
}

// removeOwn deletes the files of a store, except for one.
func removeOwn(dir, except string) error {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if ownsFile(e.Name()) && e.Name() != except {
			err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
		}
	}
	return err
}

// finishMaking marks a new store as complete.
func finishMaking(dir string) error {
	// First sync all names in the directory, and then the removal of this one.
	// Otherwise a power loss could bring it back, and the next Open would delete a
	// store in use.
	err := system.SyncDir(dir)
	if err == nil {
		err = os.Remove(filepath.Join(dir, unfinishedFile))
	}
	if err == nil {
		err = system.SyncDir(dir)
	}
	return err
}

// create makes the files of an empty store, which begins with a head.
func (s *Store) create(h head) error {
	var id [8]byte
	rand.Read(id[:]) // never fails
	h.ID, h.Version, h.Indexed.Height = binary.BigEndian.Uint64(id[:]), 1, h.Height
	for _, step := range []func() error{
		func() error { return writeFormat(s.dir, format) },
		func() error { return createRedo(s.dir) },
		func() error { return os.WriteFile(filepath.Join(s.dir, recordsName(0)), nil, 0o600) },
		func() error { return os.WriteFile(filepath.Join(s.dir, recordsName(0)+copySuffix), nil, 0o600) },
		func() error { return system.WriteAtomically(filepath.Join(s.dir, headFile), s.dir, h.pages(), 0o600) },
		func() error { return system.SyncDir(s.dir) },
	} {
		if err := step(); err != nil {
			return err
		}
	}
	return nil
}
