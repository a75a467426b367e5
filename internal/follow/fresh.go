package follow

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"abad/bft"
	"abad/client"
	"abad/internal/fresh"
	"abad/internal/pace"
)

// Fresh waits until the copy has every block that any correct node had at the time of the call, and returns its height. It
// asks its nodes for fresh reads, and waits for the heights of f+1 of them: one is correct, and a height that a faulty one
// has made up is not waited for. The error is a [fresh.ErrUnconfirmed]. If ctx has ended, it is its cause too.
func (f *Follower) Fresh(ctx context.Context) (height uint64, err error) {
	needed := f.conf.Quorum.Amplify()
	if known := len(f.voters); known < needed {
		return 0, fmt.Errorf("%w: it takes the word of %d nodes, and this follower knows %d", fresh.ErrUnconfirmed, needed, known)
	}
	reached := 0
	ended := f.heights.Read(ctx, &f.changed, func(replies []fresh.Reply[uint64]) bool {
		height, reached = f.Height(), 0
		var failures []error
		for _, r := range replies {
			if r.Err != nil {
				failures = append(failures, r.Err)
			} else if r.Answer != nil && *r.Answer <= height {
				reached++
			}
		}
		if len(replies)-len(failures) < needed {
			err = fmt.Errorf("%w: it takes the word of %d nodes, and %d of this follower's %d fail, the first with: %v",
				fresh.ErrUnconfirmed, needed, len(failures), len(replies), failures[0])
		}
		return err != nil || reached >= needed
	})
	if ended != nil {
		err = fmt.Errorf("%w: it takes %d nodes that have no block after %d, and %d have said so: %w", fresh.ErrUnconfirmed, needed, height, reached, ended)
	}
	if err != nil {
		return 0, err
	}
	return height, nil
}

// distinct returns the peers, and each address once: a node has one voice.
func distinct(peers []Peer) (list []*client.Client) {
	for _, p := range peers {
		if !slices.ContainsFunc(list, func(c *client.Client) bool { return c.URL() == p.API.URL() }) {
			list = append(list, p.API)
		}
	}
	return list
}

// askForHeights asks a peer whenever reads wait for it.
func (f *Follower) askForHeights(ctx context.Context, peer int) {
	pause := pace.Backoff{Min: firstNextPause, Max: lastNextPause}
	for f.heights.Await(ctx, peer) {
		if f.heights.Ask(peer, func() (uint64, error) { return askHeight(ctx, f.voters[peer], f.Cluster()) }) == nil {
			pause.Reset()
		} else {
			_ = pause.Wait(ctx)
		}
	}
}

var errNoNode = errors.New("it is no node of this cluster")

// askHeight gets a fresh height from a node. Followers do not count: any number of them can be faulty, and two that follow
// each other would pass the question back and forth.
func askHeight(ctx context.Context, api *client.Client, cluster bft.Hash) (uint64, error) {
	status, err := api.Status(ctx)
	if err != nil {
		return 0, err
	}
	if status.Node < 0 || status.Cluster != cluster {
		return 0, errNoNode
	}
	return api.Fresh(ctx)
}
