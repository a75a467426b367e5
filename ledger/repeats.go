package ledger

import (
	"errors"
	"fmt"
	"slices"

	"abad/batch"
)

// Blocks of the first release (store format 5) prove how many values they skipped, but not which: their
// Merkle root has only the digests of the batches, see [Block.Unproved]. So whoever gets such a block has to
// find out himself what it skipped, by the rule of that release: each value whose id one of the latest blocks
// has.

// Unproved reports whether the root of the block does not prove which values it skipped. Only the first release
// made such blocks: the root of a later one has [Taken.Skip], so it is another one as soon as a value was skipped.
// If none was, a liar can add a Skip. But the header proves the number of values, so he also has to add values
// to a batch, and these are not there.
func (b *Block) Unproved() bool {
	skips := func(t Taken) bool { return len(t.Skip) > 0 }
	return b.Clock == 0 && b.Horizon == 0 && slices.ContainsFunc(b.Batches, skips) && MerkleRoot(b.digests()) == b.Header.Root
}

const (
	// RepeatBlocks and repeatValues limit the latest blocks in that rule.
	RepeatBlocks = 1024
	repeatValues = 1 << 20
)

// ErrUnsure means that blocks from before [Repeats] began may have the ids of skipped values.
var ErrUnsure = errors.New("this node cannot tell which values the block skipped")

// Repeats knows the ids in the latest blocks of the first release. The zero value is ready for the first
// block that somebody has. It takes some 60 bytes for each value.
type Repeats struct {
	next   uint64 // the block that comes next
	blocks [][]batch.ValueID
	ids    map[batch.ValueID]struct{}
}

// Next returns the height of the block that comes next; 0: any.
func (r *Repeats) Next() uint64 { return r.next }

// Add adds the next block, with the ids in each of its batches. The error is [ErrBlock] if the block skipped
// other values than it says, and [ErrUnsure] if nobody can tell. After an [ErrUnsure], the block was added as it is.
//
// If it is nil, the block says the truth, even if r does not know all of the latest blocks: r finds no value that
// was not skipped, and the header proves the number of those that were.
func (r *Repeats) Add(b *Block, ids [][]batch.ValueID) error {
	if r.ids == nil {
		r.ids = map[batch.ValueID]struct{}{}
	}
	var kept []batch.ValueID
	unsure := false
	for i, t := range b.Batches {
		if len(ids[i]) != int(t.Total) {
			return fmt.Errorf("%w: batch %s has %d values, not %d", ErrBlock, t.Digest.Short(), len(ids[i]), t.Total)
		}
		for j, id := range ids[i] {
			_, repeat := r.ids[id]
			switch skipped := t.Skipped(j); {
			case repeat && !skipped:
				return fmt.Errorf("%w: block %d has value %s again", ErrBlock, b.Header.Epoch, id)
			case skipped && !repeat:
				unsure = true
			case !skipped:
				r.ids[id] = struct{}{}
				kept = append(kept, id)
			}
		}
	}
	r.next = b.Header.Epoch + 1
	r.blocks = append(r.blocks, kept)
	for len(r.blocks) > RepeatBlocks || len(r.ids) > repeatValues && len(r.blocks) > 1 {
		for _, id := range r.blocks[0] {
			delete(r.ids, id)
		}
		r.blocks[0] = nil
		r.blocks = r.blocks[1:]
	}
	if unsure {
		return fmt.Errorf("%w: block %d", ErrUnsure, b.Header.Epoch)
	}
	return nil
}
