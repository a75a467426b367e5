package net

import (
	"net"
	"slices"
	"sync"
	"time"

	"github.com/quic-go/quic-go"
)

// A fixed timeout would be a bound on delays: over a slower path, no handshake or request would ever end. So the times in
// [Timing] are minimums, which grow with the round trip. Pings measure it until there is a link.

// handshakeTrips is for how many round trips a peer can be silent during a handshake. QUIC allows twice that for all of it.
const handshakeTrips = 4

// stopwatch times one ping after the other. The zero value has no round trip.
type stopwatch struct {
	mu     sync.Mutex
	number uint32 // of the timed ping; 0: none
	began  time.Time
	least  time.Duration    // what its round trip is known to take
	latest [2]time.Duration // the results before
}

func (s *stopwatch) ping(number uint32, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.number == 0 {
		s.number, s.began, s.least = number, now, 0
	}
}

// pong records a pong. That of a later ping only ends the measurement, because the peer may have been down until then.
func (s *stopwatch) pong(number uint32, now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.number == 0 {
		return
	}
	if number <= s.number {
		s.least = now.Sub(s.began)
	}
	if number >= s.number {
		s.number, s.latest = 0, [2]time.Duration{s.latest[1], s.least}
	}
}

// trip returns the lesser of two results, so that a peer that was frozen once does not count as slow.
func (s *stopwatch) trip() time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return min(s.latest[0], s.latest[1])
}

// reset keeps the results of two outages apart.
func (s *stopwatch) reset() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.number, s.latest = 0, [2]time.Duration{}
}

// timingOf returns the timing for a new connection with a peer.
func (t *Transport) timingOf(p *peer) Timing {
	timing, least := t.conf.Timing, handshakeTrips*p.pings.watch.trip()
	timing.Handshake, timing.IdleTimeout = max(timing.Handshake, least), max(timing.IdleTimeout, least)
	return timing
}

// quicConfigFor returns the settings for an incoming connection. Its address does not show which list of members it is for.
func (t *Transport) quicConfigFor(client *quic.ClientInfo) (*quic.Config, error) {
	timing := t.timingAt(client.RemoteAddr)
	t.hosted.mu.Lock()
	defer t.hosted.mu.Unlock()
	for _, g := range t.hosted.guests {
		if other := g.transport.timingAt(client.RemoteAddr); other.Handshake > timing.Handshake {
			timing = other
		}
	}
	return quicConfig(timing, len(t.conf.Peers)), nil
}

// timingAt returns the timing for a handshake from an address. A stranger gets the usual one.
func (t *Transport) timingAt(addr net.Addr) Timing {
	if id, known := t.addresses.peerAt(addr); known {
		p := t.peers[id]
		if timing := t.timingOf(p); timing.Handshake > t.conf.Timing.Handshake && p.admitSlow(time.Now(), 2*timing.Handshake) {
			return timing
		}
	}
	return t.conf.Timing
}

// admitSlow reports whether one more handshake of the peer may last so long. Without a limit, a faulty peer that answers pings
// late could keep all places at the door.
func (p *peer) admitSlow(now time.Time, lasts time.Duration) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	free := slices.IndexFunc(p.slowUntil[:], now.After)
	if free >= 0 {
		p.slowUntil[free] = now.Add(lasts)
	}
	return free >= 0
}
