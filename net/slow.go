package net

import (
	"net"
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

// timingFor returns the timing for a path with this round trip.
func (t *Transport) timingFor(trip time.Duration) Timing {
	timing := t.conf.Timing
	timing.Handshake = max(timing.Handshake, handshakeTrips*trip)
	timing.IdleTimeout = max(timing.IdleTimeout, handshakeTrips*trip)
	return timing
}

// timingOf returns the timing for a new connection with a peer.
func (t *Transport) timingOf(p *peer) Timing { return t.timingFor(p.pings.watch.trip()) }

// quicConfigFor returns the settings for an incoming connection. A stranger gets the usual ones.
func (t *Transport) quicConfigFor(client *quic.ClientInfo) (*quic.Config, error) {
	trip := t.tripTo(client.RemoteAddr)
	t.hosted.mu.Lock()
	defer t.hosted.mu.Unlock()
	for _, g := range t.hosted.guests {
		trip = max(trip, g.transport.tripTo(client.RemoteAddr))
	}
	return quicConfig(t.timingFor(trip), len(t.conf.Peers)), nil
}

// tripTo returns the round trip of pings to the peer with an address, or 0.
func (t *Transport) tripTo(addr net.Addr) time.Duration {
	if id, known := t.addresses.peerAt(addr); known {
		return t.peers[id].pings.watch.trip()
	}
	return 0
}
