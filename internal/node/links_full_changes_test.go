package node

import (
	"bytes"
	"errors"
	"log/slog"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/node/mempool"
	"abad/internal/testing/tier"
)

// fillLinks gives a node a thin link, and values until it refuses them. It returns those that the node has promised to keep.
func (c *cluster) fillLinks(i int) (promised []batch.Value) {
	c.t.Helper()
	c.network.Limit(200e3, 100*time.Millisecond, i)
	for range 500 {
		v := timeless(100_000 + len(promised))
		v.Payload = append(bytes.Repeat([]byte("x"), 20_000), v.Payload...)
		ticket, err := c.nodes[i].Mempool.Enqueue(time.Now(), v)
		if errors.Is(err, mempool.ErrLinksFull) {
			return promised
		}
		if err == nil {
			err = ticket.Stored(within(c.t))
		}
		if err != nil {
			c.t.Fatal(err)
		}
		promised = append(promised, v)
		time.Sleep(40 * time.Millisecond)
	}
	c.t.Fatal("the links are never full")
	return nil
}

// hasEachOnce waits until a node that keeps all blocks has these values.
func (c *cluster) hasEachOnce(i int, want []batch.Value) {
	c.t.Helper()
	seen, height := map[batch.ValueID]int{}, uint64(0)
	eventually(c.t, "all promised values", func() bool {
		for ; height < c.nodes[i].Height(); height++ {
			values, err := c.nodes[i].Values(height + 1)
			if err != nil {
				c.t.Fatal(err)
			}
			for _, v := range values {
				seen[v.ID]++
			}
		}
		for _, v := range want {
			if seen[v.ID] > 1 {
				c.t.Fatalf("%s is in the log twice", v.ID)
			} else if seen[v.ID] == 0 {
				return false
			}
		}
		return true
	})
}

// Batches that are stored but not listed yet get into the log after a restart, also in the next era and with a node gone.
func TestUnlistedBatchesOutliveARestart(t *testing.T) {
	tier.Slow(t)
	for name, newEra := range map[string]bool{"in the same era": false, "in the next era": true} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := quietCluster(t, 0, 1, 2, 3)
				c.submitAll(0, 4, 0, 1, 2, 3)
				promised := c.fillLinks(0)
				waiting := make(chan error, 1)
				go func() { _, err := c.nodes[0].Mempool.Submit(within(t), value(5)); waiting <- err }()
				time.Sleep(10 * time.Millisecond)
				c.killAll()
				if err := <-waiting; !errors.Is(err, ErrStopped) {
					t.Errorf("a value that waits for the links gets %v", err)
				}
				if newEra {
					c.reopen()
					for i := range c.confs {
						c.confs[i].Former = []logstore.Former{{Quorum: c.nodes[0].quorum, Key: c.confs[i].CoinKey.Group().PublicKey()}}
					}
				}
				for i := range 3 {
					c.start(i)
				}
				c.hasEachOnce(1, promised)
				c.submitAll(6, 7, 0)
			})
		})
	}
}

// A node goes away with full links, and its peers prune what it lacks.
func TestUnlistedBatchesOutliveATransfer(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := oldCluster(t, 0, 1)
		for i := range c.confs {
			c.confs[i].Log = slog.New(slog.DiscardHandler)
		}
		c.startAll()
		c.submitEach(3, 0, 3)
		promised := c.fillLinks(3)
		c.kill(3)
		c.age(200)
		c.kill(2) // it has all blocks
		c.start(3)
		c.transferred(3)
		c.start(2)
		c.hasEachOnce(2, promised)
		c.submitEach(3, 5000, 5002)
		c.noFaults(0, 1, 2, 3)
	})
}
