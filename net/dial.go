package net

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/netip"
	"slices"
	"sync"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
	"abad/internal/base/pace"
)

// rivalPauses is how many of the longest pauses a node waits after another process with
// its key has replaced it.
const rivalPauses = 5

const (
	// maxDials is the number of dials that wait for an answer at once. A handshake takes each node
	// a millisecond or more of processor time. If many nodes start at once on a few processors, and
	// all of them dial all others, no handshake ends in time.
	maxDials = 4
	// dialTurn is how long a dial counts as one of these. A peer that is down does not answer, and
	// must not keep the others waiting.
	dialTurn = time.Second
)

// waitToDial waits until this node may dial a peer. The caller must call ended when the dial has an answer. A peer that has
// pinged does not wait behind those that are probably down.
func (t *Transport) waitToDial(ctx context.Context, p *peer, pinged bool) (ended func(), err error) {
	turns, ping := t.dials, p.pings.got
	if pinged {
		turns, ping = t.redials, nil
	}
	select {
	case turns <- struct{}{}:
	case <-ping:
		return t.waitToDial(ctx, p, true)
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	ended = sync.OnceFunc(func() { <-turns })
	time.AfterFunc(dialTurn, ended)
	return ended, nil
}

// jitter takes up to half off a pause. chance is a random number from 0 to 1.
func jitter(pause time.Duration, chance float64) time.Duration {
	return pause - time.Duration(chance*float64(pause)/2)
}

// dialForEver keeps up a link to a lower node until ctx ends. A ping of the peer starts a new dial, once the last one
// has had its turn: the time in which it should have got an answer. The turn doubles while that does not help.
func (t *Transport) dialForEver(ctx context.Context, tr *quic.Transport, p *peer) {
	b := pace.Backoff{Min: t.conf.Timing.BackoffMin, Max: t.conf.Timing.BackoffMax}
	turn, pinged := b.Min, false
	for attempt := 0; ; attempt++ {
		began, links := time.Now(), p.count.links.Load()
		err := t.dial(ctx, tr, p, attempt, pinged, turn)
		if ctx.Err() != nil {
			return
		}
		if !errors.Is(err, errPinged) {
			t.log.linkLost(p, err, time.Now())
		}
		if time.Since(began) >= b.Max {
			b.Reset() // there was a link, or no answer, so the peer does not refuse us
		}
		wait := jitter(b.Next(), rand.Float64())
		switch {
		case remoteCode(err, codeReplaced):
			wait = rivalPauses * b.Max // another process dials with this node's key: do not fight
			began = time.Now().Add(wait)
		case p.count.links.Load() > links:
			turn = 2 * time.Duration(p.ackTime.Load())
		case pinged:
			turn = min(2*turn, helloParts*t.timingOf(p).Handshake)
		}
		pause, end := context.WithTimeout(ctx, wait)
		pinged = errors.Is(err, errPinged) || await(pause, p.pings.got, time.Until(began.Add(turn)))
		end()
	}
}

var errPinged = errors.New("the peer is back, and has probably lost the handshake")

// helloTurn is the turn of a HELLO, as a multiple of the handshake's duration. A lossy path drops pings too, and QUIC needs time to
// retransmit: the peer may have taken the link already.
const helloTurn = 16

// watchDial returns a context for a handshake or a HELLO. It ends with errPinged if the turn is over, and pings show
// that the peer was away meanwhile. A peer that is only slow loses none.
func (t *Transport) watchDial(ctx context.Context, tr *quic.Transport, p *peer, turn time.Duration) (_ context.Context, stop func()) {
	p.pings.forget()
	t.ping(tr, p) // it shares the fate of the first packet
	var watching sync.WaitGroup
	ctx, cancel := context.WithCancelCause(ctx)
	watching.Go(func() {
		if await(ctx, p.pings.gap, turn) {
			cancel(errPinged)
		}
	})
	return ctx, func() {
		cancel(nil)
		watching.Wait()
	}
}

// dial makes one connection and serves it until it ends.
func (t *Transport) dial(ctx context.Context, tr *quic.Transport, p *peer, attempt int, pinged bool, turn time.Duration) error {
	addr, err := t.locate(ctx, p, attempt) // before the wait, which a ping from there cuts short
	if err != nil {
		return err
	}
	ended, err := t.waitToDial(ctx, p, pinged)
	if err != nil {
		return err
	}
	defer ended()
	began, first := time.Now(), turn
	if !pinged { // nothing has shown that the way is open, so the first sign of that is news
		first = 0
	}
	trying, stop := t.watchDial(ctx, tr, p, first)
	conn, err := tr.Dial(trying, addr, t.who.dialing(p.id), quicConfig(t.timingOf(p), len(t.conf.Peers)))
	stop()
	if errors.Is(err, errPinged) {
		return err
	} else if err != nil {
		if cause := causeOf(err); cause != CauseHandshake {
			t.refusals.count(cause) // somebody answered, but not the right peer
		}
		return fmt.Errorf("dial %s: %w", addr, err)
	}
	p.setUnlinked(&p.waiting, conn)
	defer p.clearUnlinked(&p.waiting, conn)
	trying, stop = t.watchDial(ctx, tr, p, max(turn, helloTurn*time.Since(began)))
	link, err := t.greet(trying, conn, p, (*quic.Conn).OpenStreamSync)
	stop()
	ended()
	if errors.Is(context.Cause(trying), errPinged) {
		closeWith(conn, errShutdown)
		return errPinged
	} else if err != nil {
		return t.turnAway(conn, err)
	}
	return link.run(ctx)
}

// locate returns an address of a peer, and remembers it.
func (t *Transport) locate(ctx context.Context, p *peer, attempt int) (*net.UDPAddr, error) {
	addr, err := t.resolve(ctx, t.conf.Peers[p.id].Addr, attempt)
	if err == nil {
		t.addresses.remember(p.id, fromRoster, addr)
	}
	return addr, err
}

// resolve returns an address for a host and port. If there are several, each attempt
// uses the next one.
func (t *Transport) resolve(ctx context.Context, addr string, attempt int) (*net.UDPAddr, error) {
	all, err := lookUp(ctx, t.family(), addr)
	if err != nil {
		return nil, err
	}
	return net.UDPAddrFromAddrPort(addressFor(attempt, all)), nil
}

// addressFor begins with the address that the system prefers. Then it goes by their sorted order: a name server that rotates its
// answers could otherwise bring up the same one each time.
func addressFor(attempt int, all []netip.AddrPort) netip.AddrPort {
	if attempt == 0 {
		return all[0]
	}
	return slices.SortedFunc(slices.Values(all), netip.AddrPort.Compare)[attempt%len(all)]
}

// lookUp returns the addresses of a host and port, at least one.
func lookUp(ctx context.Context, family, addr string) (all []netip.AddrPort, err error) {
	host, service, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, err
	}
	port, err := net.DefaultResolver.LookupPort(ctx, "udp", service)
	if err != nil {
		return nil, err
	}
	ips, err := net.DefaultResolver.LookupNetIP(ctx, family, host)
	if err != nil {
		return nil, err
	}
	if len(ips) == 0 {
		return nil, fmt.Errorf("no address of %q", host)
	}
	for _, ip := range ips {
		all = append(all, netip.AddrPortFrom(ip.Unmap(), uint16(port)))
	}
	return all, nil
}

// family returns the kind of addresses that the socket can send to. A socket with an
// IPv4 address cannot reach IPv6 addresses.
func (t *Transport) family() string {
	local, ok := t.addr.(*net.UDPAddr)
	switch {
	case ok && local.IP.To4() != nil:
		return "ip4"
	case ok && !local.IP.IsUnspecified():
		return "ip6"
	}
	return "ip"
}

// WireFormat is the name of this program's wire format. Nodes with different wire
// formats cannot communicate.
const WireFormat = alpn

// ErrOtherWire says that a peer answers, but uses another wire format.
var ErrOtherWire = errors.New("it uses a wire format other than " + alpn)

// Probe makes a QUIC handshake with a peer, closes the connection, and returns the
// duration of the handshake. This shows that packets get through, that the peer owns
// its key in the roster, and that both use the same wire format. Probe sends no HELLO,
// so there is no link.
//
// Use it only while the node is not running, because two processes with the same key
// disturb each other.
//
// The error is [ErrOtherWire], the cause of ctx's end, or an error of the dial.
func Probe(ctx context.Context, conf Config, peer bft.ID) (time.Duration, error) {
	if err := conf.validate(); err != nil {
		return 0, err
	}
	if peer == conf.Self || int(peer) >= len(conf.Peers) {
		return 0, fmt.Errorf("probe: node %d is not a peer", peer)
	}
	if err := silenceBufferWarning(); err != nil {
		return 0, err
	}
	conf = conf.withDefaults()
	who, err := newIdentity(conf)
	if err != nil {
		return 0, err
	}
	all, err := lookUp(ctx, "ip", conf.Peers[peer].Addr)
	if err != nil {
		return 0, cmp.Or(context.Cause(ctx), err)
	}
	var dials sync.WaitGroup
	defer dials.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	all = all[:min(len(all), maxProbes)]
	began, ends := time.Now(), make(chan error, len(all))
	for _, addr := range all {
		dials.Go(func() {
			conn, err := quic.DialAddr(ctx, addr.String(), who.dialing(peer), quicConfig(conf.Timing, len(conf.Peers)))
			if ends <- probeError(err); err == nil {
				closeWith(conn, errShutdown)
			}
		})
	}
	for range all {
		switch end := <-ends; {
		case end == nil:
			return time.Since(began), nil
		case ctx.Err() != nil:
			return 0, context.Cause(ctx)
		case err == nil || errors.As(err, new(*net.OpError)) || err == errNoResponse: // an answer says more
			err = end
		}
	}
	return 0, err
}

// maxProbes is how many addresses of a peer's name [Probe] tries, all at once. Any of them will do, as for a link.
const maxProbes = 16

var errNoResponse = errors.New("no response")

// noApplicationProtocol is the TLS alert with this name (RFC 8446, section 6.2), in the
// form of a QUIC error code (RFC 9001, section 4.8).
const noApplicationProtocol = 0x100 + 120

// probeError explains the error of a dial. It is nil if the peer has ended the probe before the dial returned.
func probeError(err error) error {
	if remoteCode(err, codeProbe) {
		return nil
	}
	var tr *quic.TransportError
	if errors.As(err, &tr) && tr.ErrorCode == noApplicationProtocol {
		return ErrOtherWire
	}
	var idle *quic.IdleTimeoutError
	var shake *quic.HandshakeTimeoutError
	if errors.As(err, &idle) || errors.As(err, &shake) {
		return errNoResponse
	}
	return err
}

// Buffers opens a UDP socket, requests the buffers that links need, and returns the
// sizes that the system has given, in bytes.
func Buffers() (receive, send, wanted int, err error) {
	socket, err := net.ListenUDP("udp", nil)
	if err != nil {
		return 0, 0, 0, err
	}
	defer socket.Close()
	if err := errors.Join(socket.SetReadBuffer(udpBuffer), socket.SetWriteBuffer(udpBuffer)); err != nil {
		return 0, 0, 0, err
	}
	receive, send, err = bufferSizes(socket)
	return receive, send, udpBuffer, err
}
