package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"abad/internal/base/system"
	"abad/internal/node/mempool"
	"abad/internal/node/transfer"

	"abad/api"
	"abad/internal/base/text"
	"abad/internal/log/fresh"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/store"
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

// mayHaveActed reports whether a call to the node that has returned err, which can be nil, may have an effect.
func (s *Server) mayHaveActed(err error) bool {
	if err == nil {
		return true
	}
	p := s.explain(err)
	return p == nil || !p.refuses()
}

// whenNewID says when a value is surely not in the log, and never will be. One node's word is not enough.
const whenNewID = "use a new id only if f+1 nodes refuse this one (410) and then report that it is not in the log (404)"

// explain returns the answer for an error of the node, or nil if the error is not for clients.
func (s *Server) explain(err error) *problem {
	if errors.Is(err, node.ErrStopped) {
		err = cmp.Or(s.halted(), err)
	}
	var known *problem
	var over overdraft
	switch {
	case errors.Is(err, node.ErrDiskFull), node.OutOfSpace(err):
		return problemf(http.StatusInsufficientStorage, "the disk of this node is full").
			withHint("a value that was sent may still be decided: send it to another node under the same id, or here once there is free space")
	case system.OutOfDescriptors(err):
		return problemf(http.StatusInsufficientStorage, "this node is out of file descriptors").
			withHint("a value that was sent may still be decided: send it to another node under the same id, or here later")
	case errors.Is(err, node.ErrTwoLogs):
		return problemf(http.StatusServiceUnavailable, "%s", node.ErrTwoLogs).withCode(api.CodeTwoLogs).withHint("ask another node")
	case errors.Is(err, transfer.ErrPruned), errors.Is(err, transfer.ErrUnconfirmed):
		return problemf(http.StatusServiceUnavailable, "this node is getting its state from its peers").
			withHint("ask another node, under the same id if it is a value; abad status shows the progress").withRetry()
	case errors.Is(err, store.ErrDamaged):
		return problemf(http.StatusServiceUnavailable, "%s", damageText(err)).withCode(api.CodeCorrupt).
			withHint("the node is fetching an intact copy from its peers: try again in a moment, or ask another node").withRetry()
	case errors.Is(err, logstore.ErrUnsure):
		return problemf(http.StatusServiceUnavailable, "%s", err).withCode(api.CodeUnsure).
			withHint("try again later under the same id, or ask another node; abad status shows the progress").withRetry()
	case errors.Is(err, mempool.ErrIDTaken):
		return problemf(http.StatusConflict, "%s", err).withCode(api.CodeIDTaken).withHint("use a new id for a new value")
	case errors.Is(err, fresh.ErrUnconfirmed):
		return problemf(http.StatusServiceUnavailable, "%s", short(err.Error())).withCode(api.CodeNotFresh).
			withHint("retry, or ask another node; without fresh, a read returns this node's log, which may be stale").withRetry()
	case errors.As(err, &known):
		return known
	case explainTopics(err) != nil:
		return explainTopics(err)
	case errors.Is(err, mempool.ErrEmpty):
		return problemf(http.StatusUnprocessableEntity, "the value is empty").withHint("a value has at least one byte")
	case errors.Is(err, mempool.ErrTooLarge):
		return problemf(http.StatusRequestEntityTooLarge, "the value is too large")
	case errors.As(err, &over):
		return overBudget(over)
	case errors.Is(err, mempool.ErrLinksFull):
		return busy(linksFull).because(s.waiting.name) // the node does not count these
	case errors.Is(err, mempool.ErrBusy):
		return busy("too many values are waiting on this node")
	case errors.Is(err, mempool.ErrExpired): // the id is too old: Enqueue says so at once, or the ticket after a block has skipped the value
		return problemf(http.StatusGone, "%s", err).withCode(api.CodeIDExpired).
			withHint("an earlier submission of it may be in the log: check with abad proof ID or GET /v1/values/ID; %s", whenNewID)
	case errors.Is(err, mempool.ErrEarly):
		return problemf(http.StatusTooEarly, "%s", err).
			withHint("other nodes have seen the value, so it can still get into the log: send it again later under the same id; " +
				"for new values omit the id, and the node generates one that does not depend on a clock")
	case errors.Is(err, node.ErrStopped), errors.Is(err, store.ErrClosed): // the store may close before the last request ends
		return stopping()
	case errors.Is(err, logstore.ErrPruned):
		if header, is := errors.AsType[*logstore.HeaderError](err); is {
			p := problemf(http.StatusGone, "%s", header).withCode(api.CodePruned).withHint("ask a node that keeps more headers")
			p.first = header.Values.Last + 1
			return p
		}
		return s.pruned(err, "the values of this block were").withHint("ask a node that keeps more blocks")
	case errors.Is(err, logstore.ErrUncertified):
		return problemf(http.StatusServiceUnavailable, "too few nodes respond to create a certificate for this block itself").withCode(api.CodeUncertified).
			withHint("it requires the shares of f+1 nodes; a later block's certificate also proves this block")
	case errors.Is(err, logstore.ErrNotFound):
		return problemf(http.StatusNotFound, "no such block")
	}
	return nil
}

// damageText names a corrupt record, and no file.
func damageText(err error) string {
	if c, is := store.CorruptionOf(err); is {
		return fmt.Sprintf("this node's copy of %s is corrupt", c)
	}
	return "the store of this node is damaged"
}

func (s *Server) halted() error {
	if s.conf.Halted == nil {
		return nil
	}
	return s.conf.Halted()
}

// unreadable returns why the log here must not be read, or nil.
func (s *Server) unreadable() error {
	if why := s.halted(); errors.Is(why, node.ErrTwoLogs) {
		return why
	}
	if s.conf.Incomplete != nil && s.conf.Incomplete() {
		return store.ErrDamaged
	}
	return nil
}

// prunedForGood reports whether an error is about values that this node is not about to fetch.
func prunedForGood(err error) bool {
	return errors.Is(err, logstore.ErrPruned) && !errors.Is(err, logstore.ErrUnsure)
}

// cannotRead explains why a reader cannot begin, and where the log of this node continues.
func (s *Server) cannotRead(err error) error {
	if !prunedForGood(err) {
		return err
	}
	p := s.pruned(err, "the values of this block were")
	return p.withHint("continue from there, ?from=%d, or ask a node that keeps more blocks", p.first)
}

// pruned begins with what was pruned, and its verb.
func (s *Server) pruned(err error, what string) *problem {
	gap, named := errors.AsType[logstore.GapError](err)
	if !named {
		gap.Last = s.source.First() - 1
	}
	p := problemf(http.StatusGone, "%s pruned on this node; the first available block is %d", what, gap.Last+1)
	if gap.First > 1 {
		p = problemf(http.StatusGone, "%s pruned before this node could copy blocks %d to %d; its log continues with block %d", what, gap.First, gap.Last, gap.Last+1)
	}
	p.first = gap.Last + 1
	return p.withCode(api.CodePruned)
}

// fail answers a request with an error. If the client seems to have gone, it does nothing.
func (s *Server) fail(w *reply, r *http.Request, err error) {
	p := s.explain(err)
	switch {
	case p != nil:
	case errors.Is(context.Cause(r.Context()), errStopping):
		p = stopping()
	case r.Context().Err() != nil:
		return
	case w.broken:
		panic(http.ErrAbortHandler)
	default:
		s.log.Error("api request failed", "request", w.id, "method", r.Method, "path", short(r.URL.Path), "err", err)
		p = problemf(http.StatusInternalServerError, "internal error").withHint("the reason is in the node's log")
	}
	if w.taken {
		p = p.inDoubt()
	}
	if p.reason != "" {
		s.refused.count(p.reason, w.client)
	}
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
