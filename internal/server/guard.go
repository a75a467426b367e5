package server

import (
	"log/slog"
	"net/http"
	"runtime/debug"
	"time"

	"abad/api"
	"abad/internal/access"
)

// reply remembers whether the answer has begun. Unwrap gives [http.ResponseController] access to
// the connection.
type reply struct {
	http.ResponseWriter
	status int
	id     string // of the request
	who    string // the token's name, or ""
	topics string // what the client may attest begins with this
	client string // whose quota it uses: a token's or an address's
	conn   *conn
	body   *requestBody // nil: no body
	outer  *reply       // if this reply compresses: the reply that it writes to; else nil
}

func (r *reply) Unwrap() http.ResponseWriter { return r.ResponseWriter }

func (r *reply) WriteHeader(status int) {
	if r.status == 0 {
		r.status = status
	}
	if !r.body.ended() {
		r.Header().Set("Connection", "close") // otherwise the rest of the body could be read as a request
	}
	r.ResponseWriter.WriteHeader(status)
}

func (r *reply) Write(data []byte) (int, error) {
	if r.status == 0 {
		r.WriteHeader(http.StatusOK)
	}
	return r.ResponseWriter.Write(data)
}

// guard wraps all handlers. It refuses foreign requests, turns panics into 500 and counts requests.
func (s *Server) guard(next http.Handler) http.Handler {
	next = withCORS(s.conf.Origins, next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.running.RLock()
		defer s.running.RUnlock()
		out := &reply{ResponseWriter: w, id: requestID(r), client: access.Origin(r.RemoteAddr), conn: connOf(r)}
		w.Header().Set(api.RequestIDHeader, out.id)
		defer s.recover(out, r)
		began := time.Now()
		r, out.body = withBody(out, r)
		err := s.admit(r)
		if err == nil && s.stopped {
			err = stopping()
		}
		if err != nil {
			s.fail(out, r, err)
			s.requests.count(refusedRoute, out.status)
		} else {
			next.ServeHTTP(out, r)
		}
		out.linger(r)
		if s.log.Enabled(r.Context(), slog.LevelDebug) {
			s.log.Debug("api request", "request", out.id, "token", out.who, "method", r.Method, "path", short(r.URL.Path), "status", out.status, "ms", time.Since(began).Milliseconds())
		}
	})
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

// maxText is the maximum length of foreign text in answers and logs.
const maxText = 200

func short(text string) string {
	if len(text) > maxText {
		return text[:maxText] + "..."
	}
	return text
}
