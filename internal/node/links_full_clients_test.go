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
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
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
			besideStreams(t, c.uplink, 0, c.streams, c.size, func(t *testing.T, post poster) {
				var others sync.WaitGroup
				codes := make([]int, 10)
				for i := range codes {
					others.Go(func() { codes[i] = post(c.other, "/v1/values?timeout=20s", strings.NewReader("small")).Code })
					time.Sleep(time.Second / 2)
				}
				others.Wait()
				if t.Log(codes); slices.Max(codes) != http.StatusOK {
					t.Error("the other client's values have no receipts after 20 s")
				}
			})
		})
	}
}

type poster func(from, path string, body io.Reader) *httptest.ResponseRecorder

// besideStreams calls do when streams from 127.0.0.1 have kept a node's links full for a while. They offer so many times what
// the links carry; 0: as much as they can, so they begin with a burst.
func besideStreams(t *testing.T, uplink, times float64, streams, size int, do func(*testing.T, poster)) {
	testnet.Bubble(t, func(t *testing.T) {
		n := node.BehindAThinLink(t, uplink)
		srv, err := server.New(server.Config{Node: server.Of(n)})
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithCancel(t.Context())
		post := func(from, path string, body io.Reader) *httptest.ResponseRecorder {
			w, r := httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, "POST", "http://127.0.0.1:7500"+path, body)
			r.RemoteAddr = from
			srv.ServeHTTP(duplex{w}, r)
			return w
		}
		var streaming sync.WaitGroup
		defer streaming.Wait()
		defer stop()
		for range streams {
			values, feed := io.Pipe()
			defer feed.Close()
			streaming.Go(func() { post("127.0.0.1:1", "/v1/values/stream", values) })
			streaming.Go(func() {
				var pause time.Duration
				if times > 0 {
					pause = time.Duration(float64(streams*size) / (times * uplink / 3) * float64(time.Second))
				}
				for err := error(nil); err == nil; time.Sleep(pause) {
					_, err = feed.Write(api.AppendValue(nil, n.Mempool.NewID(), make([]byte, size)))
				}
			})
		}
		time.Sleep(15 * time.Second)
		do(t, post)
	})
}

// All users of a machine, or of a proxy, are one client. The stream of one must leave room for the bulk request of another.
func TestAStreamOnFullLinksLocksOutNoBulkRequest(t *testing.T) {
	tier.Slow(t)
	besideStreams(t, 300e3, 2, 1, 5000, func(t *testing.T, post poster) {
		const lines = 60
		began := time.Now()
		w := post("127.0.0.1:2", "/v1/bulk?timeout=40s", strings.NewReader(strings.Repeat(`{"text":"`+strings.Repeat("x", 5000)+"\"}\n", lines)))
		got := strings.Count(w.Body.String(), `"index"`)
		if t.Log(w.Code, got, time.Since(began)); got != lines {
			t.Errorf("%d of %d lines have a receipt; the status is %d", got, lines, w.Code)
		}
	})
}
