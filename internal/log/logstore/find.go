package logstore

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"abad/api"
	"abad/batch"
	"abad/ledger"
)

// Receipt says where in the log a value is.
type Receipt struct {
	Block  uint64        // height
	Index  uint64        // among the block's values, from 0
	Ahead  bool          // f+1 other nodes have the block, this one does not yet
	Others bool          // later values have the same id; only from [Reader.Find]
	Took   time.Duration // from the submission to the block; 0 if it was there before
}

// IndexingError is the [ErrUnsure] of an index of ids that lacks blocks.
type IndexingError struct{ Missing, Height uint64 }

func (e *IndexingError) Error() string {
	return fmt.Sprintf("the id index is being built: it has %d of %d blocks", e.Height-e.Missing, e.Height)
}

func (e *IndexingError) Unwrap() error { return ErrUnsure }

// indexPatience is how long a lookup waits for blocks that are not indexed. The newest ones take moments.
const indexPatience = 3 * time.Second

// Index keeps the index of ids up to date until ctx ends. The store must stay open until it has returned.
func (r *Reader) Index(ctx context.Context) { r.ids.Run(ctx) }

// IndexFilled tells the index of ids that values were [Filled] in. Otherwise it notices with the next block.
func (r *Reader) IndexFilled() { r.ids.Refresh() }

// Unindexed returns how many blocks the index of ids lacks, but for the newest ones, which it is about to get.
func (r *Reader) Unindexed() uint64 { return r.ids.Missing(1, r.ids.LastGap()) }

// Find returns the first value with an id. [ErrNotFound] means that no block up to the height before the call has it,
// and [ErrPruned] that only a pruned one can. If the index lacks blocks that matter, the error is an [*IndexingError].
func (r *Reader) Find(ctx context.Context, id batch.ValueID) (Receipt, error) {
	if err := r.checkFilled(batch.Value{ID: id}); err != nil {
		return Receipt{}, err
	}
	height, gap := r.Height(), r.ids.LastGap()
	r.awaitIndex(ctx, gap+1, height)
	first, err := r.find(ctx, id, height)
	if _, lacks := errors.AsType[*IndexingError](err); lacks && gap > 0 {
		r.awaitIndex(ctx, r.earliest(gap, batch.Value{ID: id}), height)
		return r.find(ctx, id, height)
	}
	return first, err
}

func (r *Reader) find(ctx context.Context, id batch.ValueID, height uint64) (first Receipt, _ error) {
	v := batch.Value{ID: id}
	skipped, gap := r.ids.LastSkipped(), r.ids.LastGap()
	from, whole := r.earliest(gap, v), true
	// Rules 0 and 1 took ids before their time or height. So a miss needs all blocks. A hit does not wait for older ones.
	if r.conf.Keys.rulesAt(1) < 2 {
		from = min(from, gap+1)
		whole = from == 1
	}
	searched, unread := r.visit(ctx, id, from, func(at api.Position, _ []byte) bool {
		if first.Others = first.Block > 0; !first.Others {
			first.Block, first.Index = at.Block, at.Index
		}
		return !first.Others
	})
	switch {
	case first.Block > 0 && first.Block <= searched:
		return first, nil
	case unread != nil:
		return Receipt{}, unread
	case first.Block > 0 || searched < height || !whole:
		return Receipt{}, r.indexing(height)
	}
	pruned, err := Pruned(r.conf.Store)
	pruned = min(max(pruned, skipped), height) // the index may not know yet that a gap is filled
	maybe := pruned > 0 && r.earliest(pruned, v) <= pruned
	if err == nil && pruned > 0 && !maybe {
		maybe, err = r.carriedOn(ctx, id, pruned)
	}
	switch {
	case err != nil:
		return first, err
	case maybe:
		why := ErrPruned
		if gap, in := r.Lacking().Around(pruned); in {
			why = GapError(gap)
		}
		return first, fmt.Errorf("%w, and no other block has value %s", why, id)
	}
	return first, fmt.Errorf("%w: value %s", ErrNotFound, id)
}

// Recalled is what the log has under the id of a value.
type Recalled struct {
	Receipt      // of the same value; zero if the log does not have it
	Taken   bool // another value has the id
}

// Recall looks for values in the blocks up to a height, and in later ones that are indexed. It returns how many, from the
// first on, have ids that no kept block has. If that is none, it says what the log has under the first id.
func (r *Reader) Recall(ctx context.Context, height uint64, vs ...batch.Value) (unused int, got Recalled, err error) {
	if err := r.checkFilled(vs...); err != nil {
		return 0, got, err
	}
	// If earlier rules took an id before its time, the log itself has remembered it until then.
	from := r.earliest(r.ids.LastGap(), vs...)
	r.awaitIndex(ctx, from, height)
	unused, _, gap := r.ids.Lookup(api.Position{Block: from}, vs...)
	if unused > 0 && gap > height {
		return unused, got, nil
	}
	searched, unread := r.visit(ctx, vs[0].ID, from, func(at api.Position, payload []byte) bool {
		if got.Taken = !bytes.Equal(payload, vs[0].Payload); !got.Taken {
			got.Block, got.Index = at.Block, at.Index
		}
		return got.Taken
	})
	switch {
	case got.Block > 0 && got.Block <= searched:
		return 0, got, nil
	case unread != nil:
		return 0, Recalled{}, unread
	case got.Block > 0 || searched < height:
		return 0, Recalled{}, r.indexing(height)
	case got.Taken:
		return 0, got, nil
	}
	return 1, got, nil
}

// checkFilled returns an [ErrUnsure] if one of these values can be in a block that is being filled in.
func (r *Reader) checkFilled(vs ...batch.Value) error {
	if !r.filling() {
		return nil
	}
	if last := max(r.Lacking().Last(), r.ids.LastSkipped()); r.earliest(last, vs...) <= last {
		return fmt.Errorf("%w: it is still fetching the values of blocks up to %d", ErrUnsure, last)
	}
	return nil
}

func (r *Reader) awaitIndex(ctx context.Context, first, last uint64) {
	if r.ids.Missing(first, last) > 0 {
		ctx, cancel := context.WithTimeout(ctx, indexPatience)
		defer cancel()
		r.ids.Await(ctx, first, last)
	}
}

// indexing returns why the blocks up to a height cannot be searched.
func (r *Reader) indexing(height uint64) error {
	if here := r.Height(); here < height {
		return fmt.Errorf("%w: this node has %d of %d blocks, and the id may be in the others", ErrUnsure, here, height)
	}
	return &IndexingError{Missing: r.ids.Missing(1, height), Height: height}
}

// hasHeight reports whether an id has a height that counts. Earlier rules took any, and so a random id may seem to have one.
func (r *Reader) hasHeight(id batch.ValueID) bool {
	height, has := id.Height()
	return has && height <= r.Height()+ledger.MemoryBlocks && r.conf.Keys.rulesAt(height+1) >= 2
}

// earliest returns a block before which none has any of these ids, by their births. So new ids need no old blocks. For
// times it tries whether they are all after a given block.
func (r *Reader) earliest(try uint64, vs ...batch.Value) uint64 {
	block, born := uint64(math.MaxUint64), uint64(math.MaxUint64)
	for _, v := range vs {
		if r.hasHeight(v.ID) {
			height, _ := v.ID.Height()
			block = min(block, height+1)
		} else if born = min(born, ledger.TimeOf(v.ID.Birth())); born == 0 || try == 0 {
			return 1
		}
	}
	if born == math.MaxUint64 {
		return block
	}
	if b, err := ReadBlock(r.conf.Store, Headless(r.conf.Store).Next(try)); err != nil || born <= b.Header.Time+ledger.MaxSkew {
		return 1
	}
	return min(block, try+1)
}
