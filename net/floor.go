package net

import (
	"math"
	"time"
)

// NewReno takes every loss for congestion: it cuts the window by 30%, and adds one packet per round trip. On a long link with
// random loss, that leaves a window just wide enough for the votes. So a link keeps a floor under its window, which gives way
// only if the path is full. This departs from RFC 9002, section 7, so [Config].NoWindowFloor turns it off.
//
// A full path drops packets when its queue is longest, but random loss hits fast packets too. So the packets whose round trips
// are no longer than the average, the fast ones, show how lossy the path is by itself. Losses beyond twice that rate mean congestion.
// On a path without random loss, any loss among the slow packets does, as in NewReno.
const (
	// maxFloor is below quic-go's own limit, so false acknowledgements gain nothing from the floor.
	maxFloor = 8 << 20
	// minWindow is that of RFC 9002, section 7.2.
	minWindow = 2 * largePacket
	// headroom is how many times the bytes in flight the floor grows to. QUIC spreads a window over a round trip, so a burst
	// leaves in a fraction of one.
	headroom = 3
	// backoff is what congestion leaves of the floor, as of NewReno's window.
	backoff = 0.7

	// tripMemory is over about how many flights round trips are averaged: about as long as a queue takes to fill again.
	tripMemory = 32
	// tripNoise is by how much a fast packet may exceed that average.
	tripNoise = 500 * time.Microsecond
	// A queue that is always full raises the average. So no packet is fast that takes a third longer than the shortest round trip, and
	// leastQueue longer too. Routes change, so the shortest one is forgotten within about baseMemory.
	leastQueue, baseMemory = 10 * time.Millisecond, 30 * time.Second

	// newLoss is the share of fast packets that may be lost beyond the usual, because a path can begin to be lossy.
	newLoss = 0.02
	// maxLoss is the share that is congestion in any case. A policer drops packets without queueing them.
	maxLoss = 0.06
	// lossBurst is by how many bytes random losses may run ahead of their rate.
	lossBurst = 12 * largePacket
	// Slow packets get trust times what fast ones have lost, up to that. A rate from a few losses is uncertain.
	trust = 2
	// lossMemory is over about how many bytes that rate is measured.
	lossMemory = 32 << 20

	// The floor doubles in a round trip, as in slow start. Each step of caution halves that growth, and lasts cautionTrips round
	// trips. So on a full path, the floor takes about as long as CUBIC to return to where it was.
	queueCaution, maxCaution, cautionTrips = 5, 10, 8
)

// ack is what QUIC has learned from an acknowledgement or a loss timer.
type ack struct {
	inFlight       int // bytes, before it
	acked, lost    int
	marked         bool // a router has signalled congestion with ECN
	window         int  // as NewReno has left it
	trip, smoothed time.Duration
}

// floor computes the least congestion window of a path. The zero value is for a new path.
type floor struct {
	bytes   float64
	used    float64 // the most bytes in flight; it fades within a few round trips
	caution float64
	cutAt   time.Time
	loss    pathLoss

	delay pathDelay
	last  time.Time // of the last ack
}

// update takes an ack, and returns the window.
func (f *floor) update(now time.Time, a ack) int {
	if f.last.IsZero() {
		f.bytes, f.delay.base = float64(a.window), a.trip
	}
	passed := now.Sub(f.last)
	trips := float64(passed) / float64(a.smoothed)
	f.last = now
	f.used = max(f.used*math.Exp2(-trips), float64(a.inFlight))
	f.caution = max(f.caution-trips/cautionTrips, 0)
	slow, queueGrows := f.delay.add(a, passed, f.used)
	switch congested := f.loss.isCongestion(a, slow) || a.marked; {
	case now.Sub(f.cutAt) < a.smoothed: // these packets left before the cut
		f.loss.excess = 0
	case congested && (slow || a.marked):
		return f.cut(now, a, queueCaution)
	case congested: // it may have been an outage
		return f.cut(now, a, 1)
	default:
		f.bytes = max(f.bytes, float64(a.window))
		if !queueGrows && f.bytes < headroom*f.used {
			f.bytes += float64(a.acked) * math.Exp2(-f.caution)
		}
		f.bytes = min(f.bytes, maxFloor)
	}
	return max(a.window, int(f.bytes))
}

// cut lowers the floor, without some of its headroom. The window follows, because NewReno's own cut in this round trip may have been undone.
func (f *floor) cut(now time.Time, a ack, caution float64) int {
	f.cutAt, f.caution = now, min(f.caution+caution, maxCaution)
	f.bytes = backoff * min(f.bytes, max(f.used, f.bytes/2))
	return min(a.window, max(int(f.bytes), minWindow))
}

// pathDelay tells a queue from the length of a path and its jitter.
type pathDelay struct {
	last, base, average time.Duration // round trips
	averaged            float64       // over so many bytes
}

// add takes the round trip of an ack. passed is the time since the last one, and flight the usual bytes in flight.
func (d *pathDelay) add(a ack, passed time.Duration, flight float64) (slow, queueGrows bool) {
	trip := max(a.trip, d.last) // a lost packet lay between these two
	d.last = a.trip
	d.base = min(a.trip, d.base+time.Duration(float64(a.trip-d.base)*min(float64(passed)/float64(baseMemory), 1)))
	d.averaged = min(d.averaged+float64(a.acked), tripMemory*flight)
	d.average += time.Duration(float64(trip-d.average) * min(float64(a.acked)/max(d.averaged, 1), 1))
	standing := trip > d.base+max(d.base/3, leastQueue)
	return standing || trip > d.average+tripNoise, standing || trip > d.average*9/8
}

// pathLoss tells congestion from the random losses of a path.
type pathLoss struct {
	sent, lost float64 // bytes of fast packets; old ones fade
	excess     float64 // lost bytes that their rate does not explain, as in a CUSUM test
}

// isCongestion reports whether the losses up to an ack are too many to be random.
func (l *pathLoss) isCongestion(a ack, slow bool) bool {
	sent, lost := float64(a.acked+a.lost), float64(a.lost)
	rate, burst := 2*l.lost/max(l.sent, 1), min(trust*l.lost, lossBurst)
	if !slow {
		rate, burst = rate+newLoss, lossBurst
	}
	l.excess = max(0, l.excess+lost-min(rate, maxLoss)*sent)
	if a.lost > 0 && l.excess > burst {
		return true
	}
	if !slow {
		fade := max(0, 1-sent/lossMemory)
		l.sent, l.lost = l.sent*fade+sent, l.lost*fade+min(lost, largePacket) // a run of losses is more likely an overflow
	}
	return false
}
