package ledger

import (
	"math"
	"slices"

	"abad/batch"
	"abad/bft"
)

// open opens the next epoch if a rule in the package comment says so.
func (m *Machine) open(s *Step) bool {
	if m.muted >= m.reach() {
		return false
	}
	next := max(m.opened, m.Joined(), m.muted) + 1
	checked := !m.isAhead(next) && next <= m.certified+uint64(m.cfg.Limits.Uncertified)
	if next > m.reach() || !checked && m.Joined() == m.height {
		return false
	}
	if !m.pool.changed {
		return false
	}
	peers := m.openers(next)
	if peers < m.cfg.Quorum.Amplify() && (!checked || peers < m.leaders || !m.uncovered(next) && !m.endWaits() && !m.grows(next) && !m.steady(next)) {
		m.pool.changed = false
		return false
	}
	ep := m.epoch(next)
	h := m.propose(next)
	m.proposed(ep, h)
	m.leaders = m.cfg.Quorum.Amplify()
	s.Emit(Opened{Epoch: next})
	m.call(s, ep, Entry{Kind: Propose, Header: h.Encode()})
	m.rejectSuspects(s, ep)
	return true
}

// steadyEpochs is how many open epochs with batches show that more will follow.
const steadyEpochs = 2

// steady reports whether values keep coming. A node without any then opens the next epoch too, because it would hear of it
// a message delay late. Empty epochs do not count, so that ends by itself. Half of the window is left for epochs with batches.
func (m *Machine) steady(next uint64) bool {
	if !m.eager || next > m.height+uint64(m.cfg.Epochs)/2 {
		return false
	}
	waits := func(d bft.Hash) bool { b := m.pool.held[d]; return b != nil && !b.shelved && !b.stale }
	count := 0
	for _, ep := range m.between(m.height+1, m.opened) {
		if slices.ContainsFunc(ep.slots, func(sl slot) bool { return !sl.out() && slices.ContainsFunc(sl.header.Batches, waits) }) {
			count++
		}
	}
	return count >= steadyEpochs
}

// grows reports whether a silent node waits for an epoch.
func (m *Machine) grows(next uint64) bool { return next == m.height+1 && next <= m.needed }

// MaxSealedOrphans is how many sealed values the orphans in a node's open headers have at most. Peers take only so many
// of these from each node, because they are costly, and must never have to refuse a correct header for that.
const MaxSealedOrphans = 256

// propose returns this node's header for an epoch.
func (m *Machine) propose(epoch uint64) Header {
	h := Header{Time: min(m.now, MaxTime), Next: m.headerNext()}
	if m.isAhead(epoch) {
		return h
	}
	room, allowed, due := MaxSealedOrphans, m.allowance(), m.dueInHeader()
	for _, b := range m.pool.waiting {
		if b.sealed > 0 && b.author != m.cfg.Self && m.listed(m.cfg.Self, b.digest) {
			room -= b.sealed
		}
		if b.account().own() && !b.stale && due(b) {
			allowed.admit(b) // before any orphan, and oldest first
		}
		if b.urgent && !b.stale && len(h.Batches) < MaxListed && due(b) && allowed.admit(b) {
			h.Batches = append(h.Batches, b.digest)
		}
	}
	for _, b := range m.pool.waiting {
		if len(h.Batches) == MaxListed {
			break
		}
		orphan := b.author != m.cfg.Self
		ours := !orphan || m.orphaned(b) && m.adopts(b.author, epoch) && b.sealed <= max(room, 0)
		if ours && !b.stale && !b.urgent && due(b) && allowed.admit(b) {
			if h.Batches = append(h.Batches, b.digest); orphan {
				room -= b.sealed
			}
		}
	}
	slices.SortStableFunc(h.Batches, func(a, b bft.Hash) int { return m.pool.held[a].rank() - m.pool.held[b].rank() })
	if m.hasTurn(m.cfg.Self, epoch) && len(h.Batches) < MaxListed {
		if b := m.forTurn(allowed, room); b != nil {
			h.Batches = append(h.Batches, b.digest)
		}
	}
	return h
}

// dueInHeader returns the test whether the next header lists a batch. One open header with the batch is usually enough. But if that
// is voted out, the next try is up to 2K blocks from now, and an accepted id is only sure of the newer half of the memory.
func (m *Machine) dueInHeader() func(*held) bool {
	life, retry := m.Newer().Blocks, m.height+2*uint64(m.cfg.Epochs)
	return func(b *held) bool {
		return !m.listed(m.cfg.Self, b.digest) || b.account().own() && b.since+life <= retry
	}
}

// forTurn returns the oldest batch that this node's allowance keeps out of a header, or nil. Own batches come first. sealed is
// the room for sealed orphans.
func (m *Machine) forTurn(allowed *allowance, sealed int) (first *held) {
	for _, b := range m.pool.waiting {
		ours := b.own && !b.stale || m.orphaned(b) && b.sealed <= max(sealed, 0)
		keptOut := !allowed.fits(b) || !allowed.admitted[b] && m.height > b.since+OrphanAge+PresentAge // it has missed an epoch for orphans
		if ours && keptOut && (first == nil || b.account().own() && !first.account().own()) && !m.listed(m.cfg.Self, b.digest) {
			first = b
		}
	}
	return first
}

// rank orders the batches of a header. A faulty node can make any number of orphans, so they come last.
func (b *held) rank() int {
	switch {
	case b.urgent:
		return 0
	case b.own:
		return 1
	}
	return 2
}

// orphaned reports whether blocks keep leaving out a batch that this node may list.
func (m *Machine) orphaned(b *held) bool {
	return !b.shelved && !b.stale && m.height >= b.since+OrphanAge
}

// adopts reports whether the header of an epoch lists orphans of this author. Peers may lack
// these batches, and echo the header only when they have fetched them. So an author that pushes
// its batches to some nodes only could hold up every header. If it is cut off, it cannot. If it
// is linked, its orphans wait, and longer if its own headers get into blocks, because those
// could list the batches.
func (m *Machine) adopts(author bft.ID, epoch uint64) bool {
	switch {
	case !m.up.Has(author):
		return true
	case m.height > 0 && !m.accepted.Has(author), m.lagging.Has(author):
		return epoch%AbsentAge == 0
	}
	return epoch%PresentAge == 0
}

// proposed records this node's own header. The slot then counts as seen before its VAL
// comes back.
func (m *Machine) proposed(ep *epoch, h Header) {
	m.opened = max(m.opened, ep.number)
	if sl := &ep.slots[m.cfg.Self]; !sl.delivered { // or another process with this node's key has proposed
		sl.list(h)
	}
	m.end.named(m.cfg.Self, ep.number, h.Next)
}

// listed reports whether a slot of this proposer lists a batch and can still get into a
// block.
func (m *Machine) listed(id bft.ID, d bft.Hash) bool {
	for _, ep := range m.between(m.height+1, m.opened) {
		if sl := &ep.slots[id]; sl.seen && !sl.out() && sl.lists(d) {
			return true
		}
	}
	return false
}

// openers returns the number of peers that have opened epoch next or a later one.
func (m *Machine) openers(next uint64) int {
	var opened bft.IDSet
	for _, ep := range m.between(next, math.MaxUint64) {
		for id := range m.cfg.Quorum.IDs() {
			if ep.slots[id].seen {
				opened.Add(id)
			}
		}
	}
	opened.Remove(m.cfg.Self)
	return opened.Len()
}

// uncovered reports whether there is a held batch that is not covered (see the package
// comment).
func (m *Machine) uncovered(next uint64) bool {
	var awaited bft.IDSet // proposers whose header has not arrived
	var seen []*slot
	for _, ep := range m.between(max(m.height, m.muted)+1, next-1) {
		for id := range m.cfg.Quorum.IDs() {
			switch sl := &ep.slots[id]; {
			case sl.out():
			case !sl.seen:
				awaited.Add(id)
			case len(sl.header.Batches) > 0:
				seen = append(seen, sl)
			}
		}
	}
	return slices.ContainsFunc(m.pool.waiting, func(b *held) bool {
		if b.stale && !m.listedFrom(next, b.digest) {
			return false
		}
		return !awaited.Has(b.author) && !b.shelved && !slices.ContainsFunc(seen, func(sl *slot) bool { return sl.lists(b.digest) })
	})
}

// listedFrom reports whether a header of epoch next or a later one lists a batch.
func (m *Machine) listedFrom(next uint64, d bft.Hash) bool {
	for _, ep := range m.between(next, math.MaxUint64) {
		for id := range m.cfg.Quorum.IDs() {
			if ep.slots[id].lists(d) {
				return true
			}
		}
	}
	return false
}

// link records whether a peer seems to be reachable. The rules look at it when an epoch
// is opened.
func (m *Machine) link(in Link) {
	if in.Up {
		m.up.Add(in.Peer)
	} else {
		m.up.Remove(in.Peer)
	}
}

// pool has the held batches that are in no block, and the slots that wait for missing
// ones.
type pool struct {
	held    map[bft.Hash]*held
	waiting []*held // in order of arrival
	values  int     // in these batches
	awaited map[bft.Hash][]ref
	changed bool // something has changed since open last looked for a reason
}

type held struct {
	own    bool // this node has made it, whoever is taken for its author
	digest bft.Hash
	author bft.ID
	values []batch.Name
	sealed int
	since  uint64 // the height when it arrived

	shelved, urgent, stale, inherited bool // see [Hold]
}

// ref is a slot that waits for a batch.
type ref struct {
	epoch uint64
	slot  bft.ID
}

func newPool() pool {
	return pool{held: map[bft.Hash]*held{}, awaited: map[bft.Hash][]ref{}}
}

func (p *pool) await(d bft.Hash, r ref) { p.awaited[d] = append(p.awaited[d], r) }

func (p *pool) unshelve(author bft.ID) {
	for _, b := range p.waiting {
		if b.shelved && b.author == author {
			b.shelved, p.changed = false, true
		}
	}
}

// giveUp removes the slots of a finished epoch from awaited. A batch that does not
// exist would stay there for ever.
func (p *pool) giveUp(ep *epoch) {
	for id := range ep.slots {
		for _, d := range ep.slots[id].awaited {
			left := slices.DeleteFunc(p.awaited[d], func(r ref) bool { return r.epoch == ep.number })
			if p.awaited[d] = left; len(left) == 0 {
				delete(p.awaited, d)
			}
		}
	}
}

// drop removes the batches that a block took.
func (p *pool) drop(digests []bft.Hash) {
	if len(digests) == 0 {
		return
	}
	for _, d := range digests {
		if b := p.held[d]; b != nil {
			p.values -= len(b.values)
		}
		delete(p.held, d)
	}
	p.waiting = slices.DeleteFunc(p.waiting, func(h *held) bool { return p.held[h.digest] != h })
}

// listedBy tells the driver which batches that are here a header of their own author lists.
func (m *Machine) listedBy(s *Step, author bft.ID, h Header) {
	var own []bft.Hash
	for _, d := range h.Batches {
		if b := m.pool.held[d]; b != nil && b.author == author {
			own = append(own, d)
		}
	}
	if len(own) > 0 {
		s.Emit(Listed{own})
	}
}

// hold adds a batch that is now in the store.
func (m *Machine) hold(s *Step, in Hold) {
	if m.here(in.Digest) {
		if h := m.pool.held[in.Digest]; h != nil && in.Author == m.cfg.Self {
			h.own, h.shelved, h.urgent = true, false, h.urgent || in.Urgent // a peer has sent it back faster
			h.stale = h.stale && in.Stale
		}
		return
	}
	h := &held{digest: in.Digest, author: in.Author, values: in.Values, own: in.Author == m.cfg.Self, sealed: in.Sealed, since: m.height, shelved: in.Shelved, urgent: in.Urgent, stale: in.Stale, inherited: in.Inherited}
	m.pool.held[in.Digest] = h
	m.pool.values += len(in.Values)
	m.pool.waiting = append(m.pool.waiting, h)
	m.pool.changed = true
	refs := m.pool.awaited[in.Digest]
	delete(m.pool.awaited, in.Digest)
	if slices.ContainsFunc(refs, func(r ref) bool { return r.slot == in.Author }) {
		s.Emit(Listed{[]bft.Hash{in.Digest}})
	}
	for _, r := range refs {
		if ep := m.known(r.epoch); ep != nil {
			ep.slots[r.slot].missing--
			m.vouch(s, ep, r.slot)
		}
	}
}
