package replica

import (
	"slices"
	"time"

	"abad/acs"
	"abad/bft"
	"abad/ledger"
	"abad/rbc"
)

const (
	// timeoutParts says how long a block waits for late slots after enough others are
	// settled (see [ledger.StartTimeout]): this many times as long as those took, now
	// or usually.
	//
	// With a factor of 1, a batch of 1 MiB sometimes loses its slot because processors
	// are busy. If only some nodes vote it out, about one slot in thirty needs a coin.
	timeoutParts = 3
	// maxTimeout limits that wait, unless processors keep epochs waiting for longer.
	maxTimeout = 200 * time.Millisecond
)

// timeouts has the timeouts of the epochs that wait for late slots.
type timeouts struct {
	due      []timeout
	lateness lateness
}

type timeout struct {
	epoch uint64
	dead  time.Time // for slots without a header, because the proposer is probably down
	late  time.Time // for all slots
}

// begin starts the timeout of an epoch. took is how long enough slots took in this
// epoch, or usually if that is longer: a node that was late to open the epoch has
// hardly waited. f nodes cannot lengthen it. headers is how long to wait for headers, and busy how
// long processors keep epochs waiting.
func (t *timeouts) begin(epoch uint64, headers, took, busy time.Duration, now time.Time) {
	wait := min(timeoutParts*took, max(maxTimeout, busy))
	t.due = append(t.due, timeout{epoch, now.Add(min(headers, wait)), now.Add(wait)})
}

// done removes an epoch that no longer waits for anything.
func (t *timeouts) done(epoch uint64) {
	t.due = slices.DeleteFunc(t.due, func(d timeout) bool { return d.epoch == epoch })
}

// over removes and returns the epochs whose timeout is over. undecided returns the nodes
// whose slots an epoch waits for, see [Replica.undecided]. An epoch that waits for none
// needs no timeout.
func (t *timeouts) over(now time.Time, undecided func(epoch uint64) (missing, seen bft.IDSet)) (list []uint64) {
	t.due = slices.DeleteFunc(t.due, func(d timeout) bool {
		if now.Before(d.dead) {
			return false
		}
		missing, seen := undecided(d.epoch)
		if seen.Len() > 0 && now.Before(d.late) {
			return false
		}
		if missing.Len()+seen.Len() > 0 {
			list = append(list, d.epoch)
		}
		return true
	})
	return list
}

// next returns the end of the next timeout; zero if there is none.
func (t *timeouts) next(now time.Time) (at time.Time) {
	for _, d := range t.due {
		end := d.dead
		if !now.Before(end) {
			end = d.late
		}
		if at.IsZero() || end.Before(at) {
			at = end
		}
	}
	return at
}

// undecided returns the nodes whose slots an epoch waits for: those whose header is missing or can no
// longer get an Echo quorum, and the others. A laggard's header counts as missing until this node has echoed it. From
// then on, to vote it out takes longer than to wait.
func (r *Replica) undecided(epoch uint64) (missing, seen bft.IDSet) {
	laggards := r.laggards()
	for id, s := range r.log.Slots(epoch) {
		switch {
		case s.Decided, s.Readied:
		case s.Seen && !r.hopeless(s) && (s.Echo.Has(r.self) || !laggards.Has(bft.ID(id))):
			seen.Add(bft.ID(id))
		default:
			missing.Add(bft.ID(id))
		}
	}
	return missing, seen
}

// GivesUpOn reports whether votes have an ECHO of nothing for a slot.
func GivesUpOn(votes ledger.Set, slot bft.ID) bool {
	return slices.ContainsFunc(votes.ACS, func(m acs.Msg) bool { return m.Slot == slot && m.RBC.Kind == rbc.Nothing })
}

func (r *Replica) hopeless(s acs.Slot) bool { return r.quorum.All()-s.GivenUp.Len() < r.quorum.Echo() }

// startTimeout starts the timeout of an epoch. If only silent nodes, laggards and hopeless slots are missing, it ends at
// once.
func (r *Replica) startTimeout(now time.Time, epoch uint64, took time.Duration) {
	var wait time.Duration
	absent := r.silent.Union(r.laggards())
	for id, s := range r.log.Slots(epoch) {
		if !s.Decided && !s.Readied && !s.Seen && !r.hopeless(s) && !absent.Has(bft.ID(id)) {
			wait = r.lastHeaders()
		}
	}
	if epoch > r.log.Height() {
		r.timeouts.lateness.checks = append(r.timeouts.lateness.checks, check{epoch, now.Add(r.leeway())})
	}
	r.timeouts.begin(epoch, wait, took, r.busy(), now)
}

// timedOut rejects the slots that an epoch still waits for.
func (r *Replica) timedOut(now time.Time, epoch uint64) {
	missing, _ := r.undecided(epoch)
	r.givingUp(epoch)
	r.silent = r.silent.Union(missing)
	r.silent.Remove(r.self) // which no message would end
	_ = r.Input(now, ledger.TimedOut{Epoch: epoch})
	r.release(now, func(h shunnedHeader) bool { return h.epoch == epoch })
}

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
//
// A laggard can still spoil an epoch, with a header that is echoed at the last moment or by too few nodes. Its slot then takes up to twice as long as
// a dead node's. If it keeps doing so, it is shunned: the log sees its headers only when it has given up on them, or needs them. To the
// protocol, that is a slow link.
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

// shunnedHeader is a header that the log has not seen yet.
type shunnedHeader struct {
	epoch uint64
	val   acs.Msg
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
	l := &r.timeouts.lateness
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
		r.timeouts.lateness.scores[id] += score
		r.timeouts.lateness.rank(r.quorum)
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

// nextCheck returns the time of the next check; zero if there is none.
func (l *lateness) nextCheck() time.Time {
	if len(l.checks) == 0 {
		return time.Time{}
	}
	return l.checks[0].at
}

// checkEpochs makes the checks that are due.
func (r *Replica) checkEpochs(now time.Time) {
	for l := &r.timeouts.lateness; len(l.checks) > 0 && !now.Before(l.checks[0].at); l.checks = slices.Delete(l.checks, 0, 1) {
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
			r.timeouts.lateness.spoiled[id]++
			r.wasLate(id, lateSlot)
		} else {
			r.wasLate(id, slowSlot)
		}
	}
}

// shunned returns the laggards whose headers are set aside. There are none if too few other nodes answer.
func (r *Replica) shunned() (ids bft.IDSet) {
	for id := range r.laggards().All() {
		if r.timeouts.lateness.spoiled[id] >= maxSpoiled {
			ids.Add(id)
		}
	}
	if !r.timeouts.lateness.shuns || ids.Union(r.silent).Len() > r.quorum.Faulty() {
		return bft.IDSet{}
	}
	return ids
}

// setAside takes the header out of what a peer says, if the peer is shunned. It reports whether that header was news.
func (r *Replica) setAside(now time.Time, from bft.ID, set *ledger.Set) (news bool) {
	l, height := &r.timeouts.lateness, r.log.Height()
	first := slices.IndexFunc(set.ACS, headerOf(from))
	if first < 0 || set.Epoch <= height || set.Epoch > height+r.window || !r.shunned().Has(from) {
		return false
	}
	if slots := r.log.Slots(set.Epoch); slots != nil && !r.canShun(from, slots[from]) {
		return false
	}
	if len(l.aside) == 0 {
		l.moved = now
	}
	news = !slices.ContainsFunc(l.aside, func(h shunnedHeader) bool { return h.epoch == set.Epoch && h.val.Slot == from })
	if news {
		l.aside = append(l.aside, shunnedHeader{set.Epoch, set.ACS[first]})
	}
	set.ACS = slices.DeleteFunc(set.ACS, headerOf(from))
	return news
}

func headerOf(id bft.ID) func(acs.Msg) bool {
	return func(m acs.Msg) bool { return m.RBC.Kind == rbc.Val && m.Slot == id }
}

// canShun reports whether it still helps to keep a header from the log. Once f+1 nodes vouch for it, too few are left to skip its slot.
func (r *Replica) canShun(proposer bft.ID, s acs.Slot) bool {
	s.Echo.Add(proposer)
	return !s.Seen && !s.GivenUp.Has(r.self) && s.Echo.Len() < r.quorum.Amplify()
}

// followEchoes releases the headers of an epoch that other nodes do not shun.
func (r *Replica) followEchoes(now time.Time, epoch uint64) {
	if !slices.ContainsFunc(r.timeouts.lateness.aside, func(h shunnedHeader) bool { return h.epoch == epoch }) {
		return
	}
	if slots := r.log.Slots(epoch); slots != nil {
		r.release(now, func(h shunnedHeader) bool { return h.epoch == epoch && !r.canShun(h.val.Slot, slots[h.val.Slot]) })
	}
}

// stallsAt returns when the next block is overdue, and may need the headers that are set aside; zero if there are none.
func (r *Replica) stallsAt() time.Time {
	if len(r.timeouts.lateness.aside) == 0 {
		return time.Time{}
	}
	since := r.timeouts.lateness.moved
	if opened := r.opened[r.log.Height()+1]; opened.After(since) {
		since = opened
	}
	return since.Add(2 * r.pacer.took.value)
}

// releaseDue releases the headers that must not stay aside any longer. If an open epoch has stalled without them, their proposers are pardoned.
func (r *Replica) releaseDue(now time.Time) {
	if len(r.timeouts.lateness.aside) == 0 {
		return
	}
	stalled, shunned := !now.Before(r.stallsAt()), r.shunned()
	if stalled && len(r.opened) > 0 {
		clear(r.timeouts.lateness.spoiled)
	}
	r.release(now, func(h shunnedHeader) bool { return stalled || h.epoch <= r.log.Height() || !shunned.Has(h.val.Slot) })
}

// release gives the log those of the headers set aside that are due.
func (r *Replica) release(now time.Time, due func(shunnedHeader) bool) {
	l := &r.timeouts.lateness
	for i := slices.IndexFunc(l.aside, due); i >= 0; i = slices.IndexFunc(l.aside, due) {
		h := l.aside[i]
		l.aside = slices.Delete(l.aside, i, i+1)
		r.absorb(now, r.log.HandleSet(h.val.Slot, ledger.Set{Epoch: h.epoch, ACS: acs.Set{h.val}}))
	}
}

// headerEpochs is the number of epochs whose headers are counted. It is more than can
// be open.
const headerEpochs = 64

// headers measures how long it takes until the headers of enough nodes have arrived.
// Votes are held back for a multiple of that time. This does not lengthen it, because
// no vote comes before a header. f nodes cannot lengthen it either, because the others
// are enough.
type headers struct {
	took   median // from the time at which this node opened the epoch
	epochs [headerEpochs]arrivals
}

// arrivals has the headers of one epoch.
type arrivals struct {
	epoch  uint64
	opened time.Time // when this node opened the epoch; zero: not yet
	from   bft.IDSet // the other nodes whose header has arrived

	enough time.Time     // when this node had opened the epoch and had enough headers
	late   time.Duration // from then until the last header

	echoes int       // how many headers this node has echoed
	echoed time.Time // when these were enough
}

// of returns the arrivals of an epoch, or of a later one that has replaced it.
func (h *headers) of(epoch uint64) *arrivals {
	a := &h.epochs[epoch%headerEpochs]
	if a.epoch < epoch {
		*a = arrivals{epoch: epoch}
	}
	return a
}

// opened records that this node has opened an epoch. If enough headers have arrived
// before, the node has waited for none.
func (h *headers) opened(q bft.Quorum, epoch uint64, now time.Time) {
	a := h.of(epoch)
	if a.epoch != epoch {
		return
	}
	if a.opened = now; a.from.Len()+1 >= q.Wait() {
		a.enough = now
		h.took.add(now, 0)
	}
}

// heard records that a peer's header has arrived. That of a straggler, which is returning or a laggard, says nothing of how late headers usually are.
func (h *headers) heard(q bft.Quorum, from bft.ID, epoch uint64, now time.Time, straggler bool) {
	a := h.of(epoch)
	if a.epoch != epoch || !a.from.Add(from) {
		return
	}
	switch {
	case a.opened.IsZero():
	case !a.enough.IsZero() && straggler:
	case !a.enough.IsZero():
		a.late = now.Sub(a.enough)
	case a.from.Len()+1 == q.Wait():
		a.enough = now
		h.took.add(now, now.Sub(a.opened))
	}
}

// late returns how long after enough headers the last one came, in the epoch where that
// took longest. Faulty nodes can lengthen it until they are laggards.
func (h *headers) late() (longest time.Duration) {
	for i := range h.epochs {
		longest = max(longest, h.epochs[i].late)
	}
	return longest
}
