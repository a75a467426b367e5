package net

import (
	"context"
	"errors"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
)

// Dials take turns, and peers that do not answer keep the others waiting for dialTurn at most.
func TestDialsTakeTurns(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tr := &Transport{dials: make(chan struct{}, maxDials)}
		began := time.Now()
		var answered func()
		for range maxDials {
			ended, err := tr.waitToDial(t.Context(), new(peer), false)
			if err != nil {
				t.Fatal(err)
			}
			answered = ended
		}
		answered()
		for i, want := range []time.Duration{0, dialTurn} {
			if _, err := tr.waitToDial(t.Context(), new(peer), false); err != nil {
				t.Fatal(err)
			}
			if took := time.Since(began); took != want {
				t.Errorf("dial %d begins after %v, want %v", i, took, want)
			}
		}
		time.Sleep(2 * dialTurn)
		if len(tr.dials) > 0 {
			t.Errorf("%d dials still count", len(tr.dials))
		}
	})
}

func (c *testCluster) probe(from, to bft.ID) error {
	_, err := Probe(context.Background(), c.config(from), to)
	return err
}

// A probe shows that both neighbours are up. It makes no link, and leaves no line in
// the log of a lower node.
func TestDialsReachEachAddressOfARotatingName(t *testing.T) {
	all := []netip.AddrPort{netip.MustParseAddrPort("192.0.2.1:1"), netip.MustParseAddrPort("192.0.2.2:1")}
	tried := map[netip.AddrPort]bool{}
	for attempt := range len(all) + 1 {
		tried[addressFor(attempt, all)] = true
		slices.Reverse(all)
	}
	if len(tried) != len(all) {
		t.Error(tried)
	}
}

func TestProbe(t *testing.T) {
	c := newCluster(t, 3, nil)
	lower, higher := c.start(0), c.start(2)
	for _, peer := range []bft.ID{0, 2} {
		if err := c.probe(1, peer); err != nil {
			t.Errorf("node %d: %v", peer, err)
		}
	}
	for _, node := range []*testNode{lower, higher} {
		if s := node.Stats().Peers[1]; s.Up || s.Links > 0 {
			t.Errorf("node %d made a link of it", node.conf.Self)
		}
	}
	for line := range strings.Lines(lower.log.String()) {
		// Node 2 abandons its first dial if node 0 was not listening yet and is slow. That has nothing to do with the probe.
		if strings.Contains(line, "WARN") && !strings.Contains(line, "addr="+c.peers[2].Addr+" ") {
			t.Errorf("node 0 complains:\n%s", lower.log)
		}
	}

	// On a busy machine, the dial itself returns what ends the connection.
	who, err := newIdentity(c.config(1))
	if err != nil {
		t.Fatal(err)
	}
	conn, err := quic.DialAddr(t.Context(), c.peers[2].Addr, who.dialing(2), nil)
	if err == nil {
		_, err = conn.AcceptStream(t.Context())
	}
	if err := probeError(err); err != nil {
		t.Errorf("a peer that is quick to end the probe: %v", err)
	}
}

func TestProbeFinds(t *testing.T) {
	c := newCluster(t, 3, func(conf *Config) { conf.Timing.Handshake = 50 * time.Millisecond })
	if err := c.probe(1, 0); err == nil || err.Error() != "no response" {
		t.Errorf("nobody is there: %v", err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	if _, err := Probe(ctx, c.config(1), 0); !errors.Is(err, context.Canceled) {
		t.Errorf("after the end of its context: %v", err)
	}
	for _, peer := range []bft.ID{1, 3} {
		if err := c.probe(1, peer); err == nil {
			t.Errorf("node %d is no peer of node 1, and it was taken", peer)
		}
	}
	conf := c.config(1)
	conf.Key = c.keys[2]
	if _, err := Probe(context.Background(), conf, 0); err == nil {
		t.Error("another node's key was taken")
	}

	c = newCluster(t, 3, nil)
	c.start(2)
	conf = c.config(1)
	conf.Peers = slices.Clone(conf.Peers)
	conf.Peers[0].Addr = conf.Peers[2].Addr
	if _, err := Probe(context.Background(), conf, 0); err == nil || !strings.Contains(err.Error(), "node 2 answers at the address of node 0") {
		t.Errorf("another node is there: %v", err)
	}
}

func TestProbeAtAnotherWire(t *testing.T) {
	c := newCluster(t, 2, nil)
	who, err := newIdentity(c.config(0))
	if err != nil {
		t.Fatal(err)
	}
	conf := who.accepting()
	conf.NextProtos = []string{"abad/2"}
	ln, err := quic.ListenAddr(c.peers[0].Addr, conf, nil)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { ln.Close() })
	if err := c.probe(1, 0); !errors.Is(err, ErrOtherWire) {
		t.Errorf("a peer with abad/2: %v", err)
	}
}

func TestBuffers(t *testing.T) {
	receive, send, wanted, err := Buffers()
	if err != nil || receive <= 0 || send <= 0 || wanted != udpBuffer {
		t.Errorf("receive %d, send %d, wanted %d, %v", receive, send, wanted, err)
	}
}
