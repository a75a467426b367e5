package pace

import (
	"testing"
	"time"
)

func TestBudget(t *testing.T) {
	var b Budget[string]
	now := time.Unix(1, 0)
	has := func(when string, large, small int64) {
		t.Helper()
		if l, s := b.Used("large"), b.Used("small"); max(l-large, large-l, s-small, small-s) > 1 {
			t.Errorf("%s: %d and %d are used, want %d and %d", when, l, s, large, small)
		}
	}
	b.Refund(100)
	b.Add("large", 3000)
	b.Add("small", 1000)
	b.Refill(2000, now)
	has("at first", 3000, 1000)
	b.Refund(400)
	has("after a refund", 2700, 900)
	for range 6 * 3600 {
		now = now.Add(time.Second)
		b.Refill(2000, now)
	}
	has("after six hours", 2200, 400)
	b.Refill(2000, now.Add(day))
	b.Add("small", 50)
	has("nothing is saved up", 200, 50)
	b.Refund(1000)
	if len(b.used) > 0 {
		t.Errorf("accounts that owe nothing stay: %v", b.used)
	}
}
