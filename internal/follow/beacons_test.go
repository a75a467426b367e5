package follow

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"testing"
	"time"

	"abad/api"
	"abad/internal/server/apitest"
)

// withBeacons returns the address of a node whose route for beacons is another.
func withBeacons(t *testing.T, node string, serve http.HandlerFunc) string {
	t.Helper()
	target, err := url.Parse(node)
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle("/", &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }})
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
