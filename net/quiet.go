package net

import (
	"context"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

// A peer is quiet if it has left packets unacknowledged for a few round trips. That is only a hint, which costs
// little if it is wrong: other peers are asked first, and the quiet one is pinged.

// Answers reports whether there is a link to a peer, and the peer is not quiet.
func (t *Transport) Answers(id bft.ID) bool {
	l := t.peers[id].current()
	return l != nil && !l.quiet.Load()
}

// QuietFor returns for how long a peer has been quiet without a break. It is 0 if the peer answers, or has no link.
func (t *Transport) QuietFor(id bft.ID) time.Duration {
	if l := t.peers[id].current(); l != nil && l.quiet.Load() {
		return time.Since(l.since) - time.Duration(l.quietAt.Load())
	}
	return 0
}

// LinksChanged returns a channel that is closed when [Transport.Answers] next changes for any peer, or a link is replaced.
func (t *Transport) LinksChanged() <-chan struct{} { return t.changed.Next() }

// minTrip is the shortest wait that timers can keep.
const minTrip = time.Millisecond

// Trip returns the usual round trip within which enough peers answer for a quorum, or all that answer if these are
// too few. Faulty peers cannot make it longer than that of a correct one while a quorum of those answers, and an outage does not
// count. It is at least a millisecond.
func (t *Transport) Trip() time.Duration {
	trips := make([]time.Duration, 1, len(t.peers)) // this node is part of the quorum
	for _, p := range t.peers {
		if l := p.current(); l != nil && !l.quiet.Load() {
			trips = append(trips, l.usualTrip())
		}
	}
	slices.Sort(trips)
	return max(minTrip, trips[min(t.quorum.Wait(), len(trips))-1])
}

// usualTrip is the least of the latest round trips. QUIC's own estimate is an average, which a
// frozen peer spoils for dozens of round trips.
func (l *link) usualTrip() time.Duration {
	if trip := l.trip.Load(); trip > 0 {
		return time.Duration(trip)
	}
	return l.conn.ConnectionStats().MinRTT
}

// ackTime is how long it may take until a packet is acknowledged.
func (l *link) ackTime() time.Duration {
	return l.usualTrip()*5/4 + ackDelay + min(busyTime(len(l.conf.Peers)), l.conf.Timing.Silence)
}

// busyTime is how long a peer in a cluster of this size may be too busy to acknowledge: a millisecond for each pair of nodes
// beyond those of ten. Otherwise most peers of a large cluster would be quiet in turn, and the pings would keep them busy.
func busyTime(nodes int) time.Duration {
	const few = 10
	return time.Duration(max(0, nodes*nodes-few*few)) * time.Millisecond
}

// watchTimes is for how many times ackTime a link is watched after its last frame or request. By then QUIC has repeated
// an unacknowledged packet twice.
const watchTimes = 4

// watchAnswers keeps l.quiet and l.trip up to date. An idle link costs nothing: watchSilence notices if that dies.
func (l *link) watchAnswers() error {
	ctx := l.conn.Context()
	var w watched
	var until time.Time
	trips := slices.Repeat([]time.Duration{l.usualTrip()}, 8)
	for {
		var look <-chan time.Time
		var idle chan struct{}
		switch {
		case l.quiet.Load(): // a frame or a ping says when it is worth looking sooner
			look = time.After(l.conf.Timing.Silence / 2)
		case time.Now().Before(until):
			look = time.After(max(l.ackTime()/3, ackDelay))
		default:
			idle = l.wrote
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-look:
		case <-l.stirred:
		case <-idle:
			until = time.Now().Add(watchTimes * l.ackTime())
		}
		now, s := time.Now(), l.conn.ConnectionStats()
		select {
		case <-l.wrote:
			until = now.Add(watchTimes * l.ackTime())
			w.expect(now)
		default:
		}
		if s.PacketsReceived != w.received {
			trips = append(trips[1:], s.LatestRTT)
			l.trip.Store(int64(slices.Min(trips)))
		}
		if kind := w.observe(now, l.ackTime(), s.PacketsReceived, s.PacketsSent); kind != 0 {
			l.quietAt.Store(int64(now.Sub(l.since)))
			l.quiet.Store(kind == PeerSilent)
			l.changed.Signal()
		}
	}
}

// expect records that a packet since the last look needs an answer, which observe would learn only from its repetition.
func (w *watched) expect(now time.Time) {
	if w.repeats == 0 {
		w.since = now
	}
	w.repeats = max(w.repeats, 2)
}

// heard is called for each frame or ping of the peer, which may end its quiet.
func (l *link) heard() {
	if l.quiet.Load() {
		pace.Wake(l.stirred)
	}
}
