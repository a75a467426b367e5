package replica

import (
	"testing"
	"time"

	"abad/bft"
	"abad/ledger"
)

func TestPace(t *testing.T) {
	ms := time.Millisecond
	for took, want := range map[time.Duration]time.Duration{
		0: minRest, 2 * ms: 4 * ms, 8 * ms: 16 * ms, 12 * ms: 20 * ms, 100 * ms: 20 * ms, 160 * ms: 20 * ms, 800 * ms: 100 * ms,
	} {
		p := pacer{took: median{value: took}, trip: took / epochTrips}
		if got := p.rest(); got != want {
			t.Errorf("epochs of %v: rest %v, want %v", took, got, want)
		}
	}
}

// The rest gets longer, up to a limit, if epochs take longer than the network explains.
func TestPaceOfBusyProcessors(t *testing.T) {
	ms := time.Millisecond
	for _, c := range []struct{ took, trip, want time.Duration }{
		{20 * ms, 0, 20 * ms},
		{30 * ms, 0, 20 * ms},
		{40 * ms, ms, 36 * ms},
		{50 * ms, 0, 60 * ms},
		{90 * ms, 0, 80 * ms},
		{210 * ms, 100 * ms, 210 * ms / 8},
		{240 * ms, 100 * ms, 40 * ms},
		{190 * ms, 100 * ms, 190 * ms / 8},
		{300 * ms, 100 * ms, 160 * ms},
		{500 * ms, 100 * ms, 200 * ms},
		{2000 * ms, 100 * ms, 250 * ms},
	} {
		p := pacer{took: median{value: c.took}, trip: c.trip}
		if got := p.rest(); got != c.want {
			t.Errorf("epochs of %v with round trips of %v: rest %v, want %v", c.took, c.trip, got, c.want)
		}
	}
}

// Epochs that are slow because packets are lost or nodes are dead follow each other as closely as ever.
// Only a node that has much to do takes them for a sign of busy processors.
func TestLossIsNotTakenForBusyProcessors(t *testing.T) {
	ms := time.Millisecond
	for work, want := range map[time.Duration]time.Duration{5 * ms: 0, 10 * ms: 0, 100 * ms: minFollow} {
		r := newReplica(t, nil)
		r.pacer.took.add(at(0), 480*ms)
		r.pacer.trip = 100 * ms
		r.Worked(time.Hour) // no epoch is open, so it is other work
		r.Hold(at(0), own(1))
		r.Worked(work / 2)
		r.Worked(work / 2)
		r.pacer.committed(at(0))
		if got := r.resting(); got.IsZero() != (want == 0) || want == 0 && r.Rest() != 480*ms/restParts {
			t.Errorf("with %v of work for a block, the rest is %v, and no epoch opens before %v", work, r.Rest(), got)
		}
	}
}

// However short epochs are, they are a millisecond apart, like the times of their blocks.
func TestLeastRest(t *testing.T) {
	for _, took := range []time.Duration{0, leastRest / 2, 2 * leastRest, 2 * minRest} {
		var p pacer
		p.opened(start, minRest)
		if p.endRest(start.Add(took)); p.next.Sub(start) != min(max(took, leastRest), minRest) {
			t.Errorf("an epoch of %v: the next opens after %v", took, p.next.Sub(start))
		}
	}
}

// The order of the peers does not matter, and neither do those beyond a quorum.
func TestQuorumTrip(t *testing.T) {
	four, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	one, err := bft.NewQuorum(1)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		q     bft.Quorum
		trips []time.Duration
		want  time.Duration
	}{
		{four, []time.Duration{900, 1, 5}, 5},
		{four, []time.Duration{7, 2}, 7},
		{four, []time.Duration{7}, 0},
		{four, nil, 0},
		{one, nil, 0},
	} {
		if got := quorumTrip(c.q, c.trips); got != c.want {
			t.Errorf("of %v: %v, want %v", c.trips, got, c.want)
		}
	}
}

func TestRestEndsOnce(t *testing.T) {
	var p pacer
	now := time.Now()
	if over(&p.next, now) {
		t.Error("a rest is over before it has begun")
	}
	p.took.value = 20 * time.Millisecond
	p.opened(now, p.rest())
	if over(&p.next, now.Add(19*time.Millisecond)) {
		t.Error("the rest is over early")
	}
	if end := now.Add(20 * time.Millisecond); !over(&p.next, end) || over(&p.next, end) {
		t.Error("the end of the rest is not reported exactly once")
	}
}

// A node opens one epoch after the other until it knows how long they take, and while epochs wait
// for processors more than for the network. Slow networks and large batches are no reason to.
func TestOneEpochAfterTheOther(t *testing.T) {
	ms := time.Millisecond
	for name, c := range map[string]struct {
		took, trip time.Duration
		large      bool
		want       int // epochs that are opened in less than a second
	}{
		"unknown":       {want: 1},
		"quick":         {took: 20 * ms, want: 2},
		"busy":          {took: minRest + ms, want: 1},
		"far and busy":  {took: 110 * ms, trip: 25 * ms, want: 1},
		"far, one dead": {took: 225 * ms, trip: 100 * ms, want: 2},
		"slow network":  {took: 600 * ms, trip: 300 * ms, want: 2},
		"large batches": {took: 600 * ms, large: true, want: 2},
	} {
		made := byte(1)
		r := newReplica(t, func() (Batch, bool) { made++; return own(made), made == 2 })
		if c.took > 0 {
			r.pacer.took.add(start, c.took)
		}
		r.pacer.trip = c.trip
		r.Hold(at(0), own(1)) // opens an epoch
		r.pacer.large = c.large
		r.Ready(at(0))
		out := r.Ready(at(999))
		if got := len(r.log.Open()); got != c.want {
			t.Errorf("%s: %d epochs are open, want %d", name, got, c.want)
		}
		if c.want == 1 && !out.Wake.IsZero() && !out.Wake.After(at(999)) {
			t.Errorf("%s: the driver would call again at once", name)
		}
	}
}

// An epoch that was opened before enough peers were there says nothing about how long epochs take.
func TestEpochWithoutPeers(t *testing.T) {
	for up, want := range map[int]int{1: 0, 2: 1} {
		r := newReplica(t, nil)
		trips := make([]Trip, 4)
		for id := range up {
			trips[id+1].Least = time.Millisecond
		}
		r.Trips(trips)
		r.Hold(at(0), own(1)) // opens epoch 1
		r.output(at(15_000), ledger.StartTimeout{Epoch: 1})
		if got := r.pacer.took.count; got != want {
			t.Errorf("with %d peers there are %d samples, want %d", up, got, want)
		}
	}
}

// Nodes that begin up to a rest apart come together and stay together. It works on
// links of any length, and whatever one of the four nodes says.
func TestPhase(t *testing.T) {
	const rest = 30 * time.Millisecond
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	honest := func(at time.Time, _ int) time.Time { return at }
	for name, c := range map[string]struct {
		delay time.Duration
		heard func(at time.Time, by int) time.Time // what the openings of node 3 look like to others
	}{
		"no delay":          {0, honest},
		"a rest of delay":   {rest, honest},
		"two rests":         {2 * rest, honest},
		"one is early":      {rest, func(at time.Time, _ int) time.Time { return at.Add(-time.Hour) }},
		"one is late":       {rest, func(at time.Time, _ int) time.Time { return at.Add(time.Hour) }},
		"one is two-faced":  {rest, func(at time.Time, by int) time.Time { return at.Add(time.Duration(2*(by%2)-1) * rest) }},
		"one is never seen": {rest, func(time.Time, int) time.Time { return time.Time{} }},
	} {
		t.Run(name, func(t *testing.T) {
			start := time.Now()
			var nodes [4]phase
			next := [4]time.Time{start, start.Add(rest / 3), start.Add(rest / 2), start.Add(rest)}
			for i := range nodes {
				nodes[i].peers = make([]opening, 4)
			}
			const epochs = 100
			var opened [epochs + 1][4]time.Time
			for e := uint64(1); e <= epochs; e++ {
				for i := range nodes {
					for past := uint64(1); past <= e; past++ {
						for j, at := range opened[past] {
							if j == i || at.IsZero() || at.Add(c.delay).After(next[i]) {
								continue
							}
							if j == 3 {
								if at = c.heard(at, i); at.IsZero() {
									continue
								}
							}
							nodes[i].heard(bft.ID(j), past, at)
						}
					}
				}
				now := next
				for i := range nodes {
					next[i] = now[i].Add(rest + nodes[i].opened(q, e, now[i], rest))
					if d := next[i].Sub(now[i]); d < rest*2/3 || d > rest*4/3 {
						t.Fatalf("epoch %d: node %d waits %v", e, i, d)
					}
				}
				opened[e] = now
				if e < epochs/2 {
					continue
				}
				first, last := now[0], now[0]
				for _, at := range now[:3] {
					if at.Before(first) {
						first = at
					}
					if at.After(last) {
						last = at
					}
				}
				if apart := last.Sub(first); apart > rest/8 {
					t.Fatalf("epoch %d is opened %v apart", e, apart)
				}
			}
		})
	}
}

// A peer does no harm if it claims an epoch far ahead, or if it was silent for a long
// time.
func TestPhaseOfOthers(t *testing.T) {
	const rest = 30 * time.Millisecond
	q, err := bft.NewQuorum(1)
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now()
	for what, c := range map[string]struct {
		peer opening
		want time.Duration
	}{
		"never heard":  {opening{}, 0},
		"long ago":     {opening{5, now.Add(-time.Minute)}, 0},
		"a little off": {opening{100, now.Add(6 * time.Millisecond)}, time.Millisecond},
		"far ahead":    {opening{1 << 60, now}, -rest / phaseGain},
		"a future one": {opening{100, now.Add(time.Hour)}, rest / phaseGain},
	} {
		p := phase{peers: []opening{{}, c.peer}}
		if got := p.opened(q, 100, now, rest); got != c.want {
			t.Errorf("%s: %v longer, want %v", what, got, c.want)
		}
	}
}

// The median is there from the first sample on, and follows a lasting change. An outage counts once, however
// many epochs have waited in it, and even for a node that has just begun. No sample counts more than maxSample.
func TestMedian(t *testing.T) {
	var took median
	now := start
	add := func(samples int, apart, sample, want time.Duration) {
		t.Helper()
		now = now.Add(sample)
		for range samples {
			took.add(now, sample)
			now = now.Add(apart)
		}
		if took.value != want {
			t.Errorf("%v, want %v", took.value, want)
		}
	}
	add(1, 0, 9, 9)
	add(ledger.DefaultEpochs, time.Millisecond, time.Hour, 9)
	add(1, 0, time.Hour, maxSample)
	add(len(took.last), 10, 10, 10)
	for range len(took.last) / 2 {
		add(ledger.DefaultEpochs, time.Millisecond, time.Hour, 10)
	}
	add(len(took.last)/2+1, 7, 7, 7)
}

// Epochs make way for clients only if there are many, processors are short, and the network leaves no pause anyway.
func TestEpochsMakeWayForClients(t *testing.T) {
	ms, began := time.Millisecond, time.Now()
	for _, c := range []struct {
		values     int
		load       float64
		trip, want time.Duration
	}{
		{1, 1, 0, leastRest},
		{500, someLoad, 0, leastRest},
		{5, 1, 0, 16 * ms},
		{50, 1, 0, maxBusyRest},
		{50, 1, 100 * ms, leastRest},
	} {
		p := pacer{took: median{value: 5 * ms}, values: c.values, load: c.load, trip: c.trip}
		p.opened(began, p.rest())
		if p.endRest(began); p.next.Sub(began) != c.want {
			t.Errorf("%+v: the next epoch opens after %v", c, p.next.Sub(began))
		}
	}
}

func TestWhenNodesAreEager(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Replica)
		want   bool
	}{
		"on long links":                   {func(*Replica) {}, true},
		"on short links":                  {func(r *Replica) { r.trip = time.Millisecond }, false},
		"on a busy machine":               {func(r *Replica) { r.pacer.usualLoad = 0.8 }, false},
		"half busy, without clients":      {func(r *Replica) { r.pacer.usualLoad = 0.6 }, true},
		"half busy, with clients":         {func(r *Replica) { r.pacer.usualLoad = 0.6; r.Hold(start, own(1)) }, false},
		"soon after an overdue block":     {func(r *Replica) { r.pacer.overdue = start.Add(-time.Second) }, false},
		"long after the last overdue one": {func(r *Replica) { r.pacer.overdue = start.Add(-overdueFor) }, true},
	} {
		r := newReplica(t, nil)
		r.trip, r.pacer.usualLoad = 100*time.Millisecond, 0
		if c.change(r); r.eager(start) != c.want {
			t.Errorf("%s: want %t", name, c.want)
		}
	}
}
