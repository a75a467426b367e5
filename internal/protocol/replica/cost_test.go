package replica

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin/cointest"
	"abad/ledger"
)

// lockstep is a cluster in which each message takes one step. Messages and journals are encoded as in the daemon.
type lockstep struct {
	tb       testing.TB
	replicas []*Replica
	now      time.Time
	waiting  []bool // by node: a client has a value
	busy     bool   // there is always one
	packed   uint64
	flying   []flight
	landed   []flight
	scratch  []byte
	syncs    int // of all nodes

	// route, if set, says how many steps a flight takes to a node. The flight is never for everyone.
	route   func(f flight) int
	later   map[time.Time][]flight
	onBlock func(Block) // if set, it gets the blocks of node 0
}

type flight struct {
	from, to bft.ID
	data     []byte // nil: it is a batch
	batch    ledger.Hold
}

func newLockstep(tb testing.TB, n int) *lockstep { return newLockstepWith(tb, n, 0, stepTime) }

// newLockstepWith also takes the protocol version, and the delay that the nodes measure.
func newLockstepWith(tb testing.TB, n int, rules bft.Rules, delay time.Duration) *lockstep {
	q, err := bft.NewQuorum(n)
	if err != nil {
		tb.Fatal(err)
	}
	c := &lockstep{tb: tb, now: start, waiting: make([]bool, n), scratch: make([]byte, 0, 1<<16)}
	for id, signer := range cointest.Signers(n, q.Amplify(), 1) {
		self := bft.ID(id)
		r := New(Config{Config: ledger.Config{Quorum: q, Self: self, Rules: rules, Signer: signer}, Pack: func() (Batch, bool) { return c.pack(self) }})
		c.replicas = append(c.replicas, r)
		c.must(r.Resume(start))
		trips := make([]Trip, n)
		for peer := range q.IDs() {
			c.must(r.Input(start, ledger.Link{Peer: peer, Up: true}))
			trips[peer] = Trip{2 * delay, 2 * delay}
		}
		r.Trips(trips)
	}
	return c
}

const stepTime = time.Millisecond

func (c *lockstep) must(err error) {
	if err != nil {
		c.tb.Fatal(err)
	}
}

// pack makes a batch of one value.
func (c *lockstep) pack(author bft.ID) (Batch, bool) {
	if !c.waiting[author] {
		return Batch{}, false
	}
	c.waiting[author] = c.busy
	c.packed++
	hold := ledger.Hold{Author: author, Values: make([]batch.Name, 1)}
	binary.BigEndian.PutUint64(hold.Digest[:], c.packed)
	binary.BigEndian.PutUint64(hold.Values[0][8:], c.packed)
	c.flying = append(c.flying, flight{from: author, to: bft.Everyone, batch: hold})
	return Batch{hold, hold.Digest[:1]}, true
}

func (c *lockstep) step() {
	c.now = c.now.Add(stepTime)
	c.landed, c.flying = c.flying, c.landed[:0]
	if c.route != nil {
		c.reroute()
	}
	for _, r := range c.replicas {
		for _, f := range c.landed {
			switch {
			case f.from == r.self || f.to != bft.Everyone && f.to != r.self:
			case f.data == nil:
				r.Hold(c.now, Batch{Hold: f.batch})
			default:
				set, err := ledger.Decode(f.data)
				c.must(err)
				r.Handle(c.now, f.from, set)
			}
		}
		for _, peer := range c.replicas {
			r.peers[peer.self].height = peer.log.Height()
		}
		c.carryOut(r, r.Ready(c.now))
	}
}

// reroute replaces the flights of the last step by those that land now.
func (c *lockstep) reroute() {
	for _, f := range c.landed {
		for _, r := range c.replicas {
			if one := f; f.to == bft.Everyone || f.to == r.self {
				one.to = r.self
				lands := c.now.Add(time.Duration(c.route(one)-1) * stepTime)
				c.later[lands] = append(c.later[lands], one)
			}
		}
	}
	c.landed = c.later[c.now]
	delete(c.later, c.now)
}

func (c *lockstep) carryOut(r *Replica, out Ready) {
	if len(out.Journal)+len(out.Blocks) > 0 {
		c.syncs++
	}
	for _, j := range out.Journal {
		j.Entry.Append(c.scratch)
	}
	for _, e := range ledger.Gather(out.Messages) {
		c.flying = append(c.flying, flight{from: r.self, to: e.To, data: bytes.Clone(e.Msg.Append(c.scratch))})
	}
	for _, b := range out.Blocks {
		b.Block.Encode()
		if c.onBlock != nil && r.self == 0 {
			c.onBlock(b)
		}
		if height := b.Block.Header.Epoch; height%16 == 0 {
			c.must(r.Input(c.now, ledger.Certified{Epoch: height - 8}))
		}
	}
}

// block runs until node 0 has one more block.
func (c *lockstep) block() {
	for height, limit := c.replicas[0].log.Height(), c.now.Add(time.Second); c.replicas[0].log.Height() == height; c.step() {
		if c.now.After(limit) {
			c.tb.Fatalf("no block after %d", height)
		}
	}
}

// submit gives node 0 a value, and lets the cluster come to rest after its block.
func (c *lockstep) submit() {
	c.waiting[0] = true
	b, _ := c.pack(0)
	c.replicas[0].Hold(c.now, b)
	c.block()
	for range 40 {
		c.step()
	}
}

// keepBusy makes the first so many nodes have a value for each epoch, and waits for the usual pace.
func (c *lockstep) keepBusy(nodes int) {
	c.submit()
	c.busy = true
	for id := range nodes {
		c.waiting[id] = true
	}
	b, _ := c.pack(0)
	c.replicas[0].Hold(c.now, b)
	for range 2 * promptBlocks {
		c.block()
	}
}

func TestAllocationsForABlock(t *testing.T) {
	for nodes, most := range map[int]float64{4: 320, 7: 510} {
		c := newLockstep(t, nodes)
		c.keepBusy(nodes)
		if got := testing.AllocsPerRun(16, c.block) / float64(nodes); got > most {
			t.Errorf("%d nodes: each has %.0f allocations for a block, at most %.0f", nodes, got, most)
		}
	}
}

// A node syncs before its header, its ECHO, its READY and its receipts. If every node has a value for the next epoch, the
// header goes with the last READY, and the block with the next ECHO. A node without a value sends its header only when it
// has seen another one, so that takes a step and a sync more.
func TestSyncsForABlock(t *testing.T) {
	const nodes, blocks = 4, 32
	for _, load := range []struct {
		busy int
		want float64
	}{{nodes, 2}, {2, 3}, {1, 3}, {0, 4}} {
		c := newLockstep(t, nodes)
		next := c.block
		if load.busy > 0 {
			c.keepBusy(load.busy)
		} else {
			next = c.submit
			next()
		}
		c.syncs = 0
		for range blocks {
			next()
		}
		if got := float64(c.syncs) / (nodes * blocks); got != load.want {
			t.Errorf("%d nodes always have a value: each syncs %v times for a block, want %v", load.busy, got, load.want)
		}
	}
}

// BenchmarkBlock is what all nodes together do for a block, without disks and links.
func BenchmarkBlock(b *testing.B) {
	for _, nodes := range []int{4, 16, 32} {
		b.Run(fmt.Sprint("n=", nodes), func(b *testing.B) {
			c := newLockstep(b, nodes)
			c.keepBusy(nodes)
			b.ReportAllocs()
			for b.Loop() {
				c.block()
			}
		})
	}
}
