package ledger

import (
	"fmt"
	"slices"

	"abad/batch"
	"abad/bft"
)

// commit makes the next block once its epoch is complete and this node has the batches.
func (m *Machine) commit(s *Step) bool {
	ep := m.known(m.height + 1)
	if ep == nil || !ep.complete {
		return false
	}
	var accepted []bft.ID
	var clocks []uint64
	for id := range m.cfg.Quorum.IDs() {
		if sl := &ep.slots[id]; sl.accepted {
			accepted = append(accepted, id)
			clocks = append(clocks, sl.header.Time)
		}
	}
	digests := m.order(ep, accepted)
	if !m.allHere(s, ep, digests) {
		return false
	}
	header := BlockHeader{
		Version: BlockVersion, Cluster: m.cfg.Cluster, Era: m.cfg.Ended.Era(), Roster: m.cfg.Roster,
		Epoch: ep.number, Previous: m.hash,
		Time:     blockTime(m.cfg.Quorum, clocks, m.time),
		Accepted: accepted,
		Next:     m.blockNext(ep, accepted),
		Last:     ep.number == m.end.last,
	}
	block := &Block{Header: header}
	if m.cfg.Rules >= 1 {
		block.Clock = clockBehind(m.cfg.Quorum, clocks, header.Time, m.memory.lag, m.cfg.Limits.Skew)
	}
	if m.cfg.Rules >= 2 {
		block.Horizon = m.memory.nextHorizon()
		if block.Clock > 0 { // otherwise a faulty clock that stays ahead could stop it, and new values would be early
			block.Clock = max(block.Clock, blockTime(m.cfg.Quorum, clocks, 0))
		}
	}
	m.fill(block, digests)
	m.append(s, block)
	return true
}

// order returns the batches of a block: those that the accepted headers list, without
// those that the log has already. It starts with a slot that nobody could choose. Since rules 2 the slots
// take turns, so a faulty one cannot push the others' first batches to where nobody reads records of outcomes.
func (m *Machine) order(ep *epoch, accepted []bft.ID) []bft.Hash {
	first, _ := slices.BinarySearch(accepted, m.firstSlot(m.cfg.Quorum))
	var digests []bft.Hash
	turns := map[bft.Hash]int{} // its first place in a header
	for i := range accepted {
		id := accepted[(first+i)%len(accepted)]
		for turn, d := range ep.slots[id].header.Batches {
			if before, listed := turns[d]; listed {
				turns[d] = min(before, turn)
			} else if !m.memory.skips(d) {
				turns[d] = turn
				digests = append(digests, d)
			}
		}
	}
	if m.cfg.Rules >= 2 {
		slices.SortStableFunc(digests, func(a, b bft.Hash) int { return turns[a] - turns[b] })
	}
	return digests
}

// allHere reports whether this node has all batches of the block, and asks for the
// missing ones.
func (m *Machine) allHere(s *Step, ep *epoch, digests []bft.Hash) bool {
	all := true
	for _, d := range digests {
		if _, held := m.pool.held[d]; held {
			continue
		}
		all = false
		if !ep.wanted {
			s.Emit(Want{Epoch: ep.number, Digest: d, Proposer: m.proposer(ep, d), Decided: true})
		}
	}
	ep.wanted = true
	return all
}

// proposer returns an accepted slot that lists d.
func (m *Machine) proposer(ep *epoch, d bft.Hash) bft.ID {
	for id := range m.cfg.Quorum.IDs() {
		if sl := &ep.slots[id]; sl.accepted && sl.lists(d) {
			return id
		}
	}
	panic("ledger: internal error: a block's batch that nobody lists")
}

// fill fills a block with held batches and admits their values. It skips values that the
// log has or may have had, and early ones. Batches stay in the pool for a later block if they exceed
// the limits of a block, or if the log could not remember their values for long enough.
func (m *Machine) fill(block *Block, digests []bft.Hash) {
	block.Header.Values = 0
	listed := 0
	for _, d := range digests {
		listed += len(m.pool.held[d].values)
	}
	m.memory.begin(block, m.cfg.rules(block.Header.Era))
	m.memory.expect(min(listed, MaxValues))
	room := min(m.memory.room(block.Header.Time), MaxValues)
	most := MaxBatches - len(block.timeLeaves()) // a proof has at most MaxBatches leaves
	for _, d := range digests {
		names := m.pool.held[d].values
		if len(names) > room || len(block.Batches) == most {
			continue // a smaller batch may fit
		}
		room -= len(names)
		t := Taken{Digest: d, Total: uint32(len(names))}
		m.memory.admit(names, t.skip)
		block.Header.Values += uint64(t.Kept())
		block.Batches = append(block.Batches, t)
	}
	block.Header.Root = MerkleRoot(block.Leaves())
}

// append makes block the last one.
func (m *Machine) append(s *Step, block *Block) {
	ep := m.epoch(block.Header.Epoch)
	values, before, early := m.memory.open, m.time, m.ownEarly(block)
	m.extend(block)
	milestone := block.Header.milestone(before) || ep.number == m.end.last
	ep.cert.hash = m.hash
	m.chargeBlock(ep, block)
	m.nextTurn()
	m.pool.drop(block.digests())
	m.pool.changed = true
	forgotten := ep.number > m.silent() && !ep.slots[m.cfg.Self].seen && slices.Contains(block.Header.Accepted, m.cfg.Self)
	carried := m.memory.epochs[len(m.memory.epochs)-1].values[len(values):]
	s.Emit(Committed{Block: block, Values: values, Carried: carried, Early: early, Milestone: milestone, Forgotten: forgotten})
	m.combine(s, ep)
	m.vouchDelayed(s)
	if near := m.known(m.height + uint64(m.cfg.Epochs)); near != nil {
		m.reached(s, near)
	}
}

// Adopt is a block from a peer: the next one, or one that is already here. The driver
// has verified that a certificate proves the block, either its own or that of a later
// block, which the driver adopts too. All of its batches must be in the store. Batches
// has those for which the ledger may not have got a [Hold].
type Adopt struct {
	Block       *Block
	Certificate Certificate // zero if a later certificate proves the block, or if it is the last one of its era
	Batches     []Hold
}

// adopt accepts the block without counting the votes. If this node has counted them
// already, only the certificate is new.
func (m *Machine) adopt(s *Step, in Adopt) error {
	h := in.Block.Header
	if h.Epoch <= m.height {
		if ep := m.known(h.Epoch); ep != nil && ep.cert.hash != h.Hash() {
			return fmt.Errorf("%w: block %d is certified as %s, and is %s here", ErrDiverged, h.Epoch, h.Hash(), ep.cert.hash)
		}
		return m.adopted(s, in)
	}
	if h.Epoch != m.height+1 {
		return fmt.Errorf("%w: block %d does not follow block %d", ErrInput, h.Epoch, m.height)
	}
	if h.Previous != m.hash {
		return fmt.Errorf("%w: block %d is certified as %s, and is %s here", ErrDiverged, m.height, h.Previous, m.hash)
	}
	for _, b := range in.Batches {
		m.hold(s, b)
	}
	var names []batch.Name
	for _, t := range in.Block.Batches {
		b, held := m.pool.held[t.Digest]
		if !held || len(b.values) != int(t.Total) {
			return fmt.Errorf("%w: batch %s of block %d is not held, or not with %d values", ErrInput, t.Digest.Short(), h.Epoch, t.Total)
		}
		for i, name := range b.values {
			if !t.Skipped(i) {
				names = append(names, name)
			}
		}
	}
	m.remember(in.Block, names)
	m.append(s, in.Block)
	return m.adopted(s, in)
}

func (m *Machine) adopted(s *Step, in Adopt) error {
	if _, last := m.cfg.Ended.At(in.Block.Header.Epoch); in.Certificate.IsZero() && !last {
		return nil
	}
	return m.certify(s, Certified{Epoch: in.Block.Header.Epoch, Certificate: in.Certificate})
}
