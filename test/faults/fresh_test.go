package faults

import (
	"errors"
	"slices"
	"testing"

	"abad/api"
	"abad/client"
	"abad/internal/testing/tier"
)

// Fresh reads fail until n-f nodes know them, and work from then on.
func TestFreshReadsDuringAnUpgrade(t *testing.T) {
	tier.Release(t)
	t.Parallel()
	m := newMixed(t, releases[slices.IndexFunc(releases, func(r release) bool { return r.commit == "34f4a9c" })])
	m.startAll()
	m.ready(m.all()...)
	fails := func(node int, code api.Code) {
		t.Helper()
		height, err := m.nodes[node].client.Fresh(within(t))
		if refused, is := errors.AsType[*client.Error](err); !is || refused.Code != code {
			t.Errorf("node %d: height %d, %v, want %s", node, height, err, code)
		}
	}
	fails(0, api.CodeUnknownParameter)
	for i := range 2 {
		m.replace(i, program)
		fails(i, api.CodeNotFresh)
	}
	m.replace(2, program)
	receipt, err := m.nodes[3].client.Submit(within(t), []byte("at the old node"))
	if err != nil {
		t.Fatal(err)
	}
	if height, err := m.nodes[2].client.Fresh(within(t)); err != nil || height < receipt.Block {
		t.Errorf("height %d after block %d, %v", height, receipt.Block, err)
	}
}
