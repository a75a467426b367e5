package server

import (
	"context"
	"io"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/node"
	"abad/internal/node/attester"
	"abad/internal/node/mempool"
	"abad/internal/node/outcomes"
	"abad/internal/node/peers"
	"abad/internal/server/read"
	"abad/internal/server/submit"
	"abad/internal/server/votes"
)

// Node is what the API needs from a node. [Of] converts a *node.Node.
type Node interface {
	read.Source
	submit.Node
	votes.Node

	// SignHeight signs the height in a status that was taken after a fresh read.
	SignHeight(s api.Status, nonce string) []byte
	// WaitOutcomes waits until decisions and agreements show all that the log has up to a height.
	WaitOutcomes(ctx context.Context, height uint64) error

	// These show what the node does.
	Stats() api.Stats
	Epochs(ctx context.Context) (api.Epochs, error)
	Epoch(epoch uint64) (api.EpochView, error)
	Activity() api.Activity
	Links(ctx context.Context) (api.Links, error)

	// Backup writes a copy of the store.
	Backup(w io.Writer) error
}

// Of converts a node for the API.
func Of(n *node.Node) Node { return nodeAdapter{n, n.Mempool, n.Outcomes, n.Attester, n.Reports} }

// nodeAdapter joins the parts of a node. It adapts the result types with a ticket, because Go needs exactly the same type.
type nodeAdapter struct {
	*node.Node
	*mempool.Pool
	*outcomes.Service
	*attester.Attester
	*peers.Reports
}

func (a nodeAdapter) Enqueue(came time.Time, vs ...batch.Value) (submit.Ticket, error) {
	t, err := a.Pool.Enqueue(came, vs...)
	if err != nil {
		return nil, err // a nil *mempool.Ticket would make a non-nil interface
	}
	return t, nil
}

func (a nodeAdapter) Recall(ctx context.Context, own bool, vs ...batch.Value) (int, submit.Ticket, error) {
	unused, known, err := a.Pool.Recall(ctx, own, vs...)
	if known == nil {
		return unused, nil, err
	}
	return unused, known, err
}
