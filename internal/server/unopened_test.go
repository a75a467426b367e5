package server_test

import (
	"context"
	"sync/atomic"
	"testing"

	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/server"
)

// neverOpened is a node that gets no openings, and prunes its blocks all the same.
type neverOpened struct {
	late
	pruned atomic.Uint64
}

func (n *neverOpened) First() uint64 { return n.pruned.Load() + 1 }

func (n *neverOpened) Values(height uint64) ([]batch.Value, error) {
	if height < n.First() {
		return nil, logstore.GapError{First: 1, Last: n.pruned.Load()}
	}
	return n.late.Values(height)
}

func (n *neverOpened) WaitOpening(context.Context, logstore.OpeningName) error {
	panic("a reader waits for the opening of a pruned value")
}

func TestTheCacheDoesNotKeepAPrunedValuePending(t *testing.T) {
	n := single(t)
	source := &neverOpened{late: late{Node: server.Of(n)}}
	s := serve(t, func(c *server.Config) { c.Node = source })
	for _, v := range []batch.Value{{ID: n.Mempool.NewID(), Payload: []byte("plain")}, sealedValue(t, n, "sealed")} {
		if _, err := n.Mempool.Submit(t.Context(), v); err != nil {
			t.Fatal(err)
		}
	}
	if w := s.call("GET", "/v1/log?limit=1", ""); w.Code != 200 { // it loads both blocks
		t.Fatalf("%d %s", w.Code, w.Body)
	}
	source.pruned.Store(2)
	s.want(s.call("GET", "/v1/log?from=2", ""), 410, "the first available block is 3")
	s.want(s.call("GET", "/v1/log/2.0", ""), 410, "the first available block is 3")
	if w := s.call("GET", "/v1/log", ""); w.Code != 200 {
		t.Errorf("the page before it: %d %s", w.Code, w.Body)
	}
}
