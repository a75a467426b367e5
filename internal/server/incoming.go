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
	return &incomingBodies{quota: newQuota("bodies", limit), all: map[*incomingBody]struct{}{}}
}

// add registers a body that begins now. room is for its bytes. While the client sends, the
// connection does not count as served.
func (bs *incomingBodies) add(room *reservation, in io.Reader, cut func()) *incomingBody {
	b := &incomingBody{reservation: room, in: in, began: time.Now(), cut: cut, of: bs}
	bs.mu.Lock()
	defer bs.mu.Unlock()
	bs.all[b] = struct{}{}
	return b
}

func (b *incomingBody) Read(p []byte) (int, error) {
	n, err := b.in.Read(p)
	b.came.Add(int64(n))
	return n, err
}

// release gives the room back.
func (b *incomingBody) release() {
	if b == nil {
		return
	}
	b.of.mu.Lock()
	delete(b.of.all, b)
	b.of.mu.Unlock()
	b.reservation.release()
}

// claim reserves room. If necessary it cuts off slow bodies, and waits only for those to end.
func (b *incomingBody) claim(ctx context.Context, n int64) bool {
	for !b.acquire(n) {
		if !b.of.cutSlowest(b) {
			return false
		}
		if pace.Sleep(ctx, busyPause) != nil {
			return false
		}
	}
	return true
}

// cutSlowest cuts off the slowest body, if it is too slow.
func (bs *incomingBodies) cutSlowest(other *incomingBody) bool {
	bs.mu.Lock()
	defer bs.mu.Unlock()
	var slowest *incomingBody
	least := float64(slowBody)
	for b := range bs.all {
		took := time.Since(b.began)
		if speed := float64(b.came.Load()) / took.Seconds(); b != other && took > slowAfter && speed < least {
			slowest, least = b, speed
		}
	}
	if slowest == nil {
		return false
	}
	delete(bs.all, slowest)
	slowest.cut()
	return true
}
