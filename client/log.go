package client

import (
	"context"
	"fmt"
	"io"
	"iter"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
)

// maxPage is the largest page of a server.
const maxPage = 10_000

// withRecords asks for all entries, to notice gaps. Nodes of release fb49bce do not know it, and always send all.
const withRecords = "&records=true"

// Page returns values of the log, starting at a position. It returns at most limit values, which can be 1 to 10,000, or
// 0 to let the server choose. There can be fewer because the values are large, or because Page omits the nodes' own
// records (see [Config].Records).
func (c *Client) Page(ctx context.Context, from Position, limit int) (Page, error) {
	path := fmt.Sprint("/v1/log?from=", from)
	if limit > 0 {
		path += fmt.Sprint("&limit=", min(limit, maxPage))
	}
	var p Page
	var err error
	if c.fresh && len(c.each) > 1 {
		if p, err = c.freshPage(ctx, from, path+withRecords); err == nil {
			err = c.checkPage(from, p)
		}
	} else {
		p, err = getFresh(ctx, c, job{}, func(ctx context.Context, node *Client) (p Page, err error) {
			if err = node.get(ctx, node.freshly(path+withRecords), pageBounds, &p); olderNode(err) && !c.records {
				err = node.get(ctx, node.freshly(path), pageBounds, &p)
			}
			if err == nil {
				err = node.checkPage(from, p)
			}
			return p, err
		})
	}
	if err != nil {
		return Page{}, err
	}
	if !c.records {
		p.Values = slices.DeleteFunc(p.Values, func(e Entry) bool { return e.Type != "" })
	}
	return p, nil
}

func (c *Client) checkPage(from Position, p Page) error {
	at := cursor{next: from}
	for _, e := range p.Values {
		if err := at.step(e.Position()); err != nil {
			return c.protocol("a page from %s: %w", from, err)
		}
	}
	if p.Next.Before(at.next) || p.Next == from && !p.End() {
		return c.protocol("the page from %s continues at %s", from, p.Next)
	}
	return nil
}

// Log iterates over all values from a position to the end of the log. After an error it
// ends. The entry with the error is empty.
func (c *Client) Log(ctx context.Context, from Position) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		for {
			page, err := c.Page(ctx, from, maxPage)
			if err != nil {
				yield(Entry{}, err)
				return
			}
			for _, e := range page.Values {
				if !yield(e, nil) {
					return
				}
			}
			if page.End() {
				return
			}
			from = page.Next
		}
	}
}

// cursor checks that positions ascend, without gaps within a block.
type cursor struct {
	next    Position
	last    seen     // the value before, if this is a stream that has begun
	cluster bft.Hash // in which it has begun; zero if the node did not say
}

// seen is a value that the caller has.
type seen struct {
	at Position
	id batch.ValueID
}

func (c *cursor) step(p Position) error {
	if p != c.next && (p.Block <= c.next.Block || p.Index != 0) {
		return fmt.Errorf("received the value at %s, expected %s", p, c.next)
	}
	c.next = p.Next()
	return nil
}

// Block returns a block without its payloads. If the log is shorter, the error is an
// [*Error] with status 404.
func (c *Client) Block(ctx context.Context, height uint64) (Block, error) {
	return c.block(ctx, height, "")
}

// Header is like [Client.Block], but omits the certificate. That is much cheaper when you read many blocks, because the
// nodes create most certificates only on request.
func (c *Client) Header(ctx context.Context, height uint64) (Block, error) {
	b, err := c.block(ctx, height, "?certificate=false")
	if olderNode(err) {
		b, err = c.block(ctx, height, "")
		b.Certificate = nil
	}
	return b, err
}

func (c *Client) block(ctx context.Context, height uint64, query string) (Block, error) {
	return getFresh(ctx, c, job{need: lasting}, func(ctx context.Context, node *Client) (b Block, err error) {
		err = node.get(ctx, node.freshly(fmt.Sprint("/v1/blocks/", height, query)), blockBounds, &b)
		if err == nil && b.Height != height {
			err = node.protocol("block %d instead of block %d", b.Height, height)
		}
		return b, err
	})
}

// Certificate returns a block's certificate: the cluster's threshold signature on it. If the block is too new to have
// one, the error is an [*Error] with status 404.
func (c *Client) Certificate(ctx context.Context, height uint64) (api.Certified, error) {
	return getFresh(ctx, c, job{need: lasting}, func(ctx context.Context, node *Client) (b api.Certified, err error) {
		err = node.get(ctx, node.freshly(fmt.Sprint("/v1/blocks/", height, "/certificate")), proofBounds, &b)
		if err == nil && b.Height != height {
			err = node.protocol("the certificate of block %d instead of block %d", b.Height, height)
		}
		return b, err
	})
}

// Backup writes a copy of the node's store to w. If the copy is incomplete, Backup
// returns an error, or abad restore notices it.
func (c *Client) Backup(ctx context.Context, w io.Writer) error {
	body, err := c.download(withStall(ctx, readTimeout), "/v1/backup")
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

// RawBlocks is for followers. It returns the blocks from height from on, in the format that abad follow verifies and
// stores. Their values are included from height values on. It waits up to wait for the first block. The caller must
// close the body, and must not trust it.
func (c *Client) RawBlocks(ctx context.Context, from, values uint64, wait time.Duration) (body io.ReadCloser, err error) {
	err = c.spread(ctx, job{need: lasting, ask: func(_ context.Context, node *Client) (err error) {
		body, err = node.download(ctx, fmt.Sprintf("/v1/blocks?from=%d&values=%d&wait=%s", from, values, wait)) // it outlives the tour
		return err
	}})
	return body, err
}

// FreshStatus is for followers; other programs use [Client.Fresh]. It returns the first node's status after a
// linearizable read. Unless nonce is empty, the node signs it together with its height. The client does not verify that
// signature.
func (c *Client) FreshStatus(ctx context.Context, nonce string) (Status, error) {
	query := freshQuery
	if nonce != "" {
		query += "&nonce=" + url.QueryEscape(nonce)
	}
	r, err := c.status(ctx, query)
	return r.document(), err
}

var openingsBounds = bounds{16 << 10, 256}

// Openings is for followers; other programs get the plaintext with each entry. It returns up to 64 openings from the
// first node, without verifying them. An opening is the threshold signature that decrypts a sealed value. Each name
// consists of a value's key id and its sender's key, in hexadecimal.
func (c *Client) Openings(ctx context.Context, names []string) (api.Openings, error) {
	return getting[api.Openings]("/v1/openings?of="+strings.Join(names, ","), openingsBounds)(ctx, c)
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
