package transfer

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/log/repair"
	"abad/internal/node/catchup"
	"abad/internal/node/rollback"
	"abad/ledger"
	"abad/store"
)

// A backup is one node's word. Of all that it has, only what the peers or the cluster's key confirm is kept: the blocks, their
// values and certificates, and signed records. The derived state is replaced by a snapshot, and the rest is forgotten, as with a lost store.

// MarkRestored records that a store is a backup.
func MarkRestored(s *store.Store) error {
	err := Needed(s)
	if errors.Is(err, ErrPruned) || errors.Is(err, store.ErrDamaged) {
		return fmt.Errorf("%w: it was taken during a state transfer", store.ErrBackup)
	}
	return mark{From: s.Height()}.write(s)
}

// Accept records that the operator answers for a restored backup, because no peers are left to confirm it.
func Accept(s *store.Store) error {
	if !errors.Is(Needed(s), ErrUnconfirmed) {
		return nil
	}
	return s.DropMeta(markMeta)
}

// confirmBackup checks the blocks of a backup, and drops what cannot be checked.
func (t *Transfer) confirmBackup(ctx context.Context) error {
	if err := t.confirmBlocks(ctx); err != nil {
		return err
	}
	t.report("checking the other records of the backup")
	lacking, err := logstore.Lacking(t.store)
	if err != nil || max(lacking.Last(), t.store.Trimmed()) > t.store.Height() {
		return fmt.Errorf("%w: it claims to have pruned values or votes beyond its last block", errFalseStore)
	}
	if err := t.store.SetMeta(unseenMeta, codec.Marshal(lacking.Last())); err != nil {
		return err
	}
	err = t.store.FilterMetas(func(name string, data []byte) (keep bool, err error) {
		harmless := name == markMeta || name == unseenMeta || rollback.OwnsMeta(name)
		return harmless || logstore.Believable(t.conf.Keys, name, data) || t.conf.Believable(name, data), ctx.Err()
	})
	for _, epoch := range t.store.Epochs() {
		err = errors.Join(err, t.store.Drop(epoch))
	}
	return errors.Join(err, dropPending(t.store), t.store.DropKept(t.conf.CatchUp.Landmarks(t.store.Height())))
}

// confirmBlocks has the peers confirm the last block of each range, which proves those before it. Certificates, batches and names that
// do not fit their blocks are left to the repairer.
func (t *Transfer) confirmBlocks(ctx context.Context) error {
	for _, height := range t.conf.CatchUp.Landmarks(t.store.Height()) {
		if err := t.confirmBlock(ctx, height); err != nil {
			return err
		}
	}
	gaps, uncompared := t.store.Gaps(), t.store.Height()
	var next *ledger.Block
	for height := t.store.Height(); ; height-- {
		if i := slices.IndexFunc(gaps, func(gap store.Range) bool { return gap.Last == height }); i >= 0 {
			height, next = gaps[i].First-1, nil
		}
		if !t.store.HasBlock(height) {
			return nil
		}
		if next == nil {
			if err := t.confirmBlock(ctx, height); err != nil {
				return err
			}
		}
		t.report("checking the backup: at block %d", height)
		var defects []error
		if next, defects = repair.Check(t.store, t.conf.Keys, height, next); next == nil {
			return fmt.Errorf("%w: %v", errFalseStore, errors.Join(defects...))
		}
		if height <= uncompared && (len(defects) > 0 || !t.hasBatches(next)) { // a header does not prove a list of batches
			passed, err := t.conf.CatchUp.CompareLists(ctx, height)
			if err != nil {
				return err
			}
			uncompared = height - passed
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
	}
}

func (t *Transfer) hasBatches(b *ledger.Block) bool {
	return !slices.ContainsFunc(b.Batches, func(taken ledger.Taken) bool {
		has, _ := t.store.HasBatch(taken.Digest)
		return !has
	})
}

// inLog reports whether the log of the peers has a block.
func (t *Transfer) inLog(ctx context.Context, b *ledger.Block) (bool, error) {
	height := b.Header.Epoch
	theirs, err := t.conf.CatchUp.Confirmed(ctx, height, height)
	if errors.Is(err, catchup.ErrScarce) && !t.store.IsKept(height) { // no peer prunes those
		hash, err := t.conf.CatchUp.TraceHash(ctx, height, func(at uint64) { t.report("tracing the log back to the backup: at block %d", at) })
		return hash == b.Hash(), err
	}
	return err == nil && bytes.Equal(b.Encode(), theirs[0].Encode()), err
}

func (t *Transfer) confirmBlock(ctx context.Context, height uint64) error {
	own, err := logstore.ReadBlock(t.store, height)
	if err != nil {
		return fmt.Errorf("%w: %v", errFalseStore, err)
	}
	same, err := t.inLog(ctx, own)
	if errors.Is(err, catchup.ErrDropped) {
		return fmt.Errorf("%w: the peers no longer have the header of block %d to confirm it", errFalseStore, height)
	}
	if err != nil {
		return err
	}
	if !same {
		return fmt.Errorf("%w: block %d differs from that of the peers", errFalseStore, height)
	}
	if !t.store.IsKept(height) { // the repairer sees to the certificates of the others
		return nil
	}
	c, err := logstore.ReadCertificate(t.store, height)
	if keys := t.conf.Keys; err == nil {
		err = keys.Of(height).VerifyAll(keys.Messages(height, own.Hash()), [][]byte{c.Block, c.Beacon})
	}
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return fmt.Errorf("%w: the certificate of block %d: %v", errFalseStore, height, err)
	}
	return nil
}
