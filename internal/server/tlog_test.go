package server_test

import (
	"bufio"
	"bytes"
	"context"
	"crypto/ed25519"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"abad/batch"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/internal/node/mempool"
	"abad/internal/server"
	"abad/internal/server/read"
	"abad/internal/testing/apitest"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/internal/transparency"
	"abad/internal/transparency/c2sp"
)

// runTlog publishes the log of a node, which reads like that of a follower.
func runTlog(t *testing.T, n *node.Node) *transparency.Log {
	t.Helper()
	key := func(seed byte) ed25519.PrivateKey { return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{seed}, 32)) }
	l, err := transparency.Open(transparency.Config{
		Tiles: t.TempDir(), State: t.TempDir(), Origin: "logs.example", LogKey: key(1), CosignerKey: key(2), Log: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	testnet.Go(t, func(ctx context.Context) error { return l.Run(ctx, n) })
	return l
}

// The routes are as tlog-tiles and tlog-witness want them, and need no token.
func TestTlogRoutes(t *testing.T) {
	n := single(t)
	l := runTlog(t, n)
	open, _ := apitest.Serve(t, server.Config{Node: server.Of(n), Tlog: l})
	url, _ := apitest.Serve(t, server.Config{Node: server.Of(n), Tlog: l, Limits: server.Limits{Watching: 2}, Policy: func() access.Policy { return access.Policy{Enforced: true} }})
	c, err := client.New(client.Config{URL: open})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	long := strings.Repeat("long ", 1000) // it is compressed
	var last client.Receipt
	for _, value := range []string{"one", long} {
		if last, err = c.Submit(t.Context(), []byte(value)); err != nil {
			t.Fatal(err)
		}
	}
	text, err := c.TlogProof(t.Context(), last.ID)
	if err != nil {
		t.Fatal(err)
	}
	proof, err := c2sp.ParseProof(text)
	if err != nil || proof.Index != 1 {
		t.Fatalf("%s: %v", text, err)
	}
	request := "old 2\n\n" + string(proof.Note)
	padded := func(length int) string { // with the signature of a stranger
		line := "— x " + strings.Repeat("A", 400) + "\n"
		return request + strings.Replace(line, "x", strings.Repeat("x", 1+length-len(request)-len(line)), 1)
	}
	for range 10 { // strangers with the same address, whose bodies do not come
		conn, err := net.Dial("tcp", strings.TrimPrefix(url, "http://"))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		fmt.Fprint(conn, "POST /tlog/add-checkpoint HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Length: 60000\r\n\r\n")
		if line, err := bufio.NewReader(conn).ReadString('\n'); !strings.Contains(line, " 100 ") {
			t.Fatal(line, err)
		}
	}
	const plain, binary, json, forEver = "text/plain; charset=utf-8", "application/octet-stream", "application/json", "public, max-age=31536000, immutable"
	for _, tt := range []struct {
		path, body        string
		status            int
		kind, cache, want string
	}{
		{"/tlog/checkpoint", "", 200, plain, "no-store", string(proof.Note)},
		{"/tlog/policy?t=1", "", 200, plain, "no-store", "log logs.example+"},
		{"/tlog/tile/entries/000.p/2", "", 200, binary, forEver, "\x00\x03one\x13\x88" + long},
		{"/tlog/tile/entries/000.p/1", "", 200, binary, forEver, "\x00\x03one"},
		{"/tlog/tile/0/000.p/1", "", 200, binary, forEver, string(proof.Hashes[0][:])},
		{"/tlog/tile/0/000.p/3", "", 404, json, "no-store", ""},
		{"/tlog/tile/0/000", "", 404, json, "no-store", ""},
		{"/tlog/tile/0/000.p", "", 404, json, "no-store", ""},
		{"/tlog/tile/..%2Fpolicy", "", 404, json, "no-store", ""},
		{"/tlog/add-checkpoint", request, 200, plain, "no-store", "— follower-"},
		{"/tlog/add-checkpoint", padded(c2sp.MaxRequest), 200, plain, "no-store", "— follower-"},
		{"/tlog/add-checkpoint", padded(c2sp.MaxRequest + 1), 413, json, "no-store", ""},
		{"/tlog/add-checkpoint", strings.Replace(request, "old 2", "old 0", 1), 409, "text/x.tlog.size", "no-store", "2\n"},
		{"/tlog/add-checkpoint", strings.Replace(request, "logs.example\n", "other\n", 1), 404, json, "no-store", ""},
		{fmt.Sprintf("/v1/values/%s/tlog-proof", last.ID), "", 401, json, "no-store", ""},
	} {
		method := http.MethodGet
		if tt.body != "" {
			method = http.MethodPost
		}
		req, err := http.NewRequestWithContext(t.Context(), method, url+tt.path, strings.NewReader(tt.body))
		if err != nil {
			t.Fatal(err)
		}
		resp, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(resp.Body)
		resp.Body.Close()
		if err != nil || resp.StatusCode != tt.status || resp.Header.Get("Content-Type") != tt.kind || resp.Header.Get("Cache-Control") != tt.cache ||
			!strings.HasPrefix(string(body), tt.want) || tt.kind == binary && (len(body) != len(tt.want) || resp.Uncompressed != (len(body) > len(long))) {
			t.Errorf("%s %.20q: %d %v %.200q, %v", tt.path, tt.body, resp.StatusCode, resp.Header, body, err)
		}
	}
}

// Strangers come through proxies, under other names and from other sites' pages. That opens nothing else.
func TestTlogForStrangers(t *testing.T) {
	n := single(t)
	l := runTlog(t, n)
	url, _ := apitest.Serve(t, server.Config{Node: server.Of(n), Tlog: l})
	c, err := client.New(client.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	receipt, err := c.Submit(t.Context(), []byte("one"))
	if err == nil {
		_, err = c.TlogProof(t.Context(), receipt.ID)
	}
	if err != nil {
		t.Fatal(err)
	}
	for _, tokens := range []bool{false, true} {
		s, err := server.New(server.Config{
			Node: server.Of(n), Tlog: l, Origins: []string{"https://ops.example"}, Policy: func() access.Policy { return access.Policy{Enforced: tokens} },
		})
		if err != nil {
			t.Fatal(err)
		}
		for request, want := range map[string]int{
			"GET /tlog/checkpoint": 200, "GET /tlog/policy": 200, "HEAD /tlog/tile/0/000.p/1": 200, "GET /tlog/tile/entries/000.p/1": 200,
			"GET /tlog/tile/0/001": 404, "OPTIONS /tlog/checkpoint": 204, "POST /tlog/add-checkpoint": 400,
			"GET /v1/log": 403, "GET /tlog/info": 403, "GET /tlog/public/1": 403, "GET /tlog%2Ftile%2F/info": 403,
		} {
			method, path, _ := strings.Cut(request, " ")
			r, w := httptest.NewRequest(method, "http://logs.example"+path, nil), httptest.NewRecorder()
			for name, value := range map[string]string{
				"Origin": "https://reader.example", "Sec-Fetch-Site": "cross-site", "X-Forwarded-For": "192.0.2.7", "Range": "bytes=1-2", "Access-Control-Request-Method": "GET",
			} {
				r.Header.Set(name, value)
			}
			if s.ServeHTTP(w, r); w.Code != want || (w.Header().Get("Access-Control-Allow-Origin") == "*") != (want != 403) {
				t.Errorf("tokens %v, %s: %d %v %s", tokens, request, w.Code, w.Header(), w.Body)
			}
		}
	}
}

// lagging is a follower that does not have the last block when it is first asked.
type lagging struct {
	read.Source
	misses atomic.Int32
	ready  bool
}

func (l *lagging) Height() uint64 { return l.Source.Height() - 1 }

func (l *lagging) Find(ctx context.Context, id batch.ValueID) (mempool.Receipt, error) {
	if l.misses.Add(-1) >= 0 {
		return mempool.Receipt{}, logstore.ErrNotFound
	}
	return l.Source.Find(ctx, id)
}

func (l *lagging) Status(context.Context) (s node.Status, _ error) {
	s.Ready = l.ready
	return s, nil
}

// A proof waits for its value, and only a follower that is up to date says that there is none.
func TestTlogProofWaits(t *testing.T) {
	tier.Slow(t)
	n := single(t)
	l := runTlog(t, n)
	url, _ := apitest.Serve(t, server.Config{Node: server.Of(n)})
	c, err := client.New(client.Config{URL: url})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	receipt, err := c.Submit(t.Context(), []byte("one"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := c.Proof(t.Context(), receipt.ID); err != nil {
		t.Fatal(err)
	}
	var asking sync.WaitGroup
	defer asking.Wait()
	for _, tt := range []struct {
		misses int32
		ready  bool
		want   int
	}{{1, true, 200}, {1000, true, 404}, {1000, false, 503}} {
		source := &lagging{Source: n, ready: tt.ready}
		source.misses.Store(tt.misses)
		s, err := server.New(server.Config{Follower: source, Tlog: l})
		if err != nil {
			t.Fatal(err)
		}
		asking.Go(func() {
			w := httptest.NewRecorder()
			if s.ServeHTTP(w, httptest.NewRequest(http.MethodGet, fmt.Sprintf("http://localhost/v1/values/%s/tlog-proof", receipt.ID), nil)); w.Code != tt.want {
				t.Errorf("%+v: %d %s", tt, w.Code, w.Body)
			}
		})
	}
}
