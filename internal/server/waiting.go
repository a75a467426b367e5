package server

import (
	"context"
	"errors"
	"net/http"
	"time"
)

// How long a submission waits for its block by default, and at most. Proxies and firewalls would
// cut off longer requests.
const (
	defaultWait = 30 * time.Second
	maxWait     = 5 * time.Minute
)

// statusTimeout is how long the node's driver has to answer. It does so between two messages, so a
// node that takes longer has a problem.
const statusTimeout = 5 * time.Second

var errNoStatus = problemf(http.StatusServiceUnavailable, "the node did not respond within %s", statusTimeout).
	withHint("it is overloaded or stuck; check its log")

// inTime gets an answer from the node, within [statusTimeout].
func inTime[T any](ctx context.Context, question func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, statusTimeout, errNoStatus)
	defer cancel()
	return question(ctx)
}

// manyWait and manyWatch say that the quota for submissions, or that for other requests that wait, is used up.
const (
	manyWait  = "too many submissions are waiting on this node"
	manyWatch = "too many requests are waiting on this node"
)

// waitAtMost waits with f until a client has what it asked for, but not longer than it wants to wait.
// Meanwhile the request has a place in the quota.
func (q *quota) waitAtMost(w *reply, r *http.Request, wait time.Duration, f func(context.Context) error) error {
	if wait == 0 {
		return nil
	}
	reserved := q.reserve(w)
	if !reserved.acquire(1) {
		return q.full(manyWatch)
	}
	defer reserved.release()
	return waitUntil(r.Context(), time.Now().Add(wait), f)
}

// waitUntil ends a wait at a certain time, which is no error.
func waitUntil(ctx context.Context, until time.Time, wait func(context.Context) error) error {
	limited, cancel := context.WithDeadline(ctx, until)
	defer cancel()
	err := wait(limited)
	if ctx.Err() == nil && errors.Is(err, context.DeadlineExceeded) {
		return nil
	}
	return err
}
