package pace

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

func TestWithin(t *testing.T) {
	const limit = 5 * time.Second
	failed := errors.New("failed")
	for _, c := range []struct {
		name       string
		end, takes time.Duration // 0: never
		want       error
		after      time.Duration
	}{
		{"it ends by itself", 0, time.Hour, failed, time.Hour},
		{"it ends in time", time.Minute, time.Minute + limit - 1, failed, time.Minute + limit - 1},
		{"it hangs", time.Minute, time.Hour, ErrStuck, time.Minute + limit},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				began, begun := time.Now(), make(chan struct{})
				if c.end > 0 {
					time.AfterFunc(c.end, func() { close(begun) })
				}
				err := Within(begun, limit, func() error { time.Sleep(c.takes); return failed })
				if took := time.Since(began); !errors.Is(err, c.want) || took != c.after {
					t.Errorf("%v after %v", err, took)
				}
				time.Sleep(c.takes) // until it has ended
			})
		})
	}
}

func TestBackoff(t *testing.T) {
	b := Backoff{Min: 3, Max: 20}
	for range 2 {
		for _, want := range []time.Duration{3, 6, 12, 20, 20} {
			if got := b.Next(); got != want {
				t.Errorf("a pause of %d, want %d", got, want)
			}
		}
		b.Reset()
	}
}
