package httpio

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"time"

	"abad/internal/base/pace"
)

// LeaseCheck is how often a request that only waits is authorized again.
const LeaseCheck = time.Second

// lease is the right of a running request. It is checked again whenever the client has sent or would get something, so
// nothing passes after a token is removed or a session has ended.
type lease struct {
	check   LeaseChecker
	request *http.Request
	topics  string
	reads   bool // the answer has more than the result of the request's own deed
	cut     bool // a part of the answer was held back
	lost    atomic.Pointer[Problem]

	// Set by Watch.
	watched *http.Request
	cancel  context.CancelCauseFunc
	first   *time.Timer
}

// LeaseChecker authorizes a request again, by the present policy. topics are those of its [Exchange]. An error ends the
// right if it is a [Problem].
type LeaseChecker func(r *http.Request, topics string) error

// revoked is the cause with which a lease cancels its request. It does not unwrap: a call that it ends has not refused anything.
type revoked struct{ *Problem }

// holds returns an error, and cancels the request, if the right has ended. Without a lease it never has.
func (l *lease) holds() error {
	if l == nil {
		return nil
	}
	p, lost := errors.AsType[*Problem](l.check(l.request, l.topics))
	if !lost {
		return nil
	}
	if l.lost.CompareAndSwap(nil, p); l.cancel != nil {
		l.cancel(revoked{p})
	}
	return p
}

// Holds returns an error, and cancels the request, if it has lost its right.
func (e *Exchange) Holds() error { return e.body.lease.holds() }

// Leased runs a handler for as long as its request passes the check. The handler calls [Exchange.Watch] before it may wait
// for longer than [LeaseCheck].
func Leased(check LeaseChecker, h Handle) Handle {
	return func(w *Reply, r *http.Request) error {
		l := &w.lease
		l.check, l.request, l.topics, l.reads = check, r, w.Topics, r.Method == http.MethodGet
		w.body.lease = l
		defer func() {
			if w.body.lease = nil; l.cancel != nil {
				l.first.Stop()
				l.cancel(nil)
			}
		}()
		err := h(w, r)
		if why := l.lost.Load(); why != nil && (err != nil || l.cut || w.Status == 0) {
			return why
		}
		return err
	}
}

// Watched runs a handler with a request whose context ends with its lease.
func Watched(h Handle) Handle {
	return func(w *Reply, r *http.Request) error { return h(w, w.Watch(r, LeaseCheck)) }
}

// Watch returns the request with a context that ends with the right. It looks first after this time.
func (e *Exchange) Watch(r *http.Request, after time.Duration) *http.Request {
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
		for l.holds() == nil && pace.Sleep(ctx, LeaseCheck) == nil {
		}
	})
	return l.watched
}

// Cancelled returns what to tell a client whose request the server has cancelled, or nil.
func Cancelled(ctx context.Context) *Problem {
	cause := context.Cause(ctx)
	if errors.Is(cause, ErrStopping) {
		return Stopping()
	}
	why, _ := errors.AsType[revoked](cause)
	return why.Problem
}
