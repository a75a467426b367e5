package net

import (
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/internal/netem"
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

// A link whose watcher waits for room in the inbox is up all the same.
func TestAFullInboxIsNoPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, routes := startOnRoutes(t, netem.Uniform(2, time.Millisecond), wide, func(conf *Config) { conf.Limits.InboxFrames = 1 })
		for _, limit := range []int64{wide, cut} { // the first frame fills the inbox, and then the peer is silent
			routes[1].limit.Store(limit)
			for _, node := range c.nodes {
				node.Send(Outgoing{Epoch: 1, To: bft.Everyone, Msg: []byte("vote")})
			}
			time.Sleep(4 * time.Second)
		}
		if s := c.nodes[0].Stats().Peers[1]; !s.Up {
			t.Errorf("%+v", s)
		}
	})
}
