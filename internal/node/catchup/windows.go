package catchup

import (
	"errors"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/net"
)

const (
	// StartPulls is how many batches a catch-up requests from one peer at once before it knows the
	// link, and maxPulls is the most that it ever requests.
	StartPulls = 4
	MaxPulls   = 48
	// If answers take less than quickAnswer, more are requested at once. If they take longer than
	// slowAnswer, fewer are: answers share the link, so more of them make each one slower.
	quickAnswer = time.Second
	slowAnswer  = 2 * time.Second
)

// pullWindows limits how many batches are requested from each peer at once. A window grows by one while
// answers are quick, and halves when they are slow, like that of TCP. QUIC's own window
// cannot do this: it shares a link fairly among all answers, so that on a slow link none of them arrives in time.
type pullWindows struct {
	freed       *pace.Broadcast
	least, most int // of a size; a benchmark fixes it

	mu   sync.Mutex
	list []pullWindow // by peer
}

type pullWindow struct {
	size     int
	inFlight int
	spare    int       // how many of these are for batches that another peer was asked for first
	shrunk   time.Time // older requests say nothing about the size since then
}

// pullSlot is room for one request.
type pullSlot struct {
	peer  bft.ID
	spare bool
}

func newPullWindows(n int, freed *pace.Broadcast) *pullWindows {
	return &pullWindows{freed: freed, least: 1, most: MaxPulls, list: slices.Repeat([]pullWindow{{size: StartPulls}}, n)}
}

// FixWindows gives all windows one size for good. It is for benchmarks.
func (c *Syncer) FixWindows(size int) {
	c.windows.least, c.windows.most = size, size
	for i := range c.windows.list {
		c.windows.list[i].size = size
	}
}

// acquire takes a slot of the peer with the most room. A spare request, for a batch that is being pulled already,
// gets one only on a link that carries nothing else.
func (ws *pullWindows) acquire(peers []bft.ID, except []pullSlot, spare bool) (slot pullSlot, ok bool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	most := 0
	for _, id := range peers {
		w := &ws.list[id]
		asked := slices.ContainsFunc(except, func(s pullSlot) bool { return s.peer == id })
		if room := w.size - w.inFlight; room > most && !asked && (!spare || w.inFlight == w.spare) {
			slot, most = pullSlot{id, spare}, room
		}
	}
	if most > 0 {
		ws.list[slot.peer].add(slot, 1)
	}
	return slot, most > 0
}

func (w *pullWindow) add(slot pullSlot, count int) {
	if w.inFlight += count; slot.spare {
		w.spare += count
	}
}

// release ends a request that started at began, and adapts the size. The round-trip time does not
// count, because it says nothing about the link's capacity.
func (ws *pullWindows) release(slot pullSlot, began time.Time, trip time.Duration, err error) {
	defer ws.freed.Signal()
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w, took := &ws.list[slot.peer], time.Since(began)-trip
	switch full := w.inFlight >= w.size; {
	case err != nil && !errors.Is(err, net.ErrSlow): // not about the link's capacity
	case err == nil && took < quickAnswer && full:
		w.size = min(w.size+1, ws.most)
	case (err != nil || took > slowAnswer) && began.After(w.shrunk):
		w.size, w.shrunk = max(w.size/2, ws.least), time.Now()
	}
	w.add(slot, -1)
}
