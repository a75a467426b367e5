package net

import (
	"context"
	"fmt"
	"io"
	"net"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go/testutils/simnet"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/netem"
	"abad/internal/testing/tier"
)

// route is the way from one node to all others, under synctest.
type route struct {
	net.PacketConn
	limit   atomic.Int64 // larger packets are lost
	refuses atomic.Bool  // whether the system says so
	largest atomic.Int64 // of those that got through
	bytes   atomic.Int64 // of all packets
}

const (
	wide      = 1500 - 28
	narrowest = 1228 - 28 // RFC 9000, section 14
	cut       = 0
)

func (r *route) WriteTo(p []byte, to net.Addr) (int, error) {
	size := int64(len(p))
	r.bytes.Add(size)
	if size <= r.limit.Load() {
		r.largest.Store(max(size, r.largest.Load()))
		return r.PacketConn.WriteTo(p, to)
	}
	if r.refuses.Load() {
		return 0, syscall.EMSGSIZE
	}
	return len(p), nil
}

// SyscallConn makes quic-go believe that it has forbidden fragments. Otherwise it tries no larger packets.
func (r *route) SyscallConn() (syscall.RawConn, error) { return obliging{}, nil }

type obliging struct{ syscall.RawConn }

func (obliging) Control(func(uintptr)) error { return nil }

// startOnRoutes starts nodes with the times of a daemon, under synctest.
func startOnRoutes(t *testing.T, network netem.Network, limit int64, adapt func(*Config)) (*testCluster, []*route) {
	t.Helper()
	n := len(network.Delay)
	c := newCluster(t, n, adapt)
	c.air = new(simnet.PerfectRouter)
	var addrs []string
	for _, p := range c.peers {
		addrs = append(addrs, p.Addr)
	}
	var routes []*route
	for id := range bft.ID(n) {
		slow, err := network.Wrap(int(id), addrs)
		if err != nil {
			t.Fatal(err)
		}
		r := new(route)
		r.limit.Store(limit)
		conf := c.config(id)
		conf.Timing, conf.Conn = Timing{}, c.socket(addrs[id])
		conf.Wrap = func(socket net.PacketConn) net.PacketConn {
			r.PacketConn = slow(socket)
			return r
		}
		c.startWith(id, conf)
		routes = append(routes, r)
	}
	for _, node := range c.nodes {
		node.linksUp(t, n-1)
	}
	return c, routes
}

// deliver sends a message of this size to the other of two nodes, and returns how long that took.
func (c *testCluster) deliver(from bft.ID, size int) time.Duration {
	c.t.Helper()
	began := time.Now()
	c.nodes[from].Send(Outgoing{Topic: "deliver", To: 1 - from, Msg: make([]byte, size)})
	defer c.nodes[from].ReleaseTopic("deliver")
	c.nodes[1-from].until(c.t, "the message", func(e Event) bool { return len(e.Msgs) > 0 && len(e.Msgs[0]) == size })
	return time.Since(began)
}

// every calls a function again and again, until the test ends.
func every(t *testing.T, pause time.Duration, do func()) {
	go func() {
		for pace.Sleep(t.Context(), pause) == nil {
			do()
		}
	}()
}

// drive takes the events of both nodes, as their drivers would.
func (c *testCluster) drive(t *testing.T) {
	every(t, time.Second, func() {
		for _, node := range c.nodes {
			for some := true; some; {
				_, some = node.Inbox().Take()
			}
		}
	})
}

func (c *testCluster) linkOf(id bft.ID) PeerStats { return c.nodes[id].Stats().Peers[1-id] }

const searchTakes = 15 * time.Second // on an idle link

// Packets are as large as the path allows, from the first link on.
func TestPacketsFitThePath(t *testing.T) {
	for _, limit := range []int64{wide, 1420 - 28, 1280 - 48, narrowest} {
		t.Run(fmt.Sprint(limit), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, routes := startOnRoutes(t, netem.Uniform(2, 10*time.Millisecond), limit, nil)
				c.deliver(0, 300_001)
				c.deliver(1, 300_002)
				time.Sleep(searchTakes)
				for id := range bft.ID(2) {
					routes[id].largest.Store(0)
					before := c.linkOf(id).Wire
					c.deliver(id, 1_000_000)
					s, most := c.linkOf(id), int(min(limit, largePacket))
					if s.Links != 1 || s.PacketSize < most-searchStep || int64(s.PacketSize) != routes[id].largest.Load() {
						t.Errorf("node %d: %d links, packets of %d bytes, %d in the statistics", id, s.Links, routes[id].largest.Load(), s.PacketSize)
					}
					if mean := int((s.Wire.BytesOut - before.BytesOut) / (s.Wire.PacketsOut - before.PacketsOut)); mean < s.PacketSize*9/10 {
						t.Errorf("node %d: packets have %d bytes on average", id, mean)
					}
				}
			})
		})
	}
}

// One direction of a path becomes narrower, by a few bytes or by all that the standard allows. Small
// packets still get through, so nobody is silent.
func TestNarrowPath(t *testing.T) {
	tier.Slow(t)
	for from := range bft.ID(2) {
		for _, limit := range []int{narrowest, 1420 - 28, 1460 - 28} {
			for _, traffic := range []string{"idle", "votes", "batches"} {
				for _, size := range []int{1500, 300_000} {
					t.Run(fmt.Sprintf("node %d sends %d bytes beside %s through %d", from, size, traffic, limit), func(t *testing.T) {
						synctest.Test(t, func(t *testing.T) { narrowPath(t, from, limit, traffic, size) })
					})
				}
			}
		}
	}
}

func narrowPath(t *testing.T, from bft.ID, limit int, traffic string, size int) {
	network := netem.Uniform(2, 10*time.Millisecond)
	network.Jitter = 1
	c, routes := startOnRoutes(t, network, wide, func(conf *Config) {
		conf.OnPush = func(_ context.Context, _ bft.ID, _ []byte, _ int64, body io.Reader) error {
			_, err := io.Copy(io.Discard, body)
			return err
		}
	})
	time.Sleep(searchTakes)
	for id, node := range c.nodes {
		var epoch uint64
		every(t, 50*time.Millisecond, func() {
			if epoch++; traffic != "idle" {
				node.SetPosition(Position{Committed: epoch})
			}
			if traffic == "batches" {
				node.Push(bft.ID(1-id), nil, func() ([]byte, error) { return make([]byte, 20_000), nil })
			}
		})
	}
	time.Sleep(time.Second)
	routes[from].refuses.Store(from == 0)
	routes[from].limit.Store(int64(limit))
	// A packet that is only a few bytes too large can get through when QUIC repeats its data. Many cannot.
	for _, size := range []int{size, 100_000} {
		if took := c.deliver(from, size); took > 5*time.Second {
			t.Errorf("%d bytes took %v", size, took)
		}
	}
	c.drive(t)
	time.Sleep(searchTakes)
	if s, back := c.linkOf(from), c.linkOf(1-from); s.Links != 2 || s.PacketSize > limit || back.PacketSize < largePacket-searchStep {
		t.Errorf("%d links, packets of %d bytes there and %d back", s.Links, s.PacketSize, back.PacketSize)
	}
}

// A link that has fallen back searches again, less and less often.
func TestPathWidensAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, routes := startOnRoutes(t, netem.Uniform(2, 10*time.Millisecond), wide, nil)
		time.Sleep(searchTakes)
		routes[0].limit.Store(narrowest)
		c.deliver(0, 100_000)
		c.drive(t)
		warnings := c.nodes[0].log.count("WARN") + c.nodes[1].log.count("WARN")
		time.Sleep(4 * widenMin) // it searches after 1 and 3 of these
		routes[0].limit.Store(wide)
		time.Sleep(5 * widenMin) // and after 7
		if s := c.linkOf(0); s.Links != 5 || s.PacketSize < largePacket-searchStep {
			t.Errorf("%d links, packets of %d bytes", s.Links, s.PacketSize)
		}
		if c.nodes[0].log.count("WARN")+c.nodes[1].log.count("WARN") != warnings {
			t.Error("a search is logged as a failure")
		}
	})
}

// Packets that are lost by chance end no link, even while all requests wait for a slow peer.
func TestLossIsNoNarrowPath(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := netem.Uniform(2, 50*time.Millisecond)
		network.Jitter, network.Loss = 10, 0.03
		c, _ := startOnRoutes(t, network, wide, func(conf *Config) {
			conf.OnRequest = func(ctx context.Context, _ bft.ID, _ byte, _ []byte) ([]byte, error) {
				return nil, pace.Sleep(ctx, 4500*time.Millisecond)
			}
		})
		time.Sleep(searchTakes)
		for range 2 * requestStreams {
			every(t, time.Millisecond, func() { c.nodes[1].Request(t.Context(), 0, 1, nil, 0, nil) })
		}
		for range 200 {
			c.deliver(1, 50_000)
		}
		if s := c.linkOf(1); s.Links != 1 || s.PacketSize == smallPacket {
			t.Errorf("%d links, packets of %d bytes: %s", s.Links, s.PacketSize, s.LastError)
		}
	})
}

// A peer of release 112e69c declines probes, which is an answer. One that gives none loses its link.
func TestProbesOfOtherPeers(t *testing.T) {
	for _, answers := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			c := newCluster(t, 2, nil)
			c.air = new(simnet.PerfectRouter)
			conf := c.config(0)
			r := &route{PacketConn: c.socket(c.peers[0].Addr)}
			r.limit.Store(wide)
			conf.Timing, conf.Conn = Timing{}, r
			node := c.startWith(0, conf)
			c.older = true
			peer := c.rawLink()
			go io.Copy(io.Discard, peer.ctrl)
			var probes atomic.Int64
			go func() {
				for {
					stream, err := peer.conn.AcceptStream(t.Context())
					if err != nil {
						return
					}
					readBlock(stream, maxRequest, func(int) {})
					if probes.Add(1); answers {
						writeBlock(stream, declined, []byte("unknown request"))
					}
				}
			}()
			time.Sleep(searchTakes)
			r.limit.Store(cut)
			node.Send(Outgoing{Epoch: 1, To: 1, Msg: make([]byte, 100_000)})
			time.Sleep(100 * time.Millisecond)
			r.limit.Store(wide)
			time.Sleep(searchTakes)
			s := c.linkOf(0)
			if probes.Load() == 0 || s.Up != answers || s.PacketSize != 0 || r.largest.Load() <= smallPacket ||
				strings.Contains(s.LastError, errNarrow.Error()) == answers {
				t.Errorf("answers %t: %d probes, %+v", answers, probes.Load(), s)
			}
		})
	}
}
