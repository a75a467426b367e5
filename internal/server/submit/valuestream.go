package submit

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
	"abad/internal/httpio"
	"abad/internal/node/mempool"
	"abad/internal/server/form"
	"abad/ledger"
)

const (
	// streamPlaces is how many waiting submissions a stream counts as. It needs about as much
	// memory as they do, 1 MiB, mostly for its values in flight.
	streamPlaces = 32
	// StreamFlight is how many values of one stream can wait for their blocks or for the client to
	// read their answers. So four streams have half a second's worth of values in flight at 30,000
	// values per second.
	StreamFlight = 4096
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

// PostStream takes values from one long request and answers each one when it is in a block. If a
// client sends more than the node can take, the stream stops reading from it.
func (s *Service) PostStream(w *httpio.Reply, r *http.Request) error {
	control := http.NewResponseController(w)
	// Do this first: an early refusal must not wait for the body, because the client may be waiting
	// for the answer.
	if err := control.EnableFullDuplex(); err != nil || !r.ProtoAtLeast(1, 1) {
		return httpio.Problemf(http.StatusBadRequest, "a stream of values needs HTTP/1.1 or later")
	}
	q, err := httpio.Query(r, "ordered")
	if err != nil {
		return err
	}
	ordered, err := httpio.ParseTruth(q, "ordered")
	if err != nil {
		return err
	}
	own, err := ownIDs(r)
	if err != nil {
		return err
	}
	codes, err := httpio.HeaderTruth(r, api.CodesHeader)
	if err != nil {
		return err
	}
	if isJSON, err := form.ContentType(r.Header); err != nil {
		return err
	} else if isJSON {
		return httpio.Problemf(http.StatusUnsupportedMediaType, "a stream of values is not JSON").
			WithHint("use %s, or post JSON Lines to /v1/bulk, or values one by one to /v1/values", api.StreamType)
	}
	reserved := s.waiting.Reserve(w)
	if !reserved.Acquire(streamPlaces) {
		return s.waiting.Full(httpio.ManyWait)
	}
	defer reserved.Release()
	var list []batch.Value
	if !ordered {
		end, err := w.AddValueStream()
		if err != nil {
			return err
		}
		defer end()
	} else { // read at once, so it keeps nobody waiting
		var cost *httpio.IncomingBody
		list, cost, err = s.readList(w, r)
		defer cost.Release()
		if err != nil {
			return err
		}
	}
	ctx, cancel := context.WithCancelCause(r.Context())
	defer cancel(nil)
	st := s.newValueStream(w.Client, cancel, w.Body(), w.SetReadDeadline)
	st.list, st.body.came, st.codes, st.ownIDs = list, time.Now(), codes, own
	st.limitRead(0)
	httpio.SetStreamHeaders(w, api.StreamType)
	w.WriteHeader(http.StatusOK)
	if control.Flush() != nil {
		return nil // the client has gone
	}
	if err := st.run(ctx, func(piece []byte) error {
		_, err := w.Write(piece)
		return errors.Join(err, control.Flush())
	}); err != nil {
		panic(http.ErrAbortHandler) // so that the client does not take this for the normal end
	}
	if p := st.refusal; p != nil && p.Wait > 0 { // the answers have no room for it, and the header is gone
		w.Header().Set(http.TrailerPrefix+"Retry-After", p.RetryAfter())
		w.CountRefusal(p)
	}
	return nil
}

// valueStream is a stream of submissions. read takes values from the client and gives them to the
// node. collect waits for their results in order. write sends the answers.
type valueStream struct {
	submit   func(ctx context.Context, from sender, came time.Time, ownIDs bool, vs ...batch.Value) (Ticket, error) // see [Service.submit]
	known    func(error) *httpio.Problem                                                                            // see [Config].Explain
	maxValue int
	bodies   *httpio.IncomingBodies // for values that are larger than the buffer
	sealers  *sealers
	log      *slog.Logger

	client string
	codes  bool // the client can read answers with codes
	ownIDs bool // see [ownIDs]
	cancel context.CancelCauseFunc
	body   *timedReader
	in     *bufio.Reader // reads from body

	list     []batch.Value   // nil: the values come from body
	values   []batch.Value   // reused by read
	refusal  *httpio.Problem // with which read has ended the stream
	flight   chan promise    // values that the node has, oldest first
	flying   atomic.Int64    // number of values in flight, at most StreamFlight
	answered chan struct{}   // signals that some values have their results, so there may be room

	mu      sync.Mutex
	room    sync.Cond // signals room in answers, for collect
	answers []byte
	ended   bool
	ready   chan struct{} // signals that there is something to write

	deadlines sync.Mutex
	deadline  func(time.Time) error
	unread    bool // nothing more will be read
}

func (s *Service) newValueStream(client string, cancel context.CancelCauseFunc, body io.Reader, deadline func(time.Time) error) *valueStream {
	st := &valueStream{
		submit: s.submit, known: s.explain, maxValue: s.node.Limits().MaxValue, bodies: s.bodies, sealers: &s.sealers, log: s.log,
		client: client, cancel: cancel, body: &timedReader{r: body}, deadline: deadline,
		flight: make(chan promise, StreamFlight), answered: make(chan struct{}, 1), ready: make(chan struct{}, 1),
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
var errGone = errors.New("the client disconnected")

// enqueue gives values to the node as soon as it has room.
func (st *valueStream) enqueue(ctx context.Context, vs ...batch.Value) error {
	for due, most := 0, len(vs); len(vs) > 0; {
		if due == 0 {
			var err error
			if due, err = st.sealers.await(ctx, st.client, st.together(vs)...); err != nil {
				return err
			}
		}
		ticket, err := st.submit(ctx, sender{st.client, byStream}, st.body.came, st.ownIDs, vs[:min(due, most)]...)
		if errors.Is(err, mempool.ErrBusy) {
			ticket, err = st.enqueueLater(ctx, vs[:min(due, most)])
		}
		if errors.Is(err, mempool.ErrBusy) && ctx.Err() != nil {
			return context.Cause(ctx)
		}
		p := promise{ticket: ticket}
		if errors.Is(err, mempool.ErrTooLarge) {
			err = st.tooLarge()
		}
		if err != nil {
			why := st.explain(err)
			if why.Retry || why.Status >= 500 {
				return why
			}
			p = promise{answer: refusalAnswer(why)}
		}
		st.launch(p)
		// A value that is known or refused is answered alone, and must not cost a look at all the others.
		vs, due, most = vs[p.len():], due-p.len(), streamPiece*p.len()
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

func (st *valueStream) tooLarge() *httpio.Problem {
	return httpio.Problemf(http.StatusRequestEntityTooLarge, "the value is over the limit of %d bytes", st.maxValue)
}

// enqueueLater tries again until the node is not busy or ctx ends. For a quota it has only [quotaPatience].
func (st *valueStream) enqueueLater(ctx context.Context, vs []batch.Value) (ticket Ticket, err error) {
	began := time.Now()
	_ = st.retry(ctx, func() bool {
		ticket, err = st.submit(ctx, sender{st.client, byStream}, st.body.came, st.ownIDs, vs...)
		if over, is := errors.AsType[Overdraft](err); is {
			return time.Since(began)+over.wait > quotaPatience
		}
		return !errors.Is(err, mempool.ErrBusy)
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
		select {
		case <-st.answered:
		case <-time.After(busyPause):
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}
