package peers

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/protocol/replica"
	"abad/net"
	"abad/store"
)

// Request is a kind of request, with a body of type Q and an answer of type A.
type Request[Q, A any] struct {
	kind    byte
	Limit   int
	Cost    time.Duration
	refusal string
}

// Requester sends the bytes of a request, see [net.Transport.Request].
type Requester interface {
	Request(ctx context.Context, to bft.ID, kind byte, body []byte, limit int, progress func()) ([]byte, error)
}

// ErrMalformed says that a peer has answered, but not as a correct node does.
var ErrMalformed = errors.New("its response is malformed")

// Ask asks one peer once.
func (r Request[Q, A]) Ask(ctx context.Context, via Requester, to bft.ID, body Q) (A, error) {
	return r.Fetch(ctx, via, to, body, r.Limit, nil)
}

// Fetch is Ask for an answer of at most limit bytes. It calls progress, unless nil, when more of them have arrived.
func (r Request[Q, A]) Fetch(ctx context.Context, via Requester, to bft.ID, body Q, limit int, progress func()) (answer A, err error) {
	data, err := via.Request(ctx, to, r.kind, encode(body), limit, progress)
	if err != nil {
		return answer, err
	}
	if err := decode(data, &answer); err != nil {
		return answer, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return answer, nil
}

// Serve sets the function that answers. It must be called before the transport runs.
func (r Request[Q, A]) Serve(p Peers, serve func(ctx context.Context, from bft.ID, body Q) (A, error)) {
	p.handlers[r.kind] = handler{r.Cost, func(ctx context.Context, from bft.ID, data []byte) ([]byte, error) {
		var body Q
		if err := decode(data, &body); err != nil {
			return nil, fmt.Errorf("%s%w", r.refusal, err)
		}
		answer, err := serve(ctx, from, body)
		if err != nil {
			return nil, err
		}
		return encode(answer), nil
	}}
}

type handler struct {
	cost  time.Duration
	serve func(ctx context.Context, from bft.ID, body []byte) ([]byte, error)
}

// Answer answers a peer's request.
func (p Peers) Answer(ctx context.Context, from bft.ID, kind byte, body []byte) ([]byte, error) {
	if h, known := p.handlers[kind]; known {
		return h.serve(ctx, from, body)
	}
	return nil, fmt.Errorf("unknown request %d", kind)
}

// Cost estimates the processor time of an answer.
func (p Peers) Cost(kind byte) time.Duration { return p.handlers[kind].cost }

// encode sends bytes, names and hashes as they are, and all else as CBOR.
func encode(v any) []byte {
	switch v := v.(type) {
	case Nothing:
		return nil
	case []byte:
		return v
	case string:
		return []byte(v)
	case bft.Hash:
		return v[:]
	case *replica.Frontier:
		if v == nil {
			return nil
		}
	}
	return codec.Marshal(v)
}

func decode(data []byte, into any) error {
	switch into := into.(type) {
	case *Nothing:
		return nil
	case *[]byte:
		*into = data
		return nil
	case *string:
		*into = string(data)
		return nil
	case *bft.Hash:
		return into.UnmarshalBinary(data)
	case **replica.Frontier, *TipRequest:
		if len(data) == 0 {
			return nil
		}
	}
	return codec.Unmarshal(data, into)
}

// Refused reports whether an error is a peer's answer.
func Refused(err error) bool {
	_, is := errors.AsType[*net.AnswerError](err)
	return is
}

// Answered reports whether a peer has answered in any way, if only with a refusal or with nonsense.
func Answered(err error) bool { return err == nil || Refused(err) || errors.Is(err, ErrMalformed) }

// RefusalCode returns the code for an error of a handler.
func RefusalCode(err error) net.Code {
	if errors.Is(err, store.ErrNotFound) {
		return net.CodeNotFound
	}
	return net.CodeOther
}

// codeOrReleasedText returns the code of a refusal. Peers of release 34f4a9ca and earlier send none, so their text
// stands in for it. Nothing else reads a peer's texts.
func codeOrReleasedText(no *net.AnswerError) net.Code {
	if no.Code == net.CodeNone && strings.Contains(no.Text, "not in the store") {
		return net.CodeNotFound
	}
	return no.Code
}

// AsNotFound turns the refusal of a peer that lacks a record into a [store.ErrNotFound].
func AsNotFound(err error) error {
	if no, is := errors.AsType[*net.AnswerError](err); is && codeOrReleasedText(no) == net.CodeNotFound {
		return store.ErrNotFound
	}
	return err
}
