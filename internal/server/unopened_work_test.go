package server_test

import (
	"strings"
	"sync/atomic"
	"testing"

	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/server"
)

// beforeAGap has block 1 with values whose openings are missing, and lacks block 2.
type beforeAGap struct {
	late
	values []batch.Value
	reads  atomic.Int64
}

func (n *beforeAGap) Height() uint64 { return 2 }
func (n *beforeAGap) First() uint64  { return 3 }

func (n *beforeAGap) Values(height uint64) ([]batch.Value, error) {
	if height == 2 {
		return nil, logstore.GapError{First: 2, Last: 2}
	}
	n.reads.Add(1)
	return n.values, nil
}

func TestPendingValuesBeforeAGapDoNotReloadTheirBlock(t *testing.T) {
	n := single(t)
	source := &beforeAGap{late: late{Node: server.Of(n)}}
	for range 200 {
		source.values = append(source.values, sealedValue(t, n, "bid"))
	}
	s := serve(t, func(c *server.Config) { c.Node = source })
	w := s.call("GET", "/v1/log?from=1", "")
	if pending := strings.Count(w.Body.String(), `"pending"`); w.Code != 200 || pending != 200 {
		t.Fatalf("%d, with %d pending values", w.Code, pending)
	}
	if reads := source.reads.Load(); reads > 10 {
		t.Errorf("one page read its block %d times", reads)
	}
}
