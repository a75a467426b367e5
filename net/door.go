package net

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"slices"
	"sync"

	"github.com/quic-go/quic-go"

	"abad/bft"
)

// Cause is the reason why a connection was refused.
type Cause string

// The causes, in the order in which they are checked.
const (
	CauseBusy      Cause = "busy"      // too many handshakes at once
	CauseHandshake Cause = "handshake" // not QUIC, TLS 1.3 or this wire format, or the other side gave up
	CauseKey       Cause = "key"       // a key that is not in the roster, or that of another node
	CauseHello     Cause = "hello"     // no HELLO, or a malformed one
	CauseVersion   Cause = "version"   // another protocol version
	CauseCluster   Cause = "cluster"   // another cluster
	CauseEra       Cause = "era"       // another era
	CauseNode      Cause = "node"      // the HELLO names another node than the key
	CauseByPeer    Cause = "by peer"   // the peer has refused this node
)

// Causes returns all causes, for metrics that start at zero.
func Causes() []Cause {
	return []Cause{
		CauseBusy, CauseHandshake, CauseKey, CauseHello, CauseVersion,
		CauseCluster, CauseEra, CauseNode, CauseByPeer,
	}
}

// refusal is an error that ends a connection before it is used.
type refusal struct {
	cause Cause
	text  string
}

func (r *refusal) Error() string { return r.text }

// causeOf returns the cause for an error that ended a connection before its HELLO was
// accepted.
func causeOf(err error) Cause {
	var own *refusal
	var tr *quic.TransportError
	switch {
	case errors.As(err, &own):
		return own.cause
	case remoteCode(err, codeRefused), errors.As(err, &tr) && tr.Remote && tr.ErrorCode.IsCryptoError():
		return CauseByPeer
	}
	return CauseHandshake
}

// Handshakes are the only work that strangers can cause. An incomplete handshake takes
// some 50 KiB for 6 s. A few of each slow peer can last longer, see admitSlow.
const (
	// retryAbove is the number of handshakes in progress above which clients must first
	// prove that they own their address (RFC 9000, section 8.1.2). This costs them a
	// round trip. If all nodes of a roster start at once, they stay below this number
	// or take the extra round trip.
	retryAbove = 64
	// maxHandshakes is the maximum number of handshakes in progress, which take 50 MiB.
	// Peers have additional places, see addresses.
	maxHandshakes = 1024
)

// door counts the handshakes in progress, and reports those that fail.
type door struct {
	refused   func(addr net.Addr, err error)
	addresses *addresses

	mu       sync.Mutex
	inFlight map[*handshake]struct{}
	ofPeers  []int // number of reserved places in use, by peer
	reserved int   // sum of ofPeers
	closed   bool
	reports  sync.WaitGroup
}

// handshake is one attempt to connect.
type handshake struct {
	stop   func() bool
	peer   bft.ID // the owner of its address
	member bool   // whether it uses a reserved place of that peer
}

type handshakeKey struct{}

func newDoor(a *addresses, refused func(net.Addr, error)) *door {
	return &door{refused: refused, addresses: a, inFlight: make(map[*handshake]struct{}), ofPeers: make([]int, len(a.peers))}
}

func (d *door) crowded(net.Addr) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.inFlight) >= retryAbove
}

// knock is the ConnContext of quic-go. It is called for every attempt, before any
// cryptography, and the context ends with the attempt.
func (d *door) knock(ctx context.Context, info *quic.ClientInfo) (context.Context, error) {
	h := &handshake{}
	ctx = context.WithValue(ctx, handshakeKey{}, h)
	if info.AddrVerified {
		h.peer, h.member = d.addresses.peerAt(info.RemoteAddr)
	}
	if err := d.admit(ctx, h, info.RemoteAddr); err != nil {
		return nil, err
	}
	return ctx, nil
}

func (d *door) admit(ctx context.Context, h *handshake, addr net.Addr) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.closed {
		return errShutdown
	}
	h.member = h.member && d.ofPeers[h.peer] < memberHandshakes
	if n := len(d.inFlight) - d.reserved; n >= maxHandshakes && !h.member {
		busy := &refusal{CauseBusy, fmt.Sprintf("%d handshakes in flight", n)}
		d.refused(addr, busy)
		return busy
	}
	d.inFlight[h] = struct{}{}
	if h.member {
		d.ofPeers[h.peer]++
		d.reserved++
	}
	d.reports.Add(1)
	h.stop = context.AfterFunc(ctx, func() {
		defer d.reports.Done()
		if d.remove(h) {
			d.refused(addr, context.Cause(ctx))
		}
	})
	return nil
}

// completed marks the handshake of this connection as completed.
func (d *door) completed(ctx context.Context) {
	if h, ok := ctx.Value(handshakeKey{}).(*handshake); ok && d.remove(h) && h.stop() {
		d.reports.Done()
	}
}

// remove removes h, and reports whether it was still in progress.
func (d *door) remove(h *handshake) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	_, waiting := d.inFlight[h]
	delete(d.inFlight, h)
	if waiting && h.member {
		d.ofPeers[h.peer]--
		d.reserved--
	}
	return waiting
}

// close stops the counting, and waits for running reports.
func (d *door) close() {
	d.mu.Lock()
	d.closed = true
	for h := range d.inFlight {
		delete(d.inFlight, h)
		if h.stop() {
			d.reports.Done()
		}
	}
	d.mu.Unlock()
	d.reports.Wait()
}

// memberHandshakes is the number of handshakes that are always accepted from each
// peer's address, however many strangers there are. A peer dials, and may have
// restarted in between.
const memberHandshakes = 4

// addresses knows the addresses of the peers: those in the roster, because each peer has
// one socket for dialling and listening, and the source of the last link, which can be
// behind a NAT. A flood cannot use these addresses, because when there are many
// handshakes, clients must prove that their address is their own.
type addresses struct {
	mu    sync.Mutex
	peers [][2]netip.AddrPort
}

const (
	fromRoster = 0
	fromLink   = 1
)

func (a *addresses) remember(id bft.ID, source int, addr net.Addr) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.peers[id][source] = addrPort(addr)
}

// of returns the known addresses of a peer.
func (a *addresses) of(id bft.ID) []netip.AddrPort {
	a.mu.Lock()
	known := a.peers[id]
	a.mu.Unlock()
	return slices.DeleteFunc(slices.Compact(known[:]), func(at netip.AddrPort) bool { return !at.IsValid() })
}

// peerAt returns the peer with an address.
func (a *addresses) peerAt(addr net.Addr) (bft.ID, bool) {
	from := addrPort(addr)
	a.mu.Lock()
	defer a.mu.Unlock()
	for id, known := range a.peers {
		if from.IsValid() && (from == known[fromRoster] || from == known[fromLink]) {
			return bft.ID(id), true
		}
	}
	return 0, false
}

func addrPort(addr net.Addr) netip.AddrPort {
	udp, ok := addr.(*net.UDPAddr)
	if !ok {
		return netip.AddrPort{}
	}
	at := udp.AddrPort()
	return netip.AddrPortFrom(at.Addr().Unmap(), at.Port())
}
