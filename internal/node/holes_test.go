package node

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"

	"abad/internal/log/logstore"
	"abad/internal/node/wire"
	"abad/internal/testing/tier"
	"abad/store"
)

// withHoles returns a cluster whose node 3 is down and far behind. Only node 2 has the old values, and it cannot read those of some blocks.
func withHoles(t *testing.T, count int) (c *cluster, holes store.Range) {
	c = oldCluster(t, 0, 1)
	c.startAll()
	c.kill(3)
	holes.First = c.submitEach(0, 0, 3).Block + 1
	for i := range count {
		large := timeless(3 + i)
		large.Payload = bytes.Repeat([]byte{1}, store.LargeBatch)
		holes.Last = c.submit(0, large).Block
	}
	c.age(200)
	if err := os.Truncate(filepath.Join(c.confs[2].Dir, "batches", "00000001"), store.LargeBatch/2); err != nil {
		t.Fatal(err)
	}
	return c, holes
}

func TestOldValuesBeneathUnreadableBatches(t *testing.T) {
	tier.Slow(t)
	for name, test := range map[string]struct {
		holes int
		gone  bool
	}{
		"one":                         {holes: 1},
		"more than a round passes":    {holes: 70},
		"one, and a node is gone too": {holes: 1, gone: true},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c, holes := withHoles(t, test.holes)
				if test.gone {
					c.kill(0)
				}
				c.start(3)
				c.transferred(3)
				c.hasValues(holes.Last+1, 2)
				eventually(t, "the values beneath the holes", func() bool { return slices.Equal(c.nodes[3].Lacking(), logstore.Ranges{holes}) })
				c.submitEach(3, 5000, 5001)
			})
		})
	}
}

// The node steps over a block that it would keep, and reaches the end of its retention beneath. Then the peer can read the batch again.
func TestAHoleWithinTheRetentionIsAskedForAgain(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := oldCluster(t, 0, 1)
		c.confs[3].Retain.Bytes = 4 * store.LargeBatch
		var unreadable atomic.Bool
		c.confs[2].hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			data, err := honest()
			if kind == wire.AskBatch && len(data) >= store.LargeBatch && unreadable.Load() {
				return nil, errors.New("input/output error")
			}
			return data, err
		}
		c.startAll()
		c.kill(3)
		submit := func(i, size int) uint64 {
			v := timeless(i)
			v.Payload = bytes.Repeat([]byte{1}, size)
			return c.submit(0, v).Block
		}
		for i := range 12 {
			submit(i, store.LargeBatch/2)
		}
		hole := submit(12, store.LargeBatch)
		c.age(200)
		unreadable.Store(true)
		c.kill(2)
		c.start(3)
		c.transferred(3)
		eventually(t, "the topics", func() bool { behind, _ := c.nodes[3].copy.Topics.Behind(); return !behind }) // or the rounds go on for them
		c.start(2)
		eventually(t, "the values above the hole", func() bool { return c.nodes[3].Lacking().Last() == hole })
		eventually(t, "values beneath the hole", func() bool { return !c.nodes[3].Lacks(hole - 1) })
		unreadable.Store(false)
		eventually(t, "the block of the hole", func() bool { return !c.nodes[3].Lacks(hole) })
	})
}
