package server

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"time"

	"abad/internal/pace"
)

// Serve runs a server with short answers until ctx ends. It keeps as many connections as most.
func Serve(ctx context.Context, srv *http.Server, ln net.Listener, most int) error {
	return serveConns(ctx, srv, newConns(ln, most, func(string) {}), nil, func() {})
}

// serveConns runs a server until ctx ends, and returns an error if that is not the reason. ending is called before it
// waits for the last answers, for stopTimeout at most.
//
// Whoever connected before gets an answer, and whoever connects later waits for the next server if the socket
// stays open. So a client does not notice when one server follows another.
func serveConns(ctx context.Context, srv *http.Server, clients *conns, secure *tls.Config, ending func()) error {
	handler := srv.Handler
	srv.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		connOf(r).addSeats(0)
		handler.ServeHTTP(w, r)
	})
	srv.ConnContext = withConn
	srv.ReadHeaderTimeout, srv.IdleTimeout, srv.MaxHeaderBytes = idleTimeout, idleTimeout, maxHeader
	var ln net.Listener = clients
	if secure != nil {
		ln = tls.NewListener(ln, secure)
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
	grace, cancel := context.WithTimeout(context.Background(), stopTimeout)
	defer cancel()
	// From now on, net/http would close a connection when its first request comes.
	for clients.anyNew() && pace.Sleep(grace, time.Millisecond) == nil {
	}
	if srv.Shutdown(grace) != nil {
		srv.Close()
	}
	return err
}
