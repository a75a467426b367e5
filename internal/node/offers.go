package node

import (
	"context"

	"abad/batch"
	"abad/bft"
	"abad/internal/replica"
	"abad/ledger"
)

// launchSealed launches the batches that do not wait for an epoch.
func (d *driver) launchSealed(ctx context.Context) error {
	for {
		b, err := d.batcher.next(ctx)
		if err != nil {
			return nil
		}
		hold, err := d.launch(b)
		if err != nil {
			return err
		}
		if d.tell(ctx, hold) != nil {
			return nil
		}
		// Wait, so that batches are launched one by one. A link that gets more pushes than it has
		// streams drops some, and peers would have to request those.
		if err := hold.stored(); err != nil {
			return err
		}
	}
}

// ownBatches is the author of a node's own batches in its store. The node's number can be another one in
// the next era.
const ownBatches bft.ID = bft.MaxNodes

// launch stores a batch and sends it to the peers.
func (d *driver) launch(b *ownBatch) (queuedBatch, error) {
	digest := batch.Digest(b.data)
	names, err := batch.Check(b.data)
	if err != nil {
		b.fail(ErrStopped)
		return queuedBatch{}, err
	}
	d.intake.noProposals.examine(digest, b.data)
	queued := d.store.QueueBatch(digest, ownBatches, b.data)
	stored := func() error {
		err := queued()
		if err == nil {
			b.result.markStored()
		}
		return err
	}
	d.tracker.launching()
	d.batcher.launched(digest, b)
	d.tracker.launched()
	out := queuedBatch{replica.Batch{Hold: ledger.Hold{Digest: digest, Author: d.self, Values: names}}, stored}
	if len(b.data) <= maxSmall {
		out.Data = b.data
	} else {
		d.tracker.offer(digest)
	}
	return out, nil
}
