package net

import (
	"context"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/testutils/simnet"

	"abad/bft"
	"abad/internal/netem"
)

// slowConfig is for one of two nodes in simulated time. It answers each request with a megabyte.
func (c *testCluster) slowConfig(id bft.ID, network netem.Network) Config {
	c.t.Helper()
	addrs := []string{c.peers[0].Addr, c.peers[1].Addr}
	slow, err := network.Wrap(int(id), addrs)
	if err != nil {
		c.t.Fatal(err)
	}
	conf := c.config(id)
	conf.Timing, conf.Conn, conf.Wrap = Timing{}, c.socket(addrs[id]), slow
	conf.OnRequest = func(context.Context, bft.ID, byte, []byte) ([]byte, error) { return make([]byte, 1<<20), nil }
	return conf
}

func startSlow(t *testing.T, network netem.Network) *testCluster {
	t.Helper()
	c := newCluster(t, 2, nil)
	c.air = new(simnet.PerfectRouter)
	for id := range bft.ID(2) {
		c.startWith(id, c.slowConfig(id, network))
	}
	return c
}

func (n *testNode) awaitLink(t *testing.T, limit time.Duration) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), limit)
	defer cancel()
	if err := n.AwaitLink(ctx, 1-n.conf.Self); err != nil {
		t.Fatalf("node %d has no link: %v", n.conf.Self, err)
	}
}

func TestNoDelayIsTooLong(t *testing.T) {
	for _, delay := range []time.Duration{2 * time.Second, 10 * time.Second} {
		t.Run(delay.String(), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				network := netem.Uniform(2, delay)
				network.Jitter, network.Loss = 100, 0.002
				c := startSlow(t, network)
				for _, node := range c.nodes {
					node.awaitLink(t, 100*delay)
				}
				if answer, err := c.nodes[0].Request(t.Context(), 1, 1, nil, 1<<20, nil); len(answer) != 1<<20 {
					t.Errorf("%d bytes: %v", len(answer), err)
				}
			})
		})
	}
}

// A lost ping ends a dial that has had its turn. Here no handshake is short enough to see none.
func TestASlowAndLossyPath(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const delay = 30 * time.Second
		network := netem.Uniform(2, delay)
		network.Loss = 0.1
		for _, node := range startSlow(t, network).nodes {
			node.awaitLink(t, 200*delay)
		}
	})
}

// A new member is known only to the links that make the key, which use the socket of the others.
func TestASlowGuest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const delay = 5 * time.Second
		network := netem.Uniform(2, delay)
		c := newCluster(t, 2, nil)
		c.air = new(simnet.PerfectRouter)
		alone := c.slowConfig(0, network)
		alone.Peers = c.peers[:1]
		host := c.startWith(0, alone)
		beside, newcomer := c.config(0), c.slowConfig(1, network)
		beside.Timing, beside.Beside = Timing{}, host.Transport
		beside.Name, newcomer.Name = "abad-second", "abad-second"
		c.startWith(1, newcomer)
		c.startWith(0, beside).awaitLink(t, 100*delay)
	})
}

// Otherwise a member that answers pings late would let a flood of handshakes keep all places for as long as it likes.
func TestFewHandshakesGetMoreTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tr, err := New(newCluster(t, 2, nil).config(0))
		if err != nil {
			t.Fatal(err)
		}
		member, stranger := udpAddr("127.0.0.1:1"), udpAddr("127.0.0.1:2")
		tr.addresses.remember(1, fromRoster, member)
		tr.peers[1].pings.watch.latest = [2]time.Duration{time.Hour, time.Hour}
		const usual, long = patience, handshakeTrips * time.Hour
		gets := func(addr net.Addr, want time.Duration) {
			t.Helper()
			if conf, err := tr.quicConfigFor(&quic.ClientInfo{RemoteAddr: addr}); err != nil || conf.HandshakeIdleTimeout != want {
				t.Errorf("%v gets %v, want %v: %v", addr, conf.HandshakeIdleTimeout, want, err)
			}
		}
		gets(stranger, usual)
		for range memberHandshakes {
			gets(member, long)
		}
		time.Sleep(2*long - time.Second)
		gets(member, usual)
		time.Sleep(2 * time.Second)
		gets(member, long)
	})
}

func TestStopwatch(t *testing.T) {
	type pong struct {
		ahead int // of the timed ping
		after time.Duration
	}
	slow, frozen, fast := []pong{{0, 10 * time.Second}}, []pong{{0, time.Hour}}, []pong{{0, time.Millisecond}}
	down := []pong{{500, time.Hour}}
	overtaken := []pong{{-1, 9 * time.Second}, {1, 10 * time.Second}}
	for name, c := range map[string]struct {
		measurements [][]pong // nil is a link
		want         time.Duration
	}{
		"a slow path":          {[][]pong{slow, slow}, 10 * time.Second},
		"a path that reorders": {[][]pong{overtaken, overtaken}, 9 * time.Second},
		"fast again":           {[][]pong{slow, slow, fast}, time.Millisecond},
		"frozen once":          {[][]pong{fast, frozen}, time.Millisecond},
		"frozen twice":         {[][]pong{frozen, nil, frozen}, 0},
		"down twice":           {[][]pong{down, down}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			var s stopwatch
			for i, pongs := range c.measurements {
				if pongs == nil {
					s.reset()
					continue
				}
				number, began := 1000*(i+1), time.Now()
				s.ping(uint32(number), began)
				s.ping(uint32(number+1), began.Add(time.Microsecond))
				for _, p := range pongs {
					s.pong(uint32(number+p.ahead), began.Add(p.after))
				}
			}
			if got := s.trip(); got != c.want {
				t.Errorf("%v, want %v", got, c.want)
			}
		})
	}
}
