package node

import (
	"crypto/rand"
	"errors"
	"fmt"
	"time"

	"abad/batch"
	"abad/internal/replica"
	"abad/ledger"
)

// The log takes a value only while the birth in its id is neither too old nor too early. Here the node makes ids that
// fit, tries early values again, and says why it refuses the others.

// ErrEarly: the time or the height in the id is after the block that would have taken the value. This node has dropped
// it. Another node can still put it into the log, once the log is there.
var ErrEarly = errors.New("the id is from the future, so this node has not put the value into the log")

// NewID makes an id for a value. Under rules 2 it contains the log's height, if this node can know that. Otherwise it contains the current time, or
// the time of the last block if that is later: a node with a slow clock would make values that the log takes for old ones.
func (n *Node) NewID() batch.ValueID {
	var random [16]byte
	rand.Read(random[:]) // never fails
	now, last := n.clock(), n.head.logTime.Load()
	if n.config.Rules >= 2 && (now < last+ledger.MemorySpan || !n.cutOff()) {
		return batch.NewIDAfter(n.knownHeight(), random)
	}
	return batch.NewID(max(now, last), random)
}

// clock returns this node's time in Unix milliseconds.
func (n *Node) clock() uint64 { return uint64(max(0, n.config.hooks.now().UnixMilli())) }

// knownHeight returns a height that the log has reached, even if this node has not.
func (n *Node) knownHeight() uint64 {
	return max(n.head.height.Load(), n.driver.catchUp.credibleHeight())
}

// cutOff reports whether the others may have gone on without this node knowing. Any height that it knows may have expired.
func (n *Node) cutOff() bool {
	links := 0
	for id := range n.peers.others() {
		if n.transport.RTT(id) > 0 && n.driver.catchUp.hasPosition(id) {
			links++
		}
	}
	return n.quorum.Faulty() > 0 && links < n.quorum.Amplify()
}

// seemsEarly reports whether a birth is in the future as far as this node knows. It may be behind, or its clock slow, so
// only a block can tell.
func (n *Node) seemsEarly(birth uint64) bool {
	return n.config.Rules >= 2 && ledger.Early(birth, n.knownHeight(), n.clock())
}

// expiry says which values no block will take.
type expiry struct {
	times, heights ledger.Births
	final          bool // under rules 2 what has expired stays so
}

func expiryOf(log *ledger.Machine) *expiry {
	heights := log.ExpiredHeights()
	return &expiry{log.ExpiredBirths(), heights, heights != ledger.Births{}}
}

// fresh is the age up to which earlier rules refuse no value at once. Only a block can show that the log's time was
// ahead, and so that new values have not expired.
const fresh = (ledger.MemorySpan - ledger.MaxSkew) * time.Millisecond

// has reports whether a value is refused at once, because the log may have forgotten it and so could take it twice.
// If a value expires while it waits, [receipts.resolve] says so.
func (e *expiry) has(birth uint64) bool {
	return e != nil && (e.heights.Has(birth) || e.times.Has(birth) && (e.final || time.Since(millis(birth)).Abs() > fresh))
}

// explain returns the error for a value that no block takes any more.
func (e *expiry) explain(birth uint64) error {
	switch {
	case e.heights.Has(birth):
		return fmt.Errorf("%w: its id was made at height %d, and the log has forgotten the blocks up to %d",
			ErrExpired, birth-batch.FirstHeight, e.heights.UpTo-batch.FirstHeight+1)
	case !e.times.Has(birth):
		return fmt.Errorf("%w: the log has forgotten where it is", ErrExpired)
	case time.Since(millis(e.times.UpTo)) < -fresh:
		return fmt.Errorf("%w: it was born at %s, and the log refuses times up to %s: the clocks of the nodes were ahead, unless this node's is slow. "+
			"Ids with a height are not affected", ErrExpired, formatMillis(birth), formatMillis(e.times.UpTo))
	}
	return fmt.Errorf("%w: it was born at %s, and the log refuses times up to %s. If the id is new, the clock that made it is %s slow",
		ErrExpired, formatMillis(birth), formatMillis(e.times.UpTo), time.Since(millis(birth)).Round(time.Second))
}

// earlyError returns the error for a value that is too early for a block. now is this node's time.
func earlyError(birth uint64, block *ledger.Block, now time.Time) error {
	if birth >= batch.FirstHeight {
		return fmt.Errorf("%w: it has the height %d, and the log was at %d", ErrEarly, birth-batch.FirstHeight, block.Header.Epoch-1)
	}
	whose := "the clock that made the id is fast"
	if millis(birth).Sub(now) <= ledger.MaxSkew*time.Millisecond {
		whose = "this node's clock agrees with the id, so either both are fast or those of other nodes are slow"
	}
	return fmt.Errorf("%w: its time %s is %s ahead of the nodes' clocks: %s",
		ErrEarly, formatMillis(birth), millis(birth).Sub(millis(block.Wall())).Round(time.Second), whose)
}

func millis(ms uint64) time.Time { return time.UnixMilli(int64(ms)) }

func formatMillis(ms uint64) string { return millis(ms).UTC().Format("2006-01-02T15:04:05.000Z") }

// retryEarly puts own values that were too early for these blocks into new batches, or refuses them. It runs before the
// blocks are stored: a client may have been told that the value is on disk, and no restart would look at it again.
func (d *driver) retryEarly(blocks []replica.Block) error {
	for _, b := range blocks {
		for early := b.Early; len(early) > 0; {
			count := 1
			for count < len(early) && early[count].Batch == early[0].Batch {
				count++
			}
			if err := d.retryBatch(b.Block, early[:count]); err != nil {
				return fmt.Errorf("early values of block %d: %w", b.Block.Header.Epoch, err)
			}
			early = early[count:]
		}
	}
	return nil
}

// retryBatch does that for the early values of one batch. They keep their order.
func (d *driver) retryBatch(block *ledger.Block, early []ledger.EarlyValue) (err error) {
	own := d.batcher.launchedAs(early[0].Batch)
	if own == nil { // from before a restart, so no client waits
		own = &ownBatch{result: newBatchResult(), since: time.Now()}
		if own.data, err = d.store.Batch(early[0].Batch); err != nil {
			return err
		}
	}
	again := newOwnBatch(batchSize{})
	if again.skippedBy = own.skippedBy; again.skippedBy == 0 {
		again.skippedBy = block.Header.Epoch
	}
	for _, v := range early {
		if !d.replica.Log().Retries(v, block, again.skippedBy) {
			own.result.skip(v.Index, skippedValue{err: earlyError(v.Name.Birth(), block, d.now())})
			continue
		}
		came := own.since
		if own.submitted != nil {
			came = own.submitted[v.Index]
		}
		own.result.skip(v.Index, skippedValue{again: again.result, index: len(again.submitted)})
		again.add(batch.At(own.data, v.Index), came)
	}
	if len(again.submitted) == 0 {
		return nil
	}
	data := again.builder.Bytes()
	if err := d.store.PutBatch(batch.Digest(data), ownBatches, data); err != nil {
		return err
	}
	d.batcher.requeue(again)
	return nil
}
