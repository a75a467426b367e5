package pace

import (
	"context"
	"iter"
	"slices"
	"sync"
	"time"
)

// Hedge gets something that any of several peers can give, without waiting for a particular one (Dean and
// Barroso, The Tail at Scale, 2013). The next attempt begins when one has ended, or when the last one has had its turn.
type Hedge[A any] struct {
	Attempts int
	// AtOnce limits the attempts under way: the oldest one is cancelled for another. 0: no limit.
	AtOnce int
	// Begin is called for each attempt, on the goroutine that reads the answers. pending is the number of
	// attempts that are still under way.
	Begin func(pending int) Attempt[A]
}

// Attempt is one request of a [Hedge].
type Attempt[A any] struct {
	// Ask must return when ctx ends. It may report progress, from any goroutine.
	Ask func(ctx context.Context, progress func()) A
	// Turn is how long the next attempt waits. Progress of any attempt starts the turn again.
	Turn time.Duration
	// Longest is how long progress counts, so that a peer cannot keep its turn by sending slowly.
	Longest time.Duration
}

// Answers returns the answers as they come, until there are no more or ctx ends. Those of cancelled attempts are left
// out. When the loop ends, the remaining attempts are cancelled and waited for.
func (h Hedge[A]) Answers(ctx context.Context) iter.Seq[A] {
	type attempt struct {
		cancel context.CancelFunc
		answer A
	}
	return func(yield func(A) bool) {
		var asking sync.WaitGroup
		defer asking.Wait()
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		ended, progress := make(chan *attempt, h.Attempts), make(chan struct{}, 1)
		var pending []*attempt
		for left := h.Attempts; left > 0 || len(pending) > 0; {
			var turn time.Duration
			var until time.Time
			if left > 0 {
				if left--; h.AtOnce > 0 && len(pending) == h.AtOnce {
					pending[0].cancel()
					pending = pending[1:]
				}
				next := h.Begin(len(pending))
				turn, until = next.Turn, time.Now().Add(next.Longest)
				own, cancel := context.WithCancel(ctx)
				a := &attempt{cancel: cancel}
				pending = append(pending, a)
				asking.Go(func() {
					a.answer = next.Ask(own, func() { Wake(progress) })
					ended <- a
				})
			}
			var over <-chan time.Time
			if left > 0 {
				over = time.After(turn)
			}
			for waits := true; waits; {
				select {
				case <-ctx.Done():
					return
				case <-progress:
					if left > 0 && time.Now().Before(until) {
						over = time.After(turn)
					}
				case <-over:
					waits = false
				case a := <-ended:
					if i := slices.Index(pending, a); i >= 0 {
						pending, waits = slices.Delete(pending, i, i+1), false
						if ctx.Err() != nil || !yield(a.answer) {
							return
						}
					}
				}
			}
		}
	}
}
