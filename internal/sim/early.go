package sim

import (
	"cmp"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// retryEarly stores new batches of this node's values that were too early for these blocks, before the blocks are stored.
// It refuses the values that are not tried again.
func (n *node) retryEarly(blocks []replica.Block) {
	w := n.w
	for _, b := range blocks {
		for early := range b.EarlyByBatch() {
			old := w.batches[w.numbers[early[0].Batch]]
			first := cmp.Or(old.skippedBy, b.Block.Header.Epoch)
			var again []batch.Name
			for _, v := range early {
				if n.m.Retries(v, b.Block, first) {
					again = append(again, v.Name)
				} else {
					w.refusedEarly(n, v.Name, old.made)
				}
			}
			if len(again) > 0 {
				number := n.addBatch(again)
				w.batches[number].made, w.batches[number].skippedBy = old.made, first
				n.storeBatch(number)
				n.open = append(n.open, number)
				n.packSoon()
			}
		}
	}
}

// refusedEarly checks that a node tells a client that a time is from the future only if it is, or if a clock of a correct
// node is wrong. Then the value is not owed.
func (w *world) refusedEarly(n *node, v batch.Name, submitted uint64) {
	if born := ledger.TimeOf(v.Birth()); n.correct() && born > 0 && born <= submitted && len(w.plan.drifts) == 0 {
		w.fail(Liveness, "new values are taken", "node %d refuses value %s as early, and all correct clocks are right", n.id, short(v))
	}
	delete(w.facts.owed, v)
}

// skippedEarly reports whether the log has a batch, and one of its values was too early for that block.
func (f *facts) skippedEarly(digest bft.Hash, v batch.Name) bool {
	h := f.taken[digest]
	return h > 0 && f.log[h-1].rules >= 2 && fromTheFuture(v, h-1, f.log[h-1].wall)
}

// endOfTimes is in the year 2109. Later times in an id are no births.
const endOfTimes = 1 << 42

// fromTheFuture reports whether a value was born after this height, or after this time by more than clocks may differ.
func fromTheFuture(v batch.Name, height, now uint64) bool {
	return v.Birth() > batch.FirstHeight+height || v.Birth() > now+ledger.MaxSkew && v.Birth() < endOfTimes
}

// hasBirth reports whether rules 2 promise that a value is in the log once, however late it is submitted again.
func hasBirth(v batch.Name) bool {
	return v.Birth() > 0 && v.Birth() < endOfTimes || v.Birth() >= batch.FirstHeight
}
