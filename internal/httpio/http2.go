package httpio

import (
	"crypto/tls"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
)

// A connection of HTTP/2 is shared by many requests, and can hold as much memory as that many connections
// of HTTP/1.1, part of it before a handler sees anything. So only a few connections are shared, and each of
// those is bounded. The limits on requests count streams as they count connections.
const (
	// MaxStreams is how many requests one connection has at a time.
	MaxStreams = 256
	// StreamWindow is how many bytes of a body may wait for the handler. It allows 5 MB/s with a round
	// trip of 50 ms, about what a stream of values can have in flight.
	StreamWindow = 256 << 10
	// SharedWindow is the same for all bodies of a connection: the most that net/http supports.
	SharedWindow = 4<<20 - 1
	// MaxValueStreams is how many streams of values one connection has. A full node stops reading them, and
	// then they must leave a part of SharedWindow, here a quarter, to the other requests.
	MaxValueStreams = 12
	// MaxFrame is the least that RFC 9113 allows. A frame is read as a whole.
	MaxFrame = 16 << 10
	// SharedPart is for how many connections there may be a shared one. By default that makes 32, of which
	// one address gets 16, whose streams are as many as may wait for a client.
	SharedPart = 320
)

// allowHTTP2 lets a server speak HTTP/2 beside HTTP/1.1. net/http limits the list of headers by MaxHeaderBytes,
// and itself how many streams may be reset early and how many control frames may wait.
func allowHTTP2(srv *http.Server) {
	srv.Protocols = new(http.Protocols)
	srv.Protocols.SetHTTP1(true)
	srv.Protocols.SetHTTP2(true)
	srv.Protocols.SetUnencryptedHTTP2(true)
	srv.HTTP2 = &http.HTTP2Config{
		MaxConcurrentStreams: MaxStreams, MaxReadFrameSize: MaxFrame,
		MaxReceiveBufferPerStream: StreamWindow, MaxReceiveBufferPerConnection: SharedWindow,
		// The deadline of a stream is of no use if the client does not even read that it has passed.
		WriteByteTimeout: WriteTimeout,
	}
}

// offerHTTP2 returns a configuration that agrees to HTTP/2 (RFC 9113, section 3.2) if the client's address
// may share another connection. Otherwise the client gets HTTP/1.1, and loses nothing but the sharing.
func offerHTTP2(secure *tls.Config) *tls.Config {
	single, shared := secure.Clone(), secure.Clone()
	single.NextProtos, shared.NextProtos = []string{"http/1.1"}, []string{"h2", "http/1.1"}
	single.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		c := hello.Conn.(*conn)
		switch {
		case !slices.Contains(hello.SupportedProtos, "h2"):
		case c.share():
			return shared, nil
		case !slices.Contains(hello.SupportedProtos, "http/1.1"):
			c.of.lost(c.from)
		}
		return nil, nil
	}
	return single
}

// preface is how a client begins that speaks HTTP/2 without TLS (RFC 9113, section 3.4).
const preface = "PRI * HTTP/2.0"

var errNotShared = errors.New("too many HTTP/2 connections")

// Read ends a connection that begins with the preface, unless its address may share another one.
func (c *conn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if n > 0 {
		c.reads.Add(1)
	}
	if c.expected == "" {
		return n, err
	}
	rest, so := strings.CutPrefix(c.expected, string(p[:min(n, len(c.expected))]))
	if c.expected = rest; !so {
		c.expected = ""
	} else if rest == "" && !c.share() {
		c.of.lost(c.from)
		return 0, errors.Join(errNotShared, c.Close())
	}
	return n, err
}

// share takes one of the places for connections of HTTP/2, until the connection is closed.
func (c *conn) share() bool {
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	if c.at != nil && !c.shared {
		c.shared = c.of.shared.Acquire(c.from, 1)
	}
	return c.shared
}

// AddValueStream counts a stream of values of a shared connection, until end is called. The last one that fits
// and those that are refused tell the client to make further requests on another connection; those under way go on.
func (r *Reply) AddValueStream() (end func(), err error) {
	if !r.shared || r.conn == nil {
		return func() {}, nil
	}
	end = func() { r.conn.valueStreams.Add(-1) }
	n := r.conn.valueStreams.Add(1)
	if n >= MaxValueStreams {
		r.Header().Set("Connection", "close") // net/http makes it a GOAWAY
	}
	if n > MaxValueStreams {
		end()
		return nil, Busy("too many streams of values share this connection").Because("connections")
	}
	return end, nil
}

// dropBody reads a body that no handler will read. As long as the answer lasts, it would take up the window of
// the other requests. It ends with the stream, or with the deadline for the body.
func dropBody(body io.Reader) { _, _ = io.Copy(io.Discard, body) }
