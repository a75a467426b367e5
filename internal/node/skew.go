package node

import (
	"log/slog"
	"time"

	"abad/ledger"
)

const (
	// MaxSkew is how far a node's clock may be off before the operator gets a warning. The protocol
	// does not need clocks, but people read logs.
	MaxSkew = time.Minute
	// skewBlocks is how many blocks in a row must show a skew. A single block may just have waited
	// for peers that were away.
	skewBlocks = 3
)

// clockSkew compares this node's clock with the time of blocks, which is the median of the
// proposers' clocks. Only the driver uses it.
type clockSkew struct {
	last [skewBlocks]time.Duration // how far this clock was ahead
	next int
	told bool
	wall uint64 // of the last block
}

// addBlock takes in a block, and what this node's clock said when it proposed for it. The node may have got the block
// much later. If the block has no header of this node, then is zero, and the block says nothing about its clock.
func (s *clockSkew) addBlock(b *ledger.Block, then time.Time, log *slog.Logger) {
	waits := b.Wall() == s.wall+1 // the log's time is ahead, and moves by the smallest step until the clocks are there
	if s.wall = b.Wall(); !waits && !then.IsZero() {
		s.add(time.UnixMilli(int64(s.wall)), then, log)
	}
}

// add takes in the time of a block. It logs a warning when the clock has gone wrong.
func (s *clockSkew) add(timestamp, now time.Time, log *slog.Logger) {
	s.last[s.next%skewBlocks] = now.Sub(timestamp)
	s.next++
	off := s.value()
	if off != 0 && !s.told {
		log.Warn("this node's clock differs from the others': set it, with NTP for instance", "ahead", off.Round(time.Second))
	}
	s.told = off != 0
}

// value is how far this clock is ahead; negative if it is behind, 0 if less than [MaxSkew].
func (s *clockSkew) value() time.Duration {
	least := s.last[0]
	for _, d := range s.last[1:] {
		if d < 0 != (least < 0) {
			return 0
		}
		if d.Abs() < least.Abs() {
			least = d
		}
	}
	if least.Abs() < MaxSkew {
		return 0
	}
	return least
}
