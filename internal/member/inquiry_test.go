package member

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/member/home"
)

// Node 3 asks, in simulated time. Each peer tells one history, from some time on.
func TestInquiry(t *testing.T) {
	var first history
	for _, dir := range newHomes(t, 4) {
		first.holders = append(first.holders, load(t, dir))
	}
	first.Roster = first.holders[0].Roster
	second, forged := first.next(t, 30), first.next(t, 31)
	const trip, never = 4 * time.Millisecond, time.Hour
	type peer struct {
		tells  *history      // nil: it is frozen
		since  time.Duration // then its link ends; before that it is in the first era
		linked bool          // its link stays all the same
	}
	for name, c := range map[string]struct {
		peers [3]peer
		want  *history
		takes time.Duration
	}{
		"one is frozen":                    {[3]peer{{}, {tells: &second}, {tells: &second}}, &second, trip},
		"the others go on meanwhile":       {[3]peer{{}, {tells: &second, since: time.Second}, {tells: &second, since: time.Second}}, &second, time.Second + trip},
		"a single proof has to wait":       {[3]peer{{}, {tells: &second}, {tells: &first, since: never}}, &second, trip + askTimeout},
		"a link that has not ended yet":    {[3]peer{{tells: &forged}, {tells: &second, linked: true}, {tells: &first, since: never}}, nil, 2 * trip},
		"nobody has gone, and none is far": {[3]peer{{tells: &first}, {tells: &first, since: never}, {tells: &first, since: never}}, nil, trip},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				var changed pace.Broadcast
				defer time.AfterFunc(time.Second, changed.Signal).Stop()
				q := inquiry{quorum: first.Roster.Quorum(), self: 3, again: soon(), changed: changed.Next}
				q.check = func(i home.Introduction) (bool, bool) { return len(i.Links) > 0, follows(i, first.Roster) }
				q.peers = func() (missing bft.IDSet) {
					for id, p := range c.peers {
						if !p.linked && time.Since(began) >= p.since {
							missing.Add(bft.ID(id))
						}
					}
					return missing
				}
				q.ask = func(ctx context.Context, id bft.ID) ([]byte, error) {
					if c.peers[id].tells == nil {
						return nil, pace.Sleep(ctx, never)
					}
					return c.peers[id].tells.Encode(), pace.Sleep(ctx, trip)
				}
				got := q.run(t.Context()).era
				if (got == nil) != (c.want == nil) || got != nil && got.Roster.Hash() != c.want.Roster.Hash() {
					t.Errorf("it believes %v", got)
				}
				if took := time.Since(began); took != c.takes {
					t.Errorf("it takes %v, want %v", took, c.takes)
				}
			})
		})
	}
}

// However long its pauses have become, a lookout looks soon after a link has changed. Links that change all the time
// do not keep it busy.
func TestLookoutFollowsTheLinks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var changed pace.Broadcast
		var looks atomic.Int64
		o := lookout{pause: soon(), changed: changed.Next, look: func(context.Context) news { looks.Add(1); return news{} }}
		go o.run(t.Context())
		time.Sleep(time.Minute)
		before := looks.Load()
		for range 105 {
			changed.Signal()
			time.Sleep(firstLookPause / 10)
		}
		if got := looks.Load() - before; got < 9 || got > 10 {
			t.Errorf("%d looks in the time of 10 pauses", got)
		}
	})
}
