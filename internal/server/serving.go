package server

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"runtime/debug"
	"time"

	"abad/internal/httpio"
	"abad/internal/server/read"
)

// ServeHTTP answers one request in the same way as [Server.Run]. It refuses foreign requests, turns
// panics into 500 and counts requests.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	s.running.RLock()
	defer s.running.RUnlock()
	out := httpio.NewReply(w, r, s.senders)
	defer out.End()
	defer s.recover(out, r)
	began := time.Now()
	out.ExpectBody(r, began)     // before the look at the policy
	out.Policy = s.conf.Policy() // once, because it looks at a file
	err := s.guard.Admit(r, out.Policy)
	if err == nil && s.stopped {
		err = httpio.Stopping()
	}
	out.CloseIfCancelled(r)
	if err != nil {
		s.fail(out, r, err)
		s.requests.count(refusedRoute, out.Status)
	} else {
		s.router.ServeHTTP(out, read.WithChain(r))
	}
	out.Linger(r)
	if s.log.Enabled(r.Context(), slog.LevelDebug) {
		s.log.Debug("api request", "request", out.ID, "token", out.Who, "method", r.Method, "path", httpio.Short(r.URL.Path), "status", out.Status, "ms", time.Since(began).Milliseconds())
	}
	out.AbortIfUnanswered(r)
}

// recover handles the panic of a handler. One request must not stop the node.
func (s *Server) recover(w *httpio.Reply, r *http.Request) {
	cause := recover()
	if cause == nil {
		return
	}
	if cause == http.ErrAbortHandler {
		panic(cause)
	}
	s.log.Error("api handler panicked", "request", w.ID, "method", r.Method, "path", httpio.Short(r.URL.Path), "err", cause, "stack", string(debug.Stack()))
	s.fail(w, r, httpio.Problemf(http.StatusInternalServerError, "internal error").WithHint("it is in the node's log; please report it"))
}

// fail answers a request with an error. If the client seems to have gone, it does nothing.
func (s *Server) fail(w *httpio.Reply, r *http.Request, err error) {
	p := s.explainer.explain(err)
	switch {
	case p != nil:
	case errors.Is(context.Cause(r.Context()), httpio.ErrStopping):
		p = httpio.Stopping()
	case r.Context().Err() != nil:
		return
	case w.Broken:
		panic(http.ErrAbortHandler)
	default:
		s.log.Error("api request failed", "request", w.ID, "method", r.Method, "path", httpio.Short(r.URL.Path), "err", err)
		p = httpio.Problemf(http.StatusInternalServerError, "internal error").WithHint("the reason is in the node's log")
	}
	httpio.AnswerProblem(w, p)
}
