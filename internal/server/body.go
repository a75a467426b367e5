package server

import (
	"context"
	"errors"
	"io"
	"mime"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/base/text"
)

// A JSON body can be this much longer than its value. base64 turns 3 bytes into 4, and an encoder
// that escapes everything but ASCII turns a letter of 2 bytes into 6. There are also names, an id
// and some white space.
const (
	jsonSpelling = 3
	jsonAround   = 4 << 10
)

// jsonCopies is how many copies of a JSON body are in memory while it is decoded, apart from the
// body itself: the decoder's buffer, the string and the payload.
const jsonCopies = 3

// largestCost is the most that one submission can take from Server.bodies.
func largestCost(maxValue int) int64 {
	return (1 + jsonCopies) * (int64(maxValue)*jsonSpelling + jsonAround + 1)
}

// firstRead is the size of the buffer before the first byte arrives. It grows by doubling, so no
// client takes more than twice what it has sent.
const firstRead = 4 << 10

// submission is a value as it was sent.
type submission struct {
	payload []byte
	id      *batch.ValueID // nil: none
	cost    *incomingBody  // its share of Server.bodies; the caller must release it
}

// readValue reads a submission, raw or as JSON.
func (s *Server) readValue(w *reply, r *http.Request) (submission, error) {
	isJSON, err := contentType(r.Header)
	if err != nil {
		return submission{}, err
	}
	limit := int64(s.conf.Node.Limits().MaxValue)
	over := func() error { return overLimit(int(limit)) }
	if !isJSON {
		return s.readBody(w, r, limit, over)
	}
	longest := limit*jsonSpelling + jsonAround
	b, err := s.readBody(w, r, longest, func() error {
		return problemf(http.StatusRequestEntityTooLarge, "the JSON body is over %d bytes, and a value has at most %d", longest, limit).
			withHint("send the bytes as they are, with Content-Type application/octet-stream")
	})
	if err != nil {
		return b, err
	}
	if !b.cost.claim(r.Context(), jsonCopies*int64(len(b.payload))) {
		return b, s.bodies.full(manyBytes)
	}
	b.payload, b.id, err = bodyForm.parse(b.payload)
	if err == nil && int64(len(b.payload)) > limit {
		err = over()
	}
	return b, err
}

func overLimit(maxValue int) error {
	return problemf(http.StatusRequestEntityTooLarge, "the value is over the limit of %d bytes", maxValue).withHint(largeHint)
}

const largeHint = "split it; the limit is max_value in /v1/status"

const manyBytes = "too many request bytes are in flight on this node"

// contentType reports whether a body is JSON. It refuses types whose bytes the sender surely does
// not want in the log as they are. A form with its default type counts as raw, because `curl -d`
// sends that.
func contentType(h http.Header) (isJSON bool, err error) {
	if err := checkCoding(h); err != nil {
		return false, err
	}
	given := h.Get("Content-Type")
	if given == "" || given == "application/octet-stream" {
		return false, nil
	}
	kind, params, err := mime.ParseMediaType(given)
	if err != nil {
		return false, problemf(http.StatusUnsupportedMediaType, "Content-Type %q is malformed", short(given)).
			withHint("use application/octet-stream or application/json")
	}
	if strings.HasPrefix(kind, "multipart/") {
		return false, problemf(http.StatusUnsupportedMediaType, "a multipart form is not a value").
			withHint("send the raw bytes: curl --data-binary @file")
	}
	if kind != "application/json" && !strings.HasSuffix(kind, "+json") {
		return false, nil
	}
	if charset := params["charset"]; charset != "" && !strings.EqualFold(charset, "utf-8") {
		return false, problemf(http.StatusUnsupportedMediaType, "JSON in %q is not supported", short(charset)).
			withHint("JSON is UTF-8 (RFC 8259, section 8.1)")
	}
	return true, nil
}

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
func (s *Server) readBody(w *reply, r *http.Request, size int64, over func() error) (b submission, err error) {
	if err := checkCoding(r.Header); err != nil {
		return b, err
	}
	if r.ContentLength > size {
		return b, over() // do not read it: a client that asks first (100-continue) need not send it
	}
	b.cost = s.bodies.begin(w)
	room := min(firstRead, size+1)
	if r.ContentLength >= 0 {
		room = min(room, r.ContentLength+1) // one more byte, to see the end
	}
	for {
		if !b.cost.claim(r.Context(), room) {
			return b, s.bodies.full(manyBytes)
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
	return bs.add(reservation{of: bs.quota, client: w.client}, &w.body, func() { _ = w.SetReadDeadline(time.Now()) })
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
