package client

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"net/http"
	"sync/atomic"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/pace"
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
		s := &stream{client: c, at: cursor{next: from}, yield: yield}
		r := newRetry(c.attempts)
		round := job{need: news, retried: true, stuck: s.stuck, ask: func(ctx context.Context, node *Client) error {
			before := s.at
			answered, err := s.readConnection(ctx, node)
			if s.at != before {
				r.reset()
			}
			if answered {
				r.failed = -1 // so this round does not count as an attempt
			}
			if isDenial(err) && s.at.next != from {
				err = abandoned{plainly(node.URL(), err)} // another node had the block, so this one will have it, too
			}
			return err
		}}
		for {
			err := c.tour(ctx, round)
			if errors.Is(err, errEnough) {
				return
			}
			if pause, again := r.again(err); again {
				if err = sleepJittered(ctx, pause); err == nil {
					continue
				}
			}
			yield(Entry{}, err)
			return
		}
	}
}

// stream is the state of [Client.Stream].
type stream struct {
	client *Client
	at     cursor
	yield  func(Entry, error) bool

	body    io.Reader
	waiting atomic.Pointer[Position] // for this value, since the last bytes came; nil: the caller is busy
	quiet   *Position                // waiting, at the last look
}

func (s *stream) Read(p []byte) (int, error) {
	s.waiting.Store(new(s.at.next))
	defer s.waiting.Store(nil)
	return s.body.Read(p)
}

// stuck notices a connection that has died, or that a proxy holds back, long before the heartbeats are missed.
func (s *stream) stuck(ctx context.Context, node *Client) error {
	at := s.waiting.Load()
	if at == nil || at != s.quiet {
		s.quiet = at
		return nil
	}
	var p Page
	err := node.get(withStall(ctx, patience(ctx, turnWait)), fmt.Sprint("/v1/log?limit=1&from=", at, withRecords), pageBounds, &p)
	due := err == nil && len(p.Values) > 0 && p.Values[0].Sealed != api.SealedPending
	if (errors.As(err, new(stalled)) || due && pace.Sleep(ctx, patience(ctx, lookWait)) == nil) && s.waiting.Load() == at {
		return fmt.Errorf("its stream is stuck at %s", at)
	}
	return nil
}

// readConnection reads the events of one connection until it ends, which is always an error. It
// reports whether the server has answered.
func (s *stream) readConnection(ctx context.Context, node *Client) (answered bool, err error) {
	at := &s.at
	s.waiting.Store(new(at.next)) // for the header
	defer s.waiting.Store(nil)
	from, again := at.next, at.last != seen{}
	if again {
		from = at.last.at // to see that it is still the same log
	}
	resp, err := node.openStream(ctx, from, at.cluster)
	if again && hasStatus(err, http.StatusGone) { // its block has gone, but perhaps not the next one
		again = false
		resp, err = node.openStream(ctx, at.next, at.cluster)
	}
	if err != nil {
		return false, err
	}
	defer resp.Body.Close()
	if at.cluster.IsZero() && at.cluster.UnmarshalText([]byte(resp.Header.Get(api.ClusterHeader))) != nil {
		at.cluster = bft.Hash{} // a node of an older release
	}
	s.body = resp.Body
	err = node.readEvents(newEvents(s, maxEvent), at, again, func(e Entry) bool { return s.yield(e, nil) })
	if errors.Is(err, ErrProtocol) || errors.Is(err, ErrOtherLog) || errors.Is(err, errEnough) || hasStatus(err, http.StatusGone) {
		return true, err
	}
	return true, node.connectionError(ctx, err)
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
		case ev.name == "block" && c.whole().blocks:
			of = new(api.Summary)
			if err := json.Unmarshal(ev.data, of); err != nil {
				return c.protocol("the stream at %s: %w", at.next, err)
			}
			continue
		case ev.name == "gap":
			var e api.Error
			if err := json.Unmarshal(ev.data, &e); err != nil {
				return c.protocol("the stream at %s: %w", at.next, err)
			}
			return c.reported(http.StatusGone, e)
		case ev.name != "value":
			continue // an event of a later version
		}
		var e Entry
		if err := json.Unmarshal(ev.data, &e); err != nil {
			return c.protocol("the stream at %s: %w", at.next, err)
		}
		if again {
			if (seen{e.Position(), e.ID}) != at.last {
				return fmt.Errorf("%s: %w: at %s it does not have value %s", c.URL(), ErrOtherLog, at.last.at, at.last.id)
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
		if e.Type != "" && !c.whole().records {
			continue
		}
		e.Of, of = of, nil
		if !yield(e) {
			return errEnough
		}
	}
}

func (c *Client) openStream(ctx context.Context, from Position, cluster bft.Hash) (*http.Response, error) {
	path := fmt.Sprint(c.URL(), "/v1/log/stream?from=", from)
	if c.whole().blocks {
		if resp, err := c.openEvents(ctx, path+withRecords+"&blocks=true", cluster); !olderNode(err) {
			return resp, err
		}
	}
	resp, err := c.openEvents(ctx, path+withRecords, cluster)
	if olderNode(err) && !c.whole().records {
		return c.openEvents(ctx, path, cluster)
	}
	return resp, err
}

func (c *Client) openEvents(ctx context.Context, url string, cluster bft.Hash) (*http.Response, error) {
	req, err := http.NewRequestWithContext(withIdling(ctx, silence), http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	req.Header.Set("Accept", "text/event-stream")
	req.Header.Set(api.CodesHeader, "true")
	if !cluster.IsZero() {
		req.Header.Set(api.ClusterHeader, cluster.String())
	}
	return c.roundTrip(ctx, c.reads, req, "text/event-stream")
}

// events parses the server-sent events of a node (HTML standard, section 9.2.6), of
// limited size. If the stream ends within an event, that event is ignored.
type events struct {
	in   *bufio.Reader
	long []byte // a line that does not fit into in
	most int    // limit for all lines of an event in bytes, with their ends and comments
}

// event is one event. An event without an id has the id of the previous one.
type event struct {
	id, name string
	data     []byte // valid until the next event is read
}

// eventBuffer is how much memory a stream keeps for events while it waits.
const eventBuffer = 64 << 10

func newEvents(r io.Reader, most int) *events {
	return &events{in: bufio.NewReaderSize(r, eventBuffer), most: most}
}

// line returns the next line without its end. It stops reading one that exceeds the limit.
func (s *events) line() ([]byte, error) {
	line, err := s.in.ReadSlice('\n')
	if err == bufio.ErrBufferFull {
		for s.long = append(s.long[:0], line...); err == bufio.ErrBufferFull && len(s.long) <= s.most; {
			line, err = s.in.ReadSlice('\n')
			s.long = append(s.long, line...)
		}
		line = s.long
	}
	if len(line) > s.most {
		return nil, bufio.ErrTooLong
	}
	if err != nil && (err != io.EOF || len(line) == 0) { // the last line may lack its end
		return nil, err
	}
	return bytes.TrimSuffix(bytes.TrimSuffix(line, []byte{'\n'}), []byte{'\r'}), nil
}

// next parses the next event into ev, which must be the previous event. At the end the
// error is io.EOF, and [bufio.ErrTooLong] if an event exceeds the limit.
func (s *events) next(ev *event) error {
	ev.name, ev.data = "", ev.data[:0]
	if s.long != nil && s.in.Buffered() == 0 { // the next large value may never come
		s.long, ev.data = nil, nil
	}
	for size, hasData := 0, false; ; {
		line, err := s.line()
		size += len(line) + 1
		switch {
		case err != nil:
			return err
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
