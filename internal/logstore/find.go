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
	"abad/bft"
	"abad/ledger"
	"abad/store"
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
	return fmt.Sprintf("the index of ids is being built: it has %d of %d blocks", e.Height-e.Missing, e.Height)
}

func (e *IndexingError) Unwrap() error { return ErrUnsure }

// indexPatience is how long a lookup waits for blocks that are not indexed. The newest ones take moments.
const indexPatience = 3 * time.Second

// Index keeps the index of ids up to date until ctx ends. The store must stay open until it has returned.
func (r *Reader) Index(ctx context.Context) { r.ids.Run(ctx) }

// Unindexed returns how many blocks the index of ids lacks, but for the newest ones, which it is about to get.
func (r *Reader) Unindexed() uint64 { return r.ids.Missing(1, r.ids.LastGap()) }

// Find returns the first value with an id. [ErrNotFound] means that no block up to the height before the call has it,
// and [ErrPruned] that only a pruned one can. Without a whole index, that is an [*IndexingError].
func (r *Reader) Find(ctx context.Context, id batch.ValueID) (first Receipt, err error) {
	// Earlier rules took ids with any time.
	v, timely := batch.Value{ID: id}, r.conf.Keys.rulesAt(1) >= 2
	_, candidates, unsure := r.lookUp(ctx, r.earliest(timely, r.ids.LastGap(), v), r.Height(), v)
	err = r.visit(ctx, candidates, func(at api.Position, v batch.Value) bool {
		if v.ID == id && first.Block == 0 {
			first = Receipt{Block: at.Block, Index: at.Index}
		} else if v.ID == id {
			first.Others = true
		}
		return !first.Others
	})
	switch {
	case first.Block > 0:
		return first, nil
	case err != nil || unsure != nil:
		return first, errors.Join(err, unsure)
	}
	if pruned, err := Pruned(r.conf.Store); err != nil || r.earliest(timely, pruned, v) <= pruned {
		return first, errors.Join(err, fmt.Errorf("%w, and no later one has value %s", ErrPruned, id))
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
	// If earlier rules took an id before its time, the log itself has remembered it until then.
	unused, candidates, unsure := r.lookUp(ctx, r.earliest(true, r.ids.LastGap(), vs...), height, vs...)
	if unused > 0 && unsure == nil {
		return unused, got, nil
	}
	if unused > 0 {
		return 0, got, unsure
	}
	err = r.visit(ctx, candidates, func(at api.Position, v batch.Value) bool {
		if v.ID == vs[0].ID && bytes.Equal(v.Payload, vs[0].Payload) {
			got.Block, got.Index = at.Block, at.Index
		} else if v.ID == vs[0].ID {
			got.Taken = true
		}
		return got.Block == 0
	})
	switch {
	case got.Block > 0:
		return 0, got, nil
	case err != nil || unsure != nil:
		return 0, Recalled{}, errors.Join(err, unsure)
	case got.Taken:
		return 0, got, nil
	}
	return 1, got, nil
}

// lookUp is [idindex.Index.Lookup] that waits for the index. The candidates also count if it is not whole.
func (r *Reader) lookUp(ctx context.Context, first, last uint64, vs ...batch.Value) (i int, candidates []api.Position, unsure error) {
	if r.ids.Missing(first, last) > 0 {
		ctx, cancel := context.WithTimeout(ctx, indexPatience)
		defer cancel()
		r.ids.Await(ctx, first, last)
	}
	i, candidates, whole := r.ids.Lookup(first, last, vs...)
	if !whole {
		unsure = &IndexingError{Missing: r.ids.Missing(1, last), Height: last}
	}
	return i, candidates, unsure
}

// earliest returns a block before which none has any of these ids, by their births. So new ids need no old blocks. If
// times count, it tries whether they are all after a given block.
func (r *Reader) earliest(timely bool, try uint64, vs ...batch.Value) uint64 {
	block, born := uint64(math.MaxUint64), uint64(math.MaxUint64)
	for _, v := range vs {
		if height, has := v.ID.Height(); has && height <= r.Height() && r.conf.Keys.rulesAt(height+1) >= 2 { // earlier rules took any
			block = min(block, height+1)
		} else if born = min(born, ledger.TimeOf(v.ID.Birth())); born == 0 || !timely || try == 0 {
			return 1
		}
	}
	if born == math.MaxUint64 {
		return block
	}
	if b, err := ReadBlock(r.conf.Store, try); err != nil || born <= b.Header.Time+ledger.MaxSkew {
		return 1
	}
	return min(block, try+1)
}

// lastRead is the batch in which a value was last looked up. Retries often come in the order of the log.
type lastRead struct {
	turn   chan struct{} // capacity 1: a short request can cost a large batch, so there is one at a time
	block  *ledger.Block
	digest bft.Hash
	data   []byte
}

// visit shows the values at some positions until show returns false. It passes over those that are pruned, and returns
// the errors for others that cannot be read. The payloads are valid during the call.
func (r *Reader) visit(ctx context.Context, positions []api.Position, show func(api.Position, batch.Value) bool) (unread error) {
	if len(positions) == 0 {
		return nil
	}
	select {
	case r.last.turn <- struct{}{}:
		defer func() { <-r.last.turn }()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	for _, at := range positions {
		if at.Block > r.Height() {
			break
		}
		v, err := r.last.valueAt(r.conf.Store, at)
		if err == nil && !show(at, v) {
			break
		}
		if !errors.Is(err, store.ErrNotFound) {
			unread = errors.Join(unread, err)
		}
	}
	return unread
}

func (l *lastRead) valueAt(s *store.Store, at api.Position) (v batch.Value, err error) {
	if l.block == nil || l.block.Header.Epoch != at.Block {
		if l.block, err = ReadBlock(s, at.Block); err != nil {
			return v, err
		}
	}
	digest, record, ok := recordAt(l.block, at.Index)
	if !ok {
		return v, fmt.Errorf("the index of ids names %s, and the block has %d values", at, l.block.Header.Values)
	}
	if l.digest != digest {
		data, err := ReadTaken(s, at.Block, digest)
		if err != nil {
			return v, err
		}
		l.digest, l.data = digest, data
	}
	return batch.At(l.data, record), nil
}

// recordAt returns the batch and the record of a block's value.
func recordAt(b *ledger.Block, index uint64) (digest bft.Hash, record int, ok bool) {
	for _, t := range b.Batches {
		if kept := uint64(t.Kept()); index >= kept {
			index -= kept
			continue
		}
		record = int(index)
		for i := 0; i <= record && len(t.Skip) > 0; i++ {
			if t.Skipped(i) {
				record++
			}
		}
		return t.Digest, record, true
	}
	return digest, 0, false
}

// indexed is the log as the index of ids reads it.
type indexed struct{ *Reader }

func (l indexed) Hash(height uint64) (bft.Hash, error) { return HashAt(l.conf.Store, height) }

func (l indexed) IDs(height uint64, visit func(index uint64, id batch.ValueID)) (bytes int, err error) {
	block, err := ReadBlock(l.conf.Store, height)
	if err != nil {
		return 0, err
	}
	next := uint64(0)
	for _, t := range block.Batches {
		index := next
		if next += uint64(t.Kept()); next == index {
			continue
		}
		err := LookTaken(l.conf.Store, height, t.Digest, func(data []byte) {
			bytes += len(data)
			for i, v := range batch.Values(data) {
				if !t.Skipped(i) {
					visit(index, v.ID)
					index++
				}
			}
		})
		if err != nil && !errors.Is(err, store.ErrNotFound) {
			return bytes, err
		}
	}
	return bytes, nil
}
