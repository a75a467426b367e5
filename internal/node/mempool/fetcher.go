package mempool

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/ledger"
	"abad/net"
)

// All waits of the fetcher only save bytes. They are multiples of its grace, which follows the time of an epoch.
const (
	// The grace is how long the fetcher waits for the push of a listed batch before it pulls it,
	// because the small header overtakes the batch. It is the usual time of an epoch, or of a round trip, up to pushGrace. If
	// epochs take long, so do pushes. So it is a quarter (pushGraceShare) of their time if that is more, up to maxPushGrace.
	pushGrace      = 50 * time.Millisecond
	pushGraceShare = 4
	maxPushGrace   = 4 * time.Second
	// noGraceFor is how long a proposer gets no grace after a batch had to be requested. Otherwise
	// it could push to all nodes but one, and make every epoch wait for that one.
	noGraceFor = 10 * time.Second
	// pushTimeout is how long a proposer has to deliver a batch by push, if it has begun the push
	// and makes progress. It may be pushing several batches at once. No block needs the batch yet.
	pushTimeout = time.Minute
	// answerGraces is the same for other peers, and for batches that a block needs. It is also how
	// long a batch may wait while its author pushes others. Then it is requested, because it may be
	// lost. That does not deliver it twice (see [batchTracker.offer]).
	answerGraces = 10
	// answerTimeoutHeaders makes that time longer when processors are busy: it is at least
	// this many times as long as the headers of n-f nodes take, up to maxPushGrace.
	answerTimeoutHeaders = 16
	// hedgeGraces is how long a peer has to answer before the next one is asked too, unless a block waits for the batch.
	hedgeGraces = 5
	// pullPause is the longest pause after all peers were asked without success. The first one is a turn.
	pullPause = 250 * time.Millisecond
	// A turn doubles with each peer that has not answered, up to maxHedge times: if all are slow, more
	// requests make them slower.
	maxHedge = 4
	// maxDoublings limits how often the time for an answer doubles.
	maxDoublings = 8
	// pullsPerProposer is how many batches of one proposer are fetched at once. A node that was away lacks one
	// for each open epoch.
	pullsPerProposer = 24
	// optionalPulls is how many of these may be for batches that no block needs. A proposer that
	// does not answer can block only these.
	optionalPulls = pullsPerProposer - 4
	// optionalLargePulls is the same while it sends large batches. More would only wait for each other.
	optionalLargePulls = 4
	// maxWants is how many batches one proposer can make this node look for. The headers of its
	// open epochs cannot list more.
	maxWants = ledger.MaxListed * ledger.DefaultEpochs
)

// fetcher pulls batches that headers list and that are not here. Each proposer has its own queue,
// so listing batches that do not exist delays nobody else.
type fetcher struct {
	self   bft.ID
	puller *puller
	intake *intake
	height func() uint64
	log    *slog.Logger

	overloaded func() bool // this node's links are full

	links interface { // see [net.Transport]
		Trip() time.Duration
		MinRTT(bft.ID) time.Duration
		Answers(bft.ID) bool
	}

	epoch          atomic.Int64 // its usual time in nanoseconds
	headersTimeout atomic.Int64 // nanoseconds, see answerTimeoutHeaders

	ask askFunc // tests replace it

	mu      sync.Mutex
	queues  []wantQueue
	late    bft.IDSet // peers that are asked last, see setLate
	decided uint64    // the newest block that needed a batch
}

// askFunc requests a batch from a peer and takes it in.
type askFunc func(ctx context.Context, peer bft.ID, w want, gotOn func()) error

func newFetcher(nodes int) *fetcher {
	f := &fetcher{queues: make([]wantQueue, nodes), overloaded: func() bool { return false }}
	f.ask = f.askPeer
	for i := range f.queues {
		f.queues[i].wake = make(chan struct{}, pullsPerProposer)
		f.queues[i].crowded = make(chan struct{}, 1)
	}
	return f
}

// blockWaits reports whether a decided block of this height or a later one has waited for batches.
func (f *fetcher) blockWaits(height uint64) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.decided >= height
}

// setLate records whether a peer takes too long to answer.
func (f *fetcher) setLate(peer bft.ID, late bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if late {
		f.late.Add(peer)
	} else {
		f.late.Remove(peer)
	}
}

// run serves the queue of one proposer.
func (f *fetcher) run(ctx context.Context, proposer bft.ID) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	for {
		if f.intake.pullsTooMuch(proposer) {
			f.pauseProposer(proposer)
		}
		w, wait, ok := f.take(proposer)
		if !ok {
			timer.Reset(wait)
			select {
			case <-ctx.Done():
				return
			case <-f.queues[proposer].wake:
			case <-timer.C:
			}
			continue
		}
		f.fetch(ctx, w)
		f.release(w)
	}
}

func (f *fetcher) fetch(ctx context.Context, w want) {
	switch {
	case f.needsNoPull(ctx, w):
	case !w.Decided && !f.intake.budget.admits(account{w.Proposer, true}):
		f.retryLater(w)
	case f.isArriving(w):
		f.requeue(w, f.shortGrace())
	case !f.pull(ctx, w):
		pause := f.pauseProposer(w.Proposer)
		if w.Epoch > f.height() {
			f.requeue(w, pause)
		}
	default:
		f.endGrace(w)
	}
}

// retryLater pauses a proposer that is over its budget. Batches of past epochs are dropped without a pause, so that they
// do not fill its queue.
func (f *fetcher) retryLater(w want) {
	if w.Epoch > f.height() {
		f.requeue(w, f.pauseProposer(w.Proposer))
	}
}

// isArriving reports whether a batch seems to be on its way already. A proposer that has no processor for
// a moment pushes nothing either. To be asked for the same batch would only slow it down, and the block does not
// need that batch yet. So it has as long as for an answer.
func (f *fetcher) isArriving(w want) bool {
	waited := time.Since(w.since)
	if w.Decided {
		return waited < f.timeout() && f.intake.isArriving(w.Digest, f.urgentProgressTimeout)
	}
	sends := f.intake.isSending(w.Proposer, max(f.timeout(), f.progressTimeout(w.Proposer)))
	if waited < f.timeout() {
		return sends || f.intake.isArriving(w.Digest, f.progressTimeout)
	}
	return waited < pushTimeout && sends && f.intake.hasBegun(arrival{w.Digest, w.Proposer})
}

// sendsLarge reports whether a peer has lately sent large batches.
func (f *fetcher) sendsLarge(peer bft.ID) bool { return f.intake.isSending(peer, f.timeout()) }

// needsNoPull reports whether a batch needs no pull. If the batch is in an old block that the ledger
// has forgotten, this node does not vouch for it again. But if a block needs it, it is taken from
// the store. The same goes for a batch that a catch-up has already fetched.
//
// If only a header lists the batch, it is requested even when the epoch is over, but only once. Its
// author will list it again, and with epochs shorter than the grace nobody would ever request a
// batch whose push a crash has prevented.
func (f *fetcher) needsNoPull(ctx context.Context, w want) bool {
	if w.Decided && w.Epoch <= f.height() || !w.Decided && f.intake.isPending(w.Digest) {
		return true
	}
	if !w.Decided && !f.intake.store.IsPending(w.Digest) {
		return f.intake.has(w.Digest)
	}
	data, err := f.intake.store.Batch(w.Digest)
	return err == nil && f.intake.accept(ctx, account{w.Proposer, true}, w.Digest, data, w.Decided) == nil
}

// pull asks the proposer first, then the others, late peers last. While an answer makes progress,
// nobody else is asked, because that would slow it down. pull reports success.
func (f *fetcher) pull(ctx context.Context, w want) bool { return f.pullWith(ctx, w, f.ask) }

func (f *fetcher) pullWith(ctx context.Context, w want, ask askFunc) bool {
	var asked []bft.ID
	var failed bft.IDSet
	hedge := pace.Hedge[bft.ID, pullResult]{
		Pick: func(except []bft.ID, pending int) (bft.ID, bool) {
			if pending > 0 && !failed.Has(asked[len(asked)-1]) {
				f.setLate(asked[len(asked)-1], true)
			}
			peers := slices.DeleteFunc(f.pullOrder(w), func(id bft.ID) bool { return slices.Contains(except, id) })
			if len(peers) == 0 {
				return 0, false
			}
			asked = append(asked, peers[0])
			return peers[0], true
		},
		Turn: func(peer bft.ID, pending int) (turn, longest time.Duration) {
			switch {
			case w.Decided:
				return f.turnOf(peer) << min(pending, maxHedge), f.timeout()
			case peer == w.Proposer && f.links.Answers(peer):
				return f.timeout(), pushTimeout // it may be sending other batches
			}
			return f.progressTimeout(peer) << min(pending, maxHedge), f.timeout()
		},
		Ask: func(ctx context.Context, peer bft.ID, progress func()) pullResult {
			return pullResult{peer, ask(ctx, peer, w, progress)}
		},
	}
	for a := range hedge.Answers(ctx) {
		switch {
		case a.err == nil:
			f.setLate(a.peer, false)
			return true
		case errors.Is(a.err, errSealed), errors.Is(a.err, errOverdrawn): // the others have the same batch
			return false
		case !errors.Is(a.err, net.ErrDown):
			f.log.Debug("pull", "peer", a.peer, "batch", w.Digest.Short(), "err", a.err)
		}
		failed.Add(a.peer)
	}
	return false
}

type pullResult struct {
	peer bft.ID
	err  error
}

// adaptTimeouts sets the timeouts from how long an epoch and the headers of n-f nodes usually take. Open
// epochs do not count, because they may be waiting for the fetcher.
func (f *fetcher) adaptTimeouts(epoch, headers time.Duration) {
	f.epoch.Store(int64(epoch))
	f.headersTimeout.Store(int64(min(headers*answerTimeoutHeaders, maxPushGrace)))
}

// shortGrace is the grace without the share of long epochs. If this node's links are full, those of its peers probably are too. Then
// pushes are slow, and a request would only bring a second copy.
func (f *fetcher) shortGrace() time.Duration {
	if f.overloaded() {
		return slowPush
	}
	return min(max(time.Duration(f.epoch.Load()), f.links.Trip()), pushGrace)
}

func (f *fetcher) grace() time.Duration {
	return max(f.shortGrace(), min(time.Duration(f.epoch.Load())/pushGraceShare, maxPushGrace))
}

// turn is how long a peer may send nothing while the log waits for its answer. No single peer can make it longer.
func (f *fetcher) turn() time.Duration { return max(f.grace(), f.links.Trip()*3/2) }

// turnOf is up to an epoch for a peer that sends large batches. Its answer may wait behind them, and a needless request costs much.
func (f *fetcher) turnOf(peer bft.ID) time.Duration {
	if !f.sendsLarge(peer) {
		return f.turn()
	}
	return max(f.turn(), min(time.Duration(f.epoch.Load()), f.progressTimeout(peer)))
}

// progressTimeout is how long a peer may make no progress with a transfer that no block needs yet.
func (f *fetcher) progressTimeout(peer bft.ID) time.Duration {
	return max(hedgeGraces*f.shortGrace(), f.turn(), 2*f.links.MinRTT(peer))
}

// urgentProgressTimeout is the same if a block waits for the batch.
func (f *fetcher) urgentProgressTimeout(bft.ID) time.Duration { return f.turn() }

// timeout is how long a transfer may take before it is begun again.
func (f *fetcher) timeout() time.Duration {
	return max(answerGraces*f.shortGrace(), f.grace(), time.Duration(f.headersTimeout.Load()))
}

// pullOrder returns the peers in the order in which to ask them for a batch.
func (f *fetcher) pullOrder(w want) []bft.ID {
	f.mu.Lock()
	defer f.mu.Unlock()
	var there, late []bft.ID
	n := len(f.queues)
	for i := range n {
		switch id := bft.ID((int(w.Proposer) + i) % n); {
		case id == f.self:
		case f.late.Has(id) || !f.links.Answers(id):
			late = append(late, id)
		default:
			there = append(there, id)
		}
	}
	return append(there, late...)
}

func (f *fetcher) askPeer(ctx context.Context, peer bft.ID, w want, gotOn func()) error {
	coming := arrival{w.Digest, peer}
	defer f.intake.arrived(coming)
	doublings, begun := w.doublings.Load(), false
	data, err := f.puller.pull(net.WithPatience(ctx, 1<<doublings), peer, w.Digest, func() {
		begun = true
		f.intake.progressed(coming)
		gotOn()
	})
	if begun && errors.Is(err, net.ErrSlow) { // on a thin link, the next answer would be cut off too
		w.doublings.CompareAndSwap(doublings, min(doublings+1, maxDoublings))
	}
	if err != nil || f.needsNoPull(ctx, w) { // the answer may have taken long, and meanwhile the log has moved on
		return err
	}
	return f.intake.accept(ctx, account{w.Proposer, true}, w.Digest, data, w.Decided)
}

// wantQueue holds the missing batches that one proposer lists.
type wantQueue struct {
	list        []want // those that blocks need come first
	wake        chan struct{}
	crowded     chan struct{} // wakes [fetcher.runBulk]
	pause       time.Duration // the last one
	pausedUntil time.Time     // until then only batches that blocks need are fetched
	lastAsked   time.Time     // when it last had to be asked for a batch that it should have pushed
	optional    []bft.Hash    // fetches under way that no block needs
}

func (q *wantQueue) add(w want) {
	if w.Decided {
		q.list = append([]want{w}, q.list...)
	} else {
		q.list = append(q.list, w)
	}
	if len(q.list) > pullsPerProposer {
		pace.Wake(q.crowded)
	}
}

type want struct {
	ledger.Want
	since time.Time
	due   time.Time

	doublings *atomic.Int32 // of the time that a peer has for its answer
}

func newWant(w ledger.Want, since, due time.Time) want { return want{w, since, due, new(atomic.Int32)} }

// want queues a missing batch. If a block needs it, it goes first and is never dropped. Of the
// others, a proposer may have [maxWants].
func (f *fetcher) want(w ledger.Want) {
	f.mu.Lock()
	defer f.mu.Unlock()
	q := &f.queues[w.Proposer]
	now := time.Now()
	switch {
	case w.Decided:
		f.decided = max(f.decided, w.Epoch)
		q.add(newWant(w, now, now))
	case len(q.list) < maxWants:
		due := now
		if now.Sub(q.lastAsked) > noGraceFor {
			due = now.Add(f.grace())
		}
		q.add(newWant(w, now, due))
	}
	pace.Wake(q.wake)
}

// pauseProposer delays a proposer's batches, except those that blocks need. It has listed more than
// a correct node can, or something that nobody has. Searching for that costs all nodes more than it
// costs the proposer. It returns the pause, which doubles while that keeps happening.
func (f *fetcher) pauseProposer(proposer bft.ID) time.Duration {
	turn := f.turn()
	f.mu.Lock()
	defer f.mu.Unlock()
	q := &f.queues[proposer]
	if time.Since(q.pausedUntil) > hedgeGraces*pullPause {
		q.pause = 0
	}
	q.pause = min(max(2*q.pause, turn), pullPause)
	q.pausedUntil = time.Now().Add(q.pause)
	return q.pause
}

// endGrace records that a proposer had to be asked for a batch before a block needed it.
func (f *fetcher) endGrace(w want) {
	if w.Decided {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	f.queues[w.Proposer].lastAsked = time.Now()
}

// requeue puts a batch back into its queue.
func (f *fetcher) requeue(w want, pause time.Duration) {
	w.due = time.Now().Add(pause)
	f.mu.Lock()
	defer f.mu.Unlock()
	f.queues[w.Proposer].add(w)
}

// take returns the first batch that is due, or how long to wait until there may be one.
func (f *fetcher) take(proposer bft.ID) (w want, wait time.Duration, ok bool) {
	most := optionalPulls
	if f.sendsLarge(proposer) {
		most = optionalLargePulls
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	q, now := &f.queues[proposer], time.Now()
	wait = time.Hour
	for i, w := range q.list {
		switch {
		case w.Decided:
		case now.Before(q.pausedUntil):
			return want{}, min(wait, q.pausedUntil.Sub(now)), false
		case len(q.optional) >= most:
			return want{}, wait, false // done will wake us
		case slices.Contains(q.optional, w.Digest): // an old batch is in each open header of its author
			continue
		}
		left := w.due.Sub(now)
		if left <= 0 {
			q.list = slices.Delete(q.list, i, i+1)
			if !w.Decided {
				q.optional = append(q.optional, w.Digest)
			}
			return w, 0, true
		}
		wait = min(wait, left)
	}
	return want{}, wait, false
}

// release ends what take has started.
func (f *fetcher) release(w want) {
	if w.Decided {
		return
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	q := &f.queues[w.Proposer]
	q.optional = slices.DeleteFunc(q.optional, func(d bft.Hash) bool { return d == w.Digest })
	pace.Wake(q.wake)
}
