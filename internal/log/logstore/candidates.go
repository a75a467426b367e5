package logstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/log/idindex"
	"abad/ledger"
	"abad/store"
)

// This file reads blocks for the index of ids, and the values at the positions that it names.

// lastRead is the batch in which a value was last looked up. Retries often come in the order of the log.
type lastRead struct {
	turn   // a short request can cost a large batch, so there is one at a time
	block  *ledger.Block
	digest bft.Hash
	data   []byte
}

var errCrowded = fmt.Errorf("%w: too many values have this id", ErrUnsure)

// visit shows the values with an id from a block on, until show returns false. The payloads are valid during the call. No
// value is left out up to the block searched. unread says why one cannot be read.
func (r *Reader) visit(ctx context.Context, id batch.ValueID, first uint64, show func(api.Position, []byte) bool) (searched uint64, unread error) {
	searched = math.MaxUint64
	for from, began, more := (api.Position{Block: first}), time.Now(), true; more; {
		if time.Since(began) > indexPatience {
			return min(searched, from.Block-1), errCrowded
		}
		_, candidates, gap := r.ids.Lookup(from, batch.Value{ID: id})
		if searched = min(searched, gap-1); len(candidates) == 0 {
			break
		}
		end, err := r.last.await(ctx)
		if err != nil {
			return 0, err
		}
		more = len(candidates) == idindex.MaxCandidates
		for _, at := range candidates {
			if from = (api.Position{Block: at.Block, Index: at.Index + 1}); at.Block > r.Height() {
				more = false
				break
			}
			v, err := r.last.valueAt(r.conf.Store, at)
			if err != nil && !errors.Is(err, store.ErrNotFound) && !r.Lacks(at.Block) { // that one is pruned
				searched, unread = min(searched, at.Block-1), cmp.Or(unread, err)
			}
			if err == nil && v.ID == id && !show(at, v.Payload) {
				more = false
				break
			}
		}
		end()
	}
	return searched, unread
}

func (l *lastRead) valueAt(s *store.Store, at api.Position) (v batch.Value, err error) {
	if l.block == nil || l.block.Header.Epoch != at.Block {
		if l.block, err = ReadBlock(s, at.Block); err != nil {
			return v, err
		}
	}
	digest, record, ok := recordAt(l.block, at.Index)
	if !ok {
		return v, fmt.Errorf("the id index points to %s, but the block has %d values", at, l.block.Header.Values)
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

func (l indexed) Skipped() (spans [][2]uint64) {
	for _, r := range l.Lacking() {
		spans = append(spans, [2]uint64{r.First, r.Last})
	}
	return spans
}

func (l indexed) Hash(height uint64) (bft.Hash, error) { return HashAt(l.conf.Store, height) }

func (l indexed) IDs(height uint64, visit func(index uint64, id batch.ValueID)) (bytes int, err error) {
	if err := l.checkHeld(height); err != nil { // in a gap, batches are missing and skips are unconfirmed
		return 0, err
	}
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
		show := func(record int, id batch.ValueID) {
			if !t.Skipped(record) {
				visit(index, id)
				index++
			}
		}
		if b, known := l.arrived.take(t.Digest); known {
			bytes += b.size
			for i, id := range b.ids {
				show(i, id)
			}
			continue
		}
		err := LookTaken(l.conf.Store, height, t.Digest, func(data []byte) {
			bytes += len(data)
			for i, v := range batch.Values(data) {
				show(i, v.ID)
			}
		})
		if err != nil && !errors.Is(err, store.ErrNotFound) {
			return bytes, err
		}
	}
	return bytes, nil
}
