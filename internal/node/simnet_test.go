package node

import (
	"bytes"
	stdnet "net"
	"net/netip"
	"os"
	"sync"
	"testing"
	"time"

	"abad/internal/pace"
)

// simnet is a network in memory, for real nodes under package synctest. Processors and disks take no time there, so
// whatever a test measures is message delays and timers.
type simnet struct {
	mu    sync.Mutex
	delay time.Duration // one way
	hosts map[netip.AddrPort]*simHost
	nodes []*simHost
	cut   func(from, to int) bool // whether packets between these nodes are lost; nil: none are
}

// absence is a way of being away.
type absence string

const (
	present absence = ""
	frozen  absence = "frozen" // its packets wait, in both directions; unlike in a stopped process, its timers run
	cutOff  absence = "cut off"
)

// simHost is the place of a node. The lock of the network protects it.
type simHost struct {
	node   int
	addr   netip.AddrPort
	away   absence
	socket *simSocket
	held   []simPacket // to it and from it, while it is frozen
}

type simPacket struct {
	from, to *simHost
	data     []byte
	due      time.Time // zero: it has not left yet
}

// newSimCluster returns a cluster on a simnet. It must be called in a bubble.
func newSimCluster(t testing.TB, n int, delay time.Duration) (*cluster, *simnet) {
	c := newCluster(t, n)
	s := &simnet{delay: delay, hosts: map[netip.AddrPort]*simHost{}}
	for i := range c.confs {
		h := &simHost{node: i, addr: netip.MustParseAddrPort(c.confs[i].Peers[i].Addr)}
		s.hosts[h.addr], s.nodes = h, append(s.nodes, h)
		c.confs[i].hooks.socket = func() stdnet.PacketConn {
			s.mu.Lock()
			defer s.mu.Unlock()
			h.socket = &simSocket{net: s, host: h}
			return h.socket
		}
	}
	return c, s
}

// set makes a node be away, or present again.
func (s *simnet) set(node int, away absence) {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.nodes[node]
	held := h.held
	h.away, h.held = away, nil
	for _, p := range held {
		s.forward(p)
	}
}

// partition sets which packets are lost from now on.
func (s *simnet) partition(cut func(from, to int) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cut = cut
}

// forward moves a packet on: from its sender to the line, or from the line into the socket.
func (s *simnet) forward(p simPacket) {
	at := p.to
	if p.due.IsZero() {
		at = p.from
	}
	switch {
	case at.away == frozen:
		at.held = append(at.held, p)
	case at.away == cutOff || p.to.socket == nil || s.cut != nil && s.cut(p.from.node, p.to.node):
	case p.due.IsZero():
		p.due = time.Now().Add(s.delay)
		fallthrough
	default:
		p.to.socket.queue = append(p.to.socket.queue, p)
		p.to.socket.changed.Signal()
	}
}

// simSocket is a net.PacketConn.
type simSocket struct {
	net     *simnet
	host    *simHost
	changed pace.Broadcast

	queue           []simPacket // on their way here, in order
	closed, expired bool
}

func (c *simSocket) WriteTo(data []byte, to stdnet.Addr) (int, error) {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	at := to.(*stdnet.UDPAddr).AddrPort()
	if h := c.net.hosts[netip.AddrPortFrom(at.Addr().Unmap(), at.Port())]; h != nil {
		c.net.forward(simPacket{from: c.host, to: h, data: bytes.Clone(data)})
	}
	return len(data), nil
}

func (c *simSocket) ReadFrom(into []byte) (int, stdnet.Addr, error) {
	for {
		changed := c.changed.Next()
		p, wait, err := c.take()
		if err != nil {
			return 0, nil, err
		}
		if wait == 0 {
			return copy(into, p.data), stdnet.UDPAddrFromAddrPort(p.from.addr), nil
		}
		select {
		case <-changed:
		case <-time.After(wait):
		}
	}
}

// take returns the next packet that has arrived, or how long to wait for it.
func (c *simSocket) take() (p simPacket, wait time.Duration, err error) {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	for {
		switch {
		case c.closed:
			return p, 0, stdnet.ErrClosed
		case c.expired:
			return p, 0, os.ErrDeadlineExceeded
		case len(c.queue) == 0:
			return p, time.Hour, nil
		case time.Now().Before(c.queue[0].due):
			return p, time.Until(c.queue[0].due), nil
		}
		if p, c.queue = c.queue[0], c.queue[1:]; c.host.away == present {
			return p, 0, nil
		}
		c.net.forward(p)
	}
}

func (c *simSocket) change(do func()) error {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	do()
	c.changed.Signal()
	return nil
}

func (c *simSocket) Close() error {
	return c.change(func() { c.closed, c.host.socket = true, nil })
}

// SetReadDeadline knows only what QUIC needs: now, and never.
func (c *simSocket) SetReadDeadline(t time.Time) error {
	return c.change(func() { c.expired = !t.IsZero() })
}

func (c *simSocket) LocalAddr() stdnet.Addr         { return stdnet.UDPAddrFromAddrPort(c.host.addr) }
func (*simSocket) SetDeadline(time.Time) error      { return nil }
func (*simSocket) SetWriteDeadline(time.Time) error { return nil }
