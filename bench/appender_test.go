package bench

import (
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"abad/client"
	"abad/internal/testing/apitest"
)

// Every planned entry is in a topic, and no request waits for an earlier one: the first is held until the second arrives.
func TestTopics(t *testing.T) {
	node := apitest.StartCluster(t, 1, nil).URLs[0]
	to, _ := url.Parse(node)
	proxy, second := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(to) }}, make(chan struct{})
	var posts atomic.Int64
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			if posts.Add(1) == 2 {
				close(second)
			}
			select {
			case <-second:
			case <-t.Context().Done():
			}
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(front.Close)
	// Each of these needs a request of its own.
	r, err := Run(t.Context(), Config{Nodes: []Node{{URL: front.URL}}, Size: 600_000, Rate: 20, Seconds: 0.1, Topics: true})
	if err != nil || !r.Topics || r.Missing+r.Refused > 0 || r.P50 <= 0 {
		t.Fatalf("%+v, %v", r, err)
	}
	if r, err = Run(t.Context(), Config{Nodes: []Node{{URL: front.URL}}, Size: 10, Rate: 1000, Seconds: 0.1, Clients: 2, Topics: true}); err != nil || r.Missing+r.Refused > 0 {
		t.Fatalf("%+v, %v", r, err)
	}
	c, err := client.New(client.Config{URL: node})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	topics, entries := 0, uint64(0)
	for topic, err := range c.Topics(t.Context(), "bench/") {
		if err != nil {
			t.Fatal(err)
		}
		topics, entries = topics+1, entries+topic.Count
	}
	if topics != 3 || entries != 102 || posts.Load() >= 102 {
		t.Errorf("%d topics have %d entries, from %d requests", topics, entries, posts.Load())
	}
	var out strings.Builder
	if err := PrintBeside(&out, Result{}, r); err != nil || !strings.Contains(out.String(), "topics") {
		t.Errorf("%v: %s", err, &out)
	}
}

func TestCountOnce(t *testing.T) {
	for name, c := range map[string]struct {
		numbers        []uint64
		unknown, count uint64
		want           bool
	}{
		"in any order":          {[]uint64{2, 3, 1}, 0, 3, true},
		"one without a receipt": {[]uint64{1, 3}, 1, 3, true},
		"a number twice":        {[]uint64{1, 1}, 0, 2, false},
		"no number":             {[]uint64{0, 1}, 0, 1, false},
		"a gap":                 {[]uint64{1, 3}, 0, 3, false},
		"lost":                  {[]uint64{1, 2}, 0, 1, false},
		"duplicated":            {[]uint64{1, 2}, 0, 3, false},
	} {
		if countOnce(c.numbers, c.unknown, c.count) != c.want {
			t.Errorf("%s: want %v", name, c.want)
		}
	}
}
