package abad

import (
	"context"
	"crypto/ed25519"
	"errors"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/home"
	"abad/internal/pace"
	"abad/ledger"
	links "abad/net"
)

const (
	// aheadPause is how soon a node without links to some peers asks them whether they are in a later era.
	// This doubles up to maxAheadPause while they stay away. aheadTimeout is how long they have for the
	// answer if all but f have given theirs.
	aheadPause    = 3 * time.Second
	maxAheadPause = 48 * time.Second
	aheadTimeout  = 2 * time.Second
)

// lookAhead notices that the others are in a later era. Then there are no links with them.
func (n *Node) lookAhead(ctx context.Context) error {
	q, err := bft.NewQuorum(len(n.home.Roster.Nodes))
	if err != nil {
		return err
	}
	told, before := false, len(n.home.Roster.Nodes)-1
	for pause := aheadPause; pace.Sleep(ctx, pause) == nil && !n.over.Load(); pause = min(2*pause, maxAheadPause) {
		var down bft.IDSet
		for i, p := range n.node.Transport().Stats().Peers {
			if !p.Up && bft.ID(i) != n.home.Self {
				down.Add(bft.ID(i))
			}
		}
		fewer := down.Len() < before // links are being made, and need no help
		if before = down.Len(); before == 0 || fewer {
			pause = aheadPause / 2 // the next one is aheadPause
			continue
		}
		next, strangers := n.askAhead(ctx, down)
		if next != nil {
			n.log.Info("the cluster has gone on without this node", "era", next.Roster.Ended.Era())
			return next
		}
		if strangers.Len() >= q.Amplify() && !told {
			told = true
			n.log.Error("the others do not know this node: it is no longer a member, or its key has changed and they have the old one", "nodes", strangers.Len())
		}
	}
	return nil
}

// askAhead asks peers whether they are in a later era that this node can go to, see [askLater].
func (n *Node) askAhead(ctx context.Context, peers bft.IDSet) (next *laterEra, strangers bft.IDSet) {
	i, strangers := askLaterThan(ctx, n.home, peers)
	if i != nil && n.fits(i.Roster) {
		next = &laterEra{Introduction: *i}
	}
	return next, strangers
}

// fits reports whether all blocks of this node are in the log that a roster describes. If they are not, the log
// was reopened without them, and only the operator can give them up.
func (n *Node) fits(r home.Roster) bool {
	height, rules := n.node.Height(), ledger.Config{Cluster: r.Cluster, Ended: r.Ended, Roster: r.Hash()}
	for _, t := range append(slices.Clone(r.Ended), bft.Tip{Height: height}) {
		if h := min(t.Height, height); h > 0 {
			if b, err := n.node.Block(h); err != nil || rules.Check(b.Header) != nil {
				return false
			}
		}
	}
	return true
}

// askLaterThan asks the peers of a home whether they are in a later era.
func askLaterThan(ctx context.Context, h *home.Home, peers bft.IDSet) (next *home.Introduction, strangers bft.IDSet) {
	conf := nodeConfig(h)
	own := h.Roster
	ask := func(key ed25519.PrivateKey, peers bft.IDSet) (*home.Introduction, bft.IDSet) {
		conf.Peers[conf.Self].Key = key.Public().(ed25519.PublicKey)
		return askLater(ctx, links.Config{Self: conf.Self, Key: key, Peers: conf.Peers, Cluster: conf.Cluster, Listen: conf.Listen}, peers, func(i home.Introduction) (later, proved bool) {
			r := i.Roster
			later = r.Cluster == own.Cluster && len(r.Ended) > len(own.Ended) && r.Ended.Extends(own.Ended)
			return later, later && i.Follows(own)
		})
	}
	next, strangers = ask(conf.NodeKey, peers)
	if key, err := home.NextKey(h.Dir); next == nil && strangers.Len() > 0 && err == nil && key != nil { // they may know that one by now
		return ask(key, strangers)
	}
	return next, strangers
}

// askLater asks these peers once for their roster. It returns one that is proved, or that f+1 of them have,
// because one of these is correct. It also returns those that do not know this node. Nobody can have left a
// proof out: it returns the one with the most links.
func askLater(ctx context.Context, conf links.Config, peers bft.IDSet, check func(home.Introduction) (later, proved bool)) (next *home.Introduction, strangers bft.IDSet) {
	q, err := bft.NewQuorum(len(conf.Peers))
	if err != nil {
		return nil, strangers
	}
	ctx, cancel := context.WithTimeout(ctx, maxAheadPause)
	defer cancel()
	var mu sync.Mutex
	var asking sync.WaitGroup
	// On a slow network, wait longer, but not for f peers that may be down.
	late, missing := false, peers.Len()
	giveUp := func() {
		if late && missing <= q.Faulty() {
			cancel()
		}
	}
	defer time.AfterFunc(aheadTimeout, func() { mu.Lock(); defer mu.Unlock(); late = true; giveUp() }).Stop()
	type heard struct {
		count int
		best  home.Introduction
	}
	all := map[[2]bft.Hash]*heard{}
	for id := range peers.All() {
		asking.Go(func() {
			data, err := links.AskRoster(ctx, conf, id)
			mu.Lock()
			defer mu.Unlock()
			missing--
			giveUp()
			if errors.Is(err, links.ErrStranger) {
				strangers.Add(id)
			}
			if err != nil {
				return
			}
			i, err := home.ParseIntroduction(data)
			if err != nil {
				return
			}
			later, proved := check(i)
			if !later || !proved && !i.Sound() {
				return
			}
			name := [2]bft.Hash{i.Roster.Hash(), i.Roster.Members()}
			h := all[name]
			if h == nil {
				h = &heard{best: i}
				all[name] = h
			}
			if h.count++; len(i.Links) > len(h.best.Links) {
				h.best = i
			}
			if proved || h.count >= q.Amplify() {
				next = &h.best
				cancel() // the others may be down
			}
		})
	}
	asking.Wait()
	return next, strangers
}

// peers returns all other nodes.
func peers(h *home.Home) (list bft.IDSet) {
	for i := range h.Roster.Nodes {
		list.Add(bft.ID(i))
	}
	list.Remove(h.Self)
	return list
}
