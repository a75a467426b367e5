package pace

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"
	"time"
)

// hedged runs a hedge with turns of a second. answer returns whether a peer has what is wanted, on its nth request.
// The result has each request with its time, and the end.
func hedged(t *testing.T, peers, atOnce int, answer func(ctx context.Context, peer, nth int, progress func()) bool) (events string) {
	synctest.Test(t, func(t *testing.T) {
		began, requests := time.Now(), make(chan int, 1)
		counts := make([]int, peers)
		h := Hedge[int, bool]{
			AtOnce: atOnce,
			Pick: func(except []int, _ int) (int, bool) {
				for peer := range peers {
					if !slices.Contains(except, peer) {
						events += fmt.Sprintf("%d@%v ", peer, time.Since(began))
						counts[peer]++
						requests <- counts[peer]
						return peer, true
					}
				}
				return 0, false
			},
			Turn: func(int, int) (turn, longest time.Duration) { return time.Second, 5 * time.Second },
			Ask: func(ctx context.Context, peer int, progress func()) bool {
				return answer(ctx, peer, <-requests, progress)
			},
		}
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		for good := range h.Answers(ctx) {
			if good {
				events += "good "
				break
			}
		}
		events += time.Since(began).String()
	})
	return events
}

func TestHedge(t *testing.T) {
	takes := func(ctx context.Context, d time.Duration) bool { return Sleep(ctx, d) == nil }
	sends := func(ctx context.Context, steps int, progress func()) bool {
		for ; steps > 0 && takes(ctx, 700*time.Millisecond); steps-- {
			progress()
		}
		return steps == 0
	}
	for name, c := range map[string]struct {
		peers, atOnce int
		answer        func(ctx context.Context, peer, nth int, progress func()) bool
		want          string
	}{
		"nobody has it": {3, 0, func(context.Context, int, int, func()) bool { return false }, "0@0s 1@0s 2@0s 0s"},
		"a silent peer costs a turn": {3, 0, func(ctx context.Context, peer, _ int, _ func()) bool {
			return peer == 1 || takes(ctx, time.Hour)
		}, "0@0s 1@1s good 1s"},
		"progress keeps the turn": {3, 0, func(ctx context.Context, _, _ int, progress func()) bool {
			return sends(ctx, 4, progress)
		}, "0@0s good 2.8s"},
		"but not for ever": {3, 0, func(ctx context.Context, peer, _ int, progress func()) bool {
			return peer == 1 || sends(ctx, 1000, progress)
		}, "0@0s 1@5.9s good 5.9s"},
		"a peer that has failed is asked again beside a silent one": {2, 0, func(ctx context.Context, peer, nth int, _ func()) bool {
			return peer == 0 && takes(ctx, time.Hour) || nth == 3
		}, "0@0s 1@1s 1@2s 1@3s good 3s"},
		"silent peers make room": {4, 2, func(ctx context.Context, peer, _ int, _ func()) bool {
			return peer == 3 || takes(ctx, time.Hour)
		}, "0@0s 1@1s 2@2s 3@3s good 3s"},
		"a slow peer gets its time in the end": {3, 1, func(ctx context.Context, peer, _ int, _ func()) bool {
			return peer == 0 && takes(ctx, 1500*time.Millisecond) || takes(ctx, time.Hour)
		}, "0@0s 1@1s 2@2s 0@4s good 5.5s"},
	} {
		if got := hedged(t, c.peers, c.atOnce, c.answer); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}
