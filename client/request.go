package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"mime"
	"net/http"
	"slices"
	"sync/atomic"
	"time"

	"abad/api"
	"abad/internal/pace"
)

// bounds limits an answer. The number of bytes alone does not limit the memory, because
// an element of three bytes, like "{},", can take a hundred bytes in memory. But each
// element needs a comma.
type bounds struct{ bytes, commas int }

var (
	// A status has up to 255 peers and 64 epochs, of a few hundred bytes each, and 80 bytes for each earlier era.
	statusBounds = bounds{1 << 20, 1 << 14}
	// A block has up to 256 headers with 1024 batches each. A batch takes about 110
	// bytes and three commas.
	blockBounds = bounds{64 << 20, 1 << 20}
	// A page has up to 4 MiB, or one entry of the size of [maxEvent]. It has up to 10,000
	// entries with four commas each, or seven if they are sealed.
	pageBounds = bounds{16 << 20, 8 * 10_000}
)

// readTimeout limits the time of a request that reads.
const readTimeout = time.Minute

// roundTrip sends a request. The answer has this type; "" for any. The error is that of ctx, an
// [*Error], [ErrUnreachable] or [ErrProtocol].
func (c *Client) roundTrip(ctx context.Context, via *http.Client, req *http.Request, kind string) (*http.Response, error) {
	var stopped error
	resp, err := via.Do(c.guard(req, &stopped))
	switch {
	case err != nil && stopped != nil && req.Context().Err() == nil:
		return nil, unsent{stopped}
	case err != nil:
		return nil, c.connectionError(ctx, nameProxy(req, err))
	}
	if resp.StatusCode/100 != 2 {
		defer resp.Body.Close()
		body, _ := io.ReadAll(io.LimitReader(resp.Body, maxErrorBody)) // an incomplete reason is better than none
		return nil, refusal(req, resp, body)
	}
	if got, _, _ := mime.ParseMediaType(resp.Header.Get("Content-Type")); kind != "" && got != kind {
		resp.Body.Close()
		return nil, c.protocol("the stream has the type %q", short(got))
	}
	return resp, nil
}

// do sends a request and returns the whole answer.
func (c *Client) do(ctx context.Context, via *http.Client, req *http.Request, most bounds) (*http.Response, []byte, error) {
	resp, err := c.roundTrip(ctx, via, req, "")
	if err != nil {
		return nil, nil, err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(io.LimitReader(resp.Body, int64(most.bytes)+1))
	switch {
	case err != nil:
		return nil, nil, c.connectionError(ctx, err)
	case len(body) > most.bytes:
		return nil, nil, c.protocol("the answer has more than %d bytes", most.bytes)
	case bytes.Count(body, []byte{','}) > most.commas:
		return nil, nil, c.protocol("the answer has too many elements")
	}
	return resp, body, nil
}

// connectionError returns the cause if ctx has ended, and otherwise an error of the connection.
func (c *Client) connectionError(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if errors.Is(err, context.DeadlineExceeded) {
		err = errors.New("it took too long")
	}
	return c.unreachable(err)
}

// getAny gets a document that all nodes have, from the first node that answers.
func (c *Client) getAny(ctx context.Context, path string, most bounds, document any) error {
	var t tour
	for {
		url := c.nodes.current()
		err := c.getFrom(ctx, url, path, most, document)
		if err == nil || ctx.Err() != nil || !c.nodes.switchFrom(url, err) || t.next(&c.nodes) {
			return err
		}
	}
}

// find asks one node after the other for a value until one shows it. The error has status 404 only if f+1 nodes say so.
func (c *Client) find(ctx context.Context, ask func(context.Context, *Client) error) error {
	if len(c.each) < 2 {
		return ask(ctx, c)
	}
	var denied, failed error
	denials, first := 0, int(c.nodes.at.Load())
	for step := range c.each {
		node := c.each[(first+step)%len(c.each)]
		switch err := ask(ctx, node); {
		case err == nil || ctx.Err() != nil:
			return err
		case hasStatus(err, http.StatusNotFound) && !olderNode(err):
			denied, denials = err, denials+1
		default:
			if errors.Is(err, ErrUnreachable) {
				c.nodes.leave(node.URL())
			}
			if !passing(failed) {
				failed = err
			}
		}
		if denials >= c.nodes.most() && denials >= c.witnesses(ctx) {
			return denied
		}
	}
	if denials == 0 {
		return failed
	}
	needed := c.witnesses(ctx)
	if denials >= needed {
		return denied
	}
	return &Error{
		Status: http.StatusServiceUnavailable, Code: api.CodeUnsure,
		Message: fmt.Sprintf("the value may be in the log: it takes %d nodes to deny that, and %d did", needed, denials),
		Hint:    "ask again later, or name more nodes of the cluster",
	}
}

// findAny gets a document about a value from the first node that has one, see [Client.find].
func (c *Client) findAny(ctx context.Context, path string, most bounds, document any) error {
	return c.find(ctx, func(ctx context.Context, node *Client) error { return node.get(ctx, c.freshly(path), most, document) })
}

// get gets a document from the first node.
func (c *Client) get(ctx context.Context, path string, most bounds, document any) error {
	return c.getFrom(ctx, c.nodes.own(), path, most, document)
}

// getFrom gets a document from one node. It does not retry.
func (c *Client) getFrom(ctx context.Context, url, path string, most bounds, document any) error {
	return c.ask(ctx, http.MethodGet, url+path, "", nil, most, document)
}

// send sends a request with a body to the first node. If document is not nil, it gets the answer.
func (c *Client) send(ctx context.Context, method, path, kind string, body []byte, most bounds, document any) error {
	return c.ask(ctx, method, c.nodes.own()+path, kind, body, most, document)
}

func (c *Client) ask(ctx context.Context, method, url, kind string, body []byte, most bounds, document any) error {
	attempt, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	req, err := http.NewRequestWithContext(attempt, method, url, bytes.NewReader(body))
	if err != nil {
		return err
	}
	req.Header.Set("User-Agent", "abad") // see called in package server
	if kind != "" {
		req.Header.Set("Content-Type", kind)
	}
	_, answer, err := c.do(ctx, c.reads, req, most)
	if err != nil || document == nil {
		return err
	}
	if plain, ok := document.(*[]byte); ok {
		*plain = answer
		return nil
	}
	if err := json.Unmarshal(answer, document); err != nil {
		return c.protocol("%s: %w", req.URL.Path, err)
	}
	return nil
}

// nodes has the nodes that the client can use, and the current one. All nodes have the
// same log and recognize a value by its id. So any node can take submissions and serve
// the log. Requests that concern a single node, like votes, go to the first.
type nodes struct {
	urls []string
	at   atomic.Uint32
}

// own returns the node for requests that concern a single node.
func (n *nodes) own() string { return n.urls[0] }

// distinct returns each node once.
func (n *nodes) distinct() []string { return slices.Compact(slices.Sorted(slices.Values(n.urls))) }

// liars returns how many of these nodes can be faulty. A client with one node trusts it.
func (n *nodes) liars() int { return min(len(n.urls)-1, max(1, quorumOf(n.urls).Faulty())) }

// most returns how many nodes the client can wait for, but at least one that is correct.
func (n *nodes) most() int { return max(len(n.urls)-n.liars(), n.liars()+1) }

// current returns the current node.
func (n *nodes) current() string { return n.urls[n.at.Load()] }

// switchFrom switches to the next node if another node might not have this error. If several
// goroutines see the same node fail, only one of them switches.
func (n *nodes) switchFrom(url string, err error) (left bool) {
	if len(n.urls) == 1 || !passing(err) && !errors.Is(err, errPending) && !hasStatus(err, http.StatusGone) {
		return false
	}
	n.leave(url)
	return true
}

// leave switches to the next node if this is the current one.
func (n *nodes) leave(url string) {
	at := n.at.Load()
	if n.urls[at] == url {
		n.at.CompareAndSwap(at, (at+1)%uint32(len(n.urls)))
	}
}

// tour counts the switches since the last success, so that the client tries all nodes
// before it pauses.
type tour struct{ left int }

func (t *tour) next(n *nodes) (waits bool) {
	t.left++
	return t.left%len(n.urls) == 0
}

// The pause between attempts grows from minPause to maxPause. So the client soon
// notices a node that has restarted, and does not flood one that is down.
const (
	minPause = 50 * time.Millisecond
	maxPause = 2 * time.Second
)

// retry decides whether and when to repeat a request.
type retry struct {
	attempts int // from [Config]
	failed   int // number of attempts in a row without an answer
	backoff  pace.Backoff
}

func newRetry(attempts int) retry {
	return retry{attempts: attempts, backoff: pace.Backoff{Min: minPause, Max: maxPause}}
}

// reset forgets the failures.
func (r *retry) reset() {
	r.failed = 0
	r.backoff.Reset()
}

// again returns the pause before the next attempt. It returns false if there should not
// be one.
func (r *retry) again(err error) (pause time.Duration, ok bool) {
	pause = r.backoff.Next()
	var refused *Error
	switch {
	case errors.As(err, &refused):
		r.failed = 0
		return max(refused.RetryAfter, pause), refused.Passing()
	case errors.Is(err, ErrUnreachable):
		r.failed++
		return pause, r.attempts == 0 || r.failed < r.attempts
	}
	return 0, false
}

// sleepJittered waits for d plus a random part of up to a quarter. So many clients that were
// refused at the same time do not return at the same time.
func sleepJittered(ctx context.Context, d time.Duration) error {
	return pace.Sleep(ctx, d+rand.N(d/4+1))
}
