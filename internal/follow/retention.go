package follow

import (
	"context"
	"errors"
	"fmt"
	"time"

	"abad/internal/base/pace"
	"abad/store"
)

// unneeded returns the last block up to a height that others who read the copy have been through. Followers of this one do not
// count: nothing is known of them.
func (f *Follower) unneeded(height uint64) uint64 {
	if f.conf.Unneeded == nil {
		return height
	}
	return min(height, f.conf.Unneeded())
}

// prunePause is how often a follower prunes when it gets no blocks.
const prunePause = time.Second

// keepPruning prunes until ctx ends, also while the log is quiet, the nodes are away or the disk is full.
func (f *Follower) keepPruning(ctx context.Context) error {
	for !f.conf.Retain.All() && pace.Sleep(ctx, prunePause) == nil {
		if err := f.prune(ctx); err != nil {
			return err
		}
	}
	return nil
}

// prune deletes all values that are due. Mirror calls it too, so new blocks cannot outrun it.
func (f *Follower) prune(ctx context.Context) (err error) {
	for more := true; more && ctx.Err() == nil; {
		if more, err = f.copy.Pruner.Prune(f.certified()); errors.Is(err, store.ErrCorrupt) {
			return nil // it goes on after the repair
		} else if err != nil {
			return fmt.Errorf("prune: %w", err)
		}
	}
	return nil
}
