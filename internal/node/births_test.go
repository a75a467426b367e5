package node

import (
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/logstore"
	"abad/ledger"
)

func bornIn(d time.Duration, payload string) batch.Value {
	return batch.Value{ID: batch.NewID(uint64(time.Now().Add(d).UnixMilli()), [16]byte{}), Payload: []byte(payload)}
}

// An id from the future gets a refusal that names the clock, and no word that it is on its way.
func TestIDsFromTheFuture(t *testing.T) {
	c := newCluster(t, 4)
	c.confs[3].hooks.now = func() time.Time { return time.Now().Add(9 * time.Hour) }
	c.startAll()
	ctx := within(t)
	fast, high := bornIn(8*time.Hour, "fast"), batch.Value{ID: batch.NewIDAfter(1000, [16]byte{}), Payload: []byte("high")}
	for says, v := range map[string]batch.Value{"the clock that made the id is fast": fast, "height 1000": high} {
		ticket, err := c.nodes[0].Enqueue(time.Now(), v)
		if err == nil {
			err = ticket.Stored(ctx)
		}
		if !errors.Is(err, ErrEarly) || !strings.Contains(err.Error(), says) {
			t.Errorf("%s: %v", v.Payload, err)
		}
	}
	// This node takes the id for timely, and tries again until the clocks of the others cannot be stale.
	if _, err := c.nodes[3].Submit(ctx, fast); !errors.Is(err, ErrEarly) || !strings.Contains(err.Error(), "this node's clock agrees") {
		t.Errorf("at a node with a fast clock: %v", err)
	}
	if h := c.nodes[3].Height(); h < ledger.DefaultEpochs {
		t.Errorf("the node has given up at block %d", h)
	}
}

// The clocks of three nodes are slow when the value is in a block for the first time, and right afterwards.
func TestAnEarlyValueGetsItsReceipt(t *testing.T) {
	c := newCluster(t, 4)
	var first atomic.Pointer[Node]
	for i := 1; i < 4; i++ {
		c.confs[i].hooks.now = func() time.Time {
			if n := first.Load(); n != nil && n.Height() > 0 {
				return time.Now()
			}
			return time.Now().Add(-time.Hour)
		}
	}
	c.startAll()
	first.Store(c.nodes[0])
	v := bornIn(0, "right")
	r, err := c.nodes[0].Submit(within(t), v)
	if err != nil || r.Block < 2 {
		t.Fatalf("block %d: %v", r.Block, err)
	}
	if values, err := c.nodes[0].Values(r.Block); err != nil || values[r.Index].ID != v.ID {
		t.Errorf("the value is not where its receipt says: %v", err)
	}
}

// All clocks are eight hours ahead until the log has forgotten all earlier blocks. Ids with a height work throughout,
// and so do those of a right clock. All are found, and the old ones refused.
func TestAllClocksWereAhead(t *testing.T) {
	c := newCluster(t, 4)
	var off atomic.Int64
	for i := range c.confs {
		c.confs[i].hooks.limits, c.confs[i].Epochs = ledger.Limits{Blocks: 12, Span: 1}, 4
		c.confs[i].hooks.now = func() time.Time { return time.Now().Add(time.Duration(off.Load())) }
	}
	c.startAll()
	ctx, n := within(t), c.nodes[0]
	var values []batch.Value
	var receipts []Receipt
	for i := range 45 {
		off.Store(int64(i/15%2) * int64(8*time.Hour))
		for _, v := range []batch.Value{{ID: n.NewID(), Payload: []byte("height")}, bornIn(0, "time")} {
			r, err := n.Submit(ctx, v)
			if err == nil {
				err = n.WaitHeight(ctx, r.Block)
			}
			if err != nil {
				t.Fatalf("value %d with a %s: %v", i, v.Payload, err)
			}
			values, receipts = append(values, v), append(receipts, r)
		}
	}
	for _, v := range values[:60] {
		if _, err := n.Submit(ctx, v); !errors.Is(err, ErrExpired) {
			t.Errorf("a forgotten value with a %s: %v", v.Payload, err)
		}
	}
	n.Search = logstore.SearchLimits{Blocks: 40, Before: 1, Bytes: 1 << 20}
	for i := 2; i < len(values); i++ {
		if r, err := n.Find(ctx, values[i].ID); err != nil || r.Block != receipts[i].Block {
			t.Errorf("value %d of block %d is found in %d: %v", i, receipts[i].Block, r.Block, err)
		}
	}
}
