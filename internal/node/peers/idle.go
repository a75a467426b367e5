package peers

import (
	"context"
	"time"

	"abad/bft"
)

// idlePatience is how long a node has to say whether it votes, besides the round trips. One that says nothing is not idle.
const idlePatience = 500 * time.Millisecond

// idleNodes has the last answers of [Reports.recentlyIdle].
type idleNodes struct {
	turn    chan struct{} // capacity 1: held while somebody asks
	updated time.Time
	nodes   bft.IDSet
}

// recentlyIdle returns the nodes that say that they do not vote: they are halted, or have lost their stores. It asks at
// most once in [linksTTL].
func (r *Reports) recentlyIdle(ctx context.Context) bft.IDSet {
	select {
	case r.idle.turn <- struct{}{}:
		defer func() { <-r.idle.turn }()
	case <-ctx.Done():
		return bft.IDSet{}
	}
	if time.Since(r.idle.updated) < linksTTL {
		return r.idle.nodes
	}
	limited, cancel := context.WithTimeout(ctx, idlePatience+r.peers.Trips(2))
	defer cancel()
	var nodes bft.IDSet
	if !r.Votes(limited) {
		nodes.Add(r.peers.Self)
	}
	_ = r.peers.AskUntil(limited, func(ctx context.Context, id bft.ID) (func() bool, error) {
		idle := false
		if r.peers.Answers(id) {
			h, err := AskHoldings.Ask(ctx, r.peers, id, Nothing{})
			idle = err == nil && !h.Votes
		}
		return func() bool {
			if idle {
				nodes.Add(id)
			}
			return false
		}, nil
	})
	if ctx.Err() == nil {
		r.idle.nodes, r.idle.updated = nodes, time.Now()
	}
	return nodes
}
