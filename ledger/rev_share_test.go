package ledger

import (
	"slices"
	"testing"

	"abad/bft"
)

// opens has the node propose in the next epoch, and returns what it lists.
func (l lone) opens() []bft.Hash {
	next := max(l.opened, l.height) + 1
	h := l.propose(next)
	l.proposed(l.epoch(next), h)
	return h.Batches
}

// commitsOwn gives the node the next block, with what the node has listed for it and some more.
func (l lone) commitsOwn(time uint64, more ...bft.Hash) {
	l.block(time, slices.Concat(l.known(l.height + 1).slots[0].header.Batches, more)...)
}

// Several epochs are open, so some orphans of a steady supply are always under way.
func TestOrphansGiveBackTheShareThatClientsNeed(t *testing.T) {
	const n, open = 31, 8
	l := newLone(t, n)
	l.up = bft.IDSet{}
	for range open {
		l.opens()
	}
	next := func() []bft.Hash {
		l.of(3, 2)
		l.commitsOwn(l.time + MemorySpan)
		return l.opens()
	}
	for range 2 * open {
		next()
	}
	own, waited := l.of(0, l.share()), 0
	for ; !slices.Contains(next(), own) && waited < 1000; waited++ {
	}
	if waited > open {
		t.Errorf("a batch within the share has waited for %d blocks", waited)
	}
}
