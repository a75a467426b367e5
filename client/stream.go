package client

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"net/http"
	"time"

	"abad/api"
	"abad/bft"
)

const (
	// maxEvent has room for the largest value that a node can accept, which is 8 MiB,
	// in base64. A sealed one has half of that at most, and its text the other half.
	maxEvent = 12 << 20
	// silence is three heartbeats of the server. If nothing arrives for so long, the
	// connection is dead, even if it has not noticed.
	silence = 45 * time.Second
)

// Stream iterates over all values from a position on, and waits for new ones. It ends
// with an error if ctx ends or the server refuses. The entry with the error is empty.
// If the connection breaks, the stream continues without gaps or repetitions. It ends with
// [ErrOtherLog] if the log has changed by then.
func (c *Client) Stream(ctx context.Context, from Position) iter.Seq2[Entry, error] {
	return func(yield func(Entry, error) bool) {
		at, r := cursor{next: from}, newRetry(c.attempts*len(c.nodes.urls))
		for pruned := 0; ; {
			before := at
			answered, err := c.readConnection(ctx, &at, yield)
			if errors.Is(err, errEnough) {
				return
			}
			if at != before {
				r.reset()
				pruned = 0
			}
			if hasStatus(err, http.StatusGone) {
				if pruned++; pruned < len(c.nodes.urls) {
					continue // another node may keep more blocks
				}
			}
			if hasStatus(err, http.StatusNotFound) && at.next != from {
				err = c.unreachable(err) // another node had the block, so this one will have it, too
			}
			if answered {
				r.failed = -1 // the node answered, so this connection does not count as an attempt
			}
			pause, again := r.again(err)
			if again {
				ended := sleepJittered(ctx, pause)
				if ended == nil {
					continue
				}
				err = ended
			}
			yield(Entry{}, err)
			return
		}
	}
}

// errEnough means that the caller has left the loop.
var errEnough = errors.New("enough")

// readConnection reads the events of one connection until it ends, which is always an error. It
// reports whether the server has answered.
func (c *Client) readConnection(ctx context.Context, at *cursor, yield func(Entry, error) bool) (answered bool, err error) {
	conn, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	watch := time.AfterFunc(silence, func() { cancel(errSilence) })
	defer watch.Stop()
	url := c.nodes.current()
	defer func() { c.nodes.switchFrom(url, err) }()
	from, again := at.next, at.last != seen{}
	if again {
		from = at.last.at // to see that it is still the same log
	}
	resp, err := c.openStream(ctx, conn, url, from, at.cluster)
	if again && hasStatus(err, http.StatusGone) { // its block has gone, but perhaps not the next one
		again = false
		resp, err = c.openStream(ctx, conn, url, at.next, at.cluster)
	}
	if err != nil {
		return false, err
	}
	defer resp.Body.Close()
	if at.cluster.IsZero() && at.cluster.UnmarshalText([]byte(resp.Header.Get(api.ClusterHeader))) != nil {
		at.cluster = bft.Hash{} // a node of an older release
	}
	in := newEvents(watched{resp.Body, watch}, maxEvent)
	err = c.readEvents(in, at, again, func(e Entry) bool {
		watch.Stop() // the caller may take as long as it likes
		defer watch.Reset(silence)
		return yield(e, nil)
	})
	if errors.Is(err, ErrProtocol) || errors.Is(err, ErrOtherLog) || errors.Is(err, errEnough) {
		return true, err
	}
	if ctx.Err() == nil && context.Cause(conn) != nil {
		err = context.Cause(conn) // errSilence
	}
	return true, c.connectionError(ctx, err)
}

// readEvents passes the values of a stream to yield, until the stream ends or yield
// returns false. If again is set, the last value of the stream before comes first.
func (c *Client) readEvents(in *events, at *cursor, again bool, yield func(Entry) bool) error {
	var of *api.Summary
	for ev := (event{}); ; {
		err := in.next(&ev)
		switch {
		case errors.Is(err, bufio.ErrTooLong):
			return c.protocol("the stream at %s: the event is too large", at.next)
		case err != nil:
			return err
		case ev.name == "block" && c.blocks:
			of = new(api.Summary)
			if err := json.Unmarshal(ev.data, of); err != nil {
				return c.protocol("the stream at %s: %w", at.next, err)
			}
			continue
		case ev.name != "value":
			continue // an event of a later version
		}
		var e Entry
		if err := json.Unmarshal(ev.data, &e); err != nil {
			return c.protocol("the stream at %s: %w", at.next, err)
		}
		if again {
			if (seen{e.Position(), e.ID}) != at.last {
				return fmt.Errorf("%s: %w: at %s it does not have value %s", c.nodes.current(), ErrOtherLog, at.last.at, at.last.id)
			}
			again = false // of stays: the value that had it may have been a record that the caller did not get
			continue
		}
		if err := at.step(e.Position()); err != nil {
			return c.protocol("the stream: %w", err)
		}
		at.last = seen{e.Position(), e.ID}
		if of != nil && of.Height != e.Block {
			return c.protocol("the stream at %s: a summary of block %d", e.Position(), of.Height)
		}
		if e.Type != "" && !c.records {
			continue
		}
		e.Of, of = of, nil
		if !yield(e) {
			return errEnough
		}
	}
}

func (c *Client) openStream(ctx, conn context.Context, url string, from Position, cluster bft.Hash) (*http.Response, error) {
	path := fmt.Sprint(url, "/v1/log/stream?from=", from)
	if c.blocks {
		if resp, err := c.openEvents(ctx, conn, path+withRecords+"&blocks=true", cluster); !olderNode(err) {
			return resp, err
		}
	}
	resp, err := c.openEvents(ctx, conn, path+withRecords, cluster)
	if olderNode(err) && !c.records {
		return c.openEvents(ctx, conn, path, cluster)
	}
	return resp, err
}

func (c *Client) openEvents(ctx, conn context.Context, url string, cluster bft.Hash) (*http.Response, error) {
	req, err := http.NewRequestWithContext(conn, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Accept", "text/event-stream")
	if !cluster.IsZero() {
		req.Header.Set(api.ClusterHeader, cluster.String())
	}
	return c.roundTrip(ctx, c.reads, req, "text/event-stream")
}

var errSilence = fmt.Errorf("nothing came for %s", silence)

// watched restarts the timer whenever data arrives.
type watched struct {
	io.Reader
	watch *time.Timer
}

func (w watched) Read(p []byte) (int, error) {
	n, err := w.Reader.Read(p)
	if n > 0 {
		w.watch.Reset(silence)
	}
	return n, err
}

// events parses the server-sent events of a node (HTML standard, section 9.2.6), of
// limited size. If the stream ends within an event, that event is ignored.
type events struct {
	in   *bufio.Scanner
	most int // limit for all lines of an event in bytes, with their ends and comments
}

// event is one event. An event without an id has the id of the previous one.
type event struct {
	id, name string
	data     []byte // valid until the next event is read
}

func newEvents(r io.Reader, most int) *events {
	in := bufio.NewScanner(r)
	in.Buffer(make([]byte, 64<<10), most)
	return &events{in, most}
}

// next parses the next event into ev, which must be the previous event. At the end the
// error is io.EOF, and [bufio.ErrTooLong] if an event exceeds the limit.
func (s *events) next(ev *event) error {
	ev.name, ev.data = "", ev.data[:0]
	size, hasData := 0, false
	for s.in.Scan() {
		line := s.in.Bytes()
		size += len(line) + 1
		switch {
		case size > s.most:
			return bufio.ErrTooLong
		case len(line) > 0:
			hasData = ev.field(line) || hasData
		case hasData:
			ev.data = ev.data[:len(ev.data)-1] // the line feed after the last line
			return nil
		default:
			ev.name, size = "", 0 // without data it is not an event
		}
	}
	return cmp.Or(s.in.Err(), io.EOF)
}

// field parses a line, and reports whether it had data.
func (ev *event) field(line []byte) bool {
	name, value, _ := bytes.Cut(line, []byte{':'})
	value = bytes.TrimPrefix(value, []byte{' '})
	switch string(name) {
	case "data":
		ev.data = append(append(ev.data, value...), '\n')
		return true
	case "event":
		ev.name = string(value)
	case "id":
		if bytes.IndexByte(value, 0) < 0 {
			ev.id = string(value)
		}
	}
	return false // ignore comments, which have an empty name, and "retry"
}
