package follow

import (
	"errors"
	"fmt"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/logstore"
	"abad/internal/node"
	"abad/ledger"
)

// writeBytes is how many bytes of batches wait for the disk. Small blocks share its syncs.
const writeBytes = batch.MaxSize

// ErrTwoLogs says that certificates prove two different blocks of the same height. So more than f nodes
// lie, or somebody has f+1 shares of the key.
var ErrTwoLogs = errors.New("the cluster has certified two different logs")

// take stores the blocks of an offer, with their values. lie is what is wrong with the peer. The blocks
// before that are stored. err is about this machine, or [ErrTwoLogs].
func (f *Follower) take(a *answer) (lie, err error) {
	if err := f.follows(a.Blocks); err != nil {
		return nil, err
	}
	w := writer{f: f}
	for _, b := range a.Blocks {
		next := node.MirroredBlock{ProvedBlock: b}
		if b.Header.Epoch >= a.values {
			if next.Names, lie = w.batches(a, b.Batches); lie != nil {
				break
			}
			f.pruned = time.Time{}
			if b.Unproved() { // only our own copy of the blocks before it can tell
				if err := w.flush(); err != nil {
					return nil, err
				}
				err := f.skips.Check(b.Block)
				if errors.Is(err, ledger.ErrBlock) {
					lie = err
					break
				}
				if errors.Is(err, ledger.ErrUnsure) { // so we begin after this block
					next.Names, err = nil, logstore.SetPruned(f.store, b.Header.Epoch)
				}
				if err != nil {
					return nil, err
				}
			}
		}
		w.blocks = append(w.blocks, next)
		if w.size >= writeBytes {
			if err := w.flush(); err != nil {
				return nil, err
			}
		}
	}
	return lie, w.flush()
}

// writer collects blocks for the disk.
type writer struct {
	f      *Follower
	blocks []node.MirroredBlock
	stored []func() error // wait for the batches
	size   int            // of these, in bytes
}

// batches reads the batches of a block, and returns the names of the values that it took.
func (w *writer) batches(a *answer, list []ledger.Taken) (names []batch.Name, lie error) {
	for _, t := range list {
		a.slow.Reset(a.most)
		data, taken, err := node.ReadBatch(a.body, t)
		a.slow.Stop() // our own disk may take its time
		if cause := a.cause(); err != nil && cause != nil {
			err = cause
		}
		if err == nil && data == nil {
			err = errors.New("it does not have the values that it has offered")
		}
		if err != nil {
			return nil, err
		}
		names, w.size = append(names, taken...), w.size+len(data)
		w.stored = append(w.stored, w.f.store.QueueBatch(t.Digest, 0, data))
	}
	return names, nil
}

// flush makes the blocks durable, and shows them to readers.
func (w *writer) flush() error {
	for _, stored := range w.stored {
		if err := stored(); err != nil {
			return err
		}
	}
	if err := node.Mirror(w.f.store, w.blocks); err != nil {
		return err
	}
	w.f.changed.Signal()
	*w = writer{f: w.f}
	return nil
}

// follows checks that the blocks go on from ours.
func (f *Follower) follows(blocks []node.ProvedBlock) error {
	height := f.store.Height()
	check := func(at uint64, hash bft.Hash) error {
		ours, err := logstore.HashAt(f.store, at)
		if err == nil && ours != hash {
			err = fmt.Errorf("%w: block %d is %s here, and %s at a node", ErrTwoLogs, at, ours, hash)
		}
		return err
	}
	first := blocks[0].Header
	if err := check(first.Epoch-1, first.Previous); err != nil {
		return err
	}
	for _, b := range blocks {
		if b.Header.Epoch <= height {
			if err := check(b.Header.Epoch, b.Hash()); err != nil {
				return err
			}
		}
	}
	return nil
}
