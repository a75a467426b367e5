package client

import (
	"io"
	"net/http"
	"time"
)

// SetTransport replaces all connections by rt.
func (c *Client) SetTransport(rt http.RoundTripper) {
	c.submits.Transport, c.reads.Transport = rt, rt
}

// SetClock makes this machine's clock wrong by so much.
func (c *Client) SetClock(ahead time.Duration) {
	c.now = func() time.Time { return time.Now().Add(ahead) }
}

// Limits that tests need.
const (
	MaxEvent      = maxEvent
	MaxReceipt    = maxReceipt
	MaxRetryAfter = maxRetryAfter
	Silence       = silence
	DefaultWait   = defaultWait
	KeyAge        = keyAge
	Grace         = grace
)

// Event is a server-sent event.
type Event struct{ ID, Name, Data string }

// ReadEvents parses all events. It returns the error at the end, or nil for io.EOF.
func ReadEvents(r io.Reader, most int) (list []Event, err error) {
	in := newEvents(r, most)
	for ev := (event{}); ; {
		if err := in.next(&ev); err == io.EOF {
			return list, nil
		} else if err != nil {
			return list, err
		}
		list = append(list, Event{ev.id, ev.name, string(ev.data)})
	}
}
