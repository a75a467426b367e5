package unseal

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/base/retry"
	"abad/internal/log/logstore"
	"abad/seal"
)

const (
	// turnTrips is how many times as long as a good answer takes a peer has, until the next one is asked too.
	turnTrips = 4
	// distrustFor is how long a peer is not asked after a wrong signature. Each one costs as much as a whole run.
	distrustFor = 10 * time.Second
	// longRun is after how long the operator hears that a run is stuck.
	longRun = 30 * time.Second
	// lastPeersWait is how long a run that can be tried again later waits for the last f peers.
	lastPeersWait = 10 * time.Second
	// Patience is how long a peer waits for its first answer. Usually it has the block within moments.
	Patience = retry.Hold
)

// Answer is what a peer has for one name: one of these, or nothing.
type Answer struct {
	Opening []byte `cbor:"0,keyasint,omitempty"`
	Share   []byte `cbor:"1,keyasint,omitempty"`
	Lost    bool   `cbor:"2,keyasint,omitempty"` // it does not have the opening, and cannot help to make it
}

var errRequest = fmt.Errorf("a request is for 1 to %d openings", MaxRun)

// MaxAnswer is the size of [MaxRun] answers, in bytes.
const MaxAnswer = MaxRun*56 + 8

// gather returns the openings of a run, unless ctx ends first. Some are unknown if it gives up, see [gathering.givesUp].
func (u *Unsealer) gather(ctx context.Context, run []due) []logstore.Opening {
	if len(run) == 0 {
		return nil
	}
	t := newTally(u.conf.Keys.Of(run[0].height), u.conf.LossQuorum, run)
	if t.former = !u.isPresent(run[0].name); !t.former && u.conf.Key != nil {
		t.key = u.conf.Key
		t.add(t.key.ID(), t.lacks(t.key.ID()), u.sign(run))
	}
	if t.former && u.conf.LossQuorum == 0 { // a cluster of one node
		return slices.Repeat([]logstore.Opening{{Lost: true}}, len(run))
	}
	if t.done() {
		return t.openings
	}
	stuck := time.AfterFunc(longRun, func() {
		u.conf.Log.Warn("sealed values are waiting for their openings: too few peers respond", "block", run[0].height)
	})
	defer stuck.Stop()
	ctx, done := context.WithCancel(ctx)
	defer done()
	g := gathering{Unsealer: u, run: run, tally: t, first: u.best, began: time.Now(), done: done, links: u.conf.Links}
	if g.links == nil {
		g.links = unknownLinks(u.took)
		g.hedge = retry.Trips(g.links, turnTrips)
	}
	var asking sync.WaitGroup
	for i := range u.conf.Peers {
		asking.Go(func() { g.keepAsking(ctx, (g.first+i)%len(u.conf.Peers), time.Duration(i)*g.hedge) })
	}
	asking.Wait()
	if slices.ContainsFunc(t.openings, func(o logstore.Opening) bool { return o.Lost }) {
		u.conf.Log.Error("no peer has the openings of sealed values from before the current key", "block", run[0].height)
	}
	return t.openings
}

// isPresent reports whether an opening is by the present key.
func (u *Unsealer) isPresent(name logstore.OpeningName) bool {
	return name.Key() == seal.IDOf(u.conf.Keys.Present)
}

// sign makes this member's shares for a run, and lets peers have them.
func (u *Unsealer) sign(run []due) (own []Answer) {
	shares := make(map[logstore.OpeningName][]byte, len(run))
	for _, d := range run {
		shares[d.name] = u.conf.Key.Sign(d.name.Message())
		own = append(own, Answer{Share: shares[d.name]})
	}
	u.mu.Lock()
	u.shares = shares
	u.mu.Unlock()
	u.changed.Signal()
	return own
}

// gathering is a run while its peers are asked, each on a goroutine of its own. So one that is silent delays nobody.
type gathering struct {
	*Unsealer
	run   []due
	first int // in Peers
	began time.Time
	done  func()
	links retry.Links
	hedge time.Duration // how long a peer has until the next one is asked too

	turn  sync.Mutex // guards these, best, took and distrust
	tally *tally
	heard bft.IDSet // the peers that have answered
}

// unknownLinks is how long an answer takes, where nothing else is known.
type unknownLinks time.Duration

func (l unknownLinks) Trip() time.Duration         { return time.Duration(l) }
func (unknownLinks) Answers(bft.ID) bool           { return true }
func (unknownLinks) LinksChanged() <-chan struct{} { return nil }

// keepAsking asks a peer, after a delay, until ctx ends.
func (g *gathering) keepAsking(ctx context.Context, place int, delay time.Duration) {
	if pace.Sleep(ctx, delay) != nil {
		return
	}
	peer := g.conf.Peers[place]
	retry.Ask(ctx, g.links, peer, func() retry.Result {
		g.turn.Lock()
		asked, distrusted := g.tally.lacks(peer), time.Now().Before(g.distrust[peer])
		g.turn.Unlock()
		if len(asked) == 0 || distrusted { // its shares may still turn out to be wrong
			return retry.InVain
		}
		names := make([]logstore.OpeningName, len(asked))
		for i, at := range asked {
			names[i] = g.run[at].name
		}
		began := time.Now()
		if answers, err := g.conf.Ask(ctx, peer, names); err != nil || !g.hear(place, asked, answers, time.Since(began)) {
			return retry.InVain
		}
		return retry.Progress
	})
}

// hear takes answers in, and reports whether they have helped.
func (g *gathering) hear(place int, asked []int, answers []Answer, took time.Duration) bool {
	g.turn.Lock()
	defer g.turn.Unlock()
	if g.tally.done() {
		return false
	}
	peer := g.conf.Peers[place]
	before := len(g.tally.lacks(peer))
	for _, fault := range g.tally.add(peer, asked, answers) {
		g.distrust[fault.Peer] = time.Now().Add(distrustFor)
		g.conf.Lied(fault.Peer, fault.Why)
	}
	if g.tally.done() {
		// The first peer may be slow on purpose. It can make turns longer only by being faster than the next one.
		elapsed := time.Since(g.began)
		if elapsed > g.hedge || took < g.took {
			g.took = min(took, g.hedge)
		}
		if g.best = place; place == g.first && elapsed > g.hedge/2 {
			g.best = (place + 1) % len(g.conf.Peers)
		}
		g.done()
	}
	helped := len(g.tally.lacks(peer)) < before
	if g.heard.Add(peer); !helped && g.givesUp() {
		g.done()
	}
	return helped
}

// givesUp reports whether a run is left for later, because only peers that may never answer can help. The caller holds turn.
func (g *gathering) givesUp() bool {
	if time.Since(g.began) < lastPeersWait {
		return false
	}
	if g.conf.Key == nil { // no member relies on a follower's copy
		return true
	}
	// Before a gap, the peers may have skipped the blocks too, and so never sign. For later ones they will.
	old := g.tally.former || g.background || g.run[len(g.run)-1].height < g.conf.Reader.First()
	members, _ := bft.NewQuorum(g.conf.Key.Group().Nodes()) // a key has a valid number of them
	return old && g.heard.Len()+1 >= members.Wait()
}

// Answer is a member's answer to a peer. It waits a little if it has nothing for the first name.
func (u *Unsealer) Answer(ctx context.Context, names []logstore.OpeningName) ([]Answer, error) {
	if len(names) == 0 || len(names) > MaxRun {
		return nil, errRequest
	}
	ctx, cancel := context.WithTimeout(ctx, Patience)
	defer cancel()
	var answers []Answer
	var err error
	if u.changed.Wait(ctx, func() bool { answers, err = u.lookUp(names); return err != nil || len(answers) > 0 }) != nil {
		return nil, nil
	}
	return answers, err
}

func (u *Unsealer) ownShares() map[logstore.OpeningName][]byte {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.shares
}

// lookUp returns answers up to the first name for which there is none.
func (u *Unsealer) lookUp(names []logstore.OpeningName) (answers []Answer, err error) {
	shares, lateShares := u.ownShares(), u.late.u.ownShares()
	for _, name := range names {
		o, err := u.conf.Reader.Opening(name)
		switch {
		case err != nil:
			return nil, err
		case o.Signature != nil:
			answers = append(answers, Answer{Opening: o.Signature})
		case shares[name] != nil:
			answers = append(answers, Answer{Share: shares[name]})
		case lateShares[name] != nil:
			answers = append(answers, Answer{Share: lateShares[name]})
		case !u.isPresent(name):
			answers = append(answers, Answer{Lost: true})
		default:
			return answers, nil
		}
	}
	return answers, nil
}
