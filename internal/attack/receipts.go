package attack

import (
	"context"
	"fmt"
	"sync"
	"time"

	"abad/batch"
	"abad/client"
	"abad/internal/pace"
)

// Receipts are those that clients got. The log has to keep to them.
type Receipts struct {
	mu  sync.Mutex
	got []client.Receipt
}

// Add takes an answer.
func (r *Receipts) Add(a client.Answer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if a.Err == nil {
		r.got = append(r.got, a.Receipt)
	}
}

// Check reads the log of a node. Lost are receipts whose value is not where they say, twice are
// all values that the log has again, whoever submitted them.
func (r *Receipts) Check(ctx context.Context, node *client.Client) (lost, twice int, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	last := uint64(0)
	for _, receipt := range r.got {
		last = max(last, receipt.Block)
	}
	for {
		status, err := node.Status(ctx)
		if err == nil && status.Height >= last {
			break
		}
		if pace.Sleep(ctx, 50*time.Millisecond); ctx.Err() != nil {
			return 0, 0, fmt.Errorf("a node does not come to block %d: %w", last, context.Cause(ctx))
		}
	}
	places := map[client.Position]batch.ValueID{}
	names := map[batch.Name]bool{}
	for e, err := range node.Log(ctx, client.Position{}) {
		if err != nil {
			return 0, 0, err
		}
		places[e.Position()] = e.ID
		name := batch.Value{ID: e.ID, Payload: e.Value}.Name()
		if names[name] {
			twice++
		}
		names[name] = true
	}
	for _, receipt := range r.got {
		if places[client.Position{Block: receipt.Block, Index: receipt.Index}] != receipt.ID {
			lost++
		}
	}
	return lost, twice, nil
}
