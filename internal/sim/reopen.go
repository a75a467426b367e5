package sim

import (
	"maps"
	"slices"

	"abad/aba"
	"abad/batch"
	"abad/bft"
)

// In some runs all nodes stop, and any number of them lose their disks. The operators reopen the log after the last
// block that is left. That begins an era with the same members and shares. What "After a forced restart" in docs/runbook.md
// lists as the cost is taken from the facts, and everything else has to hold.

// keeper returns the node whose last block a reopening can keep now: the one that is furthest behind. It returns nil
// unless all members are in one era with rules 2.
func (w *world) keeper() (keeper *node) {
	for _, id := range w.latest().members {
		n := w.nodes[id]
		if n.era() != w.latest() || n.rules() < 2 {
			return nil
		}
		if !w.plan.fails(id) && n.unsealer.height > n.disk.ended.Last().Height && (keeper == nil || n.disk.height() < keeper.disk.height()) {
			keeper = n
		}
	}
	return keeper
}

// reopen gives up the blocks that the keeper lacks, and lets the nodes restart one by one.
func (w *world) reopen(longest int) {
	keeper, e := w.keeper(), *w.latest()
	w.blackout(longest)
	for _, id := range e.members {
		w.nodes[id].crash()
	}
	last := keeper.disk.height()
	ended := append(slices.Clone(keeper.disk.ended), bft.Tip{Height: last, Hash: w.facts.log[last-1].hash})
	w.remark("forced restart after block %d of %d", last, len(w.facts.log))
	w.stats.GivenUp += len(w.facts.log) - int(last)
	w.giveUp(last)
	w.plan.eras++
	e.next = nil
	w.beginEra(&e)
	for _, id := range e.members {
		n := w.nodes[id]
		if n.disk.height() > last || n != keeper && w.dice.oneIn(4) {
			n.disk, n.emptied = disk{numbers: w.numbers}, true
		}
		n.saved = nil
		n.host.skip(ended, true)
		n.disk.switchEra(ended, n.pastAtEntry(&e))
		w.entered(n)
	}
	w.forgive()
	for _, id := range e.members {
		if n := w.nodes[id]; !n.correct() {
			n.restart()
		}
	}
}

// giveUp makes the checkers forget the blocks after one, and what followed from them.
func (w *world) giveUp(last uint64) {
	f := &w.facts
	f.log, f.epochs, f.full, w.client.tallest = f.log[:last], f.epochs[:min(last+1, uint64(len(f.epochs)))], last, last
	clear(f.values)
	for i, b := range f.log {
		for _, v := range b.values {
			f.values[v] = uint64(i + 1)
		}
	}
	for _, heights := range []map[batch.Name]uint64{f.refused, f.expired} {
		maps.DeleteFunc(heights, func(_ batch.Name, h uint64) bool { return h > last })
	}
	maps.DeleteFunc(f.taken, func(_ bft.Hash, h uint64) bool { return h > last })
	maps.DeleteFunc(f.eras.spoken, func(epoch, _ uint64) bool { return epoch > last })
	f.receipts = slices.DeleteFunc(f.receipts, func(r receipt) bool { return r.block > last })
	clear(f.words)
	for share := range f.shares { // an epoch that comes again must have other coins
		f.shares[share] = tossed{}
	}
	for i := range w.questions {
		q := &w.questions[i]
		if q.decidedIn > last {
			q.decided, q.decidedIn = aba.None, 0
		}
		if q.agreedIn > last {
			q.agreed, q.agreedIn = nil, 0
		}
	}
}
