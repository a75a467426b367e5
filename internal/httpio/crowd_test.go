package httpio

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
)

func TestTooManyConnections(t *testing.T) {
	server := httptest.NewUnstartedServer(http.NotFoundHandler())
	server.Config.ConnState = newCrowd(2).track
	server.Start()
	defer server.Close()
	ask := func() (net.Conn, error) {
		c, err := net.Dial("tcp", server.Listener.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		io.WriteString(c, "GET / HTTP/1.1\r\nHost: x\r\n\r\n")
		_, err = c.Read(make([]byte, 1))
		return c, err
	}
	var open []net.Conn
	for i := range 3 {
		c, err := ask()
		if open = append(open, c); (err == nil) != (i < 2) {
			t.Errorf("connection %d: %v", i, err)
		}
	}
	defer open[1].Close()
	open[0].Close()
	for { // the server notices soon
		c, err := ask()
		c.Close()
		if err == nil {
			return
		}
	}
}
