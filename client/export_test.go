package client

import (
	"context"
	"io"
	"net/http"
	"net/netip"
	"slices"
	"time"
)

// SetTransport replaces all connections by rt.
func (c *Client) SetTransport(rt http.RoundTripper) {
	c.submits.Transport, c.reads.Transport, c.resolve = rt, rt, nil
}

// SetResolver replaces the name server.
func (c *Client) SetResolver(resolve func(host string) []netip.Addr) {
	c.resolve = func(_ context.Context, host string) ([]netip.Addr, error) { return resolve(host), nil }
}

// SetTransports replaces the connections to the addresses of names.
func (c *Client) SetTransports(to func(netip.Addr) http.RoundTripper) {
	c.connectTo = func(ip netip.Addr) connections {
		via := &http.Client{Transport: to(ip), CheckRedirect: c.reads.CheckRedirect}
		return connections{via, via, via}
	}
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

// Straggles reports whether a request that nobody needs is under way at a node.
func (c *Client) Straggles(node int) bool {
	s := c.each[node].straggler.Load()
	return s != nil && s.ctx.Err() == nil
}

// AwaitReports returns when no request for a status is under way.
func (c *Client) AwaitReports() {
	for {
		changed := c.reports.changed.Next()
		c.reports.mu.Lock()
		open := slices.ContainsFunc(c.reports.nodes, func(r reporter) bool { return r.cancel != nil })
		if c.reports.mu.Unlock(); !open {
			return
		}
		<-changed
	}
}
