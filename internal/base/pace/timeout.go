package pace

import (
	"context"
	"sync"
	"time"
)

// slowTrip is the longest round trip for which fixed timeouts are chosen.
const slowTrip = 600 * time.Millisecond

// Timeout is the time that a peer has for an answer. On a slow network it grows in proportion to the round trip, because
// a fixed time would be a bound on delays. It shrinks again with the round trip, which faulty peers may have inflated
// while correct ones were down.
type Timeout struct {
	began time.Time
	first time.Duration // also the longest pause between two checks
	trip  func() time.Duration
	end   context.CancelCauseFunc
	cause error

	mu      sync.Mutex
	allowed time.Duration
	timer   *time.Timer // nil: stopped
}

// WithTimeout is [context.WithTimeout] with a [Timeout]. If trip is nil, the time is fixed.
func WithTimeout(ctx context.Context, limit time.Duration, trip func() time.Duration) (context.Context, context.CancelFunc) {
	if trip == nil {
		return context.WithTimeout(ctx, limit)
	}
	ctx, t := NewTimeout(ctx, limit, trip, context.DeadlineExceeded)
	return ctx, t.Stop
}

// NewTimeout returns a context that ends with a cause when the time is over. The caller must call [Timeout.Stop].
func NewTimeout(ctx context.Context, limit time.Duration, trip func() time.Duration, cause error) (context.Context, *Timeout) {
	t := &Timeout{began: time.Now(), first: limit, allowed: limit, trip: trip, cause: cause}
	ctx, t.end = context.WithCancelCause(ctx)
	t.mu.Lock()
	defer t.mu.Unlock()
	t.timer = time.AfterFunc(limit, t.check)
	return ctx, t
}

// Extend adds to the time.
func (t *Timeout) Extend(by time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.allowed += by
}

// Stop ends the context.
func (t *Timeout) Stop() {
	t.end(nil)
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.timer != nil {
		t.timer.Stop()
		t.timer = nil
	}
}

func (t *Timeout) check() {
	factor := max(1, float64(t.trip())/float64(slowTrip))
	t.mu.Lock()
	defer t.mu.Unlock()
	switch left := time.Duration(min(float64(t.allowed)*factor-float64(time.Since(t.began)), float64(t.first))); {
	case t.timer == nil:
	case left > 0:
		t.timer.Reset(left)
	default:
		t.end(t.cause)
	}
}
