package transfer

import (
	"context"
	"fmt"
)

// A corrupt record that the peers have pruned cannot be repaired, but a snapshot has all that follows from it. The store keeps its
// blocks and values.

// fetchParts makes one attempt to get a snapshot that takes [Config].Parts past a block. The node votes meanwhile.
func (t *Transfer) fetchParts(ctx context.Context, block uint64) (*manifest, error) {
	m, err := t.fetch(ctx, block)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, firstPatience)
	defer cancel()
	if t.conf.Head.Wait(ctx, func() bool { return t.store.Height() >= m.Height }) != nil {
		t.discard()
		return nil, errAgain
	}
	m.PartsOnly = true
	return m, nil
}

// installParts installs such a snapshot. The journal and the pending batches stay as they are.
func (t *Transfer) installParts(m mark) error {
	if block := t.conf.Stranded(); !m.Begun && (block == 0 || block > t.fetched.Height) { // it was repaired after all
		return nil
	}
	if err := t.begin(m); err != nil {
		return err
	}
	if err := t.unpack(t.fetched); err != nil {
		return fmt.Errorf("install the snapshot of block %d: %w", t.fetched.Height, err)
	}
	t.conf.Log.Info("state transfer is complete", "height", t.fetched.Height)
	return t.store.DropMeta(markMeta) // [Transfer.Watch] deletes the file
}

// Bypass is for a halted node. It makes one attempt to get a snapshot after which a start no longer reads a lost block. If it succeeds,
// the node must be opened again, and then installs it.
func (t *Transfer) Bypass(ctx context.Context, lost func() (block uint64)) (err error) {
	passes := func(height uint64) bool { block := lost(); return block > 0 && block < t.conf.RestoreFrom(height) }
	if !passes(t.peers.Positions.Credible().Committed) { // so a correct peer has its records
		return errAgain
	}
	if t.fetched, err = t.fetch(ctx, t.store.Height()+1); err != nil {
		t.failed(err) // which logs a cause that lasts
		return err
	}
	if !passes(t.fetched.Height) { // it may also have been repaired meanwhile
		t.discard()
		return errAgain
	}
	return t.begin(mark{From: t.store.Height()})
}
