package server_test

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/httpio"
	"abad/internal/server"
)

// stream is an open stream.
type stream struct {
	t    *testing.T
	conn net.Conn
	resp *http.Response
	in   *bufio.Reader
}

func (p *piped) stream(path string, headers ...string) *stream {
	p.t.Helper()
	conn := p.dial(head("GET", path, headers...))
	resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		p.t.Fatal(err)
	}
	if resp.StatusCode != 200 || resp.Header.Get("Content-Type") != "text/event-stream" {
		p.t.Fatalf("%s %v", resp.Status, resp.Header)
	}
	return &stream{p.t, conn, resp, bufio.NewReader(resp.Body)}
}

// block reads lines until an empty one.
func (s *stream) block() string {
	s.t.Helper()
	var lines []string
	for {
		line, err := s.in.ReadString('\n')
		if err != nil {
			s.t.Fatalf("after %q: %v", lines, err)
		}
		if line == "\n" {
			return strings.Join(lines, "|")
		}
		lines = append(lines, strings.TrimSuffix(line, "\n"))
	}
}

// values reads events, compares their ids with the data, and returns the ids.
func (s *stream) values(count int) string {
	s.t.Helper()
	var ids []string
	for range count {
		event := s.block()
		parts := strings.SplitN(event, "|", 3)
		id, ok := strings.CutPrefix(parts[0], "id: ")
		if !ok || len(parts) != 3 || parts[1] != "event: value" {
			s.t.Fatalf("event %q", event)
		}
		e := decode[api.Entry](s.t, []byte(strings.TrimPrefix(parts[2], "data: ")))
		if e.Position().String() != id || !strings.HasPrefix(string(e.Value), id) {
			s.t.Fatalf("event %q", event)
		}
		ids = append(ids, id)
	}
	return strings.Join(ids, " ")
}

func (p *piped) fill(size int, values ...int) {
	(&served{t: p.t, log: p.log}).fill(size, values...)
}

func TestStream(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.fill(0, 2, 0, 1)
		s := p.stream("/v1/log/stream")
		if got := s.block(); got != "retry: 1000" {
			t.Errorf("first %q", got)
		}
		if got := s.values(3); got != "1.0 1.1 3.0" {
			t.Error(got)
		}
		p.fill(0, 0, 2) // while the stream is open
		if got := s.values(2); got != "5.0 5.1" {
			t.Error(got)
		}
		s.conn.Close()
	})
}

// Who asks for it gets a summary of each block before its first value.
func TestStreamWithBlocks(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.fill(0, 2, 0, 1)
		s := p.stream("/v1/log/stream?blocks=true")
		s.block() // retry
		for _, c := range []struct {
			block  uint64
			values int
		}{{1, 2}, {3, 1}} {
			kind, data, _ := strings.Cut(s.block(), "|data: ")
			of := decode[api.Summary](t, []byte(data))
			if kind != "event: block" || of.Height != c.block || of.Values != uint64(c.values) || of.Time == 0 {
				t.Errorf("%q %+v", kind, of)
			}
			s.values(c.values)
		}
		s.conn.Close()
	})
}

// A browser reconnects with the original URL and the id of the last event.
func TestStreamResume(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.fill(0, 3, 2)
		for _, c := range []struct{ path, last, first string }{
			{"/v1/log/stream?from=2", "", "2.0"},
			{"/v1/log/stream?from=1.2", "", "1.2"},
			{"/v1/log/stream", "1.0", "1.1"},
			{"/v1/log/stream?from=2.1", "1.1", "1.2"},
			{"/v1/log/stream", "1.2", "2.0"},
			{"/v1/log/stream", "0.5", "1.0"},
		} {
			var headers []string
			if c.last != "" {
				headers = []string{"Last-Event-ID: " + c.last}
			}
			s := p.stream(c.path, headers...)
			s.block()
			if got := s.values(1); got != c.first {
				t.Errorf("%s after %q: %s, want %s", c.path, c.last, got, c.first)
			}
			s.conn.Close()
		}
		s := p.stream("/v1/log/stream", "Last-Event-ID: 2.1") // all values were seen
		s.block()
		p.fill(0, 1)
		if got := s.values(1); got != "3.0" {
			t.Error(got)
		}
		s.conn.Close()
	})
}

func TestHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		s := p.stream("/v1/log/stream")
		s.block()
		began := time.Now()
		for i := range 10 {
			if got := s.block(); got != ":" {
				t.Fatalf("%q", got)
			}
			if took := time.Since(began); took != time.Duration(i+1)*httpio.Heartbeat {
				t.Fatalf("heartbeat %d after %s", i, took)
			}
		}
		p.fill(0, 1)
		if got := s.values(1); got != "1.0" {
			t.Error(got)
		}
		s.conn.Close()
	})
}

// When the server stops, every stream ends as a complete answer.
func TestStreamEndsWhole(t *testing.T) {
	for _, node := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			p := servePipes(t, nil)
			p.fill(0, 1)
			s := p.stream("/v1/log/stream")
			s.block()
			s.values(1)
			if node {
				p.log.Stop()
			} else {
				p.stop()
			}
			if rest, err := io.ReadAll(s.in); err != nil || len(rest) != 0 {
				t.Errorf("%q %v", rest, err)
			}
			p.end()
		})
	}
}

// A client that does not read is dropped. Until then it holds one piece.
func TestSlowReader(t *testing.T) {
	for _, path := range []string{"/v1/log/stream", "/v1/log?limit=10000"} {
		synctest.Test(t, func(t *testing.T) {
			p := servePipes(t, nil)
			p.fill(1000, 1000)
			conn := p.dial(head("GET", path))
			time.Sleep(httpio.WriteTimeout - time.Second)
			synctest.Wait()
			if p.srv.InUse()[2] != 1 {
				t.Fatal("it is not being served")
			}
			time.Sleep(time.Second)
			synctest.Wait()
			if p.srv.InUse()[2] != 0 {
				t.Error("a client that does not read is still served")
			}
			if got, _ := io.ReadAll(conn); len(got) != 0 {
				t.Errorf("%d bytes", len(got))
			}
			p.end()
		})
	}
}

// A client that reads slowly still gets everything.
func TestPatientReader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.fill(10_000, 50)
		s := p.stream("/v1/log/stream")
		s.block()
		var want []string
		for i := range 50 {
			want = append(want, fmt.Sprintf("1.%d", i))
		}
		var got []string
		for range 50 {
			time.Sleep(3 * time.Second) // 150 s in total
			got = append(got, s.values(1))
		}
		if fmt.Sprint(got) != fmt.Sprint(want) {
			t.Error(got)
		}
		s.conn.Close()
	})
}

func TestTooManyReaders(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) { c.Limits.Readers = 2 })
		defer p.end()
		a, b := p.stream("/v1/log/stream"), p.stream("/v1/log/stream")
		p.want(p.dial(head("GET", "/v1/log/stream")), 429, "readers")
		p.want(p.dial(head("GET", "/v1/log")), 429, "readers")
		p.want(p.dial(head("POST", "/v1/values", "Content-Length: 1")+"x"), 200, "")
		a.conn.Close()
		synctest.Wait()
		p.want(p.dial(head("GET", "/v1/log")), 200, "next")
		b.conn.Close()
	})
}

func TestStreamHead(t *testing.T) {
	s := serve(t, nil)
	if w := s.call("HEAD", "/v1/log/stream", ""); w.Code != 200 || w.Header().Get("Content-Type") != "text/event-stream" {
		t.Errorf("%d %v", w.Code, w.Header())
	}
}

// broken is a node that cannot read its second block, or panics when it tries.
type broken struct {
	server.Node
	panics bool
}

func (b broken) Values(height uint64) ([]batch.Value, error) {
	if height == 2 && b.panics {
		panic("checksum")
	}
	if height == 2 {
		return nil, fmt.Errorf("checksum")
	}
	return b.Node.Values(height)
}

// The stream sends what it can read. Then it is cut off, so that nobody takes it for complete.
func TestCutWhenBroken(t *testing.T) {
	for _, panics := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			p := servePipes(t, func(c *server.Config) { c.Node = broken{c.Node, panics} })
			defer p.end()
			p.fill(100_000, 2)
			s := p.stream("/v1/log/stream")
			s.block()
			if got := s.values(2); got != "1.0 1.1" {
				t.Error(got)
			}
			p.fill(0, 1)
			if _, err := io.ReadAll(s.in); err == nil {
				t.Error("the stream ended as if it were whole")
			}
			p.want(p.dial(head("GET", "/v1/log?from=2")), 500, "internal error")
			p.want(p.dial(head("GET", "/v1/log?from=2")), 500, "internal error") // it does not wait for the failed first read
			if !panics {
				p.want(p.dial(head("GET", "/v1/log")), 200, `"next":"2.0","height":2`)
			}
		})
	}
}

// A stream that cannot begin gets an error that says where the log begins. A client that has seen
// the last value before that misses nothing, so its stream continues.
func TestStreamFromNowhere(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.fill(0, 2, 2, 2, 2)
		p.log.Prune(2)
		for _, c := range []struct {
			path, last string
			status     int
		}{
			{"", "", 410}, {"?from=1", "", 410}, {"?from=2.1", "", 410}, {"?from=3", "1.1", 410}, {"", "2.0", 410},
			{"?from=6", "", 404}, {"?from=5.1", "", 404}, {"?from=1000000", "", 404}, {"", "7.0", 404},
		} {
			conn := p.dial(head("GET", "/v1/log/stream"+c.path, "Last-Event-ID: "+c.last))
			p.want(conn, c.status, "the first available block is 3")
			conn.Close()
		}
		p.want(p.dial(head("GET", "/v1/log")), 410, "the first available block is 3")
		for _, c := range []struct{ path, last, first string }{{"?from=3", "", "3.0"}, {"", "2.1", "3.0"}, {"?from=2.2", "", "3.0"}, {"", "4.0", "4.1"}} {
			s := p.stream("/v1/log/stream"+c.path, "Last-Event-ID: "+c.last)
			s.block()
			if got := s.values(1); got != c.first {
				t.Errorf("%v: %s", c, got)
			}
			s.conn.Close()
		}
		next := p.stream("/v1/log/stream?from=5")
		next.block()
		p.fill(0, 1)
		if got := next.values(1); got != "5.0" {
			t.Error(got)
		}
		next.conn.Close()
	})
}

// All streams pass proxies piece by piece. They send heartbeats, even while blocks come that have
// nothing to show.
func TestStreamsPassProxies(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		s := p.stream("/v1/log/stream")
		v := p.values()
		for _, h := range []http.Header{s.resp.Header, v.resp.Header} {
			if h.Get("X-Accel-Buffering") != "no" || h.Get("Cache-Control") != "no-store, no-transform" {
				t.Errorf("%v", h)
			}
		}
		s.block()
		blocks := time.NewTicker(httpio.Heartbeat / 4)
		defer blocks.Stop()
		stop, stopped := make(chan struct{}), make(chan struct{})
		go func() {
			defer close(stopped)
			for {
				select {
				case <-blocks.C:
					p.log.Commit()
				case <-stop:
					return
				}
			}
		}()
		began := time.Now()
		if got := s.block(); got != ":" || time.Since(began) > 2*httpio.Heartbeat {
			t.Errorf("%q after %s", got, time.Since(began))
		}
		if a, err := api.ReadAnswer(v.in); err != nil || a.Kind != api.Alive {
			t.Errorf("%+v %v", a, err)
		}
		close(stop)
		<-stopped
		s.conn.Close()
		v.conn.Close()
	})
}
