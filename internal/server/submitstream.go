package server

import (
	"bufio"
	"context"
	"errors"
	"io"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"abad/api"
	"abad/batch"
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
	if ordered {
		var cost *incomingBody
		list, cost, err = s.readList(w, r)
		defer cost.release()
		if err != nil {
			return err
		}
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	defer cancel(nil)
	st := s.newValueStream(w.client, cancel, r.Body, control.SetReadDeadline)
	st.list, st.body.came = list, time.Now()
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
	submit   func(came time.Time, vs ...batch.Value) (Ticket, error) // see [Server.submit]
	maxValue int
	bodies   *incomingBodies // for values that are larger than the buffer
	log      *slog.Logger

	client string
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
		submit: s.submit, maxValue: s.conf.Node.Limits().MaxValue, bodies: s.bodies, log: s.log,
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
