package net

import "github.com/quic-go/quic-go"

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
