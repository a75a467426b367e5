package mempool

import (
	"context"
	"fmt"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/protocol/outcome"
	"abad/ledger"
)

// Restore takes in the stored batches that are in no block, and gives each to hold.
func (p *Pool) Restore(hold func(ledger.In)) error {
	self := p.peers.Self
	for b := range p.conf.Store.Pending() {
		data, err := logstore.ReadBatch(p.conf.Store, b.Digest)
		if err != nil {
			return err
		}
		names, err := batch.Check(data)
		if err != nil {
			return fmt.Errorf("stored batch %s: %w", b.Digest.Short(), err)
		}
		logged, err := p.conf.Store.InBlock(b.Digest) // peers that remember it would vouch for no header with it
		if err != nil {
			return err
		}
		stale := logged || b.Author != ownBatches && p.intake.stamp.mayBeForgotten(data)
		own := b.Author == ownBatches
		if own {
			p.restored = append(p.restored, b.Digest)
		}
		if !p.peers.Quorum.Valid(b.Author) { // it is ownBatches, or was a member once
			b.Author = self
		}
		sealed := countSealed(data)
		if p.intake.sealed.never(sealed) { // from an era with rules 0, and by no node of this release
			p.conf.Log.Warn("a pending batch has too many sealed values for any block and is skipped", "batch", b.Digest.Short())
			continue
		}
		p.intake.charge(b.Digest, pendingBatch{account: account{id: b.Author}, size: int64(b.Size), sealed: sealed, listed: true}) // as far as is known
		urgent := b.Author == self && logstore.HasAny(data, outcome.May)
		hold(ledger.Hold{Digest: b.Digest, Author: b.Author, Values: names, Sealed: sealed, Urgent: urgent, Stale: stale, Inherited: !own && b.Author == self})
	}
	return nil
}

// offerRestored pushes the restored batches that this node has to list, less and less often while the log stands still. Its share
// can keep them out of its headers, and peers that lack them would not open the epochs that make room.
func (p *Pool) offerRestored(ctx context.Context) {
	for height, still := p.head.Height(), 0; pace.Sleep(ctx, reofferAfter) == nil; {
		if still++; height != p.head.Height() {
			height, still = p.head.Height(), 0
		}
		if still > 0 && still&(still-1) == 0 { // a power of two
			for _, digest := range p.restoredToList() {
				p.tracker.offer(digest)
			}
		}
	}
}

// restoredToList returns those batches, oldest first: see [batcher.oldestFirst].
func (p *Pool) restoredToList() (list []bft.Hash) {
	for b := range p.conf.Store.Pending() {
		if p.intake.isPendingOf(account{id: p.peers.Self}, b.Digest) {
			list = append(list, b.Digest)
		}
	}
	return list
}
