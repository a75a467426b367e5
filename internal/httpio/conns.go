package httpio

import (
	"container/list"
	"context"
	"net"
	"net/http"
	"sync"
	"sync/atomic"

	"abad/internal/base/access"
	"abad/internal/base/pace"
	"abad/internal/base/system"
)

// Conns holds the open connections of a listener. It refuses none. If there are too many, it closes
// the longest idle connection of the address with the most idle ones. A connection is idle until
// the client's next request is complete, however slowly it arrives. It is served while the request
// has a [Reservation], or with HTTP/2 while one of its requests has.
type Conns struct {
	net.Listener
	limit  int
	shared pace.Quota        // places for connections of HTTP/2, by address
	lost   func(from string) // called when a client loses a connection

	mu   sync.Mutex
	open int
	new  int // those without a request so far
	by   map[string]*addressConns
}

// addressConns holds the connections of one address, those idle or served for longest first.
type addressConns struct{ idle, served list.List }

func (c *addressConns) len() int { return c.idle.Len() + c.served.Len() }

// NewConns keeps at most limit connections of a listener. It calls lost with the address of each client that loses one.
func NewConns(ln net.Listener, limit int, lost func(string)) *Conns {
	return &Conns{Listener: ln, limit: limit, shared: pace.Quota{Limit: int64(max(2, limit/SharedPart))}, lost: lost, by: map[string]*addressConns{}}
}

// Accept accepts a connection. If there are too many, it closes another one.
func (cs *Conns) Accept() (net.Conn, error) {
	inner, err := cs.Listener.Accept()
	if err != nil {
		if system.OutOfDescriptors(err) {
			cs.evict() // net/http will try again in a moment
		}
		return nil, err
	}
	limitUnsent(inner)
	c := &conn{Conn: inner, of: cs, from: access.Origin(inner.RemoteAddr().String()), expected: preface}
	cs.mu.Lock()
	cs.open++
	cs.new++
	full := cs.open > cs.limit
	cs.mu.Unlock()
	if full {
		cs.evict() // before the new connection is listed
	}
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if cs.by[c.from] == nil {
		cs.by[c.from] = &addressConns{}
	}
	c.at = cs.by[c.from].idle.PushBack(c)
	return c, nil
}

// anyNew reports whether a connection had no request yet.
func (cs *Conns) anyNew() bool {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	return cs.new > 0
}

// evict closes one connection.
func (cs *Conns) evict() {
	if c := cs.victim(); c != nil {
		_ = c.Close() // it is gone even after an error
		cs.lost(c.from)
	}
}

// victim returns the connection to close next. Served ones come last. There are fewer of them than
// connections, so there is almost always an idle one.
func (cs *Conns) victim() *conn {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	var most, all *addressConns
	for _, c := range cs.by {
		if most == nil || c.idle.Len() > most.idle.Len() {
			most = c
		}
		if all == nil || c.len() > all.len() {
			all = c
		}
	}
	switch {
	case most == nil:
		return nil
	case most.idle.Len() > 0:
		return most.idle.Front().Value.(*conn)
	}
	return all.served.Front().Value.(*conn)
}

// conn is a connection. A nil conn does nothing; requests in tests have one.
type conn struct {
	net.Conn
	of   *Conns
	from string

	expected     string        // the rest of the preface, while the first bytes are those of it; only for Read
	reads        atomic.Uint64 // those that have brought bytes
	valueStreams atomic.Int32  // see [MaxValueStreams]

	// Guarded by of.mu.
	at     *list.Element // nil: closed
	used   bool          // had a request
	seats  int           // reservations of its requests
	shared bool          // has one of of.shared
}

// Close closes the connection and frees its place.
func (c *conn) Close() error {
	c.of.mu.Lock()
	if c.at != nil {
		same := c.of.by[c.from]
		c.list().Remove(c.at)
		c.at = nil
		c.of.open--
		c.use()
		if c.shared {
			c.of.shared.Release(c.from, 1)
		}
		if same.len() == 0 {
			delete(c.of.by, c.from)
		}
	}
	c.of.mu.Unlock()
	return c.Conn.Close()
}

// CloseWrite lets net/http finish an answer before it closes the connection.
func (c *conn) CloseWrite() error {
	if half, ok := c.Conn.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return nil
}

// use records that the connection is not new anymore. The caller holds of.mu.
func (c *conn) use() {
	if !c.used {
		c.used = true
		c.of.new--
	}
}

// list returns the list that contains the connection. The caller holds of.mu.
func (c *conn) list() *list.List {
	if c.seats > 0 {
		return &c.of.by[c.from].served
	}
	return &c.of.by[c.from].idle
}

// addSeats adds to the number of reservations. With 0 it only records that bytes have arrived.
func (c *conn) addSeats(seats int) {
	if c == nil {
		return
	}
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	if c.at == nil {
		return
	}
	c.use()
	was := c.list()
	if c.seats += seats; c.list() == was {
		was.MoveToBack(c.at)
		return
	}
	was.Remove(c.at)
	c.at = c.list().PushBack(c)
}

type connKey struct{}

// withConn stores the connection in the context of its requests; see [http.Server.ConnContext].
func withConn(ctx context.Context, c net.Conn) context.Context {
	if secure, ok := c.(interface{ NetConn() net.Conn }); ok {
		c = secure.NetConn()
	}
	return context.WithValue(ctx, connKey{}, c)
}

// connOf returns the connection of a request, or nil in tests.
func connOf(r *http.Request) *conn {
	c, _ := r.Context().Value(connKey{}).(*conn)
	return c
}
