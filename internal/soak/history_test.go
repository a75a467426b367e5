package soak

import (
	"context"
	"fmt"
	"math"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"abad/batch"
	"abad/client"
	"abad/internal/pace"
	"abad/internal/tier"
)

// history records what clients saw, and when.
type history struct {
	t     *testing.T
	began time.Time

	mu      sync.Mutex
	submits []*submitted
	reads   []read
	fresh   []read
}

// submitted is a value and its result.
type submitted struct {
	node       int
	id         batch.ValueID
	value      string
	call, back int64 // back is 0 if there was no answer
	receipt    client.Receipt
	barrier    *read // the log up to the value, read right after the answer
}

// read is the log that a node has returned.
type read struct {
	node       int
	call, back int64
	entries    []client.Entry
}

func (h *history) now() int64 { return int64(time.Since(h.began)) }

// submit submits a value to a node. Half the time it also sends the same value with the same id to
// another node.
func (h *history) submit(ctx context.Context, c *cluster, node int, r *rand.Rand, text string) *submitted {
	s := &submitted{node: node, id: client.NewID(), value: text}
	ctx, cancel := context.WithTimeout(ctx, time.Duration(1+r.IntN(3000))*time.Millisecond) // some clients give up early
	defer cancel()
	h.mu.Lock()
	h.submits = append(h.submits, s)
	h.mu.Unlock()
	s.call = h.now()
	var twin sync.WaitGroup
	if other := r.IntN(8); other < 4 {
		twin.Go(func() { c.nodes[other].client.SubmitID(ctx, s.id, []byte(text)) })
	}
	receipt, err := c.nodes[node].client.SubmitID(ctx, s.id, []byte(text))
	back := h.now()
	twin.Wait()
	if err != nil {
		return nil
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	s.receipt, s.back = receipt, back
	return s
}

// certain submits a value to node 0 when nothing is in its way.
func (h *history) certain(c *cluster, text string) client.Receipt {
	h.t.Helper()
	s := &submitted{id: client.NewID(), value: text, call: h.now()}
	var err error
	if s.receipt, err = c.nodes[0].client.SubmitID(within(h.t), s.id, []byte(text)); err != nil {
		h.t.Fatal(err)
	}
	s.back = h.now()
	h.submits = append(h.submits, s)
	return s.receipt
}

// readLog returns the log of a node up to a block, or nil if it cannot be read now.
func (h *history) readLog(ctx context.Context, c *cluster, node int, upTo uint64) *read {
	r := &read{node: node, call: h.now()}
	for e, err := range c.nodes[node].client.Log(ctx, client.Position{}) {
		if err != nil {
			return nil
		}
		if e.Block > upTo {
			break
		}
		r.entries = append(r.entries, e)
	}
	r.back = h.now()
	return r
}

// readFresh makes fresh reads at one node until ctx ends. One page has to have the whole log: each is a read of its own.
func (h *history) readFresh(ctx context.Context, c *cluster, node int) {
	api, err := client.New(client.Config{URL: c.nodes[node].client.URL(), Fresh: true})
	if err != nil {
		h.t.Error(err)
		return
	}
	defer api.Close()
	for pace.Sleep(ctx, 20*time.Millisecond) == nil {
		r := read{node: node, call: h.now()}
		if page, err := api.Page(ctx, client.Position{}, math.MaxInt); err == nil && page.End() {
			r.back, r.entries = h.now(), page.Values
			h.mu.Lock()
			h.fresh = append(h.fresh, r)
			h.mu.Unlock()
		}
	}
}

// client submits and reads at one node until ctx ends.
func (h *history) client(ctx context.Context, c *cluster, node, number int) {
	r := rand.New(rand.NewPCG(uint64(node), uint64(number)))
	for n := 0; ctx.Err() == nil; n++ {
		s := h.submit(ctx, c, node, r, fmt.Sprintf("node %d, client %d, value %d", node, number, n))
		switch r.IntN(3) {
		case 0:
			if got := h.readLog(ctx, c, node, math.MaxUint64); got != nil {
				h.mu.Lock()
				h.reads = append(h.reads, *got)
				h.mu.Unlock()
			}
		case 1:
			if s == nil || s.receipt.Ahead { // the node does not have the block yet
				continue
			}
			if got := h.readLog(ctx, c, node, s.receipt.Block); got != nil {
				for i, e := range got.entries {
					if e.ID == s.id {
						got.entries = got.entries[:i+1]
						break
					}
				}
				h.mu.Lock()
				s.barrier = got
				h.mu.Unlock()
			}
		}
	}
}

// operations converts the history for the model, with the help of the final log. It also checks
// what the model does not cover: each read is a prefix of the log, and each receipt has the right
// position.
func (h *history) operations(log []client.Entry) (list []porcupine.Operation) {
	h.t.Helper()
	place := map[batch.ValueID]int{}
	for i, e := range log {
		place[e.ID] = i
	}
	for _, s := range h.submits {
		at, there := place[s.id]
		switch {
		case !there && s.back != 0:
			h.t.Errorf("%q was acknowledged at %d.%d and is not in the log", s.value, s.receipt.Block, s.receipt.Index)
		case !there:
			// The value is not in the log and was never acknowledged, so it has no effect.
		case s.back == 0:
			list = append(list, porcupine.Operation{ClientId: s.node, Input: input{appended, -1}, Call: s.call, Output: at, Return: math.MaxInt64})
		default:
			if e := log[at]; e.Block != s.receipt.Block || e.Index != s.receipt.Index || string(e.Value) != s.value {
				h.t.Errorf("%q was acknowledged at %d.%d; %q is at %s", s.value, s.receipt.Block, s.receipt.Index, e.Value, e.Position())
			}
			list = append(list, op(appended, s.node, s.call, s.back, at))
			if !s.receipt.Ahead {
				list = append(list, op(confirmed, s.node, s.back, s.back, at+1))
			}
			if s.barrier != nil {
				h.beginning(*s.barrier, log)
				if len(s.barrier.entries) != at+1 {
					h.t.Errorf("a read up to %q, which is value %d, gives %d values", s.value, at, len(s.barrier.entries))
				}
			}
		}
	}
	for _, r := range h.reads {
		h.beginning(r, log)
		list = append(list, op(local, r.node, r.call, r.back, len(r.entries)))
	}
	for _, r := range h.fresh {
		h.beginning(r, log)
		list = append(list, op(fresh, r.node, r.call, r.back, len(r.entries)))
	}
	return list
}

// beginning checks that a read is a prefix of the log.
func (h *history) beginning(r read, log []client.Entry) {
	h.t.Helper()
	if len(r.entries) > len(log) {
		h.t.Errorf("node %d gave %d values, and the log has %d", r.node, len(r.entries), len(log))
		return
	}
	for i, e := range r.entries {
		if !sameEntry(e, log[i]) {
			h.t.Errorf("node %d gave %s %s as value %d, and the log has %s %s", r.node, e.Position(), e.ID, i, log[i].Position(), log[i].ID)
			return
		}
	}
}

// trouble kills nodes and cuts links until ctx ends, and usually leaves a quorum. Then it repairs
// everything.
func (c *cluster) trouble(ctx context.Context, links *relays) (kills, cuts int) {
	r := rand.New(rand.NewPCG(3, uint64(time.Now().UnixNano())))
	tick := time.NewTicker(400 * time.Millisecond)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			for i := range c.nodes {
				for j := range i {
					links.set(j, i, false)
				}
			}
			return kills, cuts
		case <-tick.C:
		}
		switch i, j := r.IntN(4), r.IntN(4); {
		case r.IntN(2) == 0:
			c.kill(i)
			c.start(i)
			kills++
		case i != j:
			cut := r.IntN(3) > 0
			links.set(i, j, cut)
			cuts++
		}
	}
}

// Clients at all nodes submit values, repeat them at other nodes, and read, while nodes are killed
// and links are cut. What they saw must be a valid history of one append-only log. A falsified
// history must not be.
func TestHistory(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newCluster(t, 4)
	links := c.relay()
	c.startAll()
	c.ready(c.all()...)
	h := &history{t: t, began: time.Now()}
	h.certain(c, "the first one") // there may be no other answer while nodes are killed
	ctx, cancel := context.WithTimeout(context.Background(), length(t, 3*time.Second))
	defer cancel()
	var clients sync.WaitGroup
	for node := range 4 {
		clients.Go(func() { h.readFresh(ctx, c, node) })
		for number := range 2 {
			clients.Go(func() { h.client(ctx, c, node, number) })
		}
	}
	kills, cuts := c.trouble(ctx, links)
	clients.Wait()
	c.ready(c.all()...)
	last := h.certain(c, "the last one")
	log := c.logUpTo(0, last.Block)
	for i := 1; i < 4; i++ {
		h.beginning(read{node: i, entries: c.logUpTo(i, last.Block)}, log)
	}
	c.noFaults()
	list := h.operations(log)
	if got := porcupine.CheckOperationsTimeout(logModel, list, patience); got != porcupine.Ok {
		t.Fatalf("%d operations are not a history of one log: %v", len(list), got)
	}
	h.control(list)
	t.Logf("%d kills, %d links cut or mended; %d submissions, %d reads, %d fresh reads, %d values in the log",
		kills, cuts, len(h.submits), len(h.reads), len(h.fresh), len(log))
}

// control falsifies the history. It swaps two acknowledged values, one of which was submitted after
// the other was acknowledged.
func (h *history) control(list []porcupine.Operation) {
	h.t.Helper()
	for i, a := range list {
		for j, b := range list {
			if a.Input.(input).kind == appended && b.Input.(input).kind == appended && a.Return < b.Call {
				list[i].Output, list[j].Output = b.Output, a.Output
				if porcupine.CheckOperationsTimeout(logModel, list, patience) != porcupine.Illegal {
					h.t.Error("the checker accepts a history in which two values have changed places")
				}
				list[i].Output, list[j].Output = a.Output, b.Output
				return
			}
		}
	}
	h.t.Error("no two submissions came one after the other")
}
