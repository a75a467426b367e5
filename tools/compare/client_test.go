package main

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

const ms, warmUp = time.Millisecond, usualWarmUp

// scripted is a service whose nodes behave as a test says, in simulated time.
type scripted func(ctx context.Context, node int) error

func (s scripted) put(ctx context.Context, node int, _ value) error { return s(ctx, node) }

func after(ctx context.Context, d time.Duration) error {
	sleep(ctx, d)
	return ctx.Err()
}

// simulate loads four nodes for 4 s after the warm-up.
func simulate(t *testing.T, rate int, s scripted) result {
	r := row{rate: rate, warmUp: warmUp, length: 4 * time.Second}
	ctx, stop := context.WithTimeout(t.Context(), warmUp+r.length+grace)
	defer stop()
	return summarize(r.load(ctx, newClient(s, 4, 100*ms), time.Now().Add(warmUp)), r.length)
}

func TestNodesTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var asked [4]atomic.Int32
		got := simulate(t, 200, func(ctx context.Context, node int) error {
			asked[node].Add(1)
			return after(ctx, 30*ms)
		})
		if got.p50 != 30 || got.p99 != 30 || got.answered != 100 || got.rate != 200 {
			t.Error(got)
		}
		for node := range asked {
			if n := asked[node].Load(); n != 250 {
				t.Errorf("node %d got %d of 1,000 values", node, n)
			}
		}
	})
}

func TestClosedLoop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		got := simulate(t, 0, func(ctx context.Context, _ int) error { return after(ctx, 80*ms) })
		if got.p50 != 80 || got.rate != 12500 || got.pause != 80 {
			t.Error(got)
		}
	})
}

// A node loses what it is given for two seconds, or refuses it. The client finds out, avoids it, and uses it again.
func TestClientMovesOnAndComesBack(t *testing.T) {
	for name, want := range map[string]struct {
		late  int
		worst float64
	}{"silent": {5, 101}, "refusing": {1, 11}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				began := time.Now().Add(warmUp)
				var afterwards atomic.Int32
				got := simulate(t, 200, func(ctx context.Context, node int) error {
					switch now := time.Since(began); {
					case node != 2 || now < 0:
					case now >= 3*time.Second:
						afterwards.Add(1)
					case now >= 2*time.Second:
					case name == "silent":
						return after(ctx, time.Hour)
					default:
						return errors.New("refused")
					}
					return after(ctx, ms)
				})
				late, worst := 0, 0.0
				for _, s := range got.samples {
					if worst = max(worst, s.latency()); s.latency() > 1 {
						late++
					}
				}
				if late != want.late || worst != want.worst || afterwards.Load() != 50 {
					t.Errorf("%d values were late, by up to %v ms; the node got %d in the last second", late, worst, afterwards.Load())
				}
			})
		})
	}
}

// Values go on being due while no node answers, and their copies stay few.
func TestStallIsChargedToAllValues(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now().Add(warmUp)
		var requests atomic.Int32
		got := simulate(t, 200, func(ctx context.Context, _ int) error {
			requests.Add(1)
			if now := time.Since(began); now >= 0 && now < 3*time.Second {
				return after(ctx, 3*time.Second-now)
			}
			return nil
		})
		if got.p50 != 1000 || got.pause != 3000 || got.answered != 100 {
			t.Error(got)
		}
		if n := requests.Load(); n > 4000 {
			t.Errorf("%d requests for 1,000 values", n)
		}
	})
}

func TestValuesWithoutAnswerCount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now().Add(warmUp)
		got := simulate(t, 200, func(ctx context.Context, _ int) error {
			if time.Since(began) >= time.Second {
				return after(ctx, time.Hour)
			}
			return nil
		})
		if got.answered != 25 || got.p50 != 4000 || got.pause != 6000 {
			t.Error(got)
		}
	})
}

func TestWaitingForTheScheduleIsNoPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if got := simulate(t, 10, func(ctx context.Context, _ int) error { return after(ctx, 7*ms) }); got.pause != 7 {
			t.Error(got)
		}
	})
}

// elected is a service in which node 1 leads from a given time on.
type elected struct {
	scripted
	at time.Time
}

func (e elected) leads(_ context.Context, node int) bool {
	return node == 1 && !time.Now().Before(e.at)
}

func (elected) handOver(context.Context, int, int) error { return errors.New("refused") }

func TestVictim(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if node, ok := victim(t.Context(), scripted(nil), 4, 3); node != 0 || !ok {
			t.Errorf("without leaders, after node 3: %d, %v", node, ok)
		}
		e := elected{at: time.Now().Add(time.Second)}
		if node, ok := victim(t.Context(), e, 3, 2); node != 1 || !ok || time.Now().Before(e.at) {
			t.Errorf("after an election: %d, %v", node, ok)
		}
		ctx, stop := context.WithTimeout(t.Context(), time.Second)
		defer stop()
		if node, ok := victim(ctx, e, 3, 1); ok {
			t.Errorf("node %d was chosen while only the frozen node thinks that it leads", node)
		}
	})
}
