package net

import (
	"context"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/pace"
)

// A peer is quiet if it has left packets unacknowledged for a few round trips. That is only a hint, which costs
// little if it is wrong: other peers are asked first, and the quiet one is pinged.

// Answers reports whether there is a link to a peer, and the peer is not quiet.
func (t *Transport) Answers(id bft.ID) bool {
	l := t.peers[id].current()
	return l != nil && !l.quiet.Load()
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

// usualTrip is the median of the latest round trips. QUIC's own estimate is an average, which a
// frozen peer spoils for dozens of round trips.
func (l *link) usualTrip() time.Duration {
	if trip := l.trip.Load(); trip > 0 {
		return time.Duration(trip)
	}
	return l.conn.ConnectionStats().MinRTT
}

// ackTime is how long it may take until a packet is acknowledged.
func (l *link) ackTime() time.Duration { return l.usualTrip()*5/4 + ackDelay }

// idleLooks is for how many looks after its last frame or request a link is watched. By then QUIC has repeated
// an unacknowledged packet twice.
const idleLooks = 4

// watchAnswers keeps l.quiet and l.trip up to date. An idle link costs nothing: watchSilence notices if that dies.
func (l *link) watchAnswers() error {
	ctx := l.conn.Context()
	var w watched
	var trips [5]time.Duration
	for i := range trips {
		trips[i] = l.usualTrip()
	}
	for looks, samples := 0, 0; ; looks-- {
		var look <-chan time.Time
		wrote := l.wrote
		if l.quiet.Load() { // a ping says when it is worth looking sooner
			look, wrote = time.After(l.conf.Timing.Silence/2), nil
		} else if looks > 0 {
			look, wrote = time.After(l.ackTime()), nil
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-look:
		case <-l.stirred:
		case <-l.pinged:
			if err := l.revive(ctx, w.received); err != nil {
				return err
			}
			looks = idleLooks + 1
		case <-wrote:
			looks = idleLooks + 1
			continue
		}
		select {
		case <-l.wrote:
			looks = idleLooks + 1
		default:
		}
		s := l.conn.ConnectionStats()
		if s.PacketsReceived != w.received {
			trips[samples%len(trips)] = s.LatestRTT
			samples++
			l.trip.Store(int64(slices.Sorted(slices.Values(trips[:]))[len(trips)/2]))
		}
		if kind := w.observe(time.Now(), 0, s.PacketsReceived, s.PacketsSent); kind != 0 {
			l.quiet.Store(kind == PeerSilent)
			l.changed.Signal()
		}
	}
}

// heard is called for each frame of the peer, which ends its quiet at once.
func (l *link) heard() {
	if l.quiet.Load() {
		pace.Wake(l.stirred)
	}
}

// revive sends a frame, because a ping of the peer has got through. A peer that has restarted then ends the link. If
// a quiet one stays quiet, QUIC is waiting out a long pause with a full window (RFC 9002, section 6.2.1), and a new link is quicker.
func (l *link) revive(ctx context.Context, received uint64) error {
	now := l.conn.ConnectionStats().PacketsReceived
	if l.quiet.Load() && now != received {
		return nil
	}
	pace.Wake(l.poke)
	select {
	case <-time.After(l.ackTime()):
	case <-l.stirred:
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	if l.quiet.Load() && l.conn.ConnectionStats().PacketsReceived == now {
		return errStale
	}
	return nil
}
