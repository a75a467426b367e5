package server

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/text"
	"abad/internal/log/topics"
	"abad/internal/node/mempool"
	"abad/topic"
)

// postEntry appends one entry, as it is in the log or as ssh-keygen signs it. One that does not count is an error.
func (s *submitService) postEntry(w *reply, r *http.Request) error {
	name, err := pathTopic(r)
	if err != nil {
		return err
	}
	receipts, err := s.appendEntries(w, r, func(body []byte) ([]*topic.Signed, uint64, error) {
		parse := topic.ParseArmored
		if topic.Is(body) {
			parse = topic.Parse
		}
		e, err := parse(body)
		if err == nil && e.Topic != name {
			err = fmt.Errorf("it is signed for the topic %q, not for %q", e.Topic, name)
		}
		if err != nil {
			return nil, 0, topics.BadEntry(0, 1, err)
		}
		return []*topic.Signed{e}, 0, nil
	})
	if err != nil {
		return err
	}
	switch receipt := receipts[0]; {
	case receipt.Outcome == api.EntryPending:
		answer(w, http.StatusAccepted, receipt)
	case receipt.Outcome.Counts():
		answer(w, http.StatusOK, receipt)
	default:
		p := problemf(http.StatusConflict, "%s", receipt.Err()).withCode(api.Code(receipt.Outcome)).withHint("this is final; a new attempt needs a new nonce")
		answer(w, p.status, api.TopicRefusal{Error: *p.document(w), TopicReceipt: receipt})
	}
	return nil
}

// postEntries appends several entries in their order.
func (s *submitService) postEntries(w *reply, r *http.Request) error {
	receipts, err := s.appendEntries(w, r, func(body []byte) (entries []*topic.Signed, after uint64, err error) {
		var request api.Append
		if bytes.Count(body, []byte{','}) > api.MaxEntries { // before each takes memory
			return nil, 0, problemf(http.StatusRequestEntityTooLarge, "a request has at most %d entries", api.MaxEntries)
		}
		if err = text.StrictJSON(body, &request); err == nil && (len(request.Entries) == 0 || len(request.Entries) > api.MaxEntries) {
			err = fmt.Errorf("it has %d entries, not 1 to %d", len(request.Entries), api.MaxEntries)
		}
		if err != nil {
			return nil, 0, problemf(http.StatusBadRequest, "the JSON body: %s", short(err.Error())).withHint(`send {"entries": ["BASE64", ...]}`)
		}
		for i, data := range request.Entries {
			e, err := topic.Parse(data)
			if err != nil {
				return nil, 0, topics.BadEntry(i, len(request.Entries), err)
			}
			entries = append(entries, e)
		}
		return entries, request.After, nil
	})
	if err == nil {
		answer(w, http.StatusOK, api.Appended{Receipts: receipts})
	}
	return err
}

// appendEntries reads the entries of a request, and waits for their receipts. When the time is up, some are pending.
func (s *submitService) appendEntries(w *reply, r *http.Request, parse func([]byte) (_ []*topic.Signed, after uint64, _ error)) ([]api.TopicReceipt, error) {
	t, maxValue := s.node.Topics(), s.node.Limits().MaxValue
	if _, err := query(r, "timeout"); err != nil {
		return nil, err
	}
	wait, err := queryPatience(r)
	if err = errors.Join(err, t.Enabled()); err != nil {
		return nil, err
	}
	longest := int64(2*max(maxValue, api.MaxOrdered) + jsonAround)
	body, err := s.bodies.readBody(w, r, longest, func() error { return problemf(http.StatusRequestEntityTooLarge, "the body is over %d bytes", longest) })
	defer body.cost.release()
	if err != nil {
		return nil, err
	}
	if !body.cost.claim(r.Context(), 2*int64(len(body.payload))) {
		return nil, s.bodies.full(manyBytes)
	}
	entries, after, err := parse(body.payload)
	if err != nil {
		return nil, err
	}
	for _, e := range entries {
		if len(e.Encode()) > maxValue {
			return nil, problemf(http.StatusRequestEntityTooLarge, "an entry has %d bytes with its header and signature, and the limit is %d", len(e.Encode()), maxValue).withHint(largeHint)
		}
	}
	reserved := s.waiting.reserve(w)
	if !reserved.acquire(1) {
		return nil, s.waiting.full(manyWait)
	}
	defer reserved.release()
	ctx, cancel := context.WithTimeout(r.Context(), wait)
	defer cancel()
	enqueue := func(vs []batch.Value) (topics.Ticket, error) {
		ticket, err := s.whenLinksHaveRoom(ctx, w, body.cost, func() (Ticket, error) { return s.enqueueFairly(sender{w.client, byEntry}, time.Now(), vs) })
		w.taken = w.taken || err == nil
		return ticket, err
	}
	receipts, err := t.Append(ctx, entries, after, topics.Log{NewID: s.node.NewID, Enqueue: enqueue})
	switch {
	case errors.Is(err, context.DeadlineExceeded) && r.Context().Err() == nil && !errors.Is(err, mempool.ErrLinksFull):
		return receipts, nil
	case errors.Is(err, mempool.ErrExpired), errors.Is(err, mempool.ErrEarly): // the ids are this node's
		return nil, fmt.Errorf("%w: %v", topics.ErrUnavailable, err)
	}
	return receipts, err
}
