package node

import (
	"context"
	"sync"
	"time"

	"abad/ledger"
)

// Ticket stands for consecutive values of one batch that were submitted together. It gives their
// receipts.
type Ticket struct {
	submitted time.Time
	result    *batchResult
	first     int // index in the batch
	count     int
}

// Len is the number of values, at least one.
func (t *Ticket) Len() int { return t.count }

// Wait waits until value i is in a block and returns its receipt. i counts from 0.
func (t *Ticket) Wait(ctx context.Context, i int) (Receipt, error) {
	if err := awaitClosed(ctx, t.result.known); err != nil {
		return Receipt{}, err
	}
	result, index := t.result, t.first+i
	at, err := logPosition{result.block, result.first}, result.err
	at.index += uint64(index - result.taken.SkippedBefore(index))
	if repeat, skipped := result.duplicates[index]; skipped {
		at, err = repeat.at, repeat.err
	}
	if err != nil {
		return Receipt{}, err
	}
	return Receipt{Block: at.block, Index: at.index, Ahead: result.ahead, Took: result.when.Sub(t.submitted)}, nil
}

// Stored waits until the values are on this node's disk, or their result is known.
func (t *Ticket) Stored(ctx context.Context) error {
	select {
	case <-t.result.stored:
		return nil
	case <-t.result.known:
		return t.result.err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// logPosition is where in the log a value is. Zero means nowhere.
type logPosition struct{ block, index uint64 }

// batchResult says what became of an own batch. Tickets refer only to this, so a client that does
// not read its receipts keeps no batch in memory.
type batchResult struct {
	once   sync.Once
	stored chan struct{} // closed when the batch is on this node's disk
	known  chan struct{} // closed when the other fields are set

	err error // why there are no receipts

	when         time.Time
	block, first uint64 // position of the first value that the block took
	taken        ledger.Taken
	ahead        bool
	duplicates   map[int]duplicate // by index in the batch: the values that the block skipped
}

func newBatchResult() *batchResult {
	return &batchResult{stored: make(chan struct{}), known: make(chan struct{})}
}

// markStored records that the batch is on disk.
func (r *batchResult) markStored() { r.once.Do(func() { close(r.stored) }) }

// duplicate is a value that a block skipped, because the log already has it or it has expired.
type duplicate struct {
	at  logPosition
	err error
}

// awaitClosed waits for a channel to close.
func awaitClosed(ctx context.Context, closed <-chan struct{}) error {
	select {
	case <-closed: // the usual case for streams
		return nil
	default:
	}
	select {
	case <-closed:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
