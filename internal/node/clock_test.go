package node

import (
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
)

// The clocks of the nodes are years apart, and one jumps at every look. Blocks still come, their
// times increase, and their contents do not depend on clocks. With one wrong clock of four, the
// times stay close to the other clocks.
func TestClocksJump(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		var looks, hours atomic.Int64
		c.confs[0].hooks.now = func() time.Time {
			return time.Now().Add(time.Duration(looks.Add(7919)%1000-500) * time.Hour)
		}
		for i := 1; i < 4; i++ {
			c.confs[i].hooks.now = func() time.Time { return time.Now().Add(time.Duration(hours.Load()) * time.Hour) }
		}
		c.startAll()
		for i := range 4 {
			eventually(t, "the peers have told their heights", func() bool { return c.nodes[i].peers.Positions.InTouch() >= c.nodes[i].quorum.Amplify() })
		}
		submitted := 0
		for _, jump := range []int64{0, 5, -3, 24 * 365, -24 * 365 * 60, 0} {
			hours.Store(jump)
			each(20, 20, func(i int) {
				n, v := c.nodes[i%4], value(submitted+i)
				v.ID = n.Mempool.NewID()
				if _, err := n.Mempool.Submit(within(t), v); err != nil {
					t.Errorf("value %d: %v", submitted+i, err)
				}
			})
			submitted += 20
		}
		c.sameLogs(submitted, 0, 1, 2, 3)
		last := uint64(0)
		for h := uint64(1); h <= c.nodes[0].Height(); h++ {
			b, err := c.nodes[0].Block(h)
			if err != nil {
				t.Fatal(err)
			}
			if b.Header.Time <= last {
				t.Errorf("block %d has time %d after %d", h, b.Header.Time, last)
			}
			last = b.Header.Time
			if h == 1 {
				if off := time.Until(time.UnixMilli(int64(last))).Abs(); off > 2*time.Hour {
					t.Errorf("one wrong clock of four moves the time of a block by %v", off)
				}
			}
		}
		c.noFaults(0, 1, 2, 3)
		for i := range 4 { // a restart reads the clock too
			c.kill(i)
			hours.Add(-100)
			c.start(i)
		}
		after := value(submitted)
		after.ID = batch.NewIDAfter(c.nodes[1].Height(), after.ID)
		if _, err := c.nodes[1].Mempool.Submit(within(t), after); err != nil {
			t.Fatal(err)
		}
		c.sameLogs(submitted+1, 0, 1, 2, 3)
		c.noFaults(0, 1, 2, 3)
	})
}

// The log accepts ids from a node whose clock is far behind.
func TestNewIDOfASlowClock(t *testing.T) {
	c := newCluster(t, 4)
	for i := range c.confs {
		c.confs[i].Rules = 1 // later ones have ids with a height
	}
	c.confs[0].hooks.now = func() time.Time { return time.Now().Add(-time.Hour) }
	c.startAll()
	if _, err := c.nodes[1].Mempool.Submit(within(t), value(1)); err != nil {
		t.Fatal(err)
	}
	eventually(t, "node 0 has the block", func() bool { return c.nodes[0].Height() > 0 })
	if late := time.Since(time.UnixMilli(int64(c.nodes[0].Mempool.NewID().Birth()))); late > time.Minute {
		t.Errorf("the id is %v old", late)
	}
}
