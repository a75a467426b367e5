package sim

import (
	"slices"

	"abad/ledger"
)

// validTime checks that the log's time moves forward, and that faulty clocks do not set it. They can hold back a block
// without 2f+1 headers, and the network can make headers old: see "Shift block times" in docs/security.md.
func (w *world) validTime(b *ledger.Block) {
	f, h, e := &w.facts, b.Header, w.eras[b.Header.Era-1]
	var before logged
	if len(f.log) > 0 {
		before = f.log[len(f.log)-1]
	}
	if h.Time <= before.time || h.Time > max(f.clock, before.time+1) {
		w.fail(Safety, "time", "block %d has time %d, after %d, and the highest correct clock says %d", h.Epoch, h.Time, before.time, f.clock)
	}
	var clocks []uint64 // in the headers of correct nodes
	for _, id := range h.Accepted {
		if clock := f.slot(h.Epoch, id).clock; clock > 0 {
			clocks = append(clocks, clock)
		}
	}
	if len(h.Accepted)-len(clocks) > e.quorum.Faulty() || len(clocks) == 0 {
		return // a single node commits before it speaks
	}
	lowest, highest := slices.Min(clocks), slices.Max(clocks)
	switch full := len(h.Accepted) >= e.quorum.Deliver(); {
	case h.Time > max(highest, before.time+1), full && h.Time < lowest:
		w.fail(Safety, "time", "block %d has time %d, and the correct clocks in it say %d to %d", h.Epoch, h.Time, lowest, highest)
	case b.Clock > 0 && (e.rules == 0 || b.Clock >= h.Time || b.Clock < lowest && (b.Clock <= before.wall || full && e.rules >= 2)):
		w.fail(Safety, "time", "block %d has time %d and says that the clocks show %d, but no correct one is below %d", h.Epoch, h.Time, b.Clock, lowest)
	case b.Clock == 0 && e.rules >= 1 && len(clocks) >= max(e.quorum.Deliver(), len(h.Accepted)/2+1) && highest+ledger.MaxSkew < h.Time:
		w.fail(Safety, "time", "block %d does not say that its time, %d, is ahead of all correct clocks, which show at most %d", h.Epoch, h.Time, highest)
	}
}
