package apitest

import (
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"
)

// Tap is a proxy in front of a node. It records what costs a distant client a round trip: connections and requests.
type Tap struct {
	URL string

	mu   sync.Mutex
	seen []string
}

var operand = regexp.MustCompile(`^(/v1/(values|log|topics))/.+?(/proof)?$`)

// NewTap returns a tap for the node at a URL. If before is not nil, it is called with each request, and may delay it.
func NewTap(t testing.TB, node string, before func(*http.Request)) *Tap {
	t.Helper()
	target, err := url.Parse(node)
	if err != nil {
		t.Fatal(err)
	}
	tap, via := new(Tap), new(http.Transport)
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(target) }, Transport: via,
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name := strings.TrimPrefix(operand.ReplaceAllString(r.URL.Path, "$1/*$3"), "/v1/")
		if r.URL.Query().Has("fresh") {
			name += "?fresh"
		}
		if tap.note(name); before != nil {
			before(r)
		}
		proxy.ServeHTTP(w, r)
	}))
	server.Config.ConnState = func(_ net.Conn, state http.ConnState) {
		if state == http.StateNew {
			tap.note("connect")
		}
	}
	server.Start()
	t.Cleanup(func() { server.CloseClientConnections(); server.Close(); via.CloseIdleConnections() })
	tap.URL = server.URL
	return tap
}

func (tap *Tap) note(what string) {
	tap.mu.Lock()
	defer tap.mu.Unlock()
	tap.seen = append(tap.seen, what)
}

// Take returns what the tap has seen since the last call, like "connect status values/*?fresh".
func (tap *Tap) Take() string {
	tap.mu.Lock()
	defer tap.mu.Unlock()
	seen := tap.seen
	tap.seen = nil
	return strings.Join(seen, " ")
}

// Costs checks the record of a tap, which try sets up and returns. A client asks again for a status that has aged, so a
// busy machine can add requests. But it cannot take any away, so one good try of several is enough.
func Costs(t testing.TB, what any, want string, try func() string) {
	t.Helper()
	var got []string
	for range 10 {
		if got = append(got, try()); got[len(got)-1] == want {
			return
		}
	}
	t.Errorf("%s: want %q, but the tries took\n%s", fmt.Sprint(what), want, strings.Join(got, "\n"))
}
