package server_test

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"abad/internal/server"
	"abad/internal/testing/apitest"
)

// pipes is a listener with in-memory connections. So synctest controls the clock of deadlines and
// heartbeats.
type pipes struct {
	conns  chan net.Conn
	closed chan struct{}
	once   sync.Once
}

func (p *pipes) Accept() (net.Conn, error) {
	select {
	case c := <-p.conns:
		return c, nil
	case <-p.closed:
		return nil, net.ErrClosed
	}
}

func (p *pipes) Close() error   { p.once.Do(func() { close(p.closed) }); return nil }
func (p *pipes) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 7500} }

// piped is a server running behind pipes.
type piped struct {
	t    *testing.T
	log  *apitest.Log
	srv  *server.Server
	in   *pipes
	stop context.CancelFunc
	done chan error
}

func servePipes(t *testing.T, change func(*server.Config)) *piped {
	t.Helper()
	p := &piped{
		t: t, log: apitest.New(), done: make(chan error, 1),
		in: &pipes{conns: make(chan net.Conn), closed: make(chan struct{})},
	}
	conf := server.Config{Node: p.log, Listener: p.in}
	if change != nil {
		change(&conf)
	}
	var err error
	if p.srv, err = server.New(conf); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(context.Background())
	p.stop = cancel
	go func() { p.done <- p.srv.Run(ctx) }()
	return p
}

// end stops the server, checks that nothing is left, and returns when the server had stopped.
func (p *piped) end() (ended time.Time) {
	p.t.Helper()
	p.stop()
	if err := <-p.done; err != nil {
		p.t.Errorf("Run: %v", err)
	}
	if p.srv.InUse() != [3]int64{} {
		p.t.Errorf("still in use: %v", p.srv.InUse())
	}
	ended = time.Now()
	time.Sleep(600 * time.Millisecond) // synctest time: net/http closes refused connections a little later
	return ended
}

// from is a connection that seems to come from another machine.
type from struct {
	net.Conn
	address string
}

func (f from) RemoteAddr() net.Addr { return f }
func (f from) Network() string      { return "tcp" }
func (f from) String() string       { return f.address }

// dial opens a connection and sends text.
func (p *piped) dial(text string) net.Conn {
	p.t.Helper()
	return p.dialFrom("127.0.0.1:1", text)
}

func (p *piped) dialFrom(address, text string) net.Conn {
	p.t.Helper()
	client, server := net.Pipe()
	p.in.conns <- from{server, address}
	if _, err := io.WriteString(client, text); err != nil {
		p.t.Fatal(err)
	}
	return client
}

func head(method, path string, headers ...string) string {
	text := method + " " + path + " HTTP/1.1\r\nHost: localhost\r\n"
	for _, h := range headers {
		text += h + "\r\n"
	}
	return text + "\r\n"
}

// answer reads an answer.
func (p *piped) answer(conn net.Conn) (status int, body string) {
	p.t.Helper()
	resp, err := http.ReadResponse(bufio.NewReader(conn), nil)
	if err != nil {
		p.t.Fatal(err)
	}
	defer resp.Body.Close()
	data, err := io.ReadAll(resp.Body)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) {
		p.t.Fatal(err)
	}
	return resp.StatusCode, string(data)
}

func (p *piped) want(conn net.Conn, status int, text string) {
	p.t.Helper()
	got, body := p.answer(conn)
	if got != status || !strings.Contains(body, text) {
		p.t.Fatalf("status %d %s, want %d with %q", got, body, status, text)
	}
}
