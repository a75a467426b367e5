package member

import (
	"io"
	"net"
	"net/http"
	"testing"

	"abad/internal/freeport"
)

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
