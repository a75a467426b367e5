package store

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"github.com/dgraph-io/badger/v4"

	"abad/internal/badgerdir"
	"abad/internal/system"
)

// unfinishedFile exists from before the store's first file is made until the store is
// complete and on disk. A store with this file was never used. So the next Open deletes
// whatever a crash has left, and makes a new store.
const unfinishedFile = "UNFINISHED"

// ownNames are the names of the store's files in its directory, except for the numbered
// ones.
var ownNames = []string{
	badger.ManifestFilename, "MANIFEST-REWRITE", badger.KeyRegistryFileName, badger.KeyRegistryRewriteFileName, discardFile, lockFile,
	markFile, endFile, redoFile, redoFile + ".new", filesDir,
}

// lockFile has the id of the process that uses the store. The lock itself is on the
// directory.
const lockFile = "LOCK"

// probeFile exists for a moment, to find out whether files can be made.
const probeFile = "PROBE"

// ownsFile reports whether a file in the directory belongs to the store. Others are left
// alone: a file system has a lost+found, for example.
func ownsFile(name string) bool {
	switch filepath.Ext(name) {
	case ".mem", ".vlog", ".sst":
		return true
	}
	return slices.Contains(ownNames, name)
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
		found = found || ownsFile(e.Name()) && e.Name() != lockFile
	}
	return found, err
}

// Free returns [ErrLocked] while a process uses the store in dir. This works only on
// Linux. On other systems only [Open] can tell.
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

// tryLock keeps others from writing while the files are checked.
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
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if ownsFile(e.Name()) {
			err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
		}
	}
	return true, err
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

// spareFiles is more than the number of files that badger opens in addition to the
// existing ones. Links and clients need some too.
const spareFiles = 32

// usable opens the store's files for writing, as badger will do, and creates a file in
// each of its directories. If the system refused this to badger, it would end the
// process, report damage, or try again for ever.
func usable(dir string) error {
	var opened []*os.File
	defer func() {
		for _, f := range opened {
			f.Close()
		}
	}()
	try := func(path string, flag int) error {
		f, err := os.OpenFile(path, flag, 0o600)
		if err == nil {
			opened = append(opened, f)
		}
		return err
	}
	last := func() error { // closes the last file already
		f := opened[len(opened)-1]
		opened = opened[:len(opened)-1]
		return f.Close()
	}
	for _, d := range []string{filepath.Join(dir, filesDir), dir} {
		probe := filepath.Join(d, probeFile)
		err := try(probe, os.O_RDWR|os.O_CREATE)
		if errors.Is(err, fs.ErrNotExist) {
			continue // a new store does not have this directory
		}
		if err == nil {
			err = errors.Join(last(), os.Remove(probe))
		}
		if err != nil {
			return err
		}
		entries, err := os.ReadDir(d)
		if err != nil {
			return err
		}
		for _, e := range entries {
			if e.IsDir() || d == dir && !ownsFile(e.Name()) {
				continue
			}
			if err := try(filepath.Join(d, e.Name()), os.O_RDWR); err != nil {
				return err
			}
			if d != dir { // badger does not open these, and the store reads one at a time
				if err := last(); err != nil {
					return err
				}
			}
		}
	}
	for range spareFiles {
		if err := try(dir, os.O_RDONLY); err != nil {
			return err
		}
	}
	return nil
}

// refusals are errors of the system that are not a sign of damage. One text can be the
// beginning of another, so the longer ones come first.
var refusals = []syscall.Errno{
	syscall.EACCES, syscall.EPERM, syscall.EROFS, syscall.ENOSPC, syscall.EDQUOT,
	syscall.ENFILE, syscall.EMFILE, syscall.ENOMEM, syscall.EIO,
}

// openError returns the real error if badger could not open the database. Badger keeps
// the texts of causes, but not their values. If the system has not refused anything,
// the store is damaged.
func openError(err error) error {
	if errors.Is(err, ErrDamaged) {
		return err
	}
	if refused := systemError(err); refused != nil {
		return refused
	}
	return damaged("badger's files", "%v", err)
}

// systemError returns an error of badger with the [syscall.Errno] that its text names, or nil.
func systemError(err error) error {
	for _, refusal := range refusals {
		if errors.Is(err, refusal) {
			return err
		}
		if strings.Contains(err.Error(), refusal.Error()) {
			return fmt.Errorf("%w: %w", refusal, err)
		}
	}
	return nil
}
