package node

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/node/mempool"
	"abad/internal/testing/tier"
	"abad/ledger"
)

func bornIn(d time.Duration, payload string) batch.Value {
	return batch.Value{ID: batch.NewID(uint64(time.Now().Add(d).UnixMilli()), [16]byte{}), Payload: []byte(payload)}
}

// An id from the future gets a refusal that names the clock, and no word that it is on its way.
func TestIDsFromTheFuture(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.confs[3].hooks.now = func() time.Time { return time.Now().Add(9 * time.Hour) }
		c.startAll()
		ctx := within(t)
		fast, high := bornIn(8*time.Hour, "fast"), batch.Value{ID: batch.NewIDAfter(1000, [16]byte{}), Payload: []byte("high")}
		for says, v := range map[string]batch.Value{"the clock that generated the id is fast": fast, "height 1000": high} {
			ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), v)
			if err == nil {
				err = ticket.Stored(ctx)
			}
			if !errors.Is(err, mempool.ErrEarly) || !strings.Contains(err.Error(), says) {
				t.Errorf("%s: %v", v.Payload, err)
			}
		}
		// Nor does it help to share a ticket with timely values.
		for _, v := range []batch.Value{fast, high} {
			ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: []byte("timely")}, v, bornIn(0, "now"))
			if err == nil {
				err = ticket.StoredAt(ctx, 1)
			}
			if !errors.Is(err, mempool.ErrEarly) {
				t.Errorf("%s among others: %v", v.Payload, err)
			}
		}
		// This node takes the id for timely, and tries again until the clocks of the others cannot be stale.
		eventually(t, "node 3 has its links", func() bool { return c.nodes[3].peers.Positions.InTouch() == 3 })
		ticket, err := c.nodes[3].Mempool.Enqueue(time.Now(), fast)
		if err == nil {
			err = ticket.Stored(ctx)
		}
		if !errors.Is(err, mempool.ErrEarly) || !strings.Contains(err.Error(), "this node's clock agrees") {
			t.Errorf("at a node with a fast clock: %v", err)
		}
		if h := c.nodes[3].Height(); h < ledger.DefaultEpochs {
			t.Errorf("the node has given up at block %d", h)
		}
	})
}

// The clocks of three nodes are slow when the value is in a block for the first time, and right afterwards.
func TestAnEarlyValueGetsItsReceipt(t *testing.T) {
	inBubble(t, func(t *testing.T) {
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
		r, err := c.nodes[0].Mempool.Submit(within(t), v)
		if err != nil || r.Block < 2 {
			t.Fatalf("block %d: %v", r.Block, err)
		}
		if values, err := c.nodes[0].Values(r.Block); err != nil || values[r.Index].ID != v.ID {
			t.Errorf("the value is not where its receipt says: %v", err)
		}
	})
}

// accept has a node say that a value is on its disk, as with a 202.
func (c *cluster) accept(i int, v batch.Value) {
	c.t.Helper()
	ticket, err := c.nodes[i].Mempool.Enqueue(time.Now(), v)
	if err == nil {
		err = ticket.Stored(within(c.t))
	}
	if err != nil {
		c.t.Fatal(err)
	}
}

func (c *cluster) awaitValue(i int, v batch.Value) {
	c.t.Helper()
	eventually(c.t, "the log has the value", func() bool {
		_, err := c.nodes[i].Find(within(c.t), v.ID)
		return err == nil
	})
}

// A node has accepted a value, and is restarted. Then the value is too early for its first block.
func TestAnEarlyValueIsRetriedAfterARestart(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.start(0)
		v := bornIn(0, "right")
		c.accept(0, v)
		c.kill(0)
		c.start(0)
		first := c.nodes[0]
		for i := 1; i < 4; i++ {
			c.confs[i].hooks.now = func() time.Time {
				if first.Height() > 0 {
					return time.Now()
				}
				return time.Now().Add(-time.Hour)
			}
			c.start(i)
		}
		c.awaitValue(0, v)
		if r, _ := first.Find(within(t), v.ID); r.Block < 2 {
			t.Errorf("the value is in block %d, so it was not early", r.Block)
		}
	})
}

// A node without links accepts a value whose clock is as fast as its own. It keeps the value until its time has come, and
// makes no blocks in between: also after a restart, and with its clock set right.
func TestAnAcceptedValueWaitsForItsTime(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		for _, restart := range []bool{false, true} {
			c := newCluster(t, 4)
			var passed, fast atomic.Int64
			for i := range c.confs {
				c.confs[i].hooks.now = func() time.Time { return time.Now().Add(time.Duration(passed.Load())) }
			}
			fast.Store(int64(8 * time.Hour))
			c.confs[0].hooks.now = func() time.Time { return time.Now().Add(time.Duration(passed.Load() + fast.Load())) }
			held := func() bool {
				p := c.nodes[0].Mempool
				return locked(p, "batcher.mu", field(p, "batcher.held").Len) == 1
			}
			c.start(0)
			v := bornIn(8*time.Hour, "fast")
			c.accept(0, v)
			for i := 1; i < 4; i++ {
				c.start(i)
			}
			eventually(t, "the value is held", held)
			if restart {
				c.kill(0)
				fast.Store(0)
				c.start(0)
				eventually(t, "the value is held again", held)
			}
			again, err := c.nodes[0].Mempool.Enqueue(time.Now(), v) // a refusal would make the client take a new id
			if err != nil {
				t.Fatal(err)
			}
			eventually(t, "the repetition has had its blocks", func() bool { return c.nodes[0].Mempool.QueuedBytes() == 0 })
			passed.Store(int64(8*time.Hour + time.Minute))
			for i := 0; held(); i++ {
				if _, err := c.nodes[1].Mempool.Submit(within(t), value(i)); err != nil {
					t.Fatal(err)
				}
			}
			c.awaitValue(0, v)
			if _, err := again.Wait(within(t), 0); err != nil {
				t.Errorf("the repetition: %v", err)
			}
		}
	})
}

// A block was faster than the client's question whether the value is on disk.
func TestNoPromiseForARefusedValue(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		ticket, err := c.nodes[0].Mempool.EnqueueRecord(bornIn(time.Hour, "fast"))
		if err != nil {
			t.Fatal(err)
		}
		_, refused := ticket.Wait(within(t), 0)
		if err := ticket.Stored(within(t)); !errors.Is(refused, mempool.ErrEarly) || err != refused {
			t.Errorf("after %v: %v", refused, err)
		}
	})
}

// The clock of a node without links does not get into its ids: not before the first block, and not after a restart.
func TestIDsOfANodeThatIsCutOff(t *testing.T) {
	tier.Slow(t)
	for _, off := range []time.Duration{8 * time.Hour, -8 * time.Hour} {
		c := newCluster(t, 4)
		c.confs[0].hooks.now = func() time.Time { return time.Now().Add(off) }
		c.confs[0].hooks.age = mempool.FirstLinks
		for round := range 2 {
			c.start(0)
			v := batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: []byte("alone")}
			s, err := c.nodes[0].Status(within(t))
			if _, isHeight := v.ID.Height(); err != nil || isHeight != (round == 0) || isHeight != (s.IDTime == 0) ||
				!isHeight && time.Since(time.UnixMilli(int64(v.ID.Birth()))).Abs() > time.Hour {
				t.Fatalf("a clock %s ahead, round %d: id %s, and %d in the status: %v", off, round, v.ID, s.IDTime, err)
			}
			ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), v)
			if err != nil {
				t.Fatal(err)
			}
			for i := 1; i < 4; i++ {
				c.start(i)
			}
			r, err := ticket.Wait(within(t), 0)
			if err != nil || c.nodes[0].WaitHeight(within(t), r.Block) != nil {
				t.Fatalf("a clock %s ahead, round %d: %v", off, round, err)
			}
			for i := range 4 {
				c.kill(i)
			}
		}
	}
}

// The log has forgotten the height at which a node was stopped, and its time. The node's first id works.
func TestFirstIDAfterARestart(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		for i := range c.confs {
			c.confs[i].hooks.limits, c.confs[i].Epochs = ledger.Limits{Blocks: 12, Span: 1}, 4
		}
		c.startAll()
		for i := range 30 {
			if _, err := c.nodes[1].Mempool.Submit(within(t), bornIn(0, fmt.Sprint(i))); err != nil {
				t.Fatal(err)
			}
			c.kill(0)
		}
		c.confs[0].hooks.age = -time.Hour // a slow machine must not use up the wait
		c.start(0)
		if _, err := c.nodes[0].Mempool.Submit(within(t), batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: []byte("back")}); err != nil {
			t.Error(err)
		}
	})
}

// All clocks are eight hours ahead until the log has forgotten all earlier blocks. Ids with a height work throughout,
// and so do those of a right clock. All are found, and the old ones refused.
func TestAllClocksWereAhead(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		var off atomic.Int64
		for i := range c.confs {
			c.confs[i].hooks.limits, c.confs[i].Epochs = ledger.Limits{Blocks: 12, Span: 1}, 4
			c.confs[i].hooks.now = func() time.Time { return time.Now().Add(time.Duration(off.Load())) }
		}
		c.startAll()
		n := c.nodes[0]
		var values []batch.Value
		var receipts []mempool.Receipt
		for i := range 45 {
			ctx := within(t) // patience is for each step
			off.Store(int64(i/15%2) * int64(8*time.Hour))
			for _, v := range []batch.Value{{ID: n.Mempool.NewID(), Payload: []byte("height")}, bornIn(0, "time")} {
				r, err := n.Mempool.Submit(ctx, v)
				if err == nil {
					err = n.WaitHeight(ctx, r.Block)
				}
				if err != nil {
					t.Fatalf("value %d with a %s: %v", i, v.Payload, err)
				}
				values, receipts = append(values, v), append(receipts, r)
			}
		}
		ctx := within(t)
		for _, v := range values[:60] {
			if _, err := n.Mempool.Submit(ctx, v); !errors.Is(err, mempool.ErrExpired) {
				t.Errorf("a forgotten value with a %s: %v", v.Payload, err)
			}
		}
		for i, v := range values {
			if r, err := n.Mempool.SubmitOnce(ctx, v); err != nil || r.Block != receipts[i].Block {
				t.Errorf("value %d of block %d gets a receipt for %d: %v", i, receipts[i].Block, r.Block, err)
			}
			if r, err := n.Find(ctx, values[i].ID); err != nil || r.Block != receipts[i].Block {
				t.Errorf("value %d of block %d is found in %d: %v", i, receipts[i].Block, r.Block, err)
			}
		}
	})
}
