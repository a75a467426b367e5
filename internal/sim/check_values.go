package sim

import (
	"cmp"
	"encoding/binary"
	"slices"

	"abad/batch"
	"abad/bft"
	"abad/ledger"
)

// Under rules 2 a value is in the log once, and a block leaves it out only for a reason that a client can be told.
// Quotations are from "Guarantees" in docs/security.md.

// validValues checks the values of a new block.
func (w *world) validValues(c ledger.Committed, block logged) {
	f, height := &w.facts, c.Block.Header.Epoch
	for _, v := range c.Values {
		if before, twice := f.values[v]; twice && !f.mayRepeat(v, before, block) {
			w.fail(Safety, "integrity", "value %s is in blocks %d and %d", short(v), before, height)
		}
		f.values[v] = height
		if at, refused := f.refused[v]; refused && at < height && (f.once(v, at) || f.tame() && f.clocked(v, block.wall)) {
			w.fail(Safety, "what has expired stays out", "block %d has value %s, which had expired at height %d", height, short(v), at)
		}
		if i := binary.BigEndian.Uint64(v[8:]); i >= uint64(len(w.values)) || w.values[i] != v {
			w.fail(Safety, "validity", "block %d has value %s, which nobody submitted", height, short(v))
		}
	}
	for _, t := range c.Block.Batches {
		b := &w.batches[w.numbers[t.Digest]]
		for i, v := range b.values {
			if _, has := f.values[v]; t.Skipped(i) && !has {
				w.leftOut(v, b, block, c.Block.Horizon)
			}
		}
	}
}

// mayRepeat reports whether the next block may take a value that an earlier one has.
func (f *facts) mayRepeat(v batch.Name, before uint64, next logged) bool {
	switch {
	case f.once(v, before) || f.remembered(before, len(f.log)):
		return false
	case next.rules >= 2 && hasBirth(v) && f.keptOut(v, before):
		return false
	case f.log[before-1].rules >= 2:
		return true // the only excuse under rules 2: an id without a birth "is protected only by that lookup and by the log's memory"
	}
	// Under versions 0 and 1, wrong clocks or a faulty node can repeat a value (docs/upgrading.md).
	return !f.dated(v, before) || f.rushed(v, before, next.wall)
}

// once reports whether a value has a birth, and a block has rules 2. Then no clock and no limit excuses a repeat.
func (f *facts) once(v batch.Name, block uint64) bool {
	return hasBirth(v) && block > 0 && f.log[block-1].rules >= 2
}

// keptOut reports whether rules 2 have to keep out a value from a block of earlier rules. They do so unless its id was
// from the future for that block, and the earlier rules may have forgotten it.
func (f *facts) keptOut(v batch.Name, block uint64) bool {
	return v.Birth() <= f.log[block-1].time+ledger.MaxSkew || f.remembered(block, f.underOldRules())
}

// underOldRules returns how many blocks have rules 0 or 1.
func (f *facts) underOldRules() int {
	height := len(f.log)
	for height > 0 && f.log[height-1].rules >= 2 {
		height--
	}
	return height
}

// leftOut checks why the next block skips a value of a batch, although the log lacks it.
func (w *world) leftOut(v batch.Name, b *bundle, next logged, horizon uint64) {
	f, height := &w.facts, uint64(len(w.facts.log))
	beyond := next.rules >= 2 && v.Birth() > horizon && v.Birth() < endOfTimes // the block itself says that this time has not expired
	overdue := !beyond && f.overdue(v, next.rules)
	switch {
	case !overdue && next.rules >= 2 && fromTheFuture(v, height, next.wall): // its node tries again, or see refusedEarly
	case !overdue:
		w.fail(Liveness, "every value ends in a block", "block %d skips value %s, which is neither early nor older than the log's memory", height+1, short(v))
	case f.inTouch(b):
		w.fail(Liveness, "accepted values do not expire", "value %s has expired in block %d, and node %d has had it since block %d and was not cut off", short(v), height+1, b.author, b.since)
	default:
		f.expired[v] = cmp.Or(f.expired[v], height+1)
	}
}

// inTouch reports whether the author of a batch has accepted a value, and has had its turn since. Such a value is lost only if "that
// node is cut off until the value's id has expired". A turn is one header in a block, made after the node took the value. But a node
// lists a batch again only when it knows that the last header with it is out, which can take K epochs.
//
// A node accepts a value, with a 202, only "while few enough values wait ahead of this one".
func (f *facts) inTouch(b *bundle) bool {
	if author := f.w.nodes[b.author]; !b.held || b.backlogged || !author.correct() || author.emptied {
		return false
	}
	due := b.unlisted
	for h := b.unlisted; h <= uint64(len(f.log)); h++ {
		place := slices.Index(f.w.eraOf(h).members, b.author)
		lists := place >= 0 && slices.Contains(f.slot(h, bft.ID(place)).batches, b.digest)
		if h > b.since && f.log[h-1].headers.Has(b.author) && (lists || h >= due) {
			return true
		}
		if lists {
			due = h + uint64(f.w.plan.window)
		}
	}
	return false
}

// overdue reports whether a block with these rules may take a value's id for expired. Under rules 2 the log must have
// forgotten a value that was born no earlier, unless "the old version still remembers or refuses [it] at the switch" (docs/upgrading.md).
func (f *facts) overdue(v batch.Name, rules bft.Rules) bool {
	born := v.Birth()
	if born > 0 && born <= f.oldHorizon() {
		return true
	}
	if rules < 2 || !hasBirth(v) {
		return false
	}
	forgotten := f.forgotten(len(f.log))
	if born >= batch.FirstHeight {
		return born-batch.FirstHeight < uint64(forgotten)
	}
	return slices.ContainsFunc(f.log[:forgotten], func(block logged) bool {
		return slices.ContainsFunc(block.values, func(other batch.Name) bool { return other.Birth() >= born && other.Birth() < endOfTimes })
	})
}

// oldHorizon returns the latest time that rules 0 and 1 may refuse: that of the first full block at least K after the
// last forgotten one. It is 0 if they have forgotten none.
func (f *facts) oldHorizon() uint64 {
	old := f.underOldRules()
	forgotten := f.forgotten(old)
	if forgotten == 0 {
		return 0
	}
	h := forgotten + f.w.plan.window
	for h < old && !f.log[h-1].full {
		h++
	}
	return f.log[h-1].time + ledger.MaxSkew
}

// forgotten returns how many blocks a log of this height may have forgotten.
func (f *facts) forgotten(height int) int {
	blocks := height
	for blocks > 0 && f.remembered(uint64(blocks), height) {
		blocks--
	}
	return blocks
}

// remembered reports whether a log of this height still remembers the values of a
// block.
func (f *facts) remembered(block uint64, height int) bool {
	limits := f.w.plan.limits
	if height-int(block) <= f.w.plan.window {
		return true
	}
	if limits.Blocks != 0 && height-int(block) >= limits.Blocks {
		return false
	}
	values := 0
	for h := int(block); h <= height; h++ {
		values += len(f.log[h-1].values)
	}
	if f.log[block-1].rules == 1 {
		values += f.carried(block, height)
	}
	return limits.Values == 0 || values <= limits.Values
}

// keptValues checks that the log has every value that a correct node took from a client, or has left it out for a reason.
func (w *world) keptValues() {
	f := &w.facts
	for _, v := range w.values {
		if _, in := f.values[v]; !in && f.owed[v] && f.expired[v] == 0 {
			w.fail(Liveness, "every value ends in a block", "value %s is in none, and has not expired", short(v))
		}
	}
}

// The rest is about rules 0 and 1, which are frozen.

// tame reports whether a run keeps to the clocks and ids for which they promise anything about births.
func (f *facts) tame() bool { return !f.w.plan.anyClocks }

// carried returns how many names from before a block rules 1 may have carried on at a height. They give up to half of the
// memory to ids from fast clocks, whoever has submitted them.
func (f *facts) carried(block uint64, height int) (names int) {
	half := f.w.plan.limits.Values / 2
	if half == 0 || !f.tame() {
		return half
	}
	for _, before := range f.log[:block-1] {
		for _, v := range before.values {
			if born := v.Birth(); born > before.wall+ledger.MaxSkew && born <= f.log[height-1].wall+24*hour {
				names++
			}
		}
	}
	return min(names, half)
}

// dated reports whether rules 0 and 1 promise that a value is in it once, however late a client submits it again.
// Its id must have a time that can come from a clock. If the log cannot tell, that clock must have been right.
func (f *facts) dated(v batch.Name, block uint64) bool {
	return f.tame() && f.clocked(v, f.log[block-1].wall) && (f.w.plan.takesEarly() || v.Birth() != 0 && f.owed[v])
}

// rushed reports whether clocks were set back since a block, when a value was still too new to be refused. While they
// were ahead, all blocks seemed old, so only the limit of blocks kept it. A real log has not so many in a few seconds.
func (f *facts) rushed(v batch.Name, block, now uint64) bool {
	for h := uint64(len(f.log)); f.w.plan.ahead && h >= block; h-- {
		before := f.log[h-1].wall
		if now+ledger.MaxSkew < before && v.Birth()+ledger.MemorySpan > now+ledger.MaxSkew {
			return true
		}
		now = before
	}
	return false
}

// clocked reports whether the time in an id can come from a clock. The newest rules take others for chance.
func (f *facts) clocked(v batch.Name, now uint64) bool {
	born := v.Birth()
	return f.w.latest().rules < 1 || born < now+24*hour && (len(f.log) == 0 || born+ledger.MaxWait > f.log[0].time)
}
