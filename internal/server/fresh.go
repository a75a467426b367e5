package server

import (
	"context"
	"net/http"

	"abad/internal/httpio"
)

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

// freshen holds a request that may have the parameter, and has it, until the source is up to date.
func (s *Server) freshen(w *httpio.Reply, r *http.Request) (*http.Request, error) {
	if r.URL.RawQuery == "" || r.Method != http.MethodGet && r.Method != http.MethodHead {
		return r, nil
	}
	switch rest, takes := freshPaths[r.Pattern]; {
	case !takes:
		return r, nil
	case rest == nil:
		return s.reads.Freshen(w, r, nil)
	default:
		return s.reads.Freshen(w, r, func(ctx context.Context, height uint64) error { return rest(s, ctx, height) })
	}
}
