package ledger

import (
	"sort"
	"time"

	"abad/batch"
	"abad/bft"
)

// Under rules 2 a value with a birth is remembered or refused, so it is in the log once, whatever the clocks say.
// A birth is a height or a time:
//
//   - Block e takes only heights below e. When the log forgets block e, these heights expire.
//   - When the log forgets a value with a time, the horizon moves up to that time. Times up to the horizon
//     have expired, and it never moves back.
//
// Clocks serve progress alone. A block takes no time that they have not reached, or a single id from the future
// would move the horizon there, and new values would be refused.

// endOfTimes is in the year 2109. One in 64 random ids looks like a UUIDv7, and nearly all of those are later. They
// have no birth, up to [batch.FirstHeight]. The id alone says so, because a birth must not come or go with a clock.
const endOfTimes = 1 << 42

func isTime(birth uint64) bool   { return birth > 0 && birth < endOfTimes }
func isHeight(birth uint64) bool { return birth >= batch.FirstHeight }

// TimeOf returns a birth if rules 2 take it for a time, and 0 otherwise.
func TimeOf(birth uint64) uint64 {
	if isTime(birth) {
		return birth
	}
	return 0
}

// Early reports whether a birth is after this height, or after this time by more than [MaxSkew].
func Early(birth, height, time uint64) bool { return early(birth, height, time+MaxSkew) }

func early(birth, height, time uint64) bool {
	return isHeight(birth) && birth-batch.FirstHeight > height || isTime(birth) && birth > time
}

// early reports whether the next block cannot take a value yet.
func (m *memory) early(name batch.Name) bool {
	return m.rules >= 2 && early(name.Birth(), m.next.height-1, m.next.wall+m.limits.Skew)
}

// expiredHeights returns the births of the expired values that have a height.
func (m *memory) expiredHeights() Births {
	if m.rules < 2 || len(m.epochs) == 0 {
		return Births{}
	}
	return Births{batch.FirstHeight - 1, batch.FirstHeight + m.epochs[0].epoch - 2}
}

// expire makes the values of a forgotten epoch expire. Those from the future would move the horizon there, so they are
// carried on until their time has come. Earlier rules took any, but no more than the memory had. These rules take them only
// while clocks are ahead, and carry up to half as many.
func (m *memory) expire(forgotten taken) {
	for i, name := range forgotten.values {
		switch born, inherited := name.Birth(), forgotten.rules < 2 || i >= forgotten.own; {
		case !isTime(born) && !isHeight(born), m.expired(name):
		case inherited && born+m.limits.Span > m.wall:
			m.carryOn(name)
		case isTime(born) && born > m.wall+m.limits.Skew && (m.carried < m.limits.Values/2 || m.has(name)): // a restart has it already
			m.carryOn(name)
		default:
			m.horizon = born
		}
	}
}

// Newer describes the newer half of what the log remembers. Older births can expire with any block.
type Newer struct {
	Blocks uint64        // how many it has, or can have
	Values int           // how many it can have
	Share  int           // a node's part of these, at least 1
	Orphan int           // for how many of a node's values its peers have room in their shares, even during another member's flood; at least 1
	Used   int           // how much of this node's share is spoken for, also by batches from before a restart
	Span   time.Duration // for how long the log remembers everything
	After  uint64        // times up to this one are older
	// Crowded says that at least Values are too recent to be forgotten. So blocks may postpone batches.
	Crowded bool
}

// Newer returns the newer half of the memory.
func (m *Machine) Newer() Newer {
	mem := m.memory
	older := sort.Search(len(mem.epochs), func(i int) bool {
		return len(mem.epochs)-i <= mem.limits.Blocks/2 && mem.counted(i) <= mem.limits.Values/2
	})
	newer := Newer{Blocks: uint64(mem.limits.Blocks / 2), Values: mem.limits.Values / 2}
	newer.Share, newer.Span = max(1, newer.Values/m.cfg.Quorum.All()), time.Duration(mem.limits.Span)*time.Millisecond
	if newer.Crowded = mem.young() >= max(1, newer.Values); older > 0 {
		newer.Blocks, newer.After = uint64(len(mem.epochs)-older), mem.epochs[older-1].wall+mem.limits.Skew
	}
	newer.Used, newer.Orphan = m.usedShare(), m.orphanRoom()
	return newer
}

// nextHorizon returns the horizon for the next block under rules 2. Earlier rules let theirs follow the clocks back, so
// the first such block starts from the log's time, which does not.
func (m *memory) nextHorizon() uint64 {
	if m.rules >= 2 || len(m.epochs) == 0 || m.epochs[0].epoch == 1 {
		return m.horizon
	}
	return min(m.afterForgotten().time+m.limits.Skew, endOfTimes-1)
}

// EarlyValue is a value of this node that a block has skipped, because its birth is after that block. The log does
// not have it, and a later block can take it.
type EarlyValue struct {
	Batch bft.Hash
	Index int // in the batch
	Name  batch.Name
}

// ownEarly returns this node's early values in the next block.
func (m *Machine) ownEarly(block *Block) (list []EarlyValue) {
	for _, t := range block.Batches {
		b := m.pool.held[t.Digest]
		if len(t.Skip) == 0 || !b.own {
			continue
		}
		for i, name := range b.values {
			if t.Skipped(i) && m.memory.early(name) && !m.memory.expired(name) && !m.memory.has(name) {
				list = append(list, EarlyValue{t.Digest, i, name})
			}
		}
	}
	return list
}

// Retries reports whether the driver puts an early value of a block into a new batch. Otherwise it refuses the value.
// first is the block that skipped the value for the first time.
//
// A time can be early although all clocks are right, because headers can be older than the batches of their block,
// and faulty clocks can hold back a block that is not full. But a full block that is K after the first one has
// clocks that were read after the value was made. A true height is never early.
func (m *Machine) Retries(v EarlyValue, block *Block, first uint64) bool {
	born, h := v.Name.Birth(), block.Header
	doubted := born > m.now+m.cfg.Limits.Skew || h.Epoch >= first+uint64(m.cfg.Epochs)
	return isTime(born) && !(doubted && h.full(m.cfg.quorum(h.Era)))
}
