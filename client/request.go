package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"math/rand/v2"
	"mime"
	"net/http"
	"time"

	"abad/internal/base/pace"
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

// readTimeout limits the time for which a request that reads makes no progress.
const readTimeout = time.Minute

// proxyPatience is how long a read waits for a proxy that refuses for now, if the client has no other address. A rate limit or the
// restart of a node behind it usually ends sooner.
const proxyPatience = 4 * time.Second

// roundTrip sends a request. The answer has this type; "" for any. The error is that of ctx, an
// [*Error], [ErrUnreachable] or [ErrProtocol]. It repeats a read that a busy proxy refuses. Writes have their own retries.
func (c *Client) roundTrip(ctx context.Context, via *http.Client, req *http.Request, kind string) (resp *http.Response, err error) {
	left := patience(req.Context(), proxyPatience)
	if req.Method != http.MethodGet {
		left = 0
	} else if len(c.whole().each) > 1 || c.at != nil {
		left = minPause // the next address is a better hope
	}
	err = outwaitProxy(req.Context(), left, func() error {
		resp, err = c.attempt(ctx, via, req, kind)
		return err
	})
	return resp, err
}

// outwaitProxy repeats try while a busy proxy refuses it, with pauses of so much in all.
func outwaitProxy(ctx context.Context, left time.Duration, try func() error) error {
	for pause := minPause; ; pause *= 2 {
		err := try()
		refused, is := errors.AsType[*Error](err)
		if !is || !busyProxy(refused) {
			return err
		}
		pause = max(pause, refused.RetryAfter)
		if left -= pause; left < 0 || sleepJittered(ctx, pause) != nil {
			return err
		}
	}
}

func (c *Client) attempt(ctx context.Context, via *http.Client, req *http.Request, kind string) (*http.Response, error) {
	var stopped error
	req, dog := c.withWatchdog(req)
	resp, err := via.Do(c.guard(req, &stopped))
	if dog.rest(); err == nil {
		dog.ReadCloser, resp.Body = resp.Body, dog
	} else {
		defer dog.end()
		err = dog.explain(err)
	}
	switch {
	case err != nil && stopped != nil && req.Context().Err() == nil:
		return nil, unsent{stopped}
	case err != nil:
		return nil, c.connectionError(ctx, nameProxy(req, err))
	}
	if resp.StatusCode/100 != 2 {
		defer resp.Body.Close()
		body, _ := io.ReadAll(io.LimitReader(resp.Body, maxErrorBody)) // an incomplete reason is better than none
		return nil, c.refusal(req, resp, body)
	}
	if got, _, _ := mime.ParseMediaType(resp.Header.Get("Content-Type")); kind != "" && got != kind {
		resp.Body.Close()
		return nil, c.protocol("the stream has the type %q", short(got))
	}
	return resp, nil
}

// canvassKey marks the context of a [canvass], which ends with [errEnough] when it needs no further answer.
type canvassKey struct{}

// straggler is a request whose answer nobody needs.
type straggler struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
}

// do sends a request and returns the whole answer.
//
// Canceling a request closes its connection, and a new one costs two round trips. So a request that a canvass no longer needs
// gets a moment to finish in the background. There is only one of those for each node, since the node may hang.
func (c *Client) do(ctx context.Context, via *http.Client, req *http.Request, most bounds) (*http.Response, []byte, error) {
	wanted := req.Context()
	if wanted.Value(canvassKey{}) == nil {
		return c.exchange(ctx, via, req, most)
	}
	var (
		s    straggler
		resp *http.Response
		body []byte
		err  error
	)
	s.ctx, s.cancel = context.WithCancelCause(context.WithoutCancel(wanted))
	done := make(chan struct{})
	go func() {
		defer close(done)
		defer s.cancel(nil)
		resp, body, err = c.exchange(ctx, via, req.WithContext(s.ctx), most)
	}()
	select {
	case <-done:
	case <-wanted.Done():
		cause, last := context.Cause(wanted), c.straggler.Load()
		if cause == errEnough && (last == nil || last.ctx.Err() != nil) && c.straggler.CompareAndSwap(last, &s) {
			time.AfterFunc(straggle, func() { s.cancel(cause) })
			return nil, nil, cause
		}
		s.cancel(cause)
		<-done
	}
	return resp, body, err
}

// exchange is [Client.do] for a request that ends with its context.
func (c *Client) exchange(ctx context.Context, via *http.Client, req *http.Request, most bounds) (*http.Response, []byte, error) {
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
		return nil, nil, c.protocol("the response exceeds %d bytes", most.bytes)
	case bytes.Count(body, []byte{','}) > most.commas:
		return nil, nil, c.protocol("the response has too many elements")
	}
	return resp, body, nil
}

// connectionError returns the cause if ctx has ended, and otherwise an error of the connection.
func (c *Client) connectionError(ctx context.Context, err error) error {
	if ctx.Err() != nil {
		return context.Cause(ctx)
	}
	if errors.Is(err, context.DeadlineExceeded) {
		err = errors.New("timed out")
	}
	return c.unreachable(err)
}

// get gets a document from the first node, at any of its addresses.
func (c *Client) get(ctx context.Context, path string, most bounds, document any) error {
	return c.spread(ctx, job{need: lasting, ask: func(ctx context.Context, node *Client) error {
		return node.send(ctx, http.MethodGet, path, "", nil, most, document)
	}})
}

// send sends a request with a body to the first node. If document is not nil, it gets the answer.
func (c *Client) send(ctx context.Context, method, path, kind string, body []byte, most bounds, document any) error {
	req, err := http.NewRequestWithContext(withProgress(ctx), method, c.nodes.own()+path, bytes.NewReader(body))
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
	case errors.Is(err, ErrUnreachable):
		r.failed++
		return pause, r.attempts == 0 || r.failed < r.attempts
	case errors.As(err, &refused):
		r.failed = 0
		return max(min(refused.RetryAfter, maxRetryAfter), pause), refused.Passing() && !outlasts(err)
	}
	return 0, false
}

// sleepJittered waits for d plus a random part of up to a quarter. So many clients that were
// refused at the same time do not return at the same time.
func sleepJittered(ctx context.Context, d time.Duration) error {
	return pace.Sleep(ctx, d+rand.N(d/4+1))
}
