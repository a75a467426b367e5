package node

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"sync"

	"abad/api"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/fresh"
	"abad/internal/node/peers"
	"abad/internal/protocol/replica"
)

// A fresh read asks all members, this one too, for their frontiers, and waits until these prove that the log here lacks
// no block. [replica.NoneAfter] has the rule.

// frontiers are the replies of the members to a read, in roster order.
type frontiers = []fresh.Reply[replica.Frontier]

// Fresh waits until this node has every block that any correct node had at the time of the call, and returns its height.
// So what is read afterwards is linearizable. It takes a round trip to n-f nodes, and makes no block.
//
// The error is [ErrStopped], or a [fresh.ErrUnconfirmed] that says why. If ctx has ended, it is its cause too.
func (n *Node) Fresh(ctx context.Context) (height uint64, err error) {
	var heard frontiers
	ended := n.frontiers.Read(ctx, &n.head.Changed, func(replies frontiers) bool {
		height, heard = n.Height(), replies
		err = n.cannotConfirm(height, replies)
		return err != nil || replica.NoneAfter(n.quorum, height, answered(replies))
	})
	switch count := len(answered(heard)); {
	case err != nil:
		return 0, err
	case ended == nil:
		return height, nil
	case count < n.quorum.Wait():
		return 0, fmt.Errorf("%w: %d of %d nodes responded, %d required: %w", fresh.ErrUnconfirmed, count, n.quorum.All(), n.quorum.Wait(), ended)
	}
	return 0, fmt.Errorf("%w: this node has block %d, and there may be later ones: %w", fresh.ErrUnconfirmed, height, ended)
}

// SignHeight signs the height in a status that was taken after a fresh read, see [fresh.Message].
func (n *Node) SignHeight(s api.Status, nonce string) []byte {
	return ed25519.Sign(n.config.NodeKey, fresh.Message(s, nonce))
}

func answered(replies frontiers) (list []replica.Frontier) {
	for _, r := range replies {
		if r.Answer != nil {
			list = append(list, *r.Answer)
		}
	}
	return list
}

// cannotConfirm returns why it is useless to wait, or nil.
func (n *Node) cannotConfirm(height uint64, replies frontiers) error {
	if why := n.Halted(); why != nil {
		return fmt.Errorf("%w: this node is halted (%s)", fresh.ErrUnconfirmed, haltOf(why))
	}
	if n.head.HasStopped() {
		return ErrStopped
	}
	// The members of this era know nothing of the blocks of the next one.
	if end := n.head.EraEnd(); end > 0 && height >= end {
		return fmt.Errorf("%w: the era has ended with block %d, and this node is not in the next one", fresh.ErrUnconfirmed, end)
	}
	var refusers []int
	for id, r := range replies {
		if peers.Refused(r.Err) {
			refusers = append(refusers, id)
		}
	}
	if n.quorum.All()-len(refusers) < n.quorum.Wait() {
		return fmt.Errorf("%w: nodes %v refuse to report their height: they are halted, or their release does not support linearizable reads", fresh.ErrUnconfirmed, refusers)
	}
	return nil
}

// askForFrontiers asks the members whenever reads wait for them.
func (n *Node) askForFrontiers(ctx context.Context) {
	var asking sync.WaitGroup
	for id := range n.quorum.IDs() {
		asking.Go(func() {
			for n.frontiers.Await(ctx, int(id)) {
				retry.Ask(ctx, n.peers, id, func() retry.Result {
					if n.frontiers.Ask(int(id), func() (replica.Frontier, error) { return n.askFrontier(ctx, id) }) != nil {
						return retry.InVain
					}
					return retry.Done
				})
			}
		})
	}
	asking.Wait()
}

func (n *Node) askFrontier(ctx context.Context, id bft.ID) (f replica.Frontier, err error) {
	if id == n.config.Self {
		return n.frontier(ctx)
	}
	answer, err := peers.AskFrontier.Ask(ctx, n.peers, id, peers.Nothing{})
	if err != nil || answer == nil {
		return f, cmp.Or(err, peers.ErrNotYet)
	}
	return *answer, nil
}

// frontier returns this node's, or [peers.ErrNotYet] while it may have said more than it knows: its home or its store may be an
// old copy, or it has lost the store and does not know yet how long it is silent.
func (n *Node) frontier(ctx context.Context) (f replica.Frontier, err error) {
	sure := false
	err = n.driver.do(ctx, func() {
		f = n.driver.replica.Frontier()
		sure = pace.Closed(n.rollback.Cleared()) && f.Settled != replica.Forgotten
	})
	if err == nil && !sure {
		err = peers.ErrNotYet
	}
	return f, err
}

// serveFrontier answers [peers.AskFrontier].
func (n *Node) serveFrontier(ctx context.Context, _ bft.ID, _ peers.Nothing) (*replica.Frontier, error) {
	f, err := n.frontier(ctx)
	if errors.Is(err, peers.ErrNotYet) {
		return nil, nil
	}
	return &f, err
}
