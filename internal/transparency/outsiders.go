package transparency

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"slices"
	"sync"
	"time"

	"abad/internal/base/pace"
	"abad/internal/transparency/c2sp"
)

// Outsiders are witnesses that are no followers, such as public ones. They have a quota of requests, and many know only one key
// for a log. So a follower asks them seldom, and only for a tree that lacks nothing else. The others take its checkpoint.

const (
	// DefaultInterval is the usual time for each request to an outsider. `abad proof` waits for three.
	DefaultInterval = 10 * time.Second
	// A witness that refuses us is left alone for a time that doubles up to longestHold. An outsider's begins with
	// refusedHold: people have to tell it a key.
	refusedHold = 5 * time.Minute
	longestHold = time.Hour
	// longestRetry limits Retry-After. Quotas are daily.
	longestRetry = 24 * time.Hour
	// gatherPause is the time between two looks at a member's checkpoint, while ours lacks something.
	gatherPause = 2 * pause
)

// askOutsiders gets their cosignatures for one tree after the other. All are asked for the same, since a policy may need several.
func (p *publisher) askOutsiders(ctx context.Context) error {
	for {
		if _, err := p.ripe.wait(ctx, func(s *c2sp.Signed) bool { return len(missing(p.outsiders, *s)) > 0 }); err != nil {
			return err
		}
		p.mu.Lock()
		s, wait := *p.ripe.get(), time.Until(p.due)
		p.mu.Unlock()
		asked := slices.DeleteFunc(missing(p.outsiders, s), p.held)
		if wait > 0 || len(asked) == 0 {
			if err := pace.Sleep(ctx, cmp.Or(max(wait, 0), pause)); err != nil {
				return err
			}
			continue
		}
		began, most := time.Now(), 1
		var asking sync.WaitGroup
		var mu sync.Mutex
		request := forRequest(s)
		for _, w := range asked {
			asking.Go(func() {
				signature, requests, err := p.cosignature(ctx, w, request)
				mu.Lock()
				defer mu.Unlock()
				if most = max(most, requests); err == nil {
					s.Signatures = append(slices.Clip(s.Signatures), signature)
					p.offer(s)
				}
			})
		}
		asking.Wait()
		p.postpone(began.Add(time.Duration(most) * p.interval))
	}
}

// postpone keeps the outsiders from being asked before some time.
func (p *publisher) postpone(until time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if until.After(p.due) {
		p.due = until
	}
}

// learn notes the outsiders' cosignatures in a checkpoint that another follower has got, or an earlier process. That has used
// the quota, so the next request waits until they have some age.
func (p *publisher) learn(s c2sp.Signed, rest time.Duration) {
	for _, w := range p.outsiders {
		signature, signed := s.By(w.Key)
		if !signed || w.size.Load() >= s.N {
			continue
		}
		w.size.Store(s.N)
		age := max(time.Since(c2sp.CosignedAt(signature)), 0)
		p.postpone(time.Now().Add(rest - age))
	}
}

// gather takes the checkpoints of a member while ours is behind our tree, or lacks an outsider.
func (p *publisher) gather(ctx context.Context, member *witness) error {
	lacks := func(h *head) bool {
		best := p.best.get()
		return best == nil || best.N < h.N || len(missing(p.outsiders, *best)) > 0
	}
	for {
		h := p.cosigner.head.get()
		if err := pace.Sleep(ctx, gatherPause); err != nil {
			return err
		}
		if h != nil && lacks(h) && !p.held(member) {
			if err := p.takeCheckpoint(ctx, member); err != nil {
				return err
			}
		}
	}
}

// held reports whether a witness is left alone at present.
func (p *publisher) held(w *witness) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return time.Now().Before(w.until)
}

// hold leaves a witness alone if its answer asks for that, or would come again. It returns for how long. The caller holds mu.
func (p *publisher) hold(w *witness, err error) (d time.Duration) {
	if err == nil {
		w.holds.Reset()
	}
	answer, ok := errors.AsType[*answerError](err)
	if !ok {
		return 0
	}
	switch refused := answer.status/100 == 4; {
	case answer.retry > 0 && !w.outside: // a member has no quota, so this is a proxy's guess
		d = min(answer.retry, reportPause)
	case answer.retry > 0:
		d = answer.retry
	case refused && !w.outside: // as while the members change their policy one by one
		d = reportPause
	case answer.status == http.StatusTooManyRequests:
		w.holds.Min = 2 * p.interval
		d = w.holds.Next()
	case refused:
		w.holds.Min = refusedHold
		d = w.holds.Next()
	}
	if d <= pause && !w.outside { // the next tree takes as long
		return 0
	}
	w.until = time.Now().Add(d)
	return d
}
