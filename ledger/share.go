package ledger

import (
	"cmp"
	"iter"
	"math"
	"slices"

	"abad/bft"
)

// A block postpones what the log's memory has no room for, and the values can expire meanwhile. So each member is held to a
// share. The first half of the memory is for whoever comes first, and the shares divide the second half. A member's load is
//
//   - the values that its headers can still bring into a block, and
//   - those that they have brought in since the memory became crowded, until the log may forget them.
//
// A node lists only what keeps its load within the limit, and does not vouch for a header that takes another member beyond it.
// Both are only delays, so blocks follow the same rules as before. A load does not grow when blocks come. So peers accept a
// correct header once they have the blocks that its proposer had.

// Stalled says that an epoch has lacked headers for so long that it may need one that exceeds its proposer's share. That can be a
// correct one, from an older release or from a node that has forgotten its load in a restart. This node then vouches for the header
// with the least load. The driver repeats Stalled as long as the epoch waits.
type Stalled struct{ Epoch uint64 }

func (Stalled) in() {}

// shares has what recent blocks add to the loads.
type shares struct {
	charges  [][]charge // by proposer, oldest first
	turnOpen bool       // see hasTurn
}

// charge is a batch that a block has taken while the memory was crowded.
type charge struct {
	epoch   uint64
	account account
	values  int
}

// share returns a member's part of half the memory, in values. Nobody is held back if there are no others, or if the memory is
// too small to divide.
func (m *Machine) share() int {
	if m.cfg.Quorum.All() == 1 {
		return MaxValues
	}
	return cmp.Or(m.cfg.Limits.Values/2/m.cfg.Quorum.All(), MaxValues)
}

// slack is the room beside a share, for orphans and urgent batches. It is small because a faulty member can nearly double its limit:
// it shows each header only to as many peers as must echo it.
func (m *Machine) slack() int { return m.share() / 4 }

// orphanRoom is what [allowance.fits] leaves an author of the slack, after another one has taken all that it can.
func (m *Machine) orphanRoom() int { return max(m.slack()/4, 1) }

func (m *Machine) maxLoad() int { return m.share() + m.slack() }

// hasTurn reports whether the last batch of a header is exempt, so that a batch of any size gets in at some time. The members take
// turns, in every K-th epoch. A turn lapses if the memory was crowded after the previous one, which all who take part in the epoch know.
func (m *Machine) hasTurn(id bft.ID, epoch uint64) bool {
	k, n := uint64(m.cfg.Epochs), uint64(m.cfg.Quorum.All())
	return m.shares.turnOpen && epoch%k == 0 && epoch/k%n == uint64(id)
}

// counting returns those of a header's batches that count toward a load.
func (m *Machine) counting(id bft.ID, ep *epoch) []bft.Hash {
	batches := ep.slots[id].header.Batches
	if len(batches) > 0 && m.hasTurn(id, ep.number) {
		return batches[:len(batches)-1]
	}
	return batches
}

// underWay yields the held batches that a member's headers can still bring into a block, each once. Of a peer's headers it
// reads those that this node or enough others have vouched for, and that of the epoch also.
func (m *Machine) underWay(id bft.ID, also *epoch) iter.Seq[*held] {
	return func(yield func(*held) bool) {
		done := map[*held]bool{}
		for _, ep := range m.between(m.height+1, m.height+uint64(m.cfg.Epochs)) {
			if sl := &ep.slots[id]; sl.out() || !(sl.held || sl.delivered || ep == also || id == m.cfg.Self) {
				continue
			}
			for _, d := range m.counting(id, ep) {
				if b := m.pool.held[d]; b != nil && !done[b] {
					if done[b] = true; !yield(b) {
						return
					}
				}
			}
		}
	}
}

// charged returns the part of a member's load that is in blocks.
func (m *Machine) charged(id bft.ID) (values int) {
	for _, c := range m.shares.charges[id] {
		values += c.values
	}
	return values
}

// load returns the load of a peer with its header of an epoch. Older releases list any number of orphans, also those that are only
// slow. So a batch does not count while it counts for its author.
func (m *Machine) load(id bft.ID, ep *epoch) int {
	batches := map[*held]bool{}
	var authors bft.IDSet
	for b := range m.underWay(id, ep) {
		batches[b] = true
		authors.Add(b.author)
	}
	for author := range m.cfg.Quorum.IDs() {
		if author == id || !authors.Has(author) {
			continue
		}
		for b := range m.underWay(author, nil) {
			if b.author == author {
				delete(batches, b)
			}
		}
	}
	load := m.charged(id)
	for b := range m.underWay(id, ep) {
		if batches[b] {
			load += len(b.values)
		}
	}
	return load
}

// exceeds reports whether a header takes a peer beyond the limit.
func (m *Machine) exceeds(id bft.ID, ep *epoch) bool {
	if id == m.cfg.Self || ep.number <= m.height || ep.slots[id].decided || len(m.counting(id, ep)) == 0 {
		return false
	}
	return m.charged(id)+m.pool.values > m.maxLoad() && m.load(id, ep) > m.maxLoad() // the first test only saves time
}

// chargeBlock counts the batches of the last block against the members that have listed them, whether or not this node has vouched
// for that. They must still be in the pool.
func (m *Machine) chargeBlock(ep *epoch, block *Block) {
	if !m.memory.crowded() {
		clear(m.shares.charges)
		return
	}
	kept := map[bft.Hash]int{}
	for _, t := range block.Batches {
		kept[t.Digest] = t.Kept()
	}
	young := m.memory.epochs[m.memory.settled(m.memory.age)].epoch
	for id := range m.cfg.Quorum.IDs() {
		charges := slices.DeleteFunc(m.shares.charges[id], func(c charge) bool { return c.epoch < young })
		for _, d := range m.counting(id, ep) {
			if kept[d] == 0 || !m.accepted.Has(id) {
				continue
			}
			b := m.pool.held[d]
			authorPays := b.author != id && m.cfg.Quorum.Valid(b.author) && m.accepted.Has(b.author) && ep.slots[b.author].lists(d)
			if !authorPays || id == m.cfg.Self { // peers may take another node for the author
				charges = append(charges, charge{ep.number, b.account(), kept[d]})
			}
		}
		m.shares.charges[id] = charges
	}
}

// nextTurn decides after a block whether the next turn lapses.
func (m *Machine) nextTurn() {
	if m.height%uint64(m.cfg.Epochs) == 0 {
		m.shares.turnOpen = !m.memory.crowded()
	}
}

// vouchDelayed vouches for the headers for which the last block has made room.
func (m *Machine) vouchDelayed(s *Step) {
	for id := range m.cfg.Quorum.IDs() {
		for _, ep := range m.between(m.height+1, m.height+uint64(m.cfg.Epochs)) {
			if ep.number <= m.silent() {
				continue
			}
			if m.vouch(s, ep, id); ep.slots[id].due() && !ep.slots[id].out() {
				break // its later headers wait behind this one
			}
		}
	}
}

// relent answers [Stalled]. It also waives the proposer's charges, or each of its next headers would stall the log again.
func (m *Machine) relent(s *Step, epoch uint64) {
	ep := m.known(epoch)
	if ep == nil || epoch != m.height+1 || epoch <= m.silent() || m.replaying {
		return
	}
	lightest, least := bft.ID(0), math.MaxInt
	for id := range m.cfg.Quorum.IDs() {
		if sl := &ep.slots[id]; sl.due() && !sl.decided && !sl.delivered {
			if load := m.load(id, ep); load < least {
				lightest, least = id, load
			}
		}
	}
	if least < math.MaxInt {
		m.shares.charges[lightest] = nil
		m.echo(s, ep, lightest)
	}
}

// usedShare returns how many values of this node wait, plus what the orphans in its headers take beyond the slack.
func (m *Machine) usedShare() int {
	own, orphans := 0, 0
	for _, b := range m.pool.waiting {
		if b.account().own() && !b.stale {
			own += len(b.values)
		}
	}
	for b := range m.underWay(m.cfg.Self, nil) {
		if !b.account().own() {
			orphans += len(b.values)
		}
	}
	return own + max(0, orphans-m.slack())
}

// account is a part of this node's load: the orphans of the author with that number, or one of the constants.
type account int

const (
	ofClients account = -1 - iota
	ofUrgent
	ofFormerMembers // they count as orphans
)

func (b *held) account() account {
	switch {
	case b.inherited:
		return ofFormerMembers
	case b.urgent:
		return ofUrgent
	case b.own:
		return ofClients
	}
	return account(b.author)
}

func (a account) own() bool { return a == ofClients || a == ofUrgent }

// allowance is what the next header of this node may list.
type allowance struct {
	share    int
	used     map[account]int
	left     int // up to the limit
	orphans  int // how much of that they may have
	borrowed int // how much of their room is beyond the slack
	admitted map[*held]bool
	blocked  bool // a batch of clients has to wait, and later ones must not overtake it
}

// allowance gives orphans the slack, or this node's part of what is free in the first half of the memory if that is more.
func (m *Machine) allowance() *allowance {
	a := &allowance{share: m.share(), used: map[account]int{}, left: m.maxLoad(), admitted: map[*held]bool{}}
	a.orphans = max(m.slack(), m.share()-m.memory.young()/m.cfg.Quorum.All())
	a.borrowed = a.orphans - m.slack()
	for _, c := range m.shares.charges[m.cfg.Self] {
		a.count(c.account, c.values)
	}
	for b := range m.underWay(m.cfg.Self, nil) {
		a.admitted[b] = true
		a.count(b.account(), len(b.values))
	}
	return a
}

func (a *allowance) count(to account, values int) {
	a.used[to] += values
	a.left -= values
	if !to.own() {
		a.orphans -= values
	}
}

// fits reports whether there is room for a batch. The orphans of one author get at most half of what the others leave, so those of a
// faulty member cannot keep out those of a distant one.
func (a *allowance) fits(b *held) bool {
	switch to, values := b.account(), len(b.values); {
	case a.admitted[b]:
		return true
	case values > a.left:
		return false
	case to == ofUrgent:
		return true
	case to == ofClients:
		return !a.blocked && a.used[to]+values <= a.share
	default:
		return a.used[to]+values <= (a.used[to]+a.orphans+1)/2
	}
}

// admit reports whether a batch fits, and counts it once if so.
func (a *allowance) admit(b *held) bool {
	switch {
	case a.admitted[b]:
	case a.fits(b):
		a.admitted[b] = true
		a.count(b.account(), len(b.values))
	case b.account() == ofClients && len(b.values) <= a.share: // a larger one waits for a turn
		a.blocked = true
		a.orphans, a.borrowed = a.orphans-a.borrowed, 0 // or new orphans would keep taking the room that it waits for
	}
	return a.admitted[b]
}
