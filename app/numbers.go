package app

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"
)

// numbers gives out the numbers of a session's commands: 64 times the time in milliseconds, plus the slot. So
// they grow from session to session.
type numbers struct {
	free chan uint64 // slots whose last command has ended; the one that has rested longest comes first

	mu    sync.Mutex
	least uint64 // what hosts have called free
	last  [slots]uint64
}

func newNumbers() *numbers {
	n := &numbers{free: make(chan uint64, slots)}
	for _, slot := range rand.Perm(slots) { // so that other sessions of the user seldom take the same one next
		n.free <- uint64(slot)
	}
	return n
}

// take waits for a slot. The caller must give it back.
func (n *numbers) take(ctx context.Context) (slot uint64, err error) {
	if err := ctx.Err(); err != nil {
		return 0, err
	}
	select {
	case slot = <-n.free:
		return slot, nil
	case <-ctx.Done():
		return 0, fmt.Errorf("%d others were in progress: %w", slots, ctx.Err())
	}
}

func (n *numbers) giveBack(slot uint64) { n.free <- slot }

// next returns a number for a slot.
func (n *numbers) next(slot uint64, now time.Time) uint64 {
	n.mu.Lock()
	defer n.mu.Unlock()
	least := max(n.least, n.last[slot]+1, tick(slot, now)*slots)
	n.last[slot] = least + (slot-least)%slots
	return n.last[slot]
}

// ticks has the last millisecond that a session of this process has used in each slot. If two sessions of a user
// signed the same body with the same number, that would be one command, and both would hear that it is done.
var ticks struct {
	sync.Mutex
	last [slots]uint64
}

func tick(slot uint64, now time.Time) uint64 {
	ticks.Lock()
	defer ticks.Unlock()
	ticks.last[slot] = max(ticks.last[slot]+1, uint64(max(now.UnixMilli(), 0)))
	return ticks.last[slot]
}

// maxAhead is how far a clock can have been ahead. The only host of a session could otherwise lead
// the user to the last number there is.
const maxAhead = 100 * 365 * 24 * time.Hour

// skip goes on with a number that hosts call free, and reports whether that can be true.
func (n *numbers) skip(free uint64, now time.Time) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	if free == 0 || free > uint64(now.Add(maxAhead).UnixMilli())*slots {
		return false
	}
	n.least = max(n.least, free)
	return true
}

// roughly returns the minute of a number. Honest hosts nearly always agree on that, even if one has seen a command more.
func roughly(number uint64) uint64 { return number / slots / uint64(time.Minute.Milliseconds()) }
