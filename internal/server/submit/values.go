package submit

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/internal/node/mempool"
	"abad/internal/server/form"
	"abad/seal"
	"abad/topic"
)

// queryPatience returns how long a submission waits for its block; 0: not at all.
func queryPatience(r *http.Request) (time.Duration, error) {
	if r.URL.RawQuery == "" {
		return httpio.DefaultWait, nil
	}
	q, err := httpio.Query(r, "wait", "timeout")
	if err != nil {
		return 0, err
	}
	switch strings.ToLower(q.Get("wait")) {
	case "", "true":
	case "false":
		if q.Has("timeout") {
			return 0, httpio.Problemf(http.StatusBadRequest, "wait=false and timeout=%s contradict each other", httpio.Short(q.Get("timeout")))
		}
		return 0, nil
	default:
		return 0, httpio.Problemf(http.StatusBadRequest, "wait=%s: is neither true nor false", httpio.Short(q.Get("wait")))
	}
	if !q.Has("timeout") {
		return httpio.DefaultWait, nil
	}
	d, err := time.ParseDuration(q.Get("timeout"))
	if err != nil || d <= 0 || d > httpio.MaxWait {
		return 0, httpio.Problemf(http.StatusBadRequest, "timeout=%s: is not a positive duration up to %s", httpio.Short(q.Get("timeout")), httpio.MaxWait).
			WithHint("write it like 30s, 500ms or 2m")
	}
	return d, nil
}

func (s *Service) PostValue(w *httpio.Reply, r *http.Request) error {
	wait, err := queryPatience(r)
	if err != nil {
		return err
	}
	reserved := s.waiting.Reserve(w)
	defer reserved.Release()
	sent, err := s.enqueue(w, r, reserved, cmp.Or(wait, httpio.StatusTimeout))
	if err != nil {
		return err
	}
	w.Taken = true
	if wait == 0 || sent.sealed != nil {
		r = w.Watch(r, httpio.LeaseCheck)
	}
	if wait == 0 {
		return answerPending(w, r, sent.ticket, sent.id)
	}
	return s.answerReceipt(w, r, sent, wait-sent.held)
}

// enqueued is a value that the node has, without its payload.
type enqueued struct {
	ticket Ticket
	id     batch.ValueID
	sealed *claim        // nil: it is not
	held   time.Duration // for how long it has waited for room on the links
}

// enqueue reads the value, reserves room for a waiting submission and gives the value to the node.
// Then the body is no longer needed, so a waiting submission holds no payload. While its body
// arrives, a submission does not count as waiting. patience is how long it waits for room on the links.
func (s *Service) enqueue(w *httpio.Reply, r *http.Request, reserved *httpio.Reservation, patience time.Duration) (sent enqueued, err error) {
	name, err := headerID(r)
	if err != nil {
		return sent, err
	}
	own, err := ownIDs(r)
	if err != nil {
		return sent, err
	}
	body, err := form.ReadValue(w, r, s.bodies, s.node.Limits().MaxValue)
	defer body.Cost.Release()
	if err != nil {
		return sent, err
	}
	own = own || name == nil && body.ID == nil
	switch {
	case name == nil && body.ID == nil:
		id, sealed := seal.ID(body.Payload) // it counts under no other
		if !sealed {
			id = s.node.NewID()
		}
		name = &id
	case name == nil:
		name = body.ID
	case body.ID != nil && *name != *body.ID:
		return sent, httpio.Problemf(http.StatusBadRequest, "the header %s and the body's %q differ", api.IDHeader, "id")
	}
	w.SetHeader(api.IDHeader, name.String())
	if !reserved.Acquire(1) {
		return sent, s.waiting.Full(httpio.ManyWait)
	}
	came, v := time.Now(), batch.Value{ID: *name, Payload: body.Payload}
	if seal.Is(v.Payload) { // it may have to wait for its turn
		r = w.Watch(r, httpio.LeaseCheck)
	}
	if _, err := s.sealers.await(r.Context(), w.Client, v); err != nil {
		return sent, err
	}
	submit := func() (Ticket, error) { return s.submit(r.Context(), sender{w.Client, byValue}, came, own, v) }
	ticket, err := submit()
	if errors.Is(err, mempool.ErrLinksFull) {
		began := time.Now()
		patient, cancel := context.WithTimeout(r.Context(), patience)
		defer cancel()
		ticket, err = s.whenLinksHaveRoom(patient, w, body.Cost, submit)
		sent.held = time.Since(began)
	}
	return enqueued{ticket, v.ID, claimOf(v), sent.held}, err
}

func headerID(r *http.Request) (*batch.ValueID, error) {
	given := r.Header[api.IDHeader]
	if len(given) == 0 {
		return nil, nil
	}
	if len(given) > 1 {
		return nil, httpio.Problemf(http.StatusBadRequest, "the header %s is given %d times", api.IDHeader, len(given))
	}
	return form.ParseID("the header "+api.IDHeader, given[0])
}

// answerPending answers once the value is on the node's disk.
func answerPending(w *httpio.Reply, r *http.Request, ticket Ticket, id batch.ValueID) error {
	ctx, cancel := context.WithTimeoutCause(r.Context(), httpio.StatusTimeout, errNotKept)
	defer cancel()
	if err := ticket.StoredAt(ctx, 0); err != nil {
		return err
	}
	httpio.Answer(w, http.StatusAccepted, api.Pending{ID: id, Pending: true})
	return nil
}

var errNotKept = httpio.Problemf(http.StatusServiceUnavailable, "after %s the value is not on this node's disk, its id is old or still ahead of this node, too many values wait before it, or this node is leaving the cluster", httpio.StatusTimeout).
	WithHint("submit it again under the same id, here or at another node")

// answerReceipt answers when the value is in a block, or with 202 when the time is up.
func (s *Service) answerReceipt(w *httpio.Reply, r *http.Request, sent enqueued, wait time.Duration) error {
	receipt, late, err := awaitReceipt(r.Context(), sent.ticket, min(wait, httpio.LeaseCheck))
	if late {
		r = w.Watch(r, 0)
		if receipt, late, err = awaitReceipt(r.Context(), sent.ticket, wait-httpio.LeaseCheck); late {
			return answerPending(w, r, sent.ticket, sent.id)
		}
	}
	if err != nil {
		return err
	}
	httpio.AnswerWith(w, http.StatusOK, appendReceipt(make([]byte, 0, receiptSize), sent.id, receipt, s.sealedState(receipt, sent.sealed)))
	return nil
}

// awaitReceipt waits for the receipt of the first value. late says that the time is up.
func awaitReceipt(ctx context.Context, ticket Ticket, wait time.Duration) (_ mempool.Receipt, late bool, _ error) {
	patient, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	receipt, err := ticket.Wait(patient, 0)
	return receipt, errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil, err
}

// sealedState returns what a receipt says of a value with this claim, which is nil for a plain one.
func (s *Service) sealedState(receipt mempool.Receipt, c *claim) api.Sealed {
	if c == nil {
		return ""
	}
	return s.node.Sealed(receipt.Block, c.key, c.flaw)
}

// receiptSize is enough for nearly all receipts.
const receiptSize = 128

// appendReceipt appends an [api.Receipt] as encoding/json does, without its reflection.
func appendReceipt(buf []byte, id batch.ValueID, r mempool.Receipt, sealed api.Sealed) []byte {
	return append(appendReceiptMembers(append(buf, '{'), id, r, sealed), '}')
}

func appendReceiptMembers(buf []byte, id batch.ValueID, r mempool.Receipt, sealed api.Sealed) []byte {
	buf = strconv.AppendUint(append(buf, `"block":`...), r.Block, 10)
	buf = strconv.AppendUint(append(buf, `,"index":`...), r.Index, 10)
	buf = hex.AppendEncode(append(buf, `,"id":"`...), id[:])
	buf = strconv.AppendFloat(append(buf, `","ms":`...), float64(r.Took.Microseconds())/1000, 'f', -1, 64)
	if r.Ahead {
		buf = append(buf, `,"ahead":true`...)
	}
	if sealed != "" {
		buf = append(append(append(buf, `,"sealed":"`...), sealed...), '"')
	}
	return buf
}

// submit submits values to the node: the first one, and as many of the others as go with it. One that the log has gets
// its first receipt. For the log, the same id with another payload is another value. A client that sends this has
// probably made a mistake, so it gets an error here.
//
// Only nodes put records into the log. All nodes check the signature of each record, and a client
// could keep them busy with forged ones for hours.
func (s *Service) submit(ctx context.Context, from sender, came time.Time, ownIDs bool, vs ...batch.Value) (Ticket, error) {
	isEntry := func(v batch.Value) bool { return topic.Is(v.Payload) && s.node.Topics().Enabled() == nil }
	switch record := slices.IndexFunc(vs, func(v batch.Value) bool { return form.RecordType(v.Payload) != "" || isEntry(v) }); {
	case record == 0 && isEntry(vs[0]):
		return nil, httpio.Problemf(http.StatusUnprocessableEntity, "the value is an entry of a topic").WithCode(api.CodeBadEntry).WithHint("POST it to /v1/topics/NAME")
	case record == 0:
		return nil, httpio.Problemf(http.StatusBadRequest, "the value is a record that only nodes write").
			WithHint("to propose a value for the node, POST it to /v1/agreements/NAME")
	case record > 0:
		vs = vs[:record]
	}
	if !ownIDs {
		vs = vs[:s.recent.countUnambiguous(vs)]
	}
	alike, known, err := s.node.Recall(logstore.ForClient(ctx, from.client), ownIDs, vs...)
	if errors.Is(err, mempool.ErrIDTaken) && s.recent.has(vs[0]) { // the other value came later, and this one may still get in
		alike, err = 1, nil
	}
	if alike == 0 {
		return known, err
	}
	if !ownIDs {
		s.claiming.Lock()
		defer s.claiming.Unlock()
		alike = s.recent.countUnchanged(vs[:alike])
	}
	if alike == 0 {
		return nil, mempool.ErrIDTaken
	}
	ticket, err := s.enqueueFairly(from, came, vs[:alike])
	if err == nil {
		s.recent.add(ticket, vs[:ticket.Len()])
	}
	return ticket, err
}

// ownIDs reports whether the client has made the ids for these values. Then another payload under one of them is
// somebody else's, who must not be able to use the id up.
func ownIDs(r *http.Request) (bool, error) { return httpio.HeaderTruth(r, api.OwnIDHeader) }
