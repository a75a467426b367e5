package server

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"abad/api"
	"abad/internal/base/text"
)

// problem is an error that a client gets to see.
type problem struct {
	status int
	code   api.Code
	text   string
	hint   string
	retry  bool          // the client should try again in a second
	wait   time.Duration // or after so many seconds, if that is not 0
	reason string        // for [refusals]; "" if the request itself is wrong
	height *uint64       // see [api.Error]
	first  uint64        // the same

	challenge string // for the header WWW-Authenticate
}

func (p *problem) Error() string { return p.text }

func problemf(status int, format string, args ...any) *problem {
	return &problem{status: status, code: api.CodeOf(status), text: fmt.Sprintf(format, args...)}
}

// retryAfter returns the value of Retry-After.
func (p *problem) retryAfter() string { return strconv.Itoa(max(int(p.wait/time.Second), 1)) }

// withCode names a cause that clients have to tell from others with the same status.
func (p *problem) withCode(code api.Code) *problem {
	p.code = code
	return p
}

// document returns the body of the answer.
func (p *problem) document(w *reply) *api.Error {
	return &api.Error{Error: text.Redact(p.text), Code: p.code, Hint: text.Redact(p.hint), Height: p.height, First: p.first, RequestID: w.id}
}

func (p *problem) withHint(format string, args ...any) *problem {
	p.hint = fmt.Sprintf(format, args...)
	return p
}

func (p *problem) withRetry() *problem {
	p.retry = true
	return p
}

func (p *problem) withChallenge(challenge string) *problem {
	p.challenge = challenge
	return p
}

// because sets the reason for a refusal that the operator should know of.
func (p *problem) because(reason string) *problem {
	p.reason = reason
	return p
}

// busy tells a client to slow down. It should try again in a second: longer than a block takes
// under load, and short enough for people.
func busy(what string) *problem {
	return problemf(http.StatusTooManyRequests, "%s", what).
		withHint("retry after the seconds in Retry-After; resend a value under the same id").withRetry()
}

func stopping() *problem {
	return problemf(http.StatusServiceUnavailable, "the node is stopping").withCode(api.CodeStopping).
		withHint("a value that was sent may still be decided: send it again under the same id, here later or to another node now").withRetry()
}

// refuses reports whether clients conclude from a problem that their request has no effect. They know better for an id
// that is expired or early, which may turn out only in a block.
func (p *problem) refuses() bool {
	if p.code == api.CodeIDExpired || p.code == api.CodeIDEarly {
		return false
	}
	return p.status < http.StatusInternalServerError || p.status == http.StatusNotImplemented
}

// inDoubt returns the problem as it is told of something that may take effect. If the cause lasts, the retry is refused.
func (p *problem) inDoubt() *problem {
	if !p.refuses() {
		return p
	}
	return problemf(http.StatusServiceUnavailable, "the request was interrupted, but may still take effect: %s", p.text).
		withHint("to find out, send it again unchanged, under the same id if it is a value").withRetry().because(p.reason)
}

// answerProblem answers with an error. If the answer has begun, it aborts the handler.
func answerProblem(w *reply, p *problem) {
	if w.taken {
		p = p.inDoubt()
	}
	w.countRefusal(p)
	if w.status != 0 {
		panic(http.ErrAbortHandler) // it is too late for an error, so cut off the answer
	}
	if p.challenge != "" {
		w.Header().Set("WWW-Authenticate", p.challenge)
	}
	if p.retry {
		w.Header().Set("Retry-After", p.retryAfter())
	}
	answer(w, p.status, p.document(w))
}

// answer writes a complete JSON document.
func answer(w http.ResponseWriter, status int, document any) {
	answerWith(w, status, marshal(document))
}

func marshal(document any) []byte {
	body, err := json.Marshal(document)
	if err != nil {
		panic(fmt.Sprintf("api: internal error: %v", err))
	}
	return body
}

// answerWith writes a document that is JSON already.
func answerWith(w http.ResponseWriter, status int, body []byte) {
	body = append(body, '\n')
	setHeaders(w, "application/json")
	w.Header()["Content-Length"] = []string{strconv.Itoa(len(body))}
	w.WriteHeader(status)
	// If writing fails, the client has gone, and net/http closes the connection.
	_, _ = w.Write(body)
}

// answerText writes a complete answer of any type.
func answerText(w *reply, status int, kind string, text []byte) {
	setHeaders(w, kind)
	w.Header().Set("Content-Length", strconv.Itoa(len(text)))
	w.WriteHeader(status)
	_, _ = w.Write(text) // an error means that the client has gone
}

// Values of headers that all answers share. Nobody writes into them: [http.Header] replaces values, and
// copies a full slice before it adds one.
var (
	jsonType   = []string{"application/json"}
	noStore    = []string{"no-store"} // all answers can change, even blocks, because they get certificates later
	noSniff    = []string{"nosniff"}  // payloads can be anything
	sameOrigin = []string{"same-origin"}
)

// setHeaders sets the headers that all answers have.
func setHeaders(w http.ResponseWriter, kind string) {
	h := w.Header()
	if h["Content-Type"] = jsonType; kind != jsonType[0] {
		h.Set("Content-Type", kind)
	}
	h["Cache-Control"], h["X-Content-Type-Options"], h["Cross-Origin-Resource-Policy"] = noStore, noSniff, sameOrigin
}

// setStreamHeaders sets the headers of an endless answer. Proxies must forward it at once
// (X-Accel-Buffering, for nginx) and unchanged (RFC 9111, section 5.2.2.6).
func setStreamHeaders(w http.ResponseWriter, kind string) {
	setHeaders(w, kind)
	w.Header().Set("Cache-Control", "no-store, no-transform")
	w.Header().Set("X-Accel-Buffering", "no")
}
