package node

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/node/mempool"
	"abad/internal/testing/tier"
	"abad/net"
)

// startDeaf runs, in the place of a node, a peer that keeps its links up and reads no push.
func (c *cluster) startDeaf(i int) {
	conf := c.confs[i]
	peer, err := net.New(net.Config{
		Self: bft.ID(i), Key: conf.NodeKey, Peers: conf.Peers, Cluster: conf.Cluster, Rules: conf.Rules, Log: conf.Log, Conn: c.network.Listen(i),
		Window: uint64(c.nodes[0].config.Epochs),
		OnPush: func(ctx context.Context, _ bft.ID, _ []byte, _ int64, _ io.Reader) error {
			<-ctx.Done()
			return ctx.Err()
		},
	})
	if err != nil {
		c.t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- peer.Run(c.t.Context()) }()
	c.t.Cleanup(func() { <-done })
	eventually(c.t, "the link", func() bool { return peer.MinRTT(0) > 0 })
}

// offerSteadily gives node 0 twenty values a second. It returns how many of them full links have refused in each second.
func (c *cluster) offerSteadily(size, seconds int) (refused []int) {
	refused = make([]int, seconds)
	for i := range 20 * seconds {
		if _, err := c.nodes[0].Mempool.Enqueue(time.Now(), c.valueOfSize(0, size)); errors.Is(err, mempool.ErrLinksFull) {
			refused[i/20]++
		} else if err != nil {
			c.t.Fatal(err)
		}
		time.Sleep(time.Second / 20)
	}
	return refused
}

// A link is thin for ten seconds, and then without a limit. The clients send 60 kB/s, which was never refused before.
func TestNoValueIsRefusedLongAfterTheLinksHaveRecovered(t *testing.T) {
	tier.Slow(t)
	for name, deaf := range map[string]bool{"dead peer": false, "peer that does not read": true} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := quietCluster(t, 0, 1, 2, 3)
				c.submitAll(0, 1, 0)
				if c.kill(3); deaf {
					c.startDeaf(3)
				}
				const size, grace = 3000, 8 // seconds; more than twice as long as the links count as full after the last wait
				if refused := c.offerSteadily(size, 6); slices.Max(refused) > 0 {
					t.Fatalf("refused beforehand: %v", refused)
				}
				c.network.Limit(30e3, 100*time.Millisecond, 0)
				c.offerSteadily(size, 10)
				c.network.Limit(1e9, 100*time.Millisecond, 0)
				refused := c.offerSteadily(size, 22)
				if t.Log(refused); slices.Max(refused[grace:]) > 0 {
					t.Errorf("values are still refused after %d s", grace)
				}
			})
		})
	}
}

// A link becomes so thin that two copies of a value need a minute. Transfers that make progress must not be begun again and again.
func TestALargeValueCrossesAThinLink(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := quietCluster(t, 0, 1, 2, 3)
		c.submitAll(0, 1, 0)
		c.kill(3)
		for range 60 { // so that epochs and round trips are known to be short
			if _, err := c.nodes[0].Mempool.Enqueue(time.Now(), c.valueOfSize(0, 10_000)); err != nil {
				t.Fatal(err)
			}
			time.Sleep(50 * time.Millisecond)
		}
		time.Sleep(2 * time.Second)
		c.network.Limit(30e3, 100*time.Millisecond, 0)
		began := time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
		defer cancel()
		_, err := c.nodes[0].Mempool.Submit(ctx, c.valueOfSize(0, 900_000))
		if t.Logf("%v; node 1 has requested %d bytes", time.Since(began), c.nodes[0].peers.Stats().Peers[1].Request.BytesOut); err != nil {
			t.Error(err)
		}
	})
}

// BehindAThinLink returns a member of a running cluster in a bubble. It can send so many bytes per second to all peers together.
func BehindAThinLink(t *testing.T, rate float64) *Node {
	c := quietCluster(t, 0, 1, 2, 3)
	time.Sleep(2 * time.Second)
	c.network.Limit(rate, 100*time.Millisecond, 0)
	return c.nodes[0]
}

// Clients offer twice what thin links carry, in values that are small enough to overtake. The log must keep its pace.
func TestSmallValuesDoNotChokeThinLinks(t *testing.T) {
	tier.Slow(t)
	w := wan{uplinks: 40e3, dead: 1, rate: 40, size: 1000, retry: 3 * time.Second, warmup: 20 * time.Second, length: 40 * time.Second}
	if r := w.measure(t); r.throughput < 15e3 || r.blocks < 3 {
		t.Errorf("%.0f bytes and %.1f blocks a second, want 15,000 and 3", r.throughput, r.blocks)
	}
}

// The links have no limit, and were never saturated. An outage is no overload, so values must not wait once the links have ended.
func TestAnOutageDoesNotSaturateIdleLinks(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := quietCluster(t, 0, 1, 2, 3)
		c.submitAll(0, 1, 0)
		c.offerSteadily(30_000, 5)
		c.cutOffFirst(1, 2, 3)
		n, seconds := c.nodes[0].peers, 0
		for ; n.MinRTT(1)+n.MinRTT(2)+n.MinRTT(3) > 0; seconds++ {
			c.offerSteadily(30_000, 1)
		}
		if refused := c.offerSteadily(30_000, 20); slices.Max(refused) > 0 {
			t.Errorf("the links ended after %d s; refused in each second since: %v", seconds, refused)
		}
	})
}

// The links have no limit and carry nothing when the outage begins. So the first thing that the peers fail to acknowledge is a push.
func TestAnOutageDoesNotSaturateUnusedLinks(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newClusterWithDelay(t, 4, time.Millisecond)
		for i := range c.confs {
			c.confs[i].Log = slog.New(slog.DiscardHandler)
		}
		c.startAll()
		c.submitAll(0, 1, 0)
		time.Sleep(10 * time.Second)
		c.cutOffFirst(1, 2, 3)
		const grace = 5 // seconds; the links have ended by then
		if refused := c.offerSteadily(70_000, 20); slices.Max(refused[grace:]) > 0 {
			t.Errorf("refused in each second of the outage: %v", refused)
		}
	})
}
