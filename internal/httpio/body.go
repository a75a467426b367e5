package httpio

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

// Body is a body in memory.
type Body struct {
	Payload []byte
	Cost    *IncomingBody // its share of [IncomingBodies]; the caller must release it
}

// ManyBytes says that there is no room for a body.
const ManyBytes = "too many request bytes are in flight on this node"

// CheckCoding refuses a compressed body. Its size in memory would be unknown.
func CheckCoding(h http.Header) error {
	for _, coding := range h["Content-Encoding"] {
		if coding != "" && !strings.EqualFold(coding, "identity") {
			return Problemf(http.StatusUnsupportedMediaType, "Content-Encoding %q is not supported", Short(coding)).
				WithHint("send the body as it is")
		}
	}
	return nil
}

// ReadBody reads a body of at most size bytes. Its buffer grows as the bytes arrive. If the body is
// longer, it returns the error of over.
func (bs *IncomingBodies) ReadBody(w *Reply, r *http.Request, size int64, over func() error) (b Body, err error) {
	if err := CheckCoding(r.Header); err != nil {
		return b, err
	}
	if r.ContentLength > size {
		return b, over() // do not read it: a client that asks first (100-continue) need not send it
	}
	b.Cost = bs.Begin(w)
	room := min(firstRead, size+1)
	if r.ContentLength >= 0 {
		room = min(room, r.ContentLength+1) // one more byte, to see the end
	}
	for {
		if !b.Cost.Claim(r.Context(), room) {
			return b, bs.Full(ManyBytes)
		}
		grown := make([]byte, len(b.Payload), int64(len(b.Payload))+room)
		copy(grown, b.Payload)
		b.Payload = grown
		for len(b.Payload) < cap(b.Payload) {
			n, err := b.Cost.Read(b.Payload[len(b.Payload):cap(b.Payload)])
			b.Payload = b.Payload[:len(b.Payload)+n]
			switch {
			case int64(len(b.Payload)) > size:
				return b, over()
			case err == io.EOF:
				b.Cost.Complete()
				return b, nil
			case err != nil:
				return b, CutOff(err)
			}
		}
		room = min(int64(len(b.Payload)), size+1-int64(len(b.Payload)))
	}
}

// CutOff explains why a body is incomplete.
func CutOff(err error) error {
	if errors.Is(err, os.ErrDeadlineExceeded) {
		return Problemf(http.StatusRequestTimeout, "the body did not arrive within %s", ReadTimeout)
	}
	return Problemf(http.StatusBadRequest, "the body is truncated or malformed: %s", Short(err.Error())).
		WithHint("nothing was submitted; send it again")
}

// ReadSmall reads a JSON document of a few members. Its type does not matter, because `curl -d` calls it a form.
func ReadSmall(w *Reply, r *http.Request, document any, valid func() bool, what, hint string) error {
	const most = 1 << 10 // with a lot of white space
	data, err := io.ReadAll(io.LimitReader(&w.body, most+1))
	if len(data) > most {
		return Problemf(http.StatusRequestEntityTooLarge, "the %s is over %d bytes", what, most).WithHint("%s", hint)
	}
	if err != nil {
		return CutOff(err)
	}
	err = text.StrictJSON(data, document)
	switch {
	case err != nil && CheckCoding(r.Header) != nil: // some clients name a charset there, and send plain JSON
		return CheckCoding(r.Header)
	case err != nil && strings.HasPrefix(r.Header.Get("Content-Type"), "multipart/"):
		return Problemf(http.StatusBadRequest, "the body is not a %s, but a multipart form", what).WithHint("%s", hint)
	case err != nil:
		return Problemf(http.StatusBadRequest, "the body is not a %s: %q: %s", what, Short(string(data)), Short(err.Error())).WithHint("%s", hint)
	case !valid():
		return Problemf(http.StatusBadRequest, "the body is not a %s: %q", what, Short(string(data))).WithHint("%s", hint)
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

// IncomingBodies are the request bodies being received. If there is no room for a new one, the
// slowest is cut off. So a client that announces much and sends little hurts only itself.
type IncomingBodies struct {
	*Quota // of bytes

	mu  sync.Mutex
	all map[*IncomingBody]struct{}
}

// IncomingBody is a reader that reserves room for the bytes it reads.
type IncomingBody struct {
	Reservation
	in    io.Reader
	began time.Time
	came  atomic.Int64
	cut   func() // aborts a pending read
	of    *IncomingBodies
}

// NewIncomingBodies returns room for limit bytes of all clients together.
func NewIncomingBodies(limit int64) *IncomingBodies {
	return &IncomingBodies{Quota: NewQuota("bodies", limit), all: map[*IncomingBody]struct{}{}}
}

// Add registers a body that begins now. room is for its bytes. While the client sends, the
// connection does not count as served.
func (bs *IncomingBodies) Add(room Reservation, in io.Reader, cut func()) *IncomingBody {
	b := &IncomingBody{Reservation: room, in: in, began: time.Now(), cut: cut, of: bs}
	bs.mu.Lock()
	defer bs.mu.Unlock()
	bs.all[b] = struct{}{}
	return b
}

// Begin registers the body of a request.
func (bs *IncomingBodies) Begin(w *Reply) *IncomingBody {
	return bs.Add(bs.ReserveUnserved(w.Client), &w.body, func() { _ = w.SetReadDeadline(time.Now()) })
}

func (b *IncomingBody) Read(p []byte) (int, error) {
	n, err := b.in.Read(p)
	b.came.Add(int64(n))
	return n, err
}

// Release gives the room back.
func (b *IncomingBody) Release() {
	if b == nil {
		return
	}
	b.Complete()
	b.Reservation.Release()
}

// Complete keeps the room of a body that has arrived, which is never cut off for being slow.
func (b *IncomingBody) Complete() {
	b.of.mu.Lock()
	defer b.of.mu.Unlock()
	delete(b.of.all, b)
}

// Claim reserves room. If necessary it cuts off slow bodies, and waits only for those to end.
func (b *IncomingBody) Claim(ctx context.Context, n int64) bool {
	for !b.Acquire(n) {
		if !b.of.CutSlowest(b) {
			return false
		}
		if pace.Sleep(ctx, cutPause) != nil {
			return false
		}
	}
	return true
}

// CutSlowest cuts off the slowest body, if it is too slow.
func (bs *IncomingBodies) CutSlowest(other *IncomingBody) bool {
	bs.mu.Lock()
	defer bs.mu.Unlock()
	var slowest *IncomingBody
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
