package client

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"mime"
	"net/http"
	"time"

	"abad/api"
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
	// A page has up to 4 MiB, or one value of 8 MiB in base64. It has up to 10,000
	// entries with four commas each. Later versions may have twice as many.
	pageBounds = bounds{16 << 20, 8 * 10_000}
)

// readTimeout limits the time of a request that reads.
const readTimeout = time.Minute

// roundTrip sends a request. The answer has this type; "" for any. The error is that of ctx, an
// [*Error], [ErrUnreachable] or [ErrProtocol].
func (c *Client) roundTrip(ctx context.Context, via *http.Client, req *http.Request, kind string) (*http.Response, error) {
	resp, err := via.Do(req)
	if err != nil {
		return nil, c.connectionError(ctx, nameProxy(req, err))
	}
	c.clock.answered(resp.Header)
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
	if err := json.Unmarshal(answer, document); err != nil {
		return c.protocol("%s: %w", req.URL.Path, err)
	}
	return nil
}

// Status returns the status of the node. With several nodes, the first that answers is
// used.
func (c *Client) Status(ctx context.Context) (Status, error) {
	var s Status
	err := c.getAny(ctx, "/v1/status", statusBounds, &s)
	return s, err
}

// Block returns a block without its payloads. If the log is shorter, the error is an
// [*Error] with status 404.
func (c *Client) Block(ctx context.Context, height uint64) (Block, error) {
	return c.block(ctx, height, "")
}

// Header is Block without the certificate. If one block after the other is read, that is
// much cheaper: on a busy log, the nodes make most certificates only on request.
func (c *Client) Header(ctx context.Context, height uint64) (Block, error) {
	b, err := c.block(ctx, height, "?certificate=false")
	if olderNode(err) {
		b, err = c.block(ctx, height, "")
		b.Certificate = nil
	}
	return b, err
}

func (c *Client) block(ctx context.Context, height uint64, query string) (Block, error) {
	var b Block
	err := c.getAny(ctx, fmt.Sprint("/v1/blocks/", height, query), blockBounds, &b)
	if err == nil && b.Height != height {
		err = c.protocol("block %d instead of block %d", b.Height, height)
	}
	return b, err
}

// Certificate returns the certificate of a block. If the block is so new that it has none
// yet, the error is an [*Error] with status 404.
func (c *Client) Certificate(ctx context.Context, height uint64) (api.Certified, error) {
	var b api.Certified
	err := c.getAny(ctx, fmt.Sprint("/v1/blocks/", height, "/certificate"), proofBounds, &b)
	if err == nil && b.Height != height {
		err = c.protocol("the certificate of block %d instead of block %d", b.Height, height)
	}
	return b, err
}
