package server

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"runtime/debug"
	"time"
)

// ServeHTTP answers one request in the same way as [Server.Run]. It refuses foreign requests, turns
// panics into 500 and counts requests.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.running.RLock()
	defer s.running.RUnlock()
	out := newReply(w, r, s.senders)
	defer out.end()
	defer s.recover(out, r)
	began := time.Now()
	out.expectBody(r, began)     // before the look at the policy
	out.policy = s.conf.Policy() // once, because it looks at a file
	err := s.guard.admit(r, out.policy)
	if err == nil && s.stopped {
		err = stopping()
	}
	out.closeIfCancelled(r)
	if err != nil {
		s.fail(out, r, err)
		s.requests.count(refusedRoute, out.status)
	} else {
		s.router.ServeHTTP(out, withChain(r))
	}
	out.linger(r)
	if s.log.Enabled(r.Context(), slog.LevelDebug) {
		s.log.Debug("api request", "request", out.id, "token", out.who, "method", r.Method, "path", short(r.URL.Path), "status", out.status, "ms", time.Since(began).Milliseconds())
	}
	out.abortIfUnanswered(r)
}

// recover handles the panic of a handler. One request must not stop the node.
func (s *Server) recover(w *reply, r *http.Request) {
	cause := recover()
	if cause == nil {
		return
	}
	if cause == http.ErrAbortHandler {
		panic(cause)
	}
	s.log.Error("api handler panicked", "request", w.id, "method", r.Method, "path", short(r.URL.Path), "err", cause, "stack", string(debug.Stack()))
	s.fail(w, r, problemf(http.StatusInternalServerError, "internal error").withHint("it is in the node's log; please report it"))
}

// fail answers a request with an error. If the client seems to have gone, it does nothing.
func (s *Server) fail(w *reply, r *http.Request, err error) {
	p := s.explainer.explain(err)
	switch {
	case p != nil:
	case errors.Is(context.Cause(r.Context()), errStopping):
		p = stopping()
	case r.Context().Err() != nil:
		return
	case w.broken:
		panic(http.ErrAbortHandler)
	default:
		s.log.Error("api request failed", "request", w.id, "method", r.Method, "path", short(r.URL.Path), "err", err)
		p = problemf(http.StatusInternalServerError, "internal error").withHint("the reason is in the node's log")
	}
	answerProblem(w, p)
}
