//go:build linux || darwin

package app

import (
	"context"
	"errors"
	"os"
	"syscall"
	"time"

	"abad/internal/base/pace"
)

// lockFile waits until no other process has locked a file, which it makes if there is none. The
// lock ends with the process.
func lockFile(ctx context.Context, name string) (unlock func() error, err error) {
	f, err := os.OpenFile(name, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	for {
		err := syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
		if err == nil {
			return f.Close, nil
		}
		if errors.Is(err, syscall.EWOULDBLOCK) || errors.Is(err, syscall.EINTR) {
			err = pace.Sleep(ctx, 5*time.Millisecond)
		}
		if err != nil {
			return nil, errors.Join(err, f.Close())
		}
	}
}
