package ledger

import (
	"cmp"
	"fmt"
	"slices"

	"abad/acs"
	"abad/bft"
)

// epoch is the state of an epoch, from its first message until its certificate.
type epoch struct {
	number   uint64
	heard    uint64 // number of its own messages that the machine has heard
	acs      *acs.Machine
	slots    []slot
	complete bool
	wanted   bool // whether the missing batches of the block were asked for
	cert     certificate
}

// slot is what the ledger knows of a slot in addition to its machine.
type slot struct {
	seen      bool
	hash      bft.Hash
	header    Header            // the one seen, and later the one delivered
	named     map[bft.Hash]bool // the batches that a long header lists; nil until needed
	missing   int               // number of listed batches that are not here
	awaited   []bft.Hash        // the batches that were missing when the header was seen
	unchecked *Header           // the one seen, while the epoch is ahead
	held      bool              // whether this node has vouched for the header
	delivered bool
	decided   bool
	accepted  bool
}

// out reports whether the slot will not be in the block.
func (sl *slot) out() bool { return sl.decided && !sl.accepted }

// list sets the header.
func (sl *slot) list(h Header) { sl.seen, sl.header, sl.named = true, h, nil }

// lists reports whether the header lists a batch. The rules ask this for every waiting
// batch, and a node that floods the others can make both lists long.
func (sl *slot) lists(d bft.Hash) bool {
	const short = 16
	if len(sl.header.Batches) <= short {
		return slices.Contains(sl.header.Batches, d)
	}
	if sl.named == nil {
		sl.named = make(map[bft.Hash]bool, len(sl.header.Batches))
		for _, d := range sl.header.Batches {
			sl.named[d] = true
		}
	}
	return sl.named[d]
}

// epoch returns the state of an epoch, and creates it if necessary. The epoch must not
// be certified.
func (m *Machine) epoch(number uint64) *epoch {
	i, found := m.find(number)
	if !found {
		m.epochs = slices.Insert(m.epochs, i, m.newEpoch(number))
	}
	return m.epochs[i]
}

// known returns the state of an epoch, or nil if there is none.
func (m *Machine) known(number uint64) *epoch {
	if i, found := m.find(number); found {
		return m.epochs[i]
	}
	return nil
}

// between returns the known epochs from one to another.
func (m *Machine) between(first, last uint64) []*epoch {
	from, _ := m.find(first)
	to, found := m.find(last)
	if found {
		to++
	}
	return m.epochs[from:max(from, to)]
}

func (m *Machine) find(number uint64) (index int, found bool) {
	if i := number - m.certified - 1; i < uint64(len(m.epochs)) && m.epochs[i].number == number {
		return int(i), true
	}
	return slices.BinarySearchFunc(m.epochs, number, func(ep *epoch, number uint64) int { return cmp.Compare(ep.number, number) })
}

func (m *Machine) newEpoch(number uint64) *epoch {
	return &epoch{
		number: number,
		slots:  make([]slot, m.cfg.Quorum.All()),
		acs: acs.New(acs.Config{
			Quorum:   m.cfg.Quorum,
			Self:     m.cfg.Self,
			Rules:    m.cfg.Rules,
			Bench:    m.suspects.of(number),
			Signer:   m.cfg.Signer,
			CoinName: m.coinName(number),
		}),
	}
}

// call makes one call of an epoch's machine. The journal gets the call before those
// that follow from it. It leaves out this node's messages to itself, because they
// follow from other calls. It also leaves out messages that change nothing, otherwise a
// faulty node could fill the disk with repeats.
func (m *Machine) call(s *Step, ep *epoch, e Entry) {
	own := e.Kind == Messages && e.Node == m.cfg.Self
	if own {
		ep.heard++
	} else {
		e.Heard = ep.heard
	}
	step, err := ep.call(&e)
	if err != nil {
		panic(fmt.Sprintf("ledger: internal error: epoch %d: %v", ep.number, err))
	}
	if !step.Stale && !own {
		s.Emit(Journal{Epoch: ep.number, Entry: e})
	}
	m.apply(s, ep, step)
}

// call makes the call, and removes from e what was no news.
func (ep *epoch) call(e *Entry) (step acs.Step, err error) {
	if e.Kind == Messages {
		step, e.Set = ep.acs.HandleSet(e.Node, e.Set)
		return step, nil
	}
	return ep.acs.Input(e.input())
}

// blame adds a fault in an epoch.
func blame(s *Step, peer bft.ID, epoch uint64, why error) {
	s.Faults = append(s.Faults, bft.Fault{Peer: peer, Why: why, Epoch: epoch})
}

// apply merges a step of an epoch's machine.
func (m *Machine) apply(s *Step, ep *epoch, step acs.Step) {
	wrap := func(msg acs.Msg) (Msg, bool) { return Msg{Epoch: ep.number, ACS: msg}, true }
	for i := range step.Faults {
		step.Faults[i].Epoch = ep.number
	}
	for _, out := range bft.Absorb(s, step, wrap) {
		m.absorb(s, ep, out)
	}
}

func (m *Machine) absorb(s *Step, ep *epoch, out acs.Out) {
	m.pool.changed = true
	switch out := out.(type) {
	case acs.Seen:
		m.seen(s, ep, out)
	case acs.StartTimeout:
		s.Emit(StartTimeout{Epoch: ep.number})
	case acs.Decided:
		sl := &ep.slots[out.Slot]
		sl.decided, sl.accepted = true, out.Accepted
		if m.cfg.Rules < 3 { // peers may need a delayed echo to decide as well
			m.vouch(s, ep, out.Slot)
		}
	case acs.Delivered:
		// f+1 correct nodes have vouched for it, so it is well formed.
		sl := &ep.slots[out.Slot]
		header, _ := DecodeHeader(out.Header)
		sl.list(header)
		sl.delivered = true
		m.listedBy(s, out.Slot, header)
		if out.Slot != m.cfg.Self && sl.hash.IsZero() && ep.number > m.height+1 {
			m.wantAhead(s, ep, out.Slot, header)
		}
	case acs.Complete:
		ep.complete = true
	}
}

// seen checks a proposer's header and asks for the batches that are missing.
func (m *Machine) seen(s *Step, ep *epoch, out acs.Seen) {
	header, err := DecodeHeader(out.Header)
	if err != nil {
		blame(s, out.Slot, ep.number, err)
		return
	}
	m.end.named(out.Slot, ep.number, header.Next)
	sl := &ep.slots[out.Slot]
	sl.seen, sl.hash = true, out.Hash
	if !sl.delivered {
		sl.list(header)
	}
	m.listedBy(s, out.Slot, header)
	if m.isAhead(ep.number) {
		sl.unchecked = &header
		m.wantAhead(s, ep, out.Slot, header)
		return
	}
	m.checkBatches(s, ep, out.Slot, header)
}

// checkBatches vouches for a header as soon as its batches are here.
func (m *Machine) checkBatches(s *Step, ep *epoch, id bft.ID, header Header) {
	sl := &ep.slots[id]
	for _, d := range header.Batches {
		if !m.here(d) {
			sl.missing++
			sl.awaited = append(sl.awaited, d)
			m.pool.await(d, ref{ep.number, id})
			s.Emit(Want{Epoch: ep.number, Digest: d, Proposer: id})
		}
	}
	m.vouch(s, ep, id)
}

// wantAhead asks for the batches of a header that has not come from its proposer. Otherwise a node that is behind
// would learn only block by block what it lacks, and need a round trip for each.
func (m *Machine) wantAhead(s *Step, ep *epoch, proposer bft.ID, h Header) {
	for _, d := range h.Batches {
		if !m.here(d) {
			s.Emit(Want{Epoch: ep.number, Digest: d, Proposer: proposer})
		}
	}
}

// vouch makes the call Held once no batch is missing, and the header is within its proposer's share. In a replay, the
// call comes from the journal.
func (m *Machine) vouch(s *Step, ep *epoch, id bft.ID) {
	if !m.replaying && ep.slots[id].due() && !m.exceeds(id, ep) {
		m.echo(s, ep, id)
	}
}

// due reports whether this node has all that it needs to vouch for the header, and has not done so.
func (sl *slot) due() bool {
	return !sl.held && !sl.hash.IsZero() && sl.unchecked == nil && sl.missing <= 0
}

func (m *Machine) echo(s *Step, ep *epoch, id bft.ID) {
	sl := &ep.slots[id]
	sl.held = true
	m.call(s, ep, Entry{Kind: Held, Node: id, Hash: sl.hash})
}

// here reports whether a batch is held or in the log.
func (m *Machine) here(d bft.Hash) bool {
	_, held := m.pool.held[d]
	return held || m.memory.remembers(d)
}
