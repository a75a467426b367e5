package server_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"abad/api"
	"abad/batch"
	"abad/internal/base/access"
	"abad/internal/httpio"
	"abad/internal/server"
)

// Bodies that end before their announced length, or inside a chunk.
func TestBodyCutOff(t *testing.T) {
	url := serveTCP(t)
	for _, text := range []string{
		head("POST", "/v1/values", "Content-Length: 10") + "hello",
		head("POST", "/v1/values", "Transfer-Encoding: chunked") + "5\r\nhel",
		head("POST", "/v1/values", "Transfer-Encoding: chunked") + "5\r\nhello\r\n",
		head("POST", "/v1/values", "Transfer-Encoding: chunked") + "zz\r\nhello\r\n",
		head("POST", "/v1/values", "Content-Type: application/json", "Content-Length: 30") + `{"text":"x"}`,
	} {
		conn, err := net.Dial("tcp", strings.TrimPrefix(url.addr, "http://"))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.WriteString(conn, text); err != nil {
			t.Fatal(err)
		}
		conn.(*net.TCPConn).CloseWrite()
		all, err := io.ReadAll(conn)
		if err != nil || !strings.HasPrefix(string(all), "HTTP/1.1 400 ") || !strings.Contains(string(all), "truncated") {
			t.Errorf("%q: %q %v", text, all, err)
		}
		conn.Close()
	}
	if url.log.Asked() != 0 {
		t.Error("a piece of a value was submitted")
	}
}

// A body that does not arrive holds only its connection, and only for a limited time.
func TestSlowBody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		began := time.Now()
		conn := p.dial(head("POST", "/v1/values", "Content-Length: 10") + "hello")
		p.want(conn, 408, "within 30s")
		if took := time.Since(began); took != httpio.ReadTimeout {
			t.Errorf("after %s", took)
		}
	})
}

// A refused request gets its answer without waiting for the body. If the body never comes, the
// connection is closed.
func TestRefusedBody(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		for path, status := range map[string]int{"/nowhere": 404, "/v1/values?x": 400, "/v1/log": 405} {
			began := time.Now()
			conn := p.dial(head("POST", path, "Content-Length: 10") + "hello")
			p.want(conn, status, "error")
			if _, err := io.ReadAll(conn); err != nil {
				t.Errorf("%s: %v", path, err)
			}
			if took := time.Since(began); took > httpio.LingerPause+time.Second {
				t.Errorf("%s: after %s", path, took)
			}
		}
	})
}

func TestSlowHeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		began := time.Now()
		conn := p.dial("POST /v1/values HTTP/1.1\r\n")
		if _, err := io.ReadAll(conn); err != nil {
			t.Fatal(err)
		}
		if took := time.Since(began); took != httpio.IdleTimeout {
			t.Errorf("after %s", took)
		}
	})
}

// A browser opens connections before it needs them. On a busy machine it asks much later.
func TestSlowBrowser(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		conn := p.dial("")
		time.Sleep(time.Minute)
		io.WriteString(conn, head("GET", "/healthz"))
		p.want(conn, 200, "alive")
	})
}

// The deadline for the body does not apply to the wait for the block.
func TestPatience(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.log.Hold()
		conn := p.dial(head("POST", "/v1/values?timeout=5m", "Content-Length: 1") + "x")
		time.Sleep(4 * time.Minute) // synctest time
		p.log.Commit()
		p.want(conn, 200, `"block":1`)

		began := time.Now()
		conn = p.dial(head("POST", "/v1/values", "Content-Length: 1") + "x")
		p.want(conn, 202, "pending")
		if took := time.Since(began); took != 30*time.Second {
			t.Errorf("after %s", took)
		}
	})
}

func TestTooManyWait(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) { c.Limits.Waiting = 2 })
		defer p.end()
		p.log.Hold()
		submit := head("POST", "/v1/values", "Content-Length: 1") + "x"
		first, second := p.dial(submit), p.dial(submit)
		synctest.Wait()
		p.want(p.dial(submit), 429, "too many submissions")
		p.want(p.dial(head("GET", "/v1/status")), 200, "") // others are still served
		p.log.Commit()
		p.want(first, 200, "")
		p.want(second, 200, "")
		third := p.dial(submit)
		synctest.Wait()
		p.log.Commit()
		p.want(third, 200, "")
	})
}

// Bodies count by the bytes that have arrived, and free them at their end.
func TestTooManyBytes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) {
			c.Limits.Bodies = 1 // the server raises this to what one submission needs
			c.Node.(interface{ SetMaxValue(int) }).SetMaxValue(1000)
		})
		defer p.end()
		var slow []net.Conn
		for range 32 { // each reserves 1001 bytes; the limit is four times 7096+1
			slow = append(slow, p.dial(head("POST", "/v1/values", "Content-Length: 1000")+"x"))
		}
		synctest.Wait()
		busy := p.dial(head("POST", "/v1/values", "Content-Length: 1000") + "x")
		p.want(busy, 429, "too many request bytes")
		for _, conn := range slow {
			conn.Close()
		}
		synctest.Wait()
		p.want(p.dial(head("POST", "/v1/values", "Content-Length: 1000")+strings.Repeat("x", 1000)), 200, "")
	})
}

// A client that disconnects frees its place, but its value still gets into the log.
func TestHangUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		p.log.Hold()
		conn := p.dial(head("POST", "/v1/values", "Content-Length: 1") + "x")
		synctest.Wait()
		if p.srv.InUse()[0] != 1 || p.log.Queued() != 1 {
			t.Fatalf("%v in use, %d queued", p.srv.InUse(), p.log.Queued())
		}
		conn.Close()
		synctest.Wait()
		if p.srv.InUse()[0] != 0 {
			t.Error("it waits for a client that has gone")
		}
	})
}

// With too many connections, the longest idle one is closed, and never one that is being served.
func TestTooManyConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) { c.Limits.Connections, c.Limits.Waiting = 3, 1 })
		defer p.end()
		p.log.Hold()
		served := p.dial(head("POST", "/v1/values", "Content-Length: 1") + "x")
		p.log.AwaitQueued()
		synctest.Wait()
		var flood []net.Conn
		for _, text := range []string{
			"",                                // sends nothing
			"GET /healthz HTTP/1.1\r\nHost: ", // sends its header slowly
			head("GET", "/healthz"),           // has its answer
			head("POST", "/v1/values", "Content-Length: 10") + "x", // sends its body slowly
		} {
			for range 5 {
				flood = append(flood, p.dial(text))
				if text == head("GET", "/healthz") {
					p.want(flood[len(flood)-1], 200, "alive")
				}
				synctest.Wait()
			}
		}
		p.want(p.dial(head("GET", "/healthz")), 200, "alive")
		p.want(p.dial(head("GET", "/readyz")), 200, "ready")
		for i, conn := range flood {
			conn.SetReadDeadline(time.Now().Add(time.Millisecond))
			if _, err := conn.Read(make([]byte, 1)); err == nil || errors.Is(err, os.ErrDeadlineExceeded) {
				t.Errorf("connection %d is still open", i)
			}
		}
		p.log.Commit()
		p.want(served, 200, `"block":1`)
	})
}

// The client with the most idle connections loses some. One with few keeps them.
func TestGreediestLosesConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) { c.Limits.Connections = 4 })
		defer p.end()
		quiet := p.dialFrom("10.0.0.1:1", head("GET", "/healthz"))
		p.want(quiet, 200, "alive")
		for i := range 20 { // from different addresses of the same IPv6 network
			p.want(p.dialFrom(fmt.Sprintf("[2001:db8::%x]:1", i+1), head("GET", "/healthz")), 200, "alive")
			synctest.Wait()
		}
		io.WriteString(quiet, head("GET", "/healthz"))
		p.want(quiet, 200, "alive")
	})
}

// Clients that wait for decisions or do not send what they announced cannot prevent submissions,
// even from the same address.
func TestSubmittersKeepTheirPlaces(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size = 100_000
		p := servePipes(t, func(c *server.Config) {
			c.Node.(interface{ SetMaxValue(int) }).SetMaxValue(size)
			l := newLonely(t)
			l.Node, c.Node = c.Node, l
			c.Limits.Waiting, c.Limits.Watching, c.Limits.Bodies = 1000, 4, 1
		})
		defer p.end()
		for i := range 100 {
			p.dial(head("GET", fmt.Sprint("/v1/decisions/", i, "?wait=5m")))
			p.dial(head("POST", "/v1/values", "Content-Length: 100000") + "x")
			p.dial(head("POST", "/v1/values", "Transfer-Encoding: chunked"))
			stream := p.dial(head("POST", "/v1/values/stream", "Content-Length: 10000000"))
			go io.Copy(io.Discard, stream)
			go stream.Write(api.AppendValue(nil, batch.ValueID{}, make([]byte, size))[:size*7/10])
		}
		time.Sleep(10 * time.Second) // synctest time, so that they could have sent it
		for _, value := range []string{"x", strings.Repeat("x", size)} {
			conn := p.dial(head("POST", "/v1/values", fmt.Sprint("Content-Length: ", len(value))))
			go io.WriteString(conn, value)
			p.want(conn, 200, `"block":`)
		}
	})
}

// A client can never have more than it leaves free, so the next one finds room.
func TestPlacesForEverybody(t *testing.T) {
	tokens, policy := holders()
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, func(c *server.Config) { c.Policy, c.Limits.Waiting = policy, 6 })
		defer p.end()
		p.log.Hold()
		submit := func(role access.Role) net.Conn {
			conn := p.dial(head("POST", "/v1/values", "Content-Length: 1", "Authorization: Bearer "+tokens[role]) + "x")
			synctest.Wait()
			return conn
		}
		var greedy []net.Conn
		for range 6 {
			greedy = append(greedy, submit(access.Submit))
		}
		p.want(submit(access.Submit), 429, "too many submissions")
		for range 3 {
			greedy = append(greedy, submit(access.Operate))
		}
		p.want(submit(access.Operate), 429, "too many submissions")
		p.log.Commit()
		for _, conn := range greedy {
			p.want(conn, 200, "")
		}
	})
}

// A refusal appears with its client in the metrics and in the log. Many refusals make one line.
func TestRefusalsAreTold(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		tokens, policy := holders()
		var lines lockedText
		registry, l := prometheus.NewRegistry(), newLonely(t)
		s := serve(t, func(c *server.Config) {
			c.Policy, c.Metrics, c.Log = policy, registry, slog.New(slog.NewTextHandler(&lines, nil))
			l.Node, c.Node, c.Limits.Watching = c.Node, l, 1
		})
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan struct{})
		ask := request("GET", "/v1/decisions/x?wait=5m", "", "Authorization", "Bearer "+tokens[access.Read]).WithContext(ctx)
		go func() { defer close(ended); s.do(ask) }()
		<-l.waits
		for range 3 {
			if w := s.call("GET", "/v1/decisions/x?wait=5m", "", "Authorization", "Bearer "+tokens[access.Read]); w.Code != 429 {
				t.Errorf("%d %s", w.Code, w.Body)
			}
		}
		w := s.call("GET", "/metrics", "", "Authorization", "Bearer "+tokens[access.Read])
		if want := `abad_api_refused_total{client="token reader",limit="watching"} 3`; !strings.Contains(w.Body.String(), want) {
			t.Errorf("%s is missing in\n%s", want, w.Body)
		}
		if got := lines.String(); strings.Count(got, "\n") != 1 || !strings.Contains(got, `client="token reader" limit=watching`) {
			t.Errorf("log: %s", got)
		}
		cancel()
		<-ended
	})
}
