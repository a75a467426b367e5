package net

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/subtle"
	"encoding/binary"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
)

// QUIC and the dialer wait longer and longer for a peer that does not answer, and only one node of a pair can dial. So
// a node pings such peers outside of QUIC, on the same socket. A ping or its answer shows that the way is open again, and
// the link is dialled at once. Programs that know no pings drop them, and their links come back later.
//
//	kind (u8) | sender (u16) | number (u32) | token (64) | name of the links
//
// A pong has the number of its ping. A peer that was frozen or slow answers the first ping, and has QUIC's packets too. If the
// first ping was lost, the way was cut. Then QUIC waits with a full window for about as long again
// (RFC 9002, section 6.2.1), so the link is replaced. But not if QUIC has had an acknowledgement since: it goes on by itself then, and
// probably the peer was only busy. quic-go drops pings when 32 of them wait.
//
// The token is the sender's signature on its place and the receiver's. It is always the same, so it counts only from an address at
// which the sender is known: that in the roster, or that of its last link. Whoever has seen it and can also forge that address causes a pong and
// a ping of the same size, both to the peer, or at worst a new link. A peer that has moved is like one that knows no pings, until it has a link.
const (
	kindPing = 1
	kindPong = 2
	pingHead = 1 + 2 + 4 + ed25519.SignatureSize

	// pingPause is the longest pause between two pings, for each peer that does not answer.
	pingPause = 50 * time.Millisecond
	// After eagerFor without a change, the pauses get lazyPings times as long.
	eagerFor  = 2 * time.Minute
	lazyPings = 10

	// tokenChecks is how many signatures are checked at once in the name of one peer. Then it is one in each pingPause.
	tokenChecks = 4
)

// pings is what a node knows for the pings of one peer.
type pings struct {
	count atomic.Uint32 // of this node's
	next  atomic.Uint32 // the number of the next pong, if none is lost
	heard atomic.Uint32 // the number of the peer's last ping
	watch stopwatch
	// These have capacity 1, and are about the time since the last dial began.
	got chan struct{} // a ping or a pong has arrived
	gap chan struct{} // it shows that packets were lost

	mu         sync.Mutex
	own, their []byte // tokens; nil until they are needed or known
	wrong      []byte // the last that was checked in vain: a peer in another era keeps sending the same
	checks     pace.Bucket
}

// forget is called when a dial begins.
func (p *pings) forget() {
	p.next.Store(p.count.Load() + 1)
	for _, signal := range []chan struct{}{p.got, p.gap} {
		select {
		case <-signal:
		default:
		}
	}
}

// note records a ping or a pong of the peer. Ping 0 says that it has just started.
func (p *pings) note(kind byte, number uint32) {
	if kind == kindPong {
		p.watch.pong(number, time.Now())
	}
	next := p.next.Load()
	if kind == kindPong && number >= next {
		p.next.CompareAndSwap(next, number+1)
	}
	if kind == kindPong && number > next || kind == kindPing && (p.heard.Swap(number)+1 < number || number == 0) {
		pace.Wake(p.gap)
	}
	pace.Wake(p.got)
}

func (t *Transport) pingMessage(from, to bft.ID) []byte {
	c := &t.conf
	return codec.Marshal([]any{"abad ping", c.Cluster[:], c.Ended.Era(), c.Name, int(from), []byte(c.Peers[to].Key)})
}

// ping pings a peer wherever it may be.
func (t *Transport) ping(tr *quic.Transport, p *peer) {
	number := p.pings.count.Add(1)
	p.pings.watch.ping(number, time.Now())
	if l := p.current(); l != nil && l.quiet.Load() && l.firstPing.CompareAndSwap(0, number) {
		l.pingTrip.Store(int64(l.conn.ConnectionStats().LatestRTT))
	}
	for _, addr := range t.addresses.of(p.id) {
		t.send(tr, kindPing, number, p, net.UDPAddrFromAddrPort(addr))
	}
}

// send sends a ping or a pong.
func (t *Transport) send(tr *quic.Transport, kind byte, number uint32, p *peer, to net.Addr) {
	packet := binary.BigEndian.AppendUint16([]byte{kind}, uint16(t.conf.Self))
	packet = append(binary.BigEndian.AppendUint32(packet, number), t.token(p)...)
	_, _ = tr.WriteTo(append(packet, t.conf.Name...), to) // the next one follows soon
}

// pingForEver pings the peers that do not answer. When one more stops answering, this node may need the others
// for a quorum. So the pauses begin anew, with a round trip.
func (t *Transport) pingForEver(ctx context.Context, tr *quic.Transport) {
	var pause pace.Backoff
	var before bft.IDSet
	var since time.Time
	var due <-chan time.Time
	for now := true; ; {
		changed := t.LinksChanged()
		var missing bft.IDSet
		for _, p := range t.peers {
			if p.id != t.conf.Self && !t.Answers(p.id) {
				missing.Add(p.id)
			} else if l := p.current(); l != nil && before.Has(p.id) && l.firstPing.Load() > 0 {
				t.ping(tr, p) // its packets get through again, but ours may wait
			}
		}
		if missing.Union(before) != before {
			pause.Reset()
			now, since = true, time.Now()
		}
		if before = missing; missing.Len() == 0 {
			due = nil
		} else if now {
			for id := range missing.All() {
				t.ping(tr, t.peers[id])
			}
			many := time.Duration(missing.Len())
			pause.Min, pause.Max = max(min(t.Trip(), pingPause), many*many*minTrip), many*pingPause // where processors are busy, many are quiet
			if time.Since(since) >= eagerFor {
				pause.Max *= lazyPings
			}
			due = time.After(pause.Next())
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
			now = false
		case <-due:
			now = true
		}
	}
}

// greetHigher tells a node that dials this one that it can do so now.
func (t *Transport) greetHigher(ctx context.Context, tr *quic.Transport, p *peer) {
	if addr, err := t.locate(ctx, p, 0); err == nil { // it need not have an address
		t.send(tr, kindPing, 0, p, addr)
	}
}

// readPings serves the pings of this transport and its guests.
func (t *Transport) readPings(ctx context.Context, tr *quic.Transport) {
	packet := make([]byte, smallPacket)
	for {
		n, from, err := tr.ReadNonQUICPacket(ctx, packet)
		if err != nil {
			return
		}
		if n < pingHead {
			continue
		}
		if name := string(packet[pingHead:n]); name == t.conf.Name {
			t.pinged(tr, packet[:pingHead], from)
		} else if g := t.hosted.lookUp(name); g != nil {
			g.transport.pinged(tr, packet[:pingHead], from)
		}
	}
}

func (t *Transport) pinged(tr *quic.Transport, packet []byte, from net.Addr) {
	kind, id, number := packet[0], bft.ID(binary.BigEndian.Uint16(packet[1:])), binary.BigEndian.Uint32(packet[3:])
	if kind != kindPing && kind != kindPong || !t.quorum.Valid(id) || id == t.conf.Self || !slices.Contains(t.addresses.of(id), addrPort(from)) {
		return
	}
	p := t.peers[id]
	if kind == kindPong && number > p.pings.count.Load() || !t.isToken(p, packet[7:]) {
		return
	}
	if kind == kindPing {
		t.send(tr, kindPong, number, p, from)
	}
	p.pings.note(kind, number)
	l := p.current()
	if l == nil {
		if kind == kindPing && id < t.conf.Self {
			t.ping(tr, p) // only a pong shows whether the handshake was lost, and the next ping may be far off
		}
		return
	}
	switch first := l.firstPing.Load(); {
	case kind == kindPing:
		pace.Wake(l.poke) // if the peer has restarted, it answers a frame by ending the link
	case first > 0 && number > first && !l.acknowledged():
		l.fail(errStale)
	case number >= first:
		l.firstPing.Store(0)
	}
	l.heard()
}

// acknowledged reports whether the peer has acknowledged a packet since the first ping. QUIC measures a round trip then.
func (l *link) acknowledged() bool {
	return l.conn.ConnectionStats().LatestRTT != time.Duration(l.pingTrip.Load())
}

// await waits for at least some time, and then for a signal. It returns false if ctx ends first.
func await(ctx context.Context, signal <-chan struct{}, least time.Duration) bool {
	if pace.Sleep(ctx, least) != nil {
		return false
	}
	select {
	case <-signal:
		return true
	case <-ctx.Done():
		return false
	}
}

// token returns this node's token for a peer.
func (t *Transport) token(p *peer) []byte {
	p.pings.mu.Lock()
	defer p.pings.mu.Unlock()
	if p.pings.own == nil {
		p.pings.own = ed25519.Sign(t.conf.Key, t.pingMessage(t.conf.Self, p.id))
	}
	return p.pings.own
}

// HasPinged reports whether a ping or a pong of a peer has ever arrived. That takes less time than a link.
func (t *Transport) HasPinged(id bft.ID) bool {
	p := t.peers[id]
	p.pings.mu.Lock()
	defer p.pings.mu.Unlock()
	return p.pings.their != nil
}

// isToken checks a peer's token. Once it is known, that costs nothing.
func (t *Transport) isToken(p *peer, token []byte) bool {
	p.pings.mu.Lock()
	defer p.pings.mu.Unlock()
	now := time.Now()
	if p.pings.their == nil && !bytes.Equal(p.pings.wrong, token) && p.pings.checks.Delay((tokenChecks-1)*pingPause, now) == 0 {
		p.pings.checks.Add(pingPause, now)
		if ed25519.Verify(t.conf.Peers[p.id].Key, t.pingMessage(p.id, t.conf.Self), token) {
			p.pings.their = bytes.Clone(token)
		} else {
			p.pings.wrong = bytes.Clone(token)
		}
	}
	return subtle.ConstantTimeCompare(p.pings.their, token) == 1
}

// keepLinks dials and pings the peers until ctx ends.
func (t *Transport) keepLinks(ctx context.Context, tr *quic.Transport, running *sync.WaitGroup) {
	// The next lower node comes first. If all nodes began with node 0, it would have to answer all
	// of them at once.
	for _, p := range slices.Backward(t.peers[:t.conf.Self]) {
		running.Go(func() { t.dialForEver(ctx, tr, p) })
	}
	for _, p := range t.peers[t.conf.Self+1:] {
		running.Go(func() { t.greetHigher(ctx, tr, p) })
	}
	running.Go(func() { t.pingForEver(ctx, tr) })
}
