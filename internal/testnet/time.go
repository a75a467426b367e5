package testnet

import (
	"runtime"
	"runtime/debug"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// Bubble is [synctest.Test] for real nodes. Under the race detector it takes one processor: the detector itself can
// crash when several run the timers of a bubble.
func Bubble(t *testing.T, test func(*testing.T)) {
	if info, ok := debug.ReadBuildInfo(); ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	}
	synctest.Test(t, test)
}

// patience ends a test that hangs. No test depends on it.
const patience = 2 * time.Minute

// Eventually waits until a condition holds, in real or simulated time. It fails the test if it never does.
func Eventually(t testing.TB, what string, holds func() bool) {
	t.Helper()
	for deadline := time.Now().Add(patience); !holds(); time.Sleep(5 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("timed out waiting for: ", what)
		}
	}
}
