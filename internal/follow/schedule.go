package follow

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"abad/bft"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/store"
)

// The filler's schedule: which source is asked for which blocks, and when it is asked again.

const (
	// A source that does not deliver what it says it has is tried again after a pause that doubles up to longestFillPause.
	longestFillPause = 5 * time.Minute
	// passOverPause is that after the third failure in a row. From then on, the source is asked for other blocks first.
	passOverPause = 4 * fillPause
)

// fillStanding is what came of asking a source.
type fillStanding struct {
	next   time.Time // it is not asked before
	pauses pace.Backoff
	// promising says that it has just delivered, or failed only a few times. So it is worth waiting for.
	promising bool
	late      int // how often in a row it had just pruned what it was asked for
	// It has not delivered these values and headers. That is forgotten at some time, once it has been asked for all others.
	values, headers logstore.Ranges
	forget          time.Time
}

// wantedFrom returns the blocks whose values to ask a source for, and those of which it has only the headers.
func (f *Follower) wantedFrom(peer bft.ID) (values, headers logstore.Ranges, err error) {
	has, s := f.view.holdings(peer), &f.filler.standing[peer]
	last := min(f.store.Height(), has.last)
	skipped, err := logstore.Skipped(f.store)
	wanted := func() {
		values, headers = fillable(skipped, last, has.values, s.values), fillable(f.store.Gaps(), last, has.headers, s.headers)
	}
	if wanted(); len(values)+len(headers) == 0 && time.Now().After(s.forget) {
		s.values, s.headers, s.late = nil, nil, 0
		wanted()
	}
	return values, headers, err
}

// fillable returns the parts of some gaps that a source may have. A part in the middle splits its gap. So once there are many,
// only their beginnings count, or a source could make any number of them.
func fillable(gaps logstore.Ranges, last uint64, lacks, refused logstore.Ranges) logstore.Ranges {
	parts := gaps.Within(1, last).Minus(lacks).Minus(refused)
	if len(gaps) < logstore.MaxGaps/2 {
		return parts
	}
	return slices.DeleteFunc(parts, func(part store.Range) bool { return gaps.Has(part.First - 1) })
}

// fillFrom asks a source for one offer, if it may have something that the copy lacks. busy says that it was asked, or soon will be.
func (f *Follower) fillFrom(ctx context.Context, peer bft.ID) (busy, stored bool, err error) {
	s, began := &f.filler.standing[peer], time.Now()
	values, headers, err := f.wantedFrom(peer)
	if err != nil || len(values)+len(headers) == 0 {
		return false, false, err
	}
	if began.Before(s.next) {
		return s.promising, false, nil
	}
	if room, err := f.store.Room(); err != nil || room < store.RoomAmple { // the newest blocks come first
		return false, false, err
	}
	if err := f.prune(ctx); err != nil { // what the retention gives up is not fetched
		return false, false, err
	}
	if values, headers, err = f.wantedFrom(peer); err != nil || len(values)+len(headers) == 0 {
		return false, false, err
	}
	var next uint64 // the first block that it may have, if it has not the one that was asked for
	var lie error
	want, refused := slices.Concat(values, headers)[0], &s.values
	if len(values) > 0 {
		stored, next, lie, err = f.fillValues(ctx, peer, want)
	} else {
		refused = &s.headers
		stored, next, lie, err = f.fillHeaders(ctx, peer, want)
	}
	s.promising = stored
	switch took := time.Since(began); {
	case err != nil || ctx.Err() != nil:
	case lie != nil:
		if errors.Is(lie, logsync.ErrSlow) {
			f.filler.source.patience = min(2*f.filler.source.patience, longestPatience)
		}
		f.filler.source.Failed(peer, lie)
		pause := s.pauses.Next()
		s.next, s.promising = time.Now().Add(took+pause), stored || pause < shortestPatience
		if stored || pause < passOverPause || isAway(lie) { // the oldest blocks stay first, since the source may soon prune them
			next = 0
		}
	case !stored:
		if time.Now().After(s.forget) {
			s.forget = time.Now().Add(shortestPatience + s.pauses.Next())
		}
		fallthrough
	case took > f.conf.hedge && len(f.peers) > 1: // a slow one gets half of the time at most
		s.next = time.Now().Add(took)
	}
	*refused = refused.With(want.First, min(max(next, 1)-1, want.Last))
	return true, stored, err
}

// isAway reports whether an error is about a source as a whole, and not about a block.
func isAway(err error) bool {
	refusal, is := errors.AsType[*client.Error](err)
	return is && refusal.Status == http.StatusTooManyRequests || errors.Is(err, client.ErrUnreachable)
}
