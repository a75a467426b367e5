package testnet

import (
	"context"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// Bubble is [synctest.Test] for real nodes. Under the race detector it takes one processor: the detector itself can
// crash when several run the timers of a bubble.
func Bubble(t *testing.T, test func(*testing.T)) {
	if hasRaceDetector() {
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	}
	synctest.Test(t, func(t *testing.T) {
		t.Cleanup(func() { time.Sleep(2 * time.Second) }) // a goroutine of LevelDB ends a second after it is closed
		test(t)
	})
}

func hasRaceDetector() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"})
}

// ScaledTimeout returns a timeout in real time for work with many signatures. The race detector makes these five times as slow.
func ScaledTimeout(usual time.Duration) time.Duration {
	if hasRaceDetector() {
		return 5 * usual
	}
	return usual
}

// InBubble reports whether the time is simulated. It begins in the year 2000.
func InBubble() bool { return time.Now().Before(began) }

var began = time.Now()

// patience ends a test that hangs. No test depends on it.
const patience = 2 * time.Minute

// Eventually waits until a condition holds, in real or simulated time. It fails the test if it never does.
func Eventually(t testing.TB, what string, holds func() bool) {
	t.Helper()
	if !Poll(patience, 5*time.Millisecond, holds) {
		t.Fatal("timed out waiting for: ", what)
	}
}

// Poll is [Eventually] for a caller that has a time limit of its own, and reports the failure itself.
func Poll(limit, pause time.Duration, holds func() bool) bool {
	for deadline := time.Now().Add(limit); !holds(); time.Sleep(pause) {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}

// Go calls run in a goroutine. stop cancels its context, waits for it, and fails the test if it returned an error. The end
// of the test calls stop too.
func Go(t testing.TB, run func(context.Context) error) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- run(ctx) }()
	stop = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(stop)
	return stop
}
