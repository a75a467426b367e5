package client

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

// Backup writes a copy of the node's store to w. If the copy is incomplete, Backup
// returns an error, or abad restore notices it.
func (c *Client) Backup(ctx context.Context, w io.Writer) error {
	body, err := c.download(ctx, "/v1/backup")
	if err != nil {
		return err
	}
	defer body.Close()
	to := sink{Writer: w}
	if _, err := io.Copy(&to, body); err != nil && to.err == nil {
		return c.connectionError(ctx, err)
	}
	return to.err
}

// sink remembers the error of a writer, which is not that of the node.
type sink struct {
	io.Writer
	err error
}

func (s *sink) Write(p []byte) (n int, err error) {
	n, err = s.Writer.Write(p)
	s.err = err
	return n, err
}

// RawBlocks returns the blocks from a height on, in the form that abad follow verifies and
// stores. The values begin with block values. It waits for the first block, but not longer
// than wait. The caller must close the answer, and must not trust it.
func (c *Client) RawBlocks(ctx context.Context, from, values uint64, wait time.Duration) (io.ReadCloser, error) {
	return c.download(ctx, fmt.Sprintf("/v1/blocks?from=%d&values=%d&wait=%s", from, values, wait))
}

// download returns an answer of any size from the first node.
func (c *Client) download(ctx context.Context, path string) (io.ReadCloser, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.nodes.own()+path, nil)
	if err != nil {
		return nil, err
	}
	resp, err := c.roundTrip(ctx, c.reads, req, "")
	if err != nil {
		return nil, err
	}
	return resp.Body, nil
}
