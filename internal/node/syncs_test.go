package node

import (
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/node/mempool"
)

// The replica's tests count the syncs for a block. The daemon must add none for a small batch.
func TestASmallBatchSharesTheSyncOfItsHeader(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		const delay = 3 * time.Millisecond
		c := newClusterWithDelay(t, 4, delay)
		network := c.network
		c.startAll()
		scene{c, network, delay}.submit(0, nil)
		time.Sleep(5 * time.Second)
		synctest.Wait()
		n := c.nodes[0]
		before := n.store.Transactions()
		var ticket *mempool.Ticket
		var err error
		stopped := n.driver.do(t.Context(), func() { // so the driver is the last to see the batch
			ticket, err = n.Mempool.Enqueue(time.Now(), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("small")})
			time.Sleep(time.Microsecond)
		})
		if err != nil || stopped != nil {
			t.Fatal(err, stopped)
		}
		synctest.Wait()
		if !pace.Closed(*inside[chan struct{}](ticket, "result.stored")) {
			t.Error("the batch is not on disk")
		}
		if syncs := n.store.Transactions() - before; syncs != 1 {
			t.Errorf("%d syncs for a batch and its header, want 1", syncs)
		}
		if _, err := ticket.Wait(t.Context(), 0); err != nil {
			t.Error(err)
		}
	})
}
