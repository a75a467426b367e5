package node

import (
	"fmt"
	"time"

	"abad/batch"
	"abad/internal/logstore"
	"abad/ledger"
)

// restore brings the ledger to where the store is: blocks, batches, journal.
func (d *driver) restore() error {
	if err := d.restoreBlocks(); err != nil {
		return err
	}
	for p := range d.store.Pending() {
		data, err := logstore.ReadBatch(d.store, p.Digest)
		if err != nil {
			return err
		}
		names, err := batch.Check(data)
		if err != nil {
			return fmt.Errorf("stored batch %s: %w", p.Digest.Short(), err)
		}
		if !d.quorum.Valid(p.Author) { // it is ownBatches, or was a member once
			p.Author = d.self
		}
		d.intake.charge(p.Digest, pendingBatch{account: account{id: p.Author}, size: int64(p.Size), listed: true}) // as far as is known
		d.input(ledger.Hold{Digest: p.Digest, Author: p.Author, Values: names})
	}
	if err := d.decider.restore(); err != nil {
		return err
	}
	for _, epoch := range d.store.Epochs() {
		if epoch >= firstTopic {
			continue
		}
		err := d.store.Journal(epoch, func(data []byte) error {
			entry, err := ledger.DecodeEntry(d.quorum, data)
			if err != nil {
				return err
			}
			return d.replica.Replay(time.Now(), epoch, entry)
		})
		if err != nil {
			return fmt.Errorf("journal of epoch %d: %w", epoch, err)
		}
	}
	certified := d.replica.Log().CertifiedHeight()
	d.head.certified.Store(certified)
	d.transport.Release(certified)
	d.transport.SetPosition(d.head.position(d.store))
	return nil
}

// resume takes part from there. Messages that the journal makes us send again go to the outbox,
// for the peers that have not got them.
func (d *driver) resume() error {
	d.tellTime()
	if err := d.replica.Resume(time.Now()); err != nil {
		return err
	}
	close(d.started)
	return d.finishTick()
}

func (d *driver) restoreBlocks() error {
	height, certified := d.store.Height(), d.store.Certified()
	if height > 0 {
		first, err := logstore.ReadBlock(d.store, 1)
		if err != nil {
			return err
		}
		d.replica.Log().Began(first.Header.Time)
	}
	last := new(ledger.Block)
	for h := d.replica.Log().RestoreFrom(height); h <= height; h++ {
		block, err := logstore.ReadBlock(d.store, h)
		if err != nil {
			return err
		}
		raw, err := d.store.BlockNames(h)
		if err != nil {
			return fmt.Errorf("names of block %d: %w", h, err)
		}
		names, err := logstore.SplitNames(raw)
		if err != nil {
			return fmt.Errorf("names of block %d: %w", h, err)
		}
		if err := d.replica.Restore(block, names, h <= certified); err != nil {
			return err
		}
		d.history.restored(block)
		last = block
	}
	d.publish(last)
	return nil
}

// tellExpired tells the batcher which values no block will take.
func (d *driver) tellExpired() {
	births := d.replica.Log().ExpiredBirths()
	d.batcher.expired.Store(&births)
}
