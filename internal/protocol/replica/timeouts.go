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
type timeouts struct{ due []timeout }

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
		r.lateness.checks = append(r.lateness.checks, check{epoch, now.Add(r.leeway())})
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
