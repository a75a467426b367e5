package sim

import (
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/rbc"
)

// The costs of an epoch in lock-step: three message delays if all nodes are up, four if
// f nodes are down. Every batch goes to every node once.
func TestCost(t *testing.T) {
	for _, c := range []struct{ nodes, down, delays int }{{4, 0, 3}, {4, 1, 3}, {16, 0, 3}, {16, 5, 4}} {
		cost, err := Measure(c.nodes, c.down, 3)
		if err != nil {
			t.Fatal(err)
		}
		t.Logf("%+v", cost)
		if cost.Delays != c.delays || cost.Payload != 1 {
			t.Errorf("%d nodes, %d down: %d delays and %.2f of the payload, want %d and 1", c.nodes, c.down, cost.Delays, cost.Payload, c.delays)
		}
	}
}

// stopwatch measures how long values take, in exact message delays.
type stopwatch struct {
	*world
	living []*node              // they submit values
	late   bft.ID               // a faulty node
	hold   func() time.Duration // how late its headers are; nil: there is no such node
}

// delay is short, so that all waits that do not depend on the network are seen.
const delay = time.Millisecond

func newStopwatch(t *testing.T, nodes int) *stopwatch {
	t.Helper()
	w, err := quiet(nodes, 0, delay)
	if err != nil {
		t.Fatal(err)
	}
	w.plan.window = ledger.DefaultEpochs
	w.build()
	w.start()
	w.plan.trips = slices.Repeat([]replica.Trip{{Least: 2 * delay, Usual: 2 * delay}}, nodes)
	for _, n := range w.nodes {
		n.r.Trips(w.plan.trips)
	}
	return &stopwatch{world: w, living: w.nodes, late: bft.Everyone}
}

// epoch submits values at all living nodes, and returns how many delays it takes until
// those of correct nodes are in the log. It returns 0 if they never are.
func (s *stopwatch) epoch() int {
	began, last, first := s.time, s.time, len(s.batches)
	for _, n := range s.living {
		s.submitAt(n)
	}
	waits := func(b bundle) bool {
		_, taken := s.facts.taken[b.digest]
		return !taken && b.author != s.late
	}
	for e, some := s.pool.take(s.dice); some; e, some = s.pool.take(s.dice) {
		if s.hold != nil && !e.again && e.from == uint8(s.late) && e.kind == evMessage && s.class(&e) == int(rbc.Val) {
			e.again, e.at = true, e.at+s.hold()
			s.enqueue(e)
			continue
		}
		waited := slices.ContainsFunc(s.batches[first:], waits)
		if s.deliver(e); waited {
			last = s.time
		}
	}
	if slices.ContainsFunc(s.batches[first:], waits) {
		return 0
	}
	return int((last - began + delay/2) / delay)
}

// slowest returns the longest of some epochs.
func (s *stopwatch) slowest(t *testing.T, epochs int) (delays int) {
	t.Helper()
	for range epochs {
		took := s.epoch()
		if s.failure != nil || took == 0 {
			t.Fatalf("no block comes: %v", s.failure)
		}
		delays = max(delays, took)
	}
	return delays
}

// stream submits a value after each delay, at the living nodes in turn. After half of them
// it calls then. It returns the longest time that a value took before that, and after it.
func (s *stopwatch) stream(t *testing.T, values int, then func()) (before, after int) {
	t.Helper()
	began, numbers := s.time, []int(nil)
	for made, done := 0, 0; done < values; {
		due := began + time.Duration(made)*delay
		if made < values && (len(s.pool.queue) == 0 || s.pool.queue[0].at >= due) {
			if s.time = due; made == values/2 {
				before, after = after, 0
				then()
			}
			numbers = append(numbers, s.submitAt(s.living[made%len(s.living)]))
			made++
			continue
		}
		e, some := s.pool.take(s.dice)
		if !some || s.failure != nil {
			t.Fatalf("value %d never comes: %v", done, s.failure)
		}
		for s.deliver(e); done < made; done++ {
			if _, taken := s.facts.taken[s.batches[numbers[done]].digest]; !taken {
				break
			}
			after = max(after, int((s.time-began+delay/2)/delay)-done)
		}
	}
	return before, after
}

// When a node dies, and nobody knows of it yet, no value takes more than three times as long
// as before: not if all nodes have values, not if one has, and not if there are always new
// ones, whatever the node was doing when it died.
func TestNobodyNoticesADeath(t *testing.T) {
	tier.Slow(t)
	for _, nodes := range []int{4, 7} {
		for _, clients := range []int{nodes, 1} {
			s := newStopwatch(t, nodes)
			s.living = s.nodes[nodes-clients:]
			before := s.slowest(t, 50)
			s.nodes[0].halt()
			s.living = s.nodes[max(1, nodes-clients):]
			if after := s.slowest(t, 50); after > 3*before {
				t.Errorf("%d nodes, %d with clients: a value takes %d delays, and %d after one has died", nodes, clients, before, after)
			}
		}
		for moment := range 6 {
			s := newStopwatch(t, nodes)
			s.slowest(t, 50)
			s.living = s.nodes[1:]
			if before, after := s.stream(t, 100+2*moment, s.nodes[0].halt); after > 3*before {
				t.Errorf("%d busy nodes: a value takes %d delays, and %d after one has died", nodes, before, after)
			}
		}
	}
}

// If headers were late before a node dies, the others wait longer for its header, but only
// once.
func TestASilentNodeIsWaitedForOnce(t *testing.T) {
	s := newStopwatch(t, 4)
	before := s.slowest(t, 50)
	s.late, s.hold = 3, func() time.Duration { return 3 * delay }
	s.slowest(t, 1)
	s.living = s.nodes[:3]
	s.nodes[3].halt()
	first, next := s.slowest(t, 1), s.slowest(t, 50)
	if next > 3*before {
		t.Errorf("a value took %d delays, the first one after a death %d, and the next ones %d", before, first, next)
	}
}

// After an outage the next values do not wait for a part of its length, even if one node
// stays away.
func TestAnOutageLeavesNothingBehind(t *testing.T) {
	s := newStopwatch(t, 4)
	before := s.slowest(t, 50)
	s.living = s.nodes[:3]
	s.nodes[3].halt()
	s.disconnect(0, 2)
	s.disconnect(1, 2)
	for range 100 {
		if took := s.epoch(); took > 0 {
			t.Fatalf("two of four nodes decide, after %d delays", took)
		}
		s.time += time.Second
	}
	s.connect(0, 2)
	s.connect(1, 2)
	if after := s.slowest(t, 50); after > 10*before {
		t.Errorf("a value took %d delays, and %d after the outage", before, after)
	}
}

// A faulty node whose headers are always just in time, or just too late, cannot make the
// others wait longer and longer.
func TestJustInTime(t *testing.T) {
	tier.Slow(t)
	s := newStopwatch(t, 4)
	s.living, s.late = s.nodes[:3], 3
	before := s.slowest(t, 50)
	for _, percent := range []int{50, 90, 300} {
		took := before
		s.hold = func() time.Duration { return time.Duration(took*percent) * delay / 100 }
		for range 60 {
			took = s.slowest(t, 1)
		}
		if took > 2*before {
			t.Errorf("a value took %d delays, and %d with headers that come after %d %% of that", before, took, percent)
		}
	}
}

// BenchmarkCost measures the exact counts in the table of the documentation.
func BenchmarkCost(b *testing.B) {
	for _, c := range []struct {
		name        string
		nodes, down int
	}{{"n=4", 4, 0}, {"n=4 down=1", 4, 1}, {"n=16", 16, 0}, {"n=16 down=5", 16, 5}, {"n=64", 64, 0}, {"n=64 down=21", 64, 21}} {
		b.Run(c.name, func(b *testing.B) {
			var cost Cost
			for b.Loop() {
				var err error
				if cost, err = Measure(c.nodes, c.down, 1); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(cost.Delays), "delays")
			b.ReportMetric(cost.Messages, "messages/epoch")
			b.ReportMetric(cost.Frames, "frames/epoch")
			b.ReportMetric(cost.Bytes, "bytes/epoch")
			b.ReportMetric(cost.Payload, "payload/receiver")
		})
	}
}

// Where processors are what epochs wait for, more open epochs do not make them slower still.
func TestLoad(t *testing.T) {
	tier.Slow(t)
	for nodes, most := range map[int]time.Duration{4: 5 * time.Millisecond, 16: 150 * time.Millisecond, 32: 800 * time.Millisecond} {
		l, err := Load(nodes, 2, 200, 4*time.Second)
		if err != nil {
			t.Fatal(err)
		}
		t.Logf("%d nodes: %+v", nodes, l)
		if l.P50 > most || l.Done < l.Made || l.Out > 0 {
			t.Errorf("%d nodes: %+v, want a median of %v at most, and every slot in its block", nodes, l, most)
		}
	}
}

// While values keep coming on a fast network, a block takes two frames on each link and two syncs at each node: the next header
// goes with READY, and the block and its position with the next ECHO. Where votes keep processors busy, it takes three.
// If each value has a block of its own, it takes three frames and four syncs.
func TestFramesAndSyncs(t *testing.T) {
	tier.Slow(t)
	for _, c := range []struct {
		nodes, rate   int
		frames, syncs float64
	}{{4, 200, 37, 4}, {4, 2000, 25, 2.1}, {16, 200, 3.25 * 16 * 15, 3.4}} {
		l, err := Load(c.nodes, 2, c.rate, time.Duration(c.nodes)*time.Second/4)
		if err != nil {
			t.Fatal(err)
		}
		t.Logf("%d nodes: %+v", c.nodes, l)
		if l.Frames > c.frames || l.Syncs > c.syncs || l.Done < l.Made {
			t.Errorf("%d nodes: %+v, want %v frames and %v syncs at most", c.nodes, l, c.frames, c.syncs)
		}
	}
}

// A faulty node that never rests cannot make the others open more epochs than their processors
// can finish. Without the limit, the median is 1.8 s.
func TestRestless(t *testing.T) {
	tier.Slow(t)
	l, err := Load(16, 2, 200, 6*time.Second, 15)
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%+v", l)
	if most := 700 * time.Millisecond; l.P50 > most || l.Done < l.Made {
		t.Errorf("%+v, want a median of %v at most", l, most)
	}
}

// BenchmarkLoad gives clusters whose nodes share two processors 200 batches a second.
func BenchmarkLoad(b *testing.B) {
	for _, c := range []struct {
		name  string
		nodes int
	}{{"n=4", 4}, {"n=16", 16}, {"n=32", 32}, {"n=64", 64}} {
		b.Run(c.name, func(b *testing.B) {
			var l Loaded
			for b.Loop() {
				var err error
				if l, err = Load(c.nodes, 2, 200, 8*time.Second); err != nil {
					b.Fatal(err)
				}
			}
			b.ReportMetric(float64(l.P50.Milliseconds()), "p50-ms")
			b.ReportMetric(float64(l.P99.Milliseconds()), "p99-ms")
			b.ReportMetric(float64(l.Blocks), "blocks")
			b.ReportMetric(float64(l.Done)/float64(l.Made), "done")
			b.ReportMetric(float64(l.Out), "slots-out")
		})
	}
}
