package follow

import (
	"context"
	"errors"
	"fmt"

	"abad/internal/logstore"
	"abad/store"
)

// newPruner makes the pruner of a follower. Values stay until the unsealer has been through them, and others who read
// the copy. Followers of this one do not count: nothing is known of them.
func (f *Follower) newPruner() (*logstore.Pruner, error) {
	conf := logstore.PrunerConfig{Store: f.store, Retain: f.conf.Retain, Log: f.conf.Log, Gaps: true, Unneeded: func() uint64 {
		if f.conf.Unneeded == nil {
			return f.unsealer.Height()
		}
		return min(f.unsealer.Height(), f.conf.Unneeded())
	}}
	if ended := f.conf.Rules.Ended; len(ended) > 0 {
		conf.Old = ended[0].Height
	}
	return logstore.NewPruner(conf)
}

// prune deletes all values that are due. Only mirror calls it, so new blocks cannot outrun it, and it never meets
// [Follower.skipPruned].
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
