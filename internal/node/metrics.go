package node

import (
	"slices"
	"time"

	"abad/acs"
	"abad/api"
	"abad/bft"
	"abad/internal/base/names"
	"abad/internal/node/mempool"
	"abad/internal/node/peers"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// Observers receive measurements as they happen. A prometheus.Histogram is a [store.Observer]. Nil
// means nobody observes.
type Observers struct {
	Commit  store.Observer // seconds from the submission of an own value to its block
	Rounds  store.Observer // rounds until a slot was decided
	Journal store.Observer // seconds to write a tick's blocks and journal
	Sync    store.Observer // seconds to write a transaction of the store
}

func (o Observers) withDefaults() Observers {
	for _, field := range []*store.Observer{&o.Commit, &o.Rounds, &o.Journal, &o.Sync} {
		if *field == nil {
			*field = noObserver{}
		}
	}
	return o
}

// noObserver ignores all measurements.
type noObserver struct{}

func (noObserver) Observe(float64) {}

// Counts are counters of blocks that were committed here. They start with the process.
type Counts struct {
	Blocks, Values, Coins uint64
	Slots                 []SlotCounts // per proposer
	Voted, Rounds         uint64       // slots that this node voted on, and their rounds
	BlockTime             time.Time    // of the last block, by its header; zero: none committed yet
	Committed             time.Time    // when this node committed it, by its own clock
}

// SlotCounts says how often a proposer's slots were in the blocks.
type SlotCounts struct {
	Accepted, Rejected uint64
	Benched            uint64 // started with bias 0, in epochs in which this node voted
}

// add counts a block. slots is nil if this node did not vote on it.
func (c *Counts) add(h ledger.BlockHeader, slots []acs.Slot, now time.Time) {
	c.Blocks++
	c.Values += h.Values
	for i := range c.Slots {
		if slices.Contains(h.Accepted, bft.ID(i)) {
			c.Slots[i].Accepted++
		} else {
			c.Slots[i].Rejected++
		}
	}
	for i, s := range slots {
		if !s.Decided {
			continue // a peer sent the block before this node had counted the votes
		}
		c.Voted++
		c.Rounds += uint64(s.Rounds)
		c.Coins += uint64(s.Coins)
		if s.Benched {
			c.Slots[i].Benched++
		}
	}
	c.BlockTime, c.Committed = time.UnixMilli(int64(h.Time)), now
}

// Metrics is a snapshot for monitoring. It does not need the driver, so it works even if the driver
// is stuck. Counters start with the process.
type Metrics struct {
	Names names.List // of the members

	Nodes, Needed int // nodes in the roster, and how many must take part: n-f
	Self          int

	Height    uint64 // the last block that is durable
	Certified uint64 // as stored
	Unsealed  uint64 // the last block up to which all sealed values are open
	Openings  uint64 // stored since the start of the process
	Bytes     uint64 // of all batches in blocks
	Counts

	mempool.Backlog
	Inputs int // waiting for the driver, apart from those in Net

	Faults    []map[peers.FaultKind]uint64 // per peer, with all kinds
	Net       net.Stats
	Disk      store.Usage
	Integrity *api.Integrity
	Halted    api.Halt
}

// Metrics takes a snapshot. An error comes from the file system.
func (n *Node) Metrics() (Metrics, error) {
	d := n.driver
	f := Metrics{
		Nodes: n.quorum.All(), Needed: n.quorum.Wait(), Self: int(n.config.Self), Names: n.config.Names,
		Height: d.head.Height(), Certified: n.store.Certified(), Bytes: n.store.CommittedBytes(),
		Unsealed: n.copy.Unsealer.Complete(), Openings: n.copy.Unsealer.Opened(),
		Counts: d.history.counted(), Backlog: n.Mempool.Backlog(), Inputs: len(d.inputs) + len(d.decisionInputs),
		Faults: d.peers.Faults.Kinds(), Net: n.peers.Stats(),
	}
	f.Integrity, f.Halted = n.copy.Repairer.Status(), haltOf(n.Halted())
	var err error
	f.Disk, err = n.store.Usage()
	return f, err
}

// Stats returns the counters for benchmarks, without those of the process. Like [Node.Metrics], it
// does not need the driver.
func (n *Node) Stats() api.Stats {
	counts := n.driver.history.counted()
	s := api.Stats{
		Time: time.Now(), Height: n.head.Height(), Values: counts.Values, Coins: counts.Coins,
		Transactions: n.store.Transactions(), Queued: n.Mempool.QueuedBytes(), Slots: counts.Voted, Rounds: counts.Rounds,
	}
	for _, p := range n.peers.Stats().Peers {
		s.MessagesIn += p.MessagesIn
		s.MessagesOut += p.MessagesOut
		addTraffic(&s.Wire, net.Traffic{In: p.Wire.PacketsIn, Out: p.Wire.PacketsOut, BytesIn: p.Wire.BytesIn, BytesOut: p.Wire.BytesOut})
		addTraffic(&s.Control, p.Control)
		addTraffic(&s.Push, p.Push)
		addTraffic(&s.Request, p.Request)
	}
	return s
}

func addTraffic(sum *api.Traffic, t net.Traffic) {
	sum.In += t.In
	sum.Out += t.Out
	sum.BytesIn += t.BytesIn
	sum.BytesOut += t.BytesOut
}
