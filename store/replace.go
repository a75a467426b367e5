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

	"abad/internal/base/system"
)

// replacedPrefix begins the name of a directory with a store that was set aside. It is within the store's, which may be a mount point.
const replacedPrefix = "replaced-"

// SetAside moves the files of a damaged store into a directory of their own, so that the next [Open] makes an empty store. It
// returns that directory, or "" if it has deleted them, because the disk has no room for both stores.
func SetAside(dir string) (aside string, err error) {
	unlock, err := tryLock(dir)
	if err != nil {
		return "", err
	}
	defer func() { err = errors.Join(err, unlock()) }()
	full := !RoomToSetAside(dir)
	entries, err := os.ReadDir(dir)
	if err != nil {
		return "", err
	}
	if aside, err = os.MkdirTemp(dir, replacedPrefix); err != nil {
		return "", err
	}
	// The head goes first, or the manifest of an earlier format, and the redo log last. So what a crash leaves is damaged, and not an older store.
	names := []string{oldDir + movingSuffix, oldDir + stagedSuffix, headFile, badger.ManifestFilename}
	for _, e := range entries {
		if name := e.Name(); name != redoFile && ownsFile(name) {
			names = append(names, name)
		}
	}
	for _, name := range slices.Concat(names, []string{redoFile}) {
		if err := os.Rename(filepath.Join(dir, name), filepath.Join(aside, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return "", fmt.Errorf("set the store aside: %w", err)
		}
		if err := system.SyncDir(dir); err != nil {
			return "", err
		}
	}
	if full {
		return "", errors.Join(os.RemoveAll(aside), os.Mkdir(aside, 0o700))
	}
	return aside, nil
}

// RoomToSetAside reports whether the disk has room for a second store, so that [SetAside] keeps the files.
func RoomToSetAside(dir string) bool {
	return !errors.Is(roomFor(dir, Options{}.withDefaults().MinFree), syscall.ENOSPC)
}

func setAside(dir string) (paths []string) {
	entries, _ := os.ReadDir(dir) // Open says what is wrong
	for _, e := range entries {
		if e.IsDir() && strings.HasPrefix(e.Name(), replacedPrefix) {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths
}

// Replacing reports whether [SetAside] was called, and [DropSetAside] not yet.
func Replacing(dir string) bool { return len(setAside(dir)) > 0 }

// DropSetAside deletes what [SetAside] has kept.
func DropSetAside(dir string) (err error) {
	for _, path := range setAside(dir) {
		err = errors.Join(err, os.RemoveAll(path))
	}
	return err
}

// KeepSetAside leaves what [SetAside] has kept to the operator, in directories named damaged-*.
func KeepSetAside(dir string) (err error) {
	for _, path := range setAside(dir) {
		err = errors.Join(err, os.Rename(path, filepath.Join(dir, "damaged-"+strings.TrimPrefix(filepath.Base(path), replacedPrefix))))
	}
	return err
}
