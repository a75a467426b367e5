package offline

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/net"
)

// A node whose own records are damaged begins with an empty store, but only when that is safe: n-f others must take part, so
// that at most f nodes do this at once, and f+1 of them must have the whole log or make snapshots, so that a correct one does.

// AwaitReplacement returns nil when the peers can replace the store of a node that does not run. Until then it tells waits why they
// cannot, and what the operator can do.
func AwaitReplacement(ctx context.Context, links net.Config, waits func(why string)) error {
	return await(ctx, links, waits, holdings.obstacle)
}

// AwaitWholeLog is [AwaitReplacement] for a node that keeps all values. While mustDelete says that its disk has no room for two stores,
// a snapshot will not do: the damaged store may be the only copy of old values.
func AwaitWholeLog(ctx context.Context, links net.Config, mustDelete func() bool, waits func(why string)) error {
	return await(ctx, links, waits, func(h holdings, q bft.Quorum) string {
		if why := h.obstacle(q); why != "" || h.whole >= q.Amplify() || !mustDelete() {
			return why
		}
		return "its peers have pruned values that it may have, and the disk has no space for a second store: free some space, or stop this node and move its data elsewhere"
	})
}

func await(ctx context.Context, links net.Config, waits func(why string), obstacle func(holdings, bft.Quorum) string) error {
	links.OnPush = func(context.Context, bft.ID, []byte, int64, io.Reader) error { return head.ErrStopped }
	links.OnRequest = func(_ context.Context, _ bft.ID, kind byte, _ []byte) ([]byte, error) {
		if kind == wire.AskHoldings || kind == wire.AskSnapshot { // a refusal would mean an earlier release
			return codec.Marshal(peers.Nothing{}), nil
		}
		return nil, errors.New("the store of this node is damaged")
	}
	p, err := peers.New(links)
	if err != nil {
		return err
	}
	var running sync.WaitGroup
	defer running.Wait()
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	running.Go(func() { cancel(p.Run(ctx)) })
	for pauses := (pace.Backoff{Min: 30 * time.Millisecond, Max: 3 * time.Second}); pauses.Wait(ctx) == nil; {
		why := obstacle(askHoldings(ctx, p, obstacle), p.Quorum)
		if why == "" {
			return nil
		}
		waits(why)
	}
	return context.Cause(ctx)
}

// holdings is what the peers can do for a node without a store.
type holdings struct {
	voting, whole, snapshots int
	oldest, older            []bft.ID // of releases that do not know [peers.AskHoldings], and [peers.AskSnapshot]
}

func askHoldings(ctx context.Context, p peers.Peers, obstacle func(holdings, bft.Quorum) string) (all holdings) {
	_ = p.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		h, err := peers.AskHoldings.Ask(ctx, p, id, peers.Nothing{})
		if peers.Refused(err) {
			return func() bool { all.oldest = append(all.oldest, id); return false }, nil
		} else if err != nil {
			return nil, err
		}
		s, err := peers.AskSnapshot.Ask(ctx, p, id, peers.SnapshotRequest{})
		if err != nil && !peers.Refused(err) {
			return nil, err
		}
		return func() bool {
			if err != nil {
				all.older = append(all.older, id)
			}
			if h.Votes {
				all.voting++
			}
			if h.Whole {
				all.whole++
			}
			if h.Votes && s.Sound {
				all.snapshots++
			}
			return obstacle(all, p.Quorum) == ""
		}, nil
	})
	slices.Sort(all.oldest)
	slices.Sort(all.older)
	return all
}

// obstacle returns why the store cannot be replaced, or "".
func (h holdings) obstacle(q bft.Quorum) string {
	switch {
	case h.voting < q.Wait() && len(h.oldest) > 0:
		return fmt.Sprintf("nodes %v run abad 0.2.0 or earlier, which cannot say whether that is safe: upgrade them, or stop this node and move its data away", h.oldest)
	case h.voting < q.Wait():
		return fmt.Sprintf("%d other nodes are voting, %d required: start the others, or run abad reopen if their stores are lost", h.voting, q.Wait())
	case max(h.whole, h.snapshots) >= q.Amplify():
		return ""
	case len(h.older) > 0:
		return fmt.Sprintf("nodes %v run abad 0.3.0, which cannot supply a snapshot, and only %d other nodes have all values intact, %d required: upgrade them", h.older, h.whole, q.Amplify())
	}
	return fmt.Sprintf("%d other nodes are free of corrupt records, %d required: see AbadStoreCorrupt in the runbook", h.snapshots, q.Amplify())
}
