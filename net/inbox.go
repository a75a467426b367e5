package net

import (
	"context"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

// Kind is the kind of an [Event].
type Kind byte

// Kinds of events. For each peer there is a LinkUp first, then any other events, then a
// LinkDown, then the next LinkUp, and so on.
const (
	LinkUp     Kind = iota + 1 // Position is that in the peer's HELLO
	LinkDown                   // comes after all frames that were received
	Frame                      // has a Position, and any number of messages, including none
	PeerSilent                 // the link is up, but the peer does not answer; this is only a hint
	PeerHeard                  // the peer answers again
)

// Event tells the driver something about one peer. The driver may keep the messages.
// They are not checked, and can be empty.
type Event struct {
	From     bft.ID
	Kind     Kind
	Position Position
	Msgs     [][]byte
}

// Inbox holds the events that wait for the driver, with one queue per peer.
type Inbox struct {
	maxFrames, maxBytes int

	ready chan struct{} // capacity 1; it has a token whenever an event waits

	mu     sync.Mutex
	queues []queue
	turn   []bft.ID // peers with events, in the order of their turns
}

type queue struct {
	events []queued
	bytes  int
	room   chan struct{} // capacity 1; it gets a token when an event was taken
	held   bool          // the peer gets no turn at the moment
}

type queued struct {
	event Event
	bytes int
}

func newInbox(n, maxFrames, maxBytes int) *Inbox {
	in := &Inbox{
		maxFrames: maxFrames,
		maxBytes:  maxBytes,
		ready:     make(chan struct{}, 1),
		queues:    make([]queue, n),
	}
	for i := range in.queues {
		in.queues[i].room = make(chan struct{}, 1)
	}
	return in
}

// Ready returns a channel that has a token whenever an event waits. Only one goroutine
// may receive from it.
func (in *Inbox) Ready() <-chan struct{} { return in.ready }

// Take returns the next event. Peers take turns, one event each, so that no peer can
// block another one. It returns false if no event waits.
func (in *Inbox) Take() (Event, bool) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if len(in.turn) == 0 {
		return Event{}, false
	}
	id := in.turn[0]
	in.turn = slices.Delete(in.turn, 0, 1)
	q := &in.queues[id]
	w := q.events[0]
	q.events[0] = queued{}
	q.bytes -= w.bytes
	if len(q.events) == 1 {
		q.events = q.events[:0] // the next event has room
	} else if q.events = q.events[1:]; !q.held {
		in.turn = append(in.turn, id)
	}
	pace.Wake(q.room)
	if len(in.turn) > 0 {
		pace.Wake(in.ready)
		return w.event, true
	}
	select {
	case <-in.ready: // it would wake the driver for nothing
	default:
	}
	return w.event, true
}

// hold gives a peer no turn for this time. Its messages wait in the inbox, and then at
// the peer.
func (in *Inbox) hold(peer bft.ID, pause time.Duration) {
	in.mu.Lock()
	defer in.mu.Unlock()
	q := &in.queues[peer]
	if q.held {
		return
	}
	q.held = true
	in.turn = slices.DeleteFunc(in.turn, func(id bft.ID) bool { return id == peer })
	time.AfterFunc(pause, func() {
		in.mu.Lock()
		defer in.mu.Unlock()
		q.held = false
		if len(q.events) > 0 {
			in.turn = append(in.turn, peer)
			pace.Wake(in.ready)
		}
	})
}

// put adds an event with a size in bytes. If there is no room, it waits until ctx ends,
// and only the reader of this peer is blocked. A frame that is larger than the limit is
// accepted if no other frame waits.
func (in *Inbox) put(ctx context.Context, e Event, bytes int) error {
	for !in.offer(e, bytes) {
		select {
		case <-in.queues[e.From].room:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}

func (in *Inbox) offer(e Event, bytes int) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	q := &in.queues[e.From]
	if len(q.events) >= in.maxFrames || q.bytes > 0 && q.bytes+bytes > in.maxBytes {
		return false
	}
	in.append(e, bytes)
	return true
}

// down adds a LinkDown, even if there is no room. There is only one for each LinkUp,
// and that has waited for room.
func (in *Inbox) down(peer bft.ID) {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.append(Event{From: peer, Kind: LinkDown}, 0)
}

func (in *Inbox) append(e Event, bytes int) {
	q := &in.queues[e.From]
	if len(q.events) == 0 && !q.held {
		in.turn = append(in.turn, e.From)
	}
	q.events = append(q.events, queued{e, bytes})
	q.bytes += bytes
	pace.Wake(in.ready)
}

// depth returns the number and the size of a peer's waiting events.
func (in *Inbox) depth(peer bft.ID) (frames, bytes int) {
	in.mu.Lock()
	defer in.mu.Unlock()
	return len(in.queues[peer].events), in.queues[peer].bytes
}
