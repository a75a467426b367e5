package replica

import (
	"slices"
	"time"

	"abad/bft"
)

const (
	// lateBlocks is about how many blocks a late slot is remembered for: each block takes this part off a score.
	lateBlocks = 128
	// lateSlot is what a slot that misses its timeout adds to a score. It is large, so that rounding does not matter.
	lateSlot = 1 << 16
	// slowSlot is the same for one that only takes longer than a dead node's.
	slowSlot = lateSlot / 16
	// lateAllowance is the score that any peer may have. It admits one late slot in 50 blocks, or two in a row. One holds up
	// about ten blocks, so that leaves most of them alone.
	lateAllowance = 5 * lateSlot / 2
	// A laggard that spoils maxSpoiled epochs of a term is shunned for the rest of it. A term has termBlocks blocks, and ends at
	// the same block at all nodes, so that they echo the laggard again together.
	maxSpoiled, termBlocks = 16, 256
)

// lateness finds the laggards: up to f peers whose slots are late far more often than those of the others. Nothing waits for a laggard,
// so it costs no more than a dead node. Its votes count as ever, and its batches get in as orphans if its headers do not.
//
// Its late slots count although nobody has waited for them, and its good ones do not make up for them. So it gains nothing by alternating.
type lateness struct {
	scores   []int    // by node
	active   []uint64 // by node: up to which height it counts as having clients
	laggards bft.IDSet
	checks   []check // in the order in which their timeouts began

	shuns   bool            // the protocol version lets nodes give up
	spoiled []int           // by node, in this term
	aside   []shunnedHeader // at most one for each peer and epoch
	moved   time.Time       // of the last block, or of the first header in aside if that is later
}

// check is the time by which an epoch would be decided if its last proposers were dead.
type check struct {
	epoch uint64
	at    time.Time
}

func newLateness(q bft.Quorum, rules bft.Rules) lateness {
	n := q.All()
	return lateness{scores: make([]int, n), active: make([]uint64, n), spoiled: make([]int, n), shuns: rules >= 3}
}

// committed lets the scores fade, and may end a term.
func (l *lateness) committed(q bft.Quorum, epoch uint64, now time.Time) {
	l.moved = now
	l.checks = slices.DeleteFunc(l.checks, func(c check) bool { return c.epoch <= epoch })
	if epoch%termBlocks == 0 {
		clear(l.spoiled)
	}
	for id := range l.scores {
		l.scores[id] -= l.scores[id] / lateBlocks
	}
	l.rank(q)
}

// rank compares each score with the highest one after the first f, which a correct node reaches too. Load and lost packets make all nodes late now and
// then, and to give up on these would take longer than to wait.
func (l *lateness) rank(q bft.Quorum) {
	var room [bft.MaxNodes]int
	sorted := append(room[:0], l.scores...)
	slices.Sort(sorted)
	l.laggards = bft.IDSet{}
	for id, score := range l.scores {
		if score > 2*sorted[q.Wait()-1]+lateAllowance {
			l.laggards.Add(bft.ID(id))
		}
	}
}

// laggards returns the peers that are not worth a wait. There are none while only they have clients: a block without them would
// serve nobody. So it is if all clients are at one node, whose slots are late because only they have batches to carry.
func (r *Replica) laggards() bft.IDSet {
	l := &r.lateness
	for id, until := range l.active {
		if r.log.Height() < until && !l.laggards.Has(bft.ID(id)) {
			return l.laggards
		}
	}
	return bft.IDSet{}
}

// wasLate adds to a peer's score.
func (r *Replica) wasLate(id bft.ID, score int) {
	if id != r.self {
		r.lateness.scores[id] += score
		r.lateness.rank(r.quorum)
	}
}

// leeway returns how far a slot may trail the others: one and a half message delays, and the wait for processors. A dead node's
// slot trails by one delay, and so does that of a node that has no values, and follows the others into the epoch.
func (r *Replica) leeway() time.Duration { return max(r.headers.took.value, r.trip)*3/4 + r.busy() }

// givingUp scores the slots that have missed the timeout of an epoch. A node that is down costs no wait, so it returns with a clean record.
func (r *Replica) givingUp(epoch uint64) {
	excused := r.silent.Union(r.shunned())
	for id, s := range r.log.Slots(epoch) {
		if !s.Readied && (s.Seen || !excused.Has(bft.ID(id))) {
			r.wasLate(bft.ID(id), lateSlot)
		}
	}
}

// echoed scores a slot that this node echoes after the others, though before the timeout. Twice the delay holds up twice as many
// blocks for twice as long, so the score grows with its square. That spares a node whose large batches take a little longer now and then.
func (r *Replica) echoed(now time.Time, id bft.ID, epoch uint64) {
	a := r.headers.of(epoch)
	if a.epoch != epoch {
		return
	}
	if a.echoes++; a.echoes <= r.quorum.Wait() {
		a.echoed = now
	} else if late := min(now.Sub(a.echoed), maxSample); late > 0 {
		whole := max(late, timeoutParts*r.leeway())
		r.wasLate(id, int(lateSlot*late/whole*late/whole))
	}
}

// checkEpochs makes the checks that are due. They need no timer: a slot stays as it is until the next message or timeout.
func (r *Replica) checkEpochs(now time.Time) {
	for l := &r.lateness; len(l.checks) > 0 && !now.Before(l.checks[0].at); l.checks = slices.Delete(l.checks, 0, 1) {
		r.checkEpoch(l.checks[0].epoch)
	}
}

// checkEpoch scores the slots that this node has echoed and that still hold up an epoch, unless they are too many to do without.
func (r *Replica) checkEpoch(epoch uint64) {
	var slow bft.IDSet
	for id, s := range r.log.Slots(epoch) {
		if !s.Decided && s.Echo.Has(r.self) {
			slow.Add(bft.ID(id))
		}
	}
	if slow.Len() > r.quorum.Faulty() {
		return
	}
	for id := range slow.All() {
		if r.laggards().Has(id) {
			r.lateness.spoiled[id]++
			r.wasLate(id, lateSlot)
		} else {
			r.wasLate(id, slowSlot)
		}
	}
}
