package peers

import (
	"context"
	"errors"
	"fmt"
	"math"
	"sync/atomic"
	"time"

	"abad/api"
	"abad/bft"
	"abad/internal/base/names"
	"abad/internal/log/health"
)

const (
	// linksTTL is how old the answer of [Reports.Links] can be. Round-trip times are averages over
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
	Wants []byte // the change of the members that its operator wants, see [Reports.Want]; nil: none
}

// Reports exchanges what each node says about its links, and which change of the members its operator wants.
type Reports struct {
	// Votes reports whether this node votes, and Names are those of the members. They must be set before the transport runs.
	Votes func(context.Context) bool
	Names names.List

	peers Peers
	wants atomic.Pointer[[]byte]

	turn    chan struct{} // capacity 1: held while somebody asks the peers
	updated time.Time
	list    []linkView // their last answers

	idle idleNodes
}

// NewReports serves [AskLinks].
func NewReports(p Peers) *Reports {
	r := &Reports{Votes: func(context.Context) bool { return true }, peers: p, turn: make(chan struct{}, 1)}
	r.idle.turn = make(chan struct{}, 1)
	AskLinks.Serve(p, func(context.Context, bft.ID, Nothing) (report, error) { return report{r.ownLinks(), r.Wanted()}, nil })
	return r
}

// Want sets what this node tells the others that its operator wants.
func (r *Reports) Want(change []byte) { r.wants.Store(&change) }

func (r *Reports) Wanted() []byte {
	if w := r.wants.Load(); w != nil {
		return *w
	}
	return nil
}

// Wants returns what the operator of each node wants, in roster order: nil if nothing, or if the
// node does not answer. Callers must not change the bytes.
func (r *Reports) Wants(ctx context.Context) ([][]byte, error) {
	views, err := r.recentViews(ctx)
	wants := make([][]byte, len(views))
	for i, v := range views {
		wants[i] = v.Wants
	}
	return wants, err
}

// Links returns what each node says about its links, and what follows from that.
func (r *Reports) Links(ctx context.Context) (api.Links, error) {
	asked := make(chan bft.IDSet)
	go func() { asked <- r.recentlyIdle(ctx) }()
	views, err := r.recentViews(ctx)
	all := api.Links{Views: make([]api.View, len(views))}
	idle := <-asked
	for i, v := range views {
		view := api.View{Node: v.Node, Idle: idle.Has(v.Node), Links: make([]api.Link, len(v.Links))}
		if v.Err != nil {
			view.Error = v.Err.Error()
		}
		for j, l := range v.Links {
			view.Links[j] = api.Link{Up: l.Up, RTT: float64(l.Micros) / 1000, Faults: l.Faults}
		}
		all.Views[i] = view
	}
	health.Judge(&all, r.peers.Quorum, r.peers.Self, r.Names)
	return all, err
}

// recentViews asks all peers about their links, and returns the answers in roster order. They are at
// most a second old. Callers must not change the result.
func (r *Reports) recentViews(ctx context.Context) ([]linkView, error) {
	select {
	case r.turn <- struct{}{}:
		defer func() { <-r.turn }()
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
	if time.Since(r.updated) < linksTTL {
		return r.list, nil
	}
	list, err := r.askForLinks(ctx)
	if err == nil {
		r.list, r.updated = list, time.Now()
	}
	return list, err
}

// Why a peer's view is missing.
var (
	errNoLink   = errors.New("no connection to this node")
	errNoAnswer = errors.New("no answer")
)

func (r *Reports) askForLinks(ctx context.Context) ([]linkView, error) {
	views := make([]linkView, r.peers.Quorum.All())
	own := r.ownLinks()
	for id := range r.peers.Quorum.IDs() {
		views[id] = linkView{Node: id, Err: errNoAnswer}
	}
	views[r.peers.Self] = linkView{Node: r.peers.Self, Links: own, Wants: r.Wanted()}
	_ = r.peers.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		v := linkView{Node: id, Err: errNoLink}
		if own[id].Up {
			v.Links, v.Wants, v.Err = askLinks(ctx, r.peers, id, len(views))
		}
		return func() bool { views[id] = v; return false }, ctx.Err()
	})
	return views, context.Cause(ctx)
}

func (r *Reports) ownLinks() []Link {
	links := make([]Link, r.peers.Quorum.All())
	for i, p := range r.peers.Stats().Peers {
		links[i] = Link{Up: p.Up, Micros: uint32(min(p.RTT.Microseconds(), math.MaxUint32)), Faults: r.peers.Faults.Accused(bft.ID(i))}
	}
	return links
}

// report answers [AskLinks].
type report struct {
	Links []Link `cbor:"0,keyasint"`
	Wants []byte `cbor:"1,keyasint,omitempty"`
}

// askLinks asks a peer for its report. nodes is the size of the roster.
func askLinks(ctx context.Context, via Requester, from bft.ID, nodes int) (links []Link, wants []byte, err error) {
	r, err := AskLinks.Ask(ctx, via, from, Nothing{})
	if err != nil {
		return nil, nil, err
	}
	if len(r.Links) != nodes {
		return nil, nil, fmt.Errorf("%w: %d connections in a membership of %d nodes", ErrMalformed, len(r.Links), nodes)
	}
	r.Links[from] = Link{}
	for i := range r.Links {
		if !r.Links[i].Up {
			r.Links[i].Micros = 0
		}
	}
	return r.Links, r.Wants, nil
}
