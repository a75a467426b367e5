package submit

import (
	"context"
	"errors"
	"math"
	"net/http"
	"time"

	"abad/api"
	"abad/internal/base/pace"
	"abad/internal/httpio"
)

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
// the whole stream. The node has the value, and perhaps later ones.
func (st *valueStream) failed(ctx context.Context, err error) api.Answer {
	switch {
	case httpio.Cancelled(ctx) != nil:
		return *endAnswer(httpio.Cancelled(ctx).InDoubt())
	case ctx.Err() != nil:
		return *endAnswer(httpio.Problemf(http.StatusServiceUnavailable, "%s", errGone)) // it may have closed only its own half
	}
	why := st.explain(err).InDoubt()
	if why.Retry || why.Status >= 500 {
		return *endAnswer(why)
	}
	return *refusalAnswer(why)
}

// explain never returns nil. It logs errors that are not for clients.
func (st *valueStream) explain(err error) *httpio.Problem {
	if why := st.known(err); why != nil {
		return why
	}
	st.log.Error("api stream failed", "err", err)
	return httpio.Problemf(http.StatusInternalServerError, "internal error")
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
		select {
		case <-st.ready:
		case <-time.After(httpio.Heartbeat):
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

func refusalAnswer(p *httpio.Problem) *api.Answer {
	return &api.Answer{Kind: api.Refused, Status: uint16(p.Status), Reason: p.Text, Code: p.Code}
}

func endAnswer(p *httpio.Problem) *api.Answer {
	return &api.Answer{Kind: api.Ended, Status: uint16(p.Status), Reason: p.Text, Code: p.Code}
}
