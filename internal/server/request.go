package server

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"io"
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

// maxRequestID is enough for the ids of known proxies and tracers: a UUID has 36 characters, a
// traceparent 55.
const maxRequestID = 64

// requestID returns the caller's id of a request. If there is none, or it cannot be logged safely,
// it makes a new one.
func requestID(r *http.Request) string {
	given := r.Header.Get(api.RequestIDHeader)
	if len(given) > 0 && len(given) <= maxRequestID && plainID(given) {
		return given
	}
	var id [8]byte
	rand.Read(id[:]) // never fails
	return hex.EncodeToString(id[:])
}

func plainID(text string) bool {
	for _, c := range []byte(text) {
		switch {
		case 'a' <= c && c <= 'z', 'A' <= c && c <= 'Z', '0' <= c && c <= '9', c == '-', c == '_', c == '.', c == ':', c == '/', c == '+', c == '=':
		default:
			return false
		}
	}
	return true
}

const (
	// After an early answer, the client may keep sending for lingerMax, with pauses of up to
	// lingerPause. Meanwhile it uses an idle connection, but none of the limits on requests.
	lingerPause = 10 * time.Second
	lingerMax   = 30 * time.Second
)

// requestBody is the body of a request. It remembers whether it was read to its end.
type requestBody struct {
	io.ReadCloser
	err error
}

func (b *requestBody) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err != nil {
		b.err = err
	}
	return n, err
}

// ended reports whether there is nothing more to read.
func (b *requestBody) ended() bool { return b == nil || b.err != nil }

// withBody sets the deadline for a request's body, and allows an answer before the body is
// complete. It must not set a deadline if there is no body: net/http clears the deadline when the
// body is read, and without a body it reads in the background to notice a client that disconnects.
func withBody(w http.ResponseWriter, r *http.Request) (*http.Request, *requestBody) {
	if r.Body == nil || r.Body == http.NoBody {
		return r, nil
	}
	control := http.NewResponseController(w)
	_ = control.EnableFullDuplex() // fails only in tests
	_ = control.SetReadDeadline(time.Now().Add(readTimeout))
	body := &requestBody{ReadCloser: r.Body}
	r = r.WithContext(r.Context()) // a copy, because net/http uses the original
	r.Body = body
	return r, body
}

// linger reads what a client still sends after it got its answer. Many clients read nothing before
// they have sent everything. If the connection ended early, they would see a broken connection, and
// not the reason (RFC 9112, section 9.6).
func (r *reply) linger(request *http.Request) {
	control := http.NewResponseController(r.ResponseWriter)
	if r.status == 0 || r.body.ended() || control.Flush() != nil {
		return // even if nobody is left to answer
	}
	stop := context.AfterFunc(request.Context(), func() { _ = control.SetReadDeadline(time.Now()) })
	defer stop()
	rest := make([]byte, 32<<10)
	for last := time.Now().Add(lingerMax); !r.body.ended() && time.Now().Before(last) && request.Context().Err() == nil; {
		_ = control.SetReadDeadline(time.Now().Add(lingerPause))
		_, _ = r.body.Read(rest)
	}
}
