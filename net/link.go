package net

import (
	"bufio"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/quic-go/quic-go"
	"golang.org/x/sync/semaphore"

	"abad/bft"
	"abad/internal/pace"
)

// peer is another node in the roster.
type peer struct {
	id     bft.ID
	count  counters
	budget budget // for its requests, on all links
	pushes budget // for its pushes; the limit is some 300 per second, which only tiny pushes reach

	mu      sync.Mutex
	link    *link // the current one; nil if the peer is down
	linked  pace.Broadcast
	waiting *quic.Conn // accepted, but without a HELLO yet
	asking  *quic.Conn // for the roster
	lastErr string     // the reason for the last failure
	wire    Wire       // sum over all links, see sumWire
	lost    time.Time  // end of the last link
	rules   bft.Rules  // see PeerStats

	word   sync.Mutex // held while a line about the link is logged
	saidUp bool       // whether the last line said that the link is up
}

// link is one connection, from its HELLO until its end.
type link struct {
	conf   *Config
	inbox  *Inbox
	outbox *outbox
	log    *linkLog

	peer   *peer
	conn   *quic.Conn
	ctrl   *quic.Stream
	in     *bufio.Reader
	own    hello // as this node has sent it
	their  hello
	pushes chan push
	slots  chan struct{}       // limits the pushes that are handled at once
	room   *semaphore.Weighted // for answers, in bytes
	since  time.Time

	summed Wire // the part that is already in the peer's sum; protected by the peer's lock

	failing sync.Once
	err     error // the reason for its end; set before the connection is closed
	work    sync.WaitGroup
	done    chan struct{} // closed when all goroutines of the link have ended
}

func (t *Transport) newLink(p *peer, conn *quic.Conn, ctrl *quic.Stream) *link {
	return &link{
		conf: &t.conf, inbox: t.inbox, outbox: t.outbox, log: t.log,
		peer: p, conn: conn, ctrl: ctrl,
		in:     newReader(ctrl),
		own:    t.newHello(),
		pushes: make(chan push, t.conf.Limits.PushQueue),
		slots:  make(chan struct{}, pushHandlers),
		room:   semaphore.NewWeighted(maxAnswers),
		since:  time.Now(),
		done:   make(chan struct{}),
	}
}

// setUnlinked records an accepted connection that has no link yet, in p.waiting or p.asking. A peer can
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

func (p *peer) swap(l *link) (older *link) {
	p.mu.Lock()
	defer p.mu.Unlock()
	older, p.link = p.link, l
	if l != nil {
		p.rules, _ = rulesOf(l.conn.ConnectionState().TLS.NegotiatedProtocol)
	}
	p.linked.Signal()
	return older
}

// AwaitLink waits until there is a link to a peer. The error is the cause of ctx's end.
func (t *Transport) AwaitLink(ctx context.Context, id bft.ID) error {
	p := t.peers[id]
	for {
		linked := p.linked.Next()
		if p.up() {
			return nil
		}
		select {
		case <-linked:
		case <-ctx.Done():
			return context.Cause(ctx)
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
	if older := l.peer.swap(l); older != nil {
		older.fail(errReplaced)
		<-older.done
	}
	err := l.attach()
	if err == nil {
		l.work.Go(func() { l.fail(l.readFrames()) })
		l.work.Go(func() { l.fail(l.writeFrames()) })
		l.work.Go(func() { l.fail(l.watchSilence()) })
		l.work.Go(func() { l.fail(l.acceptPushes()) })
		l.work.Go(func() { l.fail(l.acceptRequests()) })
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
	}
	l.peer.mu.Unlock()
	// Push holds the lock when it adds something, so no more pushes can follow.
	for {
		select {
		case <-l.pushes:
			l.peer.count.push.dropped.Add(1)
		default:
			return
		}
	}
}

// fail ends the link. Only the first reason counts.
func (l *link) fail(err error) {
	l.failing.Do(func() {
		var bad *violation
		if errors.As(err, &bad) {
			l.peer.count.violations.Add(1)
		}
		l.err = conclude(l.conn, err)
	})
}

// up reports whether there is a link to the peer.
func (p *peer) up() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.link != nil
}
