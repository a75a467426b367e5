package submit

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/pace"
	"abad/internal/httpio"
	"abad/internal/log/topics"
	"abad/internal/node/mempool"
	"abad/seal"
)

// Node is what submissions need from a node.
type Node interface {
	// NewID makes an id for a value.
	NewID() batch.ValueID
	// Recall returns how many values are to be enqueued, see [mempool.Pool.Recall].
	Recall(ctx context.Context, own bool, vs ...batch.Value) (unused int, known Ticket, err error)
	// Enqueue submits values, at least one, that came at this time. It copies the payloads. The
	// ticket is for the first ones; its Len says how many. An error is about the first value:
	// [mempool.ErrEmpty], [mempool.ErrTooLarge], [mempool.ErrExpired], [mempool.ErrBusy] or [node.ErrStopped].
	Enqueue(came time.Time, vs ...batch.Value) (Ticket, error)
	Limits() mempool.Limits
	Budget() mempool.Budget

	// Sealed says what becomes of a sealed value in a block, see [logstore.Reader].
	Sealed(height uint64, key seal.KeyID, flaw error) api.Sealed
	Topics() *topics.Service
}

// Ticket stands for submitted values.
type Ticket interface {
	// Len is the number of values, at least one.
	Len() int
	// StoredAt waits until value i is on this node's disk. The errors are [node.ErrStopped] and
	// those of the context, and those of Wait for a value that seems to be from the future.
	StoredAt(ctx context.Context, i int) error
	// Wait waits until value i is in a block, counted from 0. The errors are [mempool.ErrExpired], [mempool.ErrEarly],
	// [node.ErrStopped] and those of the context.
	Wait(ctx context.Context, i int) (mempool.Receipt, error)
}

// Config is what a [Service] needs.
type Config struct {
	Node Node
	// Explain returns the answer for an error of the node, or nil if the error is not for clients.
	Explain func(error) *httpio.Problem
	// Waiting has the places of submissions that wait for their blocks, and Bodies the room for their bytes. Other parts
	// use them too.
	Waiting *httpio.Quota
	Bodies  *httpio.IncomingBodies
	// TokenBytes is how many bytes a token may add to the log at once, and again each day; 0: half of what the member may.
	TokenBytes int64
	// Members is the number of members whose tokens are accepted.
	Members int
	Log     *slog.Logger
}

// Service gives the clients' values and entries to the node, and answers with their receipts.
type Service struct {
	node    Node
	explain func(error) *httpio.Problem
	log     *slog.Logger

	waiting *httpio.Quota
	bodies  *httpio.IncomingBodies
	held    *httpio.Quota // bytes of those that wait for room on the links
	turns   turns

	recent   *recent
	claiming sync.Mutex // from the look into recent until the ids are in it
	sealers  sealers
	budgets  tokenBudgets
}

// New starts nothing.
func New(conf Config) *Service {
	return &Service{
		node: conf.Node, explain: conf.Explain, log: conf.Log,
		waiting: conf.Waiting, bodies: conf.Bodies, held: httpio.NewQuota(conf.Bodies.Name, conf.Bodies.Limit/2),
		recent:  newRecent(recentValues),
		sealers: sealers{buckets: map[string]pace.Bucket{}},
		budgets: tokenBudgets{size: conf.TokenBytes, members: conf.Members, parts: map[string]parts{}},
	}
}

// Submitted looks, without waiting, at a value that was submitted here lately. known says whether there is one. While it is
// in no block, the error is [context.Canceled].
func (s *Service) Submitted(ctx context.Context, id batch.ValueID) (_ mempool.Receipt, known bool, _ error) {
	h, known := s.recent.find(id)
	if !known {
		return mempool.Receipt{}, false, nil
	}
	now, cancel := context.WithCancel(ctx)
	cancel() // so that Wait does not wait
	receipt, err := h.ticket.Wait(now, h.at)
	return receipt, true, err
}
