package node

import (
	"runtime"
	"runtime/debug"
	"slices"
	"testing"
	"testing/synctest"
)

// inBubble is [synctest.Test] for real nodes. Under the race detector it takes one processor: the detector itself can
// crash when several run the timers of a bubble.
func inBubble(t *testing.T, test func(*testing.T)) {
	if info, ok := debug.ReadBuildInfo(); ok && slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) {
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	}
	synctest.Test(t, test)
}
