package follow

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"sync"
	"time"

	"abad/bft"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/log/fresh"
)

// Fresh waits until the copy has every block that any correct node had at the time of the call, and returns its height. It
// asks its nodes for fresh reads, and waits for the heights of f+1 of them: one is correct, and a height that a faulty one
// has made up is not waited for. The error is a [fresh.ErrUnconfirmed]. If ctx has ended, it is its cause too.
func (f *Follower) Fresh(ctx context.Context) (height uint64, err error) {
	needed := f.conf.Quorum.Amplify()
	known := 0
	for peer := range f.conf.Peers {
		known += len(f.addressesOf(ctx, peer))
	}
	if known < needed {
		return 0, fmt.Errorf("%w: %d nodes must confirm it, but this follower knows %d", fresh.ErrUnconfirmed, needed, known)
	}
	reached := 0
	ended := f.heights.Read(ctx, &f.changed, func(replies []fresh.Reply[[]freshHeight]) bool {
		height = f.Height()
		var failures []error
		open := 0
		answered, had := map[bft.ID]bool{}, map[bft.ID]bool{} // a node has one voice, under however many addresses
		for _, r := range replies {
			switch {
			case r.Err != nil:
				failures = append(failures, r.Err)
			case r.Answer == nil:
				open += known - len(replies) + 1 // at most
			default:
				for _, h := range *r.Answer {
					if h.err != nil {
						failures = append(failures, h.err)
						continue
					}
					if answered[h.node] {
						failures = append(failures, fmt.Errorf("it is another address of node %d", h.node))
					}
					if answered[h.node] = true; h.height <= height {
						had[h.node] = true
					}
				}
			}
		}
		reached = len(had)
		if len(answered)+open < needed && len(failures) > 0 {
			err = fmt.Errorf("%w: %d nodes must confirm it, but %d of this follower's %d failed, the first with: %v",
				fresh.ErrUnconfirmed, needed, len(failures), known, failures[0])
		}
		return err != nil || reached >= needed
	})
	if ended != nil {
		err = fmt.Errorf("%w: %d nodes must confirm that they have no block after %d, but only %d did: %w", fresh.ErrUnconfirmed, needed, height, reached, ended)
	}
	if err != nil {
		return 0, err
	}
	// The members of this era know nothing of the next one, and those that have left may all be faulty by now.
	if over, err := f.eraOver(); over || err != nil {
		return 0, fmt.Errorf("%w: %w", fresh.ErrUnconfirmed, cmp.Or(err, errEraOver))
	}
	return height, nil
}

var errEraOver = errors.New("the era has ended, and this follower is not in the next one")

// freshHeight is the answer of a node to a fresh read.
type freshHeight struct {
	node   bft.ID
	height uint64
	err    error // in place of both
}

// addressesOf returns whom to ask for a peer. If the follower has too few, each address of a name counts: heights are signed, so
// only different members add up.
func (f *Follower) addressesOf(ctx context.Context, peer int) []*client.Client {
	if len(f.conf.Peers) < f.conf.Quorum.Amplify() {
		return f.conf.Peers[peer].API.Addresses(ctx)
	}
	return []*client.Client{f.conf.Peers[peer].API}
}

// straggle is how long the other addresses of a name have for their heights once one has answered.
const straggle = 2 * time.Second

// askHeights asks all addresses at once. It returns an error only if none has a height.
func (f *Follower) askHeights(ctx context.Context, addresses []*client.Client) (heights []freshHeight, err error) {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	answers := make(chan freshHeight, len(addresses))
	for _, api := range addresses {
		asking.Go(func() {
			h, err := f.askHeight(ctx, api)
			h.err = err
			answers <- h
		})
	}
	var late <-chan time.Time
	members := map[bft.ID]bool{}
	for len(heights) < len(addresses) && len(members) < f.conf.Quorum.Wait() {
		select {
		case h := <-answers:
			if heights = append(heights, h); h.err == nil {
				members[h.node] = true
			}
			if late == nil && h.err == nil {
				late = time.After(straggle)
			}
		case <-late:
			return append(heights, freshHeight{err: fmt.Errorf("it does not answer within %v", straggle)}), nil
		}
	}
	if len(members) == 0 {
		return nil, heights[0].err
	}
	return heights, nil
}

// askForHeights asks a peer whenever reads wait for it.
func (f *Follower) askForHeights(ctx context.Context, peer int) {
	pause := pace.Backoff{Min: firstNextPause, Max: lastNextPause}
	for f.heights.Await(ctx, peer) {
		if f.heights.Ask(peer, func() ([]freshHeight, error) { return f.askHeights(ctx, f.addressesOf(ctx, peer)) }) == nil {
			pause.Reset()
		} else {
			_ = pause.Wait(ctx)
		}
	}
}

var errNoNode = errors.New("it is not a member of this cluster in this era")

// askHeight gets a fresh height that a member has signed. Followers and former members do not count: any number of them can be
// faulty.
func (f *Follower) askHeight(ctx context.Context, api *client.Client) (h freshHeight, err error) {
	s, err := api.Status(ctx)
	if err != nil {
		return h, err
	}
	if s.Node < 0 { // two that follow each other would pass the question back and forth
		return h, errNoNode
	}
	nonce := rand.Text()
	if s, err = api.FreshStatus(ctx, nonce); err != nil {
		return h, err
	}
	s.Cluster, s.Era = f.Cluster(), f.conf.Rules.Ended.Era()
	if s.Node < 0 || int(s.Node) >= len(f.conf.Members) || !ed25519.Verify(f.conf.Members[s.Node], fresh.Message(s, nonce), s.Signature) {
		return h, errNoNode
	}
	return freshHeight{node: s.Node, height: s.Height}, nil
}
