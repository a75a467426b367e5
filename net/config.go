package net

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"fmt"
	"io"
	"log/slog"
	"net"
	"time"

	"abad/bft"
)

// Config describes this node, its peers, and the functions that handle their traffic.
type Config struct {
	Self    bft.ID             // index of this node in Peers
	Key     ed25519.PrivateKey // this node's private key, for the public key in Peers[Self]
	Peers   []Peer             // the roster in order, including this node
	Cluster bft.Hash           // peers of another cluster are refused
	Ended   bft.Ended          // the eras before this one; peers with other ended eras are refused
	Rules   bft.Rules          // of the log; peers with others are refused, and those whose programs do not know them
	Window  uint64             // K, the number of epochs that can be open at once; 0: 4

	// Name separates the links of several lists of members at one node; "": the usual links.
	Name string
	// Beside is a transport whose socket this one uses; nil: it has one of its own.
	Beside *Transport
	// Roster is what [AskRoster] gets.
	Roster []byte

	Listen string         // UDP address to bind; "": Peers[Self].Addr
	Conn   net.PacketConn // an open socket instead of Listen; Run closes it
	// Wrap wraps the socket for QUIC. Tests use it to delay and lose packets. Default:
	// nil.
	Wrap func(net.PacketConn) net.PacketConn
	// NoDuplicates keeps lossy links from sending their packets twice, which congestion control does
	// not count (against RFC 9002, section 7). Default: false.
	NoDuplicates bool
	// NoWindowFloor lets every lost packet shrink the congestion window, as in RFC 9002, section 7. Otherwise
	// only losses that show a full path do. Default: false.
	NoWindowFloor bool

	// OnPush handles one push. It runs in its own goroutine, at most 4 times at once
	// per peer. It can read size bytes from body. While it does not read, the peer
	// cannot send more of it. If the body is cut short, reading returns an error.
	// OnPush must return when ctx ends. If it returns an error, the peer stops sending.
	OnPush func(ctx context.Context, from bft.ID, head []byte, size int64, body io.Reader) error
	// OnPushBegins is called for each push before OnPush, which may still have to wait.
	// It returns a function that is called when the push ends. It must be fast.
	// Default: nil.
	OnPushBegins func(from bft.ID, head []byte) (ended func())
	// OnTrailer gets the last message of each frame as soon as that is read, and reports whether it is a trailer (see
	// [Transport.Trailer]). These do not go to the inbox. It must be fast. Default: nil.
	OnTrailer func(from bft.ID, msg []byte) bool
	// Preview reports whether a message is worth sending twice. If a peer is far behind, such messages of the epochs after this
	// node's last block follow the HELLO at once, up to [MaxPreview] bytes. Otherwise the peer would get them a round trip
	// later, when it has announced [Position].Joined. It must be fast. Default: nil, none is.
	Preview func(msg []byte) bool
	// OnRequest answers one request. It runs in its own goroutine, at most 32 times at
	// once per peer. It must return when ctx ends. If it returns an error, the peer
	// gets the first 400 bytes of its text.
	OnRequest func(ctx context.Context, from bft.ID, kind byte, body []byte) ([]byte, error)
	// RefusalCode returns the code that the peer gets with an error of OnRequest. If a text with a
	// code exceeds the limit of the request, a peer of version 0.2.0 or earlier sees [ErrTooLarge]
	// in its place. Default: nil, always [CodeNone].
	RefusalCode func(error) Code
	// RequestCost returns the processor time that a request of this kind usually takes,
	// apart from its transport. Each peer can use a tenth of a processor, and waits if
	// it needs more. Default: nil, no additional time.
	RequestCost func(kind byte) time.Duration

	protocols []string // those of an older program, for tests; nil: protocols(Rules)

	Limits Limits
	Timing Timing
	Log    *slog.Logger // nil: discard
}

// Peer is a node in the roster.
type Peer struct {
	Key  ed25519.PublicKey
	Addr string // host:port; a name is resolved for each dial
}

// Limits limit the resources that peers can use. The zero value is usable.
type Limits struct {
	// MaxBody is the maximum size of a push or an answer, in bytes. 0: 8 MiB, the size
	// of the largest batch.
	MaxBody int64
	// InboxFrames and InboxBytes limit the frames of one peer that wait for the driver,
	// so that a fast peer cannot fill our memory. 0: 256 frames and 8 MiB, which is
	// twice the largest frame.
	InboxFrames int
	InboxBytes  int
	// PushQueue limits the pushes that wait for one peer. An entry is small. Batches
	// beyond the limit are fetched later. 0: 128.
	PushQueue int
}

// Timing holds times that are only hints. Safety and liveness do not depend on them: those
// that end a connection or a request grow with the round trip.
// The zero value is usable.
type Timing struct {
	// BackoffMin and BackoffMax limit the pause between two dials. It doubles each
	// time, and a random part of up to one half is subtracted, so that peers do not
	// dial at the same time. A dial without an answer takes another Handshake. 0: 50 ms
	// and 1 s.
	BackoffMin time.Duration
	BackoffMax time.Duration
	// KeepAlive is how long a link can be idle before a node sends an empty frame. This is
	// how it notices that a peer is dead or has restarted. It also keeps
	// middleboxes from forgetting the connection, for which 30 s would be enough (RFC
	// 9000, section 10.1.2). 0: 1 s, and more with over 20 nodes (patiencePerNode).
	KeepAlive time.Duration
	// IdleTimeout is how long a connection lives without any packet from the peer. QUIC
	// peers may not accept less than 5 s. 0: 15 s.
	IdleTimeout time.Duration
	// Silence is how long a peer can leave packets unanswered before the driver is
	// told. After twice this time the link is replaced. The actual time is at least
	// three round trips, and longer if these vary. 0: like KeepAlive.
	Silence time.Duration
	// Handshake is how long a peer can be silent during a handshake. Its HELLO can take five
	// times as long. A dial to a peer that is down takes this long. A new dial then
	// sends its first packets in quick succession again. A ping of the peer ends it sooner.
	// 0: 3 s.
	Handshake time.Duration
	// Answer is how long a peer can take to answer a request. Each 64 KiB of the answer
	// that arrive add a second. 0: 5 s.
	Answer time.Duration
}

// patiencePerNode is the part of KeepAlive and Silence for each node, up to maxPatience. A node would
// otherwise spend more processor time on links without messages than on blocks, and take busy peers for dead.
const (
	patiencePerNode = 50 * time.Millisecond
	maxPatience     = 5 * time.Second // an idle link can be silent for twice this time, and must not reach IdleTimeout
)

func (c Config) withDefaults() Config {
	patience := min(max(time.Second, time.Duration(len(c.Peers))*patiencePerNode), maxPatience)
	c.Window = cmp.Or(c.Window, 4)
	c.Name = cmp.Or(c.Name, defaultName)
	c.Limits.MaxBody = cmp.Or(c.Limits.MaxBody, 8<<20)
	c.Limits.InboxFrames = cmp.Or(c.Limits.InboxFrames, 256)
	c.Limits.InboxBytes = cmp.Or(c.Limits.InboxBytes, 2*maxFrame)
	c.Limits.PushQueue = cmp.Or(c.Limits.PushQueue, 128)
	c.Timing.BackoffMin = cmp.Or(c.Timing.BackoffMin, 50*time.Millisecond)
	c.Timing.BackoffMax = cmp.Or(c.Timing.BackoffMax, time.Second)
	c.Timing.KeepAlive = cmp.Or(c.Timing.KeepAlive, patience)
	c.Timing.IdleTimeout = cmp.Or(c.Timing.IdleTimeout, 15*time.Second)
	c.Timing.Silence = cmp.Or(c.Timing.Silence, patience)
	c.Timing.Handshake = cmp.Or(c.Timing.Handshake, 3*time.Second)
	c.Timing.Answer = cmp.Or(c.Timing.Answer, 5*time.Second)
	c.Log = cmp.Or(c.Log, slog.New(slog.DiscardHandler))
	if c.Listen == "" && c.Conn == nil {
		c.Listen = c.Peers[c.Self].Addr
	}
	return c
}

func (c Config) validate() error {
	q, err := bft.NewQuorum(len(c.Peers))
	if err != nil {
		return fieldError("Peers", "%w", err)
	}
	if !q.Valid(c.Self) {
		return fieldError("Self", "node %d is not in a membership of %d nodes", c.Self, len(c.Peers))
	}
	if len(c.Key) != ed25519.PrivateKeySize {
		return fieldError("Key", "an Ed25519 private key has %d bytes, not %d", ed25519.PrivateKeySize, len(c.Key))
	}
	if c.Conn == nil && c.Listen == "" && c.Peers[c.Self].Addr == "" {
		return fieldError("Listen", "no address, and none in Peers[Self].Addr")
	}
	if err := c.validatePeers(); err != nil {
		return err
	}
	if !c.Peers[c.Self].Key.Equal(c.Key.Public()) {
		return fieldError("Key", "is not the key of Peers[%d], which is this node", c.Self)
	}
	return nil
}

func (c Config) validatePeers() error {
	owner := make(map[string]int)
	for i, p := range c.Peers {
		field := fmt.Sprintf("Peers[%d].Key", i)
		if len(p.Key) != ed25519.PublicKeySize {
			return fieldError(field, "an Ed25519 public key has %d bytes, not %d", ed25519.PublicKeySize, len(p.Key))
		}
		if j, taken := owner[string(p.Key)]; taken {
			return fieldError(field, "is also the key of Peers[%d]", j)
		}
		owner[string(p.Key)] = i
		// Only lower nodes are dialled. The others may be behind a NAT.
		if i < int(c.Self) {
			if _, _, err := net.SplitHostPort(p.Addr); err != nil {
				return fieldError(fmt.Sprintf("Peers[%d].Addr", i), "%w", err)
			}
		}
	}
	return nil
}

func fieldError(field, format string, args ...any) error {
	return fmt.Errorf("net config: "+field+": "+format, args...)
}
