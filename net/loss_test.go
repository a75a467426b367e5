package net

import (
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go"

	"abad/internal/netem"
)

// Only a link that often loses packets, carries little and has no queue sends them twice, and only for a while.
func TestLossyLinks(t *testing.T) {
	const trip = 100 * time.Millisecond
	for name, c := range map[string]struct {
		every, bytes uint64 // a loss in so many seconds of 100 packets; bytes in each
		trip         time.Duration
		want         bool
	}{
		"1 % lost":       {1, twiceRate, trip, true},
		"0.25 % lost":    {4, 1000, trip, true},
		"0.2 % lost":     {5, 1000, trip, false},
		"much to carry":  {1, twiceRate + 1, trip, false},
		"behind a queue": {1, 1000, trip * 3 / 2, false},
	} {
		now := time.Now()
		l, s := losses{looked: now}, quic.ConnectionStats{MinRTT: trip, SmoothedRTT: c.trip}
		look := func(lost bool) bool {
			now, s.PacketsSent, s.BytesSent = now.Add(time.Second), s.PacketsSent+100, s.BytesSent+c.bytes
			if lost {
				s.PacketsLost++
			}
			return l.twice(now, s)
		}
		twice := false
		for second := range 2 * c.every {
			twice = look((second+1)%c.every == 0)
		}
		if twice != c.want {
			t.Errorf("%s: twice: %v", name, twice)
		}
		for range twiceFor/time.Second - 1 {
			twice = look(false)
		}
		if twice != c.want || look(false) {
			t.Errorf("%s: the copies end early, or not at all", name)
		}
	}
}

// countedSocket counts writes.
type countedSocket struct {
	socket
	writes atomic.Int32
}

func (c *countedSocket) WriteMsgUDP(data, oob []byte, _ *net.UDPAddr) (int, int, error) {
	c.writes.Add(1)
	return len(data), len(oob), nil
}

// Small packets to lossy addresses have a copy, a little later.
func TestCopies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := lossy{addrs: map[netip.AddrPort]bool{}}
		bad, good := &net.UDPAddr{IP: net.IPv6loopback, Port: 1}, &net.UDPAddr{IP: net.IPv6loopback, Port: 2}
		l.set(bad, true)
		l.set(good, true)
		l.set(good, false)
		for _, c := range []struct {
			to     *net.UDPAddr
			size   int
			writes int32
		}{{bad, 2 * largePacket, 2}, {bad, 2*largePacket + 1, 1}, {good, 100, 1}} {
			under, data := new(countedSocket), make([]byte, c.size)
			if _, _, err := l.wrap(under).(socket).WriteMsgUDP(data, nil, c.to); err != nil || under.writes.Load() != 1 {
				t.Fatalf("%d writes at once: %v", under.writes.Load(), err)
			}
			time.Sleep(2 * copyAfter)
			if under.writes.Load() != c.writes {
				t.Errorf("%d bytes to port %d are written %d times", c.size, c.to.Port, under.writes.Load())
			}
		}
	})
}

func TestNoDuplicates(t *testing.T) {
	for off, want := range map[bool]int32{false: 2, true: 1} {
		synctest.Test(t, func(t *testing.T) {
			to, under := &net.UDPAddr{IP: net.IPv6loopback, Port: 1}, new(countedSocket)
			tr := &Transport{conf: Config{NoDuplicates: off}, lossy: lossy{addrs: map[netip.AddrPort]bool{to.AddrPort(): true}}}
			tr.wrap(under).(socket).WriteMsgUDP([]byte("vote"), nil, to)
			time.Sleep(2 * copyAfter)
			if under.writes.Load() != want {
				t.Errorf("NoDuplicates is %t, and a packet on a lossy link is written %d times", off, under.writes.Load())
			}
		})
	}
}

// leakySocket loses every fifth write, and notices one that it has seen before.
type leakySocket struct {
	socket
	writes atomic.Int32
	seen   sync.Map
	again  *atomic.Bool
}

func (c *leakySocket) WriteMsgUDP(data, oob []byte, to *net.UDPAddr) (int, int, error) {
	if _, again := c.seen.LoadOrStore(string(data), true); again && data[0]&0x80 == 0 { // not of a handshake
		c.again.Store(true)
	}
	if c.writes.Add(1)%5 == 0 {
		return len(data), len(oob), nil
	}
	return c.socket.WriteMsgUDP(data, oob, to)
}

func TestALossyLinkMakesCopies(t *testing.T) {
	var again atomic.Bool
	c := startCluster(t, 2, func(conf *Config) {
		far, err := netem.Uniform(2, 100*time.Millisecond).Wrap(int(conf.Self), []string{conf.Peers[0].Addr, conf.Peers[1].Addr})
		if err != nil {
			t.Fatal(err)
		}
		conf.Timing.Silence = time.Second
		conf.Wrap = func(c net.PacketConn) net.PacketConn { return &leakySocket{socket: far(c).(socket), again: &again} }
	})
	eventually(t, "a copy", func() bool {
		c.nodes[0].Send(Outgoing{Epoch: 1, To: 1, Msg: []byte("vote")})
		c.nodes[1].Inbox().Take()
		return again.Load()
	})
}
