package mempool

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/node/head"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/outcome"
	"abad/ledger"
	"abad/seal"
	"abad/topic"
)

// batcher collects the values of this node's clients into batches. A batch is packed when it is
// full, or when the driver is about to open an epoch. If no epoch was opened recently, it is packed
// at once. So an idle node adds no delay, and a busy node fills its batches.
type batcher struct {
	limits Limits
	load   *sealedLoad
	budget *budget
	self   account       // in load
	wake   chan struct{} // capacity 1: there may be a batch to pack

	expiry    atomic.Pointer[expiry]
	lastBlock atomic.Pointer[time.Time] // when this process has got one
	waiting   atomic.Int64              // how many values queued counts
	leftOut   atomic.Bool               // the latest blocks lack a header of this node

	mu      sync.Mutex
	open    *ownBatch   // takes new values; may be nil
	full    []*ownBatch // to be packed, oldest first
	packing []*ownBatch // packed but not launched yet
	packed  map[bft.Hash]*ownBatch
	held    []heldBatch   // not counted in queued: a restart could leave no room for a day
	queued  int64         // bytes in open, full, packing and packed
	opens   time.Time     // see epochOpens
	packBy  time.Time     // the open batch is packed then at the latest, unless an epoch is opened before
	maxWait time.Duration // the longest that a value waits for an epoch
	share   share
	uplink  uplink
	stopped bool

	submissions map[Outcome]uint64
}

// ownBatch is a batch of this node's clients, and what their tickets need.
type ownBatch struct {
	builder   *batch.Builder
	data      []byte      // set when the batch is packed
	submitted []time.Time // when each value was submitted
	since     time.Time   // when the first value came
	result    *batchResult
	sealed    int    // values
	skippedBy uint64 // the first block for which its values were too early; 0: none

	stamped   bool // it was stored before it was packed, so its bytes are final
	urgent    bool // it has a record or a proposal of this node
	express   bool // it has a value that overtakes the others on full links
	clients   bool // it has a client's value
	lookalike bool // it has a client's value that looks like a record

	reofferAfter time.Duration // see overdue
	given        bft.IDSet     // peers that got the batch over their current links
	leftOut      bool          // see onlyFramed
	pushes       *pushes       // set at its launch; apart, so that queued pushes do not keep the data in memory
	largest      int64         // of its values, in bytes
}

func (b *ownBatch) add(v batch.Value, came time.Time) {
	b.builder.Add(v)
	b.submitted, b.largest = append(b.submitted, came), max(b.largest, sizeInBatch(v))
	if seal.Is(v.Payload) {
		b.sealed++
	}
}

// accepted reports whether a client may have a 202 for one of the values. In the queue, that is so only for a retry.
func (b *ownBatch) accepted() bool { return b.result.anyPromised.Load() }

func (b *ownBatch) fail(err error) {
	b.result.err = err
	close(b.result.known)
}

func newBatcher(l Limits, load *sealedLoad, self bft.ID) *batcher {
	b := &batcher{limits: l, load: load, budget: new(budget), self: account{id: self}, wake: make(chan struct{}, 1), packed: map[bft.Hash]*ownBatch{}, submissions: map[Outcome]uint64{}}
	for o := range outcomes {
		b.submissions[o] = 0
	}
	return b
}

// enqueue adds the first value to the open batch, and as many of the others as fit. It copies the
// payloads. An error is about the first value.
func (b *batcher) enqueue(came time.Time, vs ...batch.Value) (*Ticket, error) {
	return b.submit(came, vs, false)
}

// enqueueRecord adds a record or a proposal of this node. A forged one ends the reading of its batch (see package
// outcome), so it never follows one of a client.
func (b *batcher) enqueueRecord(came time.Time, v batch.Value) (*Ticket, error) {
	return b.submit(came, []batch.Value{v}, true)
}

func (b *batcher) submit(came time.Time, vs []batch.Value, record bool) (*Ticket, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	t, err := b.add(came, vs, record)
	if err == nil {
		b.submissions[OutcomeAccepted] += uint64(t.count)
		return t, nil
	}
	if errors.Is(err, ErrLinksFull) { // the value waits, and comes again
		return nil, err
	}
	for o, why := range outcomes {
		if errors.Is(err, why) {
			b.submissions[o]++
		}
	}
	return nil, err
}

func (b *batcher) add(came time.Time, vs []batch.Value, record bool) (*Ticket, error) {
	allowance, spent := b.budget.allowance(), int64(0)
	err := b.check(vs[0], allowance)
	express := errors.Is(err, ErrLinksFull) && b.uplink.overtakes(time.Now(), sizeInBatch(vs[0]), b.ownBytes().unsent)
	if err != nil && !express {
		return nil, err
	}
	if b.open != nil && (!b.fits(vs[0]) || b.rides(record, 1) || record && b.open.lookalike) {
		b.full, b.open = append(b.full, b.open), nil
	}
	if b.open == nil {
		b.open = newOwnBatch()
		b.queued += int64(b.open.builder.Size())
		spent += int64(b.open.builder.Size()) + batchOverhead
		pace.Wake(b.wake) // further values change nothing for next
	}
	b.open.express = b.open.express || express
	t := &Ticket{wake: b.wake, submitted: came, result: b.open.result, first: len(b.open.submitted)}
	for i, v := range vs {
		if i > 0 && (b.check(v, allowance-spent) != nil || !b.fits(v) || b.rides(record, i+1)) {
			break
		}
		b.open.add(v, came)
		b.open.urgent, b.open.clients = b.open.urgent || record, b.open.clients || !record
		b.open.lookalike = b.open.lookalike || !record && outcome.May(v.Payload)
		b.queued += sizeInBatch(v)
		spent += sizeInBatch(v) + topic.Cost(v.Payload)
		if seal.Is(v.Payload) {
			b.load.add(b.self, 1)
		}
		t.count++
	}
	b.waiting.Add(int64(t.count))
	b.budget.spend(spent)
	return t, nil
}

// requeue takes a batch of values that are tried again. They were admitted before, so no limit applies.
func (b *batcher) requeue(own *ownBatch) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.stopped {
		own.fail(head.ErrStopped)
		return
	}
	b.full = append(b.full, own)
	b.queued += int64(own.builder.Size())
	b.waiting.Add(int64(len(own.submitted)))
	b.load.add(b.self, own.sealed)
	pace.Wake(b.wake)
}

// sizeInBatch is how much a value adds to a batch.
func sizeInBatch(v batch.Value) int64 { return int64(len(v.Payload) + batch.Overhead) }

// check returns why a value cannot be taken, or cannot be taken now. allowance is what is left of the budget.
func (b *batcher) check(v batch.Value, allowance int64) error {
	switch {
	case len(v.Payload) == 0:
		return ErrEmpty
	case len(v.Payload) > b.limits.MaxValue && !outcome.Is(v.Payload): // a small limit must not stop votes
		return fmt.Errorf("%w: %d bytes, and the limit is %d", ErrTooLarge, len(v.Payload), b.limits.MaxValue)
	case b.stopped:
		return head.ErrStopped
	case b.expiry.Load().has(v.ID.Birth()):
		return b.expiry.Load().explain(v.ID.Birth())
	case allowance <= 0 && !outcome.Is(v.Payload) && !agree.Is(v.Payload): // clients must not stop votes
		return ErrBudget
	case b.queued+sizeInBatch(v) > b.limit(), seal.Is(v.Payload) && b.load.of(b.self) >= OwnSealed:
		return ErrBusy
	case !outcome.Is(v.Payload) && !agree.Is(v.Payload) && !b.linksHaveRoom():
		return ErrLinksFull
	}
	return nil
}

// fits reports whether the open batch has room for a value.
func (b *batcher) fits(v batch.Value) bool {
	target := min(int64(b.limits.BatchTarget), b.uplink.batchSize(time.Now()))
	return int64(b.open.builder.Size())+sizeInBatch(v) <= target && len(b.open.submitted) < b.expiry.Load().mostInBatch() &&
		(b.open.sealed < MaxSealed || !seal.Is(v.Payload))
}

// limit is how many bytes of own values may wait. It is half of what peers hold for us, so they
// never stop reading.
func (b *batcher) limit() int64 { return b.limits.Backlog / 2 }

func newOwnBatch() *ownBatch {
	return &ownBatch{builder: batch.NewBuilder(randomSalt()), since: time.Now(), result: newBatchResult()}
}

func randomSalt() (salt [16]byte) {
	rand.Read(salt[:]) // never fails
	return salt
}

// next waits until there is a batch to pack, and returns it packed.
func (b *batcher) next(ctx context.Context) (*ownBatch, error) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		own, wait := b.take()
		if own != nil {
			return own, nil
		}
		timer.Reset(wait)
		select {
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		case <-b.wake:
		case <-timer.C:
		}
	}
}

// take returns a packed batch, or how long to wait until there may be one.
func (b *batcher) take() (*ownBatch, time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	var own *ownBatch
	switch {
	case len(b.full) > 0:
		i := b.nextFull()
		if wait := b.share.wait(b.expiry.Load(), b.full[i]); wait > 0 {
			return nil, wait
		}
		own = b.full[i]
		b.full = slices.Delete(b.full, i, i+1)
	case b.open == nil:
		return nil, time.Hour
	default:
		// Each new epoch moves packBy, but a value must not wait for ever.
		due := b.open.since.Add(b.maxWait)
		if b.packBy.Before(due) {
			due = b.packBy
		}
		if stalled := b.stalledUntil(); stalled.After(due) {
			due = stalled
		}
		if wait := max(time.Until(due), b.share.wait(b.expiry.Load(), b.open)); wait > 0 {
			return nil, wait
		}
		own, b.open = b.open, nil
		b.packBy = time.Now().Add(b.maxWait / 2) // when no epoch can be opened, this prevents many small batches
	}
	b.pack(own)
	return own, 0
}

// nextFull returns which of the full batches goes next. Accepted values go before the others: their 202 did not count the
// values that came later, and behind these their ids could expire.
func (b *batcher) nextFull() int {
	urgent := func(own *ownBatch) bool { return own.urgent }
	for _, goesFirst := range []func(*ownBatch) bool{urgent, (*ownBatch).hasRoom, (*ownBatch).accepted} {
		if i := slices.IndexFunc(b.full, goesFirst); i >= 0 {
			return i
		}
	}
	return 0
}

const (
	// stalledBatches is how many batches in flight show that no block takes them: more than epochs can be open.
	stalledBatches = ledger.DefaultEpochs + 8
	// stalledParts is the part of such an outage for which the next batch stays open. So an hour adds 50 batches. Peers
	// need all of them before they vote for the next header, and would request thousands for minutes.
	stalledParts = 4
	// maxStoredWait limits that time if a client waits until its value is on disk.
	maxStoredWait = time.Second
)

// stalledUntil returns until when the open batch stays open because earlier ones get into no block; zero if they do.
func (b *batcher) stalledUntil() time.Time {
	if len(b.packed) < stalledBatches {
		return time.Time{}
	}
	wait := b.open.since.Sub(b.oldest()) / stalledParts
	if b.open.result.awaited.Load() {
		wait = min(wait, maxStoredWait)
	}
	return b.open.since.Add(wait)
}

// takeOpen packs the open batch. It returns nil if there is none, or it has to wait for this node's [share] or for accepted values.
func (b *batcher) takeOpen() *ownBatch {
	b.mu.Lock()
	defer b.mu.Unlock()
	own := b.open
	waits := func(own *ownBatch) bool { return b.share.wait(b.expiry.Load(), own) > 0 }
	goesFirst := func(queued *ownBatch) bool { return queued.accepted() || waits(queued) }
	if own == nil || waits(own) || !own.urgent && slices.ContainsFunc(b.full, goesFirst) {
		return nil
	}
	b.open = nil
	b.pack(own)
	return own
}

func (b *batcher) pack(own *ownBatch) {
	own.data, own.builder = own.builder.Bytes(), nil
	b.share.packed(b.expiry.Load(), own, b.acceptedInFlight)
	b.packing = append(b.packing, own)
}

// launched records that a batch is on its way to disk and peers.
func (b *batcher) launched(d bft.Hash, own *ownBatch) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.packing, own.pushes = slices.DeleteFunc(b.packing, func(s *ownBatch) bool { return s == own }), new(pushes)
	if b.stopped {
		own.fail(head.ErrStopped)
		return
	}
	if own.reofferAfter = reofferAfter; len(own.data) <= MaxSmall {
		own.reofferAfter = reofferSmallAfter
	}
	b.packed[d] = own
}

// landed removes an own batch that a block has taken. It reports false if the batch is not ours.
func (b *batcher) landed(d bft.Hash, height uint64) (*ownBatch, bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	own, ours := b.packed[d]
	if !ours {
		return nil, false
	}
	delete(b.packed, d)
	own.pushes.release()
	b.queued -= int64(len(own.data))
	b.waiting.Add(-int64(len(own.submitted)))
	b.load.place(b.self, own.sealed, height)
	b.share.flying -= len(own.submitted)
	if len(b.packed) == stalledBatches-1 || b.waiting.Load()+int64(len(own.submitted)) > int64(b.expiry.Load().most()) {
		pace.Wake(b.wake)
	}
	return own, true
}

// oldestInFlight returns the time of the oldest batch that was launched and is in no block yet.
func (b *batcher) oldestInFlight() (since time.Time, some bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.oldest(), len(b.packed) > 0
}

func (b *batcher) oldest() (since time.Time) {
	for _, own := range b.packed {
		if since.IsZero() || own.since.Before(since) {
			since = own.since
		}
	}
	return since
}

// overdue returns the batches that should be offered again. It returns each of them again after
// twice the time.
func (b *batcher) overdue(now time.Time) (list []bft.Hash) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for d, own := range b.packed {
		patience := own.reofferAfter
		if len(own.data) <= MaxSmall {
			patience = max(patience, 2*b.maxWait) // where epochs are slow, its frame may be, too
		}
		if age := now.Sub(own.since); age > patience {
			list, own.reofferAfter = append(list, d), 2*age
		}
	}
	return b.oldestFirst(list)
}

// oldestFirst sorts batches in flight. Peers list orphans in order of arrival, and the oldest are the first to expire.
func (b *batcher) oldestFirst(list []bft.Hash) []bft.Hash {
	slices.SortFunc(list, func(x, y bft.Hash) int { return b.packed[x].since.Compare(b.packed[y].since) })
	return list
}

// launchedAs returns an own batch that was launched and is in no block yet, or nil.
func (b *batcher) launchedAs(d bft.Hash) *ownBatch {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.packed[d]
}

// inFlight returns the bytes of such a batch.
func (b *batcher) inFlight(d bft.Hash) ([]byte, bool) {
	if own := b.launchedAs(d); own != nil {
		return own.data, true
	}
	return nil, false
}

// markGiven records that a peer gets a batch. It reports false if the peer has got it before.
func (b *batcher) markGiven(d bft.Hash, id bft.ID) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	own, some := b.packed[d]
	return !some || own.given.Add(id)
}

// onlyFramed returns the batches that were only sent in frames, and each of them once.
func (b *batcher) onlyFramed() (list []bft.Hash) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for d, own := range b.packed {
		if len(own.data) <= MaxSmall && own.given.Len() == 0 && !own.leftOut {
			list, own.leftOut = append(list, d), true
		}
	}
	return b.oldestFirst(list)
}

// resetGiven returns the batches in flight, oldest first. Nobody knows which of them this peer got,
// because its link was lost. The link repeats only those that went with a header.
func (b *batcher) resetGiven(id bft.ID) (list []bft.Hash) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for d, own := range b.packed {
		own.given.Remove(id)
		list = append(list, d)
	}
	return b.oldestFirst(list)
}

// epochOpens records when the next epoch opens if there is a batch for it; zero: at once. Usually rest
// lies between two epochs. If no epoch is opened, because this node is behind, values wait for twice
// that time at most.
func (b *batcher) epochOpens(at time.Time, rest time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if at.Equal(b.opens) {
		return
	}
	now := time.Now()
	b.opens, b.maxWait, b.packBy = at, 2*rest, now
	if !at.IsZero() {
		b.maxWait = max(b.maxWait, at.Sub(now))
		b.packBy = now.Add(b.maxWait)
	}
	if b.open != nil {
		pace.Wake(b.wake)
	}
}

// queuedBytes is how many bytes of own values are in no block.
func (b *batcher) queuedBytes() int64 {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.queued
}

// stop fails all waiting values.
func (b *batcher) stop() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.stopped = true
	if b.open != nil {
		b.full = append(b.full, b.open)
	}
	for _, own := range b.full {
		own.fail(head.ErrStopped)
	}
	for _, own := range b.packed {
		own.fail(head.ErrStopped)
	}
	for _, h := range b.held {
		h.timer.Stop()
		h.fail(head.ErrStopped)
	}
	b.open, b.full, b.held, b.packed = nil, nil, nil, map[bft.Hash]*ownBatch{}
}
