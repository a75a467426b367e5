package attack

import (
	"context"
	"fmt"
	"io"
	"net"
	"strings"
	"sync/atomic"
	"time"

	"abad/client"
	"abad/internal/pace"
)

// again is how long a client waits until it comes again.
const again = 100 * time.Millisecond

// crowd is many connections at a time, each of which says the same.
type crowd struct {
	size int
	text string
}

// gather keeps the connections open, and calls ready when each has said its text. Each takes what
// comes, and is made anew when the node ends it.
func (c crowd) gather(ctx context.Context, t Target, ready func()) {
	var missing atomic.Int64
	missing.Store(int64(c.size))
	said := make([]bool, c.size)
	sideBySide(ctx, c.size, func(i int) {
		holdConnection(ctx, t, c.text, func() {
			if !said[i] && missing.Add(-1) == 0 {
				ready()
			}
			said[i] = true
		})
	})
}

// holdConnection says a text, and takes what comes until the node ends it.
func holdConnection(ctx context.Context, t Target, text string, said func()) {
	defer pace.Sleep(ctx, again)
	conn, err := (&net.Dialer{Timeout: time.Minute}).DialContext(ctx, "tcp", t.API)
	if err != nil {
		return
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	if _, err := io.WriteString(conn, text); err == nil {
		said()
		_, _ = io.Copy(io.Discard, conn)
	}
}

// request is the head of a request, with further lines if there are any.
func request(what, token string, lines ...string) string {
	lines = append([]string{what + " HTTP/1.1", "Host: localhost", "Authorization: Bearer " + token}, lines...)
	return strings.Join(lines, "\r\n") + "\r\n\r\n"
}

func idle(Target) crowd { return crowd{10_000, ""} }

func waiting(t Target) crowd {
	return crowd{8192, request("GET /v1/decisions/never?wait=5m", t.Reader)}
}

// streams has the log sent from its start to so many readers.
func streams(t Target) crowd {
	return crowd{8192, request("GET /v1/log/stream?from=1", t.Reader)}
}

func announced(t Target) crowd {
	return crowd{512, request("POST /v1/values", t.Writer, "Content-Length: 1048576") + "no more than this"}
}

// costly asks at once for long pages of the log, for blocks and for the status, and sends headers that are
// too large.
func costly(ctx context.Context, t Target) {
	last := "Connection: close"
	texts := []string{
		request("GET /v1/log?limit=10000", t.Reader, last),
		request("GET /v1/blocks", t.Reader, last),
		request("GET /v1/status", t.Reader, last),
		request("GET /v1/status", t.Reader, "X: "+strings.Repeat("x", 1<<20)),
	}
	sideBySide(ctx, 10*len(texts), func(i int) { holdConnection(ctx, t, texts[i%len(texts)], func() {}) })
}

// submitMany submits as many values as the node takes.
func submitMany(ctx context.Context, t Target) {
	c, err := client.New(client.Config{URL: "http://" + t.API, Token: t.Writer})
	if err != nil {
		panic(fmt.Sprintf("attack: internal error: %v", err))
	}
	defer c.Close()
	value := make([]byte, 250)
	sideBySide(ctx, 4, func(int) {
		defer pace.Sleep(ctx, again)
		p, err := c.Pipeline(ctx)
		if err != nil {
			return
		}
		defer p.Close()
		go func() {
			for p.Send(client.NewID(), value) == nil {
			}
		}()
		for err == nil {
			_, err = p.Next()
		}
	})
}
