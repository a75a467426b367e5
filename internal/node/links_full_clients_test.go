package node_test

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/api"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testnet"
	"abad/internal/tier"
)

// duplex takes the answers of a stream.
type duplex struct{ *httptest.ResponseRecorder }

func (duplex) EnableFullDuplex() error          { return nil }
func (duplex) SetReadDeadline(time.Time) error  { return nil }
func (duplex) SetWriteDeadline(time.Time) error { return nil }

// No client can lock out the others. One client's streams keep the links full, and another submits a few bytes twice a second.
func TestStreamsOnFullLinksLockOutNoOtherClient(t *testing.T) {
	tier.Slow(t)
	for name, c := range map[string]struct {
		streams, size int
		uplink        float64
		other         string
	}{
		"one stream":       {1, 5000, 300e3, "127.0.0.1:2"},
		"six streams":      {6, 1000, 1e6, "192.0.2.1:1"},
		"the same machine": {6, 1000, 1e6, "127.0.0.1:2"},
	} {
		t.Run(name, func(t *testing.T) {
			testnet.Bubble(t, func(t *testing.T) {
				submitBesideStreams(t, node.BehindAThinLink(t, c.uplink), c.streams, c.size, c.other)
			})
		})
	}
}

func submitBesideStreams(t *testing.T, n *node.Node, streams, size int, other string) {
	srv, err := server.New(server.Config{Node: server.Of(n)})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	post := func(from, path string, body io.Reader) int {
		w, r := httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, "POST", "http://127.0.0.1:7500"+path, body)
		r.RemoteAddr = from
		srv.ServeHTTP(duplex{w}, r)
		return w.Code
	}
	var streaming, others sync.WaitGroup
	defer streaming.Wait()
	defer stop()
	for range streams {
		values, feed := io.Pipe()
		defer feed.Close()
		streaming.Go(func() {
			if code := post("127.0.0.1:1", "/v1/values/stream", values); ctx.Err() == nil {
				t.Errorf("a stream has ended: %d", code)
			}
		})
		streaming.Go(func() {
			for err := error(nil); err == nil; {
				_, err = feed.Write(api.AppendValue(nil, n.Mempool.NewID(), make([]byte, size)))
			}
		})
	}
	time.Sleep(10 * time.Second)

	codes := make([]int, 10)
	for i := range codes {
		others.Go(func() { codes[i] = post(other, "/v1/values?timeout=5s", strings.NewReader("small")) })
		time.Sleep(time.Second / 2)
	}
	others.Wait()
	if t.Log(codes); slices.Max(codes) != http.StatusOK {
		t.Error("the other client's values have no receipts after 5 s")
	}
}
