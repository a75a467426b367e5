package net

import (
	"context"
	"time"
)

// watchSilence tells the driver when the peer becomes silent. This means that no packet
// arrives although QUIC has sent something that the peer must acknowledge within a
// round trip. The connection would end only after its idle timeout, and until then the
// driver would wait for the peer's messages.
//
// If a link stays silent, either side ends it, so that a dead peer does not count as up.
// Then the dialer makes a new one. The old connection could be slow even if the peer is
// alive, because QUIC repeats lost packets after pauses that double each time (RFC 9002,
// section 6.2.1). If the network is down for ten seconds, the old connection may take
// another ten seconds to notice that it is up again.
func (l *link) watchSilence() error {
	silence := l.conf.Timing.Silence
	tick := time.NewTicker(silence / 2)
	defer tick.Stop()
	ctx := l.conn.Context()
	var w watched
	for {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case now := <-tick.C:
			if now.Sub(l.since) > quietFor {
				l.log.linkStillUp(l.peer, l.conn.RemoteAddr(), now)
			}
			s := l.conn.ConnectionStats()
			patience := max(silence, 3*(s.SmoothedRTT+4*s.MeanDeviation)) // RFC 9002, section 6.2.1
			event := Event{From: l.peer.id}
			event.Kind = w.observe(now, patience, s.PacketsReceived, s.PacketsSent)
			if event.Kind != 0 {
				if err := l.inbox.put(ctx, event, 0); err != nil {
					return err
				}
			}
			if w.silent && now.Sub(w.since) >= 2*patience {
				return errSilent
			}
		}
	}
}

// watched has the packet counters of a link at the last look.
type watched struct {
	received uint64
	sent     uint64
	repeats  int       // number of looks since the last received packet at which more had been sent
	since    time.Time // the first of these looks
	silent   bool
}

// observe returns the event for the driver, or 0. QUIC repeats packets that need an answer
// until there is one. An acknowledgement is sent only once, and silence may follow it.
func (w *watched) observe(now time.Time, patience time.Duration, received, sent uint64) Kind {
	if received != w.received {
		heard := w.silent
		*w = watched{received: received, sent: sent}
		if heard {
			return PeerHeard
		}
		return 0
	}
	if sent != w.sent {
		w.sent = sent
		if w.repeats++; w.repeats == 1 {
			w.since = now
		}
	}
	if w.silent || w.repeats < 2 || now.Sub(w.since) < patience {
		return 0
	}
	w.silent = true
	return PeerSilent
}
