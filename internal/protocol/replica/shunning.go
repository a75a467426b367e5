package replica

import (
	"slices"
	"time"

	"abad/acs"
	"abad/bft"
	"abad/ledger"
	"abad/rbc"
)

// A laggard can still spoil an epoch, with a header that is echoed at the last moment or by too few nodes. Its slot then takes up to twice as long as
// a dead node's. If it keeps doing so, it is shunned: the log sees its headers only when it has given up on them, or needs them. To the
// protocol, that is a slow link.

// shunnedHeader is a header that the log has not seen yet.
type shunnedHeader struct {
	epoch uint64
	val   acs.Msg
}

// shunned returns the laggards whose headers are set aside. There are none if too few other nodes answer.
func (r *Replica) shunned() (ids bft.IDSet) {
	for id := range r.laggards().All() {
		if r.lateness.spoiled[id] >= maxSpoiled {
			ids.Add(id)
		}
	}
	if !r.lateness.shuns || ids.Union(r.silent).Len() > r.quorum.Faulty() {
		return bft.IDSet{}
	}
	return ids
}

// setAside takes the header out of what a peer says, if the peer is shunned. It reports whether that header was news.
func (r *Replica) setAside(now time.Time, from bft.ID, set *ledger.Set) (news bool) {
	l, height := &r.lateness, r.log.Height()
	first := slices.IndexFunc(set.ACS, headerOf(from))
	if first < 0 || set.Epoch <= height || set.Epoch > height+r.window || !r.shunned().Has(from) {
		return false
	}
	if slots := r.log.Slots(set.Epoch); slots != nil && !r.canShun(from, slots[from]) {
		return false
	}
	if len(l.aside) == 0 {
		l.moved = now
	}
	news = !slices.ContainsFunc(l.aside, func(h shunnedHeader) bool { return h.epoch == set.Epoch && h.val.Slot == from })
	if news {
		l.aside = append(l.aside, shunnedHeader{set.Epoch, set.ACS[first]})
	}
	set.ACS = slices.DeleteFunc(set.ACS, headerOf(from))
	return news
}

func headerOf(id bft.ID) func(acs.Msg) bool {
	return func(m acs.Msg) bool { return m.RBC.Kind == rbc.Val && m.Slot == id }
}

// canShun reports whether it still helps to keep a header from the log. Once f+1 nodes vouch for it, too few are left to skip its slot.
func (r *Replica) canShun(proposer bft.ID, s acs.Slot) bool {
	s.Echo.Add(proposer)
	return !s.Seen && !s.GivenUp.Has(r.self) && s.Echo.Len() < r.quorum.Amplify()
}

// followEchoes releases the headers of an epoch that other nodes do not shun.
func (r *Replica) followEchoes(now time.Time, epoch uint64) {
	if !slices.ContainsFunc(r.lateness.aside, func(h shunnedHeader) bool { return h.epoch == epoch }) {
		return
	}
	if slots := r.log.Slots(epoch); slots != nil {
		r.release(now, func(h shunnedHeader) bool { return h.epoch == epoch && !r.canShun(h.val.Slot, slots[h.val.Slot]) })
	}
}

// stallsAt returns when the next block is overdue, and may need the headers that are set aside; zero if there are none.
func (r *Replica) stallsAt() time.Time {
	if len(r.lateness.aside) == 0 {
		return time.Time{}
	}
	since := r.lateness.moved
	if opened := r.opened[r.log.Height()+1]; opened.After(since) {
		since = opened
	}
	return since.Add(2 * r.pacer.took.value)
}

// releaseDue releases the headers that must not stay aside any longer. If an open epoch has stalled without them, their proposers are pardoned.
func (r *Replica) releaseDue(now time.Time) {
	if len(r.lateness.aside) == 0 {
		return
	}
	stalled, shunned := !now.Before(r.stallsAt()), r.shunned()
	if stalled && len(r.opened) > 0 {
		clear(r.lateness.spoiled)
	}
	r.release(now, func(h shunnedHeader) bool { return stalled || h.epoch <= r.log.Height() || !shunned.Has(h.val.Slot) })
}

// release gives the log those of the headers set aside that are due.
func (r *Replica) release(now time.Time, due func(shunnedHeader) bool) {
	l := &r.lateness
	for i := slices.IndexFunc(l.aside, due); i >= 0; i = slices.IndexFunc(l.aside, due) {
		h := l.aside[i]
		l.aside = slices.Delete(l.aside, i, i+1)
		r.absorb(now, r.log.HandleSet(h.val.Slot, ledger.Set{Epoch: h.epoch, ACS: acs.Set{h.val}}))
	}
}
