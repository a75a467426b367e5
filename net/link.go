package net

import (
	"bufio"
	"context"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quic-go/quic-go"
	"golang.org/x/sync/semaphore"

	"abad/bft"
	"abad/internal/base/pace"
)

// peer is another node in the roster.
type peer struct {
	id      bft.ID
	count   counters
	budget  budget // for its requests, on all links
	pings   pings
	ackTime atomic.Int64 // of the last link
	pushes  budget       // for its pushes; the limit is some 300 per second, which only tiny pushes reach

	mu      sync.Mutex
	link    *link // the current one; nil if the peer is down
	linked  pace.Broadcast
	waiting *quic.Conn // the newest connection, until it has a link
	asking  *quic.Conn // for the roster
	lastErr string     // the reason for the last failure
	wire    Wire       // sum over all links, see sumWire
	lost    time.Time  // end of the last link
	rules   bft.Rules  // see PeerStats

	slowUntil [memberHandshakes]time.Time // see admitSlow

	widest     int           // the largest packet size of all links
	widenAfter time.Duration // see widenMin

	word   sync.Mutex // held while a line about the link is logged
	saidUp bool       // whether the last line said that the link is up
}

// link is one connection, from its HELLO until its end.
type link struct {
	conf    *Config
	inbox   *Inbox
	outbox  *outbox
	log     *linkLog
	lossy   *lossy
	known   *addresses
	changed *pace.Broadcast

	peer   *peer
	conn   *quic.Conn
	ctrl   *quic.Stream
	in     *bufio.Reader
	own    hello // as this node has sent it
	their  hello
	pushes chan push
	slots  chan struct{}       // limits the pushes that are handled at once
	asking chan struct{}       // limits the requests of this node, see ownRequests
	room   *semaphore.Weighted // for answers, in bytes
	since  time.Time
	pause  *pause
	window *window

	quiet     atomic.Bool
	quietAt   atomic.Int64  // when quiet last changed, counted from since
	trip      atomic.Int64  // see usualTrip; 0: not measured yet
	firstPing atomic.Uint32 // the number of the first ping since the last pong; 0: there was none
	pingTrip  atomic.Int64  // QUIC's latest round trip at that ping
	trailer   atomic.Pointer[func() []byte]
	// These have capacity 1.
	wrote   chan struct{} // this node has sent something that the peer must acknowledge
	stirred chan struct{} // see heard
	poke    chan struct{} // a frame is to be sent, even an empty one

	summed Wire // the part that is already in the peer's sum; protected by the peer's lock

	failing sync.Once
	err     error // the reason for its end; set before the connection is closed
	work    sync.WaitGroup
	done    chan struct{} // closed when all goroutines of the link have ended
}

func (t *Transport) newLink(p *peer, conn *quic.Conn, ctrl *quic.Stream) *link {
	return &link{
		conf: &t.conf, inbox: t.inbox, outbox: t.outbox, log: t.log, lossy: &t.lossy, known: &t.addresses, changed: &t.changed,
		peer: p, conn: conn, ctrl: ctrl,
		in:     newReader(ctrl),
		own:    t.newHello(),
		pushes: make(chan push, t.conf.Limits.PushQueue),
		slots:  make(chan struct{}, pushHandlers),
		asking: make(chan struct{}, ownRequests),
		room:   semaphore.NewWeighted(maxAnswers),
		since:  time.Now(),
		pause:  newPause(time.Now(), t.conf.Timing.Silence),
		window: newWindow(conn, &t.conf),
		done:   make(chan struct{}),

		wrote: make(chan struct{}, 1), stirred: make(chan struct{}, 1), poke: make(chan struct{}, 1),
	}
}

// setUnlinked records a connection that has no link yet, in p.waiting or p.asking. A peer can
// have only one of each kind, so an older one is closed.
func (p *peer) setUnlinked(place **quic.Conn, conn *quic.Conn) {
	p.mu.Lock()
	older := *place
	*place = conn
	p.mu.Unlock()
	if older != nil {
		closeWith(older, errReplaced)
	}
}

func (p *peer) clearUnlinked(place **quic.Conn, conn *quic.Conn) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if *place == conn {
		*place = nil
	}
}

// swap makes a link the current one, unless a newer connection has come since its HELLO.
func (p *peer) swap(l *link) (older *link, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.waiting != l.conn {
		return nil, false
	}
	older, p.link, p.waiting = p.link, l, nil
	p.rules, _ = rulesOf(l.conn.ConnectionState().TLS.NegotiatedProtocol)
	p.linked.Signal()
	return older, true
}

// AwaitLink waits until there is a link to a peer. The error is the cause of ctx's end.
func (t *Transport) AwaitLink(ctx context.Context, id bft.ID) error {
	return t.peers[id].linked.Wait(ctx, t.peers[id].up)
}

// Trailer returns a function that sets the trailer of the present link to a peer: a message that is made anew for each frame
// with messages, and ends it. A later link has none, even if it comes before that function is called.
func (t *Transport) Trailer(id bft.ID) (set func(message func() []byte)) {
	l := t.peers[id].current()
	return func(message func() []byte) {
		if l != nil {
			l.trailer.Store(&message)
		}
	}
}

// current returns the current link, or nil if the peer is down.
func (p *peer) current() *link {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.link
}

func (p *peer) setLastErr(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lastErr = err.Error()
}

// run serves the link until the connection or ctx ends, and returns the reason. First
// it ends the previous link of the peer, and waits for all its goroutines. So frames of
// two connections never mix. It also limits the number of goroutines that a peer can
// cause by connecting again and again.
func (l *link) run(ctx context.Context) error {
	defer close(l.done)
	stop := context.AfterFunc(ctx, func() { l.fail(errShutdown) })
	defer stop()
	older, ok := l.peer.swap(l)
	if !ok {
		return errReplaced // the newer connection closes this one
	}
	if older != nil {
		older.fail(errReplaced)
		<-older.done
	}
	l.changed.Signal()
	defer l.changed.Signal()
	err := l.attach()
	if err == nil {
		l.work.Go(func() { l.fail(l.readFrames()) })
		l.work.Go(func() { l.fail(l.writeFrames()) })
		l.work.Go(func() { l.fail(l.watchSilence()) })
		l.work.Go(func() { l.fail(l.watchAnswers()) })
		l.work.Go(func() { l.fail(acceptEach(l, l.conn.AcceptUniStream, l.receivePush)) })
		l.work.Go(func() { l.fail(acceptEach(l, l.conn.AcceptStream, l.serveRequest)) })
		for range pushHandlers {
			l.work.Go(func() { l.fail(l.sendPushes()) })
		}
		l.work.Wait()
		l.inbox.down(l.peer.id)
	}
	l.fail(err)
	l.detach()
	return l.err
}

// attach connects the link to the outbox, and tells the driver.
func (l *link) attach() error {
	l.peer.count.links.Add(1)
	l.outbox.connect(l.peer.id, l.their.position(), l.own.position())
	event := Event{From: l.peer.id, Kind: LinkUp, Position: l.their.position()}
	if err := l.inbox.put(l.conn.Context(), event, 0); err != nil {
		return err
	}
	l.log.linkUp(l.peer, l.conn.RemoteAddr(), time.Now())
	return nil
}

// detach removes the link from its peer, and drops the pushes that were not started.
func (l *link) detach() {
	l.peer.mu.Lock()
	l.peer.sumWire(l)
	if l.peer.link == l {
		l.peer.link, l.peer.lost = nil, time.Now()
		l.peer.ackTime.Store(int64(l.ackTime()))
	}
	l.peer.mu.Unlock()
	// Push holds the lock when it adds something, so no more pushes can follow.
	for {
		select {
		case unsent := <-l.pushes:
			unsent.done(ErrDown)
			l.peer.count.push.dropped.Add(1)
		default:
			return
		}
	}
}

// fail ends the link. Only the first reason counts.
func (l *link) fail(err error) {
	l.failing.Do(func() {
		if onlyViolation(err) != nil {
			l.peer.count.violations.Add(1)
		}
		l.err = conclude(l.conn, err)
	})
}

// up reports whether there is a link to the peer.
func (p *peer) up() bool {
	return p.current() != nil
}

// readFrames reads frames from the control stream until it ends. It stops while the inbox has
// no room for this peer, and then QUIC stops the peer.
func (l *link) readFrames() error {
	var body []byte
	for {
		var err error
		body, err = readFrame(l.in, body, maxFrame)
		if err == io.EOF {
			return errEnded
		}
		if err != nil {
			return err
		}
		at, msgs, err := decodeFrame(body)
		if err != nil {
			return err
		}
		l.peer.count.control.countIn(lengthSize+len(body), len(msgs))
		l.outbox.setPeerPosition(l.peer.id, at)
		l.heard()
		if last := len(msgs) - 1; last >= 0 && l.conf.OnTrailer != nil && l.conf.OnTrailer(l.peer.id, msgs[last]) {
			msgs = msgs[:last]
		}
		// A large frame is delivered in parts, so that other peers get their turn in
		// between.
		left := footprint(body, msgs)
		for first := true; first || len(msgs) > 0; first = false {
			part := msgs[:min(len(msgs), eventMessages)]
			msgs = msgs[len(part):]
			size := left / (1 + len(msgs)/eventMessages)
			left -= size
			if err := l.inbox.put(l.conn.Context(), Event{From: l.peer.id, Kind: Frame, Position: at, Msgs: part}, size); err != nil {
				return err
			}
		}
		if cap(body) > keepBuffer {
			body = nil
		}
	}
}

// eventMessages limits the messages in one event. The driver handles this many in a
// millisecond.
const eventMessages = 256

// keepBuffer is the largest buffer that is kept from one frame to the next.
const keepBuffer = 1 << 20

// footprint returns the approximate memory of a decoded frame. Messages are copied from
// the body, and even an empty message takes 40 bytes for the slice and the allocation.
func footprint(body []byte, msgs [][]byte) int { return len(body) + 40*len(msgs) }

// writeFrames sends the messages that wait in the outbox, as many as fit into each frame. If
// the connection breaks, the next one sends again whatever may have been lost. While there
// are no messages, it sends empty frames (see Timing.KeepAlive), unless the peer does so: its
// packets, and the acknowledgements of ours, show the same.
func (l *link) writeFrames() error {
	var msgs [][]byte
	var buf []byte
	var received uint64
	ctx := l.conn.Context()
	wake := l.outbox.peers[l.peer.id].wake
	idle := time.NewTimer(l.conf.Timing.KeepAlive)
	defer idle.Stop()
	for {
		taken, at, some := l.outbox.nextFrame(l.peer.id, msgs[:0])
		if !some {
			idle.Reset(l.conf.Timing.KeepAlive)
			select {
			case <-wake:
				continue
			case <-l.poke:
				some = true
			case <-idle.C:
				if now := l.conn.ConnectionStats().PacketsReceived; now != received {
					received = now
					continue
				}
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		if some {
			pace.Wake(l.wrote)
		}
		if trailer := l.trailer.Load(); trailer != nil && len(taken) > 0 {
			taken = append(taken, (*trailer)())
		}
		buf = appendMessages(buf[:0], at, taken)
		l.peer.count.control.countOut(len(buf), len(taken))
		if _, err := l.window.write(l.ctrl, buf); err != nil {
			return err
		}
		clear(taken) // so that released messages can be freed
		msgs = taken
		if cap(buf) > keepBuffer {
			buf = nil
		}
	}
}

// watchSilence tells the driver when the peer becomes silent. This means that no packet
// arrives although QUIC has sent something that the peer must acknowledge within a
// round trip. The connection would end only after its idle timeout, and until then the
// driver would wait for the peer's messages.
//
// If a link stays silent, either side ends it, so that a dead peer does not count as up.
// Then the dialer makes a new one. The old connection could be slow even if the peer is
// alive, because QUIC repeats lost packets after pauses that double each time (RFC 9002,
// section 6.2.1). If the network is down for ten seconds, the old connection may take
// another ten seconds to notice that it is up again.
func (l *link) watchSilence() error {
	tick := time.NewTicker(l.conf.Timing.Silence / 2)
	defer tick.Stop()
	ctx := l.conn.Context()
	var w watched
	var way path
	var addr net.Addr
	lost := losses{looked: l.since}
	defer func() { l.lossy.set(addr, false) }()
	for {
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case now := <-tick.C:
			// QUIC follows a peer to a new address, as when a NAT gives it another port (RFC 9000, section 9.3).
			if at := l.conn.RemoteAddr(); addrPort(at) != addrPort(addr) {
				l.lossy.set(addr, false)
				addr = at
				l.known.remember(l.peer.id, fromLink, addr)
			}
			if now.Sub(l.since) > quietFor {
				l.log.linkStillUp(l.peer, addr, now)
			}
			s := l.conn.ConnectionStats()
			l.pause.look(time.Now(), s.PacketsReceived) // now is when the tick was due
			patience := l.patience(s)
			event := Event{From: l.peer.id}
			event.Kind = w.observe(now, patience, s.PacketsReceived, s.PacketsSent)
			if event.Kind != 0 {
				l.pause.excuse() // the inbox may be full
				if err := l.inbox.put(ctx, event, 0); err != nil {
					return err
				}
			}
			if w.silent && now.Sub(w.since) >= 2*patience {
				return errSilent
			}
			l.lossy.set(addr, lost.twice(now, s))
			if err := l.lookAtPath(&way, now, s, w.silent); err != nil {
				return err
			}
		}
	}
}

// patience returns how long the peer can leave packets unanswered before it counts as silent.
func (l *link) patience(s quic.ConnectionStats) time.Duration {
	return max(l.conf.Timing.Silence, 3*(s.SmoothedRTT+4*s.MeanDeviation)) // RFC 9002, section 6.2.1
}

// watched has the packet counters of a link at the last look.
type watched struct {
	received uint64
	sent     uint64
	repeats  int       // number of looks since the last received packet at which more had been sent
	since    time.Time // the first of these looks
	silent   bool
}

// observe returns the event for the driver, or 0. QUIC repeats packets that need an answer
// until there is one. An acknowledgement is sent only once, and silence may follow it.
func (w *watched) observe(now time.Time, patience time.Duration, received, sent uint64) Kind {
	if received != w.received {
		heard := w.silent
		*w = watched{received: received, sent: sent}
		if heard {
			return PeerHeard
		}
		return 0
	}
	if sent != w.sent {
		w.sent = sent
		if w.repeats++; w.repeats == 1 {
			w.since = now
		}
	}
	if w.silent || w.repeats < 2 || now.Sub(w.since) < patience {
		return 0
	}
	w.silent = true
	return PeerSilent
}

// acceptEach serves each stream that the peer opens in a goroutine of its own. QUIC limits their number.
func acceptEach[S any](l *link, accept func(context.Context) (S, error), serve func(S) error) error {
	for {
		stream, err := accept(l.conn.Context())
		if err != nil {
			return err
		}
		l.work.Go(func() {
			if err := serve(stream); err != nil {
				l.fail(err)
			}
		})
	}
}
