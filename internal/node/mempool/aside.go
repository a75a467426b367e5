package mempool

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/store"
)

// A state transfer drops pending batches, because the blocks that it skips may have them. But clients may have a 202 for the values
// in the node's own. So these are set aside first, and proposed again afterwards.

// asidePrefix and a digest name the meta record of an [asideBatch].
const asidePrefix = "aside/"

type asideBatch struct {
	After uint64 `cbor:"0,keyasint,omitempty"` // no block up to this one has it
	Data  []byte `cbor:"1,keyasint"`
	Order int    `cbor:"2,keyasint,omitempty"` // the oldest has the lowest, and is proposed first

	digest bft.Hash
}

// SetAside copies the own pending batches of a halted node, before it skips the blocks after a height.
func SetAside(s *store.Store, height uint64) error {
	aside, _, err := readAside(s) // from an earlier transfer or attempt
	if err != nil {
		return err
	}
	orders, last := map[bft.Hash]int{}, 0
	for _, b := range aside {
		orders[b.digest], last = b.Order, b.Order
	}
	for b := range s.Pending() {
		if b.Author != ownBatches {
			continue
		}
		data, err := logstore.ReadBatch(s, b.Digest)
		if errors.Is(err, store.ErrCorrupt) { // perhaps no peer has a copy
			continue
		} else if err != nil {
			return err
		}
		order, known := orders[b.Digest]
		if !known {
			last++
			order = last
		}
		if err := s.SetMeta(asidePrefix+b.Digest.String(), codec.Marshal(asideBatch{After: height, Data: data, Order: order})); err != nil {
			return err
		}
	}
	return nil
}

// Resubmit proposes the values that were set aside. Those with a birth go at once: they could expire, and the log never takes them
// twice. The others go unless a block has their batch. For that, skipped is [catchup.Syncer.VisitSkipped].
func (p *Pool) Resubmit(ctx context.Context, skipped func(ctx context.Context, after uint64, visit func(*ledger.Block)) (all bool, err error)) error {
	s := p.conf.Store
	aside, after, err := readAside(s)
	if err != nil || len(aside) == 0 {
		return err
	}
	unlogged := map[bft.Hash]bool{}
	for _, b := range aside {
		if s.IsPending(b.digest) { // the transfer has kept it
			continue
		}
		left, err := p.resubmit(b.Data, p.ids.hasBirth)
		if err != nil {
			return err
		}
		if left > 0 {
			unlogged[b.digest] = true
		}
	}
	sure := false
	if len(unlogged) > 0 {
		sure, err = skipped(ctx, after, func(b *ledger.Block) {
			for _, t := range b.Batches {
				delete(unlogged, t.Digest)
			}
		})
		if err != nil {
			return err
		}
	}
	for _, b := range aside {
		logged, err := s.InBlock(b.digest)
		switch {
		case err != nil, logged, !unlogged[b.digest]:
		case sure: // peers may hold the same batch, and list it
			err = p.reinstate(ctx, b.digest, b.Data)
		default: // a peer that remembers it would vouch for no header with it
			_, err = p.resubmit(b.Data, func(id batch.ValueID) bool { return !p.ids.hasBirth(id) })
		}
		if err != nil {
			return err
		}
		if err := s.DropMeta(asidePrefix + b.digest.String()); err != nil {
			return err
		}
	}
	return nil
}

// readAside returns the batches that were set aside, oldest first, and a height up to which no block has any of them.
func readAside(s *store.Store) (aside []asideBatch, after uint64, err error) {
	after = math.MaxUint64
	err = s.Metas(asidePrefix, func(_ string, record []byte) error {
		var b asideBatch
		if err := codec.Unmarshal(record, &b); err != nil {
			return err
		}
		b.digest = batch.Digest(b.Data)
		aside, after = append(aside, b), min(after, b.After)
		_, err := batch.Check(b.Data)
		return err
	})
	slices.SortStableFunc(aside, func(a, b asideBatch) int { return cmp.Compare(a.Order, b.Order) })
	return aside, after, err
}

// reinstate makes a batch pending again, as a start would.
func (p *Pool) reinstate(ctx context.Context, digest bft.Hash, data []byte) error {
	names, err := batch.Check(data)
	if err != nil {
		return err
	}
	if err := p.conf.Store.PutBatch(digest, ownBatches, data); err != nil {
		return err
	}
	p.tracker.offer(digest)
	return p.conf.Tell(ctx, ledger.Hold{Digest: digest, Author: p.peers.Self, Values: names, Sealed: countSealed(data)})
}

// resubmit puts some values of a batch into a new one, which is durable when it returns. It counts the other values.
func (p *Pool) resubmit(data []byte, wanted func(batch.ValueID) bool) (left int, err error) {
	again := p.newRetry()
	for _, v := range batch.Values(data) {
		if wanted(v.ID) {
			again.result.promise(len(again.submitted))
			again.add(v, time.Now())
		}
	}
	if err = p.storeRetry(again); err == nil && len(again.submitted) > 0 {
		p.batcher.requeue(again)
	}
	return batch.Count(data) - len(again.submitted), err
}
