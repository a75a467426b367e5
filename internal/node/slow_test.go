package node

import (
	"context"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/log/topics"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
)

// slowDelay gives a round trip that is longer than the usual timeouts of handshakes, idle links and requests.
const slowDelay = 8 * time.Second

// submitSlowly waits for a receipt over links with slowDelay.
func (c *cluster) submitSlowly(i int) {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.t.Context(), 100*slowDelay)
	defer cancel()
	if _, err := c.nodes[i].Mempool.Submit(ctx, batch.Value{ID: c.nodes[i].Mempool.NewID(), Payload: []byte("slow")}); err != nil {
		c.t.Fatalf("node %d: %v", i, err)
	}
}

func TestTheLogGrowsOnASlowNetwork(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newClusterWithDelay(t, 4, slowDelay)
		for i := range 3 {
			c.start(i)
		}
		for range 6 {
			c.submitSlowly(0)
		}
		c.start(3)
		c.kill(2)
		c.submitSlowly(3)
	})
}

// A near member that answers no request keeps the quorum's round trip short, but the far one is needed in its place.
func TestAFarPeerBesideASilentOne(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		const far, silent = 2, 3
		c := newCluster(t, 4)
		c.network.SetDelays(func(from, to int) time.Duration {
			if from == far || to == far {
				return slowDelay
			}
			return 5 * time.Millisecond
		})
		c.confs[silent].hooks.answer = func(ctx context.Context, _ byte, _ func() ([]byte, error)) ([]byte, error) {
			<-ctx.Done()
			return nil, ctx.Err()
		}
		for i := range 4 {
			c.start(i)
		}
		c.submitSlowly(0)
		ctx, cancel := context.WithTimeout(t.Context(), 100*slowDelay)
		defer cancel()
		if _, err := c.nodes[0].Fresh(ctx); err != nil {
			t.Error(err)
		}
	})
}

// The peers have pruned, so the node needs a state transfer, and their topics.
func TestALostStoreOnASlowNetwork(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c, h := agedTopics(t, 4)
		c.killAll()
		c.network.SetDelays(func(int, int) time.Duration { return slowDelay })
		c.lose(3, nil)
		for i := range 4 {
			c.start(i)
		}
		await := func(what string, holds func() bool) {
			t.Helper()
			if !testnet.Poll(200*slowDelay, time.Second, holds) {
				t.Fatal("never: ", what)
			}
		}
		await("the end of a state transfer", c.nodes[3].head.IsClosed)
		c.kill(3)
		c.start(3)
		await("a topic's current value", func() bool {
			page, err := c.nodes[3].Topics().Page(t.Context(), api.TopicQuery{Topic: "audit"}, topics.Read{})
			return err == nil && page.Count == h.count && len(page.Entries[len(page.Entries)-1].Value) > 0
		})
		await("a ready node", func() bool { return c.status(3).Ready })
		c.kill(1)
		c.submitSlowly(3)
	})
}
