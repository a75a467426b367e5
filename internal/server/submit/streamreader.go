package submit

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"net/http"
	"os"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/httpio"
)

// listCost is how much memory a list of values needs, as a multiple of its body: 40 bytes for a
// value of 20, and append may reserve twice as much.
const listCost = 4

// readList reads the whole body of an ordered stream. The caller must release the httpio.IncomingBody.
func (s *Service) readList(w *httpio.Reply, r *http.Request) ([]batch.Value, *httpio.IncomingBody, error) {
	body, err := s.bodies.ReadBody(w, r, api.MaxOrdered, func() error {
		return httpio.Problemf(http.StatusRequestEntityTooLarge, "an ordered stream has at most %d bytes", api.MaxOrdered).
			WithHint("send the rest when these values are in the log")
	})
	if err != nil {
		return nil, body.Cost, err
	}
	if !body.Cost.Claim(r.Context(), listCost*int64(len(body.Payload))) {
		return nil, body.Cost, s.bodies.Full(httpio.ManyBytes)
	}
	list := []batch.Value{}
	for rest := body.Payload; len(rest) > 0; {
		v, size := api.NextValue(rest)
		if size == 0 {
			return nil, body.Cost, incomplete(rest)
		}
		list, rest = append(list, v), rest[size:]
	}
	return list, body.Cost, nil
}

// incomplete explains a stream that ends within the value with this head. The first bytes of a text, or a length in
// the wrong byte order, announce more than any value has.
func incomplete(head []byte) error {
	if len(head) >= 4 && binary.BigEndian.Uint32(head) > batch.MaxSize {
		return httpio.Problemf(http.StatusBadRequest, "the stream is truncated in the middle of a value, or is not in the binary format: %q is not a valid big-endian value length", head[:4]).
			WithHint("post JSON Lines to /v1/bulk or values one by one to /v1/values, or pipe lines into abad submit -")
	}
	return httpio.Problemf(http.StatusBadRequest, "the stream is truncated in the middle of a value")
}

// timedReader remembers when the last bytes of a body arrived, and how it ended.
type timedReader struct {
	r    io.Reader
	came time.Time
	err  error
}

func (t *timedReader) Read(p []byte) (int, error) {
	n, err := t.r.Read(p)
	t.came = time.Now() // shared by many values
	if err != nil {
		t.err = err
	}
	return n, err
}

// limitRead sets the deadline for the next read; 0: none. There must be none while the stream waits for the node:
// with HTTP/2 a deadline that passes ends the body, even if nobody reads.
func (st *valueStream) limitRead(d time.Duration) {
	st.deadlines.Lock()
	defer st.deadlines.Unlock()
	switch {
	case st.unread:
	case d == 0:
		_ = st.deadline(time.Time{})
	default:
		_ = st.deadline(time.Now().Add(d))
	}
}

// stopReading aborts the current read and all later ones.
func (st *valueStream) stopReading() {
	st.deadlines.Lock()
	defer st.deadlines.Unlock()
	if !st.unread {
		st.unread = true
		_ = st.deadline(time.Now())
	}
}

// read gives the client's values to the node until the body ends or is malformed.
func (st *valueStream) read(ctx context.Context) {
	defer close(st.flight)
	var err error
	if st.list != nil {
		err = cmp.Or(st.enqueue(ctx, st.list...), io.EOF)
	}
	for err == nil {
		err = st.readValues(ctx)
	}
	var p *httpio.Problem
	switch {
	case err == io.EOF: // after a complete value, so the client is done
		st.deadlines.Lock()
		st.unread = true // from now on net/http notices a client that disconnects
		st.deadlines.Unlock()
	case httpio.Cancelled(ctx) != nil:
		st.flight <- promise{answer: endAnswer(httpio.Cancelled(ctx))}
	case errors.As(err, &p):
		st.refusal = p
		st.flight <- promise{answer: endAnswer(p)}
	default:
		st.cancel(err)
	}
}

// readValues waits for a value and submits it, together with others that have arrived. It returns a
// *problem, or io.EOF between two values. With any other error the stream is dead.
func (st *valueStream) readValues(ctx context.Context) error {
	// A client may pause for any time between two values, because the stream has paid for its
	// resources. It may not pause within a value.
	if st.in.Buffered() == 0 {
		if _, err := st.in.Peek(1); err == io.EOF {
			return err
		} else if err != nil {
			return errors.Join(errGone, err)
		}
	}
	length, id, err := st.awaitValue()
	if err != nil {
		head, _ := st.in.Peek(st.in.Buffered())
		return st.whyIncomplete(head, err)
	}
	if err := st.retry(ctx, func() bool { return st.flying.Load() < StreamFlight }); err != nil {
		return err
	}
	if length > streamBuffer-uint32(api.ValueHead) || int(length) > st.maxValue {
		st.in.Discard(api.ValueHead)
		return st.submitLarge(ctx, id, int64(length))
	}
	return st.submitBuffered(ctx)
}

// awaitValue waits until the buffer has the value that has begun. Of a large value it waits only for as much as
// the buffer holds: nobody gets memory for an announcement.
func (st *valueStream) awaitValue() (length uint32, id batch.ValueID, err error) {
	buf, _ := st.in.Peek(st.in.Buffered())
	if _, size := api.NextValue(buf); size == 0 {
		st.limitRead(httpio.ReadTimeout)
		defer st.limitRead(0)
	}
	head, err := st.in.Peek(api.ValueHead)
	if err != nil {
		return 0, id, err
	}
	length, id = api.ReadValueHead([api.ValueHead]byte(head))
	_, err = st.in.Peek(int(min(streamBuffer, int64(length)+int64(api.ValueHead))))
	return length, id, err
}

// submitBuffered gives the values in the buffer to the node, at least one.
func (st *valueStream) submitBuffered(ctx context.Context) error {
	most := min(streamPiece, StreamFlight-int(st.flying.Load()))
	buf, _ := st.in.Peek(st.in.Buffered())
	st.values = st.values[:0]
	took := 0
	for len(st.values) < most {
		v, size := api.NextValue(buf[took:])
		if size == 0 || len(v.Payload) > st.maxValue {
			break
		}
		st.values = append(st.values, v)
		took += size
	}
	err := st.enqueue(ctx, st.values...)
	st.in.Discard(took)
	return err
}

// submitLarge reads a payload that does not fit into the buffer, or that is too large.
func (st *valueStream) submitLarge(ctx context.Context, id batch.ValueID, length int64) error {
	if length > int64(st.maxValue) {
		st.limitRead(httpio.ReadTimeout)
		defer st.limitRead(0)
		if err := st.skip(length); err != nil {
			return st.whyIncomplete(binary.BigEndian.AppendUint32(nil, uint32(length)), err)
		}
		st.launch(promise{answer: refusalAnswer(st.tooLarge())})
		return nil
	}
	// Reserve the room for a large value at once. If streams held a part and waited for more, they
	// could wait for each other.
	room := st.bodies.ReserveUnserved(st.client)
	if err := st.retry(ctx, func() bool { return room.Acquire(length) || st.bodies.CutSlowest(nil) && room.Acquire(length) }); err != nil {
		return err
	}
	st.limitRead(httpio.ReadTimeout) // only now, because the client was not responsible for the wait
	in := st.bodies.Add(room, st.in, func() { st.limitRead(time.Nanosecond) })
	defer in.Release()
	payload := make([]byte, length)
	if _, err := io.ReadFull(in, payload); err != nil {
		return st.whyIncomplete(nil, err)
	}
	st.limitRead(0)
	return st.enqueue(ctx, batch.Value{ID: id, Payload: payload})
}

// skip skips a payload that is too large.
func (st *valueStream) skip(length int64) error {
	for length > 0 {
		n, err := st.in.Discard(int(min(length, math.MaxInt32)))
		if err != nil {
			return err
		}
		length -= int64(n)
	}
	return nil
}

// whyIncomplete returns why a value is incomplete. head is its start, if that matters.
func (st *valueStream) whyIncomplete(head []byte, err error) error {
	switch {
	case st.body.err == io.EOF:
		return incomplete(head)
	case errors.Is(st.body.err, os.ErrDeadlineExceeded):
		return httpio.Problemf(http.StatusRequestTimeout, "a value did not arrive within %s", httpio.ReadTimeout)
	}
	return errors.Join(errGone, err)
}
