package system

import (
	"errors"
	"io/fs"
	"os"
)

// ErrLocked is the error of [TryLock] and [TryLockStrictly].
var ErrLocked = errors.New("another process uses it")

// SyncDir makes the names in a directory durable.
func SyncDir(dir string) error {
	if OS == "windows" { // it refuses, and only clients write files there
		return nil
	}
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}

// WriteAtomically makes or replaces a file, by way of one in the directory scratch on the same file system. After a crash,
// the file is the old or the whole new one. It is durable once its directory is synced.
func WriteAtomically(path, scratch string, data []byte, mode fs.FileMode) error {
	f, err := os.CreateTemp(scratch, ".new-")
	if err != nil {
		return err
	}
	if _, err = f.Write(data); err == nil {
		err = errors.Join(f.Chmod(mode), f.Sync())
	}
	if err = errors.Join(err, f.Close()); err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		_ = os.Remove(f.Name()) // the first error says more
	}
	return err
}
