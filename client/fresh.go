package client

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"sync"
	"time"

	"abad/api"
	"abad/internal/base/pace"
)

// freshTries is how often a node is asked in one fresh read at most. Correct nodes differ only for a moment, as while one
// of them lacks a certificate or an opening. The pauses between so many tries add up to 1.5 s.
const freshTries = 6

const freshQuery = "?fresh=true"

// Fresh returns the height that the log had at some moment during the call. Every value that was acknowledged or read
// before the call is in a block up to that height, so reading up to it is linearizable. Fresh adds no block to the log.
// A client with several nodes relies on f+1 of them, so f faulty ones can make the height neither too low nor too high.
// A client with one node trusts it. See also [Config].Fresh.
//
// If the nodes cannot confirm a height, the error is an [*Error] with the code [api.CodeNotFresh]. Nodes of version
// 0.2.0 and earlier refuse with [api.CodeUnknownParameter].
func (c *Client) Fresh(ctx context.Context) (height uint64, err error) {
	ask := func(ctx context.Context, node *Client) (uint64, error) {
		r, err := node.status(ctx, freshQuery)
		return r.tip, err
	}
	if len(c.each) < 2 {
		return ask(ctx, c)
	}
	// A correct node's answer is no lower than the log was, and no higher than it is. So a height is right if f+1 nodes
	// have said at most that, and f+1 at least that.
	var lowest, highest []uint64
	places := map[*Client]int{}
	err = canvass(ctx, c, ask, func(node *Client, said uint64, needed int) bool {
		if i, again := places[node]; again {
			highest[i] = said
		} else {
			places[node], lowest, highest = len(lowest), append(lowest, said), append(highest, said)
		}
		if len(lowest) < needed {
			return false
		}
		height = slices.Sorted(slices.Values(lowest))[needed-1]
		return height <= slices.Sorted(slices.Values(highest))[len(highest)-needed]
	})
	if err != nil {
		return 0, err
	}
	return height, nil
}

// canvass asks all nodes at once, and passes each answer to enough, with the number of nodes among which one is correct. While
// that many have answered and it is not enough, they are asked again. A node that fails is not.
func canvass[T any](ctx context.Context, c *Client, ask func(context.Context, *Client) (T, error), enough func(node *Client, answer T, needed int) bool) error {
	needed := c.weakQuorum(ctx)
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if needed > len(c.each) {
		return notFresh("confirming a read requires %d nodes, but the client knows %d", needed, len(c.each))
	}
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancelCause(context.WithValue(ctx, canvassKey{}, true))
	defer cancel(errEnough)
	type reply struct {
		node   *Client
		try    int
		answer T
		err    error
	}
	replies, open := make(chan reply, len(c.each)), 0
	start := func(node *Client, try int) {
		open++
		asking.Go(func() {
			if try > 0 {
				_ = pace.Sleep(ctx, minPause<<(try-1)) // ask returns the error
			}
			slow := time.AfterFunc(lookEvery, func() { c.notify(Notice{URL: node.URL(), Err: stalled(lookEvery), Waiting: true}) })
			var answer T
			err := node.spread(ctx, job{need: lasting, ask: func(ctx context.Context, at *Client) (err error) {
				answer, err = ask(ctx, at)
				return err
			}})
			if err == nil {
				err = c.mayConfirm(ctx, node.index)
			}
			slow.Stop()
			replies <- reply{node, try, answer, err}
		})
	}
	for _, node := range c.each {
		start(node, 0)
	}
	var idle []reply
	var failures []error
	for answered := 0; open > 0; open-- {
		r := <-replies
		switch {
		case ctx.Err() == context.DeadlineExceeded && 0 < answered && answered < needed:
			return fmt.Errorf("%w: confirming a read requires %d nodes, but only %d answered", context.Cause(ctx), needed, answered)
		case ctx.Err() != nil:
			return context.Cause(ctx)
		case r.err != nil:
			if failures = append(failures, r.err); len(c.each)-len(failures) < needed {
				return c.tooFew(needed, failures)
			}
			c.notify(Notice{URL: r.node.URL(), Err: r.err})
			continue
		case enough(r.node, r.answer, needed):
			return nil
		case r.try == 0:
			answered++
		}
		if idle = append(idle, r); answered >= needed {
			for _, r := range idle {
				if r.try+1 < freshTries {
					start(r.node, r.try+1)
				}
			}
			idle = nil
		}
	}
	return notFresh("confirming a read requires %d matching responses, but the nodes that respond disagree", needed)
}

// tooFew returns the error of a read that too many nodes have failed. If another one is well, it takes more addresses, and not a repair.
func (c *Client) tooFew(needed int, failures []error) error {
	why := commonest(failures)
	if !errors.Is(why, ErrUnreachable) || len(c.reports.failures()) == len(c.each) {
		return why
	}
	return &Error{
		Status: http.StatusServiceUnavailable, Code: api.CodeNotFresh, cause: why,
		Message: fmt.Sprintf("confirming a read requires %d nodes, but %d of the client's %d failed: %v", needed, len(failures), len(c.each), why),
		Hint:    "list more nodes of the cluster, or only one that you trust",
	}
}

// mayConfirm returns why the word of an address does not count: it is no node or follower, or of another cluster. Any status
// that the client has will do to accept it, so that a read takes no further round trip.
func (c *Client) mayConfirm(ctx context.Context, node int) (err error) {
	for _, since := range []uint64{0, c.reports.mark()} {
		if err = c.fit(ctx, c.census(ctx, node, since), node, lasting); err == nil || isUnready(err) {
			return nil
		}
	}
	return err
}

func notFresh(format string, args ...any) error {
	return &Error{
		Status: http.StatusServiceUnavailable, Code: api.CodeNotFresh, Message: fmt.Sprintf(format, args...),
		Hint: "retry, or list more nodes of the cluster",
	}
}

// confirm returns a document on which f+1 nodes agree, or the 404 on which they do. One of them is correct, so if
// ask makes fresh reads, the result is that of a fresh read.
func confirm[T any](ctx context.Context, c *Client, ask func(context.Context, *Client) (T, error)) (T, error) {
	if len(c.each) < 2 {
		return ask(ctx, c)
	}
	type word struct {
		document T
		denial   error
		code     api.Code // of the denial
	}
	var last word
	words := map[*Client]word{}
	err := canvass(ctx, c, func(ctx context.Context, node *Client) (word, error) {
		document, err := ask(ctx, node)
		if isDenial(err) {
			return word{denial: err, code: cmp.Or(codeOf(err), api.CodeNotFound)}, nil
		}
		return word{document: document}, err
	}, func(node *Client, said word, needed int) bool {
		words[node], last = said, said
		for _, w := range words {
			if w.code == said.code && reflect.DeepEqual(w.document, said.document) {
				needed--
			}
		}
		return needed <= 0
	})
	if err != nil {
		return *new(T), err
	}
	return last.document, last.denial
}

// freshly returns a path with the parameter for a fresh read, if the client makes those.
func (c *Client) freshly(path string) string {
	switch {
	case !c.whole().fresh:
		return path
	case strings.Contains(path, "?"):
		return path + "&fresh=true"
	}
	return path + freshQuery
}

// getFresh gets a document that is the same at all correct nodes that are up to date. With [Config].Fresh it is confirmed, and
// otherwise the word of one node.
func getFresh[T any](ctx context.Context, c *Client, j job, ask func(context.Context, *Client) (T, error)) (T, error) {
	if c.whole().fresh {
		return confirm(ctx, c, ask)
	}
	return read(ctx, c, j, ask)
}

// freshPage returns a page on which f+1 nodes agree. On a busy log each has another end, so all are cut at a height that
// the log had before they were asked.
func (c *Client) freshPage(ctx context.Context, from Position, path string) (Page, error) {
	height, err := c.Fresh(ctx)
	if err != nil {
		return Page{}, err
	}
	end := Position{Block: min(height, math.MaxUint64-1) + 1}
	if end.Before(from) {
		end = from
	}
	return confirm(ctx, c, func(ctx context.Context, node *Client) (Page, error) {
		var p Page
		err := node.get(ctx, c.freshly(path), pageBounds, &p)
		p.Values, p.Height = slices.DeleteFunc(p.Values, func(e Entry) bool { return e.Block > height }), height
		if end.Before(p.Next) {
			p.Next = end
		}
		return p, err
	})
}

// freshDecision returns the first node's view of a decision if f+1 nodes confirm its outcome, and otherwise only theirs.
func (c *Client) freshDecision(ctx context.Context, name string) (Decision, error) {
	if len(c.each) < 2 {
		return c.decisionAt(ctx, name, c.freshly(decisionPath(name)))
	}
	outcome, err := confirm(ctx, c, func(ctx context.Context, node *Client) (Decision, error) {
		d, err := node.decisionAt(ctx, name, c.freshly(decisionPath(name)))
		switch {
		case isDenial(err), err == nil && d.Value == nil: // votes reach nodes at different times
			return Decision{}, nil
		case err != nil:
			return d, err
		}
		return Decision{Name: d.Name, State: d.State, Needed: d.Needed, Value: d.Value}, nil
	})
	if err != nil {
		return Decision{}, err
	}
	own, err := c.decision(ctx, name)
	switch {
	case outcome.Value != nil && (err != nil || own.State != outcome.State || !reflect.DeepEqual(own.Value, outcome.Value)):
		return outcome, nil
	case outcome.Value == nil && err == nil && (own.Value != nil || own.State == "decided"): // just now, or it is a lie
		own.State, own.Value, own.Proof = "deciding", nil, nil
	}
	return own, err
}
