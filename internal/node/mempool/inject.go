package mempool

import (
	"context"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
)

// The node's tests use these to put a pool where only a faulty member could.

// Overdraw charges bytes to what was pulled for a proposer.
func (p *Pool) Overdraw(proposer bft.ID, bytes int) {
	_, _ = p.budget.take(account{proposer, true}, bytes, true)
}

// Inject takes in a batch as if a member had pushed it, or listed it.
func (p *Pool) Inject(ctx context.Context, from bft.ID, pulled bool, data []byte) error {
	return p.intake.accept(ctx, account{from, pulled}, batch.Digest(data), data, false)
}

// StopTrickle keeps the pool from pulling sealed values for a proposer beyond its limit. It must come before [Pool.Run].
func (p *Pool) StopTrickle(proposer bft.ID) {
	var never pace.Bucket
	never.Add(time.Hour, time.Now())
	p.batcher.load.trickle[account{proposer, true}] = never
}
