package net

import (
	"sync"
	"time"
)

// pause notices that this process has stood still, as after SIGSTOP or in a frozen container. By then the peer
// has ended the link, or may have died. The link still seems to be up, and old packets wait in the socket.
type pause struct {
	limit time.Duration // a shorter pause ends no link

	mu       sync.Mutex
	looked   time.Time // zero: see excuse
	received uint64    // packets at the last look
	doubts   int       // looks until the link counts as up again
}

func newPause(now time.Time, silence time.Duration) *pause {
	return &pause{limit: 2 * max(silence, time.Second), looked: now}
}

// look is called regularly. After a pause, the packets up to the second look may be old ones. A later one ends the doubt.
func (p *pause) look(now time.Time, received uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case p.overdue(now):
		p.doubts = 2
	case p.doubts == 2 || p.doubts == 1 && received != p.received:
		p.doubts--
	}
	p.looked, p.received = now, received
}

// doubtful reports whether nothing has shown since a pause that the peer is there.
func (p *pause) doubtful(now time.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.doubts > 0 || p.overdue(now)
}

// excuse says that the next look may be late for another reason.
func (p *pause) excuse() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.looked = time.Time{}
}

func (p *pause) overdue(now time.Time) bool {
	return !p.looked.IsZero() && now.Sub(p.looked) >= p.limit
}
