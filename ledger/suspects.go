package ledger

import (
	"slices"

	"abad/bft"
)

// Only protocol versions 0 to 2 have suspects, see acs/frozen.go.

// rejectSuspects votes against those whose link is down, in an epoch that this node has just opened.
func (m *Machine) rejectSuspects(s *Step, ep *epoch) {
	for id := range m.suspects.of(ep.number).All() {
		if id != m.cfg.Self && !m.up.Has(id) {
			m.call(s, ep, Entry{Kind: Reject, Node: id})
		}
	}
}

// suspects predicts which slots of an epoch will be out. These are slots that were out
// in epoch e-K, at most f of them. Those with the longest run of absences come first,
// and then those with the lowest index.
//
// With suspects, a block can have the headers of n-2f nodes only, and f of these may have
// wrong clocks. The log needs a full block now and then, because it forgets nothing
// without. So if the last K blocks were not full, an epoch without suspects follows. It
// waits for the headers of n-f nodes.
type suspects struct {
	none     bool // the era has a later protocol version
	quorum   bft.Quorum
	window   uint64               // K
	absences []int                // by slot: the number of blocks without it up to the last one, at most maxAbsences
	partial  uint64               // the number of blocks since the last full one, at most K
	ahead    map[uint64]bft.IDSet // the suspects, by epoch
}

// maxAbsences limits the counts, and so the number of blocks that a restart has to
// read.
const maxAbsences = 64

func newSuspects(q bft.Quorum, window uint64, rules bft.Rules) *suspects {
	return &suspects{none: rules >= 3, quorum: q, window: window, absences: make([]int, q.All()), ahead: map[uint64]bft.IDSet{}}
}

// block adds the block of an epoch, which determines the suspects of epoch+K.
func (s *suspects) block(epoch uint64, accepted []bft.ID, full bool) {
	if s.none {
		return
	}
	var in bft.IDSet
	for _, id := range accepted {
		in.Add(id)
	}
	var out []bft.ID
	for id := range s.quorum.IDs() {
		if in.Has(id) {
			s.absences[id] = 0
		} else {
			s.absences[id] = min(s.absences[id]+1, maxAbsences)
			out = append(out, id)
		}
	}
	slices.SortStableFunc(out, func(x, y bft.ID) int { return s.absences[y] - s.absences[x] })
	if s.partial = min(s.partial+1, s.window); full {
		s.partial = 0
	}
	var ahead bft.IDSet
	if s.partial < s.window || epoch%s.window != 0 {
		for _, id := range out[:min(len(out), s.quorum.Faulty())] {
			ahead.Add(id)
		}
	}
	s.ahead[epoch+s.window] = ahead
	delete(s.ahead, epoch)
}

// of returns the suspects of an open epoch.
func (s *suspects) of(epoch uint64) bft.IDSet { return s.ahead[epoch] }
