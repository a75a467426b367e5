package net

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
)

// While a cluster works, some of its members can make a new key with others. Each list of members
// has links of its own. At each node they share a socket, and the name in the TLS handshake says
// which links are meant. Everybody can read this name.
const (
	defaultName = "abad"
	// rosterName asks a node for its roster, see [AskRoster].
	rosterName = "abad-roster"
)

// maxRoster is the limit for the answer: a roster of 256 nodes, and the proofs of thousands of eras. Package home has the
// same limit.
const maxRoster = 4 << 20

// hosted has the transports that use another one's socket.
type hosted struct {
	mu     sync.Mutex
	guests map[string]*guest // by name
	socket *quic.Transport   // set before Listening is closed
}

type guest struct {
	transport *Transport
	ctx       context.Context
	running   sync.WaitGroup
}

// lookUp returns the guest with this name, or nil.
func (h *hosted) lookUp(name string) *guest {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.guests[name]
}

// handOver runs a function for a connection of a guest, unless the guest has gone.
func (h *hosted) handOver(name string, handOver func(*guest)) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	g := h.guests[name]
	if g != nil {
		g.running.Go(func() { handOver(g) })
	}
	return g != nil
}

// runBeside is Run for a transport that uses the socket of another one.
func (t *Transport) runBeside(ctx context.Context) error {
	host := t.conf.Beside
	select {
	case <-host.Listening():
	case <-ctx.Done():
		return nil
	}
	ctx, cancel := context.WithCancel(ctx)
	g := &guest{transport: t, ctx: ctx}
	defer g.running.Wait()
	defer cancel()
	h := &host.hosted
	h.mu.Lock()
	if h.guests[t.conf.Name] != nil {
		h.mu.Unlock()
		return fmt.Errorf("net: connections with the name %q already exist", t.conf.Name)
	}
	h.guests[t.conf.Name] = g
	h.mu.Unlock()
	defer func() {
		h.mu.Lock()
		delete(h.guests, t.conf.Name)
		h.mu.Unlock()
	}()
	t.addr = host.addr
	close(t.listening)
	t.keepLinks(ctx, h.socket, &g.running)
	<-ctx.Done()
	return nil
}

// tlsFor returns the TLS configuration for the links that a client wants.
func (t *Transport) tlsFor(hello *tls.ClientHelloInfo) (*tls.Config, error) {
	if g := t.hosted.lookUp(hello.ServerName); g != nil {
		return g.transport.who.accepting(), nil
	}
	return nil, nil // those of this transport
}

// route serves an accepted connection: for this transport, for a guest, or for [AskRoster].
func (t *Transport) route(ctx context.Context, conn *quic.Conn) {
	switch name := conn.ConnectionState().TLS.ServerName; {
	case name == t.conf.Name, name == "":
		t.welcome(ctx, conn)
	case name == rosterName:
		t.tellRoster(ctx, conn)
	case !t.hosted.handOver(name, func(g *guest) { g.transport.welcome(g.ctx, conn) }):
		closeWith(conn, errShutdown) // this node does not have these links, or not yet
	}
}

// tellRoster answers [AskRoster].
func (t *Transport) tellRoster(ctx context.Context, conn *quic.Conn) {
	id, err := t.who.peer(conn.ConnectionState().TLS)
	if err != nil {
		closeWith(conn, err)
		return
	}
	p := t.peers[id]
	p.setUnlinked(&p.asking, conn)
	defer p.clearUnlinked(&p.asking, conn)
	ctx, cancel := context.WithTimeout(ctx, t.conf.Timing.Handshake)
	defer cancel()
	stream, err := conn.OpenUniStreamSync(ctx)
	if err == nil {
		err = stream.SetWriteDeadline(time.Now().Add(t.conf.Timing.Handshake))
	}
	if err == nil {
		_, err = stream.Write(t.conf.Roster)
	}
	if err == nil {
		err = stream.Close()
	}
	if err == nil {
		select { // the client closes when it has the answer
		case <-conn.Context().Done():
		case <-ctx.Done():
		}
	}
	closeWith(conn, errShutdown)
}

// ErrStranger says that the peer does not know this node's key, so this node is not in its roster.
var ErrStranger = errors.New("the peer does not recognize this node")

// ErrGoneOn is the [ErrStranger] of a peer that says that it is in a later era than [Config].Ended. Any other one may
// be behind, or have a wrong key in its roster. Peers of version 0.1.1 never say so.
var ErrGoneOn = fmt.Errorf("%w, and is in a later era", ErrStranger)

// AskRoster asks a peer for the roster that it works with, see [Config].Roster. The peer may be in
// another era, in which there are no links with this node. It uses a socket of its own, so the node
// can run meanwhile. The peer answers only if this node's key is in its roster; otherwise the error is
// [ErrStranger].
func AskRoster(ctx context.Context, conf Config, peer bft.ID) ([]byte, error) {
	if err := errors.Join(conf.validate(), silenceBufferWarning()); err != nil {
		return nil, err
	}
	conf = conf.withDefaults()
	who, err := newIdentity(conf)
	if err != nil {
		return nil, err
	}
	who.name = rosterName
	conn, err := quic.DialAddr(ctx, conf.Peers[peer].Addr, who.dialing(peer), quicConfig(conf.Timing, len(conf.Peers)))
	if err != nil {
		return nil, err // not [ErrStranger]: up to here, anybody on the way can refuse in the peer's name
	}
	defer closeWith(conn, errShutdown)
	stream, err := conn.AcceptUniStream(ctx)
	if err != nil {
		return nil, asStranger(err, eraOf(conn.ConnectionState().TLS) > conf.Ended.Era())
	}
	stop := context.AfterFunc(ctx, func() { stream.CancelRead(streamUnwanted) })
	defer stop()
	data, err := io.ReadAll(io.LimitReader(stream, maxRoster+1))
	if err == nil && len(data) > maxRoster {
		err = ErrTooLarge
	}
	return data, err
}

// asStranger recognises the refusal of a key. In TLS 1.3 it comes after the client's handshake.
func asStranger(err error, later bool) error {
	var tr *quic.TransportError
	switch {
	case !errors.As(err, &tr) || !tr.Remote || !tr.ErrorCode.IsCryptoError():
		return err
	case later:
		return fmt.Errorf("%w: %w", ErrGoneOn, err)
	}
	return fmt.Errorf("%w: %w", ErrStranger, err)
}
