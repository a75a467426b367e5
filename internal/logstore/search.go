package logstore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sort"
	"time"

	"abad/batch"
	"abad/ledger"
	"abad/store"
)

// Receipt says where in the log a value is.
type Receipt struct {
	Block uint64        // height
	Index uint64        // among the block's values, from 0
	Ahead bool          // f+1 other nodes have the block, this one does not yet
	Took  time.Duration // from the submission to the block; 0 from [Reader.Find]
}

const (
	// findBlocks is how far a search for a value goes. The log remembers fewer blocks (see
	// [ledger.Machine.RestoreFrom]), and a value expires when its block is forgotten.
	findBlocks = 2 * ledger.MemoryBlocks
	// findBefore is how many blocks before its birth a value is looked for, in case the clock that
	// made its id was ahead.
	findBefore = 1024
	// findBytes is how many bytes of batches a search reads.
	findBytes = 64 << 20
)

// SearchLimits are [findBlocks], [findBefore] and [findBytes].
type SearchLimits struct{ Blocks, Before, Bytes uint64 }

// Find returns where a value is in the log. [ErrNotFound] means that no block here has it. Where
// values were pruned, or there is too much to read, the error is [ErrUnsure]. If the id contains the
// height or the time of its creation, the search covers the blocks that can have it. If the clock was far ahead, those are
// long before: then the log has carried the name on until its time came. Without a time the search goes back
// from the newest block. There is only one search at a time.
func (r *Reader) Find(ctx context.Context, id batch.ValueID) (Receipt, error) {
	select {
	case r.searching <- struct{}{}:
		defer func() { <-r.searching }()
	case <-ctx.Done():
		return Receipt{}, unsure(id, "others are searching")
	}
	last := r.Height()
	if last == 0 {
		return Receipt{}, fmt.Errorf("%w: value %s", ErrNotFound, id)
	}
	if height, has := id.Height(); has && height < last && r.conf.Keys.rulesAt(last) >= 2 {
		f := finding{id: id, born: height + 1, timely: true, left: int(r.Search.Bytes)}
		receipt, err := r.findBetween(ctx, &f, f.born, min(last, height+r.Search.Blocks))
		if receipt.Block > 0 || err != nil {
			return receipt, err
		}
		return Receipt{}, f.missing()
	}
	born, timely, err := r.bornAt(id, last)
	if err != nil {
		return Receipt{}, err
	}
	f := finding{id: id, born: born, timely: timely, left: int(r.Search.Bytes)}
	from, end := last, last
	if timely {
		from, end = born-min(born-1, r.Search.Before), min(last, born+r.Search.Blocks)
		if receipt, err := r.findBetween(ctx, &f, from, end); receipt.Block > 0 || err != nil {
			return receipt, err
		}
		from--
	}
	for at, since := from, from; at > 0; at-- {
		if since-at >= r.Search.Blocks {
			if timely {
				break
			}
			return Receipt{}, unsure(id, "only blocks %d to %d were searched", at+1, from)
		}
		if receipt, err := r.findIn(ctx, &f, at); receipt.Block > 0 || err != nil {
			return receipt, err
		}
		if f.carried == at {
			since = at
		}
	}
	if timely && end < last && r.conf.Keys.rulesAt(last) >= 2 {
		// A block can take a time long after it was, until it expires. Then the log forgets the value at the latest.
		expired, err := r.expiredAt(id, last)
		if err != nil {
			return Receipt{}, err
		}
		if receipt, err := r.findBetween(ctx, &f, max(end, expired-min(expired, r.Search.Blocks))+1, expired); receipt.Block > 0 || err != nil {
			return receipt, err
		}
	}
	if timely && end < last && r.conf.Keys.rulesAt(born) < 2 {
		// If the clocks were past the birth by then, the log has forgotten that time within the other blocks, see findBlocks.
		if block, err := ReadBlock(r.conf.Store, end-r.Search.Blocks*3/4); err != nil || block.Wall() < id.Birth() {
			return Receipt{}, errors.Join(err, unsure(id, "the log's time was ahead then, and only blocks up to %d were searched", end))
		}
	}
	return Receipt{}, f.missing()
}

// missing returns the error for a search that has looked everywhere.
func (f *finding) missing() error {
	if f.unread > 0 {
		return unsure(f.id, "the values of block %d are not here any more", f.unread)
	}
	return fmt.Errorf("%w: value %s", ErrNotFound, f.id)
}

// expiredAt returns the last block that could take a value with a time, under rules 2.
func (r *Reader) expiredAt(id batch.ValueID, last uint64) (height uint64, err error) {
	height = uint64(sort.Search(int(last), func(i int) bool {
		block, broken := ReadBlock(r.conf.Store, uint64(i)+1)
		err = cmp.Or(err, broken)
		return broken != nil || block.Horizon >= id.Birth()
	}))
	return height, err
}

// findBetween looks for a value in the blocks from one height up to another.
func (r *Reader) findBetween(ctx context.Context, f *finding, from, to uint64) (receipt Receipt, err error) {
	for at := from; at <= to && receipt.Block == 0 && err == nil; at++ {
		receipt, err = r.findIn(ctx, f, at)
	}
	return receipt, err
}

func unsure(id batch.ValueID, reason string, args ...any) error {
	return fmt.Errorf("%w value %s: %s", ErrUnsure, id, fmt.Sprintf(reason, args...))
}

// bornAt returns the first block that can have a value, by the time in its id. The log takes an id
// with a time that it has not lived through like one without a time, and so timely is false.
func (r *Reader) bornAt(id batch.ValueID, last uint64) (height uint64, timely bool, err error) {
	timeOf := func(height uint64) uint64 {
		block, broken := ReadBlock(r.conf.Store, height)
		if broken != nil {
			err = broken
			return 0
		}
		return block.Header.Time
	}
	if born := id.Birth(); born >= timeOf(1) && born <= timeOf(last)+ledger.MaxSkew {
		height = 1 + uint64(sort.Search(int(last)-1, func(i int) bool { return timeOf(uint64(i)+1)+ledger.MaxSkew >= born }))
	}
	return height, height > 0, err
}

// finding is a search for a value.
type finding struct {
	id      batch.ValueID
	born    uint64 // the first block that can have the value, if the clock that made its id was right
	timely  bool   // see [Reader.bornAt]
	left    int    // how many bytes may still be read
	unread  uint64 // a block that can have the value, but is not here any more; 0: none
	carried uint64 // the latest block that says that an earlier one has it, see [ledger.Committed]; 0: none
}

// findIn looks for a value in a block. The receipt is empty if it is not there, or the block not here.
func (r *Reader) findIn(ctx context.Context, f *finding, height uint64) (Receipt, error) {
	if ctx.Err() != nil {
		return Receipt{}, unsure(f.id, "the search took too long")
	}
	if f.left <= 0 {
		return Receipt{}, unsure(f.id, "there was too much to read before block %d", height)
	}
	index, found, err := r.lookIn(f, height)
	switch {
	case found:
		return Receipt{Block: height, Index: index}, nil
	case errors.Is(err, store.ErrNotFound):
		if !f.timely || height >= f.born || f.carried > 0 {
			f.unread = height
		}
		return Receipt{}, nil
	}
	return Receipt{}, err
}

// lookIn returns the index of a value in a block. If its id has a time that counts, only batches with a value
// with the same birth are read. The error is a [store.ErrNotFound] if they are not here.
func (r *Reader) lookIn(f *finding, height uint64) (index uint64, found bool, err error) {
	twin := func(name batch.Name) bool { return name.Birth() == f.id.Birth() }
	var names []batch.Name // of all values, or none if they were pruned
	if f.timely {
		raw, err := r.conf.Store.BlockNames(height)
		if err == nil {
			names, err = SplitNames(raw)
		}
		if err != nil || len(names) > 0 && !slices.ContainsFunc(names, twin) {
			return 0, false, err
		}
	}
	block, err := ReadBlock(r.conf.Store, height)
	if err != nil {
		return 0, false, err
	}
	if own := int(block.Header.Values); len(names) < own {
		names = nil
	} else if slices.ContainsFunc(names[own:], twin) {
		f.carried = height
	}
	var lost error
	for _, t := range block.Batches {
		first := index
		index += uint64(t.Kept())
		if names != nil && !slices.ContainsFunc(names[first:index], twin) {
			continue
		}
		err := LookTaken(r.conf.Store, height, t.Digest, func(data []byte) {
			f.left -= len(data)
			at := first
			for i, v := range batch.Values(data) {
				if t.Skipped(i) {
					continue
				}
				if v.ID == f.id && !found {
					found, index = true, at
				}
				at++
			}
		})
		if found {
			return index, true, nil
		}
		if err != nil && !errors.Is(err, store.ErrNotFound) {
			return 0, false, err
		}
		lost = errors.Join(lost, err)
	}
	return 0, false, lost
}
