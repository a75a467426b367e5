package net

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go/testutils/simnet"

	"abad/bft"
	"abad/internal/netem"
)

// holding keeps a node's packets back, as if it were frozen.
type holding struct {
	net.PacketConn
	mu   sync.Mutex
	on   bool
	held []func()
}

func (h *holding) WriteTo(p []byte, to net.Addr) (int, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if p = bytes.Clone(p); h.on {
		h.held = append(h.held, func() { h.PacketConn.WriteTo(p, to) })
		return len(p), nil
	}
	return h.PacketConn.WriteTo(p, to)
}

func (h *holding) set(on bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, send := range h.held {
		send()
	}
	h.on, h.held = on, nil
}

// awaitAnswers returns how long it takes until a peer answers, or does not.
func (n *testNode) awaitAnswers(peer bft.ID, want bool) time.Duration {
	began := time.Now()
	for changed := n.LinksChanged(); n.Answers(peer) != want; changed = n.LinksChanged() {
		<-changed
	}
	return time.Since(began)
}

// A frozen peer is known as such within round trips. When it is back, its link goes on, and Trip is what it was.
func TestQuietPeer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const delay = 50 * time.Millisecond
		c, routes := startOnRoutes(t, netem.Uniform(2, delay), wide, nil)
		time.Sleep(searchTakes)
		synctest.Wait()
		frozen := &holding{PacketConn: routes[1].PacketConn, on: true}
		routes[1].PacketConn = frozen
		node := c.nodes[0]
		for range 10 {
			node.Send(Outgoing{Epoch: 1, To: 1, Msg: []byte("vote")})
			time.Sleep(delay / 5)
		}
		if took := 2*delay + node.awaitAnswers(1, false); took > 6*delay {
			t.Errorf("it is quiet after %v", took)
		}
		time.Sleep(time.Second)
		frozen.set(false)
		if took := node.awaitAnswers(1, true); took > delay {
			t.Errorf("it answers after %v", took)
		}
		if trip := node.Trip(); trip < 2*delay || trip > 3*delay {
			t.Errorf("a round trip takes %v", trip)
		}
		if time.Sleep(time.Second); node.Stats().Peers[1].Links != 1 {
			t.Errorf("%+v", node.Stats().Peers[1])
		}
	})
}

// After a cut, a node whose window is full is heard within round trips, even if the other one gets through by itself.
func TestCutWithAFullWindow(t *testing.T) {
	const delay = 10 * time.Millisecond
	for full := range bft.ID(2) {
		for _, cutFor := range []time.Duration{300 * time.Millisecond, 900 * time.Millisecond, 10 * time.Second} {
			t.Run(fmt.Sprint(full, "/", cutFor), func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					c, routes := startOnRoutes(t, netem.Uniform(2, delay), wide, nil)
					time.Sleep(searchTakes)
					routes[0].limit.Store(cut)
					routes[1].limit.Store(cut)
					every(t, delay, func() { c.nodes[1-full].Send(Outgoing{Epoch: 1, To: full, Msg: []byte("vote")}) })
					c.nodes[full].Push(1-full, nil, func() ([]byte, error) { return make([]byte, 200_000), nil })
					time.Sleep(cutFor)
					routes[0].limit.Store(wide)
					routes[1].limit.Store(wide)
					if took := c.deliver(full, 100); took > pingPause+16*delay {
						t.Errorf("it takes %v", took)
					}
				})
			})
		}
	}
}

// A node that cannot dial has its links a few round trips after its start, whenever that is.
func TestRestartedNodeIsDialled(t *testing.T) {
	const delay = 10 * time.Millisecond
	for _, away := range []time.Duration{0, 700 * time.Millisecond, 4 * time.Second, 3 * eagerFor} {
		synctest.Test(t, func(t *testing.T) {
			c, routes := startOnRoutes(t, netem.Uniform(2, delay), wide, nil)
			time.Sleep(searchTakes)
			routes[0].limit.Store(cut) // it says no goodbye
			conf := c.nodes[0].conf
			c.nodes[0].stop()
			time.Sleep(away)
			slow, err := netem.Uniform(2, delay).Wrap(0, []string{c.peers[0].Addr, c.peers[1].Addr})
			if err != nil {
				t.Fatal(err)
			}
			conf.Conn, conf.Wrap = c.socket(c.peers[0].Addr), slow
			if took := c.startWith(0, conf).awaitAnswers(1, true); took > 16*delay {
				t.Errorf("after %v it takes %v", away, took)
			}
		})
	}
}

// Packets that are lost just after a handshake are retransmitted. The dial goes on, because the peer may have the link already.
func TestLossDuringHello(t *testing.T) {
	const delay = 150 * time.Millisecond
	synctest.Test(t, func(t *testing.T) {
		c, routes := startOnRoutes(t, netem.Uniform(2, delay), wide, nil)
		conf := c.nodes[1].conf
		c.nodes[1].stop()
		time.Sleep(time.Second)
		conf.Conn = c.socket(c.peers[1].Addr)
		// The handshake takes two delays, and the HELLO arrives after the third. Its answer is lost.
		time.AfterFunc(5*delay/2, func() { routes[0].limit.Store(cut) })
		time.AfterFunc(7*delay/2, func() { routes[0].limit.Store(wide) })
		c.startWith(1, conf).awaitAnswers(0, true)
		if time.Sleep(time.Minute); c.nodes[0].Stats().Peers[1].Links != 2 {
			t.Errorf("want one link for each start: %+v", c.nodes[0].Stats().Peers[1])
		}
	})
}

// Only a peer's own token for this node, from its own address, gets an answer. That is no larger than the ping.
func TestForgedPings(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := startOnRoutes(t, netem.Uniform(3, time.Millisecond), wide, nil)
		stranger, moved := c.socket("127.0.0.1:9"), c.socket("127.0.0.1:8")
		defer stranger.Close()
		defer moved.Close()
		c.nodes[0].addresses.remember(1, fromRoster, moved.LocalAddr())
		c.nodes[0].addresses.remember(2, fromRoster, moved.LocalAddr())
		ping := func(kind byte, from uint16, token []byte, name string) []byte {
			return append(append(append(binary.BigEndian.AppendUint16([]byte{kind}, from), 0, 0, 0, 1), token...), name...)
		}
		token := func(from, to bft.ID) []byte { return c.nodes[from].token(c.nodes[from].peers[to]) }
		good := ping(kindPing, 1, token(1, 0), defaultName)
		for what, packet := range map[string][]byte{
			"good":             good,
			"replayed":         good,
			"for another node": ping(kindPing, 1, token(1, 2), defaultName),
			"of another node":  ping(kindPing, 2, token(1, 0), defaultName),
			"of nobody":        ping(kindPing, 60_000, token(1, 0), defaultName),
			"of itself":        ping(kindPing, 0, token(0, 1), defaultName),
			"for other links":  ping(kindPing, 1, token(1, 0), "other"),
			"of no kind":       ping(3, 1, token(1, 0), defaultName),
			"short":            good[:pingHead-1],
		} {
			sender := moved
			if what == "replayed" {
				sender = stranger
			}
			if _, err := sender.WriteTo(packet, udpAddr(c.peers[0].Addr)); err != nil {
				t.Fatal(err)
			}
			sender.SetReadDeadline(time.Now().Add(time.Second))
			if n, _, err := sender.ReadFrom(make([]byte, wide)); (err == nil) != (what == "good") || n > len(packet) {
				t.Errorf("%s: %d bytes, %v", what, n, err)
			}
		}
	})
}

// A dial is given up only if the peer has missed packets. One that is slow answers every ping.
func TestPingsShowAGap(t *testing.T) {
	for name, c := range map[string]struct {
		kind    byte
		numbers []uint32
		gap     bool
	}{
		"all pongs, and a late one from before the dial": {kindPong, []uint32{3, 6, 7, 8}, false},
		"a pong is missing":    {kindPong, []uint32{6, 8}, true},
		"the peer pings":       {kindPing, []uint32{40, 41}, false},
		"a ping is missing":    {kindPing, []uint32{40, 42}, true},
		"the peer has started": {kindPing, []uint32{0}, true},
	} {
		p := pings{got: make(chan struct{}, 1), gap: make(chan struct{}, 1)}
		p.count.Store(5)
		p.heard.Store(39)
		p.forget()
		for _, number := range c.numbers {
			p.note(c.kind, number)
		}
		if gap := len(p.gap) > 0; gap != c.gap {
			t.Errorf("%s: a gap is %v", name, gap)
		}
	}
}

// A busy peer loses pings too. If QUIC has had an acknowledgement meanwhile, the link stays.
func TestALostPingAloneEndsNoLink(t *testing.T) {
	c := startCluster(t, 2, nil)
	n := c.nodes[0]
	n.linksUp(t, 1)
	l := n.peers[1].current()
	l.pingTrip.Store(-1) // any round trip is a newer one
	l.firstPing.Store(1 << 30)
	n.peers[1].pings.count.Store(1<<30 + 1)
	n.pinged(nil, c.pingFrom(1, kindPong, 1<<30+1), l.conn.RemoteAddr())
	if err := l.conn.Context().Err(); err != nil || l.firstPing.Load() == 1<<30 {
		t.Errorf("the link has ended (%v), or still waits for its first pong", err)
	}
}

// pingFrom returns a ping or a pong of a peer for node 0.
func (c *testCluster) pingFrom(from bft.ID, kind byte, number uint32) []byte {
	packet := binary.BigEndian.AppendUint32([]byte{kind, 0, byte(from)}, number)
	return append(packet, c.nodes[from].token(c.nodes[from].peers[0])...)
}

func udpAddr(text string) *net.UDPAddr { return net.UDPAddrFromAddrPort(netip.MustParseAddrPort(text)) }

// Whoever has seen a token cannot end a link with it from another address, or with a number that no ping had.
func TestReplayedPongs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := startOnRoutes(t, netem.Uniform(3, time.Millisecond), wide, nil)
		time.Sleep(searchTakes)
		synctest.Wait()
		n := c.nodes[0]
		l := n.peers[1].current()
		first := n.peers[1].pings.count.Add(2) - 1
		l.firstPing.Store(first)
		l.pingTrip.Store(int64(l.conn.ConnectionStats().LatestRTT))
		for _, pong := range []struct {
			from   string
			number uint32
			ends   bool
		}{{"127.0.0.1:9", first + 1, false}, {c.peers[2].Addr, first + 1, false}, {c.peers[1].Addr, first + 2, false}, {c.peers[1].Addr, first + 1, true}} {
			n.pinged(nil, c.pingFrom(1, kindPong, pong.number), udpAddr(pong.from))
			if synctest.Wait(); (l.conn.Context().Err() != nil) != pong.ends {
				t.Fatalf("%+v: %v", pong, context.Cause(l.conn.Context()))
			}
		}
	})
}

// Junk costs few signature checks. A true token shows whether any are left.
func TestJunkPings(t *testing.T) {
	for name, junk := range map[string]struct {
		spoofed, varied bool
		count           int
		checked         bool
	}{
		"from elsewhere":         {false, true, 1000, true},
		"one token, of some era": {true, false, 1000, true},
		"below the limit":        {true, true, tokenChecks - 1, true},
		"at the limit":           {true, true, tokenChecks, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			c := newCluster(t, 2, nil)
			for id := range bft.ID(2) {
				tr, err := New(c.config(id))
				if err != nil {
					t.Fatal(err)
				}
				c.nodes[id] = &testNode{Transport: tr}
			}
			n, home, from := c.nodes[0], udpAddr(c.peers[1].Addr), udpAddr("127.0.0.1:9")
			if n.addresses.remember(1, fromRoster, home); junk.spoofed {
				from = home
			}
			for i := range junk.count {
				packet := c.pingFrom(1, kindPong, 0)
				if packet[7]++; junk.varied {
					packet[8] += byte(i)
				}
				n.pinged(nil, packet, from)
			}
			if n.pinged(nil, c.pingFrom(1, kindPong, 0), home); n.HasPinged(1) != junk.checked {
				t.Errorf("%s: the next token is checked: %v", name, !junk.checked)
			}
			time.Sleep(pingPause)
			if n.pinged(nil, c.pingFrom(1, kindPong, 0), home); !n.HasPinged(1) {
				t.Errorf("%s: no token is checked after a pause", name)
			}
		})
	}
}

// nat shows the only peer of a socket at another address, and drops what is sent to an earlier one.
type nat struct {
	net.PacketConn
	inside  net.Addr
	outside atomic.Pointer[net.UDPAddr]
	cut     atomic.Bool  // nothing arrives from the peer
	pings   atomic.Int32 // that got through to it
}

func (n *nat) ReadFrom(p []byte) (int, net.Addr, error) {
	for {
		if size, _, err := n.PacketConn.ReadFrom(p); err != nil || !n.cut.Load() {
			return size, n.outside.Load(), err
		}
	}
}

func (n *nat) WriteTo(p []byte, to net.Addr) (int, error) {
	if to.String() != n.outside.Load().String() {
		return len(p), nil
	}
	if p[0] == kindPing {
		n.pings.Add(1)
	}
	return n.PacketConn.WriteTo(p, n.inside)
}

// QUIC follows a peer to whom a NAT gives another port. So do pings, copies of packets, and the places for handshakes.
func TestNATRebinding(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, nil)
		c.air = new(simnet.PerfectRouter)
		before, after := udpAddr("127.0.0.1:8"), udpAddr("127.0.0.1:9")
		way := &nat{PacketConn: c.socket(c.peers[0].Addr), inside: udpAddr(c.peers[1].Addr)}
		way.outside.Store(before)
		for id, socket := range []net.PacketConn{way, c.socket(c.peers[1].Addr)} {
			conf := c.config(bft.ID(id))
			conf.Timing, conf.Conn = Timing{}, socket
			c.startWith(conf.Self, conf)
		}
		n := c.nodes[0]
		n.linksUp(t, 1)
		time.Sleep(searchTakes)
		way.outside.Store(after)
		c.deliver(1, 100)
		time.Sleep(searchTakes)
		if s := n.Stats().Peers[1]; s.Links != 1 || s.Addr != after.String() {
			t.Fatalf("the link has not moved: %+v", s)
		}
		if _, known := n.addresses.peerAt(after); !known {
			t.Error("the new address has no places for handshakes")
		}
		n.lossy.set(n.peers[1].current().conn.RemoteAddr(), true)
		if time.Sleep(n.conf.Timing.Silence); n.lossy.has(after) {
			t.Error("the link does not decide whether its new address gets copies")
		}
		way.pings.Store(0)
		way.cut.Store(true)
		if time.Sleep(time.Minute); way.pings.Load() == 0 {
			t.Error("no ping goes to the new address")
		}
	})
}
