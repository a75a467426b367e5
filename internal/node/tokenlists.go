package node

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"abad/bft"
	"abad/internal/base/access"
	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/node/peers"
)

// The lists of the members' tokens go from node to node, so a revocation also reaches one that was down.

// serveTokenLists sends the lists, unless the peer has the same.
func (n *Node) serveTokenLists(_ context.Context, _ bft.ID, known bft.Hash) ([][]byte, error) {
	if n.config.Issuers == nil {
		return nil, errors.New("this node keeps no lists of tokens")
	}
	if lists := n.config.Issuers.Lists().Signed(); bft.Sum(codec.Marshal(lists)) != known {
		return lists, nil
	}
	return nil, nil
}

// askForTokenLists asks each peer from time to time, and whenever it comes back.
func (n *Node) askForTokenLists(ctx context.Context) {
	issuers := n.config.Issuers
	if issuers == nil {
		return
	}
	warnings := pace.Throttle[bft.ID]{Period: 60 * access.ListPause}
	var asking sync.WaitGroup
	defer asking.Wait()
	for id := range n.peers.Others() {
		ask := func() retry.Result {
			ctx, cancel := pace.WithTimeout(ctx, 4*peers.AskTimeout, n.peers.Trip)
			defer cancel()
			known := bft.Sum(codec.Marshal(issuers.Lists().Signed()))
			lists, err := peers.AskTokenLists.Fetch(ctx, n.peers, id, known, n.quorum.All()*(access.MaxTokenList+8), nil)
			if err != nil {
				return retry.InVain
			}
			if err := issuers.Heard(ctx, fmt.Sprint(id), lists); err != nil && ctx.Err() == nil {
				if due, _ := warnings.Allow(id, n.config.hooks.now()); due {
					n.config.Log.Warn("cannot keep a peer's lists of tokens", "peer", int(id), "err", err)
				}
			}
			return retry.Done
		}
		asking.Go(func() {
			for ctx.Err() == nil {
				retry.AskEvery(ctx, n.peers, id, pace.Backoff{Max: access.ListPause}, ask)
				retry.Pause(ctx, n.peers, id, access.ListPause)
			}
		})
	}
}
