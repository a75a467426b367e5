package net

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"github.com/quic-go/quic-go"

	"abad/bft"
	"abad/internal/base/pace"
)

// maxRequest is the maximum size of a request's body, in bytes. It is read before the
// request is served, and has room for 2,000 digests.
const maxRequest = 64 << 10

// answered is the first byte of an answer. That of a refusal is its [Code].
const answered = 0

// requestHead is the size of kind and length, or of status and length.
const requestHead = 1 + 4

// Request sends a request to a peer and returns the answer, of at most limit bytes. If
// the peer is already serving its maximum number of requests, this one waits. gotOn is
// called after each 16 KiB of the answer; it can be nil. The error is [ErrDown],
// [ErrTooLarge], [ErrSlow], an [*AnswerError], the cause of ctx's end, or the reason
// for the end of the connection.
func (t *Transport) Request(ctx context.Context, to bft.ID, kind byte, body []byte, limit int, gotOn func()) ([]byte, error) {
	if len(body) > maxRequest {
		return nil, fmt.Errorf("request of %d bytes: %w", len(body), ErrTooLarge)
	}
	l := t.peers[to].current()
	if l == nil {
		return nil, fmt.Errorf("node %d: %w", to, ErrDown)
	}
	ctx, deadline := answerDeadline(ctx, t.conf.Timing.Answer, l.usualTrip)
	defer deadline.Stop()
	answer, err := l.request(ctx, kind, body, limit, func(n int) {
		deadline.extend(n)
		if gotOn != nil {
			gotOn()
		}
	})
	if ctx.Err() != nil && err != nil {
		err = context.Cause(ctx) // this is the reason why the stream was cancelled
	}
	var declined *AnswerError
	if onlyViolation(err) != nil {
		l.fail(err)
	}
	if err != nil && !errors.As(err, &declined) {
		l.peer.count.request.dropped.Add(1)
		return nil, fmt.Errorf("request to node %d: %w", to, err)
	}
	return answer, err
}

func (l *link) request(ctx context.Context, kind byte, body []byte, limit int, gotOn func(bytes int)) ([]byte, error) {
	select {
	case l.asking <- struct{}{}: // those who hold a place leave it when the link ends
		defer func() { <-l.asking }()
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	stream, err := l.conn.OpenStreamSync(ctx)
	if err != nil {
		return nil, err
	}
	// Cancelling a finished stream has no effect, so this is always safe.
	cancel := func() {
		stream.CancelRead(streamUnwanted)
		stream.CancelWrite(streamGone)
	}
	stop := context.AfterFunc(ctx, cancel)
	defer stop()
	defer stream.CancelRead(streamUnwanted)
	stream.SetPriority(urgencyRequest, true)
	if err := writeBlock(stream, kind, body); err != nil {
		stream.CancelWrite(streamGone)
		return nil, err
	}
	l.peer.count.request.countOut(requestHead+len(body), 1)
	pace.Wake(l.wrote)
	status, answer, err := readBlock(stream, limit, gotOn)
	if err != nil {
		return nil, err
	}
	l.peer.count.request.bytesIn.Add(uint64(requestHead + len(answer)))
	if status != answered {
		return nil, &AnswerError{Peer: l.peer.id, Text: short(string(answer)), Code: Code(status)}
	}
	return answer, nil
}

// writeBlock sends one byte, a length and a body, and ends the stream.
func writeBlock(stream *quic.Stream, first byte, body []byte) error {
	head := make([]byte, 0, requestHead)
	head = binary.BigEndian.AppendUint32(append(head, first), uint32(len(body)))
	if _, err := stream.Write(head); err != nil {
		return err
	}
	if _, err := stream.Write(body); err != nil {
		return err
	}
	return stream.Close()
}

// readBlock reads a block from writeBlock and checks that the stream ends there. It
// calls gotOn for each step of the body.
func readBlock(r io.Reader, limit int, gotOn func(bytes int)) (first byte, body []byte, err error) {
	var head [requestHead]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return 0, nil, midway("block head", err)
	}
	first = head[0]
	limit = max(limit, 0)
	if first != answered {
		limit = max(limit, maxText) // the error text can be longer than a short answer
	}
	size := binary.BigEndian.Uint32(head[1:])
	if uint64(size) > uint64(limit) {
		return first, nil, fmt.Errorf("%d bytes, limit %d: %w", size, limit, ErrTooLarge)
	}
	body = make([]byte, size)
	rest := &exactly{r: r, left: int64(size)}
	for step := range slices.Chunk(body, answerStep) {
		if _, err := io.ReadFull(rest, step); err != nil {
			return first, nil, midway("block", err)
		}
		gotOn(len(step))
	}
	if err := rest.end(); err != io.EOF {
		return first, nil, err
	}
	return first, body, nil
}

// serveRequest answers one request as soon as the peer's budget allows it. Until then the
// stream counts, even if the peer has cancelled it. So a peer cannot bypass the limit
// by cancelling. It returns an error only for a violation. Other errors end only the
// stream.
func (l *link) serveRequest(stream *quic.Stream) error {
	defer stream.ReleaseStreamCredit()
	defer stream.CancelRead(streamUnwanted)
	kind, body, err := readBlock(stream, maxRequest, func(int) {})
	if errors.Is(err, ErrTooLarge) {
		err = &violation{fmt.Errorf("request: %w", err)}
	}
	if err != nil {
		stream.CancelWrite(streamGone)
		return onlyViolation(err)
	}
	l.peer.count.request.countIn(requestHead+len(body), 1)
	cost := time.Duration(0)
	if l.conf.RequestCost != nil {
		cost = l.conf.RequestCost(kind)
	}
	arrived := time.Now()
	if wait := l.peer.budget.charge(arrived, cost); wait > 0 {
		l.peer.count.request.delayed.Add(1)
		if err := pace.Sleep(l.conn.Context(), wait); err != nil {
			return err
		}
	}
	if isProbe(kind, body) {
		stream.SetPriority(urgencyControl, true)
		return onlyViolation(writeBlock(stream, answered, nil))
	}
	status, answer, room, err := l.answerInRoom(stream.Context(), kind, body)
	if err != nil {
		return err
	}
	defer l.room.Release(room)
	l.peer.budget.chargeAnswer(arrived, len(answer))
	stream.SetPriority(urgencyRequest, true)
	l.peer.count.request.bytesOut.Add(uint64(requestHead + len(answer))) // even if it is cut short, because it may have cost that much
	if err := writeBlock(stream, status, answer); err != nil {
		stream.CancelWrite(streamGone)
		l.log.Debug("answer not sent", "peer", int(l.peer.id), "err", err)
	}
	return nil
}

func (l *link) answer(ctx context.Context, kind byte, body []byte) (status byte, answer []byte) {
	if l.conf.OnRequest == nil {
		return l.decline(CodeOther, errors.New("no requests are served here"))
	}
	answer, err := l.conf.OnRequest(ctx, l.peer.id, kind, body)
	switch {
	case err != nil && l.conf.RefusalCode != nil:
		return l.decline(max(l.conf.RefusalCode(err), CodeNone), err) // 0 would make the text an answer
	case err != nil:
		return l.decline(CodeNone, err)
	case int64(len(answer)) > l.conf.Limits.MaxBody:
		return l.decline(CodeOther, fmt.Errorf("answer of %d bytes: %w", len(answer), ErrTooLarge))
	}
	return answered, answer
}

func (l *link) decline(code Code, err error) (status byte, text []byte) {
	l.peer.count.request.refused.Add(1)
	return byte(code), []byte(short(err.Error()))
}

const (
	// answerRate is the number of bytes that extend the deadline by a second. So an
	// answer over a slow link can still complete, while a peer that sends single bytes
	// cannot block the caller for long.
	answerRate = 64 << 10
	// answerStep is the number of bytes after which the deadline is extended.
	answerStep = 16 << 10
)

// deadline cancels a context with [ErrSlow] when an answer takes too long.
type deadline struct {
	*pace.Timeout
	times time.Duration // see [WithPatience]
}

type patienceKey struct{}

// WithPatience gives the requests of a context so many times as long as [Timing].Answer says.
func WithPatience(ctx context.Context, times int) context.Context {
	return context.WithValue(ctx, patienceKey{}, time.Duration(times))
}

func answerDeadline(ctx context.Context, patience time.Duration, trip func() time.Duration) (context.Context, deadline) {
	times, _ := ctx.Value(patienceKey{}).(time.Duration)
	times = max(times, 1)
	ctx, timeout := pace.NewTimeout(ctx, patience*times, trip, ErrSlow)
	return ctx, deadline{timeout, times}
}

func (d deadline) extend(bytes int) {
	d.Extend(time.Duration(bytes) * time.Second / answerRate * d.times)
}

// maxAnswers limits the answers to one peer that are in memory at once, in bytes. A peer can
// request large ones and not read them. A correct node requests many of 1 MiB, but only a few
// larger ones at a time.
const maxAnswers = 64 << 20

// answerInRoom answers a request and reserves room for the answer. While there is none, the answer
// is not kept in memory, and made again later. The caller must release the room.
func (l *link) answerInRoom(ctx context.Context, kind byte, body []byte) (status byte, answer []byte, room int64, err error) {
	for {
		status, answer = l.answer(ctx, kind, body)
		size := min(int64(len(answer)), maxAnswers) // a larger answer needs all of the room
		if size <= room {
			return status, answer, room, nil
		}
		l.room.Release(room) // it has grown
		if room = size; l.room.TryAcquire(room) {
			return status, answer, room, nil
		}
		answer = nil
		if err := l.room.Acquire(l.conn.Context(), room); err != nil {
			return 0, nil, 0, err
		}
	}
}

const (
	// requestParts limits the long-term share of one processor that a peer's requests
	// can use, to 1/requestParts.
	requestParts = 10
	// requestSpare is the processor time that they can use at once after a pause.
	requestSpare = 200 * time.Millisecond
	// requestCost is the minimum cost of a request, in QUIC and TLS. byteCost is the
	// additional cost per byte of the answer.
	requestCost = 300 * time.Microsecond
	byteCost    = 2 * time.Nanosecond
)

// budget limits the processor time that the requests or the pushes of one peer can use.
// It counts the usual cost of each kind, because measured time would include waiting.
//
// If the budget is used up, further requests of the peer wait, and those of other peers
// do not. A correct node only reaches the limit when it fetches the whole log, at some
// 40 MB/s from each peer.
type budget struct {
	mu     sync.Mutex
	bucket pace.Bucket
}

// charge counts a request, and returns how long it has to wait.
func (b *budget) charge(now time.Time, cost time.Duration) (wait time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	wait = b.bucket.Delay(requestSpare*requestParts, now)
	b.bucket.Add((requestCost+cost)*requestParts, now)
	return wait
}

// Charge adds processor time to what a peer's requests have cost, if one took more than [Config].RequestCost.
func (t *Transport) Charge(peer bft.ID, cost time.Duration) {
	b := &t.peers[peer].budget
	b.mu.Lock()
	defer b.mu.Unlock()
	b.bucket.Add(cost*requestParts, time.Now())
}

// chargeAnswer adds the cost of the answer to a request that was charged at this time.
func (b *budget) chargeAnswer(arrived time.Time, bytes int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.bucket.Add(time.Duration(bytes)*byteCost*requestParts, arrived)
}
