package pace

import (
	"sync"
	"time"
)

// Throttle keeps the log readable, and the disk from filling, when events repeat. It allows one
// line of each kind per period. K is what tells kinds apart, such as a peer or a reason.
// It is safe for concurrent use.
type Throttle[K comparable] struct {
	Period time.Duration

	mu    sync.Mutex
	kinds map[K]*period
	rest  period // of all kinds beyond maxKinds
}

// period is what a throttle knows of one kind.
type period struct {
	until          time.Time
	lines, skipped int
}

// maxKinds limits the kinds that a throttle remembers, because strangers' addresses can be part of
// them. All further kinds share one line.
const maxKinds = 1024

// Allow reports whether to log a line of this kind now and, if so, how many were left out since
// the last one.
func (t *Throttle[K]) Allow(kind K, now time.Time) (due bool, skipped int) {
	return t.AllowBurst(kind, 1, now)
}

// AllowBurst is like Allow, but allows that many lines in a period that follows a calm one. With 2,
// the log shows a link that goes down and comes up again, and has one line per period if it flaps.
func (t *Throttle[K]) AllowBurst(kind K, lines int, now time.Time) (due bool, skipped int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	p := t.find(kind, now)
	if p == nil {
		p, lines = &t.rest, 1
	}
	if !now.Before(p.until) {
		skipped = p.skipped
		*p = period{until: now.Add(t.Period)}
		if skipped > 0 {
			p.lines = lines - 1
		}
	}
	if p.lines >= lines {
		p.skipped++
		return false, 0
	}
	p.lines++
	return true, skipped
}

// find returns the period of a kind, or nil if the kind is new and there is no room for it.
func (t *Throttle[K]) find(kind K, now time.Time) *period {
	if p := t.kinds[kind]; p != nil {
		return p
	}
	if len(t.kinds) >= maxKinds {
		for old, p := range t.kinds {
			if !now.Before(p.until) {
				delete(t.kinds, old)
			}
		}
	}
	if len(t.kinds) >= maxKinds {
		return nil
	}
	if t.kinds == nil {
		t.kinds = map[K]*period{}
	}
	t.kinds[kind] = &period{}
	return t.kinds[kind]
}

// Bucket limits the rate of one peer: it fills with use, and leaks steadily. Its level is the time
// that it needs to run empty. So at r units per second, n units cost n*time.Second/r.
// The zero value is empty. It is not safe for concurrent use.
type Bucket struct{ empty time.Time }

// Add raises the level by cost. A negative cost takes an earlier one back.
func (b *Bucket) Add(cost time.Duration, now time.Time) {
	if b.empty.Before(now) {
		b.empty = now
	}
	b.empty = b.empty.Add(cost)
}

// Delay returns how long the peer has to wait until the level is down to burst, which is the cost
// of what it may do at once.
func (b *Bucket) Delay(burst time.Duration, now time.Time) time.Duration {
	return max(0, b.empty.Sub(now.Add(burst)))
}

// Quota limits what clients hold at the same time, such as waiting requests or bytes. It remembers
// only clients that hold something. It is safe for concurrent use.
type Quota struct {
	// Limit is how many units there are for all clients together.
	Limit int64
	// Share returns how many units a client may hold. If it is nil, a client can never hold more than
	// it leaves free for others (the dynamic thresholds of Choudhury and Hahne, 1998). Then one
	// greedy client gets half, two get a third each, and a new client always finds room.
	// Either way, a client that holds nothing yet can have all that is free.
	Share func(client string) int64

	mu   sync.Mutex
	used int64
	by   map[string]int64
}

// Acquire gives n units to a client, if it can have them. It never waits, because telling a client
// to come back later is cheaper than a queue.
func (q *Quota) Acquire(client string, n int64) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	had, free := q.by[client], q.Limit-q.used-n
	share := free
	if q.Share != nil {
		share = q.Share(client)
	}
	if free < 0 || had > 0 && had+n > share {
		return false
	}
	if q.by == nil {
		q.by = map[string]int64{}
	}
	q.used += n
	q.by[client] = had + n
	return true
}

// Release returns n units that the client has acquired.
func (q *Quota) Release(client string, n int64) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.used -= n
	if q.by[client] -= n; q.by[client] == 0 {
		delete(q.by, client)
	}
}

// Used returns how many units all clients hold.
func (q *Quota) Used() int64 {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.used
}
