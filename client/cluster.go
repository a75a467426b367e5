package client

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"net/http/httptrace"
	"sync/atomic"

	"abad/api"
	"abad/bft"
)

// Bind ties the client to the cluster with this id, which [Client.Status] reports. A long-running program needs that,
// because an address can change hands. From then on, a request to a node of a different cluster fails with an [*Error]
// that has status 412 and matches [ErrOtherLog]. The zero id removes the binding.
//
// Each request names the cluster. Nodes of version 0.1.1 and earlier ignore that, so the client uses a connection
// only after a status that came on it, or on a newer one. Behind a proxy that keeps the connection open, such a node goes
// unnoticed until the next call of Status.
func (c *Client) Bind(cluster bft.Hash) {
	if cluster.IsZero() {
		c.bound.Store(nil)
		return
	}
	b := &binding{cluster: cluster, name: cluster.String()}
	for _, url := range c.nodes.urls {
		b.nodes = append(b.nodes, c.newChecked(url))
	}
	c.dials.Add(1) // the addresses of names may have been checked for another cluster
	c.bound.Store(b)
}

// binding is the cluster of a client.
type binding struct {
	cluster bft.Hash
	name    string // cluster, as in a header
	nodes   []*checked
}

// checked says up to which connection a node is known to be in the cluster.
type checked struct {
	probe *Client       // of this node alone, and not bound
	turn  chan struct{} // held by who asks; the others share the answer
	dials atomic.Uint64 // [Client.dials] before the last request for the status that had the right answer
}

func (c *Client) newChecked(url string) *checked {
	probe := &Client{nodes: nodes{urls: []string{url}}, connections: connections{reads: c.probes}, token: c.whole().token, now: c.whole().now}
	return &checked{probe: probe, turn: make(chan struct{}, 1)}
}

// link is a connection of submissions or reads. It leads to one process for as long as it lasts.
type link struct {
	net.Conn
	peer atomic.Pointer[peer] // nil: unknown
}

// peer is who answers on a connection. That takes the URL, because a connection to a proxy can serve several nodes.
type peer struct {
	url     string
	cluster bft.Hash
}

// linkOf returns nil for the connection of a probe.
func linkOf(conn net.Conn) *link {
	if secure, ok := conn.(*tls.Conn); ok {
		return linkOf(secure.NetConn())
	}
	l, _ := conn.(*link)
	return l
}

func (l *link) leadsTo(p peer) bool {
	if l == nil {
		return false
	}
	known := l.peer.Load()
	return known != nil && *known == p
}

func (l *link) remember(p peer) {
	if l != nil {
		l.peer.Store(&p)
	}
}

// statusKey marks the context of a request for the status. That needs no check first, since its answer is one.
type statusKey struct{}

// check compares the cluster that a node is in.
func (b *binding) check(cluster bft.Hash) error {
	if b == nil || cluster == b.cluster {
		return nil
	}
	return &Error{
		Status:  http.StatusPreconditionFailed,
		Code:    api.CodeOtherCluster,
		Message: fmt.Sprintf("this node is in cluster %s, and the request is for cluster %s", cluster.Short(), b.cluster.Short()),
		Hint:    "this address belongs to another cluster: use a node of your cluster",
	}
}

// unsent is why a request did not leave.
type unsent struct{ error }

func (u unsent) Unwrap() error { return u.error }

// guard returns req for the client's cluster, if it is bound. If the request is kept from a node, stopped gets the
// reason.
func (c *Client) guard(req *http.Request, stopped *error) *http.Request {
	b, ctx := c.whole().bound.Load(), req.Context()
	if b == nil {
		return req
	}
	req.Header.Set(api.ClusterHeader, b.name)
	if ctx.Value(statusKey{}) != nil {
		return req
	}
	node, ours := b.nodes[c.index], peer{c.URL(), b.cluster}
	if c.at != nil {
		node = c.at.checked
	}
	return req.WithContext(httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GotConn: func(got httptrace.GotConnInfo) { // in this goroutine, before anything is written
			if l := linkOf(got.Conn); *stopped == nil && !l.leadsTo(ours) {
				if *stopped = c.whole().checkNode(ctx, b, node); *stopped == nil {
					l.remember(ours)
				}
			}
			if *stopped != nil {
				got.Conn.Close()
				if req.Body != nil {
					req.Body.Close() // package http would wait for more of a pipeline's
				}
			}
		},
	}))
}

// checkNode asks a node for its cluster, unless it has answered that on a connection that is newer than all others.
// Those then lead to the same process, or to one that has given up the address.
func (c *Client) checkNode(ctx context.Context, b *binding, node *checked) error {
	needed := c.dials.Load()
	if node.dials.Load() >= needed {
		return nil
	}
	select {
	case node.turn <- struct{}{}:
		defer func() { <-node.turn }()
	case <-ctx.Done():
		return context.Cause(ctx)
	}
	if node.dials.Load() >= needed {
		return nil
	}
	dials := c.dials.Load()
	r, err := node.probe.status(ctx, "")
	if err == nil {
		err = b.check(r.cluster)
	}
	if err == nil {
		node.dials.Store(dials)
	}
	return err
}
