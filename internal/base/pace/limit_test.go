package pace

import (
	"testing"
	"time"
)

var noon = time.Unix(1000, 0)

func TestThrottle(t *testing.T) {
	q := Throttle[string]{Period: time.Minute}
	if due, _ := q.Allow("a", noon); !due {
		t.Error("the first line is left out")
	}
	if due, _ := q.Allow("a", noon.Add(time.Minute-1)); due {
		t.Error("a second line in one period")
	}
	for k := range 3 {
		if due, _ := q.AllowBurst("b", 2, noon); due != (k < 2) {
			t.Errorf("line %d of another kind: %t", k, due)
		}
	}
	if due, _ := q.Allow("b", noon); due {
		t.Error("a shorter burst gets a further line")
	}
	if due, skipped := q.Allow("a", noon.Add(time.Minute)); !due || skipped != 1 {
		t.Errorf("in the next period: %t, %d skipped", due, skipped)
	}
}

func TestThrottleOfManyKinds(t *testing.T) {
	q := Throttle[int]{Period: time.Minute}
	for kind := range 3 * maxKinds {
		if due, _ := q.AllowBurst(kind, 2, noon); due != (kind <= maxKinds) { // the rest share one line
			t.Fatalf("kind %d: %t", kind, due)
		}
	}
	if len(q.kinds) != maxKinds {
		t.Errorf("remembers %d kinds", len(q.kinds))
	}
	if due, _ := q.Allow(-1, noon.Add(time.Minute)); !due || len(q.kinds) != 1 {
		t.Errorf("does not forget: %d kinds", len(q.kinds))
	}
}

// If a link goes down and up every second, two lines are logged, and then one per
// minute with the number of changes that were left out.
func TestFlapping(t *testing.T) {
	q := Throttle[string]{Period: time.Minute}
	now, lines, skipped := noon, 0, 0
	const minutes = 10
	for range minutes * 60 {
		if due, n := q.AllowBurst("link 1", 2, now); due {
			lines, skipped = lines+1, skipped+n
		}
		now = now.Add(time.Second)
	}
	if lines != minutes+1 {
		t.Errorf("%d lines in %d minutes", lines, minutes)
	}
	if lines+skipped < (minutes-1)*60 {
		t.Errorf("only %d changes are accounted for", lines+skipped)
	}
	now = now.Add(time.Minute)
	for k := range 2 {
		if due, _ := q.AllowBurst("link 1", 2, now.Add(time.Duration(k+1)*2*time.Minute)); !due {
			t.Errorf("after calm, line %d is left out", k)
		}
	}
}

func TestBucket(t *testing.T) {
	const burst = time.Second
	var b Bucket
	for _, c := range []struct {
		name           string
		at, cost, want time.Duration
	}{
		{"a whole burst", 0, burst, 0},
		{"one more", 0, 1, 1},
		{"taken back", 0, -1, 0},
		{"a second burst", 0, burst, burst},
		{"it leaks", burst / 4, 0, burst * 3 / 4},
		{"a long pause saves no more than a burst", time.Hour, burst + 1, 1},
	} {
		b.Add(c.cost, noon.Add(c.at))
		if got := b.Delay(burst, noon.Add(c.at)); got != c.want {
			t.Errorf("%s: waits for %v, want %v", c.name, got, c.want)
		}
	}
}

// grab acquires all that a client can get, unit by unit.
func grab(q *Quota, client string) (got int64) {
	for range q.Limit + 1 {
		if q.Acquire(client, 1) {
			got++
		}
	}
	return got
}

func TestQuotaLeavesRoom(t *testing.T) {
	q := Quota{Limit: 8}
	for i, want := range []int64{4, 2, 1, 1, 0} {
		if got := grab(&q, string(rune('a'+i))); got != want {
			t.Errorf("client %d gets %d, want %d", i, got, want)
		}
	}
	for i, n := range []int64{4, 2, 1, 1} {
		q.Release(string(rune('a'+i)), n)
	}
	if q.Used() != 0 || len(q.by) != 0 {
		t.Errorf("in the end, %d units and %d clients", q.Used(), len(q.by))
	}
	if q.Acquire("a", 9) || !q.Acquire("a", 8) || q.Used() != 8 {
		t.Error("a new client does not get exactly what is free")
	}
}

func TestQuotaWithShares(t *testing.T) {
	q := Quota{Limit: 8, Share: func(client string) int64 { return int64(len(client)) }}
	for _, c := range []struct {
		client string
		want   int64
	}{{"aa", 2}, {"bbbbb", 5}, {"ccc", 1}, {"d", 0}} {
		if got := grab(&q, c.client); got != c.want {
			t.Errorf("%s gets %d, want %d", c.client, got, c.want)
		}
	}
}

func TestLimitsDoNotAllocate(t *testing.T) {
	throttle, bucket, quota := Throttle[string]{Period: time.Minute}, Bucket{}, Quota{Limit: 8}
	if n := testing.AllocsPerRun(100, func() {
		throttle.Allow("a", noon)
		bucket.Add(bucket.Delay(time.Second, noon), noon)
		quota.Acquire("a", 1)
		quota.Release("a", 1)
	}); n != 0 {
		t.Errorf("%v allocations", n)
	}
}
