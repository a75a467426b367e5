package member

import (
	"context"
	"errors"
	"fmt"
	"syscall"
	"testing"

	"abad/internal/member/home"
)

// A stop that meets a restart or a shortage is a clean one. One that meets a failure is not.
func TestStopDuringARestart(t *testing.T) {
	for why, want := range map[error]error{fmt.Errorf("%w: %w", ErrReopen, syscall.ENOSPC): nil, syscall.EDQUOT: nil, syscall.EIO: syscall.EIO} {
		ctx, stop := context.WithCancel(t.Context())
		settings := func() (home.Config, error) { return home.Config{}, nil }
		if err := reopening(ctx, t.TempDir(), Options{}, settings, func() error { stop(); return why }); !errors.Is(err, want) {
			t.Errorf("after %q: got %v, want %v", why, err, want)
		}
	}
}
