package chain

import (
	"iter"

	"abad/bft"
	"abad/ledger"
)

// Batch is a batch in a block.
type Batch struct {
	ledger.Taken
	First uint64 // among the block's values: the index of the first one that it took from the batch
}

// Batches returns the batches of a block, with their numbers.
func Batches(b *ledger.Block) iter.Seq2[int, Batch] {
	return func(yield func(int, Batch) bool) {
		first := uint64(0)
		for number, t := range b.Batches {
			if !yield(number, Batch{t, first}) {
				return
			}
			first += uint64(t.Kept())
		}
	}
}

// Index returns the index among the block's values of the batch's value i, which the block has not skipped.
func (b Batch) Index(i int) uint64 { return b.First + uint64(i-b.SkippedBefore(i)) }

// Kept returns those of a batch's values that are in the log, each with its index in the block.
func Kept[V any](b Batch, values iter.Seq2[int, V]) iter.Seq2[uint64, V] {
	return func(yield func(uint64, V) bool) {
		index := b.First
		for i, v := range values {
			if b.Skipped(i) {
				continue
			}
			if !yield(index, v) {
				return
			}
			index++
		}
	}
}

// Opens reports whether the sealed values in blocks with these rules are opened. Under rules 0 some members may not know how.
func Opens(rules bft.Rules) bool { return rules >= 1 }

// Presence is what a store knows of a batch.
type Presence struct {
	Stored bool // its bytes are there
	Taken  bool // a block has had it, perhaps one that is pruned
}

// Wanted reports whether a node takes the batch in when a peer pushes or lists it. The log may have forgotten a pruned
// batch, and would take it twice.
func (p Presence) Wanted() bool { return !p.Stored && !p.Taken }
