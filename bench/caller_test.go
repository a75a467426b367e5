package bench

import (
	"context"
	"crypto/x509"
	"errors"
	"math"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"testing"

	"abad/client"
	"abad/internal/base/access"
	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// Callers keep the rate over both protocols, each value has a request, and there are as many connections as asked for.
func TestRequests(t *testing.T) {
	for shared, want := range map[int]struct {
		proto       string
		connections int
	}{0: {"HTTP/1.1", 20}, 2: {"HTTP/2.0", 2}} {
		log, token := apitest.New(), access.NewToken()
		behind, _ := apitest.Serve(t, server.Config{Node: log, Policy: func() access.Policy {
			return access.Policy{Enforced: true, Grants: access.Grants{{Name: "bench", Hash: token.Hash(), Role: access.Submit}}}
		}})
		target, _ := url.Parse(behind)
		proxy := httputil.NewSingleHostReverseProxy(target)
		var mu sync.Mutex
		from, requests := map[string]bool{}, 0
		front := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			mu.Lock()
			if r.URL.Path == "/v1/values" && r.Proto == want.proto {
				from[r.RemoteAddr], requests = true, requests+1
			}
			mu.Unlock()
			proxy.ServeHTTP(w, r)
		}))
		front.EnableHTTP2 = true
		front.StartTLS()
		defer front.Close()
		roots := x509.NewCertPool()
		roots.AddCert(front.Certificate())
		r, err := Run(t.Context(), Config{
			Nodes: []Node{{URL: front.URL}}, Client: client.Config{Token: string(token), RootCAs: roots},
			Size: 5000, Rate: 400, Seconds: 0.5, Clients: 20, Requests: true, HTTP2: shared,
		})
		if n := values(t, log); err != nil || n != 200 || r.Missing+r.Refused+r.Moves != 0 || r.P50 <= 0 || !r.Requests || r.HTTP2 != shared {
			t.Errorf("%s: %v, %d values: %+v", want.proto, err, n, r)
		}
		if mu.Lock(); requests != 200 || len(from) != want.connections {
			t.Errorf("%s: %d requests on %d connections", want.proto, requests, len(from))
		}
		mu.Unlock()
	}
}

// Each value of a request in bulk gets its own answer, and the last request of a client has what is left.
func TestBulk(t *testing.T) {
	log := apitest.New()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	var receipts sync.Map
	r, err := Run(t.Context(), Config{
		Nodes: []Node{{URL: url}}, Size: 50, Rate: 400, Seconds: 0.5, Clients: 2, Requests: true, Bulk: 30,
		Answer: func(a client.Answer) { receipts.Store(a.ID, a.Receipt) },
	})
	if n := values(t, log); err != nil || n != 200 || log.Height() != 8 || r.Missing+r.Refused+r.Moves != 0 || r.Bulk != 30 {
		t.Fatalf("%v, %d values in %d blocks: %+v", err, n, log.Height(), r)
	}
	last, _ := log.Values(8)
	if got, _ := receipts.Load(last[7].ID); got.(client.Receipt).Block != 8 || got.(client.Receipt).Index != 7 {
		t.Errorf("the receipt of value 8.7 is %+v", got)
	}
	refuses, _ := apitest.Serve(t, server.Config{Node: picky{apitest.New()}})
	_, err = Run(t.Context(), Config{Nodes: []Node{{URL: refuses}}, Size: 50, Seconds: 0.2, Clients: 2, Requests: true, Bulk: 3})
	if err == nil || !strings.Contains(err.Error(), "expired") {
		t.Errorf("refused lines: %v", err)
	}
}

// The callers of a node that dies send their values to another one, under the same ids.
func TestRequestsMoveOver(t *testing.T) {
	log := apitest.New()
	stays, _ := apitest.Serve(t, server.Config{Node: log})
	took := make(chan struct{})
	goes, stop := apitest.Serve(t, server.Config{Node: mute{log, sync.OnceFunc(func() { close(took) })}})
	r, err := Run(t.Context(), Config{
		Nodes: []Node{{URL: stays}, {URL: goes, Process: killer(func() { <-took; stop() })}}, Size: 50, Rate: 400, Seconds: 0.5, Clients: 10,
		Requests: true, Faults: []Fault{{"kill", 1, 0.2}},
	})
	if n := values(t, log); err != nil || n != 200 || r.Moves == 0 || r.Missing != 0 || r.Refused != 0 {
		t.Fatalf("%v, %d values: %+v", err, n, r)
	}
}

// If no value gets in, the run says why.
func TestRequestsThatFail(t *testing.T) {
	guarded, _ := apitest.Serve(t, server.Config{Node: apitest.New(), Policy: func() access.Policy { return access.Policy{Enforced: true} }})
	refuses, _ := apitest.Serve(t, server.Config{Node: picky{apitest.New()}})
	stranger := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write(make([]byte, 4*maxAnswer)) }))
	defer stranger.Close()
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte("{}")) }))
	defer other.Close()
	for _, c := range []struct {
		url    string
		shared int
		want   string
	}{
		{guarded, 0, "a token is required"}, {refuses, 0, "expired"}, {stranger.URL, 0, "no value was committed"},
		{other.URL, 0, "invalid API response"}, {other.URL, 1, "over HTTP/2"},
	} {
		_, err := Run(t.Context(), Config{Nodes: []Node{{URL: c.url}}, Size: 50, Seconds: 0.2, Clients: 2, Requests: true, HTTP2: c.shared})
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("want %q: %v", c.want, err)
		}
	}
}

// If the cluster is stuck, callers still end with the context.
func TestRequestsOnAStuckCluster(t *testing.T) {
	log := apitest.New()
	log.Hold()
	url, _ := apitest.Serve(t, server.Config{Node: log})
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		log.AwaitQueued()
		cancel()
	}()
	_, err := Run(ctx, Config{Nodes: []Node{{URL: url}}, Size: 50, Seconds: 3600, Patience: 1 << 60, Clients: 2, Requests: true})
	if !errors.Is(err, context.Canceled) {
		t.Fatal(err)
	}
}

func TestConnections(t *testing.T) {
	c := Config{Nodes: make([]Node, 4), Clients: 1000}
	const need = 1000 + 5*otherFiles
	if err := c.checkConnections(need - 1); c.checkConnections(need) != nil || err == nil || !strings.Contains(err.Error(), "ulimit -n") {
		t.Errorf("with one file too few: %v", err)
	}
	for shared, ok := range map[int]bool{1: true, 250: true, 251: false, math.MaxInt: false} {
		if c.HTTP2 = shared; (c.checkConnections(need) == nil) != ok {
			t.Errorf("%d connections to each node: %v", shared, c.checkConnections(need))
		}
	}
}
