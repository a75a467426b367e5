package node

import (
	"slices"
	"testing"
	"time"

	"abad/internal/testing/tier"
)

// Without the floor under the congestion window, these loads take 10 to 70 delays.
func TestRandomLossCostsFewDelays(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		wan
		most float64
	}{
		"large values":     {wan{rate: 100, size: 32_000, loss: 0.001}, 3.8},
		"more loss":        {wan{rate: 200, size: 8000, loss: 0.01}, 6.5},
		"jitter":           {wan{rate: 200, size: 8000, loss: 0.01, jitter: 10 * time.Millisecond}, 20}, // 6 to 11, and 60 without the floor
		"a dead node":      {wan{rate: 200, size: 8000, loss: 0.01, dead: 1}, 10},
		"a fifth is lost":  {wan{rate: 20, loss: 0.2}, 12},
		"a short outage":   {wan{rate: 100, size: 32_000, outage: 50 * time.Millisecond}, 3.8},
		"a longer journey": {wan{rate: 50, size: 32_000, loss: 0.001, delay: 150 * time.Millisecond, warmup: 6 * time.Second}, 4.5},
	} {
		t.Run(name, func(t *testing.T) {
			if got := c.measure(t); len(got.waits) == 0 || got.percentile(50) > c.most {
				t.Errorf("want a median of %v delays at most", c.most)
			}
		})
	}
}

func TestAMegabyteOnALossyLink(t *testing.T) {
	tier.Slow(t)
	large := wan{loss: 0.001, large: 1_000_000, length: 10 * time.Second}.measure(t).large
	if slices.Sort(large); large[len(large)/2] > 7 {
		t.Error("want a median of 7 delays at most")
	}
}

func TestALargeValueDoesNotSlowTheOthers(t *testing.T) {
	tier.Slow(t)
	if got := (wan{rate: 200, outage: 50 * time.Millisecond, large: 1_000_000}).measure(t); len(got.large) < 3 || got.percentile(99) > 5 {
		t.Error("want three large values, and a p99 of 5 delays at most for the others")
	}
}

// An upload shares a full uplink with three links, so a fair share is a quarter. With NewReno on all four, it gets about that.
func TestARivalKeepsItsShare(t *testing.T) {
	tier.Slow(t)
	const uplink = 2.5e6
	got := wan{thin: uplink, queue: 20 * time.Millisecond, rival: true, flood: 100, warmup: 4 * time.Second, length: 45 * time.Second}.measure(t)
	if got.rival < 0.6*uplink/4 || got.dropped > 0.02 {
		t.Error("want 0.6 of a fair share, and 2% of the packets dropped at most")
	}
}

func TestAllClientsAtOneNode(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		wan
		most float64
	}{
		"small values": {wan{rate: 200}, 3.4},
		"fewer values": {wan{rate: 50}, 3.6},
		"large values": {wan{rate: 100, size: 32_000}, 3.4},
		"a dead node":  {wan{rate: 200, dead: 1}, 4.4},
	} {
		t.Run(name, func(t *testing.T) {
			c.at, c.warmup, c.length = 1, 2*time.Second, 2*time.Second
			if got := c.measure(t); len(got.waits) == 0 || got.percentile(50) > c.most {
				t.Errorf("want a median of %v delays at most", c.most)
			}
		})
	}
}

// The epochs that nodes open ahead of values end with the values.
func TestADistantClusterFallsSilent(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newClusterWithDelay(t, 4, 50*time.Millisecond)
		c.startAll()
		c.makeBlocks(1, 0)
		c.usualWaits(1, func(int) {})
		loaded := c.nodes[0].Height()
		time.Sleep(5 * time.Second)
		sent := func() (messages uint64) {
			for i, n := range c.nodes {
				messages += n.peers.Stats().Peers[(i+1)%4].MessagesOut
			}
			return messages
		}
		before := sent()
		time.Sleep(10 * time.Second)
		if more := c.nodes[0].Height() - loaded; more > 12 || sent() != before {
			t.Errorf("%d blocks follow the last receipt, and %d messages come late", more, sent()-before)
		}
	})
}

// Clients offer twice what the links carry. They give up after a second, and try the next node.
func TestOverloadedLinksDeliver(t *testing.T) {
	tier.Slow(t)
	const uplink, size = 1e6, 32_000
	for dead := range 2 {
		living := float64(4 - dead)
		capacity := 0.95 * uplink * living / (living - 1) // each value goes to all peers, in packets with headers
		got := wan{uplinks: uplink, dead: dead, rate: 2 * capacity / size, size: size, retry: time.Second, warmup: 6 * time.Second, length: 15 * time.Second}.measure(t)
		if t.Logf("%d dead: %.2f of the capacity", dead, got.throughput/capacity); got.throughput < 0.7*capacity {
			t.Error("want 0.7 at least")
		}
	}
}

// The queues are much shorter than a round trip here, so the windows are often cut.
func TestOverloadedLongLinksDeliver(t *testing.T) {
	tier.Slow(t)
	const uplink, capacity = 1e6, 0.95 * 1e6 * 4 / 3
	w := wan{delay: 150 * time.Millisecond, uplinks: uplink, rate: 80, size: 32_000, retry: 3 * time.Second, warmup: 15 * time.Second, length: 30 * time.Second}
	if got := w.measure(t).throughput / capacity; got < 0.45 {
		t.Errorf("%.2f of the capacity, want 0.45 at least", got)
	}
}
