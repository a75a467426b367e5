package net

import (
	"bufio"
	"context"
	"errors"
	"os"
	"time"

	"github.com/quic-go/quic-go"
)

// helloParts says how long a HELLO can take, in handshakes. The peer has shown its key by then, so
// it is only slow. To begin again would cost both nodes more.
const helloParts = 5

// readBuffer reduces the number of calls for small frames.
const readBuffer = 64 << 10

// welcome serves an accepted connection until it ends. TLS has already checked the key.
func (t *Transport) welcome(ctx context.Context, conn *quic.Conn) {
	id, err := t.who.peer(conn.ConnectionState().TLS)
	if err != nil {
		closeWith(conn, err)
		return
	}
	p := t.peers[id]
	if id < t.conf.Self {
		closeWith(conn, errProbe) // the higher node dials
		return
	}
	p.setUnlinked(&p.waiting, conn)
	link, err := t.greet(ctx, conn, p, (*quic.Conn).AcceptStream)
	p.clearUnlinked(&p.waiting, conn)
	if err != nil {
		if err = t.turnAway(conn, err); !benign(err) {
			p.setLastErr(err)
			t.log.refused(conn.RemoteAddr(), causeOf(err), err)
		}
		return
	}
	if err = link.run(ctx); ctx.Err() == nil {
		t.log.linkLost(p, err, time.Now())
	}
}

// greet exchanges HELLO on the control stream, which the dialer opens, and returns the
// link. The accepting node sends its HELLO only after it has accepted that of the
// dialer.
func (t *Transport) greet(ctx context.Context, conn *quic.Conn, p *peer,
	control func(*quic.Conn, context.Context) (*quic.Stream, error),
) (*link, error) {
	stop := context.AfterFunc(ctx, func() { closeWith(conn, errShutdown) })
	defer stop()
	patience := helloParts * t.conf.Timing.Handshake
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	ctrl, err := control(conn, limited)
	if err != nil {
		return nil, unheard(err)
	}
	if err := ctrl.SetDeadline(time.Now().Add(patience)); err != nil {
		return nil, err
	}
	ctrl.SetPriority(urgencyControl, true)
	l := t.newLink(p, conn, ctrl)
	if l.their, err = l.exchangeHello(p.id < t.conf.Self); err != nil {
		return nil, unheard(err)
	}
	t.addresses.remember(p.id, fromLink, conn.RemoteAddr())
	return l, ctrl.SetDeadline(time.Time{})
}

// exchangeHello sends our HELLO and checks theirs. The dialer sends first.
func (l *link) exchangeHello(first bool) (hello, error) {
	if first {
		if _, err := l.ctrl.Write(l.own.encode()); err != nil {
			return hello{}, err
		}
	}
	their, err := readHello(l.in)
	if err != nil {
		return hello{}, err
	}
	if err := their.check(l.own, l.peer.id); err != nil {
		return hello{}, err
	}
	if !first {
		_, err = l.ctrl.Write(l.own.encode())
	}
	return their, err
}

// unheard turns the error for a missing or malformed HELLO into a refusal.
func unheard(err error) error {
	var bad *violation
	if errors.As(err, &bad) || errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, context.DeadlineExceeded) {
		return &refusal{CauseHello, "no HELLO: " + err.Error()}
	}
	return err
}

// turnAway closes a connection after a failed HELLO, and counts it.
func (t *Transport) turnAway(conn *quic.Conn, err error) error {
	err = conclude(conn, err)
	if !benign(err) {
		t.refusals.count(causeOf(err))
	}
	return err
}

// conclude closes a connection because of err, and returns the reason for its end. If
// the connection had already ended, that is the earlier reason.
func conclude(conn *quic.Conn, err error) error {
	closeWith(conn, err)
	cause := context.Cause(conn.Context())
	var app *quic.ApplicationError
	if errors.As(cause, &app) && !app.Remote {
		return err // closed by this node, and err says more
	}
	return cause
}

func closeWith(conn *quic.Conn, err error) {
	code, reason := closing(err)
	conn.CloseWithError(code, reason)
}

// newHello returns this node's HELLO for a new connection.
func (t *Transport) newHello() hello {
	at := t.outbox.position()
	return hello{
		Version: version, Cluster: t.conf.Cluster, Node: uint64(t.conf.Self),
		Committed: at.Committed, Certified: at.Certified, Ended: t.conf.Ended.Short(), Rules: t.conf.Rules,
	}
}

func newReader(ctrl *quic.Stream) *bufio.Reader { return bufio.NewReaderSize(ctrl, readBuffer) }
