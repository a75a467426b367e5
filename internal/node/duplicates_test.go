package node

import (
	"bytes"
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/netem"
	"abad/internal/node/mempool"
	"abad/internal/protocol/agree"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// A faulty node submits other values under all ids that it sees. Correct values still get into the
// log.
func TestNobodyTakesAnID(t *testing.T) {
	tier.Slow(t)
	c := newCluster(t, 4)
	ctx := within(t)
	c.meddle = func(n *Node) {
		if n.config.Self != 3 {
			return
		}
		*inside[func(context.Context, ledger.In) error](n.Mempool, "intake.tell") = func(at context.Context, in ledger.In) error {
			if s, ok := in.(mempool.QueuedBatch); ok && s.Author != 3 {
				data, err := n.store.Batch(s.Digest)
				if s.Stored() == nil && err != nil {
					data, err = n.store.Batch(s.Digest)
				}
				if err == nil {
					for _, v := range batch.Values(data) {
						_, _ = n.Mempool.Enqueue(time.Now(), batch.Value{ID: v.ID, Payload: []byte("stolen")})
					}
				}
			}
			return n.driver.tell(at, in)
		}
	}
	network := netem.Uniform(4, 10*time.Millisecond) // the faulty node is close to everybody
	for i := range 4 {
		network.Delay[i][3], network.Delay[3][i] = 1, 1
	}
	c.emulate(network)
	c.startAll()
	for i := range 4 {
		c.linked(i)
	}
	stolen := 0
	for i, read := 0, uint64(0); i < 30 || stolen == 0; i++ { // the faulty node may need more time
		v := value(i)
		v.Payload = bytes.Repeat([]byte{byte(i)}, mempool.MaxSmall+1)
		n := c.nodes[i%3]
		r, err := n.Mempool.Submit(ctx, v)
		if err == nil {
			err = n.WaitHeight(ctx, r.Block)
		}
		if err != nil {
			t.Fatalf("value %d, after %d stolen ones: %v", i, stolen, err)
		}
		if values, err := n.Values(r.Block); err != nil || !bytes.Equal(values[r.Index].Payload, v.Payload) {
			t.Fatalf("value %d is not where its receipt says: %v", i, err)
		}
		for ; read < r.Block; read++ {
			values, err := n.Values(read + 1)
			if err != nil {
				t.Fatal(err)
			}
			for _, v := range values {
				if string(v.Payload) == "stolen" {
					stolen++
				}
			}
		}
	}
}

// A client sends a value to a node that is cut off, gets no answer, and sends it to another node.
// When the first node comes back, the log has forgotten the value, but does not take it again.
func TestALateRetryIsNoSecondValue(t *testing.T) {
	tier.Slow(t)
	const remembered = 20
	c := newCluster(t, 4)
	for i := range c.confs {
		c.confs[i].hooks.limits = ledger.Limits{Blocks: remembered, Span: ledger.MaxSkew + 1000}
		c.confs[i].Epochs = 4 // the log remembers as many blocks more
	}
	c.start(3)
	retried := value(1_000_000)
	ticket, err := c.nodes[3].Mempool.Enqueue(time.Now(), retried)
	if err == nil {
		err = ticket.Stored(within(t))
	}
	if err != nil {
		t.Fatal(err)
	}
	c.kill(3)
	c.nodes[3] = nil
	for i := range 3 {
		c.start(i)
	}
	ctx := within(t)
	first, err := c.nodes[0].Mempool.Submit(ctx, retried)
	if err != nil {
		t.Fatal(err)
	}
	next := 0
	// The log forgets by its own time, so that has to pass too.
	for !c.expired(0, retried) {
		if _, err := c.nodes[next%3].Mempool.Submit(ctx, batch.Value{ID: c.nodes[0].Mempool.NewID(), Payload: []byte("filler")}); err != nil {
			t.Fatal(err)
		}
		next++
	}
	if _, err := c.nodes[1].Mempool.Submit(ctx, retried); !errors.Is(err, mempool.ErrExpired) {
		t.Errorf("a client that tries again is told %v", err)
	}
	c.start(3)
	if err := c.nodes[3].WaitHeight(ctx, c.nodes[0].Height()); err != nil { // an id of height 0 has expired too
		t.Fatal(err)
	}
	last, err := c.nodes[3].Mempool.Submit(ctx, batch.Value{ID: c.nodes[3].Mempool.NewID(), Payload: []byte("last")})
	if err != nil {
		t.Fatal(err)
	}
	eventually(t, "no batch waits", func() bool {
		s, err := c.nodes[3].Status(ctx)
		return err == nil && s.Waiting == 0
	})
	if err := c.nodes[0].WaitHeight(ctx, max(last.Block, c.nodes[3].Height())); err != nil {
		t.Fatal(err)
	}
	var places []uint64
	for h := uint64(1); h <= c.nodes[0].Height(); h++ {
		values, err := c.nodes[0].Values(h)
		if err != nil {
			t.Fatal(err)
		}
		for _, v := range values {
			if v.ID == retried.ID {
				places = append(places, h)
			}
		}
	}
	if len(places) != 1 || places[0] != first.Block {
		t.Errorf("the value is in blocks %v; its receipt says %d", places, first.Block)
	}
}

func (c *cluster) expired(i int, v batch.Value) (is bool) {
	c.t.Helper()
	if err := c.nodes[i].driver.do(within(c.t), func() { is = c.nodes[i].driver.replica.Log().Expired(v.Name()) }); err != nil {
		c.t.Fatal(err)
	}
	return is
}

// With PruneAnyway a node prunes what peers may need, but not the blocks that its stored agreements
// do not cover yet.
func TestPruneAnywayKeepsAgreements(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.confs[0].Retain.Blocks, c.confs[0].PruneAnyway = 3, true
		c.startAll()
		n := c.nodes[0]
		for next := 0; ; next++ {
			if _, err := n.Mempool.Submit(within(t), value(next)); err != nil {
				t.Fatal(err)
			}
			pruned, err := logstore.Pruned(n.store)
			if err != nil {
				t.Fatal(err)
			}
			data, err := n.store.Meta("agreements")
			if pruned == 0 && err != nil {
				continue
			}
			book, err := agree.Restore(*inside[agree.Config](n.Outcomes, "agreer.config"), data)
			if err != nil || book.Height() < pruned {
				t.Fatalf("blocks up to %d are pruned, and the book on the disk has %d: %v", pruned, book.Height(), err)
			}
			if pruned > 20 {
				return
			}
		}
	})
}

// A client that submits a value to all nodes at once gets the same receipt from each, even if the
// block is not yet on the disk of every node.
func TestTheSameValueAtAllNodes(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		const values = 100
		var mu sync.Mutex
		places := map[int]map[logPosition]int{}
		each(values, 8, func(i int) {
			var asking sync.WaitGroup
			for _, n := range c.nodes {
				asking.Go(func() {
					r, err := n.Mempool.Submit(within(t), value(i))
					if err != nil {
						t.Errorf("value %d: %v", i, err)
						return
					}
					mu.Lock()
					defer mu.Unlock()
					if places[i] == nil {
						places[i] = map[logPosition]int{}
					}
					places[i][logPosition{r.Block, r.Index}]++
				})
			}
			asking.Wait()
		})
		for i, at := range places {
			if len(at) != 1 {
				t.Errorf("value %d is at %v", i, at)
			}
		}
	})
}
