//go:build linux || darwin

package system

import (
	"context"
	"errors"
	"os"
	"time"

	"golang.org/x/sys/unix"

	"abad/internal/base/pace"
)

// All these locks are exclusive, and end with the process at the latest.

// lockPause is how often [LockFile] tries. A call that waits could not be canceled.
const lockPause = 5 * time.Millisecond

func flock(f *os.File, how int) error { return unix.Flock(int(f.Fd()), how) }

// Lock waits until it has the lock of a directory.
func Lock(dir string) (unlock func() error, err error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	for {
		err := flock(f, unix.LOCK_EX)
		if err == nil {
			return f.Close, nil
		}
		if !errors.Is(err, unix.EINTR) {
			return nil, errors.Join(&os.PathError{Op: "lock", Path: dir, Err: err}, f.Close())
		}
	}
}

// LockFile waits until it has the lock of a file, or ctx ends. It makes the file if there is none.
func LockFile(ctx context.Context, name string) (unlock func() error, err error) {
	f, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	for {
		err := flock(f, unix.LOCK_EX|unix.LOCK_NB)
		if err == nil {
			return f.Close, nil
		}
		if errors.Is(err, unix.EWOULDBLOCK) || errors.Is(err, unix.EINTR) {
			err = pace.Sleep(ctx, lockPause)
		}
		if err != nil {
			return nil, errors.Join(err, f.Close())
		}
	}
}

// TryLock keeps a directory for this process. If another has it, the error is an [ErrLocked].
func TryLock(dir string) (unlock func() error, err error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	if err = flock(f, unix.LOCK_EX|unix.LOCK_NB); errors.Is(err, unix.EWOULDBLOCK) {
		return nil, errors.Join(&os.PathError{Op: "lock", Path: dir, Err: ErrLocked}, f.Close())
	}
	return f.Close, nil // some network file systems have no locks
}

// TryLockStrictly is [TryLock] for a database: a file system without locks gives [ErrLocked] too, and the directory is free as soon
// as unlock returns.
func TryLockStrictly(dir string) (unlock func() error, err error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	if flock(f, unix.LOCK_EX|unix.LOCK_NB) != nil {
		f.Close()
		return nil, ErrLocked
	}
	// Closing the file is not enough: a process that is being started has a copy of it for a moment.
	return func() error { return errors.Join(flock(f, unix.LOCK_UN), f.Close()) }, nil
}
