// Package badgerdir prepares a directory of badger that a crash has left, and says how many inodes badger needs.
// Tests also use it to choose a small memtable.
package badgerdir

import (
	"errors"
	"os"
	"path/filepath"
)

// ErrLocked means that the database in a directory is open.
var ErrLocked = errors.New("it is in use by another process")

// EmptyLogs returns the paths of the write-ahead logs and value logs that have no bytes. Badger
// creates a log before it sets the size, and truncates a log before it deletes it. After a crash
// in between, it refuses the directory.
func EmptyLogs(dir string) (paths []string, err error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if ext := filepath.Ext(e.Name()); ext != ".mem" && ext != ".vlog" {
			continue
		}
		info, err := e.Info()
		if err != nil {
			return nil, err
		}
		if info.Size() == 0 {
			paths = append(paths, filepath.Join(dir, e.Name()))
		}
	}
	return paths, nil
}

// DropEmptyLogs deletes the [EmptyLogs]. The caller must hold the [Lock].
func DropEmptyLogs(dir string) error {
	paths, err := EmptyLogs(dir)
	for _, path := range paths {
		err = errors.Join(err, os.Remove(path))
	}
	return err
}
