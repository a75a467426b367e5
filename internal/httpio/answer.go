package httpio

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"abad/api"
	"abad/internal/base/text"
)

// Problem is an error that a client gets to see.
type Problem struct {
	Status int
	Code   api.Code
	Text   string
	Hint   string
	Retry  bool          // the client should try again in a second
	Wait   time.Duration // or after so many seconds, if that is not 0
	reason string        // for [Refusals]; "" if the request itself is wrong
	Height *uint64       // see [api.Error]
	First  uint64        // the same

	challenge string // for the header WWW-Authenticate
}

func (p *Problem) Error() string { return p.Text }

// Problemf returns a problem with the usual code of its status.
func Problemf(status int, format string, args ...any) *Problem {
	return &Problem{Status: status, Code: api.CodeOf(status), Text: fmt.Sprintf(format, args...)}
}

// RetryAfter returns the value of Retry-After.
func (p *Problem) RetryAfter() string { return strconv.Itoa(max(int(p.Wait/time.Second), 1)) }

// WithCode names a cause that clients have to tell from others with the same status.
func (p *Problem) WithCode(code api.Code) *Problem {
	p.Code = code
	return p
}

// Document returns the body of the answer.
func (p *Problem) Document(w *Reply) *api.Error {
	return &api.Error{Error: text.Redact(p.Text), Code: p.Code, Hint: text.Redact(p.Hint), Height: p.Height, First: p.First, RequestID: w.ID}
}

// WithHint says what the client can do.
func (p *Problem) WithHint(format string, args ...any) *Problem {
	p.Hint = fmt.Sprintf(format, args...)
	return p
}

// WithRetry adds the header Retry-After.
func (p *Problem) WithRetry() *Problem {
	p.Retry = true
	return p
}

// WithChallenge adds the header WWW-Authenticate.
func (p *Problem) WithChallenge(challenge string) *Problem {
	p.challenge = challenge
	return p
}

// Because sets the reason for a refusal that the operator should know of.
func (p *Problem) Because(reason string) *Problem {
	p.reason = reason
	return p
}

// Busy tells a client to slow down. It should try again in a second: longer than a block takes
// under load, and short enough for people.
func Busy(what string) *Problem {
	return Problemf(http.StatusTooManyRequests, "%s", what).
		WithHint("retry after the seconds in Retry-After; resend a value under the same id").WithRetry()
}

// Stopping tells a client that the node is stopping.
func Stopping() *Problem {
	return Problemf(http.StatusServiceUnavailable, "the node is stopping").WithCode(api.CodeStopping).
		WithHint("a value that was sent may still be decided: send it again under the same id, here later or to another node now").WithRetry()
}

// Refuses reports whether clients conclude from a problem that their request has no effect. They know better for an id
// that is expired or early, which may turn out only in a block.
func (p *Problem) Refuses() bool {
	if p.Code == api.CodeIDExpired || p.Code == api.CodeIDEarly {
		return false
	}
	return p.Status < http.StatusInternalServerError || p.Status == http.StatusNotImplemented
}

// InDoubt returns the problem as it is told of something that may take effect. If the cause lasts, the retry is refused.
func (p *Problem) InDoubt() *Problem {
	if !p.Refuses() {
		return p
	}
	return Problemf(http.StatusServiceUnavailable, "the request was interrupted, but may still take effect: %s", p.Text).
		WithHint("to find out, send it again unchanged, under the same id if it is a value").WithRetry().Because(p.reason)
}

// AnswerProblem answers with an error. If the answer has begun, it aborts the handler.
func AnswerProblem(w *Reply, p *Problem) {
	if w.Taken {
		p = p.InDoubt()
	}
	w.CountRefusal(p)
	if w.Status != 0 {
		panic(http.ErrAbortHandler) // it is too late for an error, so cut off the answer
	}
	if p.challenge != "" {
		w.Header().Set("WWW-Authenticate", p.challenge)
	}
	if p.Retry {
		w.Header().Set("Retry-After", p.RetryAfter())
	}
	Answer(w, p.Status, p.Document(w))
}

// Answer writes a complete JSON document.
func Answer(w http.ResponseWriter, status int, document any) {
	AnswerWith(w, status, Marshal(document))
}

// Marshal returns the JSON of a document, which must have one.
func Marshal(document any) []byte {
	body, err := json.Marshal(document)
	if err != nil {
		panic(fmt.Sprintf("api: internal error: %v", err))
	}
	return body
}

// AnswerWith writes a document that is JSON already.
func AnswerWith(w http.ResponseWriter, status int, body []byte) {
	body = append(body, '\n')
	SetHeaders(w, "application/json")
	w.Header()["Content-Length"] = []string{strconv.Itoa(len(body))}
	w.WriteHeader(status)
	// If writing fails, the client has gone, and net/http closes the connection.
	_, _ = w.Write(body)
}

// AnswerText writes a complete answer of any type.
func AnswerText(w *Reply, status int, kind string, text []byte) {
	SetHeaders(w, kind)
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

// SetHeaders sets the headers that all answers have.
func SetHeaders(w http.ResponseWriter, kind string) {
	h := w.Header()
	if h["Content-Type"] = jsonType; kind != jsonType[0] {
		h.Set("Content-Type", kind)
	}
	h["Cache-Control"], h["X-Content-Type-Options"], h["Cross-Origin-Resource-Policy"] = noStore, noSniff, sameOrigin
}

// SetStreamHeaders sets the headers of an endless answer. Proxies must forward it at once
// (X-Accel-Buffering, for nginx) and unchanged (RFC 9111, section 5.2.2.6).
func SetStreamHeaders(w http.ResponseWriter, kind string) {
	SetHeaders(w, kind)
	w.Header().Set("Cache-Control", "no-store, no-transform")
	w.Header().Set("X-Accel-Buffering", "no")
}
