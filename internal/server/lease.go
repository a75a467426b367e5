package server

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"time"

	"abad/internal/base/pace"
)

// leaseCheck is how often a request that only waits is authorized again.
const leaseCheck = time.Second

// lease is the right of a running request. It is checked again whenever the client has sent or would get something, so
// nothing passes after a token is removed or a session has ended.
type lease struct {
	check   leaseChecker
	request *http.Request
	topics  string
	reads   bool // the answer has more than the result of the request's own deed
	cut     bool // a part of the answer was held back
	lost    atomic.Pointer[problem]

	// Set by watch.
	watched *http.Request
	cancel  context.CancelCauseFunc
	first   *time.Timer
}

// leaseChecker authorizes a request again, by the present policy. topics are those of its [exchange]. An error ends the
// right if it is a [problem].
type leaseChecker func(r *http.Request, topics string) error

// revoked is the cause with which a lease cancels its request. It does not unwrap: a call that it ends has not refused anything.
type revoked struct{ *problem }

// holds returns an error, and cancels the request, if the right has ended. Without a lease it never has.
func (l *lease) holds() error {
	if l == nil {
		return nil
	}
	p, lost := errors.AsType[*problem](l.check(l.request, l.topics))
	if !lost {
		return nil
	}
	if l.lost.CompareAndSwap(nil, p); l.cancel != nil {
		l.cancel(revoked{p})
	}
	return p
}

// holds returns an error, and cancels the request, if it has lost its right.
func (e *exchange) holds() error { return e.body.lease.holds() }

// leased runs a handler for as long as its request passes the check. The handler calls [exchange.watch] before it may wait
// for longer than [leaseCheck].
func leased(check leaseChecker, h handle) handle {
	return func(w *reply, r *http.Request) error {
		l := &w.lease
		l.check, l.request, l.topics, l.reads = check, r, w.topics, r.Method == http.MethodGet
		w.body.lease = l
		defer func() {
			if w.body.lease = nil; l.cancel != nil {
				l.first.Stop()
				l.cancel(nil)
			}
		}()
		err := h(w, r)
		if why := l.lost.Load(); why != nil && (err != nil || l.cut || w.status == 0) {
			return why
		}
		return err
	}
}

// watched runs a handler with a request whose context ends with its lease.
func watched(h handle) handle {
	return func(w *reply, r *http.Request) error { return h(w, w.watch(r, leaseCheck)) }
}

// watch returns the request with a context that ends with the right. It looks first after this time.
func (e *exchange) watch(r *http.Request, after time.Duration) *http.Request {
	l := e.body.lease
	if l == nil {
		return r
	}
	if l.watched != nil {
		return l.watched
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	l.watched, l.cancel = r.WithContext(ctx), cancel
	l.first = time.AfterFunc(after, func() {
		for l.holds() == nil && pace.Sleep(ctx, leaseCheck) == nil {
		}
	})
	return l.watched
}

// cancelled returns what to tell a client whose request the server has cancelled, or nil.
func cancelled(ctx context.Context) *problem {
	cause := context.Cause(ctx)
	if errors.Is(cause, errStopping) {
		return stopping()
	}
	why, _ := errors.AsType[revoked](cause)
	return why.problem
}
