package server

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"io"
	"log/slog"
	"math"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/node"
	"abad/internal/pace"
	"abad/ledger"
)

const (
	// streamPlaces is how many waiting submissions a stream counts as. It needs about as much
	// memory as they do, 1 MiB, mostly for its values in flight.
	streamPlaces = 32
	// streamFlight is how many values of one stream can wait for their blocks or for the client to
	// read their answers. So four streams have half a second's worth of values in flight at 30,000
	// values per second.
	streamFlight = 4096
	// streamBuffer has room for most values as a whole. So they are copied only once, into their
	// batch.
	streamBuffer = 64 << 10
	// streamPiece is how many values are given to the node at once.
	streamPiece = 256
	// streamAnswers is how many bytes of answers wait for a slow client. Further answers wait as
	// tickets.
	streamAnswers = 64 << 10
	// busyPause is how long a stream waits at most before it tries a full node again. It tries
	// earlier when its own values get into blocks.
	busyPause = 20 * time.Millisecond
)

// postStream takes values from one long request and answers each one when it is in a block. If a
// client sends more than the node can take, the stream stops reading from it.
func (s *Server) postStream(w *reply, r *http.Request) error {
	control := http.NewResponseController(w)
	// Do this first: an early refusal must not wait for the body, because the client may be waiting
	// for the answer.
	if err := control.EnableFullDuplex(); err != nil || !r.ProtoAtLeast(1, 1) {
		return problemf(http.StatusBadRequest, "a stream of values needs HTTP/1.1 or later")
	}
	q, err := query(r, "ordered")
	if err != nil {
		return err
	}
	ordered, err := parseTruth(q, "ordered")
	if err != nil {
		return err
	}
	if isJSON, err := contentType(r.Header); err != nil || isJSON {
		if err == nil {
			err = problemf(http.StatusUnsupportedMediaType, "a stream of values is not JSON").
				withHint("use %s, or post values one by one to /v1/values", api.StreamType)
		}
		return err
	}
	reserved := s.waiting.reserve(w)
	if !reserved.acquire(streamPlaces) {
		return s.waiting.full(manyWait)
	}
	defer reserved.release()
	var list []batch.Value
	if !ordered {
		end, err := w.addValueStream()
		if err != nil {
			return err
		}
		defer end()
	} else { // read at once, so it keeps nobody waiting
		var cost *incomingBody
		list, cost, err = s.readList(w, r)
		defer cost.release()
		if err != nil {
			return err
		}
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	defer cancel(nil)
	st := s.newValueStream(w.client, cancel, &w.body, w.SetReadDeadline)
	st.list, st.body.came, st.codes = list, time.Now(), r.Header.Get(api.CodesHeader) == "true"
	st.ownIDs = ownIDs(r)
	st.limitRead(0)
	setStreamHeaders(w, api.StreamType)
	w.WriteHeader(http.StatusOK)
	if control.Flush() != nil {
		return nil // the client has gone
	}
	if err := st.run(ctx, func(piece []byte) error {
		extendDeadline(w)
		_, err := w.Write(piece)
		return errors.Join(err, control.Flush())
	}); err != nil {
		panic(http.ErrAbortHandler) // so that the client does not take this for the normal end
	}
	return nil
}

// valueStream is a stream of submissions. read takes values from the client and gives them to the
// node. collect waits for their results in order. write sends the answers.
type valueStream struct {
	submit   func(came time.Time, ownIDs bool, vs ...batch.Value) (Ticket, error) // see [Server.submit]
	maxValue int
	bodies   *incomingBodies // for values that are larger than the buffer
	sealers  *sealers
	log      *slog.Logger

	client string
	codes  bool // the client can read answers with codes
	ownIDs bool // see [ownIDs]
	cancel context.CancelCauseFunc
	body   *timedReader
	in     *bufio.Reader // reads from body

	list     []batch.Value // nil: the values come from body
	values   []batch.Value // reused by read
	flight   chan promise  // values that the node has, oldest first
	flying   atomic.Int64  // number of values in flight, at most streamFlight
	answered chan struct{} // signals that some values have their results, so there may be room

	mu      sync.Mutex
	room    sync.Cond // signals room in answers, for collect
	answers []byte
	ended   bool
	ready   chan struct{} // signals that there is something to write

	deadlines sync.Mutex
	deadline  func(time.Time) error
	unread    bool // nothing more will be read
}

func (s *Server) newValueStream(client string, cancel context.CancelCauseFunc, body io.Reader, deadline func(time.Time) error) *valueStream {
	st := &valueStream{
		submit: s.submit, maxValue: s.conf.Node.Limits().MaxValue, bodies: s.bodies, sealers: &s.sealers, log: s.log,
		client: client, cancel: cancel, body: &timedReader{r: body}, deadline: deadline,
		flight: make(chan promise, streamFlight), answered: make(chan struct{}, 1), ready: make(chan struct{}, 1),
	}
	st.in = bufio.NewReaderSize(st.body, streamBuffer)
	st.room.L = &st.mu
	return st
}

// run serves the stream to its end. An error means that the client has gone.
func (st *valueStream) run(ctx context.Context, send func([]byte) error) error {
	stop := context.AfterFunc(ctx, func() {
		st.stopReading()
		st.mu.Lock()
		defer st.mu.Unlock()
		st.room.Broadcast()
	})
	defer stop()
	var parts sync.WaitGroup
	parts.Go(func() { st.read(ctx) })
	parts.Go(func() { st.collect(ctx) })
	err := st.write(ctx, send)
	st.cancel(err)
	parts.Wait()
	return err
}

// errGone: the connection is broken and nobody waits for answers.
var errGone = errors.New("the client has gone")

// listCost is how much memory a list of values needs, as a multiple of its body: 40 bytes for a
// value of 20, and append may reserve twice as much.
const listCost = 4

// readList reads the whole body of an ordered stream. The caller must release the incomingBody.
func (s *Server) readList(w *reply, r *http.Request) ([]batch.Value, *incomingBody, error) {
	body, err := s.readBody(w, r, api.MaxOrdered, func() error {
		return problemf(http.StatusRequestEntityTooLarge, "an ordered stream has at most %d bytes", api.MaxOrdered).
			withHint("send the rest when these values are in the log")
	})
	if err != nil {
		return nil, body.cost, err
	}
	if !body.cost.claim(r.Context(), listCost*int64(len(body.payload))) {
		return nil, body.cost, s.bodies.full(manyBytes)
	}
	list := []batch.Value{}
	for rest := body.payload; len(rest) > 0; {
		v, size := api.NextValue(rest)
		if size == 0 {
			return nil, body.cost, problemf(http.StatusBadRequest, "the stream is cut off in the middle of a value")
		}
		list, rest = append(list, v), rest[size:]
	}
	return list, body.cost, nil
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
	var p *problem
	switch {
	case err == io.EOF: // after a complete value, so the client is done
		st.deadlines.Lock()
		st.unread = true // from now on net/http notices a client that disconnects
		st.deadlines.Unlock()
	case errors.Is(context.Cause(ctx), errStopping):
		st.flight <- promise{answer: endAnswer(stopping())}
	case errors.As(err, &p):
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
		return st.whyIncomplete(err)
	}
	if err := st.retry(ctx, func() bool { return st.flying.Load() < streamFlight }); err != nil {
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
		st.limitRead(readTimeout)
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
	most := min(streamPiece, streamFlight-int(st.flying.Load()))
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
		st.limitRead(readTimeout)
		defer st.limitRead(0)
		if err := st.skip(length); err != nil {
			return st.whyIncomplete(err)
		}
		st.launch(promise{answer: refusalAnswer(st.tooLarge())})
		return nil
	}
	// Reserve the room for a large value at once. If streams held a part and waited for more, they
	// could wait for each other.
	room := reservation{of: st.bodies.quota, client: st.client}
	if err := st.retry(ctx, func() bool { return room.acquire(length) || st.bodies.cutSlowest(nil) && room.acquire(length) }); err != nil {
		return err
	}
	st.limitRead(readTimeout) // only now, because the client was not responsible for the wait
	in := st.bodies.add(room, st.in, func() { st.limitRead(time.Nanosecond) })
	defer in.release()
	payload := make([]byte, length)
	if _, err := io.ReadFull(in, payload); err != nil {
		return st.whyIncomplete(err)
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

// enqueue gives values to the node as soon as it has room.
func (st *valueStream) enqueue(ctx context.Context, vs ...batch.Value) error {
	for due := 0; len(vs) > 0; {
		if due == 0 {
			var err error
			if due, err = st.sealers.await(ctx, st.client, st.together(vs)...); err != nil {
				return err
			}
		}
		ticket, err := st.submit(st.body.came, st.ownIDs, vs[:due]...)
		if errors.Is(err, node.ErrBusy) {
			ticket, err = st.enqueueLater(ctx, vs[:due])
		}
		if errors.Is(err, node.ErrBusy) { // to the end
			return context.Cause(ctx)
		}
		p := promise{ticket: ticket}
		if errors.Is(err, node.ErrTooLarge) {
			err = st.tooLarge()
		}
		if err != nil {
			why := st.explain(err)
			if why.retry || why.status >= 500 {
				return why
			}
			p = promise{answer: refusalAnswer(why)}
		}
		st.launch(p)
		vs, due = vs[p.len():], due-p.len()
		// The values must stay in order, but a later batch could get into an earlier block. So
		// wait.
		for i := 0; st.list != nil && len(vs) > 0 && i < p.len(); i++ {
			_, _ = p.await(ctx, i)
			if ctx.Err() != nil {
				return context.Cause(ctx)
			}
		}
	}
	return nil
}

// together returns the first values that can share a batch. If the time of one is too early for a block, it comes in a
// later block. To keep the order, all that follow it in the batch must be too early as well.
func (st *valueStream) together(vs []batch.Value) []batch.Value {
	for i := 1; st.list != nil && i < len(vs); i++ {
		if ledger.TimeOf(vs[i].ID.Birth()) < ledger.TimeOf(vs[i-1].ID.Birth()) {
			return vs[:i]
		}
	}
	return vs
}

func (st *valueStream) tooLarge() *problem {
	return problemf(http.StatusRequestEntityTooLarge, "the value is over the limit of %d bytes", st.maxValue)
}

// enqueueLater tries again until the node is not busy or ctx ends.
func (st *valueStream) enqueueLater(ctx context.Context, vs []batch.Value) (ticket Ticket, err error) {
	_ = st.retry(ctx, func() bool {
		ticket, err = st.submit(st.body.came, st.ownIDs, vs...)
		return !errors.Is(err, node.ErrBusy)
	})
	return ticket, err
}

// launch never waits, because there is room in flight.
func (st *valueStream) launch(p promise) {
	st.flying.Add(int64(p.len()))
	st.flight <- p
}

// retry tries again when a value has its result, or after a short pause.
func (st *valueStream) retry(ctx context.Context, try func() bool) error {
	for !try() {
		timer := time.NewTimer(busyPause)
		select {
		case <-st.answered:
		case <-timer.C:
		case <-ctx.Done():
			timer.Stop()
			return context.Cause(ctx)
		}
		timer.Stop()
	}
	return nil
}

// whyIncomplete returns why a value is incomplete.
func (st *valueStream) whyIncomplete(err error) error {
	switch {
	case st.body.err == io.EOF:
		return problemf(http.StatusBadRequest, "the stream is cut off in the middle of a value")
	case errors.Is(st.body.err, os.ErrDeadlineExceeded):
		return problemf(http.StatusRequestTimeout, "a value did not come within %s", readTimeout)
	}
	return errors.Join(errGone, err)
}

// promise stands for submitted values, or for a value that has its answer already.
type promise struct {
	ticket Ticket
	answer *api.Answer // set if there is no ticket
}

func (p promise) len() int {
	if p.ticket == nil {
		return 1
	}
	return p.ticket.Len()
}

// collect waits for the values in order and produces their answers.
func (st *valueStream) collect(ctx context.Context) {
	var piece []byte
	ended := false
	for !ended {
		p, more := <-st.flight
		if !more {
			break
		}
		piece = piece[:0]
		for i := 0; i < p.len() && !ended; i++ {
			answer, err := p.await(ctx, i)
			if err != nil {
				answer = st.failed(ctx, err)
			}
			if !st.codes {
				answer.Code = ""
			}
			piece = answer.Append(piece)
			ended = answer.Kind == api.Ended
		}
		st.queueAnswers(ctx, piece)
		st.flying.Add(-int64(p.len()))
		pace.Wake(st.answered)
	}
	st.mu.Lock()
	st.ended = true
	st.mu.Unlock()
	pace.Wake(st.ready)
	for p := range st.flight { // after the end nobody needs the rest
		st.flying.Add(-int64(p.len()))
		pace.Wake(st.answered)
	}
}

// await returns the answer for one of the values.
func (p promise) await(ctx context.Context, i int) (api.Answer, error) {
	if p.ticket == nil {
		return *p.answer, nil
	}
	receipt, err := p.ticket.Wait(ctx, i)
	if err != nil {
		return api.Answer{}, err
	}
	took := uint32(min(receipt.Took.Microseconds(), math.MaxUint32))
	kind := api.Placed
	if receipt.Ahead {
		kind = api.Ahead
	}
	return api.Answer{Kind: kind, Block: receipt.Block, Index: receipt.Index, Micros: took}, nil
}

// failed returns the answer for the error of a ticket. It concerns one value if possible, otherwise
// the whole stream.
func (st *valueStream) failed(ctx context.Context, err error) api.Answer {
	switch {
	case errors.Is(context.Cause(ctx), errStopping):
		return *endAnswer(stopping())
	case ctx.Err() != nil:
		return *endAnswer(problemf(http.StatusBadRequest, "%s", errGone)) // nobody will read it
	}
	why := st.explain(err)
	if why.retry || why.status >= 500 {
		return *endAnswer(why)
	}
	return *refusalAnswer(why)
}

// explain never returns nil. It logs errors that are not for clients.
func (st *valueStream) explain(err error) *problem {
	if why := explain(err); why != nil {
		return why
	}
	st.log.Error("api stream failed", "err", err)
	return problemf(http.StatusInternalServerError, "internal error")
}

// queueAnswers passes answers to the writer. It waits while the writer has enough.
func (st *valueStream) queueAnswers(ctx context.Context, answers []byte) {
	st.mu.Lock()
	defer st.mu.Unlock()
	for len(st.answers) >= streamAnswers && ctx.Err() == nil {
		st.room.Wait()
	}
	st.answers = append(st.answers, answers...)
	pace.Wake(st.ready)
}

// write sends answers as they come, all available ones at a time, until the last one. An error
// means that the client did not take them.
func (st *valueStream) write(ctx context.Context, send func([]byte) error) error {
	var piece []byte
	for {
		quiet := time.NewTimer(heartbeat)
		select {
		case <-st.ready:
			quiet.Stop()
		case <-quiet.C:
			if send(api.Answer{Kind: api.Alive}.Append(piece[:0])) != nil {
				return errGone
			}
			continue
		}
		st.mu.Lock()
		piece, st.answers = st.answers, piece[:0]
		ended := st.ended
		st.room.Broadcast()
		st.mu.Unlock()
		if len(piece) > 0 && send(piece) != nil {
			return errGone
		}
		if ended {
			return whyBroken(ctx)
		}
	}
}

// whyBroken returns why a stream must not look as if it had ended normally.
func whyBroken(ctx context.Context) error {
	if cause := context.Cause(ctx); errors.Is(cause, errGone) {
		return cause
	}
	return nil
}

func refusalAnswer(p *problem) *api.Answer {
	return &api.Answer{Kind: api.Refused, Status: uint16(p.status), Reason: p.text, Code: p.code}
}

func endAnswer(p *problem) *api.Answer {
	return &api.Answer{Kind: api.Ended, Status: uint16(p.status), Reason: p.text, Code: p.code}
}
