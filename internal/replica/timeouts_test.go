package replica

import (
	"slices"
	"testing"
	"time"

	"abad/bft"
)

// The wait depends on how long enough slots took, and has a limit.
func TestTimeouts(t *testing.T) {
	for took, want := range map[time.Duration]time.Duration{
		0: 0, 20 * time.Millisecond: timeoutParts * 20 * time.Millisecond, time.Second: maxTimeout,
	} {
		var p timeouts
		now := time.Now()
		p.begin(1, time.Millisecond, took, 0, now)
		p.done(1)
		if at := p.next(now); !at.IsZero() {
			t.Errorf("an epoch that is done has a timeout at %v", at)
		}
		p.begin(2, time.Hour, took, 0, now)
		if got := p.next(now).Sub(now); got != want {
			t.Errorf("enough slots took %v: waits %v, want %v", took, got, want)
		}
	}
	var p timeouts
	now := time.Now()
	p.begin(1, time.Hour, time.Second, 3*maxTimeout, now)
	if got := p.next(now).Sub(now); got != 3*maxTimeout {
		t.Errorf("processors keep epochs waiting for %v: waits %v", 3*maxTimeout, got)
	}
}

// Each timeout ends once. It ends early if there is no header for any missing slot,
// because a node that is down is not worth as long a wait as a slow one. It also ends early
// if the slots with a header are decided in the meantime. An epoch in which all are decided
// needs none.
func TestTimeoutsEnd(t *testing.T) {
	var p timeouts
	now := time.Now()
	for e := range uint64(5) {
		p.begin(e, 5*time.Millisecond, 20*time.Millisecond, 0, now)
	}
	coming := []uint64{1, 3}
	undecided := func(epoch uint64) (missing, seen bft.IDSet) {
		if slices.Contains(coming, epoch) {
			seen.Add(1)
		}
		if epoch != 4 {
			missing.Add(2)
		}
		return missing, seen
	}
	for _, c := range []struct {
		after time.Duration
		want  []uint64
	}{{4 * time.Millisecond, nil}, {5 * time.Millisecond, []uint64{0, 2}}, {6 * time.Millisecond, nil}, {7 * time.Millisecond, []uint64{3}}, {59 * time.Millisecond, nil}, {60 * time.Millisecond, []uint64{1}}, {time.Hour, nil}} {
		if c.after == 7*time.Millisecond {
			coming = coming[:1]
		}
		if got := p.over(now.Add(c.after), undecided); !slices.Equal(got, c.want) {
			t.Errorf("after %v, the timeouts of %v are over, want %v", c.after, got, c.want)
		}
	}
}

// The time that headers take depends on the fastest nodes that are enough. So a faulty
// node cannot make others hold back votes for longer, whenever its header comes.
func TestHowLongHeadersTake(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		after []time.Duration // when the headers of nodes 1 to 3 arrive; node 3 is faulty
		want  time.Duration
		late  time.Duration // of the last one, after enough
	}{
		"all correct":         {[]time.Duration{5, 6, 7}, 6, 1},
		"one just in time":    {[]time.Duration{5, 6, 10}, 6, 4},
		"one never":           {[]time.Duration{5, 6, time.Hour}, 6, 0},
		"one first":           {[]time.Duration{5, 6, 1}, 5, 1},
		"one before the rest": {[]time.Duration{-3, 6, -3}, 0, 6},
	} {
		var h headers
		start := time.Now()
		for e := range uint64(3 * headerEpochs) {
			for at := -10 * time.Nanosecond; at < 20; at++ {
				if at == 0 {
					h.opened(q, e+1, start)
				}
				for i, after := range c.after {
					if at == after {
						h.heard(q, bft.ID(i+1), e+1, start.Add(at), false)
						h.heard(q, bft.ID(i+1), e+1, start.Add(at), false) // the second one must not count
					}
				}
			}
		}
		if h.took.value != c.want || h.late() != c.late {
			t.Errorf("%s: %d ns, and the last one %d later, want %d and %d", name, h.took.value, h.late(), c.want, c.late)
		}
	}
}
