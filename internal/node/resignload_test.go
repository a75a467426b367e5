package node

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/testing/tier"
)

// One client keeps many requests for pruned beacons open. The node's own requests to its peers must not suffer.
func TestReadersOfPrunedBeaconsLeaveThePeersBudget(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := withoutBeacons(t, 0, 1, 2, 3)
		c.quiet()
		var asked atomic.Int64
		c.kill(1)
		c.confs[1].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskBeaconShares {
				asked.Add(1)
			}
			return honest()
		}
		c.start(1)
		c.kill(3)
		time.Sleep(5 * time.Second)
		n := c.nodes[0]
		own := func() time.Duration {
			began := time.Now()
			for range 200 {
				if _, err := peers.AskBeacons.Ask(t.Context(), n.peers, 1, peers.BeaconsRequest{From: 1, To: 1}); err != nil {
					t.Fatal(err)
				}
			}
			return time.Since(began)
		}
		delayed := func() uint64 { return c.nodes[1].Transport().Stats().Peers[0].Request.Delayed }
		alone := own()
		time.Sleep(5 * time.Second)
		ctx, stop := context.WithCancel(t.Context())
		var readers sync.WaitGroup
		defer readers.Wait()
		defer stop()
		before := delayed()
		asked.Store(0)
		for range 64 {
			readers.Go(func() {
				for ctx.Err() == nil {
					n.ResignBeacons(logstore.ForClient(ctx, "reader"), 2, 33)
				}
			})
		}
		time.Sleep(10 * time.Second)
		rate, late := asked.Load()/10, delayed()-before
		beside := own()
		t.Logf("%d requests for shares per second, %d delayed; 200 own requests take %v, and %v without the reader", rate, late, beside, alone)
		// A request costs a peer 300 µs and a share at least 250 µs, of the 100 ms per second that it spends on this node.
		if spent := time.Duration(rate) * 550 * time.Microsecond; spent > 40*time.Millisecond || late > 0 {
			t.Errorf("the reader takes at least %v per second of each peer's budget", spent)
		}
	})
}
