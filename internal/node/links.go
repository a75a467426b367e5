package node

import (
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/codec"
	"abad/internal/wire"
)

const (
	// linksTTL is how old the answer of [Node.Links] can be. Round-trip times are averages over
	// longer periods, and it takes seconds to notice a lost link.
	linksTTL = time.Second
	// maxReport is the maximum size of a peer's answer: 255 links of at most 16 bytes each, and a change of
	// the members. That has a line for each of at most 108 new ones.
	maxReport = 8<<10 + 64<<10
)

// Link is a link to another node, as seen from one end.
type Link struct {
	_      struct{} `cbor:",toarray"`
	Up     bool
	Micros uint32 // smoothed round-trip time; 0 while the link is down
	Faults uint64 // messages from the other node that no correct node sends
}

// linkView is what one node says about its links. Nobody can check what a peer says.
type linkView struct {
	Node  bft.ID
	Err   error  // why there is no answer; then Links is nil
	Links []Link // in roster order; the node's own entry is zero
	Wants []byte // the change of the members that its operator wants, see [Node.Want]; nil: none
}

// Want sets what this node tells the others that its operator wants.
func (n *Node) Want(change []byte) { n.wants.Store(&change) }

func (n *Node) wanted() []byte {
	if w := n.wants.Load(); w != nil && !n.handing.Load() {
		return *w
	}
	return nil
}

// Wants returns what the operator of each node wants, in roster order: nil if nothing, or if the
// node does not answer. Callers must not change the bytes.
func (n *Node) Wants(ctx context.Context) ([][]byte, error) {
	views, err := n.recentViews(ctx)
	wants := make([][]byte, len(views))
	for i, v := range views {
		wants[i] = v.Wants
	}
	return wants, err
}

// Links returns what each node says about its links.
func (n *Node) Links(ctx context.Context) (api.Links, error) {
	views, err := n.recentViews(ctx)
	all := api.Links{Views: make([]api.View, len(views))}
	for i, v := range views {
		view := api.View{Node: v.Node, Links: make([]api.Link, len(v.Links))}
		if v.Err != nil {
			view.Error = v.Err.Error()
		}
		for j, l := range v.Links {
			view.Links[j] = api.Link{Up: l.Up, RTT: float64(l.Micros) / 1000, Faults: l.Faults}
		}
		all.Views[i] = view
	}
	return all, err
}

// recentViews asks all peers about their links, and returns the answers in roster order. They are at
// most a second old. Callers must not change the result.
func (n *Node) recentViews(ctx context.Context) ([]linkView, error) {
	select {
	case n.links.turn <- struct{}{}:
		defer func() { <-n.links.turn }()
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	if time.Since(n.links.updated) < linksTTL {
		return n.links.list, nil
	}
	list, err := n.askForLinks(ctx)
	if err == nil {
		n.links.list, n.links.updated = list, time.Now()
	}
	return list, err
}

// linkViews has the last answers of the peers.
type linkViews struct {
	turn    chan struct{} // capacity 1: held while somebody asks the peers
	updated time.Time
	list    []linkView
}

// Why a peer's view is missing.
var (
	errNoLink   = errors.New("no connection to this node")
	errNoAnswer = errors.New("no answer")
)

func (n *Node) askForLinks(ctx context.Context) ([]linkView, error) {
	views := make([]linkView, n.quorum.All())
	own := n.ownLinks()
	for id := range n.quorum.IDs() {
		views[id] = linkView{Node: id, Err: errNoAnswer}
	}
	views[n.config.Self] = linkView{Node: n.config.Self, Links: own, Wants: n.wanted()}
	_ = n.peers.askAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		v := linkView{Node: id, Err: errNoLink}
		if own[id].Up {
			v.Links, v.Wants, v.Err = n.linksOf(ctx, id)
		}
		return func() bool { views[id] = v; return false }, ctx.Err()
	})
	return views, context.Cause(ctx)
}

func (n *Node) ownLinks() []Link {
	links := make([]Link, n.quorum.All())
	for i, p := range n.transport.Stats().Peers {
		links[i] = Link{Up: p.Up, Micros: uint32(min(p.RTT.Microseconds(), math.MaxUint32)), Faults: n.driver.faults.count(bft.ID(i))}
	}
	return links
}

func (n *Node) linksOf(ctx context.Context, id bft.ID) (links []Link, wants []byte, err error) {
	answer, err := n.transport.Request(ctx, id, wire.AskLinks, nil, maxReport, nil)
	if err != nil {
		return nil, nil, err
	}
	return decodeLinks(answer, id, n.quorum.All())
}

// report answers [wire.AskLinks].
type report struct {
	Links []Link `cbor:"0,keyasint"`
	Wants []byte `cbor:"1,keyasint,omitempty"`
}

// errReport: the answer does not fit the roster.
var errReport = errors.New("its response is malformed")

// decodeLinks decodes a peer's answer. nodes is the size of the roster.
func decodeLinks(data []byte, from bft.ID, nodes int) (links []Link, wants []byte, err error) {
	var r report
	if err := codec.Unmarshal(data, &r); err != nil {
		return nil, nil, fmt.Errorf("%w: %w", errReport, err)
	}
	if len(r.Links) != nodes {
		return nil, nil, fmt.Errorf("%w: %d connections in a membership of %d nodes", errReport, len(r.Links), nodes)
	}
	r.Links[from] = Link{}
	for i := range r.Links {
		if !r.Links[i].Up {
			r.Links[i].Micros = 0
		}
	}
	return r.Links, r.Wants, nil
}
