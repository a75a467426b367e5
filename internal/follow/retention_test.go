package follow

import (
	"errors"
	"sync/atomic"
	"testing"

	"abad/internal/logstore"
	"abad/internal/server/apitest"
	"abad/internal/testnet"
)

// A follower deletes old values, but none that its unsealer or its tiles have yet to read.
func TestRetain(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	height := submit(t, c, texts("value ", 12)...)
	conf := config(t, c, c.URLs...)
	f, api, stop := run(t, conf)
	same(t, c, f, api, height)
	stop()

	conf.Retain, conf.Unneeded = logstore.Retention{Blocks: 2}, func() uint64 { return 5 }
	f, err := New(conf)
	if err != nil {
		t.Fatal(err)
	}
	if err := f.prune(t.Context()); err != nil || f.First() != 1 {
		t.Errorf("before the unsealer has run, the values begin with block %d: %v", f.First(), err)
	}
	if err := f.store.Close(); err != nil {
		t.Fatal(err)
	}

	var tiles atomic.Uint64
	conf.Unneeded = tiles.Load
	f, _, _ = run(t, conf)
	if err := f.WaitCertificate(t.Context(), submit(t, c, "last")); err != nil {
		t.Fatal(err)
	}
	c.Kill(0)
	tiles.Store(5)
	testnet.Eventually(t, "it prunes without a block or a node", func() bool {
		_, err := f.Values(1)
		return errors.Is(err, logstore.ErrPruned)
	})
	if _, err := f.Values(6); err != nil {
		t.Errorf("a block that the tiles need: %v", err)
	}
}
