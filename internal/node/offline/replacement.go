package offline

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/pace"
	"abad/net"
)

// A node whose own records are damaged begins with an empty store, but only when that is safe: n-f others must take part, so
// that at most f nodes do this at once, and f+1 of them must have the whole log, so that a correct one has.

// AwaitReplacement returns nil when the peers can replace the store of a node that does not run. Until then it tells waits why they cannot.
func AwaitReplacement(ctx context.Context, links net.Config, waits func(why string)) error {
	links.OnPush = func(context.Context, bft.ID, []byte, int64, io.Reader) error { return head.ErrStopped }
	links.OnRequest = func(context.Context, bft.ID, byte, []byte) ([]byte, error) {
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
		voting, whole := askHoldings(ctx, p)
		switch {
		case voting < p.Quorum.Wait():
			waits(fmt.Sprintf("%d other nodes are voting, %d required", voting, p.Quorum.Wait()))
		case whole < p.Quorum.Amplify():
			waits(fmt.Sprintf("%d other nodes have all values of the log, %d required", whole, p.Quorum.Amplify()))
		default:
			return nil
		}
	}
	return context.Cause(ctx)
}

func askHoldings(ctx context.Context, p peers.Peers) (voting, whole int) {
	_ = p.AskAll(ctx, func(ctx context.Context, id bft.ID) (func() bool, error) {
		h, err := peers.AskHoldings.Ask(ctx, p, id, peers.Nothing{})
		return func() bool {
			if h.Votes {
				voting++
			}
			if h.Whole {
				whole++
			}
			return voting >= p.Quorum.Wait() && whole >= p.Quorum.Amplify()
		}, err
	})
	return voting, whole
}
