package topics

import (
	"crypto/rand"
	"errors"
	"io"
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
	// spareStep is written at a time. The whole file at once would delay the next sync of the log.
	spareStep = 128 << 10
	// spareFrom is the height from which a log can be pruned.
	spareFrom = 512
)

// growSpare adds a step to the file, unless it is whole. Its bytes are random, because a file system may compress.
func growSpare(dir string) (whole bool, err error) {
	f, err := os.OpenFile(filepath.Join(dir, spareFile), os.O_WRONLY|os.O_CREATE, 0o600)
	if err != nil {
		return false, err
	}
	size, err := f.Seek(0, io.SeekEnd)
	if err == nil && size < spareBytes {
		_, err = io.CopyN(f, rand.Reader, spareStep)
	}
	return size >= spareBytes, errors.Join(err, f.Close())
}

func dropSpare(dir string) error { return os.RemoveAll(filepath.Join(dir, spareFile)) }
