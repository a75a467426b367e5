package client

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	"abad/api"
	"abad/batch"
	"abad/topic"
)

// A faulty node can log any write that it has seen, whatever it and the others answer. So a client with several nodes
// keeps a write from each node that is known to refuse it, and the usual mistakes have a certain outcome. A node speaks
// only for itself here, so it cannot keep a write from the others.

// recheckToken makes sure that the reports are recent enough to show that the token has ended. A busy client does not wait.
func (c *Client) recheckToken(ctx context.Context) {
	if len(c.each) > 1 && c.token != "" {
		c.birth(ctx)
	}
}

// screen returns why a node would refuse any write, or else its standing. That is zero if it is unknown.
func (c *Client) screen(ctx context.Context, node *Client) (standing, error) {
	last := c.reports.of(node.index)
	if last.err == nil {
		last = node.lastReport()
	}
	if last.err != nil {
		last.maxValue = c.commonLimit()
	}
	status := statusOf(last.err)
	refused := status > 0 && status < http.StatusInternalServerError
	switch {
	case status == http.StatusUnauthorized:
		return standing{}, last.err
	case last.follower:
		return standing{}, readOnly()
	case !refused && (c.token == "" || c.maySubmit.Load()):
		return last.standing, nil
	}
	// The status does not show the token's role, and a proxy may let only writes through. An empty value finds that out, and
	// no block can have it.
	_, err := node.submit(ctx, batch.Value{ID: NewID()}, c.waitPerNode(ctx), false)
	switch {
	case hasStatus(err, http.StatusUnprocessableEntity):
		c.maySubmit.Store(true)
	case hasStatus(err, http.StatusUnauthorized), hasStatus(err, http.StatusForbidden), refused && hasStatus(err, status), errors.Is(err, ErrUnreachable):
		return standing{}, err
	}
	return last.standing, context.Cause(ctx)
}

// commonLimit returns the largest value that some correct node says it takes, or 0 if that is unknown.
func (c *Client) commonLimit() int {
	var limits []int
	for node := range c.each {
		limits = append(limits, c.reports.of(node).maxValue)
	}
	slices.Sort(limits)
	return limits[len(limits)-1-c.nodes.liars()]
}

// doubtRole has the token's role checked again if a node has refused a write for it.
func (c *Client) doubtRole(err error) {
	if hasStatus(err, http.StatusForbidden) {
		c.maySubmit.Store(false)
	}
}

var errHeldBack = errors.New("the value was not sent, because an earlier one has no answer yet")

// offer is [Client.submitAt] for those of the values that a node may take. It returns an answer for each value. The
// error is that of the request as a whole.
func (d *delivery) offer(ctx context.Context, to *Client, values []batch.Value, wait time.Duration) ([]Answer, error) {
	s, err := d.screenValues(ctx, to, values)
	if err != nil {
		return slices.Repeat([]Answer{{Err: unsent{err}}}, len(values)), err
	}
	// Another node may take a value that is too large here, so the later ones wait.
	end := slices.IndexFunc(values, func(v batch.Value) bool { return s.checkSize("the value", v.Payload) != nil })
	if end < 0 {
		end = len(values)
	}
	got, failed := to.submitAt(ctx, values[:end], wait, d.ownIDs)
	answers := make([]Answer, len(values))
	for i, v := range values {
		switch err := s.checkSize("the value", v.Payload); {
		case err != nil:
			answers[i].Err = unsent{err}
		case i > end:
			answers[i].Err = unsent{errHeldBack}
		case len(got) == 0:
			answers[i].Err = failed
		default:
			answers[i], got = got[0], got[1:]
		}
		d.doubtRole(answers[i].Err)
	}
	return answers, failed
}

// screenValues is [Client.screen] for a request with these values.
func (c *Client) screenValues(ctx context.Context, node *Client, values []batch.Value) (standing, error) {
	if len(c.each) == 1 {
		return standing{}, nil
	}
	size := 0
	for _, v := range values {
		size += api.ValueHead + len(v.Payload)
	}
	if len(values) > 1 && size > api.MaxOrdered {
		return standing{}, tooLarge("an ordered stream has at most %d bytes", api.MaxOrdered)
	}
	return c.screen(ctx, node)
}

// screenEntries returns why a node would refuse a request with these entries.
func (c *Client) screenEntries(ctx context.Context, node *Client, entries []*topic.Signed) error {
	if len(c.each) == 1 {
		return nil
	}
	s, err := c.screen(ctx, node)
	if err != nil {
		return err
	}
	if s.era > 0 && s.rules < topic.Rules {
		return &Error{Status: http.StatusNotImplemented, Code: api.CodeNoTopics, Message: topic.ErrOldRules.Error(), Hint: topicsHint}
	}
	size := 0
	for _, e := range entries {
		if err := s.checkSize("the entry with its header and signature", e.Encode()); err != nil {
			return err
		}
		size += base64.StdEncoding.EncodedLen(len(e.Encode()))
	}
	if len(entries) > api.MaxEntries || len(entries) > 1 && size > 2*max(s.maxValue, api.MaxOrdered) { // the node's limit for the JSON
		return tooLarge("a request has at most %d entries, of %d bytes together", api.MaxEntries, api.MaxOrdered)
	}
	return nil
}

func (s standing) checkSize(what string, payload []byte) error {
	if s.maxValue > 0 && len(payload) > s.maxValue {
		return tooLarge("%s is too large: %d bytes, and the limit is %d", what, len(payload), s.maxValue)
	}
	return nil
}

func tooLarge(format string, args ...any) error {
	return &Error{Status: http.StatusRequestEntityTooLarge, Code: api.CodeTooLarge, Message: fmt.Sprintf(format, args...), Hint: "split it"}
}
