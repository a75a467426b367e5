package node

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/pace"
	"abad/internal/wire"
	"abad/ledger"
	"abad/net"
)

const (
	// pushGrace is how long the fetcher waits for the push of a listed batch before it pulls it,
	// because the small header overtakes the batch. If epochs take long, so do pushes. So the grace
	// is a quarter (pushGraceShare) of the usual time of an epoch if that is more, up to
	// maxPushGrace.
	pushGrace      = 50 * time.Millisecond
	pushGraceShare = 4
	maxPushGrace   = 4 * time.Second
	// noGraceFor is how long a proposer gets no grace after a batch had to be requested. Otherwise
	// it could push to all nodes but one, and make every epoch wait for that one.
	noGraceFor = 10 * time.Second
	// pushTimeout is how long a proposer has to deliver a batch by push, if it has begun the push
	// and makes progress. It may be pushing several batches at once.
	pushTimeout = time.Minute
	// answerTimeout is the same for other peers, and for batches that a block needs. It is also how
	// long a batch may wait while its author pushes others. Then it is requested, because it may be
	// lost. That does not deliver it twice (see [batchTracker.offer]).
	answerTimeout = 500 * time.Millisecond
	// answerTimeoutHeaders makes the answerTimeout longer when processors are busy: it is at least
	// this many times as long as the headers of n-f nodes take, up to maxPushGrace.
	answerTimeoutHeaders = 16
	// pullHedge is how long a peer has to answer, at least, before the next one is asked too. A
	// node that has just died is the first to be asked for everything that it listed, and a block
	// waits for that. Distant peers get two round trips. The time doubles with each peer that has
	// not answered, up to maxHedge times: if all are slow, more requests make them slower.
	pullHedge = 250 * time.Millisecond
	maxHedge  = 4
	// pullPause is the pause after all peers were asked without success.
	pullPause = 250 * time.Millisecond
	// pullsPerProposer is how many batches of one proposer are fetched at once.
	pullsPerProposer = 8
	// optionalPulls is how many of these may be for batches that no block needs. A proposer that
	// does not answer can block only these.
	optionalPulls = pullsPerProposer / 2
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

	// rtt returns the round-trip time to a peer.
	rtt func(peer bft.ID) time.Duration

	epochGrace     atomic.Int64 // nanoseconds, see pushGrace
	headersTimeout atomic.Int64 // nanoseconds, see answerTimeoutHeaders

	// ask requests a batch from a peer and takes it in. Tests replace it.
	ask func(ctx context.Context, peer bft.ID, w want, gotOn func()) error

	mu      sync.Mutex
	queues  []wantQueue
	late    bft.IDSet // peers that are asked last, see setLate
	decided uint64    // the newest block that needed a batch
}

func newFetcher(nodes int) *fetcher {
	f := &fetcher{queues: make([]wantQueue, nodes)}
	f.ask = f.askPeer
	for i := range f.queues {
		f.queues[i].wake = make(chan struct{}, pullsPerProposer)
	}
	return f
}

// blockWaits reports whether a decided block of this height or a later one has waited for batches.
func (f *fetcher) blockWaits(height uint64) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.decided >= height
}

// setLate records whether a peer is silent or takes too long to answer.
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
	case f.isArriving(w):
		f.requeue(w, pushGrace)
	case !f.pull(ctx, w):
		f.pauseProposer(w.Proposer)
		if w.Epoch > f.height() {
			f.requeue(w, pullPause)
		}
	default:
		f.endGrace(w)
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

// needsNoPull reports whether a batch needs no pull. If the batch is in an old block that the ledger
// has forgotten, this node does not vouch for it again. But if a block needs it, it is taken from
// the store. The same goes for a batch that a catch-up has already fetched.
//
// If only a header lists the batch, it is requested even when the epoch is over, but only once. Its
// author will list it again, and with epochs shorter than pushGrace nobody would ever request a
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
func (f *fetcher) pull(ctx context.Context, w want) bool {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	hedge := time.NewTimer(time.Hour)
	defer hedge.Stop()
	answers := make(chan error, len(f.queues))
	progress := make(chan struct{}, 1)
	waiting := 0
	var last bft.ID // the last peer that was asked
	for peers := f.pullOrder(w); len(peers) > 0 || waiting > 0; {
		timeout := pullHedge
		if len(peers) > 0 {
			peer := peers[0]
			last = peer
			peers = peers[1:]
			timeout = f.progressTimeout(peer) << min(waiting, maxHedge)
			waiting++
			until := time.Now().Add(f.timeout())
			if peer == w.Proposer && !w.Decided {
				timeout, until = f.timeout(), time.Now().Add(pushTimeout) // it may be sending other batches
			}
			asking.Go(func() {
				err := f.ask(ctx, peer, w, func() {
					if time.Now().Before(until) {
						pace.Wake(progress)
					}
				})
				if err != nil && ctx.Err() == nil && !errors.Is(err, net.ErrDown) {
					f.log.Debug("pull", "peer", peer, "batch", w.Digest.Short(), "err", err)
				}
				if err == nil {
					f.setLate(peer, false)
				}
				answers <- err
			})
		}
		hedge.Reset(timeout)
	waits:
		for {
			select {
			case err := <-answers:
				if err == nil || errors.Is(err, errSealed) { // the others have the same batch
					return err == nil
				}
				waiting--
				break waits
			case <-progress:
				hedge.Reset(timeout)
			case <-hedge.C:
				f.setLate(last, true)
				break waits
			case <-ctx.Done():
				return false
			}
		}
	}
	return false
}

// adaptTimeouts sets the timeouts from how long an epoch and the headers of n-f nodes usually take. Open
// epochs do not count, because they may be waiting for the fetcher.
func (f *fetcher) adaptTimeouts(epoch, headers time.Duration) {
	f.epochGrace.Store(int64(min(epoch/pushGraceShare, maxPushGrace)))
	f.headersTimeout.Store(int64(min(headers*answerTimeoutHeaders, maxPushGrace)))
}

func (f *fetcher) grace() time.Duration { return max(pushGrace, time.Duration(f.epochGrace.Load())) }

// progressTimeout is how long a peer may make no progress with a transfer.
func (f *fetcher) progressTimeout(peer bft.ID) time.Duration {
	return max(pullHedge, f.urgentProgressTimeout(peer))
}

// urgentProgressTimeout is the same if a block waits for the batch.
func (f *fetcher) urgentProgressTimeout(peer bft.ID) time.Duration {
	return max(f.grace(), 2*f.rtt(peer))
}

// timeout is answerTimeout, or more if everything is slow.
func (f *fetcher) timeout() time.Duration {
	return max(answerTimeout, f.grace(), time.Duration(f.headersTimeout.Load()))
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
		case f.late.Has(id):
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
	data, err := f.puller.pull(ctx, peer, w.Digest, func() {
		f.intake.progressed(coming)
		gotOn()
	})
	if err != nil || f.needsNoPull(ctx, w) { // the answer may have taken long, and meanwhile the log has moved on
		return err
	}
	return f.intake.accept(ctx, account{w.Proposer, true}, w.Digest, data, w.Decided)
}

// wantQueue holds the missing batches that one proposer lists.
type wantQueue struct {
	list        []want // those that blocks need come first
	wake        chan struct{}
	pausedUntil time.Time // until then only batches that blocks need are fetched
	lastAsked   time.Time // when it last had to be asked for a batch that it should have pushed
	optional    int       // fetches under way that no block needs
}

func (q *wantQueue) add(w want) {
	if w.Decided {
		q.list = append([]want{w}, q.list...)
	} else {
		q.list = append(q.list, w)
	}
}

type want struct {
	ledger.Want
	since time.Time
	due   time.Time
}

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
		q.add(want{w, now, now})
	case len(q.list) < maxWants:
		due := now
		if now.Sub(q.lastAsked) > noGraceFor {
			due = now.Add(f.grace())
		}
		q.add(want{w, now, due})
	}
	pace.Wake(q.wake)
}

// pauseProposer delays a proposer's batches, except those that blocks need. It has listed more than
// a correct node can, or something that nobody has. Searching for that costs all nodes more than it
// costs the proposer.
func (f *fetcher) pauseProposer(proposer bft.ID) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.queues[proposer].pausedUntil = time.Now().Add(pullPause)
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
	f.mu.Lock()
	defer f.mu.Unlock()
	q, now := &f.queues[proposer], time.Now()
	wait = time.Hour
	for i, w := range q.list {
		switch {
		case w.Decided:
		case now.Before(q.pausedUntil):
			return want{}, min(wait, q.pausedUntil.Sub(now)), false
		case q.optional == optionalPulls:
			return want{}, wait, false // done will wake us
		}
		left := w.due.Sub(now)
		if left <= 0 {
			q.list = slices.Delete(q.list, i, i+1)
			if !w.Decided {
				q.optional++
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
	q.optional--
	pace.Wake(q.wake)
}

const (
	// usualSize is a size that few batches exceed: the default target. Up to this size many can be
	// requested at once, to fill a link with a long round trip.
	usualSize = defaultBatch
	// largePulls is how many larger batches may come from one peer at once. A peer can claim that
	// any answer has [batch.MaxSize].
	largePulls = 2
)

// puller requests batches from peers.
type puller struct {
	request func(ctx context.Context, to bft.ID, kind byte, body []byte, limit int, gotOn func()) ([]byte, error)
	large   []chan struct{} // per peer, capacity largePulls
}

func newPuller(nodes int, t *net.Transport) *puller {
	p := &puller{request: t.Request, large: make([]chan struct{}, nodes)}
	for i := range p.large {
		p.large[i] = make(chan struct{}, largePulls)
	}
	return p
}

// pull requests a batch from a peer. It calls gotOn, unless nil, when more bytes have arrived. The
// caller must check the digest.
func (p *puller) pull(ctx context.Context, peer bft.ID, d bft.Hash, gotOn func()) ([]byte, error) {
	data, err := p.request(ctx, peer, wire.AskBatch, d[:], usualSize, gotOn)
	if errors.Is(err, net.ErrTooLarge) {
		select {
		case p.large[peer] <- struct{}{}:
			defer func() { <-p.large[peer] }()
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
		data, err = p.request(ctx, peer, wire.AskBatch, d[:], batch.MaxSize, gotOn)
	}
	return data, err
}
