package abad

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/founding"
	"abad/internal/home"
	"abad/internal/node"
	"abad/internal/pace"
	"abad/proof"
)

// The members of a cluster, and its key, change in four steps:
//
//  1. The operators of n-f members want the same new list (`abad member`). Each node finds it in its home.
//  2. The new members make a key, like those who found a cluster, beside the running one. Only a node whose
//     operator wants the list takes part, so the others see who does.
//  3. When the new members have their shares, their nodes say so in the log, which ends the era.
//  4. Every node moves its home to the next era, and opens it again.
//
// A node that has its share goes over alone, and can then prove the end of the era to all others. A node without
// one stays and helps the others until somebody has gone over. So does a node that leaves: it may be the only one
// with the last certificate. A node that was away learns from others that there is a later era, and gets its share
// from them.

// ErrNextEra is the error of [Node.Run] when the members of the cluster or its key have changed. Call
// [Found] and then [Open] again, or let [Run] do all that.
var ErrNextEra = errors.New("the cluster is in its next era: the node has to be opened again")

// ErrLeft is the error of [Node.Run] when this node is no longer a member of the cluster.
var ErrLeft = errors.New("this node is no longer a member of the cluster")

const (
	// enterPause is how soon a node asks the others again after the end of an era.
	enterPause = 200 * time.Millisecond
	// overPause is how long a node stays after the end of an era if it can go over alone. Its last signatures
	// may still be on their way, and without them the others would have to ask.
	overPause = 200 * time.Millisecond
)

// laterEra says that there is a later era for this node.
type laterEra struct {
	home.Introduction
	share *coin.Secret // nil: it may be in this home, or the others have to give it
}

func (l *laterEra) Error() string { return "the cluster is in a later era: " + l.Roster.String() }

// awaitEnd returns a [laterEra] or [ErrLeft] when the era has ended and the others can do without this node.
func (n *Node) awaitEnd(ctx context.Context) error {
	preparing, cancel := context.WithCancel(ctx)
	var preparation sync.WaitGroup
	preparation.Go(func() { n.prepare(preparing) })
	stop := func() { cancel(); preparation.Wait() }
	defer stop()
	over, err := n.node.AwaitEnd(ctx)
	if over == nil || err != nil {
		return err
	}
	n.log.Info("the era has ended", "era", n.home.Roster.Ended.Era(), "block", over.Last.Height)
	if pace.Sleep(ctx, overPause) != nil {
		return nil
	}
	stop() // it uses the same files
	if next := n.ownNext(over); next != nil {
		return next
	}
	n.log.Info("this node does not go on alone, and stays until the others have gone")
	n.over.Store(true)
	for pause := enterPause; ; pause = min(2*pause, aheadPause) {
		if err := n.askOver(ctx, over); err != nil {
			return err
		}
		if pace.Sleep(ctx, pause) != nil {
			return nil
		}
	}
}

// askOver asks the others after the end of the era. The error is a [laterEra], or [ErrLeft].
func (n *Node) askOver(ctx context.Context, over *node.Over) error {
	q, err := bft.NewQuorum(len(n.home.Roster.Nodes))
	if err != nil {
		return err
	}
	next, strangers := n.askAhead(ctx, peers(n.home))
	if next != nil {
		return next
	}
	gone := 0
	for id := range strangers.All() { // who has not spoken in this era may still be in an earlier one, without this node
		if over.Met.Has(id) {
			gone++
		}
	}
	if gone >= q.Amplify() { // one of them is correct, and has the end of the era
		return fmt.Errorf("%w since block %d. Its home has the log up to there", ErrLeft, over.Last.Height)
	}
	return nil
}

// leave does what has to be done in this era before the node goes to a later one, if that is why it stops. If the
// process ends meanwhile, the node stays in this era, and its next start comes here again.
func (n *Node) leave(ctx context.Context, why error) error {
	if next, goes := errors.AsType[*laterEra](why); goes {
		if err := n.node.Leave(next.Roster.Ended[len(n.home.Roster.Ended)].Height); err != nil {
			if ctx.Err() != nil {
				return nil
			}
			return err
		}
	}
	return why
}

// enter moves the home of this stopped node to the next era, if that is why it has stopped.
func (n *Node) enter(why error) error {
	var next *laterEra
	if !errors.As(why, &next) {
		return why
	}
	if next.share == nil {
		key := next.Roster.Group.PublicKey().String()
		next.share = n.ownShare(func(_ home.Change, group coin.Group) bool { return group.PublicKey().String() == key })
	}
	if err := home.Enter(n.dir, next.Introduction, next.share); err != nil {
		return err
	}
	return ErrNextEra
}

// ownNext returns the next era if this node has helped to make its key and can prove it, and nil otherwise.
func (n *Node) ownNext(over *node.Over) *laterEra {
	var next home.Roster
	var key []byte
	share := n.ownShare(func(c home.Change, group coin.Group) bool {
		next, key = n.home.Roster.Next(c, group, over.Last), group.PublicKey().Bytes()
		for next.Rules < bft.NewestRules && next.Name() != over.Header.Next {
			next.Rules++ // the members have agreed on newer ones
		}
		return next.Name() == over.Header.Next
	})
	if share == nil {
		return nil
	}
	known, err := n.home.Introduction()
	if err != nil {
		n.log.Warn("the proofs of earlier eras cannot be read, and the others have to go on first", "err", err)
		return nil
	}
	known.Roster = next
	known.Links = append(known.Links, proof.Link{Header: over.Header, Certificate: over.Certificate, Key: key, Members: next.Members()})
	return &laterEra{known, share}
}

// ownShare returns this node's share of a key that it has helped to make in this era, or nil if there is none.
// If too many nodes gave theirs up and asked the others, nobody could answer. A journal that cannot be read does
// not keep a node from the next era: then the others do give it its share.
func (n *Node) ownShare(wanted func(home.Change, coin.Group) bool) *coin.Secret {
	unread := func(err error) {
		if err != nil {
			n.log.Warn("a share of the next key cannot be read, and the others have to give it", "err", err)
		}
	}
	changes, err := home.Kept(n.dir)
	unread(err)
	for _, c := range changes {
		conf, err := n.nextConfig(c)
		if conf == nil || err != nil {
			unread(err)
			continue
		}
		group, share, ok, err := founding.Result(*conf)
		unread(err)
		if ok && wanted(c, group) {
			return &share
		}
	}
	return nil
}
