package net

import (
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
)

// Stats is a snapshot for metrics. The counters start with the process.
type Stats struct {
	Held    Size             // size of the outbox
	Refused map[Cause]uint64 // connections refused by this node, or by a peer
	Peers   []PeerStats      // in roster order; the entry of this node stays zero
}

// PeerStats has the statistics for one peer.
type PeerStats struct {
	Up         bool      // there is a link; after this process was paused for seconds, the peer must have been heard again
	Since      time.Time // start of the current link, or end of the last one; zero: there was none
	Addr       string    // remote address of the current link
	RTT        time.Duration
	Window     uint64    // congestion window of the current link: the maximum number of bytes in flight
	Floor      uint64    // random loss does not shrink Window below this; 0: it has no floor, see [Config].NoWindowFloor
	PacketSize int       // of this node's full packets on the current link, without UDP and IP; 0: unknown
	Links      uint64    // number of links so far, which is one more than reconnects
	LastError  string    // the reason for the last failure
	Rules      bft.Rules // the newest rules that the peer's program knows, up to our own, according to the last link

	Wire    Wire    // sum over all links
	Control Traffic // in frames
	Push    Traffic // in pushes
	Request Traffic // in requests; In has those served, and Out those made; the bytes include answers

	MessagesIn, MessagesOut uint64
	Violations              uint64 // number of links that ended because the peer violated the wire format

	InboxFrames, InboxBytes int // waiting for the driver
	PushQueue               int // waiting for a stream
	Backlog                 int // messages in the outbox that were not sent yet, or have to wait
}

// Traffic counts units of one kind, and their bytes of payload with this package's
// framing.
type Traffic struct {
	In, Out           uint64
	BytesIn, BytesOut uint64
	Dropped           uint64 // units of this node that were not sent, or got no answer
	Refused           uint64 // units of the peer that the handler refused
	Delayed           uint64 // units of the peer that had to wait for its budget
}

// Stats returns a snapshot. It locks one part after the other, so the numbers may not
// match exactly.
func (t *Transport) Stats() Stats {
	s := Stats{
		Held:    t.outbox.held(),
		Refused: t.refusals.snapshot(),
		Peers:   make([]PeerStats, len(t.peers)),
	}
	for i, p := range t.peers {
		if p.id != t.conf.Self {
			s.Peers[i] = p.stats()
			s.Peers[i].InboxFrames, s.Peers[i].InboxBytes = t.inbox.depth(p.id)
			s.Peers[i].Backlog = t.outbox.backlog(p.id)
		}
	}
	return s
}

// RTT returns the smoothed round-trip time of the link to a peer; 0 if there is no
// link.
func (t *Transport) RTT(id bft.ID) time.Duration {
	if l := t.peers[id].current(); l != nil {
		return l.conn.ConnectionStats().SmoothedRTT
	}
	return 0
}

// MinRTT returns the shortest round trip on the link to a peer; 0 if there is no link.
// It shows the delay of the network without that of busy processors.
func (t *Transport) MinRTT(id bft.ID) time.Duration {
	if l := t.peers[id].current(); l != nil {
		return l.conn.ConnectionStats().MinRTT
	}
	return 0
}

func (p *peer) stats() PeerStats {
	c := &p.count
	s := PeerStats{
		Links:       c.links.Load(),
		Control:     c.control.snapshot(),
		Push:        c.push.snapshot(),
		Request:     c.request.snapshot(),
		MessagesIn:  c.control.messagesIn.Load(),
		MessagesOut: c.control.messagesOut.Load(),
		Violations:  c.violations.Load(),
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	s.LastError, s.Since, s.Rules = p.lastErr, p.lost, p.rules
	if l := p.link; l != nil {
		p.sumWire(l)
		s.Up = !l.pause.doubtful(time.Now())
		s.Since = l.since
		s.Addr = l.conn.RemoteAddr().String()
		quic := l.conn.ConnectionStats()
		s.RTT, s.Window = quic.SmoothedRTT, quic.CongestionWindow
		s.Floor = uint64(l.window.least.Load())
		s.PacketSize = packetSize(l.conn)
		s.PushQueue = len(l.pushes)
	}
	s.Wire = p.wire
	return s
}

// counters of one peer.
type counters struct {
	links, violations      atomic.Uint64
	control, push, request traffic
}

type traffic struct {
	unitsIn, unitsOut, bytesIn, bytesOut atomic.Uint64
	messagesIn, messagesOut              atomic.Uint64
	dropped, refused, delayed            atomic.Uint64
}

func (c *traffic) countIn(bytes, messages int) {
	c.unitsIn.Add(1)
	c.bytesIn.Add(uint64(bytes))
	c.messagesIn.Add(uint64(messages))
}

func (c *traffic) countOut(bytes, messages int) {
	c.unitsOut.Add(1)
	c.bytesOut.Add(uint64(bytes))
	c.messagesOut.Add(uint64(messages))
}

func (c *traffic) snapshot() Traffic {
	return Traffic{
		In: c.unitsIn.Load(), Out: c.unitsOut.Load(),
		BytesIn: c.bytesIn.Load(), BytesOut: c.bytesOut.Load(),
		Dropped: c.dropped.Load(), Refused: c.refused.Load(), Delayed: c.delayed.Load(),
	}
}

// refusals counts refused connections by cause.
type refusals struct {
	mu sync.Mutex
	by map[Cause]uint64
}

func (r *refusals) count(c Cause) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.by == nil {
		r.by = make(map[Cause]uint64)
	}
	r.by[c]++
}

func (r *refusals) snapshot() map[Cause]uint64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.by)
}

// Wire counts the packets of QUIC with their headers, including acknowledgements and
// retransmissions, but without UDP and IP.
type Wire struct {
	PacketsIn, PacketsOut uint64
	BytesIn, BytesOut     uint64
	// PacketsLost counts the packets of this node that were declared lost. Some of them
	// arrive later.
	PacketsLost uint64
}

func wireOf(s quic.ConnectionStats) Wire {
	return Wire{
		PacketsIn: s.PacketsReceived, PacketsOut: s.PacketsSent,
		BytesIn: s.BytesReceived, BytesOut: s.BytesSent, PacketsLost: s.PacketsLost,
	}
}

// sumWire adds the traffic of a link since the last call to the sum of its peer. The
// caller must hold the peer's lock. The last call comes after the end of the link, so
// the sums include every link and never decrease.
func (p *peer) sumWire(l *link) {
	now := wireOf(l.conn.ConnectionStats())
	now.PacketsLost = max(now.PacketsLost, l.summed.PacketsLost) // QUIC sometimes reduces this number
	p.wire.PacketsIn += now.PacketsIn - l.summed.PacketsIn
	p.wire.PacketsOut += now.PacketsOut - l.summed.PacketsOut
	p.wire.BytesIn += now.BytesIn - l.summed.BytesIn
	p.wire.BytesOut += now.BytesOut - l.summed.BytesOut
	p.wire.PacketsLost += now.PacketsLost - l.summed.PacketsLost
	l.summed = now
}
