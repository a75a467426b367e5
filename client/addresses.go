package client

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"sync"
	"time"

	"abad/api"
)

const (
	// resolveAge is how long the addresses of a name are used without asking again. Those of containers change with each restart.
	resolveAge = 5 * time.Second
	// maxAddresses limits the requests that one name can cause.
	maxAddresses = 64
)

// hostName is the host of a URL, unless that is an IP address. If it has several addresses, they form a group: a client of their own,
// whose tours choose among them. Seen from outside, the name stays one node with one voice. Its addresses may all lead to the same
// node, and whoever controls it could add more.
type hostName struct {
	host string
	node *Client

	mu    sync.Mutex
	ips   []netip.Addr  // sorted
	group *Client       // nil unless there are several
	asked time.Time     // when the last lookup began
	due   time.Time     // until when requests wait for it
	ended chan struct{} // closed at its end
}

// address is what a client has that stands for one address of a name. Its URL has the name, so TLS verifies that.
type address struct {
	group   *Client
	place   int // in group.each
	checked *checked
}

// hostNameOf returns nil if the client does not choose the address of a node.
func hostNameOf(node *Client) *hostName {
	u, _ := url.Parse(node.URL()) // New has checked it
	if _, err := netip.ParseAddr(u.Hostname()); err == nil {
		return nil
	}
	if proxy, err := http.ProxyFromEnvironment(&http.Request{URL: u}); proxy != nil || err != nil {
		return nil
	}
	return &hostName{host: u.Hostname(), node: node}
}

func resolve(ctx context.Context, host string) ([]netip.Addr, error) {
	return net.DefaultResolver.LookupNetIP(ctx, "ip", host)
}

// lookUp returns the group, or nil.
func (h *hostName) lookUp(ctx context.Context) *Client {
	if h == nil || h.node.of.resolve == nil {
		return nil
	}
	h.mu.Lock()
	if now := time.Now(); h.ended == nil || now.Sub(h.asked) > resolveAge {
		if h.ended == nil {
			h.due = now.Add(lookWait)
		} else if h.group != nil {
			h.due = now.Add(leastPatience)
		}
		h.asked, h.ended = now, make(chan struct{})
		go h.refresh(h.ended)
	}
	wait, ended := time.Until(h.due), h.ended
	h.mu.Unlock()
	if wait > 0 {
		select {
		case <-ended:
		case <-time.After(wait):
		case <-ctx.Done():
		}
	}
	return h.known()
}

// known returns the group by the last lookup, or nil.
func (h *hostName) known() *Client {
	if h == nil {
		return nil
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.group
}

// refresh keeps the last addresses if the lookup fails. If there were none, the dial reports the error.
func (h *hostName) refresh(ended chan<- struct{}) {
	defer close(ended)
	ctx, cancel := context.WithTimeout(context.Background(), resolveAge)
	defer cancel()
	found, err := h.node.of.resolve(ctx, h.host)
	var ips []netip.Addr
	for _, ip := range found {
		if ip = ip.Unmap(); len(ips) < maxAddresses && !slices.Contains(ips, ip) {
			ips = append(ips, ip)
		}
	}
	sorted := slices.SortedFunc(slices.Values(ips), netip.Addr.Compare)
	h.mu.Lock()
	defer h.mu.Unlock()
	if err != nil || slices.Equal(sorted, h.ips) {
		return
	}
	if h.group != nil {
		h.group.closeIdle()
	}
	if h.ips, h.group = sorted, nil; len(ips) > 1 {
		h.group = h.newGroup(ips)
	}
}

func (h *hostName) newGroup(ips []netip.Addr) *Client {
	whole := h.node.of
	g := &Client{isGroup: true, now: whole.now, sealing: sealing{trusted: whole.trusted()}}
	g.reports.nodes, g.notices.to, g.notices.told = make([]reporter, len(ips)), h.pass, map[string]time.Time{}
	for i, ip := range ips {
		node := &Client{nodes: nodes{urls: h.node.nodes.urls}, of: whole, index: h.node.index, connections: whole.connectTo(ip)}
		node.at = &address{group: g, place: i, checked: node.newChecked(node.URL())}
		g.nodes.urls, g.each = append(g.nodes.urls, ip.String()), append(g.each, node)
	}
	return g
}

// pass passes on that a group has left an address, or has only one that is not ready. One where nothing listens is no news:
// localhost has one at most nodes.
func (h *hostName) pass(n Notice) {
	if url := h.node.URL(); n.Next != "" && !notListening(n.Err) || n.Stale && n.Err != errUnconfirmed {
		why := fmt.Sprintf("at %s: %s", n.URL, strings.TrimPrefix(plainly(url, n.Err), url+": "))
		h.node.notify(Notice{URL: url, Err: hidden{n.Err, why}, Next: n.Next, Stale: n.Stale})
	}
}

// spread takes a job to the addresses of the client's first node.
func (c *Client) spread(ctx context.Context, j job) error {
	g := c.name.lookUp(ctx)
	if g == nil {
		return j.ask(ctx, c)
	}
	asked, denials := 0, 0
	var denial error
	each := job{need: j.need, skip: j.skip, stuck: j.stuck, hasty: j.hasty, ask: func(ctx context.Context, node *Client) error {
		err := j.ask(ctx, node)
		if asked++; j.need != writing && isDenial(err) {
			denial, denials = err, denials+1
		}
		return err
	}}
	var left time.Duration
	if len(c.whole().each) == 1 && j.need != writing && !j.retried && !j.hasty { // there is no other hope, and nobody else retries
		left = patience(ctx, proxyPatience)
	}
	err := outwaitProxy(ctx, left, func() error { return g.tour(ctx, each) })
	switch {
	case denials > 0 && denials == asked && ctx.Err() == nil: // how far it counts is for the caller to say, as with any node
		return denial
	case asked == 0 && j.barred != nil && errors.Is(err, ErrOtherLog):
		j.barred(c, err)
	}
	return err
}

// useless reports whether an address certainly cannot do a job. Its error must not hide that of another address of the name.
func useless(why error) bool {
	return errors.Is(why, ErrUnreachable) && !untrusted(why) || codeOf(why) == api.CodeReadOnly
}

// choices returns how many addresses the client can choose from.
func (c *Client) choices() (count int) {
	for _, node := range c.whole().each {
		listening := 0
		if g := node.name.known(); g != nil {
			listening = len(g.each)
			for _, err := range g.reports.failures() {
				if notListening(err) {
					listening--
				}
			}
		}
		count += max(listening, 1)
	}
	return count
}

// Addresses returns a client for each IP address of the host in [Config].URL, as abad follow needs them. Several may lead to one
// node. They support [Client.Status] and [Client.FreshStatus], and need no Close.
func (c *Client) Addresses(ctx context.Context) []*Client {
	if g := c.name.lookUp(ctx); g != nil {
		return slices.Clone(g.each)
	}
	return []*Client{c}
}

// NextAddress makes the client begin with another IP address of the host in [Config].URL, if it has one. That is for callers who
// check answers themselves, like those of [Client.RawBlocks].
func (c *Client) NextAddress() {
	if g := c.name.known(); g != nil {
		g.nodes.leave(int(g.nodes.at.Load()))
	}
}
