package server

import (
	"context"
	"net/http"
	"time"

	"abad/internal/node"
)

// statusTimeout is how long the node's driver has to answer. It does so between two messages, so a
// node that takes longer has a problem.
const statusTimeout = 5 * time.Second

var errNoStatus = problemf(http.StatusServiceUnavailable, "the node does not answer within %s", statusTimeout).
	withHint("it is overloaded or stuck; look into its log")

// inTime gets an answer from the node, within [statusTimeout].
func inTime[T any](ctx context.Context, question func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, statusTimeout, errNoStatus)
	defer cancel()
	return question(ctx)
}

func (s *Server) status(ctx context.Context) (node.Status, error) {
	return inTime(ctx, s.source.Status)
}
