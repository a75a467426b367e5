package net

import (
	"fmt"
	"slices"
	"sync"

	"abad/bft"
	"abad/internal/base/pace"
	retained "abad/internal/protocol/outbox"
)

// Outgoing is a message to one peer or to all.
type Outgoing struct {
	// Epoch is the epoch of the message, at least 1. The message waits until the peer
	// has committed Epoch-Window, and it is kept until [Transport.Release]. If Epoch is
	// 0, the message belongs to no epoch. It never waits, and is kept until
	// [Transport.ReleaseTopic].
	Epoch uint64
	Topic string // releases messages that belong to no epoch
	// To is a peer, or bft.Everyone for all peers. This does not include the sender:
	// the driver delivers a node's messages to itself.
	To bft.ID
	// Msg is shared by all peers and must not change. It has at most [MaxMessage]
	// bytes.
	Msg []byte
}

// outbox keeps messages until they are released. For each peer it knows how many of
// them went to the current connection. It starts no goroutines and never blocks. add
// and nextFrame are called from different goroutines.
type outbox struct {
	self bft.ID

	mu       sync.Mutex
	own      Position // the position of this node
	withheld bool
	topics   []topicShelf // in the order of their first messages
	epochs   retained.Epochs[[]byte]
	size     Size
	peers    []recipient
}

// Size is the size of the outbox.
type Size struct {
	Messages int
	Bytes    int // size of the messages; each takes another 40 bytes for bookkeeping
}

// recipient is the state of one peer.
type recipient struct {
	at   Position      // the peer's position, as it told us
	told Position      // ours, as we told the peer
	wake chan struct{} // capacity 1; has a token if there may be something to take
}

// lacks reports whether a position needs a frame of its own. A new certificate does only if the peer lacks it: the
// votes and shares for its block are gone now.
func (r *recipient) lacks(own Position) bool {
	return r.told.Committed != own.Committed || r.told.Joined < own.Joined || r.told.Certified != own.Certified && r.at.Certified < own.Certified
}

func newOutbox(self bft.ID, n int, window uint64) *outbox {
	o := &outbox{self: self, epochs: retained.Epochs[[]byte]{Nodes: n, Window: window}, peers: make([]recipient, n)}
	for i := range o.peers {
		o.peers[i].wake = make(chan struct{}, 1)
	}
	return o
}

// add adds messages, and wakes each writer that has to send any of them once. If at is
// set, it also updates this node's position, and peers that do not know it get a frame.
func (o *outbox) add(at *Position, out []Outgoing) {
	var wake bft.IDSet
	all := false
	for i := range out {
		o.check(&out[i])
		if to := out[i].To; to == bft.Everyone {
			all = true
		} else {
			wake.Add(to)
		}
	}
	o.mu.Lock()
	if at != nil {
		o.own = *at
		for id := range o.peers {
			if o.peers[id].lacks(o.own) {
				wake.Add(bft.ID(id))
			}
		}
	}
	for i := range out {
		o.put(&out[i])
	}
	o.mu.Unlock()
	for id := range o.peers {
		if all || wake.Has(bft.ID(id)) {
			o.wake(bft.ID(id))
		}
	}
}

func (o *outbox) check(m *Outgoing) {
	if m.To != bft.Everyone && (m.To < 0 || int(m.To) >= len(o.peers) || m.To == o.self) {
		panic(fmt.Sprintf("net: internal error: message to node %d, which is not a peer", m.To))
	}
	if len(m.Msg) > MaxMessage {
		panic(fmt.Sprintf("net: internal error: message of %d bytes, limit %d", len(m.Msg), MaxMessage))
	}
}

func (o *outbox) put(m *Outgoing) {
	if m.Epoch == 0 {
		o.topic(m.Topic).Add(m.To, m.Msg)
	} else if o.epochs.Add(m.Epoch, m.To, m.Msg) == nil {
		return
	}
	o.size.Messages++
	o.size.Bytes += len(m.Msg)
}

// release drops the messages of all epochs up to certified. Later messages for these
// epochs are dropped too.
func (o *outbox) release(certified uint64) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.epochs.Release(certified, o.drop)
}

// releaseTopic drops the messages of one topic, which belong to no epoch.
func (o *outbox) releaseTopic(topic string) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.topics = slices.DeleteFunc(o.topics, func(s topicShelf) bool {
		if s.topic == topic {
			o.drop(s.shelf)
		}
		return s.topic == topic
	})
}

func (o *outbox) drop(s *shelf) {
	o.size.Messages -= len(s.Msgs)
	for _, m := range s.Msgs {
		o.size.Bytes -= len(m.Msg)
	}
}

func (o *outbox) withhold(yes bool) {
	o.mu.Lock()
	o.withheld = yes
	o.mu.Unlock()
	for id := range o.peers {
		o.wake(bft.ID(id))
	}
}

func (o *outbox) position() Position {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.own
}

// connect starts a connection. All messages that the peer can use will be sent, some of
// them again. told is the position in our HELLO.
func (o *outbox) connect(peer bft.ID, at, told Position) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.peers[peer].at, o.peers[peer].told = at, told
	for _, s := range o.topics {
		s.Rewind(peer)
	}
	o.epochs.Rewind(peer)
}

// setPeerPosition sets a peer's position. It can be lower than before, if the peer has lost its
// state.
func (o *outbox) setPeerPosition(peer bft.ID, at Position) {
	o.mu.Lock()
	r := &o.peers[peer]
	before := r.at
	r.at = at
	// Usually the peer has only got further, and no message has waited for that.
	waited := o.epochs.Waits(before.Committed)
	more := at != before && (waited || at.Certified < before.Certified || r.lacks(o.own))
	o.mu.Unlock()
	if more {
		o.wake(peer)
	}
}

func (o *outbox) wake(peer bft.ID) {
	pace.Wake(o.peers[peer].wake)
}

// nextFrame appends the messages for the next frame to msgs, and returns this node's
// position. The messages have about frameTarget bytes at most. It returns false if
// there is nothing to send.
func (o *outbox) nextFrame(peer bft.ID, msgs [][]byte) ([][]byte, Position, bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	load := cargo{msgs: msgs}
	if !o.withheld {
		o.fill(&load, peer)
	}
	r := &o.peers[peer]
	if len(load.msgs) == 0 && !r.lacks(o.own) {
		return msgs, o.own, false
	}
	r.told = o.own
	return load.msgs, o.own, true
}

func (o *outbox) fill(c *cargo, peer bft.ID) {
	at := o.peers[peer].at
	for _, s := range o.topics {
		if !s.Send(peer, c.add) {
			return
		}
	}
	for s := range o.epochs.Usable(at.Committed, at.Certified, at.Joined) {
		if !s.Send(peer, c.add) {
			return
		}
	}
}

// MaxPreview is the size of the messages that may follow a HELLO although the peer cannot use them yet, see [Config].Preview. It
// is less than a new connection sends at once.
const MaxPreview = 32 << 10

// preview returns a frame with these messages for a peer that was last heard of with so many blocks, or nothing.
func (o *outbox) preview(peer bft.ID, committed uint64, wanted func([]byte) bool) []byte {
	o.mu.Lock()
	defer o.mu.Unlock()
	if wanted == nil || o.withheld || committed >= o.own.Committed || !o.epochs.Waits(committed) {
		return nil
	}
	var msgs [][]byte
	room := MaxPreview
	for s := range o.epochs.Usable(o.own.Committed, o.own.Committed, 0) {
		for _, m := range s.Msgs {
			if (m.To == bft.Everyone || m.To == peer) && wanted(m.Msg) {
				if room -= len(m.Msg); room >= 0 {
					msgs = append(msgs, m.Msg)
				}
			}
		}
	}
	if len(msgs) == 0 {
		return nil
	}
	return appendMessages(nil, o.own, msgs)
}

func (o *outbox) peerPosition(peer bft.ID) Position {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.peers[peer].at
}

// held returns the size of the outbox.
func (o *outbox) held() Size {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.size
}

// backlog returns how many messages did not go to a peer's connection yet. It includes
// messages for other peers.
func (o *outbox) backlog(peer bft.ID) int {
	o.mu.Lock()
	defer o.mu.Unlock()
	n := 0
	for _, s := range o.topics {
		n += s.Backlog(peer)
	}
	for _, s := range o.epochs.Shelves {
		if s.Epoch > o.peers[peer].at.Certified {
			n += s.Backlog(peer)
		}
	}
	return n
}

type shelf = retained.Shelf[[]byte]

// topicShelf has the messages of one topic.
type topicShelf struct {
	topic string
	*shelf
}

func (o *outbox) topic(topic string) *shelf {
	i := slices.IndexFunc(o.topics, func(s topicShelf) bool { return s.topic == topic })
	if i < 0 {
		i, o.topics = len(o.topics), append(o.topics, topicShelf{topic, retained.NewShelf[[]byte](0, len(o.peers))})
	}
	return o.topics[i].shelf
}

// cargo is a frame that is being filled.
type cargo struct {
	msgs  [][]byte
	bytes int
}

// add adds a message, and reports whether there was room for it.
func (c *cargo) add(msg []byte) bool {
	if len(c.msgs) == frameMessages || len(c.msgs) > 0 && c.bytes+len(msg) > frameTarget {
		return false
	}
	c.msgs = append(c.msgs, msg)
	c.bytes += len(msg)
	return true
}
