package replica

import (
	"slices"
	"time"

	"abad/acs"
	"abad/bft"
	"abad/internal/protocol/decision"
	"abad/ledger"
)

// Ready says what the driver has to do now, in the order of the fields. The next call
// of [Replica.Ready] may overwrite its slices.
type Ready struct {
	// These do not wait for the disk.

	Faults    []bft.Fault
	Fetch     []ledger.Want      // fetch these batches, then call [Replica.Hold]
	Listed    []bft.Hash         // these batches of peers are here, and a header of their author lists them
	Offer     []bft.Hash         // push these small batches of this node, because no header will take them along
	Combine   []ledger.Combine   // answer with [ledger.Certified] or [ledger.BadShares]
	Certified []ledger.Certified // store these once their blocks are stored, then delete the journal of the epochs that they prove
	Opens     time.Time          // the next epoch opens then, if there is anything for it; zero: as soon as there is

	Decided  []decision.Decided // answer with [decision.Signed]
	Prove    []decision.Combine // answer with [decision.Certified] or [decision.BadShares]
	Outcomes []decision.Result  // store these, then delete the journal of their names

	// If Sync is set, the following data must be made durable now: Past first, then Blocks
	// and Journal in the order of [Block].After, then Votes, and every batch given to
	// [Replica.Hold]. A crash may leave any beginning of these. Before they are durable, the node must not send anything below, neither messages nor receipts to
	// clients.
	Sync    bool
	Past    *Past // nil if it has not changed
	Blocks  []Block
	Journal []Record
	Votes   []decision.Entry

	// Then send these. Batches come before the messages, because headers among these
	// may list them.
	Batches   []Framed
	Messages  []bft.Envelope[ledger.Msg]
	Decisions []bft.Envelope[decision.Msg]
	// Every frame has this node's position. Announce says that no message has taken the
	// last blocks along in time, so the position needs a frame of its own.
	Announce bool

	// Then sign these blocks, which are durable by now. Answer with [ledger.Signed].
	Sign []Sign

	// Call Ready again at this time at the latest, even if nothing happens. Zero:
	// nothing waits.
	Wake time.Time
}

// Block is a new block.
type Block struct {
	ledger.Committed
	Took  time.Duration // time since this node opened the epoch; 0: it has not
	Began time.Time     // when it did; zero: it has not
	Slots []acs.Slot    // of the epoch; nil if the block came from peers
	// After is the number of journal entries that must be on disk before the block. This
	// node's own votes may have decided it. If a crash left the block without them, the
	// node could vote differently, and the others could decide on another block. The other
	// entries come after the block, because a replay needs it for them.
	After int
}

// Framed is a small batch of this node, and the epoch whose header will most likely
// list it.
type Framed struct {
	Epoch uint64
	Data  []byte
}

// Record is an entry in the journal of an epoch.
type Record struct {
	Epoch uint64
	Entry ledger.Entry
}

// Sign is a block to sign.
type Sign struct {
	Epoch uint64
	Hash  bft.Hash
}

// synced has everything that waits for the next sync.
type synced struct {
	past    *Past
	blocks  []Block
	journal []Record
	votes   []decision.Entry
	batches int // number of batches

	framed    []Framed
	messages  []bft.Envelope[ledger.Msg]
	decisions []bft.Envelope[decision.Msg]
	due       time.Time // when the next sync is due; zero: there is no need for one
	announce  time.Time // when the position is due; zero: the peers have it
}

const (
	// lull is how long a message can wait for others if no node needs it soon. A frame
	// costs the sender and the receiver about the same whatever it contains, and a
	// third of all frames would have only such messages. Messages that a node does need soon
	// gain nothing by a wait, not even of a millisecond.
	lull = 10 * time.Millisecond
	// maxUnsynced limits the journal entries and batches that wait for a sync.
	maxUnsynced = 1024
	// silentSync is how long a batch of a peer waits for a sync, or longer where epochs are slow: the sync would send votes
	// that wait for others. Usually this node has something to say before that. But one that is silent would never store
	// the batch, and wait for it while it catches up.
	silentSync = 100 * time.Millisecond
)

// say queues a message that can wait this long for others.
func (r *Replica) say(now time.Time, e bft.Envelope[ledger.Msg], wait time.Duration) {
	r.synced.messages = append(r.synced.messages, e)
	r.syncWithin(now, wait)
}

// syncWithin makes the next sync happen within this time.
func (r *Replica) syncWithin(now time.Time, wait time.Duration) {
	if due := now.Add(wait); r.synced.due.IsZero() || due.Before(r.synced.due) {
		r.synced.due = due
	}
}

// forget drops the votes and messages about a decision, because its certificate proves
// it.
func (s *synced) forget(name string) {
	s.votes = slices.DeleteFunc(s.votes, func(e decision.Entry) bool { return e.Name == name })
	s.decisions = slices.DeleteFunc(s.decisions, func(e bft.Envelope[decision.Msg]) bool { return e.Msg.Name == name })
}

// take returns a list, and reuses the one that it returned before for new elements.
func take[T any](list, given *[]T) []T {
	clear(*given)
	*list, *given = (*given)[:0], *list
	return *given
}

// Ready returns what the driver has to do now. It also ends the waits that are over.
//
// Votes need no sync until the node sends something that depends on them. So if no
// message is due, the journal waits. New blocks are synced at once, because clients
// wait for them.
func (r *Replica) Ready(now time.Time) Ready {
	r.expire(now)
	s, given, out := &r.synced, &r.given, r.ready
	r.ready = Ready{}
	out.Opens = r.opens()
	due := !s.due.IsZero() && !now.Before(s.due)
	if due || len(s.blocks) > 0 || len(s.journal)+len(s.votes)+s.batches >= maxUnsynced {
		out.Sync, s.batches = true, 0
		out.Past, s.past = s.past, nil
		out.Blocks = take(&s.blocks, &given.blocks)
		out.Journal = take(&s.journal, &given.journal)
		out.Votes = take(&s.votes, &given.votes)
	}
	if due {
		s.due = time.Time{}
		if len(s.messages) > 0 { // the header that lists the batches is among these, or follows soon
			out.Batches = take(&s.framed, &given.framed)
		}
		out.Messages = take(&s.messages, &given.messages)
		out.Decisions = take(&s.decisions, &given.decisions)
	}
	if len(out.Messages)+len(out.Decisions) > 0 {
		s.announce = time.Time{}
	}
	out.Announce = over(&s.announce, now)
	out.Wake = r.nextWake(now)
	return out
}

// expire ends the waits that are over.
func (r *Replica) expire(now time.Time) {
	r.checkEpochs(now)
	r.releaseDue(now)
	if enough := r.headers.of(r.log.Height() + 1).enough; r.pacer.took.count == 0 && !enough.IsZero() {
		r.pacer.first, r.pacer.trip = min(now.Sub(enough), maxSample), r.trip
	}
	if !now.Before(r.resting()) {
		if over(&r.pacer.follow, now) {
			r.beforeOpening(now, false)
			_ = r.Input(now, ledger.MayOpen{Follow: true})
		}
		if over(&r.pacer.next, now) {
			r.beforeOpening(now, true)
			_ = r.Input(now, ledger.MayOpen{Eager: r.eager(now)})
		}
	}
	for _, epoch := range r.timeouts.over(now, r.undecided) {
		r.timedOut(now, epoch)
	}
	for _, e := range r.stragglers.due(now, r.everywhere) {
		r.say(now, e, lull)
	}
	r.signNeeded(now)
}

// opens returns the end of the rest; zero if it is over.
func (r *Replica) opens() time.Time { return r.notResting(r.pacer.next) }

// notResting returns when a wait that ends at a time is over; zero if it is over already.
func (r *Replica) notResting(end time.Time) time.Time {
	if until := r.resting(); !end.IsZero() && until.After(end) {
		return until
	}
	return end
}

// nextWake returns the end of the next wait; zero if there is none.
func (r *Replica) nextWake(now time.Time) (at time.Time) {
	rest := r.pacer.next
	if !r.pacer.follow.IsZero() {
		rest = r.pacer.follow
	}
	for _, t := range []time.Time{r.notResting(rest), r.synced.due, r.synced.announce, r.signing.tailAt, r.signBy(), r.timeouts.next(now), r.stallsAt(), r.stragglers.next()} {
		if !t.IsZero() && (at.IsZero() || t.Before(at)) {
			at = t
		}
	}
	return at
}
