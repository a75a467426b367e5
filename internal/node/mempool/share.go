package mempool

import (
	"maps"
	"math"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// share keeps a flood at this node from pushing the ids that others have accepted out of the log's memory. Each node sends
// off at most its part of half the memory at a time. While the other half is full, it sends that much only once in the time for
// which the log remembers everything. So a block has room for a node's accepted values, also if its header was left out a few times.
// The ledger holds headers to the share as well, but peers would list a batch that was sent off earlier as an orphan.
type share struct {
	flying int       // values that are packed, and in no block
	recent int       // values that were packed since then, while the memory was crowded, and accepted ones that were in flight then
	since  time.Time // see recent
}

// most returns the size of a share, in values.
func (e *expiry) most() int {
	if e == nil {
		return math.MaxInt
	}
	return e.newer.Share
}

// mostOrphaned returns for how many of this node's values its peers have room in their own shares, even during a flood.
func (e *expiry) mostOrphaned() int {
	if e == nil {
		return math.MaxInt
	}
	return e.newer.Orphan
}

// mostInBatch returns how many values a new batch may have.
func (e *expiry) mostInBatch() int {
	return min(e.mostOrphaned(), replica.MaxBatchValues(ledger.MemoryValues, bft.MaxNodes))
}

// wait returns how long a batch must wait. A block can end the wait sooner.
func (s *share) wait(e *expiry, own *ownBatch) time.Duration {
	switch values := len(own.submitted); {
	case own.urgent:
	case s.flying > 0 && s.flying+values > e.most():
		return time.Hour
	case own.hasRoom():
	case s.recent > 0 && s.recent+values > e.most() && e.newer.Crowded:
		return max(0, time.Until(s.since.Add(e.newer.Span)))
	}
	return 0
}

// hasRoom reports whether a batch is the retry of accepted values that a block has just skipped. They keep the room of that try.
func (b *ownBatch) hasRoom() bool { return b.accepted() && b.skippedBy > 0 }

// packed counts a batch. A new span leaves room for the accepted values in flight, which may have to be tried again.
func (s *share) packed(e *expiry, own *ownBatch, acceptedInFlight func() int) {
	s.flying += len(own.submitted)
	if e == nil || !e.newer.Crowded {
		return
	}
	if time.Since(s.since) >= e.newer.Span {
		s.recent, s.since = acceptedInFlight(), time.Now()
	} else if own.hasRoom() {
		return
	}
	s.recent += len(own.submitted)
}

// acceptedInFlight counts the values of accepted batches that are in flight, or between two tries.
func (b *batcher) acceptedInFlight() (values int) {
	for _, own := range slices.Concat(b.packing, slices.Collect(maps.Values(b.packed))) {
		if own.accepted() {
			values += len(own.submitted)
		}
	}
	for _, own := range b.full {
		if own.hasRoom() {
			values += len(own.submitted)
		}
	}
	return values
}

// backlogged is [replica.Backlogged], once so many more values wait here.
func (b *batcher) backlogged(more int) bool {
	e := b.expiry.Load()
	return e != nil && replica.Backlogged(e.newer, int(b.waiting.Load())+more)
}

// stranded reports whether the node's values depend on the headers of its peers, and are more than these have room for.
func (b *batcher) stranded() bool {
	return b.leftOut.Load() && b.waiting.Load() > int64(b.expiry.Load().mostOrphaned())
}

// rides reports whether so many more values would let those of clients evade the share, in a batch that a record makes urgent.
func (b *batcher) rides(record bool, more int) bool {
	mixed := record && b.open.clients || !record && b.open.urgent
	return mixed && b.backlogged(more)
}
