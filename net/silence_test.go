package net

import (
	"fmt"
	"net"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go/testutils/simnet"

	"abad/bft"
	"abad/internal/netem"
)

func TestLook(t *testing.T) {
	var w watched
	start := time.Now()
	for i, step := range []struct {
		after          time.Duration
		received, sent uint64
		want           Kind
	}{
		{0, 1, 1, 0},
		{1, 2, 1, 0},
		{10, 2, 1, 0}, // an idle link is never silent
		{11, 2, 2, 0}, // the last packet was acknowledged
		{30, 2, 2, 0}, // without an answer
		{31, 3, 3, 0},
		{32, 3, 9, 0},
		{33, 3, 10, 0},
		{34, 3, 10, PeerSilent},
		{60, 3, 99, 0}, // only once
		{61, 4, 99, PeerHeard},
		{62, 5, 99, 0},
		{90, 5, 99, 0},
		{91, 5, 100, 0},
		{94, 5, 101, PeerSilent},
	} {
		got := w.observe(start.Add(step.after*time.Second), 2*time.Second, step.received, step.sent)
		if got != step.want {
			t.Errorf("look %d: %v, want %v", i, got, step.want)
		}
	}
}

// startInBubble connects two nodes under synctest, where hours pass in moments. Each node
// can be made silent.
func startInBubble(t *testing.T, network netem.Network) (c *testCluster, mute [2]*muteConn) {
	t.Helper()
	c = newCluster(t, 2, nil)
	c.air = new(simnet.PerfectRouter)
	addrs := []string{c.peers[0].Addr, c.peers[1].Addr}
	for id := range bft.ID(2) {
		slow, err := network.Wrap(int(id), addrs)
		if err != nil {
			t.Fatal(err)
		}
		conf := c.config(id)
		conf.Timing, conf.Conn = brisk, c.socket(addrs[id])
		conf.Wrap = func(socket net.PacketConn) net.PacketConn {
			mute[id] = &muteConn{PacketConn: slow(socket)}
			return mute[id]
		}
		c.startWith(id, conf)
	}
	for _, node := range c.nodes {
		node.linksUp(t, 1)
	}
	time.Sleep(time.Minute) // so that a new link can be told from the old one
	return c, mute
}

// If a peer is up but silent, the driver is told long before the connection would end.
// The link is replaced, whichever of the two nodes has something to send, because the
// old connection may take long to notice that the network is up again.
func TestSilence(t *testing.T) {
	for talks := range bft.ID(2) {
		t.Run(fmt.Sprintf("node %d talks", talks), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, mute := startInBubble(t, netem.Uniform(2, time.Millisecond))
				mute[1-talks].untilHandshake()
				node := c.nodes[talks]
				node.Send(Outgoing{Epoch: 1, To: 1 - talks, Msg: []byte("hello")})
				node.until(t, "silence", func(e Event) bool { return e.Kind == PeerSilent })
				node.until(t, "a new link", func(e Event) bool { return e.Kind == LinkUp })
			})
		})
	}
}

// If a peer dies without closing the connection, the other node notices within seconds,
// even if neither has anything to send. The last log line about the peer says so.
func TestDeadPeerIsNoticed(t *testing.T) {
	for left := range bft.ID(2) {
		t.Run(fmt.Sprintf("node %d is left", left), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, mute := startInBubble(t, netem.Uniform(2, time.Millisecond))
				mute[1-left].set(true)
				// An idle node sends an empty frame after up to two seconds. Then there is silence for two.
				time.Sleep(5 * time.Second)
				node := c.nodes[left]
				lines := strings.Split(strings.TrimSpace(node.log.String()), "\n")
				if node.Stats().Peers[1-left].Up || strings.Contains(lines[len(lines)-1], "link up") {
					t.Errorf("after 5 s the link counts as up:\n%s", node.log)
				}
			})
		})
	}
}

// An idle link with a long round trip and lost packets stays up.
func TestSlowLinkStaysUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		network := netem.Uniform(2, 150*time.Millisecond)
		network.Jitter, network.Loss = 20, 0.05
		c, _ := startInBubble(t, network)
		time.Sleep(30 * time.Minute)
		for _, node := range c.nodes {
			if s := node.Stats().Peers[1-node.conf.Self]; !s.Up || s.Links != 1 {
				t.Errorf("node %d: %+v", node.conf.Self, s)
			}
		}
	})
}
