package httpio

import (
	"context"
	"errors"
	"net/http"
	"time"
)

// How long a submission waits for its block by default, and at most. Proxies and firewalls would
// cut off longer requests.
const (
	DefaultWait = 30 * time.Second
	MaxWait     = 5 * time.Minute
)

// StatusTimeout is how long the node's driver has to answer. It does so between two messages, so a
// node that takes longer has a problem.
const StatusTimeout = 5 * time.Second

// ErrNoStatus says that the node has not answered in time.
var ErrNoStatus = Problemf(http.StatusServiceUnavailable, "the node did not respond within %s", StatusTimeout).
	WithHint("it is overloaded or stuck; check its log")

// InTime gets an answer from the node, within [StatusTimeout].
func InTime[T any](ctx context.Context, question func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, StatusTimeout, ErrNoStatus)
	defer cancel()
	return question(ctx)
}

// ManyWait and ManyWatch say that the quota for submissions, or that for other requests that wait, is used up.
const (
	ManyWait  = "too many submissions are waiting on this node"
	ManyWatch = "too many requests are waiting on this node"
)

// WaitAtMost waits with f until a client has what it asked for, but not longer than it wants to wait.
// Meanwhile the request has a place in the quota.
func (q *Quota) WaitAtMost(w *Reply, r *http.Request, wait time.Duration, f func(context.Context) error) error {
	if wait == 0 {
		return nil
	}
	reserved := q.Reserve(w)
	if !reserved.Acquire(1) {
		return q.Full(ManyWatch)
	}
	defer reserved.Release()
	return WaitUntil(r.Context(), time.Now().Add(wait), f)
}

// WaitUntil ends a wait at a certain time, which is no error.
func WaitUntil(ctx context.Context, until time.Time, wait func(context.Context) error) error {
	limited, cancel := context.WithDeadline(ctx, until)
	defer cancel()
	err := wait(limited)
	if ctx.Err() == nil && errors.Is(err, context.DeadlineExceeded) {
		return nil
	}
	return err
}
