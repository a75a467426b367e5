package bench

import (
	"testing"
	"time"

	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// A value that a node does not show counts as unread, and with the time that it has waited.
func TestReaders(t *testing.T) {
	defer func(d time.Duration) { drainTime = d }(drainTime)
	log := apitest.New()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	conf := Config{Nodes: []Node{{URL: url}, {URL: url}}, Size: 10, Rate: 100, Seconds: 0.1, Clients: 1, Read: true}
	r, err := Run(t.Context(), conf)
	if err != nil || r.Read.Missing != 0 || r.Read.P50 <= 0 {
		t.Fatalf("%+v, %v", r.Read, err)
	}
	conf.Nodes[1].URL, _ = apitest.Serve(t, server.Config{Node: apitest.New()}) // gets no values
	drainTime = 100 * time.Millisecond
	if r, err = Run(t.Context(), conf); err != nil || r.Read.Missing < 10 || r.Read.P99 < 99 {
		t.Fatalf("%+v, %v", r.Read, err)
	}
}
