package pace

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestTimeoutFollowsTheRoundTrip(t *testing.T) {
	const limit = 5 * time.Second
	for name, c := range map[string]struct {
		trip, until time.Duration // after that, the network is fast
		want        time.Duration
	}{
		"a fast network":            {0, time.Hour, limit},
		"the longest usual trip":    {slowTrip, time.Hour, limit},
		"a slow network":            {slowTrip * 5 / 2, time.Hour, limit * 5 / 2},
		"correct peers come back":   {time.Hour, 42 * time.Second, 45 * time.Second},
		"a trip that would overrun": {1 << 62, 42 * time.Second, 45 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				began := time.Now()
				ctx, cancel := WithTimeout(t.Context(), limit, func() time.Duration {
					if time.Since(began) < c.until {
						return c.trip
					}
					return time.Millisecond
				})
				defer cancel()
				<-ctx.Done()
				if took := time.Since(began); took != c.want || !errors.Is(context.Cause(ctx), context.DeadlineExceeded) {
					t.Errorf("ended after %v with %v, want %v", took, context.Cause(ctx), c.want)
				}
			})
		})
	}
}
