package node

import (
	"context"
	"crypto/rand"
	"time"

	"abad/batch"
	"abad/internal/logstore"
)

// Receipt says where in the log a value is.
type Receipt = logstore.Receipt

// Enqueue submits the first value, and as many of the others as fit into the same batch. The ticket
// says how many. It copies the payloads and returns at once. [Receipt.Took] counts from came. The
// errors are those of the first value: [ErrEmpty], [ErrTooLarge], [ErrBusy], [ErrStopped] and
// [ErrExpired].
func (n *Node) Enqueue(came time.Time, vs ...batch.Value) (*Ticket, error) {
	return n.batcher.enqueue(came, vs...)
}

// NewID makes an id for a value. It contains the current time, or the time of the last block if
// that is later. Otherwise a node with a slow clock would make values that the log takes for old
// ones.
func (n *Node) NewID() batch.ValueID {
	var random [16]byte
	rand.Read(random[:]) // never fails
	now := uint64(max(0, n.config.hooks.now().UnixMilli()))
	return batch.NewID(max(now, n.head.logTime.Load()), random)
}

// Submit enqueues a value and waits for its receipt.
func (n *Node) Submit(ctx context.Context, v batch.Value) (Receipt, error) {
	t, err := n.Enqueue(time.Now(), v)
	if err != nil {
		return Receipt{}, err
	}
	return t.Wait(ctx, 0)
}

// Outcome says how a submission ended.
type Outcome string

// The outcomes. Empty and too large are mistakes of the client. Busy and stopped are failures of
// the node.
const (
	OutcomeAccepted Outcome = "accepted" // it will be in the log
	OutcomeBusy     Outcome = "busy"
	OutcomeStopped  Outcome = "stopped"
	OutcomeEmpty    Outcome = "empty"
	OutcomeTooLarge Outcome = "too_large"
)

// outcomes has the error of each outcome.
var outcomes = map[Outcome]error{
	OutcomeAccepted: nil, OutcomeBusy: ErrBusy, OutcomeStopped: ErrStopped, OutcomeEmpty: ErrEmpty, OutcomeTooLarge: ErrTooLarge,
}
