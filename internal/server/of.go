package server

import (
	"time"

	"abad/batch"
	"abad/internal/node"
)

// Of converts a node for the API.
func Of(n *node.Node) Node { return nodeAdapter{n} }

// nodeAdapter adapts the result type of Enqueue, because Go needs exactly the same type.
type nodeAdapter struct{ *node.Node }

func (a nodeAdapter) Enqueue(came time.Time, vs ...batch.Value) (Ticket, error) {
	t, err := a.Node.Enqueue(came, vs...)
	if err != nil {
		return nil, err // a nil *node.Ticket would make a non-nil interface
	}
	return t, nil
}
