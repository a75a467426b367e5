package abad

import (
	"context"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/founding"
	"abad/internal/home"
	"abad/internal/pace"
	links "abad/net"
)

const (
	// changePause is how often a node looks whether its operator wants other members.
	changePause = time.Second
	// changePatience is how long the new members wait for those whose operators want no change, or are
	// away. These get their share later.
	changePatience = 10 * time.Second
)

// prepare makes the key of the next era whenever the operator wants one.
func (n *Node) prepare(ctx context.Context) {
	var wants bft.Hash
	var broken error
	var work sync.WaitGroup
	defer work.Wait()
	stop := func() {}
	defer func() { stop() }()
	for {
		c, err := home.ReadChange(n.dir)
		if err != nil && (broken == nil || broken.Error() != err.Error()) {
			n.log.Error("the change of the members cannot be read", "err", err)
		}
		broken = err
		now := bft.Hash{}
		if c != nil && err == nil {
			now = c.ID()
		}
		if now != wants {
			stop()
			work.Wait()
			if !wants.IsZero() && n.node.Succeed(ctx, bft.Hash{}) != nil {
				return // the node is stopping
			}
			running, cancel := context.WithCancel(ctx)
			wants, stop = now, cancel
			n.wants.Store(nil)
			n.node.Want(nil)
			if c != nil && err == nil {
				n.node.Want(c.Encode())
				work.Go(func() { n.keepMaking(running, *c) })
			}
		}
		if pace.Sleep(ctx, changePause) != nil {
			return
		}
	}
}

// keepMaking calls makeNext again after an error, for instance while a disk is full.
func (n *Node) keepMaking(ctx context.Context, c home.Change) {
	said := ""
	for pause := changePause; ; pause = min(2*pause, maxAheadPause) {
		err := n.makeNext(ctx, c)
		if err == nil || ctx.Err() != nil {
			return
		}
		if said != err.Error() {
			said = err.Error()
			n.log.Error("the members cannot change", "err", err)
		}
		n.wants.Store(&wanted{change: c.ID(), err: err})
		if pace.Sleep(ctx, pause) != nil {
			return
		}
	}
}

// makeNext takes part in making the key for a change, and tells the node when the next era can begin.
func (n *Node) makeNext(ctx context.Context, c home.Change) error {
	roster := n.home.Roster
	if err := c.Check(roster); err != nil {
		return err
	}
	conf, err := n.nextConfig(c)
	if conf == nil || err != nil {
		return err
	}
	old, err := bft.NewQuorum(len(roster.Nodes))
	if err != nil {
		return err
	}
	joiners := c.Joiners(roster)
	if err := c.Keep(n.dir); err != nil {
		return err
	}
	conf.Name, conf.Beside, conf.Patience = linksName(c.ID()), n.node.Transport(), changePatience
	conf.BeforeWrite(n.torn)
	log := conf.Changed
	var group coin.Group // of the next era, once Enough members have their shares
	rules := roster.Rules
	succeed := func() { // an error means that the node is stopping
		next := roster.Next(c, group, bft.Tip{})
		next.Rules = rules
		_ = n.node.Succeed(ctx, next.Name())
	}
	conf.Changed = func(members []founding.Member) {
		lastKnown(members, c.Members, roster, n.node.Transport().Stats().Peers)
		log(members)
		n.wants.Store(&wanted{change: c.ID(), members: members})
		if now := nextRules(roster.Rules, members); now != rules {
			if rules = now; group.Nodes() > 0 {
				succeed()
			}
		}
	}
	conf.Enough = func(members []founding.Member) bool {
		want := 0 // old members whose operators want this change
		for i, m := range members {
			joins := slices.Contains(joiners, bft.ID(i))
			if joins && !m.Shared {
				return false
			}
			if !joins && m.Dealt {
				want++
			}
		}
		return want >= old.Wait()
	}
	conf.Ready = func(made coin.Group, _ coin.Secret) {
		group = made
		n.log.Info("the next era can begin", "key", group.PublicKey().String(), "rules", int(rules))
		succeed()
	}
	_, _, err = founding.Run(ctx, *conf)
	return err
}

// lastKnown adds the rules that members knew on their last link of this era, if they have none for the change
// yet. Such a member can still take part, because others pass its messages on.
func lastKnown(members []founding.Member, cards []home.Card, now home.Roster, peers []links.PeerStats) {
	for i, card := range cards {
		if id, stays := now.Index(card.Key); stays && members[i].Rules == 0 {
			members[i].Rules = peers[id].Rules
		}
	}
}

// nextRules returns the rules of the log for the next era: the newest ones that the programs of all its
// members know. A faulty member can say different things to the others. As it has only two answers that
// matter, f+1 correct ones still name the same era.
func nextRules(now bft.Rules, members []founding.Member) bft.Rules {
	next := bft.NewestRules
	for _, m := range members {
		next = min(next, m.Rules)
	}
	return max(now, next)
}

// linksName separates the links for a change from others.
func linksName(change bft.Hash) string { return "abad-" + change.String()[:32] }

// nextConfig returns this node's part in a change, or nil if it leaves.
func (n *Node) nextConfig(c home.Change) (*founding.Config, error) {
	f := c.Founding(n.dir, n.home.NodeKey, n.home.Config)
	if f == nil {
		n.log.Info("this node leaves the cluster with the change")
		return nil, nil
	}
	conf, err := foundingConfig(f, &progress{members: f.Members, log: n.log, what: "the next era is being prepared"})
	return &conf, err
}
