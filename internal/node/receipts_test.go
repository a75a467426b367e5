package node

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/node/head"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// If a ticket says that a value is stored, the value survives a stop of the node, even if no block
// could be made. It gets into the log when the others are there.
func TestStoredValuesOutliveAStop(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.start(0) // alone
		const values = 10
		for i := range values {
			ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), value(i))
			if err == nil {
				err = ticket.Stored(within(t))
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		c.kill(0)
		c.startAll()
		for i := range values {
			eventually(t, fmt.Sprintf("value %d is in the log", i), func() bool {
				_, err := c.nodes[1].Find(within(t), value(i).ID)
				return err == nil
			})
		}
	})
}

// A member that leaves cannot promise a value that no block has taken. One that stays takes it along.
func TestALeaverPromisesNothing(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		for _, n := range c.nodes[:3] {
			if err := n.Succeed(within(t), bft.Hash{1}); err != nil {
				t.Fatal(err)
			}
		}
		for id, n := range c.nodes {
			eventually(t, "the end of the era", n.head.Over)
			ticket, err := n.Mempool.Enqueue(time.Now(), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("late")})
			if err != nil {
				t.Fatal(err)
			}
			ctx := within(t)
			if id == 3 { // no block follows, so it waits until its client gives up
				var giveUp context.CancelFunc
				ctx, giveUp = context.WithTimeout(ctx, 200*time.Millisecond)
				defer giveUp()
			}
			if err = ticket.Stored(ctx); (err == nil) != (id < 3) {
				t.Errorf("node %d: %v", id, err)
			}
		}
	})
}

// A request with many values asks for each of them, and its time may run out meanwhile.
func TestStoredAfterTheContextHasEnded(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.startAll()
		ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), keyed("a", "text"))
		if err == nil {
			err = ticket.Stored(within(t))
		}
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		for i := 0; i < 100 && err == nil; i++ {
			err = ticket.Stored(ended)
		}
		if err != nil {
			t.Error(err)
		}
	})
}

// Who hears that an id has expired looks it up next, and a lookup reads up to the published height.
func TestHeightIsPublishedBeforeTheExpiry(t *testing.T) {
	tier.Slow(t)
	n, last := unstarted(t), &ledger.Block{Header: ledger.BlockHeader{Epoch: 1}}
	expiry := (*atomic.Pointer[byte])(field(n.Mempool, "batcher.expiry").Addr().UnsafePointer())
	var current atomic.Pointer[driver]
	var done atomic.Bool
	var reading sync.WaitGroup
	defer reading.Wait()
	defer done.Store(true)
	reading.Go(func() {
		for !done.Load() {
			if d := current.Load(); d != nil && expiry.Load() != nil && d.head.Height() == 0 {
				t.Error("ids have expired by a block that no lookup reads")
				return
			}
		}
	})
	for range 100_000 {
		d := &driver{replica: n.driver.replica, head: new(head.Head), mempool: n.Mempool}
		expiry.Store(nil)
		current.Store(d)
		d.publish(last)
	}
}
