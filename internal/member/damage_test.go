package member

import (
	"context"
	"fmt"
	"log/slog"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// The follower is halted for as long as the disk of its tiles is full, and not only between two attempts.
func TestNoRoomForTiles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var room tileRoom
		var freed atomic.Bool
		run := room.await(slog.New(slog.DiscardHandler), func(ctx context.Context) error {
			if time.Sleep(time.Second); !freed.Load() {
				return fmt.Errorf("write: %w", syscall.ENOSPC)
			}
			<-ctx.Done()
			return nil
		})
		ended := make(chan error, 1)
		ctx, stop := context.WithCancel(t.Context())
		go func() { ended <- run(ctx) }()
		for range 60 {
			time.Sleep(time.Second)
			if synctest.Wait(); !room.full.Load() {
				t.Error("there seems to be room")
			}
		}
		freed.Store(true)
		if time.Sleep(3 * longestReopenPause); room.full.Load() {
			t.Error("it stays halted")
		}
		if stop(); <-ended != nil {
			t.Error("it ends with an error")
		}
	})
}
