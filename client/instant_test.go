package client_test

import (
	"context"
	"time"

	"abad/batch"
	"abad/internal/node/mempool"
	"abad/internal/server/submit"
	"abad/internal/testing/apitest"
)

// instant is a node that answers at once that a value is in block 1, and stores
// nothing. It is for measuring everything in front of a node.
type instant struct{ *apitest.Log }

func (instant) Enqueue(_ time.Time, vs ...batch.Value) (submit.Ticket, error) {
	return placed(len(vs)), nil
}

type placed int

func (p placed) Len() int { return int(p) }

func (p placed) StoredAt(context.Context, int) error { return nil }

func (p placed) Wait(context.Context, int) (mempool.Receipt, error) {
	return mempool.Receipt{Block: 1}, nil
}
