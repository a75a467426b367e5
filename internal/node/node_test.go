package node

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	stdnet "net"
	"slices"
	"sync"
	"testing"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/node/mempool"
	"abad/internal/node/wire"
	"abad/internal/protocol/outcome"
	"abad/internal/testing/testnet"
	"abad/net"
)

// cluster runs real nodes in one process.
type cluster struct {
	t       testing.TB
	confs   []Config
	nodes   []*Node
	stop    []func()
	network *simnet // nil: loopback

	meddle func(*Node) // changes a node before it runs
}

// newCluster returns a cluster whose nodes do not run yet. In a bubble, where tests belong unless they need real sockets or real
// time, its network is in memory. Otherwise it is on loopback.
func newCluster(t testing.TB, n int) *cluster { return newClusterWithDelay(t, n, time.Millisecond) }

func newClusterWithDelay(t testing.TB, n int, delay time.Duration) *cluster {
	t.Helper()
	m := testnet.NewMembers(t, n)
	c := &cluster{t: t, nodes: make([]*Node, n), stop: make([]func(), n)}
	for i := range n {
		c.confs = append(c.confs, Config{
			Self: bft.ID(i), Cluster: m.Cluster, Roster: m.Roster, Rules: bft.NewestRules,
			NodeKey: m.NodeKeys[i], CoinKey: m.CoinKeys[i], Peers: m.Peers, Dir: testnet.StoreDir(t), First: true,
			Log:   slog.New(slog.NewTextHandler(testWriter{t, i}, &slog.HandlerOptions{Level: slog.LevelInfo})),
			hooks: hooks{grace: time.Minute}, // the process does not end with the node
		})
	}
	if testnet.InBubble() {
		c.network = testnet.NewNetwork(m.Peers, delay)
		for i := range c.confs {
			c.confs[i].hooks.socket = func() stdnet.PacketConn { return c.network.Listen(i) }
		}
	}
	t.Cleanup(func() {
		for i := range c.stop {
			c.kill(i)
		}
	})
	return c
}

// Short names for what most tests here use.
type (
	simnet  = testnet.Network
	absence = testnet.Absence
)

const present, frozen, cutOff = testnet.Present, testnet.Frozen, testnet.CutOff

var eventually, inBubble, value = testnet.Eventually, testnet.Bubble, testnet.Value

type testWriter struct {
	t    testing.TB
	node int
}

func (w testWriter) Write(p []byte) (int, error) {
	w.t.Logf("node%d %s", w.node, p)
	return len(p), nil
}

// start runs a node. kill stops it.
func (c *cluster) start(i int) {
	c.t.Helper()
	n, err := New(c.confs[i])
	if err != nil {
		c.t.Fatalf("node %d: %v", i, err)
	}
	if c.meddle != nil {
		c.meddle(n)
	}
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- n.Run(ctx) }()
	c.nodes[i] = n
	c.stop[i] = sync.OnceFunc(func() {
		cancel()
		if err := <-done; err != nil && !(errors.Is(err, ErrReopen) && needsTransfer(n.Halted())) {
			c.t.Errorf("node %d: %v", i, err)
		}
	})
}

// transferred waits until a running node has ended a state transfer, and opens it again as its member would.
func (c *cluster) transferred(i int) {
	c.t.Helper()
	eventually(c.t, "the end of a state transfer", c.nodes[i].head.IsClosed)
	c.kill(i)
	c.start(i)
}

// awaitOldValues waits until a node has the values that follow a state transfer.
func (c *cluster) awaitOldValues(i int) {
	c.t.Helper()
	eventually(c.t, "the old values", func() bool { return !c.nodes[i].catchUp.Filling() })
}

// unstarted returns a node that does not run. The test plays the driver.
func unstarted(t *testing.T) *Node {
	t.Helper()
	n, err := New(newCluster(t, 4).confs[0])
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { n.store.Close() })
	if err := n.driver.resume(); err != nil {
		t.Fatal(err)
	}
	return n
}

func (c *cluster) kill(i int) {
	if c.stop[i] != nil {
		c.stop[i]()
	}
}

// linked waits until all links of a node are up.
func (c *cluster) linked(i int) {
	c.t.Helper()
	eventually(c.t, "all links", func() bool {
		s, err := c.nodes[i].Status(within(c.t))
		return err == nil && !slices.ContainsFunc(s.Peers, func(p api.Peer) bool { return !p.Up })
	})
}

func (c *cluster) startAll() {
	for i := range c.nodes {
		c.start(i)
	}
}

// log returns the values of a node's log up to a height.
func (c *cluster) log(i int, height uint64) []string {
	c.t.Helper()
	c.awaitOldValues(i)
	var all []string
	for h := uint64(1); h <= height; h++ {
		values, err := c.nodes[i].Values(h)
		if err != nil {
			c.t.Fatalf("node %d: %v", i, err)
		}
		for _, v := range values {
			if !outcome.Is(v.Payload) {
				all = append(all, fmt.Sprintf("%d %s %s", h, v.ID, v.Payload))
			}
		}
	}
	return all
}

func within(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), 60*time.Second)
	t.Cleanup(cancel)
	return ctx
}

// sameLogs waits until these nodes have the same height, and compares their logs.
func (c *cluster) sameLogs(want int, nodes ...int) {
	c.t.Helper()
	ctx := within(c.t)
	height := uint64(0)
	for _, i := range nodes {
		height = max(height, c.nodes[i].Height())
	}
	for _, i := range nodes {
		if err := c.nodes[i].WaitHeight(ctx, height); err != nil {
			c.t.Fatalf("node %d is at %d of %d: %v", i, c.nodes[i].Height(), height, err)
		}
	}
	first := c.log(nodes[0], height)
	seen := map[string]bool{}
	for _, v := range first {
		if seen[v[len(v)-20:]] {
			c.t.Errorf("twice: %s", v)
		}
		seen[v[len(v)-20:]] = true
	}
	if len(first) != want {
		c.t.Errorf("%d values in the log, want %d", len(first), want)
	}
	for _, i := range nodes[1:] {
		other := c.log(i, height)
		if len(other) != len(first) {
			c.t.Fatalf("node %d has %d values, node %d has %d", i, len(other), nodes[0], len(first))
		}
		for k := range first {
			if first[k] != other[k] {
				c.t.Fatalf("value %d: node %d has %q, node %d has %q", k, nodes[0], first[k], i, other[k])
			}
		}
	}
}

// submitAll submits values from to to-1 to these nodes in turn, many at a time.
func (c *cluster) submitAll(from, to int, nodes ...int) {
	c.t.Helper()
	ctx := within(c.t)
	var wg sync.WaitGroup
	for w := range 64 {
		wg.Go(func() {
			for i := from + w; i < to; i += 64 {
				for {
					_, err := c.nodes[nodes[i%len(nodes)]].Mempool.Submit(ctx, value(i))
					if errors.Is(err, mempool.ErrBusy) {
						continue
					}
					if err != nil {
						c.t.Errorf("value %d: %v", i, err)
					}
					break
				}
			}
		})
	}
	wg.Wait()
}

func TestClusterDecides(t *testing.T) {
	for _, n := range []int{1, 2, 3, 4} {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			c := newCluster(t, n)
			c.startAll()
			var all []int
			for i := range n {
				all = append(all, i)
			}
			start := time.Now()
			if _, err := c.nodes[0].Mempool.Submit(within(t), value(0)); err != nil {
				t.Fatal(err)
			}
			t.Logf("first value after %v", time.Since(start))
			start = time.Now()
			if _, err := c.nodes[n-1].Mempool.Submit(within(t), value(1)); err != nil {
				t.Fatal(err)
			}
			t.Logf("second value after %v", time.Since(start))
			start = time.Now()
			c.submitAll(2, 500, all...)
			t.Logf("500 values in %v, %d blocks", time.Since(start), c.nodes[0].Height())
			c.sameLogs(500, all...)
		})
	}
}

// A peer gets a tenth of a processor for its requests, and package net knows what they cost.
func TestRequestsAreCharged(t *testing.T) {
	c := newCluster(t, 4)
	c.start(0)
	asker, err := net.New(net.Config{Self: 3, Key: c.confs[3].NodeKey, Peers: c.confs[3].Peers, Cluster: c.confs[3].Cluster, Rules: c.confs[3].Rules, Log: c.confs[3].Log})
	if err != nil {
		t.Fatal(err)
	}
	ctx, done := within(t), make(chan error, 1)
	go func() { done <- asker.Run(t.Context()) }()
	t.Cleanup(func() { <-done })
	eventually(t, "the link is up", func() bool { return asker.MinRTT(0) > 0 })
	// The first 200 ms of work are free.
	const requests = 80
	least := (requests - 1 - 200/4) * 4 * 10 * time.Millisecond
	began := time.Now()
	for range requests {
		if _, err := asker.Request(ctx, bft.ID(0), wire.AskBlocks, codec.Marshal(wire.BlockRequest{From: 1}), 1<<20, nil); err != nil {
			t.Fatal(err)
		}
	}
	if took := time.Since(began); took < least {
		t.Errorf("%d requests for blocks took %v, less than %v", requests, took, least)
	}
}
