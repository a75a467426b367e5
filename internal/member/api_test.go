package member

import (
	"bytes"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"testing"
	"time"

	"abad/internal/base/freeport"
	"abad/internal/member/home"
	"abad/internal/node/keygen"
	"abad/internal/protocol/dkg"
)

// A member that connects again and again does not fill the others' logs.
func TestFoundingLogIsShort(t *testing.T) {
	var log bytes.Buffer
	p := &progress{members: []home.Card{{Addr: "a:1"}, {Addr: "b:2"}}, log: slog.New(slog.NewTextHandler(&log, nil))}
	state := []keygen.Member{{Up: true}, {}}
	for i := range 1000 {
		state[1].Up = i%2 == 1
		p.update(state)
	}
	state[1].Member = dkg.Member{Dealt: true}
	p.update(state)
	if lines := bytes.Count(log.Bytes(), []byte("\n")); lines != 3 {
		t.Errorf("%d lines, not one for nobody, one for the first link, and one for the secret", lines)
	}
	if now := *p.now.Load(); !bytes.Contains([]byte(now), []byte("dealt 1")) {
		t.Errorf("the API says: %s", now)
	}
}

// While the cluster is being founded, a program on the same machine cannot keep any number of connections.
// Otherwise it could take all files that the node may open.
func TestFoundingEndsIdleConnections(t *testing.T) {
	port, err := freeport.Reserve(1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { freeport.Release(port) })
	stop, err := new(progress).serve("", home.Config{API: freeport.Addr(port)}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop) // after the connections
	open := func() net.Conn {
		conn, err := net.Dial("tcp", freeport.Addr(port))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { conn.Close() })
		return conn
	}
	silent, served := open(), open()
	if _, err := io.WriteString(served, "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n"); err != nil {
		t.Fatal(err)
	}
	if _, err := served.Read(make([]byte, 1)); err != nil {
		t.Fatal(err)
	}
	for range mostSpectators {
		open()
	}
	for _, conn := range []net.Conn{silent, served} {
		conn.SetReadDeadline(time.Now().Add(time.Minute)) // soon, because there are too many, and not because it is idle
		if _, err := io.Copy(io.Discard, conn); errors.Is(err, os.ErrDeadlineExceeded) {
			t.Error("an idle connection stays")
		}
	}
}

// Somebody who connects just before the node runs gets an answer.
func TestFoundingAnswersEverybody(t *testing.T) {
	port, err := freeport.Reserve(1)
	if err != nil {
		t.Fatal(err)
	}
	defer freeport.Release(port)
	for {
		stop, err := new(progress).serve("", home.Config{API: freeport.Addr(port)}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		began := time.Now()
		early, err := net.Dial("tcp", freeport.Addr(port))
		if err != nil {
			t.Fatal(err)
		}
		if resp, err := http.Get("http://" + freeport.Addr(port) + "/healthz"); err == nil { // so early was accepted before
			resp.Body.Close()
		}
		ended := make(chan struct{})
		go func() { stop(); close(ended) }()
		for {
			late, err := net.Dial("tcp", freeport.Addr(port))
			if err != nil {
				break
			}
			late.Close()
		}
		_, _ = io.WriteString(early, "GET /v1/status HTTP/1.0\r\n\r\n")
		answer, _ := io.ReadAll(early)
		early.Close()
		<-ended
		if bytes.Contains(answer, []byte(" 503 ")) {
			if !bytes.Contains(answer, []byte(`"code":"not_ready"`)) {
				t.Errorf("the answer is %q", answer)
			}
			return
		}
		if time.Since(began) < time.Second { // longer than that, it waits for nobody
			t.Fatalf("the answer is %q", answer)
		}
	}
}

// Between two eras, no server reads the socket. Clients wait for the next one.
func TestClientsWaitForTheNextEra(t *testing.T) {
	port, err := freeport.Reserve(1)
	if err != nil {
		t.Fatal(err)
	}
	var s socket
	defer s.close()
	address := freeport.Addr(port)
	serve := func() *http.Server {
		ln, err := s.listen(address, func() (net.Listener, error) { return net.Listen("tcp", address) })
		if err != nil {
			t.Fatal(err)
		}
		server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "here") })}
		go server.Serve(ln)
		return server
	}
	get := func() {
		t.Helper()
		resp, err := http.Get("http://" + address)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		if text, _ := io.ReadAll(resp.Body); string(text) != "here" {
			t.Fatalf("got %q", text)
		}
	}

	first := serve()
	get()
	first.Shutdown(t.Context())
	early, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatalf("a client is refused between two eras: %v", err)
	}
	defer early.Close()
	second := serve()
	get()
	io.WriteString(early, "GET / HTTP/1.0\r\n\r\n")
	if answer, _ := io.ReadAll(early); len(answer) == 0 {
		t.Fatal("the client that waited gets no answer")
	}

	// The end of the node is the end of its socket.
	second.Shutdown(t.Context())
	s.close()
	if conn, err := net.Dial("tcp", address); err == nil {
		conn.Close()
		t.Fatal("the socket is still open")
	}
}
