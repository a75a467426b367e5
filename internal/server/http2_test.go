package server_test

import (
	"bufio"
	"bytes"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/access"
	"abad/internal/httpio"
	"abad/internal/page"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/internal/testing/certtest"
	"abad/internal/testing/tier"
)

// shared is a connection of HTTP/2.
type shared struct {
	t *testing.T
	*http.ClientConn
}

// share opens one. Its client takes only 64 KiB of an answer that nobody reads.
func (p *piped) share(address string) shared {
	p.t.Helper()
	via := &http.Transport{
		Protocols: new(http.Protocols), HTTP2: &http.HTTP2Config{MaxReceiveBufferPerStream: 64 << 10},
		DialContext: func(context.Context, string, string) (net.Conn, error) {
			client, server := net.Pipe()
			p.in.conns <- from{server, address}
			return client, nil
		},
	}
	via.Protocols.SetUnencryptedHTTP2(true)
	c, err := via.NewClientConn(p.t.Context(), "http", "localhost:7500")
	if err != nil {
		p.t.Fatal(err)
	}
	return shared{p.t, c}
}

func (c shared) send(ctx context.Context, method, path string, body io.Reader) (*http.Response, error) {
	req, err := http.NewRequestWithContext(ctx, method, "http://localhost:7500"+path, body)
	if err != nil {
		return nil, err
	}
	return c.RoundTrip(req)
}

func (c shared) open(method, path string, body io.Reader) *http.Response {
	c.t.Helper()
	resp, err := c.send(c.t.Context(), method, path, body)
	if err != nil {
		c.t.Fatal(err)
	}
	return resp
}

func (c shared) want(method, path string, body io.Reader, status int, text string) {
	c.t.Helper()
	resp, err := c.send(c.t.Context(), method, path, body)
	if err != nil {
		c.t.Errorf("%s %s: %v", method, path, err)
		return
	}
	defer resp.Body.Close()
	if got, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != status || !strings.Contains(string(got), text) {
		c.t.Errorf("%s %s: status %d %.200s (%v), want %d with %q", method, path, resp.StatusCode, got, err, status, text)
	}
}

// works checks that the server gets all of a large body at once.
func (c shared) works() {
	c.t.Helper()
	began := time.Now()
	c.want("POST", "/v1/values", io.MultiReader(bytes.NewReader(make([]byte, 1<<20+1))), 413, "over the limit") // of unknown length
	if took := time.Since(began); took > 2*httpio.SharedLingerPause {
		c.t.Errorf("other requests of the connection took %v", took)
	}
}

func (c shared) values() *valueStream {
	c.t.Helper()
	in, out := io.Pipe()
	resp := c.open("POST", "/v1/values/stream", in)
	if resp.StatusCode != 200 {
		c.t.Fatal(resp.Status)
	}
	return &valueStream{t: c.t, body: out, resp: resp, in: bufio.NewReader(resp.Body)}
}

// stalled is a body that ends after its first byte only when it is closed.
func stalled() io.Reader {
	in, out := io.Pipe()
	go io.WriteString(out, "x")
	return in
}

func inBubble(t *testing.T, change func(*server.Config), test func(*testing.T, *piped, shared)) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, change)
		defer p.end()
		c := p.share("127.0.0.1:1")
		defer c.Close()
		test(t, p, c)
	})
}

// Streams count as waiting submissions, and one that the client gives up frees its place.
func TestStreamsWait(t *testing.T) {
	inBubble(t, func(c *server.Config) { c.Limits.Waiting = 2 }, func(t *testing.T, p *piped, c shared) {
		p.log.Hold()
		ctx, giveUp := context.WithCancel(t.Context())
		go c.send(ctx, "POST", "/v1/values", strings.NewReader("gone"))
		go c.want("POST", "/v1/values?timeout=5m", strings.NewReader("stays"), 200, `"block":1`)
		synctest.Wait()
		c.want("POST", "/v1/values", strings.NewReader("third"), 429, "too many submissions")
		giveUp()
		time.Sleep(2 * httpio.IdleTimeout) // no deadline ends the one that waits
		if p.srv.InUse()[0] != 1 {
			t.Errorf("%v in use", p.srv.InUse())
		}
		p.log.Commit()
		synctest.Wait()
	})
}

// A slow body and an early answer end their stream, and not the connection.
func TestSlowStream(t *testing.T) {
	inBubble(t, nil, func(t *testing.T, p *piped, c shared) {
		began := time.Now()
		c.want("POST", "/v1/values", stalled(), 408, "did not arrive")
		c.want("POST", "/v1/values?wrong=1", stalled(), 400, "no parameter")
		if took := time.Since(began); took != httpio.ReadTimeout+httpio.SharedLingerPause {
			t.Errorf("after %v", took)
		}
		c.want("GET", "/healthz", nil, 200, "alive")
		c.works()
	})
}

// If memory for bodies runs out, the slowest stream loses its place.
func TestSlowestStreamIsCut(t *testing.T) {
	inBubble(t, func(c *server.Config) {
		c.Limits.Bodies = 1
		c.Node.(*apitest.Log).SetMaxValue(1000)
	}, func(t *testing.T, p *piped, c shared) {
		for range 32 {
			go c.send(t.Context(), "POST", "/v1/values", stalled())
		}
		synctest.Wait()
		c.want("POST", "/v1/values", io.MultiReader(strings.NewReader("x")), 429, "too many request bytes")
		time.Sleep(2 * time.Second)
		c.want("POST", "/v1/values", io.MultiReader(strings.NewReader("x")), 200, "")
	})
}

// A reader that takes nothing loses its stream. One that waits for values does not, nor does it hold up others.
func TestStreamReaders(t *testing.T) {
	inBubble(t, nil, func(t *testing.T, p *piped, c shared) {
		c.want("POST", "/v1/values", bytes.NewReader(make([]byte, 1<<20)), 200, "")
		slow, waits := c.open("GET", "/v1/log/stream?from=1", nil), c.open("GET", "/v1/log/stream?from=2", nil)
		defer slow.Body.Close()
		defer waits.Body.Close()
		c.works()
		if p.srv.InUse()[2] != 2 {
			t.Errorf("%v in use", p.srv.InUse())
		}
		time.Sleep(httpio.WriteTimeout + httpio.IdleTimeout)
		if p.srv.InUse()[2] != 1 {
			t.Errorf("%v in use", p.srv.InUse())
		}
		c.want("POST", "/v1/values", strings.NewReader("next"), 200, "")
		for lines := bufio.NewScanner(waits.Body); lines.Text() != "id: 2.0"; {
			if !lines.Scan() {
				t.Fatal(lines.Err())
			}
		}
	})
}

// A full node stops reading all streams of values that a connection may have, for longer than any deadline. Other
// requests go on, and so do the streams afterwards.
func TestFullNodeLeavesTheConnectionOpen(t *testing.T) {
	inBubble(t, nil, func(t *testing.T, p *piped, c shared) {
		p.log.Busy(1 << 30)
		var streams []*valueStream
		for i := range httpio.MaxValueStreams - 1 { // after the last one the client would use another connection
			v := c.values()
			defer v.resp.Body.Close()
			v.sent = i * 100
			go func() {
				value := api.AppendValue(nil, valueID(1000*i+99), make([]byte, 1000))
				v.body.Write(value[:500]) // so that the server waits for the rest, with a deadline
				time.Sleep(time.Second)
				v.body.Write(value[500:])
				v.send(slices.Repeat([]string{strings.Repeat("x", 100_000)}, 10)...)
				v.body.Close()
			}()
			streams = append(streams, v)
		}
		time.Sleep(2 * httpio.ReadTimeout)
		c.works()
		p.log.Busy(0)
		for _, v := range streams {
			for range 11 {
				if a, err := v.answer(); err != nil || a.Kind != api.Placed {
					t.Fatalf("%+v %v", a, err)
				}
			}
			v.wantEnd()
		}
	})
	if free := httpio.SharedWindow - httpio.MaxValueStreams*httpio.StreamWindow; free < httpio.StreamWindow {
		t.Errorf("streams of values leave %d bytes of the window", free)
	}
}

// The same holds for a value that is larger than the stream's buffer.
func TestLargeValueWaitsInAStream(t *testing.T) {
	inBubble(t, nil, func(t *testing.T, p *piped, c shared) {
		p.log.Busy(1 << 30)
		v := c.values()
		v.send(strings.Repeat("x", 100_000))
		time.Sleep(2 * httpio.ReadTimeout)
		p.log.Busy(0)
		v.want("1.0")
		v.send("next")
		v.want("2.0")
		v.body.Write(api.AppendValue(nil, batch.ValueID{1}, []byte("late"))[:api.ValueHead+1])
		v.want("-408")
		v.wantEnd()
	})
}

// Bodies that nobody reads do not use up the window of the connection.
func TestUnreadBodies(t *testing.T) {
	inBubble(t, nil, func(t *testing.T, p *piped, c shared) {
		for range httpio.SharedWindow/httpio.StreamWindow + 1 {
			defer c.open("GET", "/v1/log/stream", bytes.NewReader(make([]byte, httpio.StreamWindow))).Body.Close()
		}
		synctest.Wait()
		c.works()
	})
}

// When the server stops, all streams get their last answers.
func TestStopEndsStreams(t *testing.T) {
	inBubble(t, nil, func(t *testing.T, p *piped, c shared) {
		p.log.Hold()
		events, v := c.open("GET", "/v1/log/stream", nil), c.values()
		v.send("one")
		var waiting sync.WaitGroup
		waiting.Go(func() { c.want("POST", "/v1/values", strings.NewReader("two"), 503, "stopping") })
		synctest.Wait()
		began := time.Now()
		p.stop()
		v.want("-503")
		v.wantEnd()
		if _, err := io.ReadAll(events.Body); err != nil {
			t.Error(err)
		}
		waiting.Wait()
		// Go's client hangs up by itself only if GOAWAY overtakes the last answer. If not, net/http waits a second for it.
		c.Close()
		p.done <- <-p.done
		if took := time.Since(began); took >= time.Second {
			t.Errorf("the server stopped after %v", took)
		}
	})
}

// A connection is served while any of its streams is, and otherwise idle.
func TestSharedConnectionKeepsItsPlace(t *testing.T) {
	inBubble(t, func(c *server.Config) { c.Limits.Connections, c.Limits.Waiting = 3, 2 }, func(t *testing.T, p *piped, c shared) {
		flood := func() {
			for range 5 {
				p.dial("")
				synctest.Wait()
			}
		}
		p.log.Hold()
		go c.want("POST", "/v1/values", strings.NewReader("waits"), 200, "")
		synctest.Wait()
		c.want("POST", "/v1/values?wait=false", strings.NewReader("does not"), 202, "")
		flood()
		p.log.Commit()
		synctest.Wait()
		if flood(); c.Err() == nil {
			t.Error("the idle connection is still open")
		}
	})
}

// An address gets half of the places for shared connections, and they are free again after their end.
func TestFewConnectionsAreShared(t *testing.T) {
	inBubble(t, func(c *server.Config) { c.Limits.Connections = 4 * httpio.SharedPart }, func(t *testing.T, p *piped, first shared) {
		try := func(address string, want bool) {
			t.Helper()
			conn := p.dialFrom(address, "PRI * ") // in two pieces
			io.WriteString(conn, "HTTP/2.0\r\n\r\nSM\r\n\r\n")
			var frame [9]byte
			if _, err := io.ReadFull(conn, frame[:]); (err == nil) != want {
				t.Errorf("%s: %q, %v", address, frame, err)
			}
		}
		first.want("GET", "/healthz", nil, 200, "alive")
		try("127.0.0.1:2", true)
		try("127.0.0.1:3", false)
		p.want(p.dial(head("PUT", "/healthz")), 405, "") // HTTP/1.1 goes on
		first.Close()
		synctest.Wait()
		try("127.0.0.1:4", true)
		try("10.0.0.1:1", true)
		try("10.0.0.2:1", true)
		try("10.0.0.3:1", false)
	})
}

// secured returns the TLS of a server, and of clients that trust it.
func secured(t *testing.T) (ofServer, ofClient *tls.Config) {
	chain, key := certtest.Files(t, t.TempDir(), "api", time.Now().Add(time.Hour))
	file, err := access.OpenCertificate(chain, key, func(error) {})
	if err != nil {
		t.Fatal(err)
	}
	roots, err := access.Trusted(chain)
	if err != nil {
		t.Fatal(err)
	}
	return access.ServerTLS(file, nil), &tls.Config{RootCAs: roots}
}

// With TLS, a client that finds no place for a shared connection gets HTTP/1.1.
func TestHTTP2IsOffered(t *testing.T) {
	ofServer, ofClient := secured(t)
	url, _ := apitest.Serve(t, server.Config{Node: apitest.New(), TLS: ofServer, Limits: server.Limits{Connections: 2 * httpio.SharedPart}})
	for i, c := range [][2]string{{"http/1.1", "http/1.1"}, {"h2 http/1.1", "h2"}, {"h2 http/1.1", "http/1.1"}, {"h2", "refused"}, {"", ""}} {
		conf := ofClient.Clone()
		conf.NextProtos = strings.Fields(c[0])
		got := "refused"
		if conn, err := tls.Dial("tcp", strings.TrimPrefix(url, "https://"), conf); err == nil {
			defer conn.Close()
			got = conn.ConnectionState().NegotiatedProtocol
		}
		if got != c[1] {
			t.Errorf("client %d offers %q and gets %q", i, c[0], got)
		}
	}
}

// Every method of every path gets the same status and headers over both protocols, also from other origins.
func TestBothProtocolsAnswerAlike(t *testing.T) {
	tier.Slow(t)
	ofServer, ofClient := secured(t)
	conf := server.Config{Node: apitest.New(), TLS: ofServer, Page: page.Handlers(), Origins: []string{"https://friend.example"}}
	url, _ := apitest.Serve(t, conf)
	paths := append(slices.Sorted(maps.Keys(serve(t, nil).srv.Paths())), "/", "/page/main.js", "/nothing")
	var clients [2]*http.Transport
	for i := range clients {
		clients[i] = &http.Transport{TLSClientConfig: ofClient.Clone(), ForceAttemptHTTP2: i == 1}
		defer clients[i].CloseIdleConnections()
	}
	ask := func(via *http.Transport, major int, method, path, origin string) string {
		var body io.Reader
		if method == "POST" {
			body = strings.NewReader("a value")
		}
		req, _ := http.NewRequestWithContext(t.Context(), method, url+regexp.MustCompile(`\{.*?\}`).ReplaceAllString(path, "1"), body)
		if origin != "" {
			req.Header = http.Header{"Origin": {origin}, "Access-Control-Request-Method": {"POST"}}
		}
		resp, err := via.RoundTrip(req)
		if err != nil || resp.ProtoMajor != major {
			t.Fatalf("%s %s: %v %v", method, path, resp, err)
		}
		defer resp.Body.Close()
		if resp.Header.Get("Content-Type") != "text/event-stream" {
			if _, err := io.Copy(io.Discard, resp.Body); err != nil {
				t.Errorf("%s %s over %s: %v", method, path, resp.Proto, err)
			}
		}
		for _, varies := range []string{"Date", "Content-Length", api.RequestIDHeader, api.IDHeader} {
			resp.Header.Del(varies)
		}
		return fmt.Sprint(resp.StatusCode, resp.Header)
	}
	for _, path := range paths {
		for _, method := range []string{"POST", "GET", "HEAD", "OPTIONS"} {
			for _, origin := range []string{"", "https://friend.example", "https://stranger.example"} {
				ask(clients[0], 1, method, path, origin) // it may change what the node says
				if one, two := ask(clients[0], 1, method, path, origin), ask(clients[1], 2, method, path, origin); one != two {
					t.Errorf("%s %s from %q:\n%s\n%s", method, path, origin, one, two)
				}
			}
		}
	}
}
