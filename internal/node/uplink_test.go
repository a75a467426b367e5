package node

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/node/mempool"
	"abad/internal/testing/tier"
)

func quietCluster(t *testing.T, running ...int) *cluster {
	c := newClusterWithDelay(t, 4, 50*time.Millisecond)
	for i := range c.confs {
		c.confs[i].Log = slog.New(slog.DiscardHandler)
	}
	for _, i := range running {
		c.start(i)
	}
	return c
}

func (c *cluster) valueOfSize(node, size int) batch.Value {
	return batch.Value{ID: c.nodes[node].Mempool.NewID(), Payload: make([]byte, size)}
}

// A 202 needs the disk, not the links. That holds for a batch that the driver packs and may not list yet, too.
func TestA202DoesNotWaitForThePush(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := quietCluster(t, 0, 1, 2, 3)
		time.Sleep(2 * time.Second)
		c.network.Limit(300e3, 100*time.Millisecond, 0)
		ctx, stop := context.WithCancel(t.Context())
		var clients sync.WaitGroup
		defer clients.Wait()
		defer stop()
		clients.Go(func() { // so that epochs follow each other
			for ; ctx.Err() == nil; time.Sleep(20 * time.Millisecond) {
				_, _ = c.nodes[1].Mempool.Enqueue(time.Now(), c.valueOfSize(1, 100))
			}
		})
		time.Sleep(2 * time.Second)
		began := time.Now()
		ticket, err := c.nodes[0].Mempool.Enqueue(began, c.valueOfSize(0, 1_000_000))
		if err != nil {
			t.Fatal(err)
		}
		patient, cancel := context.WithTimeout(ctx, 5*time.Second) // as in server.answerPending
		defer cancel()
		if err := ticket.Stored(patient); err != nil || time.Since(began) > time.Second {
			t.Errorf("the 202 takes %v: %v", time.Since(began), err)
		}
	})
}

func TestOneLargeValueKeepsOutNoSmallOne(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := quietCluster(t, 0, 1, 2, 3)
		time.Sleep(2 * time.Second)
		c.network.Limit(200e3, 100*time.Millisecond, 0)
		if _, err := c.nodes[0].Mempool.Enqueue(time.Now(), c.valueOfSize(0, 1_000_000)); err != nil {
			t.Fatal(err)
		}
		var refused []int
		for second := 1; second <= 25; second++ {
			time.Sleep(time.Second)
			if _, err := c.nodes[0].Mempool.Enqueue(time.Now(), c.valueOfSize(0, 100)); errors.Is(err, mempool.ErrLinksFull) {
				refused = append(refused, second)
			}
		}
		if len(refused) > 0 {
			t.Errorf("one value of 100 bytes a second is refused in the seconds %v", refused)
		}
	})
}

// Node 3 reads no pushes. Node 2 is restarting when a batch is launched, and gets it with its new link a moment later.
func TestAPushOverANewLinkCounts(t *testing.T) {
	tier.Slow(t)
	for name, deaf := range map[string]bool{"dead peer": false, "peer that does not read": true} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := quietCluster(t, 0, 1, 2, 3)
				submit := func(size int) {
					if _, err := c.nodes[0].Mempool.Submit(within(t), c.valueOfSize(0, size)); err != nil {
						t.Fatal(err)
					}
				}
				submit(100)
				c.kill(3)
				if deaf {
					c.startDeaf(3)
				}
				for range 45 { // more than a link has streams
					submit(100_000)
				}
				time.Sleep(5 * time.Second)
				c.kill(2)
				time.Sleep(200 * time.Millisecond)
				began := time.Now()
				ticket, err := c.nodes[0].Mempool.Enqueue(began, c.valueOfSize(0, 200_000))
				if err != nil {
					t.Fatal(err)
				}
				time.Sleep(100 * time.Millisecond)
				c.start(2)
				_, err = ticket.Wait(within(t), 0)
				if t.Log(time.Since(began)); err != nil || time.Since(began) > 2*time.Second {
					t.Errorf("the receipt takes %v: %v", time.Since(began), err)
				}
			})
		})
	}
}

// A batch that waits for a second is offered again. Peers whose push is still queued must not get it twice.
func TestSlowLinksCarryABatchOnce(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		w := wan{
			nodes: 4, dead: 1, delay: 150 * time.Millisecond, uplinks: 1e6, queue: 100 * time.Millisecond, outage: time.Second,
			rate: 36, size: 10_000, at: 1, warmup: 20 * time.Second, length: 5 * time.Second,
		}
		run := &wanRun{wan: w, c: newClusterWithDelay(t, w.nodes, w.delay)}
		run.measure()
		time.Sleep(20 * time.Second)
		n := run.c.nodes[1]
		accepted := n.Mempool.Backlog().Own.Submissions[mempool.OutcomeAccepted] * uint64(w.size)
		for id := 2; id < w.nodes; id++ {
			pushed := n.peers.Stats().Peers[id].Push.BytesOut
			if t.Log(pushed, accepted); pushed > accepted*110/100 { // a new link repeats a few
				t.Errorf("node %d got pushes of %d bytes for values of %d", id, pushed, accepted)
			}
		}
	})
}
