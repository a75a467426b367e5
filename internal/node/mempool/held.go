package mempool

import (
	"slices"
	"time"

	"abad/batch"
)

// heldBatch has values that a client knows to be on this node's disk, and whose time has not come. To try them in each
// block would fill the log with batches.
type heldBatch struct {
	*ownBatch
	names map[batch.Name]int // the index of each value
	birth uint64             // the earliest
	timer *time.Timer
}

// hold keeps a batch until a block has its time, or for so long: without other values no block would come.
func (b *batcher) hold(h heldBatch, wait time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	h.timer = time.AfterFunc(wait, func() { b.release(h.birth) })
	b.held = append(b.held, h)
}

// heldAs returns where a value is held.
func (b *batcher) heldAs(name batch.Name) (skippedValue, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, h := range b.held {
		if index, is := h.names[name]; is {
			return skippedValue{again: h.result, index: index}, true
		}
	}
	return skippedValue{}, false
}

// release queues the held batches whose time has come.
func (b *batcher) release(now uint64) {
	var due []heldBatch
	b.mu.Lock()
	b.held = slices.DeleteFunc(b.held, func(h heldBatch) bool {
		if h.birth <= now {
			due = append(due, h)
		}
		return h.birth <= now
	})
	b.mu.Unlock()
	for _, h := range due {
		h.timer.Stop()
		b.requeue(h.ownBatch)
	}
}
