package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/node/mempool"
	"abad/internal/node/wire"
	"abad/internal/protocol/replica"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/proof"
)

// Follow follows the log through the API of a node up to a block, and returns the values. It is set by a file
// of package node_test, because what it needs imports this package.
var Follow func(t *testing.T, c Config, n *Node, height uint64) []string

// old is a cluster whose log has gone past everything that it remembers.
type old struct {
	*cluster
	ahead atomic.Int64 // how far the clocks are ahead, in nanoseconds: the log forgets by its own time
	first batch.Value  // of the log
}

func (o *old) now() time.Time { return time.Now().Add(time.Duration(o.ahead.Load())) }

func (o *old) fresh(i int, text string) batch.Value {
	return batch.Value{ID: o.nodes[i].Mempool.NewID(), Payload: []byte(text)}
}

func (o *old) submit(i int, v batch.Value) mempool.Receipt {
	o.t.Helper()
	r, err := o.nodes[i].Mempool.Submit(within(o.t), v)
	if err != nil {
		o.t.Fatalf("node %d: %q: %v", i, v.Payload, err)
	}
	return r
}

// grow adds blocks, with some values each, while time passes.
func (o *old) grow(blocks uint64, nodes ...int) {
	o.t.Helper()
	for end := o.nodes[nodes[0]].Height() + blocks; o.nodes[nodes[0]].Height() < end; {
		o.ahead.Add(int64(time.Second))
		for _, i := range nodes {
			ticket, err := o.nodes[i].Mempool.Enqueue(time.Now(), o.fresh(i, "a"), o.fresh(i, "b"), o.fresh(i, "c"))
			if err == nil {
				_, err = ticket.Wait(within(o.t), ticket.Len()-1)
			}
			if err != nil {
				o.t.Fatalf("node %d: %v", i, err)
			}
		}
	}
}

// check uses these nodes as clients do, with new values and old ones.
func (o *old) check(what string, nodes ...int) {
	o.t.Helper()
	for k, i := range nodes {
		v := o.fresh(i, fmt.Sprintf("%s, at node %d", what, i))
		r := o.submit(i, v)
		other := nodes[(k+1)%len(nodes)]
		if again := o.submit(other, v); again.Block != r.Block || again.Index != r.Index {
			o.t.Errorf("%s: a value is at %d.%d, and node %d says %d.%d", what, r.Block, r.Index, other, again.Block, again.Index)
		}
		if _, err := o.nodes[i].Mempool.Submit(within(o.t), o.first); !errors.Is(err, mempool.ErrExpired) {
			o.t.Errorf("%s: node %d says of a value that is too old: %v", what, i, err)
		}
		o.proves(what, i, r.Block, r.Index, v)
		if o.confs[i].Retain.Blocks == 0 {
			o.proves(what, i, 1, 0, o.first)
		}
	}
	heights, states := map[uint64]bool{}, map[bft.Hash]bool{}
	eventually(o.t, what+": all nodes have the same block", func() bool {
		clear(heights)
		clear(states)
		for _, i := range nodes {
			log := o.nodes[i].driver.replica.Log()
			if err := o.nodes[i].driver.do(within(o.t), func() { heights[log.Height()], states[log.StateDigest()] = true, true }); err != nil {
				o.t.Fatal(err)
			}
		}
		return len(heights) == 1
	})
	if len(states) != 1 {
		o.t.Errorf("%s: %d different states after the same block", what, len(states))
	}
}

func (o *old) proves(what string, i int, block, index uint64, v batch.Value) {
	o.t.Helper()
	var p *proof.Proof
	key, err := coin.ParsePublicKey(o.nodes[i].PublicKey())
	if err == nil {
		err = o.nodes[i].WaitHeight(within(o.t), block) // a node that is behind gives receipts ahead of its log
	}
	if err == nil {
		_, p, err = o.nodes[i].Prove(within(o.t), block, index)
	}
	if err == nil {
		err = p.Verify(key, v)
	}
	if err != nil {
		o.t.Errorf("%s: node %d proves %d.%d: %v", what, i, block, index, err)
	}
}

// change ends the era, and gives the members another key.
func (o *old) change() {
	o.t.Helper()
	for _, n := range o.nodes {
		if err := n.Succeed(within(o.t), bft.Hash{1}); err != nil {
			o.t.Fatal(err)
		}
	}
	var last bft.Tip
	for i, n := range o.nodes {
		over, err := n.AwaitEnd(within(o.t))
		if over == nil || err != nil {
			o.t.Fatalf("node %d does not notice that the era ends: %v", i, err)
		}
		last = over.Last
	}
	o.killAll()
	keys := newCluster(o.t, len(o.confs))
	was := logstore.Former{Quorum: o.nodes[0].quorum, Key: o.confs[0].CoinKey.Group().PublicKey(), Rules: o.confs[0].Rules}
	for i := range o.confs {
		conf := &o.confs[i]
		for len(conf.Former) <= len(conf.Ended) {
			conf.Former = append(conf.Former, was)
		}
		conf.CoinKey = keys.confs[i].CoinKey
	}
	o.reopenAfter(last)
	o.startAll()
}

// A log that is longer than everything that it remembers works like a new one: for its clients, after
// restarts and losses, for new nodes and followers, and in the next era.
func TestPastEveryWindow(t *testing.T) {
	tier.Slow(t)
	o := &old{cluster: newCluster(t, 4)}
	var snapshots atomic.Bool // otherwise nodes replay the log, however slow they are
	for i := range o.confs {
		conf := &o.confs[i]
		conf.hooks.answer = func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskSnapshot && !snapshots.Load() {
				return nil, errors.New("unknown request")
			}
			return honest()
		}
		conf.Epochs = 4
		conf.hooks.now = o.now
		conf.hooks.limits = ledger.Limits{Blocks: 12, Values: 60, Span: ledger.MaxSkew + 1000, Uncertified: 8}
		if i == 1 || i == 2 {
			conf.Retain.Blocks, conf.PruneAnyway = 10, true
		}
	}
	for i := range 3 {
		o.start(i)
	}
	o.first = o.fresh(0, "the first value")
	if r := o.submit(0, o.first); r.Block != 1 || r.Index != 0 {
		t.Fatalf("the first value is at %d.%d", r.Block, r.Index)
	}
	o.grow(40, 0, 1, 2)
	o.check("three nodes", 0, 1, 2)
	for i := 1; i < 3; i++ {
		eventually(t, "old values are deleted", func() bool { _, err := o.nodes[i].Values(1); return errors.Is(err, logstore.ErrPruned) })
	}

	o.start(3)
	o.check("a new node has caught up", 0, 1, 2, 3)
	o.kill(1)
	o.grow(3, 0, 2, 3) // so few that the log still remembers what the node has
	o.start(1)
	o.check("one was away", 0, 1, 2, 3)
	o.killAll()
	o.startAll()
	o.check("all have restarted", 0, 1, 2, 3)

	var backup bytes.Buffer
	if err := o.nodes[0].Backup(&backup); err != nil {
		t.Fatal(err)
	}
	o.kill(0)
	o.lose(0, backup.Bytes())
	snapshots.Store(true)
	o.start(0)
	o.transferred(0)
	snapshots.Store(false)
	status := func() Status {
		st, err := o.nodes[0].Status(within(t))
		if err != nil {
			t.Fatal(err)
		}
		return st
	}
	eventually(t, "the others say how long the node has to be silent", func() bool { return status().Silent < replica.Forgotten })
	if silent, height := status().Silent, o.nodes[1].Height(); silent >= height {
		o.grow(silent+1-height, 1, 2, 3)
	}
	eventually(t, "the node speaks again", func() bool { return status().Ready })
	o.check("one runs on a backup", 0, 1, 2, 3)

	height := o.nodes[0].Height()
	if got, want := Follow(t, o.confs[0], o.nodes[0], height), o.log(0, height); fmt.Sprint(got) != fmt.Sprint(want) {
		t.Errorf("a follower has %d values, and a node %d, or others", len(got), len(want))
	}

	o.killAll()
	o.reopen()
	o.startAll()
	o.check("a reopened log", 0, 1, 2, 3)
	o.grow(20, 0, 1, 2, 3)
	o.change()
	o.check("a new key", 0, 1, 2, 3)
	o.grow(20, 0, 1, 2, 3)
	o.check("long after that", 0, 1, 2, 3)
	o.noFaults(0, 1, 2, 3)
}
