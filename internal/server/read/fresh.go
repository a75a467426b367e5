package read

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"abad/internal/httpio"
	"abad/internal/log/fresh"
)

// freshTimeout is how long a fresh read may wait. It needs a round trip or two, unless too few nodes answer or the log
// here is behind. Then the client is better off elsewhere.
const freshTimeout = 5 * time.Second

var errFreshTimeout = fmt.Errorf("timed out after %s", freshTimeout)

// freshKey is where the context of a request has the result of its fresh read.
type freshKey struct{}

// FreshAt reports whether a request is a fresh read. Then the log had no block after height when it came, and the
// source has that block.
func FreshAt(r *http.Request) (height uint64, is bool) {
	height, is = r.Context().Value(freshKey{}).(uint64)
	return height, is
}

// Freshen holds a request with ?fresh=true until the source is up to date, and returns it for [FreshAt]. rest, unless it is
// nil, waits for what the request reads beside the blocks.
func (s *Service) Freshen(w *httpio.Reply, r *http.Request, rest func(ctx context.Context, height uint64) error) (*http.Request, error) {
	r = httpio.WithParameter(r, "fresh")
	if wanted, err := httpio.ParseTruth(r.URL.Query(), "fresh"); !wanted {
		return r, err
	}
	reserved := s.watchers.Reserve(w)
	if !reserved.Acquire(1) {
		return r, s.watchers.Full(httpio.ManyWatch)
	}
	defer reserved.Release()
	ctx, cancel := context.WithTimeoutCause(r.Context(), freshTimeout, errFreshTimeout)
	defer cancel()
	height, err := s.source.Fresh(ctx)
	if err == nil && rest != nil {
		if err = rest(ctx, height); errors.Is(err, errFreshTimeout) {
			err = fmt.Errorf("%w: this node has block %d, but not yet its certificate or its outcomes: %w", fresh.ErrUnconfirmed, height, err)
		}
	}
	if err != nil {
		return r, err
	}
	return r.WithContext(context.WithValue(r.Context(), freshKey{}, height)), nil
}
