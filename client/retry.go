package client

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"

	"abad/internal/pace"
)

// The pause between attempts grows from minPause to maxPause. So the client soon
// notices a node that has restarted, and does not flood one that is down.
const (
	minPause = 50 * time.Millisecond
	maxPause = 2 * time.Second
)

// retry decides whether and when to repeat a request.
type retry struct {
	attempts int // from [Config]
	failed   int // number of attempts in a row without an answer
	backoff  pace.Backoff
}

func newRetry(attempts int) retry {
	return retry{attempts: attempts, backoff: pace.Backoff{Min: minPause, Max: maxPause}}
}

// reset forgets the failures.
func (r *retry) reset() {
	r.failed = 0
	r.backoff.Reset()
}

// again returns the pause before the next attempt. It returns false if there should not
// be one.
func (r *retry) again(err error) (pause time.Duration, ok bool) {
	pause = r.backoff.Next()
	var refused *Error
	switch {
	case errors.As(err, &refused):
		r.failed = 0
		return max(refused.RetryAfter, pause), refused.Passing()
	case errors.Is(err, ErrUnreachable):
		r.failed++
		return pause, r.attempts == 0 || r.failed < r.attempts
	}
	return 0, false
}

// sleepJittered waits for d plus a random part of up to a quarter. So many clients that were
// refused at the same time do not return at the same time.
func sleepJittered(ctx context.Context, d time.Duration) error {
	return pace.Sleep(ctx, d+rand.N(d/4+1))
}
