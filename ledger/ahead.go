package ledger

import "slices"

// Under protocol version 3 a slot needs nothing from earlier blocks. So a node that returns votes in its peers' open epochs at
// once, and gets the blocks before them meanwhile. Such an epoch is ahead: more than K after the node's last block.
//
// The node cannot tell whether the era lasts so long, or which batches the log has taken. So it only seconds what a correct
// node has said. It opens the epoch after f+1 peers, with a header that lists nothing, and echoes a header after f+1 nodes.
// The first correct node to do either was not ahead: it has checked the era, and has the batches.

// MaxAhead is for how many epochs a node votes ahead, until it has the block at which it began. That bounds its journal.
const MaxAhead = 8192

// Join says that a correct node has the block of this height, so that the epochs after it may be open.
type Join struct{ Height uint64 }

func (Join) in() {}

// joining is how far a node votes ahead.
type joining struct {
	joined uint64 // the height of the latest [Join]
	began  uint64 // that of the first one since the node was last up to date
	// tookPart says that a block of this era has its header. Otherwise it may have lost its store unawares, and would learn that
	// only from the blocks ([Committed].Forgotten).
	tookPart bool
}

// Joined returns the height after which this node takes part in K epochs: its own, or that of a [Join].
func (m *Machine) Joined() uint64 { return max(m.height, m.ahead.joined) }

func (m *Machine) join(height uint64) {
	if m.cfg.Rules < 3 || !m.ahead.tookPart || m.muted > m.height {
		return
	}
	if m.ahead.joined <= m.height {
		m.ahead.began = height
	}
	m.advanceJoined(min(height, max(m.ahead.began, m.height)+MaxAhead))
}

func (m *Machine) advanceJoined(height uint64) {
	m.ahead.joined, m.pool.changed = max(m.ahead.joined, height), true
	m.epochs = slices.DeleteFunc(m.epochs, func(ep *epoch) bool {
		left := ep.number > m.height && ep.number <= m.abandoned()
		if left {
			m.pool.giveUp(ep)
		}
		return left
	})
}

// abandoned returns the last epoch that this node has left for good. The first correct node to open the joined epoch had a
// certificate that proves it, so nobody needs its votes any more.
func (m *Machine) abandoned() uint64 {
	return m.ahead.joined - min(m.ahead.joined, uint64(m.cfg.Limits.Uncertified))
}

// silent returns the last epoch in which this node neither votes nor counts votes.
func (m *Machine) silent() uint64 { return max(m.muted, m.abandoned()) }

func (m *Machine) isAhead(epoch uint64) bool { return epoch > m.height+uint64(m.cfg.Epochs) }

// second vouches for those headers of an epoch ahead that f+1 nodes have echoed.
func (m *Machine) second(s *Step, ep *epoch) {
	for id := range m.cfg.Quorum.IDs() {
		if sl := &ep.slots[id]; !m.replaying && !sl.held && !sl.hash.IsZero() &&
			(id == m.cfg.Self || ep.acs.Slot(id).Backers >= m.cfg.Quorum.Amplify()) {
			m.echo(s, ep, id)
		}
	}
}

// reached treats the headers of an epoch as usual, since it is no longer ahead.
func (m *Machine) reached(s *Step, ep *epoch) {
	for id := range m.cfg.Quorum.IDs() {
		if sl := &ep.slots[id]; sl.unchecked != nil {
			header := *sl.unchecked
			sl.unchecked = nil
			m.checkBatches(s, ep, id, header)
		}
	}
}
