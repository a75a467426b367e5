package server

import (
	"context"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"abad/internal/pace"
)

const (
	// slowBody is the speed, in bytes per second, below which a body can be cut off to make room.
	// At this speed the usual largest value, 1 MiB, would not arrive in time anyway.
	slowBody = 32 << 10
	// slowAfter is how long a body has to get up to speed.
	slowAfter = time.Second
)

// incomingBodies are the request bodies being received. If there is no room for a new one, the
// slowest is cut off. So a client that announces much and sends little hurts only itself.
type incomingBodies struct {
	*quota // of bytes

	mu  sync.Mutex
	all map[*incomingBody]struct{}
}

// incomingBody is a reader that reserves room for the bytes it reads.
type incomingBody struct {
	*reservation
	in    io.Reader
	began time.Time
	came  atomic.Int64
	cut   func() // aborts a pending read
	of    *incomingBodies
}

func newIncomingBodies(limit int64) *incomingBodies {
	return &incomingBodies{quota: newPlaces("bodies", limit), all: map[*incomingBody]struct{}{}}
}

// add registers a body that begins now. room is for its bytes. While the client sends, the
// connection does not count as served.
func (as *incomingBodies) add(room *reservation, in io.Reader, cut func()) *incomingBody {
	a := &incomingBody{reservation: room, in: in, began: time.Now(), cut: cut, of: as}
	as.mu.Lock()
	defer as.mu.Unlock()
	as.all[a] = struct{}{}
	return a
}

func (a *incomingBody) Read(p []byte) (int, error) {
	n, err := a.in.Read(p)
	a.came.Add(int64(n))
	return n, err
}

// release gives the room back.
func (a *incomingBody) release() {
	if a == nil {
		return
	}
	a.of.mu.Lock()
	delete(a.of.all, a)
	a.of.mu.Unlock()
	a.reservation.release()
}

// claim reserves room. If necessary it cuts off slow bodies, and waits only for those to end.
func (a *incomingBody) claim(ctx context.Context, n int64) bool {
	for !a.take(n) {
		if !a.of.cutSlowest(a) {
			return false
		}
		if pace.Sleep(ctx, busyPause) != nil {
			return false
		}
	}
	return true
}

// cutSlowest cuts off the slowest body, if it is too slow.
func (as *incomingBodies) cutSlowest(other *incomingBody) bool {
	as.mu.Lock()
	defer as.mu.Unlock()
	var slowest *incomingBody
	least := float64(slowBody)
	for a := range as.all {
		took := time.Since(a.began)
		if speed := float64(a.came.Load()) / took.Seconds(); a != other && took > slowAfter && speed < least {
			slowest, least = a, speed
		}
	}
	if slowest == nil {
		return false
	}
	delete(as.all, slowest)
	slowest.cut()
	return true
}
