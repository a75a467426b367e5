//go:build linux || darwin

package badgerdir

import (
	"errors"
	"os"

	"golang.org/x/sys/unix"
)

// Lock takes badger's lock on dir, or returns [ErrLocked].
func Lock(dir string) (unlock func() error, err error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	if err := unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB); err != nil {
		f.Close()
		return nil, ErrLocked
	}
	// Closing the file is not enough: a process that is being started has a copy of it for a moment.
	return func() error { return errors.Join(unix.Flock(int(f.Fd()), unix.LOCK_UN), f.Close()) }, nil
}
