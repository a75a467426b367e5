package follow

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"abad/api"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
)

func proxyTo(t *testing.T, node string) http.Handler {
	t.Helper()
	target, err := url.Parse(node)
	if err != nil {
		t.Fatal(err)
	}
	return &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }}
}

// withBeacons returns the address of a node whose route for beacons is another.
func withBeacons(t *testing.T, node string, serve http.HandlerFunc) string {
	t.Helper()
	mux := http.NewServeMux()
	mux.Handle("/", proxyTo(t, node))
	mux.Handle("/v1/beacons", serve)
	between := httptest.NewServer(mux)
	t.Cleanup(between.Close)
	return between.URL
}

// A follower stores the true beacon of every block although nobody asks for it, and serves it.
func TestBeaconsAtAFollower(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	node := c.Nodes[0]
	height := submit(t, c, texts("throw", 10)...)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	if err := node.WaitBeacon(ctx, height); err != nil {
		t.Fatal(err)
	}
	first, err := connect(t, c.URLs[0]).Beacon(ctx, 1)
	if err != nil {
		t.Fatal(err)
	}
	liar := withBeacons(t, c.URLs[0], func(w http.ResponseWriter, _ *http.Request) {
		var list api.Beacons
		for h := range height {
			list.Beacons = append(list.Beacons, api.Beacon{Round: h + 1, Signature: first.Signature})
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(list)
	})
	denier := withBeacons(t, c.URLs[0], func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(api.Beacons{Lost: []uint64{1, 2, 3}})
	})
	released := withBeacons(t, c.URLs[0], func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		http.Error(w, `{"error":"nothing is at \"/v1/beacons\""}`, http.StatusNotFound)
	})
	for name, sources := range map[string][]string{"beside liars": {liar, denier, c.URLs[0]}, "from an earlier release": {released}} {
		f, reader, stop := run(t, config(t, c, sources...))
		for h := uint64(1); h <= height; h++ {
			err := f.WaitBeacon(ctx, h)
			got, _ := f.StoredBeacon(h)
			if want, _ := node.StoredBeacon(h); err != nil || !bytes.Equal(got, want) {
				t.Fatalf("%s, block %d: %x, %v", name, h, got, err)
			}
		}
		if got, err := reader.Beacon(ctx, 1); err != nil || got != first {
			t.Errorf("%s: %+v, %v", name, got, err)
		}
		stop()
	}
}

// The follower gets no beacon until the nodes have pruned its first headers, and one of them is dead.
func TestBeaconsThatTheNodesHavePruned(t *testing.T) {
	tier.Slow(t)
	c := apitest.StartClusterWith(t, 4, func(conf *node.Config) {
		conf.Retain = logstore.Retention{Blocks: 20, Headers: 30}
		conf.SetMemory(ledger.Limits{Blocks: 16, Span: 1, Uncertified: 2 * ledger.MilestoneBlocks})
	}, nil)
	var pruned atomic.Bool
	honest := proxyTo(t, c.URLs[0])
	source := withBeacons(t, c.URLs[0], func(w http.ResponseWriter, r *http.Request) {
		if pruned.Load() {
			honest.ServeHTTP(w, r)
		} else {
			http.Error(w, "not yet", http.StatusServiceUnavailable)
		}
	})
	conf := config(t, c, source)
	f, _, _ := run(t, conf)
	ctx, cancel := context.WithTimeout(t.Context(), testnet.ScaledTimeout(2*time.Minute))
	defer cancel()
	const old = 40
	hasOld := func(n *node.Node) bool { _, err := n.Block(old); return !errors.Is(err, logstore.ErrPruned) }
	for slices.ContainsFunc(c.Nodes, hasOld) {
		if err := f.WaitHeight(ctx, submit(t, c, texts("throw", 8)...)); err != nil {
			t.Fatal(err)
		}
	}
	c.Kill(3)
	pruned.Store(true)
	for h := uint64(1); h <= old; h++ {
		err := f.WaitBeacon(ctx, h)
		beacon, _ := f.StoredBeacon(h)
		if err := errors.Join(err, conf.Keys.Present.Verify(coin.BeaconMessage(h), beacon)); err != nil {
			t.Fatalf("block %d: %v", h, err)
		}
	}
}
