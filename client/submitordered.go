package client

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"abad/api"
	"abad/batch"
)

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
			return nil, &Error{Status: int(a.Status), Message: short(a.Reason)}
		case a.Kind != api.Alive:
			answers = append(answers, answerTo(values[len(answers)].ID, a, in.came))
		}
	}
	return answers, nil
}
