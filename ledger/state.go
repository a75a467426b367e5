package ledger

import (
	"encoding/binary"
	"maps"
	"slices"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
)

// Limits say how much of the log the ledger remembers. They must be the same at all
// nodes, because the contents of blocks depend on them. Fields that are 0 get the
// defaults.
type Limits struct {
	// Blocks and Values limit the memory of the log: it remembers the values of the
	// latest blocks, up to this number of blocks and of values. Values that are older
	// are refused.
	Blocks int
	Values int
	// Span is how long the log remembers values in any case, in milliseconds of its own
	// time. K more blocks are added, because a node can be so far behind. A block takes
	// only as many values as this allows, and the others wait. So nobody can flood the
	// log to make it forget recent values, and refuse them.
	Span uint64
	// Skew is how far a client's clock may be ahead of the log's time, in milliseconds: see [MaxSkew].
	Skew uint64
	// Uncertified is how many committed epochs can be without a certificate before no
	// further epoch is opened, because their votes are kept. In a correct cluster there
	// are little more than [MilestoneBlocks].
	Uncertified int
}

// The default limits. They hold more than a minute of a busy log, or 14 seconds with
// 300,000 values per second. A value takes 27 to 37 bytes of memory.
const (
	MemoryBlocks   = 8192
	MemoryValues   = 1 << 22
	MemorySpan     = 5000
	MaxUncertified = 256
)

func (l *Limits) setDefaults() {
	if l.Blocks == 0 {
		l.Blocks = MemoryBlocks
	}
	if l.Values == 0 {
		l.Values = MemoryValues
	}
	if l.Span == 0 {
		l.Span = MemorySpan
	}
	if l.Skew == 0 {
		l.Skew = MaxSkew
	}
	if l.Uncertified == 0 {
		l.Uncertified = MaxUncertified
	}
}

// state is everything that the rules know of earlier blocks. It depends on the blocks
// only, so it is the same at all nodes of the same height. It makes no difference
// whether a node has voted, was restarted, or got the blocks from others.
type state struct {
	tip
	memory   *memory   // the values and batches in the log
	suspects *suspects // under protocol versions 0 to 2
}

// tip is the last block.
type tip struct {
	height, time uint64
	hash         bft.Hash
	accepted     bft.IDSet
}

// advance makes block the last one. Its values are already in the memory. quorum is that of its era.
func (s *state) advance(block *Block, quorum bft.Quorum) {
	h := block.Header
	s.tip = tip{height: h.Epoch, time: h.Time, hash: h.Hash()}
	for _, id := range h.Accepted {
		s.accepted.Add(id)
	}
	full := h.full(quorum)
	s.memory.end(h.Epoch, h.Time, full, block.digests())
	s.suspects.block(h.Epoch, h.Accepted, full)
}

// StateDigest returns a digest of everything that the rules know of earlier blocks. Two
// nodes with the same last block have the same digest.
func (m *Machine) StateDigest() bft.Hash {
	type epoch struct {
		_       struct{} `cbor:",toarray"`
		Number  uint64
		Time    uint64
		Age     uint64
		Full    bool
		Own     int
		Batches []bft.Hash
		Values  []batch.Name
	}
	var all struct {
		_         struct{} `cbor:",toarray"`
		Tip       bft.Hash
		Expired   Births
		Lag       uint64
		Carried   int
		Epochs    []epoch
		Forgotten [][]bft.Hash
		Absences  []int
		Partial   uint64
		Suspects  []bft.IDSet
	}
	all.Tip, all.Expired, all.Lag, all.Carried = m.hash, m.ExpiredBirths(), m.memory.lag, m.memory.carried
	all.Absences, all.Partial = m.suspects.absences, m.suspects.partial
	for _, e := range m.memory.epochs {
		all.Epochs = append(all.Epochs, epoch{
			Number: e.epoch, Time: e.wall, Age: m.memory.age - e.age, Full: e.full, Own: e.own,
			Batches: append([]bft.Hash{}, e.batches...), Values: append([]batch.Name{}, e.values...),
		})
	}
	for _, f := range m.memory.fading {
		all.Forgotten = append(all.Forgotten, append([]bft.Hash{}, f.batches...))
	}
	for _, e := range slices.Sorted(maps.Keys(m.suspects.ahead)) {
		all.Suspects = append(all.Suspects, m.suspects.ahead[e])
	}
	return bft.Sum(codec.Marshal(all))
}

// blockTime returns the time of a block: the median of the accepted proposers' clocks.
// If f wrong clocks could set the median, it returns the highest time that they cannot
// set. The result is always later than the previous block's time.
func blockTime(q bft.Quorum, clocks []uint64, before uint64) uint64 {
	slices.Sort(clocks)
	return max(clocks[min(len(clocks)/2, len(clocks)-q.Amplify())], before+1)
}

// clockBehind returns the time by the clocks if the time of a block is ahead of them, and 0 otherwise. So the
// log learns that wrong clocks have set its time, which cannot go back. 2f+1 clocks must say so, and more
// than half of them. Then f liars and f slow clocks cannot make it up. From then on the time counts as ahead, by
// lag or what 2f+1 clocks say, until f+1 clocks have reached it. So f liars cannot hide it. The clocks are sorted.
// A difference up to skew is none.
func clockBehind(q bft.Quorum, clocks []uint64, time, lag, skew uint64) uint64 {
	if len(clocks) >= q.Deliver() {
		if latest := clocks[max(q.Deliver()-1, len(clocks)/2)]; latest+skew < time {
			return max(latest, 1)
		}
	}
	if lag == 0 || clocks[len(clocks)-q.Amplify()]+skew >= time {
		return 0
	}
	return time - lag
}

// full reports whether the block has the headers of 2f+1 nodes. Then f wrong clocks can
// set its time neither too high nor too low.
func (h BlockHeader) full(q bft.Quorum) bool { return len(h.Accepted) >= q.Deliver() }

// firstSlot returns the slot whose batches come first in the next block. Nobody can
// choose it.
func (s *state) firstSlot(q bft.Quorum) bft.ID {
	return bft.ID(binary.BigEndian.Uint64(s.hash[:8]) % uint64(q.All()))
}
