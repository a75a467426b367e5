package httpio

import (
	"net"
	"net/http"
	"sync"

	"abad/internal/base/access"
	"abad/internal/base/pace"
)

// NewPlaces limits how many requests are under way, in total and for each user. A user is a public key or an
// address. This machine can have all places, because a proxy on it speaks for many.
func NewPlaces(most, each int64) *pace.Quota {
	return &pace.Quota{Limit: most, Share: func(user string) int64 {
		if user == access.ThisMachine {
			return most
		}
		return each
	}}
}

// NewServer returns a server for a caller that opens the listener and serves it by itself. It bounds what clients that send
// slowly or not at all can hold. Unlike [Serve], it closes a new connection if there are too many, and not an idle one. One
// address can have half of them.
func NewServer(handler http.Handler, connections int64) *http.Server {
	return &http.Server{Handler: handler, ReadTimeout: IdleTimeout, MaxHeaderBytes: MaxHeader, ConnState: newCrowd(connections).track}
}

// crowd closes new connections while there are too many. Its method is for [http.Server.ConnState].
type crowd struct {
	places *pace.Quota
	mu     sync.Mutex
	open   map[net.Conn]bool
}

func newCrowd(most int64) *crowd {
	return &crowd{places: NewPlaces(most, most/2), open: map[net.Conn]bool{}}
}

func (c *crowd) track(conn net.Conn, state http.ConnState) {
	c.mu.Lock()
	defer c.mu.Unlock()
	from := access.Origin(conn.RemoteAddr().String())
	switch {
	case state == http.StateNew && c.places.Acquire(from, 1):
		c.open[conn] = true
	case state == http.StateNew:
		conn.Close()
	case c.open[conn] && (state == http.StateClosed || state == http.StateHijacked):
		delete(c.open, conn)
		c.places.Release(from, 1)
	}
}
