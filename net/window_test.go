package net

import (
	"net"
	"os"
	"runtime/debug"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go/testutils/simnet"

	"abad/bft"
	"abad/internal/netem"
)

func TestOurQUICIsTheCheckedOne(t *testing.T) {
	module, err := os.ReadFile("../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(module), "github.com/quic-go/quic-go "+checkedQUIC+"\n") || !canSetWindow() {
		t.Error("links have no floor with this version of quic-go: check its source as window.go says, and change checkedQUIC")
	}
}

func TestOtherVersionsOfQUICAreLeftAlone(t *testing.T) {
	const path, source = "github.com/quic-go/quic-go", "github.com/quic-go/quic-go@" + checkedQUIC + "/client.go"
	for name, c := range map[string]struct {
		module *debug.Module
		source string
		want   bool
	}{
		"the checked one":       {&debug.Module{Path: path, Version: checkedQUIC}, "vendor/client.go", true},
		"a newer one":           {&debug.Module{Path: path, Version: "v9.0.0"}, source, false},
		"a fork":                {&debug.Module{Path: path, Version: checkedQUIC, Replace: &debug.Module{Path: "../fork"}}, source, false},
		"a test":                {&debug.Module{}, source, true},
		"a test of a newer one": {&debug.Module{}, path + "@" + checkedQUIC + "1/client.go", false},
	} {
		if isCheckedQUIC([]*debug.Module{c.module}, c.source) != c.want {
			t.Errorf("%s: want %t", name, c.want)
		}
	}
}

func lossyPair() netem.Network {
	network := netem.Uniform(2, 50*time.Millisecond)
	network.Loss = 0.01
	return network
}

// usualDelays returns after how many delays of 50 ms node 0 has delivered 300 kB, once its link has carried some.
func (c *testCluster) usualDelays() float64 {
	const times = 10
	var took time.Duration
	for i := range 2 * times {
		if d := c.deliver(0, 300_000); i >= times {
			took += d
		}
	}
	return float64(took/times) / float64(50*time.Millisecond)
}

func TestALossyLinkKeepsItsWindow(t *testing.T) {
	for _, off := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			c, _ := startOnRoutes(t, lossyPair(), wide, func(conf *Config) { conf.NoWindowFloor = off })
			delays, s := c.usualDelays(), c.linkOf(0)
			if slow := delays > 10; slow != off || (s.Floor == 0) != off || s.Window < s.Floor {
				t.Errorf("NoWindowFloor is %t: %.1f delays, a window of %d bytes and a floor of %d", off, delays, s.Window, s.Floor)
			}
		})
	}
}

func TestANearLinkHasNoFloor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := startOnRoutes(t, netem.Uniform(2, time.Millisecond), wide, nil)
		if c.usualDelays(); c.linkOf(0).Floor != 0 {
			t.Errorf("%+v", c.linkOf(0))
		}
	})
}

// quic-go makes a new congestion controller when a peer moves to another address.
func TestTheFloorFollowsAPeerThatMoves(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, nil)
		c.air = new(simnet.PerfectRouter)
		addrs := []string{c.peers[0].Addr, c.peers[1].Addr}
		far := func(id int) net.PacketConn {
			wrap, err := lossyPair().Wrap(id, addrs)
			if err != nil {
				t.Fatal(err)
			}
			return wrap(c.socket(addrs[id]))
		}
		way := &nat{PacketConn: far(0), inside: udpAddr(addrs[1])}
		way.outside.Store(udpAddr("127.0.0.2:8"))
		for id, socket := range []net.PacketConn{way, far(1)} {
			conf := c.config(bft.ID(id))
			conf.Timing, conf.Conn = Timing{}, socket
			c.startWith(conf.Self, conf)
		}
		c.nodes[0].linksUp(t, 1)
		c.usualDelays()
		way.outside.Store(udpAddr("127.0.0.3:9"))
		c.deliver(1, 100)
		time.Sleep(searchTakes)
		if delays, s := c.usualDelays(), c.linkOf(0); delays > 10 || s.Links != 1 || s.Addr != "127.0.0.3:9" {
			t.Errorf("%.1f delays on %+v", delays, s)
		}
	})
}

// With real sockets and several processors, the race detector sees whether only the connection's goroutine touches quic-go's fields.
func TestTheFloorOnRealSockets(t *testing.T) {
	network := netem.Uniform(2, nearby)
	network.Loss = 0.01
	c := startCluster(t, 2, func(conf *Config) {
		var err error
		if conf.Wrap, err = network.Wrap(int(conf.Self), []string{conf.Peers[0].Addr, conf.Peers[1].Addr}); err != nil {
			t.Fatal(err)
		}
	})
	every(t, time.Millisecond, func() { c.linkOf(0) })
	for i := range 10 {
		c.deliver(bft.ID(i%2), 100_000)
	}
	if c.linkOf(0).Floor == 0 || c.linkOf(1).Floor == 0 {
		t.Error("a link has no floor")
	}
}
