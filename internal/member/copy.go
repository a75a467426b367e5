package member

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"

	"abad/bft"
	"abad/internal/follow"
	"abad/internal/home"
)

// What a follower does about a damaged store.

// replaceCopy is [life.replaceStore] for a follower. It waits until f+1 of its peers, or all, have the whole log.
func replaceCopy(ctx context.Context, h *home.Home, q bft.Quorum, peers []follow.Peer, o Options, damage error) error {
	log, _ := o.logger(h.Config)
	p := damageProgress(log, damage)
	stop, err := p.serve(h.Config.API, o)
	if err != nil {
		return err
	}
	defer stop()
	waits, needed := p.waitsForPeers(), min(q.Amplify(), len(peers))
	for pauses := soon(); pauses.Wait(ctx) == nil; {
		whole := len(wholeHeights(ctx, peers))
		if whole >= needed {
			return setAside(log, h.Data())
		}
		waits(fmt.Sprintf("%d nodes have all values of the log, %d required", whole, needed))
	}
	return context.Cause(ctx)
}

// wholeHeights returns the heights of the peers that say that they have all values, in ascending order.
func wholeHeights(ctx context.Context, peers []follow.Peer) (heights []uint64) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	var asking sync.WaitGroup
	var mu sync.Mutex
	for _, p := range peers {
		asking.Go(func() {
			if s, err := p.API.Status(ctx); err == nil && s.Ready && s.First <= 1 && (s.Integrity == nil || s.Integrity.Corrupt == 0) {
				mu.Lock()
				defer mu.Unlock()
				heights = append(heights, s.Certified)
			}
		})
	}
	asking.Wait()
	slices.Sort(heights)
	return heights
}

// finishCopy is finish for a follower. That is ready on the word of one peer, so it must also be as far as f+1 are, or all.
func (r *replacement) finishCopy(ctx context.Context, log *slog.Logger, f *follow.Follower, q bft.Quorum, peers []follow.Peer) {
	needed := min(q.Amplify(), len(peers))
	for pauses := soon(); r.is.Load() && pauses.Wait(ctx) == nil; {
		if heights := wholeHeights(ctx, peers); len(heights) >= needed && f.WaitHeight(ctx, heights[len(heights)-needed]) == nil {
			r.finish(ctx, log, f.Status)
		}
	}
}
