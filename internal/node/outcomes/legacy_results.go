package outcomes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/node/peers"
	"abad/internal/protocol/decision"
	"abad/store"
)

// Under rules 0 and 1, a node that is away during a vote may never hear of it. A certificate convinces it only while the key
// lasts, and after that it takes f+1 members with the result. So a node copies the results that it lacks before it approves a change.
// The approvals are those of n-f members that stay, of which f+1 are correct.

// prepareChange copies the results of n-f members, this one included.
func (l *legacy) prepareChange(ctx context.Context) error {
	if err := l.head.WaitStarted(ctx); err != nil {
		return err
	}
	last, done := make([]string, l.peers.Quorum.All()), 1
	_ = l.peers.AskUntil(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		err := l.copyResults(ctx, id, &last[id])
		if peers.Answered(err) { // releases up to 0.4.0 refuse the request
			err = nil
		}
		return func() bool { done++; return done >= l.peers.Quorum.Wait() }, err
	})
	var err error
	looked := l.conf.Do(ctx, func() { err = l.flush() })
	return errors.Join(looked, err, context.Cause(ctx))
}

// copyResults copies those of a peer's results whose names follow last, and advances that.
func (l *legacy) copyResults(ctx context.Context, id bft.ID, last *string) error {
	for {
		names, err := peers.AskResultNames.Ask(ctx, l.peers, id, *last)
		if err != nil || len(names) == 0 {
			return err
		}
		for _, name := range names {
			if name <= *last {
				return fmt.Errorf("%w: the name %q after %q", peers.ErrMalformed, name, *last)
			}
			if err := l.copyResult(ctx, id, name); err != nil {
				return err
			}
			*last = name
		}
	}
}

// copyResult skips a result that the peer has pruned since, or that is not proved in time. To insist could hold up the change for good.
func (l *legacy) copyResult(ctx context.Context, id bft.ID, name string) error {
	if decision.CheckName(name) != nil {
		return pace.Sleep(ctx, resultCost)
	}
	if _, known, err := readResult(l.store, name); known || err != nil {
		return err
	}
	r, err := peers.AskDecided.Ask(ctx, l.peers, id, name)
	if !peers.Answered(err) {
		return err
	}
	if err == nil {
		r, err = decision.Proved(l.keys.In(r.Era), l.conf.Cluster, name, r)
	}
	if err == nil && l.confirmResult(ctx, r, l.peers.Patience()+peers.AskTimeout) == nil {
		l.tellResult(ctx, r)
	}
	return pace.Sleep(ctx, resultCost)
}

// resultNames lists the stored results for peers. The store can only be searched whole, so one search serves many pages.
type resultNames struct {
	store *store.Store

	mu     sync.Mutex
	sorted []string
	stale  time.Time
}

// searchRest is how many times as long as a search its list is used. It limits the work that a faulty peer can cause.
const searchRest = 10

// serve answers [peers.AskResultNames].
func (r *resultNames) serve(_ context.Context, _ bft.ID, after string) ([]string, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if began := time.Now(); !began.Before(r.stale) {
		var sorted []string
		err := r.store.Metas(decidedMeta, func(meta string, _ []byte) error {
			sorted = append(sorted, strings.TrimPrefix(meta, decidedMeta))
			return nil
		})
		if err != nil {
			return nil, err
		}
		r.sorted, r.stale = sorted, time.Now().Add(searchRest*time.Since(began))
	}
	first, found := slices.BinarySearch(r.sorted, after)
	if found {
		first++
	}
	return r.sorted[first:min(first+peers.MaxResultNames, len(r.sorted))], nil
}
