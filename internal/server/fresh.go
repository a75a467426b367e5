package server

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"abad/internal/log/fresh"
)

// freshTimeout is how long a fresh read may wait. It needs a round trip or two, unless too few nodes answer or the log
// here is behind. Then the client is better off elsewhere.
const freshTimeout = 5 * time.Second

var errFreshTimeout = fmt.Errorf("timed out after %s", freshTimeout)

// catchUp waits until something that lags behind the blocks has reached a height.
type catchUp func(s *Server, ctx context.Context, height uint64) error

// freshPaths are those whose GET takes ?fresh=true, with what they read beside the blocks, or nil.
var freshPaths = map[string]catchUp{
	"/v1/log":                         nil,
	"/v1/log/{position}":              nil,
	"/v1/log/{position}/proof":        nil,
	"/v1/log/{position}/check":        nil,
	"/v1/blocks/{height}":             nil,
	"/v1/blocks/{height}/certificate": nil,
	"/v1/values/{id}":                 nil,
	"/v1/values/{id}/proof":           nil,
	"/v1/values/{id}/tlog-proof":      nil,
	"/v1/topics":                      nil,
	topicPath:                         nil,
	"/v1/status":                      nil,
	"/v1/beacon/latest":               (*Server).waitCertificate,
	"/v1/decisions/{name...}":         (*Server).waitOutcomes,
	"/v1/agreements/{name...}":        (*Server).waitOutcomes,
}

func (s *Server) waitCertificate(ctx context.Context, height uint64) error {
	return s.source.WaitCertificate(ctx, height)
}

func (s *Server) waitOutcomes(ctx context.Context, height uint64) error {
	if s.conf.Node == nil {
		return nil // the handler refuses
	}
	return s.conf.Node.WaitOutcomes(ctx, height)
}

// takesFresh reports whether a request may have the parameter.
func takesFresh(r *http.Request) bool {
	_, takes := freshPaths[r.Pattern]
	return takes && (r.Method == http.MethodGet || r.Method == http.MethodHead)
}

// freshKey is where the context of a request has the result of its fresh read.
type freshKey struct{}

// freshAt reports whether a request is a fresh read. Then the log had no block after height when it came, and the
// source has that block.
func freshAt(r *http.Request) (height uint64, is bool) {
	height, is = r.Context().Value(freshKey{}).(uint64)
	return height, is
}

// freshen holds a request with ?fresh=true until the source is up to date, and returns it for [freshAt].
func (s *Server) freshen(w *reply, r *http.Request) (*http.Request, error) {
	if r.URL.RawQuery == "" || !takesFresh(r) {
		return r, nil
	}
	if wanted, err := parseTruth(r.URL.Query(), "fresh"); !wanted {
		return r, err
	}
	reserved := s.watchers.reserve(w)
	if !reserved.acquire(1) {
		return r, s.watchers.full(manyWatch)
	}
	defer reserved.release()
	ctx, cancel := context.WithTimeoutCause(r.Context(), freshTimeout, errFreshTimeout)
	defer cancel()
	height, err := s.source.Fresh(ctx)
	if rest := freshPaths[r.Pattern]; err == nil && rest != nil {
		if err = rest(s, ctx, height); errors.Is(err, errFreshTimeout) {
			err = fmt.Errorf("%w: this node has block %d, but not yet its certificate or its outcomes: %w", fresh.ErrUnconfirmed, height, err)
		}
	}
	if err != nil {
		return r, err
	}
	return r.WithContext(context.WithValue(r.Context(), freshKey{}, height)), nil
}
