package net

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"pgregory.net/rapid"
)

// flow drives a floor with one ack for each packet of a window, and cuts the window for a loss as NewReno does.
type flow struct {
	floor
	now    time.Time
	window int
	dice   *rand.Rand
}

const flowTrip = 100 * time.Millisecond

func newFlow() *flow {
	return &flow{now: time.Unix(1, 0), window: 32 * smallPacket, dice: rand.New(rand.NewPCG(1, 2))}
}

// run sends up to demand bytes in each round trip. fate changes the ack of a packet, which has arrived without a wait.
func (f *flow) run(trips, demand int, fate func(*ack)) {
	for range trips {
		flight, wasCut := min(f.window, demand), false
		for range flight / smallPacket {
			f.now = f.now.Add(flowTrip / time.Duration(flight/smallPacket))
			a := ack{inFlight: flight, acked: smallPacket, window: f.window, trip: flowTrip, smoothed: flowTrip}
			if fate(&a); (a.lost > 0 || a.marked) && !wasCut {
				a.window, wasCut = max(f.window*7/10, minWindow), true
			}
			f.window = f.update(f.now, a)
		}
	}
}

func (f *flow) loses(share float64) func(*ack) {
	return func(a *ack) {
		if f.dice.Float64() < share {
			a.acked, a.lost = 0, smallPacket
		}
	}
}

func TestRandomLossShrinksNoWindow(t *testing.T) {
	const demand = 1 << 20
	for _, share := range []float64{0, 0.001, 0.01, 0.03} {
		for _, jitter := range []time.Duration{1, 10 * time.Millisecond} {
			f := newFlow()
			f.run(200, demand, func(a *ack) {
				a.trip += time.Duration(f.dice.Int64N(int64(jitter)))
				f.loses(share)(a)
			})
			if f.window < demand || f.window > (headroom+1)*demand {
				t.Errorf("at a loss of %v and a jitter of %v, the window has %d bytes", share, jitter, f.window)
			}
		}
	}
}

func TestCongestionShrinksTheWindow(t *testing.T) {
	const demand = 1 << 20
	for name, fate := range map[string]func(*ack){
		"one loss behind a queue": func(a *ack) { a.acked, a.lost, a.trip = 0, smallPacket, flowTrip+5*time.Millisecond },
		"an ECN mark":             func(a *ack) { a.marked = true },
		"many losses at once":     func(a *ack) { a.lost = 50 * smallPacket },
	} {
		f := newFlow()
		f.run(20, demand, f.loses(0))
		before, once := f.window, true
		f.run(2, demand, func(a *ack) {
			if once {
				fate(a)
			}
			once = false
		})
		if f.window > before*7/10 {
			t.Errorf("%s: the window goes from %d to %d bytes", name, before, f.window)
		}
	}
}

// A policer drops what exceeds its rate, and builds no queue.
func TestTheFloorYieldsToAPolicer(t *testing.T) {
	const allowed = 200_000 // in a round trip
	f, sent, lost := newFlow(), 0, 0
	f.run(1000, math.MaxInt, func(a *ack) {
		f.loses(1 - allowed/float64(a.inFlight))(a)
		sent, lost = sent+smallPacket, lost+a.lost
	})
	if share := float64(lost) / float64(sent); share > maxLoss || sent < 1000*allowed/2 {
		t.Errorf("%d bytes were sent, and %.2f of them lost", sent, share)
	}
}

// A peer chooses what it acknowledges, and when.
func TestFalseAcknowledgementsGainNothing(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		size := rapid.IntRange(0, 16<<20)
		span := rapid.Map(rapid.Int64Range(1, int64(time.Minute)), func(n int64) time.Duration { return time.Duration(n) })
		f := newFlow()
		for range 50 {
			a := ack{acked: size.Draw(t, "acked"), window: f.window, trip: span.Draw(t, "trip"), smoothed: span.Draw(t, "smoothed")}
			if rapid.Bool().Draw(t, "a loss") {
				a.lost = size.Draw(t, "lost")
			}
			a.inFlight = a.acked + a.lost + 1
			f.now = f.now.Add(span.Draw(t, "pause"))
			if f.window = f.update(f.now, a); f.window < minWindow || f.window > maxFloor {
				t.Fatalf("the window has %d bytes", f.window)
			}
		}
	})
}

func longer(by time.Duration, fate func(*ack)) func(*ack) {
	return func(a *ack) { a.trip += by; fate(a) }
}

// leastWindow returns the smallest window while fate runs.
func (f *flow) leastWindow(trips, demand int, fate func(*ack)) int {
	least := math.MaxInt
	f.run(trips, demand, func(a *ack) { least = min(least, a.window); fate(a) })
	return least
}

func TestTheFloorStopsGrowingBeforeAQueueOverflows(t *testing.T) {
	f := newFlow()
	f.run(2, math.MaxInt, f.loses(0))
	before := f.window
	if f.run(3, math.MaxInt, longer(flowTrip/2, f.loses(0))); f.window > before {
		t.Errorf("the window grows from %d to %d bytes", before, f.window)
	}
}

// Only time tells a standing queue from a longer route.
func TestLossAfterTheRoundTripHasGrown(t *testing.T) {
	const demand = 1 << 19
	for name, c := range map[string]struct {
		trips int
		keeps bool
	}{"a queue": {150, false}, "a route": {1200, true}} {
		f := newFlow()
		f.run(20, demand, f.loses(0))
		f.run(c.trips, demand, longer(2*flowTrip, f.loses(0)))
		if least := f.leastWindow(20, demand, longer(2*flowTrip, f.loses(0.005))); least >= demand != c.keeps {
			t.Errorf("%s: the window goes down to %d bytes", name, least)
		}
	}
}

func TestAPathThatBecomesLossyKeepsItsWindow(t *testing.T) {
	const demand = 1 << 20
	f := newFlow()
	f.run(100, demand, f.loses(0))
	if least := f.leastWindow(30, demand, f.loses(0.01)); least < demand {
		t.Errorf("the window goes down to %d bytes", least)
	}
}
