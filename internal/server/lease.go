package server

import (
	"context"
	"errors"
	"net/http"
	"time"

	"abad/internal/access"
)

// leaseCheck is how often a request that only waits is authorized again.
const leaseCheck = time.Second

// lease is the right of a running request. It is checked again whenever the client has sent or would get something, so
// nothing passes after a token is removed or a session has ended.
type lease struct {
	check  func() error
	cancel context.CancelCauseFunc
	reads  bool // the answer has more than the result of the request's own deed
	cut    bool // a part of the answer was held back
}

// revoked is the cause with which a lease cancels its request.
type revoked struct{ *problem }

// holds returns an error, and cancels the request, if the right has ended. Without a lease it never has.
func (l *lease) holds() error {
	if l == nil {
		return nil
	}
	p, lost := errors.AsType[*problem](l.check())
	if !lost {
		return nil
	}
	l.cancel(revoked{p})
	return p
}

// withLease runs a handler for as long as its request has the role.
func (s *Server) withLease(role access.Role, h handle) handle {
	if role == access.Nobody {
		return h
	}
	return func(w *reply, r *http.Request) error {
		ctx, cancel := context.WithCancelCause(r.Context())
		defer cancel(nil)
		held, topics := r, w.topics
		l := &lease{cancel: cancel, reads: r.Method == http.MethodGet, check: func() error {
			grant, err := s.grant(held, s.conf.Policy(), role)
			if now := topicsOf(grant); err == nil && now != "" && now != topics {
				return problemf(http.StatusForbidden, "token %q has other rights than when this request began", grant.Name).withHint("send it again")
			}
			return err
		}}
		first := time.AfterFunc(leaseCheck, func() { l.watch(ctx) }) // most requests are over by then
		defer first.Stop()
		w.body.lease = l
		defer func() { w.body.lease = nil }()
		r = r.WithContext(ctx)
		err := h(w, r)
		if why, lost := errors.AsType[revoked](context.Cause(ctx)); lost && (err != nil || l.cut || w.status == 0) {
			return why.problem
		}
		return err
	}
}

func (l *lease) watch(ctx context.Context) {
	again := time.NewTicker(leaseCheck)
	defer again.Stop()
	for l.holds() == nil {
		select {
		case <-again.C:
		case <-ctx.Done():
			return
		}
	}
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
