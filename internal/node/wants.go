package node

import (
	"slices"
	"time"

	"abad/bft"
	"abad/internal/pace"
	"abad/ledger"
)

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
