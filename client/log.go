package client

import (
	"context"
	"fmt"
	"iter"
	"slices"

	"abad/batch"
)

// maxPage is the largest page of a server.
const maxPage = 10_000

// withRecords asks for all entries, to notice gaps. Nodes of release fb49bce do not know it, and always send all.
const withRecords = "&records=true"

// Page returns values of the log, starting at a position. limit is the largest number
// of values, from 1 to 10,000. 0: the server chooses. There can be fewer, because
// values are large, or because Page leaves out the records of nodes, see [Config].
func (c *Client) Page(ctx context.Context, from Position, limit int) (Page, error) {
	path := fmt.Sprint("/v1/log?from=", from)
	if limit > 0 {
		path += fmt.Sprint("&limit=", min(limit, maxPage))
	}
	var p Page
	err := c.getAny(ctx, path+withRecords, pageBounds, &p)
	if olderNode(err) && !c.records {
		err = c.getAny(ctx, path, pageBounds, &p)
	}
	if err != nil {
		return Page{}, err
	}
	at := cursor{next: from}
	for _, e := range p.Values {
		if err := at.step(e.Position()); err != nil {
			return Page{}, c.protocol("a page from %s: %w", from, err)
		}
	}
	if p.Next.Before(at.next) || p.Next == from && !p.End() {
		return Page{}, c.protocol("the page from %s goes on at %s", from, p.Next)
	}
	if !c.records {
		p.Values = slices.DeleteFunc(p.Values, func(e Entry) bool { return e.Type != "" })
	}
	return p, nil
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
	next Position
	last seen // the value before, if this is a stream that has begun
}

// seen is a value that the caller has.
type seen struct {
	at Position
	id batch.ValueID
}

func (c *cursor) step(p Position) error {
	if p != c.next && (p.Block <= c.next.Block || p.Index != 0) {
		return fmt.Errorf("the value at %s came where %s was due", p, c.next)
	}
	c.next = p.Next()
	return nil
}
