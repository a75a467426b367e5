package mempool

import (
	"errors"
	"fmt"
	"math"
	"time"

	"abad/batch"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// The log takes a value only while the birth in its id is neither too old nor too early. Here the node tries early values
// again, and says why it refuses the others.

// ErrEarly: the time or the height in the id is after the block that would have taken the value. This node has dropped
// it. Another node can still put it into the log, once the log is there.
var ErrEarly = errors.New("the id is from the future, so this node has not added the value to the log")

// expiry says which values no block will take.
type expiry struct {
	replica.Expiry
	newer ledger.Newer
}

func expiryOf(log *ledger.Machine) *expiry { return &expiry{replica.ExpiryOf(log), log.Newer()} }

// has reports whether a value is refused at once. If a value expires while it waits, [receipts.resolve] says so.
func (e *expiry) has(birth uint64) bool { return e != nil && e.Refuses(birth, time.Now) }

// explain returns the error for a value that no block takes any more.
func (e *expiry) explain(birth uint64) error {
	switch {
	case e.Heights.Has(birth):
		return fmt.Errorf("%w: its id was created at height %d, and the log no longer tracks the ids of blocks up to %d",
			ErrExpired, birth-batch.FirstHeight, e.Heights.UpTo-batch.FirstHeight+1)
	case !e.Times.Has(birth):
		return fmt.Errorf("%w: the log no longer tracks its position", ErrExpired)
	case time.Since(millis(e.Times.UpTo)) < -replica.YoungAge:
		return fmt.Errorf("%w: its id was created at %s, and the log refuses times up to %s: the clocks of the nodes were ahead, unless this node's is slow. "+
			"Ids with a height are not affected", ErrExpired, formatMillis(birth), formatMillis(e.Times.UpTo))
	}
	return fmt.Errorf("%w: its id was created at %s, and the log refuses times up to %s. If the id is new, the clock that generated it is %s slow",
		ErrExpired, formatMillis(birth), formatMillis(e.Times.UpTo), time.Since(millis(birth)).Round(time.Second))
}

// earlyError returns the error for a value that is too early for a block. now is this node's time.
func earlyError(birth uint64, block *ledger.Block, now time.Time) error {
	if birth >= batch.FirstHeight {
		return fmt.Errorf("%w: it has the height %d, but the log was at %d", ErrEarly, birth-batch.FirstHeight, block.Header.Epoch-1)
	}
	return fmt.Errorf("%w: %s", ErrEarly, aheadBy(birth, block, now))
}

// aheadBy says how far the time in an id is ahead of a block, and whose clock is the cause.
func aheadBy(birth uint64, block *ledger.Block, now time.Time) string {
	whose := "the clock that generated the id is fast"
	if millis(birth).Sub(now) <= ledger.MaxSkew*time.Millisecond {
		whose = "this node's clock agrees with the id, so either both are fast or those of other nodes are slow"
	}
	return fmt.Sprintf("its time %s is %s ahead of the nodes' clocks: %s",
		formatMillis(birth), millis(birth).Sub(millis(block.Wall())).Round(time.Second), whose)
}

func millis(ms uint64) time.Time { return time.UnixMilli(int64(ms)) }

func formatMillis(ms uint64) string { return millis(ms).UTC().Format("2006-01-02T15:04:05.000Z") }

// RetryEarly puts own values that were too early for these blocks into new batches, or refuses them.
func (p *Pool) RetryEarly(blocks []replica.Block, log *ledger.Machine) error {
	for _, b := range blocks {
		p.batcher.lastBlock.Store(new(time.Now()))
		p.batcher.release(b.Block.Wall())
		for early := range b.EarlyByBatch() {
			if err := p.retryBatch(b.Block, early, log); err != nil {
				return fmt.Errorf("early values of block %d: %w", b.Block.Header.Epoch, err)
			}
		}
	}
	return nil
}

// maxHeld is how far ahead of the log a value from before a restart can be, and is still kept although this node's
// clock does not agree with it. That may have been set right. A wrong time zone is less.
const maxHeld = 24 * time.Hour

// retryBatch does that for the early values of one batch. They keep their order.
func (p *Pool) retryBatch(block *ledger.Block, early []ledger.EarlyValue, log *ledger.Machine) (err error) {
	own := p.batcher.launchedAs(early[0].Batch)
	if own == nil { // from before a restart, so no client waits, and any may have got a 202
		own = &ownBatch{result: newBatchResult(), since: time.Now()}
		if own.data, err = p.conf.Store.Batch(early[0].Batch); err != nil {
			return err
		}
		most := max(block.Wall()+uint64(maxHeld.Milliseconds()), uint64(max(0, p.conf.Now().UnixMilli()))+ledger.MaxSkew)
		for _, v := range early {
			if born := ledger.TimeOf(v.Name.Birth()); born > 0 && born <= most {
				own.result.promise(v.Index)
			}
		}
	}
	again, held := p.newRetry(), p.newRetry()
	if again.skippedBy = own.skippedBy; again.skippedBy == 0 {
		again.skippedBy = block.Header.Epoch
	}
	first, names := uint64(math.MaxUint64), map[batch.Name]int{} // of held
	own.result.mu.Lock()
	for _, v := range early {
		born, next, promised := v.Name.Birth(), again, own.result.promised[v.Index]
		if same, is := p.batcher.heldAs(v.Name); is { // a refusal would not be true
			own.result.skip(v.Index, same)
			continue
		}
		if !log.Retries(v, block, again.skippedBy) {
			if !promised || ledger.TimeOf(born) == 0 {
				own.result.skip(v.Index, skippedValue{err: earlyError(born, block, p.conf.Now())})
				continue
			}
			next, first, names[v.Name] = held, min(first, born), len(held.submitted)
		}
		came := own.since
		if own.submitted != nil {
			came = own.submitted[v.Index]
		}
		if promised {
			next.result.promise(len(next.submitted))
		}
		own.result.skip(v.Index, skippedValue{again: next.result, index: len(next.submitted)})
		next.add(batch.At(own.data, v.Index), came)
	}
	own.result.mu.Unlock()
	if err := errors.Join(p.storeRetry(again), p.storeRetry(held)); err != nil {
		return err
	}
	if len(again.submitted) > 0 {
		p.batcher.requeue(again)
	}
	if len(held.submitted) > 0 {
		p.conf.Log.Warn("accepted values are held back until the time in their ids", "values", len(held.submitted), "why", aheadBy(first, block, p.conf.Now()))
		p.batcher.hold(heldBatch{ownBatch: held, names: names, birth: first}, millis(first).Sub(millis(block.Wall())))
	}
	return nil
}
