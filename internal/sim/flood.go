package sim

import (
	"cmp"
	"slices"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// The ledger holds each member to its share of the log's memory. Here is what a driver adds to that, and a liar that ignores it.

// flood is a behaviour that liars have beside their others, where the log's memory is small enough to be filled.
var flood = behaviour{name: "flood", change: listAll}

// listAll lists every batch of the liar that is in no block, whatever its share.
func listAll(l *liar, _ bft.ID, msg *ledger.Msg) bool {
	return l.alter("flood", msg, func(h *ledger.Header) {
		for _, number := range l.n.disk.pending() {
			if b := &l.n.w.batches[number]; b.author == l.n.id && !slices.Contains(h.Batches, b.digest) {
				h.Batches = append(h.Batches, b.digest)
			}
		}
	})
}

// flood has a liar make as many values as the log remembers, in batches that are small enough for peers to list as orphans.
func (n *node) flood() {
	values := make([]batch.Name, n.w.plan.limits.Values)
	for i := range values {
		values[i] = n.w.newValue(n.birth())
	}
	for some := range slices.Chunk(values, max(1, n.m.Newer().Share/4)) {
		n.launch(n.newBatch(some))
	}
}

// hasShare reports whether half the memory has room for a value of each member, as a real one has.
func (n *node) hasShare() bool { return n.m.Newer().Values >= n.era().quorum.All() }

func (n *node) mostInBatch() int {
	if n.hasShare() {
		return replica.MaxBatchValues(cmp.Or(n.w.plan.limits.Values, ledger.MemoryValues), n.w.n)
	}
	return ledger.MaxValues
}

func (n *node) mayPack(values int) bool {
	return values <= n.mostInBatch() && (n.w.plan.fast == 0 || n.w.plan.fitsBesideCarried(values))
}

// backlogged reports whether the node would hold back the 202 for the values of a batch that its log is about to get.
func (n *node) backlogged(number int) bool {
	newer, more := n.m.Newer(), len(n.w.batches[number].values)
	for _, open := range n.open {
		if open < number {
			more += len(n.w.batches[open].values)
		}
	}
	return replica.Backlogged(newer, newer.Used+more) || !n.hasShare()
}

// waitLong does what daemons do when nothing has happened for seconds, and reports whether anything follows from it. A node
// offers its batches again if its share keeps them out of its headers, and tells its ledger of an epoch that lacks headers.
func (w *world) waitLong() bool {
	if w.plan.limits.Values == 0 {
		return false // nobody comes near a share
	}
	for _, n := range w.nodes {
		if n.r == nil || !n.begun || !n.hasShare() {
			continue
		}
		if epoch := replica.LacksHeaders(n.m, n.era().quorum); epoch > 0 {
			n.input(ledger.Stalled{Epoch: epoch})
			n.carryOut()
		}
		if n.correct() {
			n.offerAgain()
		}
	}
	return w.pool.size > 0
}

func (n *node) offerAgain() {
	for _, number := range n.disk.pending() {
		lacks := func(peer *node) bool {
			return peer.correct() && peer.begun && n.peers[peer.id].up && peer.disk.batch(number).Wanted()
		}
		if n.author(number) == n.place(n.id) && slices.ContainsFunc(n.w.nodes, lacks) {
			n.push(number)
		}
	}
}
