package doctor

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"
)

// unnamedFile returns a file on the disk of a directory, which leaves the directory as it is (O_TMPFILE in open(2)).
func unnamedFile(dir string) (*os.File, error) {
	f, err := os.OpenFile(dir, os.O_WRONLY|unix.O_TMPFILE, 0o600)
	if errors.Is(err, unix.EISDIR) { // from a kernel that lacks the flag
		err = errors.ErrUnsupported
	}
	return f, err
}
