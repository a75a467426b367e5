package server_test

import (
	"context"
	"testing"

	"abad/api"
	"abad/batch"
	"abad/internal/node/mempool"
	"abad/internal/server"
	"abad/internal/server/submit"
)

// frontRun is a node whose log has other content under every id, once that is set.
type frontRun struct {
	server.Node
	taken bool
}

func (f *frontRun) Recall(ctx context.Context, own bool, vs ...batch.Value) (int, submit.Ticket, error) {
	if f.taken && !own {
		return 0, nil, mempool.ErrIDTaken
	}
	return f.Node.Recall(ctx, own, vs...)
}

// A 409 says that the value is not taken. That would be false for one that the node has accepted before.
func TestNoConflictForAnAcceptedValue(t *testing.T) {
	log := new(frontRun)
	s := serve(t, func(c *server.Config) { log.Node, c.Node = c.Node, log })
	s.log.Hold()
	s.want(s.call("POST", "/v1/values?wait=false", "mine", api.IDHeader, "order-17"), 202, "")
	log.taken = true
	s.want(s.call("POST", "/v1/values?wait=false", "mine", api.IDHeader, "order-17"), 202, "")
	s.want(s.call("POST", "/v1/values?wait=false", "other", api.IDHeader, "order-17"), 409, "another value")
	s.want(s.call("POST", "/v1/values?wait=false", "mine", api.IDHeader, "order-18"), 409, "another value")
}
