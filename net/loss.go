package net

import (
	"bytes"
	"net"
	"net/netip"
	"sync"
	"syscall"
	"time"

	"github.com/quic-go/quic-go"
)

// A lost packet holds up all later votes on its link for more than a round trip. With f nodes down, every block
// needs the votes of every link, and waits for each loss. So a link that loses packets although it has little
// to carry sends each of them twice. QUIC drops the one that comes second. This departs from RFC 9002, section 7,
// so [Config].NoDuplicates turns it off.
const (
	// lossyPackets is within how many packets two losses make a link lossy.
	lossyPackets = 500
	// twiceFor is how long it then sends them twice. It sees hardly any losses in that time.
	twiceFor = time.Minute
	// twiceRate is the most that it may carry, in bytes per second: congestion control does not know of the copies.
	twiceRate = 128 << 10
	// copyAfter is the time between a packet and its copy, because losses come in bursts.
	copyAfter = 5 * time.Millisecond
)

// losses is what a link knows about its lost packets. Only the goroutine that watches the link uses it.
type losses struct {
	last   quic.ConnectionStats // at the last look
	looked time.Time
	sent   uint64 // packets until the last loss; 0: there was none
	until  time.Time
}

// twice reports whether to send packets twice. If round trips are longer than the path, there is a queue. Then
// the losses come from too many packets, and copies would make it worse.
func (l *losses) twice(now time.Time, s quic.ConnectionStats) bool {
	light := float64(s.BytesSent-l.last.BytesSent) <= twiceRate*now.Sub(l.looked).Seconds() && s.SmoothedRTT < s.MinRTT*3/2
	if light && s.PacketsLost > l.last.PacketsLost {
		if l.sent > 0 && s.PacketsSent-l.sent < lossyPackets || s.PacketsLost > l.last.PacketsLost+1 {
			l.until = now.Add(twiceFor)
		}
		l.sent = s.PacketsSent
	}
	l.last, l.looked = s, now
	return light && now.Before(l.until)
}

// lossy has the addresses that get each packet twice.
type lossy struct {
	mu    sync.RWMutex
	addrs map[netip.AddrPort]bool
}

func (l *lossy) set(addr net.Addr, twice bool) {
	udp, ok := addr.(*net.UDPAddr)
	if !ok {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if delete(l.addrs, udp.AddrPort()); twice {
		l.addrs[udp.AddrPort()] = true
	}
}

func (l *lossy) has(addr *net.UDPAddr) bool {
	l.mu.RLock()
	defer l.mu.RUnlock()
	return l.addrs[addr.AddrPort()]
}

// wrap returns a socket that makes the copies. Another kind of system socket stays as it is, because QUIC sets its options.
func (l *lossy) wrap(c net.PacketConn) net.PacketConn {
	switch udp := c.(type) {
	case socket:
		return &twiceConn{udp, l}
	case syscall.Conn:
		return c
	}
	return &twicePackets{c, l}
}

type twiceConn struct {
	socket
	lossy *lossy
}

// WriteMsgUDP sends a packet or a burst of them. The bursts of a batch get no copies.
func (c *twiceConn) WriteMsgUDP(data, oob []byte, to *net.UDPAddr) (n, oobn int, err error) {
	if len(data) <= 2*largePacket && c.lossy.has(to) {
		data, oob := bytes.Clone(data), bytes.Clone(oob)
		time.AfterFunc(copyAfter, func() { _, _, _ = c.socket.WriteMsgUDP(data, oob, to) }) // it is only a copy
	}
	return c.socket.WriteMsgUDP(data, oob, to)
}

// twicePackets is twiceConn for a socket in memory.
type twicePackets struct {
	net.PacketConn
	lossy *lossy
}

func (c *twicePackets) WriteTo(data []byte, to net.Addr) (int, error) {
	if udp, ok := to.(*net.UDPAddr); ok && c.lossy.has(udp) {
		data := bytes.Clone(data)
		time.AfterFunc(copyAfter, func() { _, _ = c.PacketConn.WriteTo(data, to) }) // it is only a copy
	}
	return c.PacketConn.WriteTo(data, to)
}
