package net

import (
	"testing"
	"time"
)

// After a pause, a link is in doubt from the first moment until a new packet has come.
func TestPause(t *testing.T) {
	now := time.Now()
	p := newPause(now, time.Second)
	for i, c := range []struct {
		ms            time.Duration
		received      uint64
		before, after bool // the look
	}{
		{500, 1, false, false},
		{1999, 1, false, false},
		{2000, 5, true, true},
		{1, 9, true, true}, // these were in the socket
		{500, 9, true, true},
		{500, 10, true, false},
		{500, 10, false, false},
	} {
		now = now.Add(c.ms * time.Millisecond)
		before := p.doubtful(now)
		if p.look(now, c.received); before != c.before || p.doubtful(now) != c.after {
			t.Errorf("look %d: in doubt before: %v, and after: %v", i, before, p.doubtful(now))
		}
	}
}
