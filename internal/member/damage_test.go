package member

import (
	"context"
	"fmt"
	"log/slog"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/internal/node"
	"abad/store"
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

// A damaged store is deleted when its node is ready, unless it may be the only copy of some values.
func TestWhenADamagedStoreIsKept(t *testing.T) {
	for _, c := range []struct {
		keepsAll bool
		first    uint64
		kept     int
	}{{true, 1, 0}, {true, 600, 1}, {false, 600, 0}} {
		dir := t.TempDir()
		if _, err := store.SetAside(dir); err != nil {
			t.Fatal(err)
		}
		newReplacement(dir).finish(t.Context(), slog.New(slog.DiscardHandler), c.keepsAll, func(context.Context) (node.Status, error) {
			return node.Status{Status: api.Status{Ready: true, First: c.first}}, nil
		})
		if kept, _ := filepath.Glob(filepath.Join(dir, "damaged-*")); len(kept) != c.kept || store.Replacing(dir) {
			t.Errorf("%+v: %v are left", c, kept)
		}
	}
}
