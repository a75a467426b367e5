package topics

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"abad/internal/protocol/topictree"
	"abad/store"
)

// A new index gets the entries of pruned blocks from the records of the damaged one, and all later ones from the log. So it
// needs no peer, and a fault that all nodes share loses nothing. Those records are unchecked until a signed root covers them:
//
//   - Up to the block of the stored head the index is hidden. There its root must be that of the head.
//   - If records after that block were needed, readers wait until the cluster has signed a new head. Peers get only the
//     records of the stored one.

var (
	errWrongRoot = fmt.Errorf("%w: its records do not lead to the root that the cluster has signed", errDamaged)
	// errRefuted marks an [errWrongRoot] of unchecked records.
	errRefuted = errors.New("the index that was set aside cannot replace the pruned blocks")
)

// refutations counts the indexes that were set aside, and whose records have led to a wrong root.
type refutations struct{ signed, unsigned int }

// passPruned takes the state past blocks that the log here lacks, or past some of them.
func (a *applier) passPruned(ctx context.Context) (trouble, err error) {
	st, before := a.st, a.st.Height
	if st.Unchecked == 0 && st.last.Block > 0 { // an interrupted fetch may have got far enough
		st.Height = max(st.Height, st.last.Block-1)
	}
	if a.skipPlain(); st.Height > before {
		return nil, nil
	}
	own, err := a.salvage(ctx)
	if err != nil || st.Height > before {
		return nil, err
	}
	if trouble, err = a.fetchRecords(ctx); trouble != nil {
		trouble = cmp.Or(own, trouble) // the records are not lost while the disk is only full or unreadable
	}
	return trouble, err
}

// repairOverdue takes the trouble with each block, and reports whether the log has been corrupt for too long.
func (a *applier) repairOverdue(trouble error) bool {
	if !errors.Is(trouble, store.ErrCorrupt) {
		a.corrupt = time.Time{}
		return false
	}
	if a.corrupt.IsZero() {
		a.corrupt = time.Now()
	}
	return time.Since(a.corrupt) >= repairPatience
}

// passCorrupt treats the next block as pruned, because the peers may have no copy left to repair it with.
func (a *applier) passCorrupt(ctx context.Context, corrupt error) (trouble, err error) {
	if trouble, err = a.passPruned(ctx); trouble != nil {
		trouble = fmt.Errorf("%w; %w", corrupt, trouble)
	}
	return trouble, err
}

// skipPlain skips the blocks that have no entries, according to the checkpoint.
func (a *applier) skipPlain() {
	if a.st.last.Records == a.start.Records {
		a.st.Height = max(a.st.Height, a.start.Height)
	}
}

// salvage copies records from the indexes that were set aside, up to the last unreadable block or the block of the head.
func (a *applier) salvage(ctx context.Context) (trouble, err error) {
	st, sources := a.st, asides(a.conf.Dir)
	target, signed := max(a.conf.Reader.Lacking().Last(), st.Height+1), a.signedHeight()
	if st.Height < signed {
		target = min(target, signed)
	}
	refuted := *a.refutedUpTo(target)
	// After the head and the checkpoint, nothing says that the records are all, or that they are of this log.
	if refuted >= len(sources) || target > max(signed, a.start.Height) || target <= st.Height || target < st.last.Block {
		return nil, nil
	}
	// A copy across a hole would be refuted, and take the state's good records with it. A peer may yet fill the hole.
	if room, _ := a.conf.Store.Room(); room >= store.RoomAmple && st.last.Records >= a.pastHole {
		a.pastHole = findHole(ctx, sources[refuted:], st.last.Records, target)
	}
	if st.last.Records < a.pastHole {
		return nil, nil
	}
	whole := false
	for _, path := range sources[refuted:] {
		var failed error
		if whole, failed, err = a.copyRecords(ctx, path, target); err != nil {
			return nil, err
		}
		if st.Unchecked > signed && contradicts(path, a.lastHead(), st.last) { // or a node might sign its own wrong records
			return nil, errWrongRoot
		}
		if trouble = cmp.Or(trouble, failed); whole {
			break
		}
	}
	if whole || target <= signed && trouble == nil { // the root tells if records are missing
		st.Height, st.Unchecked = target, target
	} else if trouble == nil && st.Unchecked > signed { // a part of these would only hide the signed ones
		return nil, errWrongRoot
	}
	return trouble, nil
}

// refutedUpTo returns the counter of the sources that have failed for the records up to a block. Wrong records after the
// head do not spoil the signed ones.
func (s *Service) refutedUpTo(block uint64) *int {
	if block > s.signedHeight() {
		return &s.refuted.unsigned
	}
	return &s.refuted.signed
}

// copyRecords adds the next records of an index, up to a block. It reports whether they are known to be all.
func (a *applier) copyRecords(ctx context.Context, path string, target uint64) (whole bool, trouble, err error) {
	if room, _ := a.conf.Store.Room(); room < store.RoomAmple { // or the node would halt
		return false, errNoRoom, nil
	}
	st, signed := a.st, a.signedHeight()
	for data, failed := range readDamaged(path, recordKey, st.last.Records) {
		if trouble = cmp.Or(failed, ctx.Err()); trouble != nil {
			break
		}
		r, malformed := topictree.DecodeRecord(data)
		whole = malformed == nil && r.Block > target
		if whole || malformed != nil || r.Block < max(st.Height+1, st.pending.Block) {
			break
		}
		// After the head, each block gets its version, as in the damaged index. So the head can still be proved to peers.
		if st.size >= flushBytes || r.Block > max(signed, st.pending.Block) {
			if trouble, err = a.commitCopied(); trouble != nil || err != nil {
				return false, trouble, err
			}
		}
		if err := st.add(r); err != nil {
			return false, nil, err
		}
	}
	full, err := a.commitCopied()
	return whole || st.last.Records == a.start.Records && target <= a.start.Height, cmp.Or(trouble, full), err
}

// commitCopied makes an unchecked version of the records that were added.
func (a *applier) commitCopied() (trouble, err error) {
	st := a.st
	if st.pending == st.last {
		return nil, nil
	}
	if st.Unchecked = st.pending.Block; st.Unchecked <= a.signedHeight() {
		st.Since = st.pending.Block
	}
	if err := st.commit(); err != nil {
		return nil, err
	}
	a.report(nil)
	a.show()
	if room, _ := a.conf.Store.Room(); room < store.RoomAmple {
		trouble = errNoRoom
	}
	return trouble, a.upkeep()
}

// uncompared reports whether unchecked records have yet to be compared with the head or the checkpoint.
func (a *applier) uncompared() bool {
	return a.st.Unchecked > 0 && a.st.Height < max(a.signedHeight(), a.start.Height)
}

// checkRoot compares the state with the checkpoint and the head. No step of a rebuild adds records from both sides of
// the head's block, so a state that is past it has matched.
func (a *applier) checkRoot() error {
	st, head := a.st, a.lastHead()
	if st.Unchecked > 0 && st.last.Block <= a.start.Height && a.start.Height <= st.Height && st.last.Records != a.start.Records {
		return errWrongRoot
	}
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

// dropAsides deletes the damaged indexes once their successor, which has caught up with the log, is durable and signed. It
// must have as many records too, because a store that was lost begins with a short log.
func (a *applier) dropAsides() {
	a.mu.Lock()
	good := a.provable(0) && !a.head.Root.IsZero() && a.durable.Records >= a.known && a.durable.Records > 0
	a.mu.Unlock()
	if good && a.st.Unchecked == 0 && a.st.last.Records >= a.asideRecords() && removeAsides(a.conf.Dir) == nil {
		a.aside = false
		a.conf.Log.Info("the index of topics is rebuilt", "entries", a.st.last.Records)
	}
}
