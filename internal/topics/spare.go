package topics

import (
	"crypto/rand"
	"errors"
	"os"
	"path/filepath"
)

// Pruning must work on a disk without a free byte, but no block goes before its current values are copied. A spare file holds
// the room for the first copies, and the blocks that are then pruned make room for the next.

const (
	// spareFile is within the directory of the store.
	spareFile = valuesDir + ".spare"
	// spareBytes has room for one step of the sweep, and the files of a new database.
	spareBytes = 2 * flushBytes
	// spareFrom is the height from which a log can be pruned.
	spareFrom = 512
)

// makeSpare writes the file unless it is whole. Its bytes are random, because a file system may compress.
func makeSpare(dir string) error {
	path := filepath.Join(dir, spareFile)
	if info, err := os.Stat(path); err == nil && info.Size() == spareBytes {
		return nil
	}
	data := make([]byte, spareBytes)
	rand.Read(data) // never fails
	if err := os.WriteFile(path, data, 0o600); err != nil {
		return errors.Join(err, dropSpare(dir))
	}
	return nil
}

func dropSpare(dir string) error { return os.RemoveAll(filepath.Join(dir, spareFile)) }
