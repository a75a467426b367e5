package server

import (
	"context"
	"errors"
	"math"
	"net/http"
	"net/url"
	"time"

	"abad/api"
	"abad/batch"
)

// How long a submission waits for its block by default, and at most. Proxies and firewalls would
// cut off longer requests.
const (
	defaultWait = 30 * time.Second
	maxWait     = 5 * time.Minute
)

// parsePatience returns how long a submission waits for its block; 0: not at all.
func parsePatience(q url.Values) (time.Duration, error) {
	switch q.Get("wait") {
	case "", "true":
	case "false":
		if q.Has("timeout") {
			return 0, problemf(http.StatusBadRequest, "wait=false and timeout=%s contradict each other", short(q.Get("timeout")))
		}
		return 0, nil
	default:
		return 0, problemf(http.StatusBadRequest, "wait=%s: is neither true nor false", short(q.Get("wait")))
	}
	if !q.Has("timeout") {
		return defaultWait, nil
	}
	d, err := time.ParseDuration(q.Get("timeout"))
	if err != nil || d <= 0 || d > maxWait {
		return 0, problemf(http.StatusBadRequest, "timeout=%s: is not a duration over 0 and up to %s", short(q.Get("timeout")), maxWait).
			withHint("write it like 30s, 500ms or 2m")
	}
	return d, nil
}

func (s *Server) postValue(w *reply, r *http.Request) error {
	q, err := query(r, "wait", "timeout")
	if err != nil {
		return err
	}
	wait, err := parsePatience(q)
	if err != nil {
		return err
	}
	reserved := s.waiting.reserve(w)
	defer reserved.release()
	ticket, id, err := s.enqueue(w, r, reserved)
	if err != nil {
		return err
	}
	if wait == 0 {
		return answerPending(w, r, ticket, id)
	}
	return answerReceipt(w, r, ticket, id, wait)
}

const manyWait = "too many submissions are waiting on this node"

// enqueue reads the value, reserves room for a waiting submission and gives the value to the node.
// Then the body is no longer needed, so a waiting submission holds no payload. While its body
// arrives, a submission does not count as waiting.
func (s *Server) enqueue(w *reply, r *http.Request, reserved *reservation) (Ticket, batch.ValueID, error) {
	name, err := headerID(r)
	if err != nil {
		return nil, batch.ValueID{}, err
	}
	body, err := s.readValue(w, r)
	defer body.cost.release()
	if err != nil {
		return nil, batch.ValueID{}, err
	}
	switch {
	case name == nil && body.id == nil:
		id := s.conf.Node.NewID()
		name = &id
	case name == nil:
		name = body.id
	case body.id != nil && *name != *body.id:
		return nil, batch.ValueID{}, problemf(http.StatusBadRequest, "the header %s and the body's %q differ", api.IDHeader, "id")
	}
	w.Header().Set(api.IDHeader, name.String())
	if !reserved.acquire(1) {
		return nil, *name, s.waiting.full(manyWait)
	}
	ticket, err := s.submit(time.Now(), batch.Value{ID: *name, Payload: body.payload})
	return ticket, *name, err
}

func headerID(r *http.Request) (*batch.ValueID, error) {
	given := r.Header.Values(api.IDHeader)
	if len(given) == 0 {
		return nil, nil
	}
	if len(given) > 1 {
		return nil, problemf(http.StatusBadRequest, "the header %s is there %d times", api.IDHeader, len(given))
	}
	return parseID("the header "+api.IDHeader, given[0])
}

func parseID(where, text string) (*batch.ValueID, error) {
	id, err := batch.ParseID(text)
	if err != nil {
		return nil, problemf(http.StatusBadRequest, "%s: %s", where, err).
			withHint("a UUID of version 7 is best; leave it away to get one")
	}
	return &id, nil
}

// answerPending answers once the value is on the node's disk.
func answerPending(w *reply, r *http.Request, ticket Ticket, id batch.ValueID) error {
	ctx, cancel := context.WithTimeoutCause(r.Context(), statusTimeout, errNotKept)
	defer cancel()
	if err := ticket.Stored(ctx); err != nil {
		return err
	}
	answer(w, http.StatusAccepted, api.Pending{ID: id, Pending: true})
	return nil
}

var errNotKept = problemf(http.StatusServiceUnavailable, "the value is not on this node's disk after %s", statusTimeout).
	withHint("submit it again under the same id, here or at another node")

// answerReceipt answers when the value is in a block, or with 202 when the time is up.
func answerReceipt(w *reply, r *http.Request, ticket Ticket, id batch.ValueID, wait time.Duration) error {
	ctx, cancel := context.WithTimeout(r.Context(), wait)
	defer cancel()
	receipt, err := ticket.Wait(ctx, 0)
	if err != nil {
		if r.Context().Err() == nil && errors.Is(err, context.DeadlineExceeded) {
			return answerPending(w, r, ticket, id)
		}
		return err
	}
	ms := float64(receipt.Took.Microseconds()) / 1000
	answer(w, http.StatusOK, api.Receipt{Block: receipt.Block, Index: receipt.Index, ID: id, MS: math.Round(ms*1000) / 1000, Ahead: receipt.Ahead})
	return nil
}
