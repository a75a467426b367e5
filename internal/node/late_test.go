package node

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// usualWaits gives each of the first so many nodes a value every 20 ms. It returns their median times until a receipt, without the first second.
func (c *cluster) usualWaits(nodes int, each func(step int)) (list []time.Duration) {
	const warm, steps = 50, 100
	var clients sync.WaitGroup
	took := make([][steps]time.Duration, nodes)
	for step := range steps {
		each(step)
		for i, n := range c.nodes[:nodes] {
			clients.Go(func() {
				began := time.Now()
				if _, err := n.Mempool.Submit(within(c.t), batch.Value{ID: n.Mempool.NewID(), Payload: []byte("v")}); err != nil {
					c.t.Errorf("node %d: %v", i, err)
				}
				took[i][step] = time.Since(began)
			})
		}
		time.Sleep(20 * time.Millisecond)
	}
	clients.Wait()
	for i := range took {
		slices.Sort(took[i][warm:])
		list = append(list, took[i][(warm+steps)/2])
	}
	return list
}

// The headers of f members list batches that do not exist. Such a batch is listed again when its slot is out, so a single one
// spoils about every tenth header, and the others are good.
func TestWithheldBatchesCostNoMoreThanADeath(t *testing.T) {
	tier.Slow(t)
	for _, run := range []struct{ nodes, withheld int }{{4, 40}, {4, 2}, {7, 40}} {
		t.Run(fmt.Sprintf("%d nodes and %d batches", run.nodes, run.withheld), func(t *testing.T) {
			measure := func(dead bool) (wait time.Duration) {
				inBubble(t, func(t *testing.T) {
					c := newClusterWithDelay(t, run.nodes, 50*time.Millisecond)
					c.startAll()
					c.makeBlocks(1, 0)
					correct := c.nodes[0].quorum.Wait()
					wait = c.usualWaits(correct, func(step int) {
						for i := correct; i < run.nodes && step < run.withheld; i++ {
							if dead {
								c.network.Set(i, cutOff)
							} else if err := c.nodes[i].driver.tell(t.Context(), ledger.Hold{Digest: bft.Hash{byte(i), byte(step)}, Author: bft.ID(i)}); err != nil {
								t.Error(err)
							}
						}
					})[0]
				})
				return wait
			}
			dead, live := measure(true), measure(false)
			if t.Logf("%v beside dead members, %v beside live ones", dead, live); live > dead*115/100 {
				t.Error("want 1.15 times as long at most")
			}
		})
	}
}

// Three members are 20 ms apart. They do not wait for the fourth, and its values get in all the same.
func TestTheNearestMembersSetThePace(t *testing.T) {
	tier.Slow(t)
	const near = 20 * time.Millisecond
	for _, far := range []time.Duration{80 * time.Millisecond, 150 * time.Millisecond} {
		inBubble(t, func(t *testing.T) {
			c := newClusterWithDelay(t, 4, near)
			c.network.SetDelays(func(from, to int) time.Duration {
				if max(from, to) == 3 {
					return far
				}
				return near
			})
			c.startAll()
			c.makeBlocks(1, 3)
			waits := c.usualWaits(4, func(int) {})
			if t.Logf("at %v: %v", far, waits); waits[0] > 110*time.Millisecond || waits[3] > 2*far+20*near {
				t.Errorf("want at most 110ms at the first node, and %v at the last", 2*far+20*near)
			}
		})
	}
}
