package sim

import (
	"abad/batch"
	"abad/bft"
	"abad/internal/replica"
)

// receipt tells a client where in the log its value is.
type receipt struct {
	node  bft.ID
	value batch.Name
	block uint64
	index uint64 // among the values of the block
}

// giveReceipts gives receipts to the clients whose batches these blocks have taken. Clients of
// an earlier life of the node do not wait any more.
func (n *node) giveReceipts(blocks []replica.Block) {
	for _, b := range blocks {
		if h := b.Block.Header.Epoch; h > n.disk.height() && n.correct() {
			n.w.fail(Safety, "receipts hold", "node %d gives receipts for block %d, and has %d on disk", n.id, h, n.disk.height())
		}
		first := uint64(0)
		for _, t := range b.Block.Batches {
			number := n.w.numbers[t.Digest]
			if n.waited[number] {
				delete(n.waited, number)
				for i, v := range n.w.batches[number].values {
					r := receipt{n.id, v, b.Block.Header.Epoch, first + uint64(i-t.SkippedBefore(i))}
					if t.Skipped(i) {
						var logged bool
						if r.block, r.index, logged = n.m.Place(v); !logged {
							n.tellExpired(v)
							continue
						}
					}
					n.w.facts.receipts = append(n.w.facts.receipts, r)
				}
			}
			first += uint64(t.Kept())
		}
	}
}

// keptReceipts checks that the log has each value where its receipt says.
func (w *world) keptReceipts() {
	for _, r := range w.facts.receipts {
		if r.block > uint64(len(w.facts.log)) {
			w.fail(Safety, "receipts hold", "node %d has given a receipt for block %d, and the log ends at %d", r.node, r.block, len(w.facts.log))
		} else if values := w.facts.log[r.block-1].values; r.index >= uint64(len(values)) || values[r.index] != r.value {
			w.fail(Safety, "receipts hold", "value %s is not at place %d of block %d, where the receipt of node %d says", short(r.value), r.index, r.block, r.node)
		}
	}
}
