package testnet

import (
	"bytes"
	"context"
	"math/rand/v2"
	stdnet "net"
	"net/netip"
	"os"
	"slices"
	"sort"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/net"
)

// Network is a network in memory, for real nodes under package synctest. Processors and disks take no time there, so
// whatever a test measures is message delays and timers.
type Network struct {
	mu    sync.Mutex
	delay func(from, to int) time.Duration
	hosts map[netip.AddrPort]*host
	nodes []*host
	cut   func(from, to int) bool // whether packets between these nodes are lost; nil: none are

	loss   float64
	jitter time.Duration
	dice   *rand.Rand
}

// Absence is a way of being away.
type Absence string

const (
	Present Absence = ""
	Frozen  Absence = "frozen" // its packets wait, in both directions; unlike in a stopped process, its timers run
	CutOff  Absence = "cut off"
)

// host is the place of a node. The lock of the network protects it.
type host struct {
	node   int
	addr   netip.AddrPort
	away   Absence
	socket *socket
	held   []packet // to it and from it, while it is frozen
	uplink *Bottleneck
	last   map[*host]time.Time // when its newest packet arrives, by receiver
}

type packet struct {
	from, to *host
	data     []byte
	due      time.Time // zero: it has not left yet
}

// NewNetwork connects these peers. It must be called in a [Bubble].
func NewNetwork(peers []net.Peer, delay time.Duration) *Network {
	s := &Network{delay: func(_, _ int) time.Duration { return delay }, hosts: map[netip.AddrPort]*host{}, dice: rand.New(rand.NewPCG(1, 1))}
	for _, p := range peers {
		s.Add(p.Addr)
	}
	return s
}

// Add connects another host, and returns its number.
func (s *Network) Add(addr string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := &host{node: len(s.nodes), addr: netip.MustParseAddrPort(addr), last: map[*host]time.Time{}}
	s.hosts[h.addr], s.nodes = h, append(s.nodes, h)
	return h.node
}

// Listen opens a socket at a node's address.
func (s *Network) Listen(node int) stdnet.PacketConn {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.nodes[node]
	h.socket = &socket{net: s, host: h}
	return h.socket
}

// Set makes a node be away, or present again.
func (s *Network) Set(node int, away Absence) {
	s.mu.Lock()
	defer s.mu.Unlock()
	h := s.nodes[node]
	held := h.held
	h.away, h.held = away, nil
	for _, p := range held {
		s.forward(p)
	}
}

// Partition sets which packets are lost from now on.
func (s *Network) Partition(cut func(from, to int) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.cut = cut
}

// SetDelays sets how long packets take from now on.
func (s *Network) SetDelays(delay func(from, to int) time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.delay = delay
}

// forward moves a packet on: from its sender to the line, or from the line into the socket.
func (s *Network) forward(p packet) {
	at := p.to
	if p.due.IsZero() {
		at = p.from
	}
	switch {
	case at.away == Frozen:
		at.held = append(at.held, p)
	case at.away == CutOff || p.to.socket == nil || s.cut != nil && s.cut(p.from.node, p.to.node):
	case p.due.IsZero():
		if p.due = s.arrival(p); p.due.IsZero() {
			return
		}
		fallthrough
	default:
		queue := p.to.socket.queue
		after := sort.Search(len(queue), func(i int) bool { return queue[i].due.After(p.due) })
		p.to.socket.queue = slices.Insert(queue, after, p)
		p.to.socket.changed.Signal()
	}
}

// socket is a net.PacketConn.
type socket struct {
	net     *Network
	host    *host
	changed pace.Broadcast

	queue           []packet // on their way here, in order
	closed, expired bool
}

func (c *socket) WriteTo(data []byte, to stdnet.Addr) (int, error) {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	at := to.(*stdnet.UDPAddr).AddrPort()
	if h := c.net.hosts[netip.AddrPortFrom(at.Addr().Unmap(), at.Port())]; h != nil {
		c.net.forward(packet{from: c.host, to: h, data: bytes.Clone(data)})
	}
	return len(data), nil
}

func (c *socket) ReadFrom(into []byte) (int, stdnet.Addr, error) {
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
func (c *socket) take() (p packet, wait time.Duration, err error) {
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
		if p, c.queue = c.queue[0], c.queue[1:]; c.host.away == Present {
			return p, 0, nil
		}
		c.net.forward(p)
	}
}

func (c *socket) change(do func()) error {
	c.net.mu.Lock()
	defer c.net.mu.Unlock()
	do()
	c.changed.Signal()
	return nil
}

func (c *socket) Close() error {
	return c.change(func() { c.closed, c.host.socket = true, nil })
}

// SetReadDeadline knows only what QUIC needs: now, and never.
func (c *socket) SetReadDeadline(t time.Time) error {
	return c.change(func() { c.expired = !t.IsZero() })
}

func (c *socket) LocalAddr() stdnet.Addr         { return stdnet.UDPAddrFromAddrPort(c.host.addr) }
func (*socket) SetDeadline(time.Time) error      { return nil }
func (*socket) SetWriteDeadline(time.Time) error { return nil }

// Requester answers the requests of a node in place of its transport.
type Requester func(ctx context.Context, to bft.ID, kind byte, body []byte, limit int, progress func()) ([]byte, error)

// Request calls r.
func (r Requester) Request(ctx context.Context, to bft.ID, kind byte, body []byte, limit int, progress func()) ([]byte, error) {
	return r(ctx, to, kind, body, limit, progress)
}

// Always returns a [Requester] that gives the same answer to all requests.
func Always(answer []byte, err error) Requester {
	return func(context.Context, bft.ID, byte, []byte, int, func()) ([]byte, error) { return answer, err }
}
