package topics

import (
	"context"
	"errors"
	"fmt"

	"abad/internal/topictree"
	"abad/store"
)

// A new index gets the entries of pruned blocks from the records of the damaged one, and all later ones from the log. So it
// needs no peer, and a fault that all nodes share loses nothing. Those records are unchecked until a signed root covers them:
//
//   - Up to the block of the stored head the index is hidden. There its root must be that of the head.
//   - If records after that block were needed, only [Service.Head] sees the index, until the cluster has signed its root.

var (
	errWrongRoot = fmt.Errorf("%w: its records do not lead to the root that the cluster has signed", errDamaged)
	// errRefuted marks an [errWrongRoot] of unchecked records.
	errRefuted = errors.New("the index that was set aside cannot replace the pruned blocks")
)

// passPruned takes the state past blocks that the log here lacks, or past some of them.
func (a *applier) passPruned(ctx context.Context) (trouble, err error) {
	before := a.st.Height
	if a.skipPlain(); a.st.Height > before {
		return nil, nil
	}
	if trouble, err := a.salvage(ctx); trouble != nil || err != nil || a.st.Height > before {
		return trouble, err
	}
	return a.fetchRecords(ctx)
}

// skipPlain skips the blocks that have no entries, according to the checkpoint.
func (a *applier) skipPlain() {
	if a.st.last.Records == a.start.Records {
		a.st.Height = max(a.st.Height, a.start.Height)
	}
}

// salvage copies records from the indexes that were set aside, up to the last pruned block or the block of the head.
func (a *applier) salvage(ctx context.Context) (trouble, err error) {
	st, sources := a.st, asides(a.conf.Dir)
	target, signed := a.conf.Reader.Lacking().Last(), a.signedHeight()
	if st.Height < signed {
		target = min(target, signed)
	}
	// After the head and the checkpoint, nothing says that the records are all, or that they are of this log.
	if a.refuted >= len(sources) || target > max(signed, a.start.Height) || target <= st.Height || target < st.last.Block {
		return nil, nil
	}
	whole := false
	for _, path := range sources[a.refuted:] {
		if whole, trouble, err = a.copyRecords(ctx, path, target); trouble != nil || err != nil {
			return trouble, err
		} else if whole {
			break
		}
	}
	if whole || target <= signed { // the root tells if records are missing
		st.Height, st.Unchecked = target, max(1, st.last.Block)
	}
	a.skipPlain()
	return nil, nil
}

// copyRecords adds the next records of an index, up to a block. It reports whether one of a later block has followed.
func (a *applier) copyRecords(ctx context.Context, path string, target uint64) (whole bool, trouble, err error) {
	var chunk [][]byte
	size, block := 0, max(a.st.Height+1, a.st.last.Block)
	for data, trouble := range readRecords(path, a.st.last.Records) {
		if trouble != nil {
			return false, fmt.Errorf("reading the index that was set aside: %w", trouble), nil
		}
		r, malformed := topictree.DecodeRecord(data)
		whole = malformed == nil && r.Block > target
		if whole || malformed != nil || r.Block < block {
			break
		}
		chunk, size, block = append(chunk, data), size+len(data), r.Block
		if len(chunk) < chunkRecords && size < chunkBytes {
			continue
		}
		if trouble, err := a.addUnchecked(ctx, chunk); trouble != nil || err != nil {
			return false, trouble, err
		}
		chunk, size = nil, 0
	}
	trouble, err = a.addUnchecked(ctx, chunk)
	return whole, trouble, err
}

func (a *applier) addUnchecked(ctx context.Context, records [][]byte) (trouble, err error) {
	if len(records) == 0 || ctx.Err() != nil {
		return ctx.Err(), nil
	}
	if room, _ := a.conf.Store.Room(); room < store.RoomAmple { // or the node would halt
		return errNoRoom, nil
	}
	a.report(nil)
	a.update(func() { a.shown = nil })
	if err := a.st.addAll(a.st.last.Records, records); err != nil {
		return nil, err
	}
	a.st.Unchecked = a.st.last.Block
	a.show()
	return nil, a.upkeep()
}

// checkRoot compares the state with the head. No step of a rebuild adds records from both sides of the head's block, so a
// state that is past it has matched.
func (a *applier) checkRoot() error {
	st, head := a.st, a.lastHead()
	if head == nil || head.Header.Epoch > st.Height {
		return nil
	}
	if st.last.Block <= head.Header.Epoch && st.last.Root != head.Root {
		return errWrongRoot
	}
	if st.Unchecked > 0 && st.Unchecked <= head.Header.Epoch {
		st.Unchecked = 0
		st.touch()
	}
	return nil
}

// dropAsides deletes the damaged indexes once their successor, which has caught up with the log, is durable and signed.
func (a *applier) dropAsides() {
	a.mu.Lock()
	good := a.provable(0) && !a.head.Root.IsZero() && a.durable.Records >= a.known && a.durable.Records > 0
	a.mu.Unlock()
	if good && a.st.Unchecked == 0 && removeAsides(a.conf.Dir) == nil {
		a.aside = false
		a.conf.Log.Info("the index of topics is rebuilt", "entries", a.st.last.Records)
	}
}
