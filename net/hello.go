package net

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
	"abad/internal/base/codec"
)

// version is the version of frames and streams. Nodes with different versions have no links.
const version = 3

// maxHello is the limit for a HELLO. Five numbers, a hash and the overhead of CBOR take
// at most 74 bytes, and each ended era at most 47.
const maxHello = 96 + 48*bft.MaxEnded

// Position has the last epochs that a node has committed, and for which it has a
// certificate.
type Position struct {
	Committed uint64
	Certified uint64
	// Joined is a later block than Committed, or 0. The node takes the messages of Window epochs after that one too. Only peers
	// that know protocol version 3 understand it.
	Joined uint64
}

// hello is the first frame in each direction of a control stream. In every version it is an array that begins with
// the version. Later releases can add fields at the end, if peers may ignore them. Release 112e69c refuses them, so only
// peers that know rules 1 of the log can get any, see [rulesOf].
type hello struct {
	_         struct{} `cbor:",toarray"`
	Version   uint64
	Cluster   bft.Hash
	Node      uint64
	Committed uint64
	Certified uint64
	Ended     bft.Ended // see [bft.Ended.Short]
	// Rules of the log are there if they are not 0. Blocks prove everything else in a roster, but not these.
	Rules bft.Rules `cbor:"-"`
}

func (h hello) position() Position { return Position{Committed: h.Committed, Certified: h.Certified} }

func (h hello) encode() []byte {
	body := codec.Marshal(h)
	if h.Rules > 0 {
		body[0]++ // the number of fields
		body = append(body, codec.Marshal(h.Rules)...)
	}
	return appendFrame(nil, body)
}

func readHello(r *bufio.Reader) (hello, error) {
	var h hello
	body, err := readFrame(r, nil, maxHello)
	if err != nil {
		return h, err
	}
	if err := h.decode(body); err != nil {
		return h, violationf("HELLO: %w", err)
	}
	return h, nil
}

// decode reads only the version if that is not ours.
func (h *hello) decode(body []byte) error {
	const array, most = 0x80, 0x97 // the first byte of an array with up to 23 items (RFC 8949, section 3)
	const required = 6
	if body[0] < array || body[0] > most {
		return errors.New("it is not a short array")
	}
	items, rest := int(body[0]-array), body[1:]
	for i, field := range []any{&h.Version, &h.Cluster, &h.Node, &h.Committed, &h.Certified, &h.Ended, &h.Rules} {
		if i == items && i == required {
			return nil
		}
		if i == items {
			return fmt.Errorf("it has %d fields", items)
		}
		var err error
		if rest, err = codec.UnmarshalFirst(rest, field); err != nil {
			return err
		}
		if h.Version != version {
			return nil
		}
	}
	return nil
}

// check compares a peer's HELLO with ours. peer is the owner of the key that TLS has
// checked. Both nodes log the reason, so the text is the same on both sides.
func (h hello) check(own hello, peer bft.ID) error {
	switch {
	case h.Version != own.Version:
		older := uint64(peer)
		if h.Version > own.Version {
			older = own.Node
		}
		return &refusal{CauseVersion, fmt.Sprintf("node %d speaks version %d, node %d version %d: node %d needs a newer release",
			own.Node, own.Version, peer, h.Version, older)}
	case h.Cluster != own.Cluster:
		return &refusal{CauseCluster, fmt.Sprintf("node %d is in cluster %s, node %d in %s", own.Node, own.Cluster.Short(), peer, h.Cluster.Short())}
	case !slices.Equal(h.Ended, own.Ended):
		return &refusal{CauseEra, short(eras(own, h, peer))}
	case h.Rules != own.Rules:
		return &refusal{CauseEra, fmt.Sprintf("the log has protocol version %d for node %d, and %d for node %d: compare the lines rules_since in their cluster.toml",
			own.Rules, own.Node, h.Rules, peer)}
	case h.Node != uint64(peer):
		return &refusal{CauseNode, fmt.Sprintf("the key belongs to node %d, but HELLO says %d", peer, h.Node)}
	}
	return nil
}

// eras explains why two nodes in different eras cannot connect. It does not say abad reopen --home:
// after a change of the members, that would take the node to an era that nobody else is in.
func eras(own, their hello, peer bft.ID) string {
	old, now := own, their
	now.Node = uint64(peer)
	if len(old.Ended) > len(now.Ended) {
		old, now = now, old
	}
	if len(now.Ended) == bft.MaxEnded { // the older ones may be a hash
		return fmt.Sprintf("nodes %d and %d are in different eras, after blocks %s and %s. The one that is behind follows automatically. If it does not, abad reopen --cluster shows what to do",
			old.Node, now.Node, old.Ended.Last(), now.Ended.Last())
	}
	if !now.Ended.Extends(old.Ended) {
		return fmt.Sprintf("nodes %d and %d continue after different blocks, %s and %s: their operators must choose one",
			old.Node, now.Node, old.Ended.Last(), now.Ended.Last())
	}
	return fmt.Sprintf("node %d is in era %d, node %d in %d. It follows automatically. If it does not, abad reopen --cluster shows what to do",
		old.Node, old.Ended.Era(), now.Node, now.Ended.Era())
}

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
	defer p.clearUnlinked(&p.waiting, conn)
	link, err := t.greet(ctx, conn, p, (*quic.Conn).AcceptStream)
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
	patience := helloParts * t.timingOf(p).Handshake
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
	p.pings.watch.reset()
	return l, ctrl.SetDeadline(time.Time{})
}

// exchangeHello sends our HELLO and checks theirs. The dialer sends first.
func (l *link) exchangeHello(first bool) (hello, error) {
	if first {
		if err := l.sendHello(l.outbox.peerPosition(l.peer.id)); err != nil {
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
		err = l.sendHello(their.position())
	}
	return their, err
}

func (l *link) sendHello(their Position) error {
	_, err := l.ctrl.Write(append(l.own.encode(), l.outbox.preview(l.peer.id, their.Committed, l.conf.Preview)...))
	return err
}

// unheard turns the error for a missing or malformed HELLO into a refusal.
func unheard(err error) error {
	if onlyViolation(err) != nil || errors.Is(err, os.ErrDeadlineExceeded) || errors.Is(err, context.DeadlineExceeded) {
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
