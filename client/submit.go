package client

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"abad/api"
	"abad/batch"
	"abad/seal"
)

const (
	// The server holds a submission until the value is in a block. If that takes too
	// long, the client submits again. defaultWait applies if ctx has no deadline, and
	// maxWait is the server's limit.
	defaultWait = 30 * time.Second
	maxWait     = 5 * time.Minute
	// turnWait applies if there are other nodes. It is longer than a block takes under
	// load, and short enough to leave a node that hangs.
	turnWait = 5 * time.Second
	// grace is how much longer than requested the answer may take.
	grace = 10 * time.Second
	// slowLink is how many bytes of a value get through in a second, at least.
	slowLink = 64 << 10
	// quickPending is the shortest time between two requests that are answered with
	// "pending".
	quickPending = time.Second
	maxReceipt   = 4 << 10
)

// errPending means that the value is not in a block yet.
var errPending = errors.New("the value is not in a block yet")

// Submit appends a value to the log under a new id, and waits until it is committed. It retries under that id until ctx
// ends, but does not wait more than 30 seconds for a quota. If the error is an [*Unsettled], the value may still enter
// the log. After any other error it will not.
//
// Do not modify payload before Submit returns. A payload from [Client.Seal] is submitted under the id that it contains.
func (c *Client) Submit(ctx context.Context, payload []byte) (Receipt, error) {
	a := c.SubmitAll(ctx, [][]byte{payload})[0]
	return a.Receipt, a.Err
}

// SubmitAll is like [Client.Submit] for several payloads, which keep their order. It returns an answer for each. The
// size limit of [Client.SubmitOrdered] applies.
func (c *Client) SubmitAll(ctx context.Context, payloads [][]byte) []Answer {
	var born *birth
	values := make([]batch.Value, len(payloads))
	for i, payload := range payloads {
		id, sealed := seal.ID(payload)
		if !sealed && born == nil {
			b, err := c.awaitBirth(ctx)
			if err != nil {
				return slices.Repeat([]Answer{{Err: err, Came: time.Now()}}, len(payloads))
			}
			born = &b
		}
		if !sealed {
			id = born.id(c.now())
		}
		values[i] = batch.Value{ID: id, Payload: payload}
	}
	answers, _ := c.deliver(ctx, values, true)
	return answers
}

// SubmitID is like [Client.Submit], but takes an id from [Client.NewID]. Calling it again with the same id and payload
// is safe. Use each id for only one value.
//
// The error can be an [*Error] with one of these statuses. If it is wrapped in an [*Unsettled], the value may be in the
// log nevertheless.
//
//	409  the id belongs to another value
//	410  the id has expired, and the log does not have the value
//	425  the time or height in the id is too far ahead; always wrapped in an *Unsettled
func (c *Client) SubmitID(ctx context.Context, id batch.ValueID, payload []byte) (Receipt, error) {
	answers, _ := c.deliver(ctx, []batch.Value{{ID: id, Payload: payload}}, false)
	return answers[0].Receipt, answers[0].Err
}

// SubmitOrdered puts values into the log in this order, and waits until all are there.
// Values of other clients may come between them, and a faulty node can get copies of later ones in first. It retries like [Client.SubmitID].
//
// There is an answer for each value. If one is refused, the others still get into the
// log. An error concerns all values.
//
// A single value can have any size. Several values can take [api.MaxOrdered] bytes
// together, where each takes [api.ValueHead] bytes more than its payload. To keep the
// order between two calls, wait for the first to return.
func (c *Client) SubmitOrdered(ctx context.Context, values []batch.Value) (answers []Answer, err error) {
	if answers, err = c.deliver(ctx, values, false); err != nil && len(values) > 1 {
		return nil, err
	}
	return answers, nil
}

// waitPerNode returns how long to wait for one node.
func (c *Client) waitPerNode(ctx context.Context) time.Duration {
	if c.choices() > 1 {
		return patience(ctx, turnWait)
	} else if deadline, ok := ctx.Deadline(); ok {
		return min(max(time.Until(deadline), time.Millisecond), maxWait)
	}
	return defaultWait
}

// submitAt sends values in their order to the client's only node, without a retry. The error concerns those after the
// last answer. With insist the node takes them even if it knows their ids from other values.
func (c *Client) submitAt(ctx context.Context, values []batch.Value, wait time.Duration, insist bool) (answers []Answer, err error) {
	if len(values) > 1 {
		if answers, err = c.submitOrdered(ctx, values, wait, insist); !olderNode(err) {
			return answers, err
		}
	}
	for _, v := range values[len(answers):] { // nodes of release fb49bce keep no order
		receipt, err := c.submit(ctx, v, wait, insist)
		if status := statusOf(err); err != nil && (status == 0 || status >= 500 || passing(err)) {
			return answers, err // no value can overtake one that may still get into the log
		}
		answers = append(answers, Answer{ID: v.ID, Receipt: receipt, Err: err, Came: time.Now()})
	}
	return answers, nil
}

// submit sends one request.
func (c *Client) submit(ctx context.Context, v batch.Value, wait time.Duration, insist bool) (Receipt, error) {
	more := grace
	if c.choices() > 1 {
		more = min(grace, wait+time.Duration(len(v.Payload))*time.Second/slowLink)
	}
	attempt, cancel := context.WithTimeout(ctx, wait+more)
	defer cancel()
	url := c.nodes.own() + "/v1/values?timeout=" + wait.Round(time.Millisecond).String()
	req, err := http.NewRequestWithContext(attempt, http.MethodPost, url, bytes.NewReader(v.Payload))
	if err != nil {
		return Receipt{}, err
	}
	// With an Idempotency-Key, package http would repeat the request unseen. If that failed to connect, or was refused,
	// the value would count as never taken.
	req.GetBody = nil
	req.Header.Set("Content-Type", "application/octet-stream")
	req.Header.Set(api.IDHeader, v.ID.String())
	if insist {
		req.Header.Set(api.OwnIDHeader, "true")
	}
	via, release := c.forSubmission()
	defer release()
	resp, body, err := c.do(ctx, via, req, bounds{maxReceipt, maxReceipt})
	switch {
	case err != nil:
		return Receipt{}, err
	case resp.StatusCode == http.StatusAccepted:
		return Receipt{}, errPending
	}
	var receipt Receipt
	if err := json.Unmarshal(body, &receipt); err != nil || receipt.ID != v.ID || receipt.Block == 0 {
		return Receipt{}, c.protocol("the receipt for value %s is %.200q", v.ID, body)
	}
	if receipt.Sealed == api.SealedExpired {
		c.whole().sealing.doubt()
	}
	return receipt, nil
}

// submitOrdered sends one request.
func (c *Client) submitOrdered(ctx context.Context, values []batch.Value, wait time.Duration, insist bool) ([]Answer, error) {
	var body []byte
	for _, v := range values {
		body = api.AppendValue(body, v.ID, v.Payload)
	}
	attempt, cancel := context.WithTimeout(ctx, wait)
	defer cancel()
	req, err := http.NewRequestWithContext(attempt, http.MethodPost, c.nodes.own()+"/v1/values/stream?ordered=true", bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", api.StreamType)
	req.Header.Set(api.CodesHeader, "true")
	if insist {
		req.Header.Set(api.OwnIDHeader, "true")
	}
	via, release := c.forSubmission()
	defer release()
	resp, err := c.roundTrip(ctx, via, req, api.StreamType)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	in := &arriving{r: resp.Body}
	buffered := bufio.NewReader(in)
	answers := make([]Answer, 0, len(values))
	for len(answers) < len(values) {
		a, err := api.ReadAnswer(buffered)
		switch {
		case err != nil && ctx.Err() == nil && attempt.Err() != nil:
			return answers, errPending
		case err != nil:
			return answers, c.connectionError(ctx, fmt.Errorf("the response stream was interrupted: %w", err))
		case a.Kind == api.Ended:
			return answers, c.streamEnd(a, resp)
		case a.Kind != api.Alive:
			answers = append(answers, c.answerTo(values[len(answers)].ID, a, in.came))
		}
	}
	return answers, nil
}
