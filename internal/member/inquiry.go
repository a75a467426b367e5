package member

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/member/home"
	"abad/net"
)

// inquiry asks peers for their roster. It lasts until each has answered once, or a [poll] has confirmed a later era.
type inquiry struct {
	quorum bft.Quorum
	self   bft.ID
	ask    func(context.Context, bft.ID) ([]byte, error)
	check  func(home.Introduction) (later, proved bool)

	// peers returns whom to ask; nil: all. Once there is a proof, all are asked, because any may contradict it.
	peers func() bft.IDSet
	// While the inquiry waits for some peers, the others may enter the next era. So they are asked again after these
	// pauses (zero: never), which begin anew when links have changed (can be nil).
	again   pace.Backoff
	changed func() <-chan struct{}

	patience time.Duration // 0: askTimeout
}

// askAfter asks peers for an era after that of a home, unless q has a check of its own. Strangers among the leaving count
// as gone, whatever era they show.
func askAfter(ctx context.Context, h *home.Home, q inquiry, leaving bft.IDSet) replies {
	own := h.Roster
	askAs := func(ctx context.Context, key ed25519.PrivateKey, peer bft.ID) ([]byte, error) {
		conf := net.Config{Self: h.Self, Key: key, Peers: h.Links().Peers, Cluster: own.Cluster, Ended: own.Ended, Listen: h.Config.Listen}
		conf.Peers[h.Self].Key = key.Public().(ed25519.PublicKey)
		return net.AskRoster(ctx, conf, peer)
	}
	var unread atomic.Bool // the next key: then nobody knows whether this node is out
	q.quorum, q.self = own.Quorum(), h.Self
	q.ask = func(ctx context.Context, peer bft.ID) ([]byte, error) {
		data, err := askAs(ctx, h.NodeKey, peer)
		if !errors.Is(err, net.ErrStranger) {
			return data, err
		}
		if next, broken := home.NextKey(h.Dir); broken != nil {
			unread.Store(true)
		} else if next != nil { // it may know that one by now
			return askAs(ctx, next, peer)
		}
		return data, err
	}
	if q.check == nil {
		q.check = func(i home.Introduction) (later, proved bool) {
			r := i.Roster
			later = r.Cluster == own.Cluster && len(r.Ended) > len(own.Ended) && r.Ended.Extends(own.Ended)
			return later, later && follows(i, own)
		}
	}
	said := q.run(ctx)
	if unread.Load() {
		said.gone = bft.IDSet{}
		return said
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
func askListed(ctx context.Context, f *home.Founding, q inquiry, right func(home.Roster) bool) *home.Introduction {
	var err error
	if q.quorum, err = bft.NewQuorum(len(f.Members)); err != nil {
		return nil
	}
	conf := net.Config{Self: f.Self, Key: f.NodeKey, Peers: peersOf(f.Members), Cluster: f.Cluster, Listen: f.Config.Listen}
	q.self = f.Self
	q.ask = func(ctx context.Context, peer bft.ID) ([]byte, error) { return net.AskRoster(ctx, conf, peer) }
	q.check = func(i home.Introduction) (later, proved bool) { return right(i.Roster), false }
	return q.run(ctx).era
}

// reply is what a peer has said.
type reply struct {
	from   bft.ID
	err    error
	era    *home.Introduction // nil: no later one
	proved bool
}

// run returns the roster that a [poll] believes, and the peers that do not know this node.
func (q inquiry) run(ctx context.Context) (said replies) {
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithTimeout(ctx, maxLook)
	defer cancel()
	answers, replied := poll{quorum: q.quorum}, make(chan reply)
	var asked, heard bft.IDSet
	var overdue <-chan time.Time
	for late := false; ctx.Err() == nil; {
		changed, peers := nextChange(q.changed), others(q.quorum.All(), q.self)
		if q.peers != nil && len(answers.claims) == 0 {
			peers = q.peers()
		}
		for id := range peers.All() {
			if asked.Add(id) {
				late, overdue = false, time.After(cmp.Or(q.patience, askTimeout))
				asking.Go(func() { q.keepAsking(ctx, id, replied) })
			}
		}
		// On a slow network, wait longer, but not for f peers that may be down, and not with an answer in hand.
		missing := asked.Len() - heard.Len()
		if missing == 0 || answers.confirmed() != nil || late && (missing <= q.quorum.Faulty() || answers.believed() != nil) {
			break
		}
		select {
		case r := <-replied:
			heard.Add(r.from)
			said.note(r)
			if r.era != nil {
				answers.add(*r.era, r.proved)
			}
		case <-overdue:
			late = true
		case <-changed:
		case <-ctx.Done():
		}
	}
	said.era = answers.believed()
	return said
}

func nextChange(changed func() <-chan struct{}) <-chan struct{} {
	if changed == nil {
		return nil
	}
	return changed()
}

// keepAsking asks a peer until it tells of a later era.
func (q inquiry) keepAsking(ctx context.Context, peer bft.ID, replied chan<- reply) {
	again := lookout{atOnce: true, pause: q.again, changed: q.changed}
	first := true
	again.look = func(ctx context.Context) news {
		if !first && q.peers != nil {
			if wanted := q.peers(); !wanted.Has(peer) {
				return news{}
			}
		}
		first = false
		r := q.askOnce(ctx, peer)
		select {
		case replied <- r:
		case <-ctx.Done():
		}
		return later(r.era)
	}
	if q.again.Max == 0 {
		again.look(ctx)
	} else {
		_, _ = again.run(ctx)
	}
}

func (q inquiry) askOnce(ctx context.Context, peer bft.ID) reply {
	data, err := q.ask(ctx, peer)
	if err != nil {
		return reply{from: peer, err: err}
	}
	if i, err := home.ParseIntroduction(data); err == nil {
		if later, proved := q.check(i); later && (proved || sound(i)) {
			return reply{from: peer, era: &i, proved: proved}
		}
	}
	return reply{from: peer}
}

// note replaces what a peer has said of this node.
func (r *replies) note(last reply) {
	r.strangers.Remove(last.from)
	r.gone.Remove(last.from)
	if errors.Is(last.err, net.ErrStranger) {
		r.strangers.Add(last.from)
	}
	if errors.Is(last.err, net.ErrGoneOn) {
		r.gone.Add(last.from)
	}
}
