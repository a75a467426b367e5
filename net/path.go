package net

import (
	"context"
	"errors"
	"io"
	"time"

	"abad/internal/base/pace"

	"github.com/quic-go/quic-go"
)

// A connection begins with small packets, and QUIC searches for the largest size that its path
// carries (RFC 8899). quic-go never goes back to a smaller one. If the path becomes narrower, as
// when a VPN starts, all full packets are lost, while small ones keep the connection alive. So a
// link that may be losing full packets sends a probe, and ends if that stays without an answer. The
// next connection searches again. Each node does this for the direction in which it sends.
const (
	// smallPacket is the packet size that every path for QUIC must carry (RFC 9000, section 14). With
	// IPv4, that is an MTU of 1,228.
	smallPacket = 1200
	// largePacket is the most that quic-go sends. Its search ends up to searchStep below the limit
	// of the path.
	largePacket = 1452
	searchStep  = 21

	// A probe is a request of this kind and size, which fills at least one packet. Any answer will
	// do: release 112e69c declines it.
	probeKind = 255
	probeSize = 2 * largePacket
	// probeTimeouts is how many of QUIC's timeouts a probe may take. These double, so it can be
	// lost four times by chance.
	probeTimeouts = 16
	// probeLooks is how many looks it may take at least. Looks, unlike time, do not pass while
	// this process stands still.
	probeLooks = 4

	// A link with smaller packets than an earlier one is replaced after widenMin, to search again.
	// That interrupts it for three round trips, so the time doubles, up to widenMax.
	widenMin = 10 * time.Minute
	widenMax = 24 * time.Hour
)

var (
	errNarrow = errors.New("large packets no longer get through")
	errWiden  = errors.New("trying larger packets again")
)

// tooLarge fits into no packet. It is also the body of probes.
var tooLarge [probeSize]byte

// packetSize returns the size of this node's full packets on a connection, or 0 if it is unknown, as
// with release 112e69c. quic-go tells it only by refusing a datagram.
func packetSize(conn *quic.Conn) int {
	const overhead = 1 + 20 + 16 // what it subtracts: flags, the longest connection id, and the tag
	var refused *quic.DatagramTooLargeError
	if !errors.As(conn.SendDatagram(tooLarge[:]), &refused) {
		return 0
	}
	return max(smallPacket, int(refused.MaxDatagramPayloadSize)+overhead)
}

// path is what a link knows about its way to the peer. Only the goroutine that watches the link
// uses it.
type path struct {
	last    quic.ConnectionStats // at the last look
	doubt   bool                 // full packets may have been lost since the last probe began
	probed  time.Time            // when it began
	looks   int                  // since then
	probing chan struct{}        // closed at its answer; nil: no probe waits
}

// lookAtPath returns an error if the link has to make room for one with another packet size.
func (l *link) lookAtPath(p *path, now time.Time, s quic.ConnectionStats, silent bool) error {
	// If full packets vanish, either later ones are acknowledged and QUIC sees the loss, or none are,
	// and it measures no round trip. An idle link sends too little to fill a packet.
	lost := s.BytesLost > p.last.BytesLost+smallPacket
	unanswered := s.BytesSent > p.last.BytesSent+smallPacket && s.LatestRTT == p.last.LatestRTT
	p.last, p.doubt = s, p.doubt || lost || unanswered
	if pace.Closed(p.probing) {
		p.probing = nil
	}
	size := packetSize(l.conn)
	switch {
	case p.probing != nil:
		p.looks++
		if !silent && p.looks >= probeLooks && now.Sub(p.probed) >= probeTimeouts*timeout(s) {
			return errNarrow
		}
	case p.doubt && size != smallPacket:
		answered := make(chan struct{})
		*p = path{last: s, probed: now, probing: answered}
		p.last.BytesSent += probeSize // no reason for the next one
		l.work.Go(func() {
			defer close(answered)
			l.probe(l.conn.Context())
		})
	}
	if size > 0 && l.peer.wasWider(size, now.Sub(l.since)) {
		return errWiden
	}
	return nil
}

// ackDelay is how long QUIC may hold back an acknowledgement.
const ackDelay = 25 * time.Millisecond

// timeout returns after how long QUIC first repeats a packet (RFC 9002, section 6.2.1).
func timeout(s quic.ConnectionStats) time.Duration {
	return s.SmoothedRTT + 4*s.MeanDeviation + ackDelay
}

// probe sends full packets, and returns when the peer has reacted to them, or the link has ended.
func (l *link) probe(ctx context.Context) {
	stream, err := l.conn.OpenStreamSync(ctx)
	if err != nil {
		return
	}
	defer stream.CancelRead(streamUnwanted)
	stream.SetPriority(urgencyControl, true)
	if writeBlock(stream, probeKind, tooLarge[:]) != nil {
		stream.CancelWrite(streamGone)
		return
	}
	io.CopyN(io.Discard, stream, 1)
}

func isProbe(kind byte, body []byte) bool { return kind == probeKind && len(body) == probeSize }

// wasWider reports whether a link of this age and packet size should be replaced, because an earlier
// one had larger packets.
func (p *peer) wasWider(size int, age time.Duration) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.widest = max(p.widest, size)
	if size+searchStep >= p.widest {
		p.widenAfter = 0
		return false
	}
	pause := max(widenMin, p.widenAfter)
	if age < pause {
		return false
	}
	p.widenAfter = min(2*pause, widenMax)
	return true
}
