package node

import (
	"time"

	"abad/batch"
	"abad/internal/replica"
	"abad/ledger"
	"abad/store"
)

// receipts tells clients where their values are in the log.
type receipts struct {
	batcher *batcher
	commit  store.Observer // see [Observers]
}

// give gives receipts to the clients whose batches are in these blocks.
func (r receipts) give(blocks []replica.Block, log *ledger.Machine) {
	for _, c := range blocks {
		height, index := c.Block.Header.Epoch, uint64(0)
		for _, taken := range c.Block.Batches {
			if own, ok := r.batcher.landed(taken.Digest); ok {
				r.resolve(own, taken, height, index, log)
			}
			index += uint64(taken.Kept())
		}
	}
}

// giveAhead gives receipts for a block that this node does not have yet (see [batchTracker]). If
// the block skipped a value, the client has to wait, because the answer needs the log.
func (r receipts) giveAhead(b *ledger.Block) {
	index := uint64(0)
	for _, taken := range b.Batches {
		if taken.Kept() == int(taken.Total) {
			if own, ok := r.batcher.landed(taken.Digest); ok {
				r.resolve(own, taken, b.Header.Epoch, index, nil)
			}
		}
		index += uint64(taken.Kept())
	}
}

// resolve sets the result of a batch. A skipped value gets the receipt of its first occurrence.
// log is nil if this node does not have the block yet; then the block has skipped none.
func (r receipts) resolve(own *ownBatch, taken ledger.Taken, height, first uint64, log *ledger.Machine) {
	result := own.result
	result.when, result.block, result.first, result.taken, result.ahead = time.Now(), height, first, taken, log == nil
	for i, came := range own.submitted {
		if !taken.Skipped(i) {
			r.commit.Observe(result.when.Sub(came).Seconds())
			continue
		}
		name := batch.At(own.data, i).Name()
		block, at, _ := log.Place(name)
		repeat := duplicate{at: logPosition{block, at}}
		if repeat.at == (logPosition{}) {
			repeat.err = expiredError(name.Birth())
		}
		if result.duplicates == nil {
			result.duplicates = map[int]duplicate{}
		}
		result.duplicates[i] = repeat
	}
	close(result.known)
}
