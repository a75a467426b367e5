package follow

import (
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"abad/internal/log/logstore"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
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

	var asked atomic.Bool
	conf.wait, conf.Unneeded = 5*time.Minute, func() uint64 {
		if !asked.Swap(true) { // the tiles are still behind when it begins to wait for a block
			return 0
		}
		return 5
	}
	f, _, _ = run(t, conf)
	testnet.Eventually(t, "it prunes while the log is quiet", func() bool {
		_, err := f.Values(1)
		return errors.Is(err, logstore.ErrPruned)
	})
	if _, err := f.Values(6); err != nil {
		t.Errorf("a block that the tiles need: %v", err)
	}
}

func growUntilHeadersArePruned(t *testing.T, c *apitest.Cluster, f *Follower) {
	t.Helper()
	for i := 0; f.store.FirstBlock() == 1; i++ { // it prunes between blocks
		if err := f.WaitCertificate(t.Context(), submit(t, c, "more")); err != nil || i == 100 {
			t.Fatalf("no header is pruned: %v", err)
		}
	}
}

// A follower that catches up gets one certificate for many blocks. A block that pruning spares may thus have none, and is served all the same.
func TestASparedBlockWithoutACertificate(t *testing.T) {
	tier.Slow(t)
	c := apitest.StartCluster(t, 1, nil)
	submit(t, c, texts("value ", 200)...)
	conf := config(t, c, c.URLs...)
	conf.Retain = logstore.Retention{Blocks: 5, Headers: 10}
	f, api, _ := run(t, conf)
	growUntilHeadersArePruned(t, c, f)
	if block, err := api.Block(t.Context(), 1); err != nil || block.Certificate == nil {
		t.Errorf("block 1 has the certificate %v, want one: %v", block.Certificate, err)
	}
	if _, err := api.Certificate(t.Context(), 1); err != nil {
		t.Errorf("the certificate of block 1: %v", err)
	}
	if _, err := f.Certificate(t.Context(), 2); !errors.Is(err, logstore.ErrPruned) {
		t.Errorf("the certificate of block 2: %v, want %v", err, logstore.ErrPruned)
	}
}

// Readers of pruned headers get 410.
func TestRetainHeaders(t *testing.T) {
	tier.Slow(t)
	c := apitest.StartCluster(t, 1, nil)
	conf := config(t, c, c.URLs...)
	conf.Retain = logstore.Retention{Blocks: 5, Headers: 10}
	f, _, stop := run(t, conf)
	submit(t, c, texts("value ", 200)...)
	growUntilHeadersArePruned(t, c, f)
	stop()
	conf.Retain.Headers = 0 // so that the first block stays the same
	f, source, _ := run(t, conf)
	if err := f.WaitCertificate(t.Context(), submit(t, c, "after a restart")); err != nil {
		t.Fatal(err)
	}
	first := f.store.FirstBlock()
	for path, want := range map[string]int{
		"/v1/blocks/1": http.StatusOK, fmt.Sprint("/v1/blocks/", first): http.StatusOK, "/v1/blocks/9999": http.StatusNotFound,
		fmt.Sprint("/v1/blocks/", first-1): http.StatusGone, "/v1/blocks/2/certificate": http.StatusGone, "/public/2": http.StatusGone,
		"/v1/blocks?from=1": http.StatusGone, "/v1/log?from=2": http.StatusGone, "/v1/log/2.0": http.StatusGone, "/v1/log/2.0/proof": http.StatusGone,
	} {
		answer, err := http.Get(source.URL() + path)
		if err != nil {
			t.Fatal(err)
		}
		if answer.Body.Close(); answer.StatusCode != want {
			t.Errorf("%s: status %d, want %d", path, answer.StatusCode, want)
		}
	}
}
