package node

import (
	"slices"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// cutOffFirst loses all packets between node 0 and these peers.
func (c *cluster) cutOffFirst(peers ...int) {
	c.network.Partition(func(from, to int) bool {
		return from == 0 && slices.Contains(peers, to) || to == 0 && slices.Contains(peers, from)
	})
}

// besideADeafPeer returns a cluster in which node 3 votes, but reads no pushes. Node 0 has filled its windows.
func besideADeafPeer(t *testing.T, limits ledger.Limits) *cluster {
	c := quietCluster(t)
	c.confs[3].hooks.deaf = true
	for i := range c.confs {
		c.confs[i].hooks.limits = limits
		c.start(i)
	}
	c.submitAll(0, 1, 0)
	c.network.Limit(3e6, 50*time.Millisecond, 0) // or a whole batch would fit into the congestion window
	for range 40 {
		if _, err := c.nodes[0].Mempool.Submit(t.Context(), c.valueOfSize(0, 1_000_000)); err != nil {
			t.Fatal(err)
		}
	}
	time.Sleep(20 * time.Second)
	return c
}

// A batch waits out an outage. That time says nothing about the links, so the batch must not wait four times as long again.
func TestAnOutageDoesNotMultiplyTheWaitForListing(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := besideADeafPeer(t, ledger.Limits{})
		c.cutOffFirst(1, 2)
		time.Sleep(20 * time.Second) // the links end
		done := make(chan error, 1)
		v := c.valueOfSize(0, 1_000_000)
		go func() { _, err := c.nodes[0].Mempool.Submit(t.Context(), v); done <- err }()
		time.Sleep(2 * time.Minute)
		c.cutOffFirst(2)
		began := time.Now()
		if err := <-done; err != nil || time.Since(began) > time.Minute {
			t.Errorf("the receipt comes %v after the outage: %v", time.Since(began), err)
		}
	})
}

// Node 3 reads no pushes. It passes a batch of node 0 on to the others, who therefore cancel the pushes of node 0, and take the batch
// for one of node 3. Node 0 must list it, or it waits behind all orphans of node 3.
func TestABatchThatADeafPeerPassesOnIsListed(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := besideADeafPeer(t, ledger.Limits{Values: 8000}) // an author's orphans have room for 500 values at most
		pass := func(data []byte) {
			digest := batch.Digest(data)
			for _, to := range []bft.ID{1, 2} {
				if !c.nodes[3].peers.Push(to, digest[:], func() ([]byte, error) { return data, nil }) {
					t.Fatal("no link")
				}
			}
		}
		const count = 62 // the most values of a batch
		for i := range 200 {
			filler := batch.NewBuilder([16]byte{15: byte(i)})
			for range count {
				filler.Add(c.valueOfSize(3, 1))
			}
			pass(filler.Bytes())
			time.Sleep(5 * time.Millisecond) // a link queues only so many pushes
		}
		time.Sleep(time.Second)
		c.cutOffFirst(1, 2) // for a second, so that node 3 is faster
		done := make(chan error, 1)
		var values []batch.Value
		for range count {
			values = append(values, c.valueOfSize(0, 16_000))
		}
		began, height := time.Now(), c.nodes[0].Height()
		ticket, err := c.nodes[0].Mempool.Enqueue(began, values...)
		if err != nil || ticket.Len() != count {
			t.Fatalf("the values are not in one batch: %v", err)
		}
		go func() { _, err := ticket.Wait(t.Context(), 0); done <- err }()
		time.Sleep(200 * time.Millisecond)
		for p := range c.nodes[0].store.Pending() { // a peer can learn the digest from the push, and request the batch
			if data, err := c.nodes[0].store.Batch(p.Digest); err == nil && len(data) > count*16_000 {
				pass(data)
			}
		}
		time.Sleep(time.Second)
		c.cutOffFirst()
		select {
		case err := <-done:
			if t.Log(time.Since(began)); err != nil {
				t.Error(err)
			}
		case <-time.After(time.Minute):
			t.Errorf("no receipt after a minute and %d blocks", c.nodes[0].Height()-height)
		}
	})
}

// Node 3 votes, but reads no pushes, and node 2 is cut off from node 0. So batches leave for no quorum, and no peer opens an epoch for them.
func TestABurstThatOnlyOnePeerReads(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := quietCluster(t, 0, 1, 2)
		c.confs[3].hooks.deaf = true
		c.start(3)
		c.submitAll(0, 1, 0)
		c.cutOffFirst(2)
		for burst := range 2 { // the first one fills the windows of node 3
			time.Sleep(20 * time.Second)
			var values []batch.Value
			for range 30 {
				values = append(values, c.valueOfSize(0, 1_000_000))
			}
			began := time.Now()
			var clients errgroup.Group
			for _, v := range values {
				clients.Go(func() error {
					_, err := c.nodes[0].Mempool.Submit(t.Context(), v)
					return err
				})
			}
			err := clients.Wait()
			if t.Log(time.Since(began)); err != nil || time.Since(began) > time.Minute {
				t.Errorf("burst %d takes %v: %v", burst, time.Since(began), err)
			}
		}
	})
}
