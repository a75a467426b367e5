//go:build linux || darwin

package home

import (
	"errors"
	"os"
	"syscall"
)

// lock waits until no other command changes the files in dir. The lock ends with the process. A node reads these
// files without it, since each is replaced at once.
func lock(dir string) (unlock func() error, err error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	for {
		err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX)
		if err == nil {
			return f.Close, nil
		}
		if !errors.Is(err, syscall.EINTR) {
			return nil, errors.Join(&os.PathError{Op: "lock", Path: dir, Err: err}, f.Close())
		}
	}
}
