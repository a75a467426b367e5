package member

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/api"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/beacons"
	"abad/internal/member/home"
	"abad/internal/node"
	"abad/internal/node/keygen"
	"abad/internal/protocol/dkg"
	"abad/net"
	"abad/proof"
)

const (
	// changePause is how often a node looks whether its operator wants other members.
	changePause = time.Second
	// changePatience is how long the new members wait for those that run, but whose operators want no change. These get
	// their share later.
	changePatience = 10 * time.Second
	// overTrips is for how many round trips a node stays after the end of an era if it can enter the next one alone. Its
	// last signatures may still be on their way, and without them the others would have to ask.
	overTrips = 4
	// maxMakePause is the longest pause after an error in the making of a key.
	maxMakePause = 48 * time.Second
)

// Want records that the operator of a home wants a change, if the cluster and the home can make it. Before that it
// calls show with the change that this one replaces, or nil; after an error of show nothing is recorded.
func Want(h *home.Home, c home.Change, show func(replaced *home.Change) error) error {
	if err := check(c, h.Roster); err != nil {
		return err
	}
	if err := home.CanEnter(h.Dir); err != nil {
		return err
	}
	before, _ := home.ReadChange(h.Dir) // if it cannot be read, it is replaced
	if before != nil && (before.After != c.After || before.ID() == c.ID()) {
		before = nil
	}
	if err := show(before); err != nil {
		return err
	}
	return home.WriteChange(h.Dir, &c)
}

// Joiners returns the places of the members of a change that are not in the roster.
func Joiners(c home.Change, r home.Roster) (list []bft.ID) {
	for i, m := range c.Members {
		if _, known := r.Index(m.Key); !known {
			list = append(list, bft.ID(i))
		}
	}
	return list
}

var errTooMuch = errors.New("the membership change is too large")

// check returns an error if the cluster cannot go from this roster to these members. Enough old members
// must stay to want the change, and so many that the new ones, which do not have the log yet, are not
// needed at first. That is also enough to keep the key, see package dkg.
func check(c home.Change, r home.Roster) error {
	next, err := bft.NewQuorum(len(c.Members))
	if err != nil {
		return err
	}
	old, joiners := r.Quorum(), len(Joiners(c, r))
	stay := len(c.Members) - joiners
	switch {
	case c.After != r.Hash():
		return errors.New("the change was prepared for a different membership than the current one")
	case stay < old.Wait() && old.Faulty() == 0:
		return fmt.Errorf("a cluster of %d can only grow: no member can leave or change its key. Add members until there are 4", old.All())
	case stay < old.Wait():
		return fmt.Errorf("%w: %d members would leave, but at most %d of %d can at a time. Change the membership in several steps", errTooMuch, old.All()-stay, old.Faulty(), old.All())
	case joiners > max(next.Faulty(), 1):
		return fmt.Errorf("%w: %d new members, but at most %d can join %d existing ones. Change the membership in several steps", errTooMuch, joiners, max(next.Faulty(), 1), stay)
	}
	return nil
}

// detailsRules are the first rules that only programs know which also read the names and APIs on cards.
const detailsRules bft.Rules = 3

// checkReaders returns an error if a change brings the first names or APIs, and a member that stays may be unable to
// read them. The others would go on without it.
func checkReaders(c home.Change, r home.Roster, self bft.ID, peers []net.PeerStats) error {
	if !home.Detailed(c.Members) || home.Detailed(r.Cards()) || r.Rules >= detailsRules {
		return nil
	}
	for _, m := range c.Members {
		if id, stays := r.Index(m.Key); stays && id != self && peers[id].Rules < detailsRules {
			return fmt.Errorf("node %d has not been seen running a release that supports names and API addresses: upgrade and start it, or make the change without them", id)
		}
	}
	return nil
}

// awaitEnd is the [job] of a running node: it prepares the next era until this one has ended.
func (n *Node) awaitEnd(ctx context.Context) (news, error) {
	ctx, cancel := context.WithCancel(ctx)
	var preparing sync.WaitGroup
	defer preparing.Wait() // the next state reads its files
	defer cancel()
	preparing.Go(func() { n.prepare(ctx) })
	end, err := n.Node.AwaitEnd(ctx)
	if end == nil || err != nil {
		return news{}, err
	}
	n.log.Info("the era has ended", "era", n.Home.Roster.Ended.Era(), "block", end.Last.Height)
	if pace.Sleep(ctx, retry.Trips(n.Node.Transport(), overTrips)) != nil {
		return news{}, nil
	}
	return news{event: eraEnded, end: end}, nil
}

// prepare makes the key of the next era whenever the operator wants one.
func (n *Node) prepare(ctx context.Context) {
	var wants bft.Hash
	var broken error
	var work sync.WaitGroup
	defer work.Wait()
	stop := func() {}
	defer func() { stop() }()
	for first := true; ; first = false {
		c, err := home.ReadChange(n.Home.Dir)
		if c != nil && err == nil {
			err = home.CanEnter(n.Home.Dir) // the command may have seen other mounts
		}
		if err != nil && (broken == nil || broken.Error() != err.Error()) {
			n.log.Error("this node cannot take part in the membership change", "err", err)
		}
		broken = err
		now := bft.Hash{}
		if c != nil && err == nil {
			now = c.ID()
		}
		if now != wants {
			stop()
			work.Wait()
			if !wants.IsZero() && n.Node.Succeed(ctx, bft.Hash{}) != nil {
				return // the node is stopping
			}
			n.Node.SetLeaving(bft.IDSet{})
			running, cancel := context.WithCancel(ctx)
			wants, stop = now, cancel
			n.wants.Store(nil)
			n.Node.Reports.Want(nil)
			if c != nil && err == nil {
				resumed := first && n.hasDealt(*c)
				if resumed { // the others can finish the change, whatever holds it up here
					n.Node.SetLeaving(n.leavers(*c))
				}
				n.Node.Reports.Want(c.Encode())
				work.Go(func() { n.keepMaking(running, *c, resumed) })
			}
		}
		if pace.Sleep(ctx, changePause) != nil {
			return
		}
	}
}

// keepMaking calls makeNext again after an error, for instance while a disk is full.
func (n *Node) keepMaking(ctx context.Context, c home.Change, resumed bool) {
	said := ""
	for pause := (pace.Backoff{Min: changePause, Max: maxMakePause}); ; {
		err := n.makeNext(ctx, c, resumed)
		if err == nil || ctx.Err() != nil {
			return
		}
		if said != err.Error() {
			said = err.Error()
			n.log.Error("the membership cannot change", "err", err)
		}
		n.wants.Store(&wanted{change: c.ID(), err: err})
		if pause.Wait(ctx) != nil {
			return
		}
	}
}

// makeNext takes part in making the key for a change, and tells the node when the next era can begin.
func (n *Node) makeNext(ctx context.Context, c home.Change, resumed bool) error {
	roster := n.Home.Roster
	if err := check(c, roster); err != nil {
		return err
	}
	if err := checkReaders(c, roster, n.Home.Self, n.Node.Transport().Stats().Peers); err != nil {
		return err
	}
	if err := n.awaitCopies(ctx, c, resumed); err != nil {
		return err
	}
	if !resumed { // the end of the era waits for topics too, but there the members that leave count
		if err := n.Node.AwaitTopics(ctx); err != nil {
			return err
		}
	}
	// The era cannot end without its beacons, and takes no more values then. So old blocks get theirs first.
	height := n.Node.Height()
	if !n.Node.Beacons.Has(height - min(height, beacons.MaxGroup)) {
		n.log.Info("the membership change waits until this node has the beacons of all blocks")
	}
	if err := n.Node.Beacons.Await(ctx, func() uint64 { return height }); err != nil {
		return err
	}
	if c.KeepKey {
		if err := n.awaitWanted(ctx, c); err != nil {
			return err
		}
	}
	if err := n.awaitOutcomes(ctx, resumed); err != nil {
		return err
	}
	conf, err := n.nextConfig(c)
	if conf == nil || err != nil {
		return err
	}
	joiners := Joiners(c, roster)
	if err := c.Store(n.Home.Dir); err != nil {
		return err
	}
	conf.Name, conf.Beside, conf.Patience = linksName(c.ID()), n.Node.Transport(), changePatience
	conf.Away = func(id bft.ID) bool {
		old, stays := roster.Index(c.Members[id].Key)
		unlinked := n.unlinked()
		return stays && unlinked.Has(old) && unlinked.Len() <= n.quorum.Faulty() // otherwise this node is the one that is away
	}
	conf.BeforeWrite(n.options.torn)
	log := conf.Changed
	var group coin.Group // of the next era, once Enough members have their shares
	rules := roster.Rules
	succeed := func() { // an error means that the node is stopping
		next := roster.Next(c, group, bft.Tip{})
		next.Rules = rules
		_ = n.Node.Succeed(ctx, next.Name())
	}
	conf.Changed = func(members []keygen.Member) {
		lastKnown(members, c.Members, roster, n.Node.Transport().Stats().Peers)
		log(members)
		n.wants.Store(&wanted{change: c.ID(), members: members})
		if now := nextRules(roster.Rules, members); now != rules {
			if rules = now; group.Nodes() > 0 {
				succeed()
			}
		}
	}
	conf.Enough = func(members []keygen.Member) bool {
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
		return want >= n.quorum.Wait()
	}
	conf.Ready = func(made coin.Group, _ coin.Secret) {
		group = made
		n.log.Info("the next era can begin", "key", group.PublicKey().String(), "rules", int(rules))
		succeed()
	}
	_, _, err = keygen.Run(ctx, *conf)
	return err
}

// hasDealt reports whether this node has taken part in a change before a restart.
func (n *Node) hasDealt(c home.Change) bool {
	stored, _ := home.StoredChanges(n.Home.Dir) // one that cannot be read counts as new
	return slices.ContainsFunc(stored, func(s home.Change) bool { return s.ID() == c.ID() })
}

// leavers returns the members that a change removes, or none if this node is among them.
func (n *Node) leavers(c home.Change) (leaving bft.IDSet) {
	for id, old := range n.Home.Roster.Cards() {
		if !slices.ContainsFunc(c.Members, func(next home.Card) bool { return next.Key.Equal(old.Key) }) {
			leaving.Add(bft.ID(id))
		}
	}
	if leaving.Has(n.Home.Self) {
		return bft.IDSet{}
	}
	return leaving
}

// awaitCopies waits until the members that stay can do without the stores of those that leave. A change that is resumed after a
// restart has waited before. One that was aborted waits again, because pruning has gone on.
func (n *Node) awaitCopies(ctx context.Context, c home.Change, resumed bool) error {
	leaving := n.leavers(c)
	if leaving.Len() == 0 || resumed {
		return nil
	}
	long := time.AfterFunc(changePatience, func() {
		n.log.Info("the membership change waits until enough members that stay have caught up", "needed", n.quorum.Wait())
	})
	defer long.Stop()
	return n.Node.PrepareToLose(ctx, leaving)
}

// awaitOutcomes waits until the outcomes that the log lacks can outlast a change. One that is resumed has waited before.
func (n *Node) awaitOutcomes(ctx context.Context, resumed bool) error {
	if resumed {
		return nil
	}
	long := time.AfterFunc(changePatience, func() {
		n.log.Info("the membership change waits until the members have exchanged the outcomes of protocol versions 0 and 1")
	})
	defer long.Stop()
	return n.Node.Outcomes.PrepareChange(ctx)
}

// awaitWanted waits until n-f members want a change that keeps the key. To deal is to entrust this node's share of the
// present key to the next members, for good and with their f, which may be smaller. One operator's mistake must not do that.
func (n *Node) awaitWanted(ctx context.Context, c home.Change) error {
	if n.hasDealt(c) {
		return nil
	}
	for first := true; ; first = false {
		all, err := n.changes(ctx)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(all, func(w api.Change) bool { return w.Fingerprint == c.Fingerprint() && w.Yes >= n.quorum.Wait() }) {
			return nil
		}
		if first {
			n.log.Info("resharing: this node deals its share only when enough members request the change", "needed", n.quorum.Wait())
		}
		if err := pace.Sleep(ctx, changePause); err != nil {
			return err
		}
	}
}

// lastKnown adds the rules that members knew on their last link of this era, if they have none for the change
// yet. Such a member can still take part, because others pass its messages on.
func lastKnown(members []keygen.Member, cards []home.Card, now home.Roster, peers []net.PeerStats) {
	for i, card := range cards {
		if id, stays := now.Index(card.Key); stays && members[i].Rules == 0 {
			members[i].Rules = peers[id].Rules
		}
	}
}

// nextRules returns the rules of the log for the next era: the newest ones if the programs of all its
// members know them, else the present ones. A faulty member can say different things to the others. With only two
// results, f+1 correct ones still name the same era; with those in between too, they could be split for ever.
func nextRules(now bft.Rules, members []keygen.Member) bft.Rules {
	if slices.ContainsFunc(members, func(m keygen.Member) bool { return m.Rules < bft.NewestRules }) {
		return now
	}
	return bft.NewestRules
}

// linksName separates the links for a change from others.
func linksName(change bft.Hash) string { return "abad-" + change.String()[:32] }

// nextConfig returns this node's part in a change, or nil if it leaves.
func (n *Node) nextConfig(c home.Change) (*keygen.Config, error) {
	f := c.Founding(n.Home.Dir, n.Home.NodeKey, n.Home.Config)
	if f == nil {
		n.log.Info("the membership change removes this node from the cluster")
		return nil, nil
	}
	conf, err := keygenConfig(f, &progress{members: f.Members, log: n.log, what: "preparing the next era"})
	if c.KeepKey {
		conf.Keep = keep(n.Home, c)
	}
	return &conf, err
}

// keep describes the key of a home for the members of a change that keeps it.
func keep(h *home.Home, c home.Change) *dkg.Keep {
	group := h.Roster.Group
	k := &dkg.Keep{Threshold: group.Threshold(), Holders: map[bft.ID]dkg.Holder{}, Share: h.CoinKey.Secret()}
	for i, m := range c.Members {
		if place, stays := h.Roster.Index(m.Key); stays {
			k.Holders[bft.ID(i)] = dkg.Holder{Place: place, Key: group.ShareKey(place).Bytes()}
		}
	}
	return k
}

// ownNext returns the next era if this node has helped to make its key and can prove it, and no news otherwise.
func (n *Node) ownNext(end *node.Over) news {
	var next home.Roster
	made := n.madeKey(func(c home.Change, k *key) bool {
		next = n.Home.Roster.Next(c, k.group, end.Last)
		for next.Rules < bft.NewestRules && next.Name() != end.Header.Next {
			next.Rules++ // the members have agreed on newer ones
		}
		return next.Name() == end.Header.Next
	})
	if made == nil {
		return news{}
	}
	known, err := n.Home.Introduction()
	if err != nil {
		n.log.Warn("cannot read the proofs of earlier eras; waiting for peers to enter the next era first", "err", err)
		return news{}
	}
	known.Roster = next
	known.Links = append(known.Links, proof.Link{Header: end.Header, Certificate: end.Certificate, Key: made.group.PublicKey().Bytes(), Members: next.Members()})
	return news{event: laterEra, era: known, key: made}
}

// madeKey returns a key that this node has helped to make in this era, or nil if there is none.
// If too many nodes gave their shares up and asked the others, nobody could answer. A journal that cannot be read
// does not keep a node from the next era: then the others do give it its share.
func (n *Node) madeKey(wanted func(home.Change, *key) bool) *key {
	unread := func(err error) {
		if err != nil {
			n.log.Warn("cannot read this node's share of the next key; it must be recovered from peers", "err", err)
		}
	}
	changes, err := home.StoredChanges(n.Home.Dir)
	unread(err)
	for _, c := range changes {
		conf, err := n.nextConfig(c)
		if conf == nil || err != nil {
			unread(err)
			continue
		}
		group, share, ok, err := keygen.Result(*conf)
		unread(err)
		if made := (&key{group, share, conf.Key}); ok && wanted(c, made) {
			return made
		}
	}
	return nil
}

// wanted is how far the change is that the operator of this node wants.
type wanted struct {
	change  bft.Hash
	members []keygen.Member // in the order of the next era; nil: this node does not take part
	err     error           // why the change cannot be made
}

// members says for the API who the members are, and what they want.
func (n *Node) members(ctx context.Context) (m api.Members, err error) {
	roster := n.Home.Roster
	status, err := n.Node.Status(ctx)
	if err != nil {
		return m, err
	}
	if m.Last, err = n.Node.End(ctx); err != nil {
		return m, err
	}
	m.Node, m.Era, m.Needed = n.Home.Self, roster.Ended.Era(), n.quorum.Wait()
	for i, node := range roster.Nodes {
		m.Members = append(m.Members, api.Member{Node: bft.ID(i), Name: node.Name, API: node.Card().URL(), Addr: node.Addr, Key: hex.EncodeToString(node.Key), Up: bft.ID(i) == n.Home.Self})
	}
	for _, p := range status.Peers {
		m.Members[p.Node].Up = p.Up
		if since := status.Since[p.Node]; !since.IsZero() {
			m.Members[p.Node].Since = &since
		}
	}
	m.Changes, err = n.changes(ctx)
	return m, err
}

// changes asks all members what their operators want.
func (n *Node) changes(ctx context.Context) ([]api.Change, error) {
	wants, err := n.Node.Reports.Wants(ctx)
	list, at := []api.Change{}, map[bft.Hash]int{}
	for id, wanted := range wants {
		change, wrong := home.ParseChange(fmt.Sprint("node ", id), wanted)
		if wrong != nil || change.After != n.Home.Roster.Hash() {
			continue // it wants nothing, or lies
		}
		i, known := at[change.ID()]
		if !known {
			i, at[change.ID()] = len(list), len(list)
			list = append(list, n.describe(change))
		}
		list[i].Wanted = append(list[i].Wanted, bft.ID(id))
		for _, m := range list[i].Members {
			if m.Node != nil && *m.Node == bft.ID(id) {
				list[i].Yes++
			}
		}
	}
	return list, err
}

// describe says what this node knows of a change.
func (n *Node) describe(change home.Change) api.Change {
	c := api.Change{Fingerprint: change.Fingerprint(), KeepKey: change.KeepKey}
	own := n.wants.Load()
	if own == nil || own.change != change.ID() {
		own = new(wanted)
	}
	if own.err != nil {
		c.Error = own.err.Error()
	}
	for i, m := range change.Members {
		next := api.NextMember{Name: m.Name, API: m.URL(), Addr: m.Addr, Key: hex.EncodeToString(m.Key)}
		if id, stays := n.Home.Roster.Index(m.Key); stays {
			next.Node = &id
		}
		if own.members != nil {
			is := own.members[i]
			next.Here, next.Ready, next.Error = is.Dealt && is.Up, is.Shared, is.Error // a new member may have died since
		}
		c.Members = append(c.Members, next)
	}
	return c
}
