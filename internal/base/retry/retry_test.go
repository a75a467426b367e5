package retry

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

const ms = time.Millisecond

// links has two peers.
type links struct {
	trip    time.Duration
	away    [2]atomic.Bool
	changed pace.Broadcast
}

func (l *links) Trip() time.Duration           { return l.trip }
func (l *links) Answers(peer bft.ID) bool      { return !l.away[peer].Load() }
func (l *links) LinksChanged() <-chan struct{} { return l.changed.Next() }

// set changes a link after some time.
func (l *links) set(after time.Duration, peer bft.ID, away bool) {
	time.AfterFunc(after, func() { l.away[peer].Store(away); l.changed.Signal() })
}

func TestAsk(t *testing.T) {
	inVain := func(int) Result { return InVain }
	for _, c := range []struct {
		name  string
		trip  time.Duration
		links func(*links)
		ask   func(number int) Result
		want  []time.Duration // in ms: when peer 0 is asked
	}{
		{"a peer that refuses at once", 100 * ms, nil, inVain, []time.Duration{0, 200, 600, 1400, 2400, 3400}},
		{"the same on a fast network", 0, nil, inVain, []time.Duration{0, 10, 30, 70}},
		{"the same on a very slow one", 3 * time.Second, nil, inVain, []time.Duration{0, 6000, 12000}},
		{"a peer that holds requests", 100 * ms, nil, func(int) Result { time.Sleep(Hold); return InVain }, []time.Duration{0, 1000, 2000, 3000, 4000, 5000}},
		{"progress", 100 * ms, nil, func(n int) Result { return []Result{InVain, InVain, Progress, InVain}[n] }, []time.Duration{0, 200, 600, 600, 800}},
		{"a peer that comes back", 100 * ms, func(l *links) { l.set(700*ms, 0, true); l.set(750*ms, 0, false) }, inVain, []time.Duration{0, 200, 600, 750, 950}},
		{"another one that does", 100 * ms, func(l *links) { l.set(700*ms, 1, true); l.set(750*ms, 1, false) }, inVain, []time.Duration{0, 200, 600, 1400}},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l, began := &links{trip: c.trip}, time.Now()
				if c.links != nil {
					c.links(l)
				}
				var asked []time.Duration
				Ask(t.Context(), l, 0, func() Result {
					if asked = append(asked, time.Since(began)/ms); len(asked) == len(c.want) {
						return Done
					}
					return c.ask(len(asked) - 1)
				})
				if !slices.Equal(asked, c.want) {
					t.Errorf("asked at %d ms, want %d", asked, c.want)
				}
			})
		})
	}
}

func TestAskEndsWithItsContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), 25*ms)
		defer cancel()
		began := time.Now()
		Ask(ctx, new(links), 0, func() Result { return InVain })
		if took := time.Since(began); took != 25*ms {
			t.Error(took)
		}
	})
}
