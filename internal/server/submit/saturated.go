package submit

import (
	"context"
	"errors"
	"math"
	"sync"
	"time"

	"abad/batch"
	"abad/internal/httpio"
	"abad/internal/node/mempool"
)

// LinksFull tells a client of [mempool.ErrLinksFull].
const LinksFull = "this node's connections to its peers are saturated"

// whenLinksHaveRoom is [mempool.Patiently] for as long as the request has its right. Bodies that wait so have only half of
// the room for bodies, because proposals and votes pass full links.
func (s *Service) whenLinksHaveRoom(ctx context.Context, w *httpio.Reply, body *httpio.IncomingBody, submit func() (Ticket, error)) (Ticket, error) {
	room := s.held.Reserve(w)
	defer room.Release()
	return mempool.Patiently(ctx, func() (Ticket, error) {
		if err := w.Holds(); err != nil {
			return nil, err
		}
		ticket, err := submit()
		if errors.Is(err, mempool.ErrLinksFull) && room.Held() == 0 && !room.Acquire(min(body.Held(), s.held.Limit/2)) { // one body must not fill it
			return nil, s.held.Full(LinksFull)
		}
		return ticket, err
	})
}

// sender is who takes turns. Each of a client's ways to submit counts apart, because all users of this
// machine, or of a proxy, can be one client.
type sender struct {
	client string
	way    way
}

type way int

const (
	byValue way = iota
	byBulk
	byStream
	byEntry
)

// enqueueFairly gives values to the node, unless it is another sender's turn. A member's tokens take turns at the member's.
func (s *Service) enqueueFairly(from sender, came time.Time, vs []batch.Value) (Ticket, error) {
	account, shared := httpio.AccountOf(from.client)
	enqueue := func() (Ticket, error) {
		return s.turns.take(sender{account, from.way}, vs, func() (Ticket, error) { return s.budgets.enqueue(s.node, from.client, came, vs) })
	}
	if !shared {
		return enqueue()
	}
	return s.turns.within(account).take(from, vs, enqueue)
}

// within returns the turns of a member's tokens.
func (t *turns) within(account string) *turns {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.members == nil {
		t.members = map[string]*turns{}
	}
	if t.members[account] == nil {
		t.members[account] = new(turns)
	}
	return t.members[account]
}

// take calls enqueue, unless it is another sender's turn.
func (t *turns) take(from sender, vs []batch.Value, enqueue func() (Ticket, error)) (Ticket, error) {
	if t.mustYield(from) {
		return nil, mempool.ErrLinksFull
	}
	ticket, err := enqueue()
	if err == nil {
		t.accepted(from, vs[:ticket.Len()])
	} else if errors.Is(err, mempool.ErrLinksFull) {
		t.refused(from, vs[0])
	}
	return ticket, err
}

// usageHalfLife is how fast a sender's usage fades, and usageMemory for how long after the last refusal it is counted.
const usageHalfLife, usageMemory = time.Second, 10 * time.Second

// turns shares saturated links among the senders. Otherwise the one that tries most often would take all room. The zero value is ready.
type turns struct {
	mu          sync.Mutex
	senders     map[sender]*usage // nil: the links have not been full lately
	members     map[string]*turns
	lastRefusal time.Time
	refreshed   time.Time
	least       float64 // that a waiting sender will have used after its next value
}

type usage struct {
	bytes float64
	next  float64   // the size of its value that waits
	waits time.Time // until then it will have tried again
}

// mustYield reports whether a sender has lately had over twice as much as one that waits would have.
func (t *turns) mustYield(from sender) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.senders == nil {
		return false
	}
	t.refresh(time.Now())
	u := t.senders[from]
	return u != nil && u.bytes > 2*t.least
}

// refresh visits all senders, so it does that only now and then.
func (t *turns) refresh(now time.Time) {
	if now.Sub(t.refreshed) < busyPause {
		return
	}
	fade := math.Exp2(-float64(now.Sub(t.refreshed)) / float64(usageHalfLife))
	t.refreshed, t.least = now, math.Inf(1)
	for from, u := range t.senders {
		if u.bytes *= fade; !now.After(u.waits) {
			t.least = min(t.least, u.bytes+u.next)
		} else if u.bytes < 1 {
			delete(t.senders, from)
		}
	}
	if now.Sub(t.lastRefusal) > usageMemory {
		t.senders = nil
	}
}

func (t *turns) refused(from sender, v batch.Value) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.senders == nil {
		t.senders = map[sender]*usage{}
	}
	u := t.usageOf(from)
	t.lastRefusal = time.Now()
	u.next, u.waits = float64(sizeInLog(v)), t.lastRefusal.Add(mempool.LongestPause)
	t.least = min(t.least, u.bytes+u.next)
}

func (t *turns) accepted(from sender, vs []batch.Value) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.senders != nil {
		u := t.usageOf(from)
		u.bytes, u.waits = u.bytes+float64(sizeInLog(vs...)), time.Time{}
	}
}

func (t *turns) usageOf(from sender) *usage {
	if t.senders[from] == nil {
		t.senders[from] = new(usage)
	}
	return t.senders[from]
}
