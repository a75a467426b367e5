package server

import (
	"context"
	"errors"
	"io"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"abad/internal/base/pace"
	"abad/internal/base/text"
)

// firstRead is the size of the buffer before the first byte arrives. It grows by doubling, so no
// client takes more than twice what it has sent.
const firstRead = 4 << 10

// wholeBody is a body in memory.
type wholeBody struct {
	payload []byte
	cost    *incomingBody // its share of [incomingBodies]; the caller must release it
}

// manyBytes says that there is no room for a body.
const manyBytes = "too many request bytes are in flight on this node"

// checkCoding refuses a compressed body. Its size in memory would be unknown.
func checkCoding(h http.Header) error {
	for _, coding := range h["Content-Encoding"] {
		if coding != "" && !strings.EqualFold(coding, "identity") {
			return problemf(http.StatusUnsupportedMediaType, "Content-Encoding %q is not supported", short(coding)).
				withHint("send the body as it is")
		}
	}
	return nil
}

// readBody reads a body of at most size bytes. Its buffer grows as the bytes arrive. If the body is
// longer, it returns the error of over.
func (bs *incomingBodies) readBody(w *reply, r *http.Request, size int64, over func() error) (b wholeBody, err error) {
	if err := checkCoding(r.Header); err != nil {
		return b, err
	}
	if r.ContentLength > size {
		return b, over() // do not read it: a client that asks first (100-continue) need not send it
	}
	b.cost = bs.begin(w)
	room := min(firstRead, size+1)
	if r.ContentLength >= 0 {
		room = min(room, r.ContentLength+1) // one more byte, to see the end
	}
	for {
		if !b.cost.claim(r.Context(), room) {
			return b, bs.full(manyBytes)
		}
		grown := make([]byte, len(b.payload), int64(len(b.payload))+room)
		copy(grown, b.payload)
		b.payload = grown
		for len(b.payload) < cap(b.payload) {
			n, err := b.cost.Read(b.payload[len(b.payload):cap(b.payload)])
			b.payload = b.payload[:len(b.payload)+n]
			switch {
			case int64(len(b.payload)) > size:
				return b, over()
			case err == io.EOF:
				b.cost.complete()
				return b, nil
			case err != nil:
				return b, cutOff(err)
			}
		}
		room = min(int64(len(b.payload)), size+1-int64(len(b.payload)))
	}
}

// cutOff explains why a body is incomplete.
func cutOff(err error) error {
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return problemf(http.StatusRequestTimeout, "the body did not arrive within %s", readTimeout)
	}
	return problemf(http.StatusBadRequest, "the body is truncated or malformed: %s", short(err.Error())).
		withHint("nothing was submitted; send it again")
}

// readSmall reads a JSON document of a few members. Its type does not matter, because `curl -d` calls it a form.
func readSmall(w *reply, r *http.Request, document any, valid func() bool, what, hint string) error {
	const most = 1 << 10 // with a lot of white space
	data, err := io.ReadAll(io.LimitReader(&w.body, most+1))
	if len(data) > most {
		return problemf(http.StatusRequestEntityTooLarge, "the %s is over %d bytes", what, most).withHint("%s", hint)
	}
	if err != nil {
		return cutOff(err)
	}
	err = text.StrictJSON(data, document)
	switch {
	case err != nil && checkCoding(r.Header) != nil: // some clients name a charset there, and send plain JSON
		return checkCoding(r.Header)
	case err != nil && strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/"):
		return problemf(http.StatusBadRequest, "the body is not a %s, but a multipart form", what).withHint("%s", hint)
	case err != nil:
		return problemf(http.StatusBadRequest, "the body is not a %s: %q: %s", what, short(string(data)), short(err.Error())).withHint("%s", hint)
	case !valid():
		return problemf(http.StatusBadRequest, "the body is not a %s: %q", what, short(string(data))).withHint("%s", hint)
	}
	return nil
}

const (
	// slowBody is the speed, in bytes per second, below which a body can be cut off to make room.
	// At this speed the usual largest value, 1 MiB, would not arrive in time anyway.
	slowBody = 32 << 10
	// slowAfter is how long a body has to get up to speed.
	slowAfter = time.Second
	// cutPause is how long a body that was cut off has to give its room back.
	cutPause = 20 * time.Millisecond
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
	reservation
	in    io.Reader
	began time.Time
	came  atomic.Int64
	cut   func() // aborts a pending read
	of    *incomingBodies
}

// newIncomingBodies returns room for limit bytes of all clients together.
func newIncomingBodies(limit int64) *incomingBodies {
	return &incomingBodies{quota: newQuota("bodies", limit), all: map[*incomingBody]struct{}{}}
}

// add registers a body that begins now. room is for its bytes. While the client sends, the
// connection does not count as served.
func (bs *incomingBodies) add(room reservation, in io.Reader, cut func()) *incomingBody {
	b := &incomingBody{reservation: room, in: in, began: time.Now(), cut: cut, of: bs}
	bs.mu.Lock()
	defer bs.mu.Unlock()
	bs.all[b] = struct{}{}
	return b
}

// begin registers the body of a request.
func (bs *incomingBodies) begin(w *reply) *incomingBody {
	return bs.add(bs.reserveUnserved(w.client), &w.body, func() { _ = w.SetReadDeadline(time.Now()) })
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
	b.complete()
	b.reservation.release()
}

// complete keeps the room of a body that has arrived, which is never cut off for being slow.
func (b *incomingBody) complete() {
	b.of.mu.Lock()
	defer b.of.mu.Unlock()
	delete(b.of.all, b)
}

// claim reserves room. If necessary it cuts off slow bodies, and waits only for those to end.
func (b *incomingBody) claim(ctx context.Context, n int64) bool {
	for !b.acquire(n) {
		if !b.of.cutSlowest(b) {
			return false
		}
		if pace.Sleep(ctx, cutPause) != nil {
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
