package net

import (
	"context"
	"errors"
	"fmt"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go/testutils/simnet"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/netem"
)

func TestAllToAll(t *testing.T) {
	const n, each = 4, 200
	c := startCluster(t, n, nil)
	for _, node := range c.nodes {
		for k := range each {
			node.Send(Outgoing{Epoch: 1, To: bft.Everyone, Msg: fmt.Appendf(nil, "%d says %d", node.conf.Self, k)})
		}
		for id := range bft.ID(n) {
			if id != node.conf.Self {
				node.Send(Outgoing{Epoch: 1, To: id, Msg: fmt.Appendf(nil, "%d to %d", node.conf.Self, id)})
			}
		}
	}
	for _, node := range c.nodes {
		next := make(map[bft.ID]int)
		full := 0
		node.until(t, "everybody's messages", func(e Event) bool {
			for _, m := range e.Msgs {
				want := fmt.Sprintf("%d says %d", e.From, next[e.From])
				if next[e.From] == each {
					want = fmt.Sprintf("%d to %d", e.From, node.conf.Self)
					full++
				}
				if string(m) != want {
					t.Fatalf("node %d got %q, want %q", node.conf.Self, m, want)
				}
				next[e.From]++
			}
			return full == n-1
		})
	}
}

// No message is lost, and the order within a connection is right, however often
// connections break.
func TestReconnectLosesNothing(t *testing.T) {
	const total = 3000
	c := startCluster(t, 2, nil)
	var sender sync.WaitGroup
	sender.Go(func() {
		for k := range total {
			c.nodes[1].Send(Outgoing{Epoch: 1, To: 0, Msg: fmt.Appendf(nil, "%d", k)})
			if k%500 == 250 { // both sides break the link in turn, while messages are on their way
				cut := c.nodes[k/500%2]
				cut.cut(t, 1-cut.conf.Self)
			}
		}
	})
	got := make(map[string]bool)
	last, links := -1, 0
	c.nodes[0].until(t, "all messages", func(e Event) bool {
		if e.Kind == LinkUp {
			last, links = -1, links+1
		}
		for _, m := range e.Msgs {
			var k int
			fmt.Sscan(string(m), &k)
			if k != last+1 {
				t.Fatalf("message %d after %d", k, last)
			}
			last = k
			got[string(m)] = true
		}
		return len(got) == total
	})
	sender.Wait()
	if links < 3 {
		t.Errorf("%d connections, the test wants several", links)
	}
}

// cut ends the link to a peer, and waits until there is another one.
func (n *testNode) cut(t testing.TB, peer bft.ID) {
	t.Helper()
	var old *link
	eventually(t, "a link to cut", func() bool {
		old = n.peers[peer].current()
		return old != nil && old.conn.Context().Err() == nil
	})
	old.fail(errors.New("cut by the test"))
	eventually(t, "the next link", func() bool {
		now := n.peers[peer].current()
		return now != nil && now != old
	})
}

// A node that restarts at the same address gets all retained messages, whether it dials
// or is dialled.
func TestRestart(t *testing.T) {
	for _, back := range []bft.ID{0, 1} {
		t.Run(fmt.Sprintf("node %d", back), func(t *testing.T) {
			c := startCluster(t, 2, nil)
			stays := c.nodes[1-back]
			stays.Send(Outgoing{Epoch: 1, To: back, Msg: []byte("kept")})
			for range 3 {
				c.nodes[back].until(t, "the message", func(e Event) bool { return len(e.Msgs) > 0 && string(e.Msgs[0]) == "kept" })
				c.nodes[back].stop()
				stays.until(t, "the link down", func(e Event) bool { return e.Kind == LinkDown })
				c.start(back)
				stays.until(t, "the link up", func(e Event) bool { return e.Kind == LinkUp })
			}
			if n := stays.Stats().Peers[back].Links; n < 4 {
				t.Errorf("%d links", n)
			}
		})
	}
}

// After a crash there is no close message. The new process resets or replaces the old
// connections long before they time out.
func TestCrashIsNoticed(t *testing.T) {
	for _, back := range []bft.ID{0, 1} {
		t.Run(fmt.Sprintf("node %d", back), func(t *testing.T) {
			c := newCluster(t, 2, nil)
			crash := c.startMortal(back)
			stays := c.start(1 - back)
			stays.linksUp(t, 1)
			crash()
			c.start(back)
			stays.Send(Outgoing{Epoch: 1, To: back, Msg: []byte("hello")})
			stays.until(t, "the old link down", func(e Event) bool { return e.Kind == LinkDown })
			c.nodes[back].until(t, "the message", func(e Event) bool { return len(e.Msgs) > 0 })
			if n := stays.log.count("no recent network activity"); n != 0 {
				t.Error("found only by the idle timeout")
			}
		})
	}
}

// A lower node does not dial. After a restart it refuses the empty frames of the old connection, and
// the higher node dials.
func TestRestartOfALowerNode(t *testing.T) {
	c := newCluster(t, 2, func(conf *Config) { conf.Timing.KeepAlive = 100 * time.Millisecond })
	crash := c.startMortal(0)
	stays := c.start(1)
	stays.linksUp(t, 1)
	crash()
	c.start(0)
	stays.until(t, "the old link down", func(e Event) bool { return e.Kind == LinkDown })
	stays.until(t, "the new link up", func(e Event) bool { return e.Kind == LinkUp })
	if stays.log.count("stateless reset") != 1 {
		t.Errorf("the higher node had to find out by itself:\n%s", stays.log)
	}
}

// A lower node cannot make a link, and its attempts do not break the one that is there.
func TestLowerNodesOnlyProbe(t *testing.T) {
	c := startCluster(t, 2, nil)
	node := c.nodes[1]
	node.linksUp(t, 1)
	link := node.peers[0].current()
	r, err := c.rawDialTo(1, c.keys[0])
	if err == nil {
		err = r.closed()
	}
	if !remoteCode(err, codeProbe) {
		t.Errorf("closed with %v", err)
	}
	if node.peers[0].current() != link {
		t.Error("the link is gone")
	}
}

// startMortal starts a node that can crash, which means that it stops without closing
// its connections.
func (c *testCluster) startMortal(id bft.ID) (crash func()) {
	mute := c.startMute(id)
	return func() {
		mute.set(true)
		c.nodes[id].stop()
	}
}

// startMute starts a node that can be made silent.
func (c *testCluster) startMute(id bft.ID) *muteConn {
	socket := c.socket(c.peers[id].Addr)
	mute := &muteConn{PacketConn: socket}
	conf := c.config(id)
	conf.Conn, conf.Wrap = socket, func(net.PacketConn) net.PacketConn { return mute }
	c.startWith(id, conf)
	return mute
}

// muteConn drops all outgoing packets while it is mute.
type muteConn struct {
	net.PacketConn
	mu      sync.Mutex
	mute    bool
	shaking bool        // a handshake ends the silence
	noPings atomic.Bool // as with release 34f4a9ca
}

func (m *muteConn) set(mute bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.mute = mute
}

// untilHandshake drops the packets of the current connections until there is a new one.
func (m *muteConn) untilHandshake() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.mute, m.shaking = true, true
}

func (m *muteConn) WriteTo(p []byte, to net.Addr) (int, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.shaking && p[0]&0x80 != 0 { // a long header (RFC 9000, section 17.2)
		m.mute = false
	}
	if m.mute || m.noPings.Load() && p[0] <= kindPong {
		return len(p), nil
	}
	return m.PacketConn.WriteTo(p, to)
}

// A newer connection of a peer replaces the older one, and the events are in order.
func TestReplaced(t *testing.T) {
	c := newCluster(t, 2, nil)
	node := c.start(0)
	first := c.rawLink()
	var kinds []Kind
	await := func(what string, kind Kind) {
		node.until(t, what, func(e Event) bool {
			kinds = append(kinds, e.Kind)
			return e.Kind == kind
		})
	}
	await("the first link", LinkUp)
	older := node.peers[1].current()
	second := c.rawLink()
	if err := first.closed(); !remoteCode(err, codeReplaced) {
		t.Errorf("the first was closed with %v", err)
	}
	await("the second link", LinkUp)
	// As if the first had been held up after its HELLO.
	if err := node.newLink(older.peer, older.conn, older.ctrl).run(t.Context()); err != errReplaced {
		t.Fatalf("a connection that comes too late ends with %v", err)
	}
	second.write(appendFrame(nil, encodeFrame(Position{Committed: 3}, [][]byte{[]byte("second")})))
	await("the second's frame", Frame)
	if want := []Kind{LinkUp, LinkDown, LinkUp, Frame}; fmt.Sprint(kinds) != fmt.Sprint(want) {
		t.Errorf("events %v, want %v", kinds, want)
	}
	if s := node.Stats().Peers[1]; !s.Up || s.Links != 2 || s.Violations != 0 {
		t.Errorf("stats %+v", s)
	}
}

func TestBackoff(t *testing.T) {
	b := pace.Backoff{Min: 1, Max: 1 << 20}
	var got []int64
	for range 4 {
		got = append(got, int64(jitter(b.Next(), 0)))
	}
	for b.Next() < b.Max {
	}
	got = append(got, int64(jitter(b.Next(), 0)), int64(jitter(b.Next(), 1)))
	b.Reset()
	got = append(got, int64(jitter(b.Next(), 0)))
	if fmt.Sprint(got) != "[1 2 4 8 1048576 524288 1]" { // the longest ones, minus up to one half
		t.Errorf("pauses %v", got)
	}
}

func TestGarbageIsHarmless(t *testing.T) {
	c := startCluster(t, 2, nil)
	c.nodes[0].linksUp(t, 1)
	socket, err := net.Dial("udp", c.peers[0].Addr)
	if err != nil {
		t.Fatal(err)
	}
	defer socket.Close()
	for size := range 1300 {
		packet := make([]byte, size)
		for i := range packet {
			packet[i] = byte(size*i + i>>3 + size) // every first byte, and every form of header
		}
		if _, err := socket.Write(packet); err != nil {
			t.Logf("write: %v", err)
		}
	}
	c.nodes[1].Send(Outgoing{To: 0, Msg: []byte("still here")})
	c.nodes[0].until(t, "a message", func(e Event) bool { return e.Kind == Frame })
	if links := c.nodes[0].Stats().Peers[1].Links; links != 1 {
		t.Errorf("%d links", links)
	}
}

func TestRunOnce(t *testing.T) {
	c := startCluster(t, 1, nil)
	if err := c.nodes[0].Run(context.Background()); err == nil {
		t.Error("ran twice")
	}
	if c.nodes[0].Addr().String() != c.peers[0].Addr {
		t.Errorf("listens on %v, wanted %v", c.nodes[0].Addr(), c.peers[0].Addr)
	}
}

// If the socket fails, Run returns an error.
func TestSocketLost(t *testing.T) {
	checkLeaks(t)
	c := newCluster(t, 2, nil)
	conf := c.config(0)
	socket, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	conf.Conn = socket
	tr, err := New(conf)
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error)
	go func() { ended <- tr.Run(t.Context()) }()
	<-tr.Listening()
	socket.Close()
	if err := <-ended; err == nil {
		t.Error("no error")
	}
}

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
// old connection may take long to notice that the network is up again. That needs no pings.
func TestSilence(t *testing.T) {
	for talks := range bft.ID(2) {
		t.Run(fmt.Sprintf("node %d talks", talks), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, mute := startInBubble(t, netem.Uniform(2, time.Millisecond))
				mute[talks].noPings.Store(true)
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
				if node.Stats().Peers[1-left].Up || strings.Contains(lines[len(lines)-1], "peer connected") {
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
