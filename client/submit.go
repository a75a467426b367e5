package client

import (
	"bufio"
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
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
	// quickPending is the shortest time between two requests that are answered with
	// "pending".
	quickPending = time.Second
	maxReceipt   = 4 << 10
)

// errPending means that the value is not in a block yet.
var errPending = errors.New("not in a block yet")

// Submit puts a value into the log and waits until it is there. It retries until ctx
// ends. See the package comment for the meaning of the errors. payload must not change
// before Submit returns. A sealed payload goes under the id that it names.
func (c *Client) Submit(ctx context.Context, payload []byte) (Receipt, error) {
	if id, ok := seal.ID(payload); ok {
		return c.SubmitID(ctx, id, payload)
	}
	id := c.NewID()
	receipt, node, err := c.trySubmit(ctx, id, payload)
	var unsettled *Unsettled
	if expired(err) && !errors.As(err, &unsettled) {
		c.clock.correct() // the value was refused, so it is safe to use a new id
		id = c.NewID()
		receipt, node, err = c.trySubmit(ctx, id, payload)
	}
	if expired(err) && errors.As(err, &unsettled) {
		return c.lookUp(ctx, node, id, payload, err)
	}
	return receipt, err
}

// SubmitID is like Submit, with an id from [Client.NewID] that must belong to this
// value only. If the node knows the id from another value, the error is an [*Error]
// with status 409. Status 410 means that the id is too old for the log to take the value,
// and that the log does not have it. If the node cannot tell, it is in an [*Unsettled].
func (c *Client) SubmitID(ctx context.Context, id batch.ValueID, payload []byte) (Receipt, error) {
	receipt, node, err := c.trySubmit(ctx, id, payload)
	if expired(err) {
		receipt, err = c.lookUp(ctx, node, id, payload, err)
	}
	if receipt.Sealed == api.SealedExpired {
		c.sealing.doubt()
	}
	return receipt, err
}

// trySubmit also returns the URL of the last node that it has asked.
func (c *Client) trySubmit(ctx context.Context, id batch.ValueID, payload []byte) (receipt Receipt, node string, err error) {
	err = c.untilAnswered(ctx, id, func(url string, _ bool) (err error) {
		node = url
		receipt, err = c.submit(ctx, url, id, payload)
		return err
	})
	return receipt, node, err
}

// expired reports whether a node has refused a value because its id is too old.
func expired(err error) bool { return hasStatus(err, http.StatusGone) }

// lookUp finds out whether the log has a value whose id has expired: an earlier submission
// may have put it there. It asks the node that has refused the value, because another one may
// not have the value's block yet.
func (c *Client) lookUp(ctx context.Context, node string, id batch.ValueID, payload []byte, err error) (Receipt, error) {
	var v api.Value
	asked := c.getFrom(ctx, node, "/v1/values/"+id.String(), bounds{maxReceipt, maxReceipt}, &v)
	var refused *Error
	switch {
	case asked == nil && v.State == api.Decided:
		page, failed := c.Page(ctx, Position{Block: v.Block, Index: v.Index}, 1)
		if failed == nil && len(page.Values) == 1 && bytes.Equal(page.Values[0].Value, payload) { // ids can be used twice
			return Receipt{Block: v.Block, Index: v.Index, ID: id, Sealed: promised(page.Values[0].Sealed)}, nil
		}
	case errors.As(asked, &refused) && refused.Status == http.StatusNotFound:
		errors.As(err, &refused)
		return Receipt{}, refused // without Unsettled
	}
	return Receipt{}, &Unsettled{ID: id, Err: err}
}

// promised returns what the receipt of an entry has said.
func promised(s api.Sealed) api.Sealed {
	switch s {
	case api.SealedPending, api.SealedLost, api.SealedGarbled:
		return api.SealedOpen
	}
	return s
}

// untilAnswered calls ask with one node after the other until one has an answer, or ctx ends.
// id is that of the first value in the request. again says that an earlier request may
// have reached a node.
func (c *Client) untilAnswered(ctx context.Context, id batch.ValueID, ask func(url string, again bool) error) error {
	r := newRetry(c.attempts * len(c.nodes.urls))
	var t tour
	sent := false // whether a request may have reached a node
	for {
		began := time.Now()
		url := c.nodes.current()
		err := ask(url, sent)
		if err == nil {
			return nil
		}
		before := sent
		sent = sent || !neverSent(err)
		var pause time.Duration
		again := true
		if errors.Is(err, errPending) {
			r.reset()
			pause = max(0, quickPending-time.Since(began))
		} else {
			pause, again = r.again(err)
		}
		if again && c.nodes.switchFrom(url, err) && !t.next(&c.nodes) {
			pause = 0
		}
		if again {
			ended := sleepJittered(ctx, pause)
			if ended == nil {
				continue
			}
			err = fmt.Errorf("%w, and last: %w", ended, err)
		}
		if sent && (neverSent(err) || !refusedForGood(err, before)) {
			err = &Unsettled{ID: id, Err: err}
		}
		return err
	}
}

// refusedForGood reports whether the value will not be in the log, because the server
// refused the request itself. If the value is too old, or the node is in another cluster, this
// holds only if no earlier request can have put it into the log.
func refusedForGood(err error, before bool) bool {
	var refused *Error
	return errors.As(err, &refused) && refused.Status < 500 && !refused.Passing() &&
		(refused.Status != http.StatusGone && refused.Status != http.StatusPreconditionFailed || !before)
}

// waitPerNode returns how long to wait for one node.
func (c *Client) waitPerNode(ctx context.Context) time.Duration {
	if len(c.nodes.urls) > 1 {
		return turnWait
	} else if deadline, ok := ctx.Deadline(); ok {
		return min(max(time.Until(deadline), time.Millisecond), maxWait)
	}
	return defaultWait
}

// submit sends one request.
func (c *Client) submit(ctx context.Context, url string, id batch.ValueID, payload []byte) (Receipt, error) {
	wait := c.waitPerNode(ctx)
	attempt, cancel := context.WithTimeout(ctx, wait+grace)
	defer cancel()
	url += "/v1/values?timeout=" + wait.Round(time.Millisecond).String()
	req, err := http.NewRequestWithContext(attempt, http.MethodPost, url, bytes.NewReader(payload))
	if err != nil {
		return Receipt{}, err
	}
	req.Header.Set("Content-Type", "application/octet-stream")
	req.Header.Set(api.IDHeader, id.String())
	resp, body, err := c.do(ctx, c.submits, req, bounds{maxReceipt, maxReceipt})
	switch {
	case err != nil:
		return Receipt{}, err
	case resp.StatusCode == http.StatusAccepted:
		return Receipt{}, errPending
	}
	var receipt Receipt
	if err := json.Unmarshal(body, &receipt); err != nil || receipt.ID != id || receipt.Block == 0 {
		return Receipt{}, c.protocol("the receipt for value %s is %.200q", id, body)
	}
	return receipt, nil
}

// SubmitOrdered puts values into the log in this order, and waits until all are there.
// Values of other clients may come between them. It retries like [Client.SubmitID].
//
// There is an answer for each value. If one is refused, the others still get into the
// log. An error concerns all values.
//
// A single value can have any size. Several values can take [api.MaxOrdered] bytes
// together, where each takes [api.ValueHead] bytes more than its payload. To keep the
// order between two calls, wait for the first to return.
func (c *Client) SubmitOrdered(ctx context.Context, values []batch.Value) (answers []Answer, err error) {
	if len(values) == 1 {
		receipt, err := c.SubmitID(ctx, values[0].ID, values[0].Payload)
		return []Answer{{ID: values[0].ID, Receipt: receipt, Err: err, Came: time.Now()}}, nil
	}
	var body []byte
	for _, v := range values {
		body = api.AppendValue(body, v.ID, v.Payload)
	}
	err = c.untilAnswered(ctx, values[0].ID, func(url string, again bool) (err error) {
		answers, err = c.submitOrdered(ctx, url, values, body)
		for i, a := range answers {
			// An earlier request may have put the value into the log.
			if a.Err != nil && again && !refusedForGood(a.Err, again) {
				answers[i].Err = &Unsettled{ID: a.ID, Err: a.Err}
			}
		}
		return err
	})
	if olderNode(err) {
		return c.oneByOne(ctx, values), nil
	}
	if err != nil {
		return nil, err
	}
	return answers, nil
}

// oneByOne is SubmitOrdered for nodes of release fb49bce, which keep no order.
func (c *Client) oneByOne(ctx context.Context, values []batch.Value) []Answer {
	answers := make([]Answer, len(values))
	var broken error // no value can overtake one that may still get into the log
	for i, v := range values {
		receipt, err := Receipt{}, broken
		if broken == nil {
			receipt, err = c.SubmitID(ctx, v.ID, v.Payload)
		}
		var refused *Error
		var unsettled *Unsettled
		if errors.As(err, &unsettled) || err != nil && !errors.As(err, &refused) {
			broken = err
		}
		answers[i] = Answer{ID: v.ID, Receipt: receipt, Err: err, Came: time.Now()}
	}
	return answers
}

// submitOrdered sends one request.
func (c *Client) submitOrdered(ctx context.Context, url string, values []batch.Value, body []byte) ([]Answer, error) {
	attempt, cancel := context.WithTimeout(ctx, c.waitPerNode(ctx))
	defer cancel()
	req, err := http.NewRequestWithContext(attempt, http.MethodPost, url+"/v1/values/stream?ordered=true", bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", api.StreamType)
	req.Header.Set(api.CodesHeader, "true")
	resp, err := c.roundTrip(ctx, c.submits, req, api.StreamType)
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
			return nil, errPending
		case err != nil:
			return nil, c.connectionError(ctx, fmt.Errorf("the answers broke off: %w", err))
		case a.Kind == api.Ended:
			return nil, streamRefusal(a)
		case a.Kind != api.Alive:
			answers = append(answers, answerTo(values[len(answers)].ID, a, in.came))
		}
	}
	return answers, nil
}

// clock is the clock for the ids of values, which contain the time. The log refuses a
// new value as too old if this machine's clock is far behind. Then the client uses the
// clock of the node.
type clock struct {
	heard  atomic.Int64 // how far the node that answered last is ahead, in nanoseconds
	behind atomic.Int64 // the correction in use, in nanoseconds
}

// answered compares the clocks, by the date in the header of an answer.
func (c *clock) answered(head http.Header) {
	if date, err := http.ParseTime(head.Get("Date")); err == nil {
		c.heard.Store(int64(time.Until(date)))
	}
}

func (c *clock) correct() { c.behind.Store(c.heard.Load()) }

// NewID returns an id for a value. It contains the time of this machine.
func NewID() batch.ValueID { return newID(time.Now()) }

// NewID returns an id for a value. It contains the time of this machine, or the
// corrected time.
func (c *Client) NewID() batch.ValueID {
	return newID(time.Now().Add(time.Duration(c.clock.behind.Load())))
}

func newID(now time.Time) batch.ValueID {
	var random [16]byte
	rand.Read(random[:]) // never fails
	return batch.NewID(uint64(now.UnixMilli()), random)
}
