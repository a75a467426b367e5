package unseal

import (
	"context"
	"log/slog"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
)

// A follower asks one peer as long as that is quick. One that freezes, or becomes slower and slower, costs it a few
// times as long as a good answer takes.
func TestTurnsAreMeasured(t *testing.T) {
	s := newStock()
	run := []due{{1, s.names[len(s.names)-1]}}
	for _, trip := range []time.Duration{6 * time.Millisecond, 300 * time.Millisecond} {
		for how, slow := range map[string]func(before time.Duration) time.Duration{
			"frozen": func(time.Duration) time.Duration { return time.Hour },
			"slower": func(before time.Duration) time.Duration { return before * 3 / 2 },
		} {
			synctest.Test(t, func(t *testing.T) {
				var requests atomic.Int64
				takes := []time.Duration{trip, trip, trip}
				u := &Unsealer{conf: Config{
					Keys: logstore.Keys{Present: s.present}, Peers: []bft.ID{0, 1, 2}, Log: slog.New(slog.DiscardHandler),
					Ask: func(ctx context.Context, peer bft.ID, names []logstore.OpeningName) ([]Answer, error) {
						requests.Add(1)
						return []Answer{{Opening: s.openings[names[0]]}}, pace.Sleep(ctx, takes[peer])
					},
				}}
				for range 5 {
					requests.Store(0)
					u.gather(t.Context(), run)
				}
				if requests.Load() != 1 {
					t.Errorf("trips of %v: %d requests for a run", trip, requests.Load())
				}
				faulty := u.best
				for range 10 {
					takes[faulty] = slow(takes[faulty])
					began := time.Now()
					if u.gather(t.Context(), run); time.Since(began) > (turnTrips+1)*trip {
						t.Errorf("trips of %v, one peer %s: a run takes %v", trip, how, time.Since(began))
					}
				}
			})
		}
	}
}
