package net

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
	"abad/internal/base/pace"
)

// Transport manages all links of this node. It is safe for concurrent use, before,
// during and after [Transport.Run].
type Transport struct {
	conf    Config
	quorum  bft.Quorum
	who     *identity
	outbox  *outbox
	inbox   *Inbox
	peers   []*peer // in roster order; the entry of this node has no link
	log     *linkLog
	dials   chan struct{} // has an element for each dial that waits for an answer
	redials chan struct{} // the same for peers that have pinged

	started   atomic.Bool
	listening chan struct{} // closed when addr is set
	addr      net.Addr
	refusals  refusals
	addresses addresses
	hosted    hosted
	lossy     lossy
	changed   pace.Broadcast // see LinksChanged
}

// New returns a transport after checking the configuration. It starts nothing.
func New(conf Config) (*Transport, error) {
	if err := conf.validate(); err != nil {
		return nil, err
	}
	conf = conf.withDefaults()
	who, err := newIdentity(conf)
	if err != nil {
		return nil, err
	}
	n := len(conf.Peers)
	quorum, _ := bft.NewQuorum(n) // validate has checked it
	t := &Transport{
		conf:      conf,
		quorum:    quorum,
		who:       who,
		outbox:    newOutbox(conf.Self, n, conf.Window),
		inbox:     newInbox(n, conf.Limits.InboxFrames, conf.Limits.InboxBytes),
		peers:     make([]*peer, n),
		log:       newLinkLog(conf.Log),
		dials:     make(chan struct{}, maxDials),
		redials:   make(chan struct{}, maxDials),
		listening: make(chan struct{}),
		addresses: addresses{peers: make([][2]netip.AddrPort, n)},
		hosted:    hosted{guests: map[string]*guest{}},
	}
	t.lossy.addrs = map[netip.AddrPort]bool{}
	for i := range t.peers {
		t.peers[i] = &peer{id: bft.ID(i), pings: pings{got: make(chan struct{}, 1), gap: make(chan struct{}, 1)}}
	}
	return t, nil
}

// Send queues messages and wakes the writers that have to send them, each one once. So
// give all messages of a step in one call. Send panics if a message is for a node that
// is not a peer, or has more than [MaxMessage] bytes.
func (t *Transport) Send(out ...Outgoing) { t.outbox.add(nil, out) }

// Withhold sets whether messages stay in the outbox, where they can still be released. Positions, pushes and
// requests are sent all the same.
func (t *Transport) Withhold(yes bool) { t.outbox.withhold(yes) }

// Release drops the messages of all epochs up to certified, and also later messages for
// these epochs.
func (t *Transport) Release(certified uint64) { t.outbox.release(certified) }

// ReleaseTopic drops the messages of a topic, which belong to no epoch.
func (t *Transport) ReleaseTopic(topic string) { t.outbox.releaseTopic(topic) }

// SetPosition sets the position of this node. Every frame contains it. Peers that do
// not know the latest committed epoch get a frame at once, and so do those that lack a new certificate.
func (t *Transport) SetPosition(p Position) { t.outbox.add(&p, nil) }

// SendAt is SetPosition and Send in one call, so one frame can carry both.
func (t *Transport) SendAt(p Position, out ...Outgoing) { t.outbox.add(&p, out) }

// Held returns the size of all messages that were not released.
func (t *Transport) Held() Size { return t.outbox.held() }

// Inbox returns the queue of frames and link events.
func (t *Transport) Inbox() *Inbox { return t.inbox }

// Hold keeps the frames of one peer out of the [Inbox] for this time.
func (t *Transport) Hold(peer bft.ID, pause time.Duration) {
	t.peers[peer].count.control.delayed.Add(1)
	t.inbox.hold(peer, pause)
}

// Listening returns a channel that is closed when the socket is bound.
func (t *Transport) Listening() <-chan struct{} { return t.listening }

// Addr returns the bound UDP address. It is nil before [Transport.Listening] is closed.
func (t *Transport) Addr() net.Addr {
	if pace.Closed(t.listening) {
		return t.addr
	}
	return nil
}

// Run binds the socket, dials, accepts and serves until ctx ends. Then it waits for
// everything that it has started, and returns nil. It can be called only once.
func (t *Transport) Run(ctx context.Context) error {
	if t.started.Swap(true) {
		return errors.New("net: run: called twice")
	}
	if t.conf.Beside != nil {
		return t.runBeside(ctx)
	}
	socket, err := t.openSocket()
	if err != nil {
		return fmt.Errorf("net: %w", err)
	}
	defer socket.Close()
	if err := t.serve(ctx, socket); err != nil {
		return fmt.Errorf("net: %w", err)
	}
	return nil
}

func (t *Transport) serve(ctx context.Context, socket net.PacketConn) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	reset, err := t.who.resetKey()
	if err != nil {
		return err
	}
	door := newDoor(&t.addresses, t.refuse)
	tr := &quic.Transport{
		Conn:                inBursts(t.wrap(socket)),
		ConnectionIDLength:  connectionIDLength,
		StatelessResetKey:   reset,
		VerifySourceAddress: door.crowded,
		ConnContext:         door.knock,
	}
	defer tr.Close()
	conf := t.who.accepting()
	conf.GetConfigForClient = t.tlsFor
	settings := quicConfig(t.conf.Timing, len(t.conf.Peers))
	settings.GetConfigForClient = t.quicConfigFor
	ln, err := tr.Listen(conf, settings)
	if err != nil {
		return fmt.Errorf("listen: %w", err)
	}
	defer ln.Close()
	defer door.close() // first, because closing the listener refuses the handshakes in progress
	t.checkBuffers(socket)
	t.addr, t.hosted.socket = ln.Addr(), tr
	close(t.listening)
	t.log.Info("listening", "addr", t.addr.String(), "node", int(t.conf.Self))

	var running sync.WaitGroup
	running.Go(func() { t.readPings(ctx, tr) })
	t.keepLinks(ctx, tr, &running)
	err = t.accept(ctx, ln, door, &running)
	cancel()
	running.Wait()
	t.log.Info("stopped", "node", int(t.conf.Self))
	return err
}

// accept accepts the connections of higher nodes, until ctx or the listener ends.
func (t *Transport) accept(ctx context.Context, ln *quic.Listener, door *door, running *sync.WaitGroup) error {
	for {
		conn, err := ln.Accept(ctx)
		if ctx.Err() != nil {
			return nil
		}
		if err != nil {
			return fmt.Errorf("accept: %w", err)
		}
		door.completed(conn.Context())
		running.Go(func() { t.route(ctx, conn) })
	}
}

// refuse counts a connection that was refused, and sometimes logs it. A connection that
// a peer closed on purpose does not count, however early it ended: QUIC accepts such a
// close only from a peer that has finished the handshake.
func (t *Transport) refuse(addr net.Addr, err error) {
	if benign(err) {
		return
	}
	cause := causeOf(err)
	t.refusals.count(cause)
	t.log.refused(addr, cause, err)
}
