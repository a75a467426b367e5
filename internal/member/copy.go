package member

import (
	"context"
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"

	"abad/internal/follow"
	"abad/internal/member/home"
	"abad/store"
)

// What a follower does about a damaged store. It may be the only copy of old values. So it is set aside, and deleted only when
// the new store lacks nothing that the follower's retention keeps.

// replaceCopy sets a damaged store aside once f+1 sources, or all, can supply a new one, and the disk has room for both.
func replaceCopy(ctx context.Context, h *home.Home, r home.Roster, peers []follow.Peer, o Options, damage error) error {
	log, _ := o.logger(h.Config)
	log.Error("the store is damaged and will be replaced from the sources: check the disk", "err", damage)
	p := &progress{log: log, what: "the store of this follower is damaged", hint: "see Troubleshooting in docs/follow.md"}
	stop, err := p.serve(h.Dir, h.Config, o)
	if err != nil {
		return err
	}
	defer stop()
	cannot, needed := p.waitsForPeers(), min(r.Quorum().Amplify(), len(peers))
	for pauses := soon(); pauses.Wait(ctx) == nil; {
		switch usable := len(sourceHeights(ctx, r, peers)); {
		case usable < needed:
			cannot(fmt.Sprintf("%d sources can supply the log, %d required: start them, or restart the follower with others in --api", usable, needed))
		case !store.RoomToSetAside(h.Data()):
			cannot("the disk has no space for a second store, and the damaged one may be the only copy of old values: free some space, " +
				"or stop the follower and move its directory data elsewhere")
		default:
			return setAside(log, h.Data())
		}
	}
	return context.Cause(ctx)
}

// sourceHeights returns the heights of the sources that can supply the log, in ascending order. A follower need not be ready
// for that: an archive outlives its nodes.
func sourceHeights(ctx context.Context, r home.Roster, peers []follow.Peer) (heights []uint64) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	var asking sync.WaitGroup
	var mu sync.Mutex
	for _, p := range peers {
		asking.Go(func() {
			if s, err := p.API.Status(ctx); err == nil && s.Cluster == r.Cluster && (s.Ready || s.Node < 0 && s.Certified > 0 && s.Behind == 0) {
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

// newCopy is the store of a follower, which may be taking the place of a damaged one.
type newCopy struct {
	*follow.Follower
	dir    string
	behind atomic.Bool // it may be shorter than the damaged one, which readers would take for the end of the log
}

func watchCopy(f *follow.Follower, dir string) *newCopy {
	c := &newCopy{Follower: f, dir: dir}
	c.behind.Store(store.Replacing(dir) && !f.HasCaughtUp())
	return c
}

// finish lets readers in once the copy is as far as f+1 sources are, or all. It deletes the damaged store once the copy is whole.
func (c *newCopy) finish(ctx context.Context, log *slog.Logger, r home.Roster, peers []follow.Peer) error {
	if !store.Replacing(c.dir) {
		return nil
	}
	needed := min(r.Quorum().Amplify(), len(peers))
	for pauses := soon(); c.behind.Load(); {
		if pauses.Wait(ctx) != nil {
			return nil
		}
		if heights := sourceHeights(ctx, r, peers); len(heights) >= needed && c.WaitHeight(ctx, heights[len(heights)-needed]) == nil {
			if err := c.SetCaughtUp(); err != nil {
				return unlessStopped(ctx, err)
			}
			c.behind.Store(false)
			log.Info("the store was replaced")
		}
	}
	if !c.Whole() {
		log.Warn("the damaged store is kept while the new one lacks old blocks: add a source that has them to --api", "dir", c.dir)
	}
	for pauses := soon(); pauses.Wait(ctx) == nil; {
		if s, err := c.Status(ctx); err == nil && s.Ready && c.Whole() {
			if err := store.DropSetAside(c.dir); err != nil {
				log.Warn("the damaged store cannot be deleted", "err", err)
			}
			break
		}
	}
	return nil
}
