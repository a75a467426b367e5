package member

import (
	"context"
	"crypto/ed25519"
	"errors"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/home"
	"abad/internal/node"
	"abad/internal/pace"
	"abad/ledger"
	"abad/net"
)

const (
	// lookPause is how soon a member that waits for its peers asks whether they are in a later era. For a node that
	// runs without some of them, it doubles up to maxLookPause.
	lookPause    = 3 * time.Second
	maxLookPause = 48 * time.Second
	// enterPause is that pause when the next era is about to begin.
	enterPause = 200 * time.Millisecond
	// askTimeout is how long the last f peers have for their answers.
	askTimeout = 2 * time.Second
)

// lookout is how a member that was offline during a change catches up: members of different eras have no links, so
// it asks its peers for their roster until one is of a later era. Then it enters that era ([life.enter]), gets its
// share of the key from f+1 others unless it has made one ([life.recover]), and runs again. If they have gone on
// without it, it leaves.
type lookout struct {
	atOnce bool // the first look has no pause before it
	pause  pace.Backoff
	look   func(context.Context) news // no event: not yet
}

// run is a [job].
func (o *lookout) run(ctx context.Context) (news, error) {
	for now := o.atOnce; now || o.pause.Wait(ctx) == nil; now = false {
		if said := o.look(ctx); said.event != "" {
			return said, nil
		}
	}
	return news{}, nil
}

// every returns a lookout with a fixed pause.
func every(pause time.Duration, ask func(context.Context) *home.Introduction) *lookout {
	return &lookout{pause: pace.Backoff{Min: pause, Max: pause}, look: func(ctx context.Context) news { return later(ask(ctx)) }}
}

// later returns the news of a later era, or none for nil.
func later(era *home.Introduction) news {
	if era == nil {
		return news{}
	}
	return news{event: laterEra, era: *era}
}

// replies is what peers say when they are asked for their roster.
type replies struct {
	era       *home.Introduction // nil: none can be believed
	strangers bft.IDSet          // do not know this node: they may be behind, or have a wrong key for it
	gone      bft.IDSet          // those of them that are in a later era
}

// dismissal returns the news that this member is out, if f+1 peers have gone on without it. One of them is correct,
// and can prove the end of the era to the rest, so nobody needs this member any more.
func (r replies) dismissal(q bft.Quorum, end *node.Over) news {
	if r.gone.Len() < q.Amplify() {
		return news{}
	}
	return news{event: dismissed, end: end}
}

// whileRunning is the lookout of a running node. It asks only the peers to which it has no link.
func (n *Node) whileRunning() *lookout {
	o := &lookout{pause: pace.Backoff{Min: lookPause, Max: maxLookPause}}
	told, before := false, n.quorum.All()-1
	o.look = func(ctx context.Context) news {
		var down bft.IDSet
		for i, p := range n.Node.Transport().Stats().Peers {
			if !p.Up && bft.ID(i) != n.Home.Self {
				down.Add(bft.ID(i))
			}
		}
		fewer := down.Len() < before // links are being made, and need no help
		if before = down.Len(); before == 0 || fewer {
			o.pause.Reset()
			return news{}
		}
		said := askAfter(ctx, n.Home, down, bft.IDSet{})
		if said.era != nil && n.fits(said.era.Roster) {
			n.log.Info("the cluster has gone on without this node", "era", said.era.Roster.Ended.Era())
			return later(said.era)
		}
		out := said.dismissal(n.quorum, nil)
		if out.event == "" && said.strangers.Len() >= n.quorum.Amplify() && !told {
			told = true
			n.log.Error("the others do not know this node: it is no longer a member, or its key has changed and they have the old one", "nodes", said.strangers.Len())
		}
		return out
	}
	return o
}

// afterEnd is the lookout of a node whose era is over. Peers of release 112e69c do not say which era they are in. But
// now a stranger that has spoken in this era must be in a later one.
func (n *Node) afterEnd(end *node.Over) *lookout {
	return &lookout{atOnce: true, pause: pace.Backoff{Min: enterPause, Max: lookPause}, look: func(ctx context.Context) news {
		said := askAfter(ctx, n.Home, others(n.quorum.All(), n.Home.Self), end.Met)
		if said.era != nil && n.fits(said.era.Roster) {
			return later(said.era)
		}
		return said.dismissal(n.quorum, end)
	}}
}

// fits reports whether all blocks of this node are in the log that a roster describes. If they are not, the log
// was reopened without them, and only the operator can give them up.
func (n *Node) fits(r home.Roster) bool {
	height, rules := n.Node.Height(), ledger.Config{Cluster: r.Cluster, Ended: r.Ended, Roster: r.Hash()}
	for _, t := range append(slices.Clone(r.Ended), bft.Tip{Height: height}) {
		if h := min(t.Height, height); h > 0 {
			if b, err := n.Node.Block(h); err != nil || rules.Check(b.Header) != nil {
				return false
			}
		}
	}
	return true
}

// others returns all of so many members but one.
func others(members int, self bft.ID) (list bft.IDSet) {
	for id := range bft.ID(members) {
		list.Add(id)
	}
	list.Remove(self)
	return list
}

// askAfter asks peers for an era after that of a home, see [askRosters]. Strangers among the leaving count as
// gone, whatever era they show.
func askAfter(ctx context.Context, h *home.Home, peers, leaving bft.IDSet) replies {
	own := h.Roster
	askAs := func(key ed25519.PrivateKey, peers bft.IDSet) replies {
		conf := net.Config{Self: h.Self, Key: key, Peers: h.Links().Peers, Cluster: own.Cluster, Ended: own.Ended, Listen: h.Config.Listen}
		conf.Peers[h.Self].Key = key.Public().(ed25519.PublicKey)
		return askRosters(ctx, conf, peers, func(i home.Introduction) (later, proved bool) {
			r := i.Roster
			later = r.Cluster == own.Cluster && len(r.Ended) > len(own.Ended) && r.Ended.Extends(own.Ended)
			return later, later && follows(i, own)
		})
	}
	said := askAs(h.NodeKey, peers)
	if said.era != nil || said.strangers.Len() == 0 {
		return said
	}
	switch key, err := home.NextKey(h.Dir); { // they may know that one by now
	case err != nil:
		return replies{strangers: said.strangers}
	case key != nil:
		said = askAs(key, said.strangers)
	}
	for id := range said.strangers.All() {
		if leaving.Has(id) {
			said.gone.Add(id)
		}
	}
	return said
}

// askListed asks those with whom a home makes a key for the roster of their cluster. The home has none from which
// a proof could lead, so it takes f+1 of them.
func askListed(ctx context.Context, f *home.Founding, right func(home.Roster) bool) *home.Introduction {
	conf := net.Config{Self: f.Self, Key: f.NodeKey, Peers: peersOf(f.Members), Cluster: f.Cluster, Listen: f.Config.Listen}
	return askRosters(ctx, conf, others(len(f.Members), f.Self), func(i home.Introduction) (later, proved bool) { return right(i.Roster), false }).era
}

// askRosters asks these peers once for their roster, and returns the one that a [poll] believes. It also returns those
// that do not know this node.
func askRosters(ctx context.Context, conf net.Config, peers bft.IDSet, check func(home.Introduction) (later, proved bool)) (said replies) {
	q, err := bft.NewQuorum(len(conf.Peers))
	if err != nil {
		return said
	}
	ctx, cancel := context.WithTimeout(ctx, maxLookPause)
	defer cancel()
	var mu sync.Mutex
	var asking sync.WaitGroup
	answers := poll{quorum: q}
	// On a slow network, wait longer, but not for f peers that may be down, and not with an answer in hand.
	late, missing := false, peers.Len()
	giveUp := func() {
		if answers.confirmed() != nil || late && (missing <= q.Faulty() || answers.believed() != nil) {
			cancel()
		}
	}
	defer time.AfterFunc(askTimeout, func() { mu.Lock(); defer mu.Unlock(); late = true; giveUp() }).Stop()
	for id := range peers.All() {
		asking.Go(func() {
			data, err := net.AskRoster(ctx, conf, id)
			mu.Lock()
			defer mu.Unlock()
			missing--
			defer giveUp()
			if errors.Is(err, net.ErrStranger) {
				said.strangers.Add(id)
			}
			if errors.Is(err, net.ErrGoneOn) {
				said.gone.Add(id)
			}
			if err != nil {
				return
			}
			i, err := home.ParseIntroduction(data)
			if err != nil {
				return
			}
			if later, proved := check(i); later && (proved || sound(i)) {
				answers.add(i, proved)
			}
		})
	}
	asking.Wait()
	mu.Lock()
	defer mu.Unlock()
	said.era = answers.believed()
	return said
}

// sound reports whether all links of an introduction fit its roster. Each must have the last block of its era.
func sound(i home.Introduction) bool {
	r, era := i.Roster, uint64(0)
	for _, l := range i.Links {
		h := l.Header
		if h.Era <= era || h.Era >= r.Ended.Era() || h.Cluster != r.Cluster || r.Ended[h.Era-1] != (bft.Tip{Height: h.Epoch, Hash: h.Hash()}) {
			return false
		}
		era = h.Era
		if next, err := l.Follow(r.KeyIn(era)); err != nil || next.String() != r.KeyIn(era+1).String() {
			return false
		}
	}
	return true
}

// follows reports whether the links of an introduction prove that the cluster has gone on from an old roster to its own.
func follows(i home.Introduction, old home.Roster) bool {
	r, from := i.Roster, old.Ended.Era()
	if r.Ended.Era() <= from || !r.Ended.Extends(old.Ended) || r.Cluster != old.Cluster || r.KeyIn(from).String() != old.Group.PublicKey().String() {
		return false
	}
	since := len(i.Links) - int(r.Ended.Era()-from) // one for each era from there
	return since >= 0 && i.Links[since].Header.Era == from && i.Links[len(i.Links)-1].Members == r.Members() && sound(i)
}
