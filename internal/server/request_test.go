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

	"abad/internal/server"
)

// A client that sends everything before it reads still gets an early answer.
func TestEarlyAnswers(t *testing.T) {
	const size = 4 << 20
	_, policy := holders()
	for _, c := range []struct {
		kept    bool
		request string
		status  int
	}{
		{false, head("POST", "/v1/values", fmt.Sprint("Content-Length: ", size)), 413},
		{false, head("POST", "/v1/values", "Content-Type: application/json", fmt.Sprint("Content-Length: ", size)), 413},
		{false, head("POST", "/v1/values", "Transfer-Encoding: chunked") + fmt.Sprintf("%x\r\n", size), 413},
		{false, head("POST", "/v1/values", "Sec-Fetch-Site: cross-site", fmt.Sprint("Content-Length: ", size)), 403},
		{false, head("PUT", "/v1/log", fmt.Sprint("Content-Length: ", size)), 405},
		{true, head("POST", "/v1/values", fmt.Sprint("Content-Length: ", size)), 401},
		{true, head("POST", "/v1/values/stream", fmt.Sprint("Content-Length: ", size)), 401},
	} {
		synctest.Test(t, func(t *testing.T) {
			p := servePipes(t, func(conf *server.Config) {
				conf.Node.(interface{ SetMaxValue(int) }).SetMaxValue(1000)
				if c.kept {
					conf.Policy = policy
				}
			})
			defer p.end()
			conn := p.dial(c.request)
			answer := make(chan string) // a real connection would buffer the answer
			go func() {
				all, _ := io.ReadAll(conn)
				answer <- string(all)
			}()
			if _, err := io.WriteString(conn, strings.Repeat("x", size)); err != nil {
				t.Errorf("%.60q: the connection ended under the body: %v", c.request, err)
			}
			resp, err := http.ReadResponse(bufio.NewReader(strings.NewReader(<-answer)), nil)
			if err != nil || resp.StatusCode != c.status {
				t.Errorf("%.60q: %v %v, want %d", c.request, resp, err, c.status)
			}
		})
	}
}

// The rest of a refused body is never read as a request.
func TestRestIsNoRequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := servePipes(t, nil)
		defer p.end()
		inner := head("POST", "/v1/values", "Content-Length: 1") + "x"
		conn := p.dial(head("POST", "/nowhere", fmt.Sprint("Content-Length: ", 10*len(inner))) + inner)
		all, err := io.ReadAll(conn)
		if err != nil || strings.Count(string(all), "HTTP/1.1") != 1 || !strings.Contains(string(all), "Connection: close") {
			t.Errorf("%q %v", all, err)
		}
		if p.log.Asked() != 0 {
			t.Error("a piece of a body was submitted")
		}
	})
}

// A client that has closed only its side of the connection still reads. It must not get the empty 200 of a handler that has given up.
func TestACancelledRequestIsNoSuccess(t *testing.T) {
	s := serveTCP(t)
	s.log.Hold()
	for _, request := range []string{head("POST", "/v1/values", "Content-Length: 3") + "one", head("GET", "/v1/beacons?from=1&to=1&wait=10s", "Accept-Encoding: gzip")} {
		conn, err := net.Dial("tcp", strings.TrimPrefix(s.addr, "http://"))
		if err != nil {
			t.Fatal(err)
		}
		defer conn.Close()
		if _, err := io.WriteString(conn, request); err != nil {
			t.Fatal(err)
		}
		if err := conn.(*net.TCPConn).CloseWrite(); err != nil {
			t.Fatal(err)
		}
		if answer, _ := io.ReadAll(conn); len(answer) > 0 {
			t.Errorf("%.20q gets %q", request, answer)
		}
	}
}
