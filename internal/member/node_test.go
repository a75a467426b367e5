package member

import (
	"testing"
	"time"
)

// The log says when a node is ready, and why not. It says nothing of a moment, and repeats itself
// ever less.
func TestReadiness(t *testing.T) {
	start := time.Unix(0, 0)
	r := readiness{since: start, wait: longUnready}
	for _, step := range []struct {
		at    int // seconds
		ready bool
		want  line
	}{
		{0, false, noNews}, {2, false, noNews}, {3, false, notYetReady}, {5, false, noNews}, {6, false, notYetReady}, {11, false, noNews},
		{12, false, notYetReady}, {13, true, becameReady}, {14, true, noNews},
		{15, false, noNews}, {16, true, noNews}, {18, false, noNews}, {19, false, noLongerReady}, {20, false, noNews}, {21, true, becameReady},
	} {
		if got := r.next(step.ready, start.Add(time.Duration(step.at)*time.Second)); got != step.want {
			t.Errorf("at %d s: %v, not %v", step.at, got, step.want)
		}
	}
}
