package follow

import (
	"context"
	"errors"
	"fmt"
	"time"

	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/store"
)

// newPruner makes the pruner of a follower. Values stay until the unsealer and the topics have been through them, and others who read
// the copy. Followers of this one do not count: nothing is known of them.
func (f *Follower) newPruner() (*logstore.Pruner, error) {
	conf := logstore.PrunerConfig{Store: f.store, Retain: f.conf.Retain, Ended: f.conf.Rules.Ended, Log: f.conf.Log, Unneeded: func() uint64 {
		// The topics replace their current values up to the block that they are asked for, and a proof may be of an older one.
		height := f.store.Height()
		last := min(f.unsealer.Height(), height-min(height, f.conf.Retain.Least))
		if f.conf.Unneeded != nil {
			last = min(last, f.conf.Unneeded())
		}
		return f.topics.Prunable(last)
	}}
	if ended := f.conf.Rules.Ended; len(ended) > 0 {
		conf.Old = ended[0].Height
	}
	return logstore.NewPruner(conf)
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
		if more, err = f.pruner.Prune(f.certified()); errors.Is(err, store.ErrCorrupt) {
			return nil // it goes on after the repair
		} else if err != nil {
			return fmt.Errorf("prune: %w", err)
		}
	}
	return nil
}
