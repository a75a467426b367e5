package member

import (
	"context"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/member/home"
	"abad/internal/node"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

const (
	// lookPause is how often a member without a node asks whether its peers are in a later era, if that is unlikely.
	lookPause = 3 * time.Second
	// Where it is likely, the pause doubles from firstLookPause to lastLookPause. It begins anew when a link comes or
	// goes, as links do at the end of an era.
	firstLookPause = 10 * time.Millisecond
	lastLookPause  = time.Second
	// askCost is the processor time for a question, for each member in the roster that answers it.
	askCost = 250 * time.Microsecond
	// askTimeout is how long the last f peers have to contradict a proof that fewer than f+1 peers give.
	askTimeout = 2 * time.Second
	// maxLook is how long the others have.
	maxLook = 48 * time.Second
)

// lookout is how a member that was offline during a change catches up: members of different eras have no links, so
// it asks its peers for their roster until one is of a later era. Then it enters that era ([life.enter]), gets its
// share of the key from f+1 others unless it has made one ([life.recover]), and runs again. If they have gone on
// without it, it leaves.
type lookout struct {
	atOnce  bool // the first look has no pause before it
	pause   pace.Backoff
	changed func() <-chan struct{}     // signals that links have come or gone; can be nil
	look    func(context.Context) news // no event: not yet
}

// run is a [job]. A pause counts from the start of the look before it.
func (o *lookout) run(ctx context.Context) (news, error) {
	for now := o.atOnce; ; now = true {
		changed := nextChange(o.changed)
		began := time.Now()
		if now {
			if said := o.look(ctx); said.event != "" {
				return said, nil
			}
		}
		select {
		case <-time.After(o.pause.Next() - time.Since(began)):
		case <-changed:
			o.pause.Reset()
			_ = o.pause.Wait(ctx) // a peer can make and break links all the time
		case <-ctx.Done():
		}
		if ctx.Err() != nil {
			return news{}, nil
		}
	}
}

// every returns a lookout with a fixed pause.
func every(pause time.Duration, ask func(context.Context) *home.Introduction) *lookout {
	return &lookout{pause: pace.Backoff{Min: pause, Max: pause}, look: func(ctx context.Context) news { return later(ask(ctx)) }}
}

// soon returns the pauses of a lookout that expects a later era.
func soon() pace.Backoff { return pace.Backoff{Min: firstLookPause, Max: lastLookPause} }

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

// dismissal returns the news that this member is out, if enough peers have gone on without it.
func (r replies) dismissal(q bft.Quorum, end *node.Over) news {
	if !replica.Dismissed(q, r.gone.Len()) {
		return news{}
	}
	return news{event: dismissed, end: end}
}

// unlinked returns the peers to which the node has no link.
func (n *Node) unlinked() (down bft.IDSet) {
	for i, p := range n.Node.Transport().Stats().Peers {
		if !p.Up && bft.ID(i) != n.Home.Self {
			down.Add(bft.ID(i))
		}
	}
	return down
}

// leastPause is the time in which one processor can let all members ask each other. If they asked more often, a large
// cluster on busy processors would never get its links, and so never stop asking.
func leastPause(q bft.Quorum) time.Duration {
	all := time.Duration(q.All())
	return min(max(firstLookPause, all*all*all*askCost), lookPause)
}

// missing returns the peers that may be in a later era.
func (n *Node) missing() bft.IDSet {
	return missingOf(n.quorum, n.unlinked(), n.Node.Transport().QuietFor)
}

// missingOf returns the peers without a link, and if too few are left to go on, also those whose links have been quiet
// for a whole pause. Where processors are busy, most links are quiet for moments.
func missingOf(q bft.Quorum, unlinked bft.IDSet, quietFor func(bft.ID) time.Duration) bft.IDSet {
	all := unlinked
	for id := range q.IDs() {
		if quietFor(id) >= leastPause(q) {
			all.Add(id)
		}
	}
	if all.Len() > q.Faulty() {
		return all
	}
	return unlinked
}

// whileRunning is the lookout of a running node. It asks only the peers that are missing.
func (n *Node) whileRunning() *lookout {
	all, least := n.quorum.All(), leastPause(n.quorum)
	o := &lookout{pause: pace.Backoff{Min: least, Max: max(least, lastLookPause)}, changed: n.Node.Transport().LinksChanged}
	told, before, began := false, all-1, time.Now()
	o.look = func(ctx context.Context) news {
		down := n.missing()
		fewer := down.Len() < before // links are being made, and need no help
		if before = down.Len(); before == 0 {
			return news{}
		} else if fewer {
			o.pause.Reset()
			return news{}
		}
		said := askAfter(ctx, n.Home, inquiry{peers: n.missing, changed: o.changed, again: o.pause}, bft.IDSet{})
		if said.era != nil && n.fits(said.era.Roster) {
			n.log.Info("the cluster has entered a later era without this node", "era", said.era.Roster.Ended.Era())
			return later(said.era)
		}
		out := said.dismissal(n.quorum, nil)
		if out.event == "" && said.strangers.Len() >= n.quorum.Amplify() && !told && time.Since(began) > lookPause { // at first they may be behind
			told = true
			n.log.Error("peers do not recognize this node: it is no longer a member, or its key has changed and they have the old one", "nodes", said.strangers.Len())
		}
		return out
	}
	return o
}

// afterEnd is the lookout of a node whose era is over. Peers of release 112e69c do not say which era they are in. But
// now a stranger that has spoken in this era must be in a later one.
func (n *Node) afterEnd(end *node.Over, changed func() <-chan struct{}) *lookout {
	return &lookout{atOnce: true, pause: soon(), changed: changed, look: func(ctx context.Context) news {
		said := askAfter(ctx, n.Home, inquiry{changed: changed, again: soon()}, end.Met)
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
