package httpio

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"time"

	"abad/internal/base/pace"
)

// Deadlines of a connection, or of a stream of HTTP/2, which free what slow or silent clients hold. There is no deadline for
// a request as a whole, because a submission may wait for long.
const (
	// ReadTimeout is enough for a body of 1 MiB at 35 kB/s.
	ReadTimeout = 30 * time.Second
	// WriteTimeout is how long a client has for a piece of an answer. It has room for a program that waits for a
	// passphrase, and for a slow reader whose kernel asks for more only in large steps.
	WriteTimeout = 5 * time.Minute
	// StallTime replaces WriteTimeout when another request needs the reader's place, see [Senders.makeRoom].
	StallTime = 30 * time.Second
	// IdleTimeout is longer than the 90 s after which Go's clients close idle connections. So the
	// server never closes one just as a request arrives. It also applies to the first header: a
	// browser opens connections before it needs them, and on a busy machine uses them much later.
	// If one is closed by then, the page lacks a script. [Conns] limits what silent clients hold.
	IdleTimeout = 2 * time.Minute
	// StopTimeout is how long answers have to finish when the server stops. Waiting submissions and
	// streams end at once.
	StopTimeout = 2 * time.Second
)

// MaxHeader is enough for long cookies of other services on the same host, because browsers send
// cookies to all ports.
const MaxHeader = 16 << 10

// ErrStopping is the cause when the server cancels the contexts of requests.
var ErrStopping = errors.New("the API is stopping")

// Serve runs a server with short answers until ctx ends. It keeps as many connections as most.
func Serve(ctx context.Context, srv *http.Server, ln net.Listener, secure *tls.Config, most int) error {
	return ServeConns(ctx, srv, NewConns(ln, most, func(string) {}), secure, func() {})
}

// ServeConns runs a server until ctx ends, and returns an error if that is not the reason. ending is called before it
// waits for the last answers, for StopTimeout at most.
//
// Whoever connected before gets an answer, and whoever connects later waits for the next server if the socket
// stays open. So a client does not notice when one server follows another.
func ServeConns(ctx context.Context, srv *http.Server, clients *Conns, secure *tls.Config, ending func()) error {
	handler := srv.Handler
	srv.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		connOf(r).addSeats(0)
		handler.ServeHTTP(w, r)
	})
	srv.ConnContext = withConn
	srv.ReadHeaderTimeout, srv.IdleTimeout, srv.MaxHeaderBytes = IdleTimeout, IdleTimeout, MaxHeader
	allowHTTP2(srv)
	var ln net.Listener = clients
	if secure != nil {
		ln = tls.NewListener(ln, offerHTTP2(secure))
	}
	served := make(chan error, 1)
	go func() { served <- srv.Serve(ln) }()
	var err error
	select {
	case <-ctx.Done():
		_ = ln.Close()
		<-served
	case err = <-served:
	}
	ending()
	grace, cancel := context.WithTimeout(context.Background(), StopTimeout)
	defer cancel()
	// From now on, net/http would close a connection when its first request comes.
	for clients.anyNew() && pace.Sleep(grace, time.Millisecond) == nil {
	}
	if srv.Shutdown(grace) != nil {
		srv.Close()
	}
	return err
}
