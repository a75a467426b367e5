package rbc

import (
	"errors"
	"fmt"

	"abad/bft"
)

// In is an input from the machine's owner: [Propose], [Held] or [GiveUp].
type In interface{ in() }

// Propose starts the broadcast, unless it is too late: then the node sends PASS. Only the proposer may do so, and only once.
type Propose struct{ Payload []byte }

// Held answers [Seen]: the payload with this hash is well formed, and everything that
// it lists is in the local store.
type Held struct{ Hash bft.Hash }

// GiveUp makes this node echo nothing, unless it is the proposer or has sent ECHO or READY.
type GiveUp struct{}

func (Propose) in() {}
func (Held) in()    {}
func (GiveUp) in()  {}

// Out is an output to the machine's owner: [Seen], [Accepted], [Delivered] or [Skipped].
type Out interface{ out() }

// Seen gives the owner the proposer's payload to check. The owner answers with [Held].
type Seen struct {
	Hash    bft.Hash
	Payload []byte
}

// Accepted says that every correct node will accept this hash, and none any other.
type Accepted struct{ Hash bft.Hash }

// Delivered ends the broadcast with its payload.
type Delivered struct {
	Hash    bft.Hash
	Payload []byte
}

// Skipped ends the broadcast without a payload: no correct node will ever send READY.
type Skipped struct{}

func (Seen) out()      {}
func (Skipped) out()   {}
func (Accepted) out()  {}
func (Delivered) out() {}

// Errors for the local caller, and reasons for a fault.
var (
	ErrNotProposer  = errors.New("rbc: only the proposer may propose, and only once")
	ErrNotSeen      = errors.New("rbc: held a payload that was not seen")
	ErrPayload      = errors.New("rbc: a payload has 1 to 65536 bytes")
	ErrConflict     = errors.New("rbc: a second, different vote or payload")
	ErrImpostor     = errors.New("rbc: VAL from a node that is not the proposer")
	ErrOwnNothing   = errors.New("rbc: the proposer echoes nothing")
	ErrWrongPayload = errors.New("rbc: FOUND does not match the accepted hash")
)

// Step is a step of this protocol.
type Step = bft.Step[Msg, Out]

// Machine is one node's state in one broadcast. It implements [bft.Machine].
type Machine struct {
	quorum         bft.Quorum
	self, proposer bft.ID

	proposed bool
	val      []byte // the payload of the first VAL
	valHash  bft.Hash
	held     bool // the owner vouches for val
	echoed   bool
	readied  bool
	skipped  bool

	echoes, readies tally
	nothing         bft.IDSet // nodes that have echoed nothing, and the proposer if it has passed

	accepted  bft.Hash  // zero until accepted
	payload   []byte    // of the accepted hash, once it is here
	delivered bool      // [Delivered] was output
	asked     bft.IDSet // nodes that were sent FETCH
	answered  bft.IDSet // nodes that sent FOUND
	served    bft.IDSet // nodes that were sent FOUND
}

var _ bft.Machine[In, Msg, Out] = (*Machine)(nil)

// New returns self's part in a broadcast by proposer.
func New(quorum bft.Quorum, self, proposer bft.ID) *Machine {
	return &Machine{quorum: quorum, self: self, proposer: proposer}
}

// Input takes an input from the owner.
func (m *Machine) Input(in In) (Step, error) {
	var s Step
	switch in := in.(type) {
	case Propose:
		if m.self != m.proposer || m.proposed {
			return s, ErrNotProposer
		}
		if len(in.Payload) == 0 || len(in.Payload) > MaxPayload {
			return s, fmt.Errorf("%w, not %d", ErrPayload, len(in.Payload))
		}
		if m.proposed = true; m.nothing.Len() >= m.quorum.Amplify() {
			s.Broadcast(Msg{Kind: Pass})
		} else {
			s.Broadcast(Msg{Kind: Val, Payload: in.Payload})
		}
	case Held:
		if m.val == nil || in.Hash != m.valHash {
			return s, ErrNotSeen
		}
		m.held = true
	case GiveUp:
		if m.self != m.proposer && !m.echoed && !m.readied {
			m.echoed = true
			s.Broadcast(Msg{Kind: Nothing})
		}
	}
	m.settle(&s)
	return s, nil
}

// Handle takes a message from a peer, or from this node.
func (m *Machine) Handle(from bft.ID, msg Msg) Step {
	var s Step
	news, err := m.record(&s, from, msg)
	if err != nil {
		s.Blame(from, err)
	}
	if !news {
		s.Stale = true
		return s
	}
	m.settle(&s)
	return s
}

// Done reports that the payload is delivered and no peer can still ask for it, because
// every node has said that it has it. A node that has given up never says so.
func (m *Machine) Done() bool {
	return m.delivered && m.echoes.of(m.accepted).Len() >= m.quorum.All()
}

// Readied reports whether this node has sent READY.
func (m *Machine) Readied() bool { return m.readied }

// SeenVal reports whether the proposer's payload has arrived.
func (m *Machine) SeenVal() bool { return m.val != nil }

// Echoes returns the nodes that have sent ECHO, for any payload.
func (m *Machine) Echoes() bft.IDSet { return m.echoes.voted }

// Backers returns how many nodes vouch for the proposer's payload that has arrived here: those that echo it, and the proposer.
func (m *Machine) Backers() int {
	if m.val == nil {
		return 0
	}
	from := m.echoes.of(m.valHash)
	from.Add(m.proposer)
	return from.Len()
}

// GivenUp returns the nodes that have echoed nothing, and the proposer if it has passed.
func (m *Machine) GivenUp() bft.IDSet { return m.nothing }

// Conflicting returns the nodes that have sent ECHO for another payload than the majority. If
// there are any, the proposer lies, or they do.
func (m *Machine) Conflicting() bft.IDSet { return m.echoes.minority() }

// Readies returns the nodes that have sent READY, for any payload.
func (m *Machine) Readies() bft.IDSet { return m.readies.voted }

// record stores a message in its slot, and reports whether it is news.
func (m *Machine) record(s *Step, from bft.ID, msg Msg) (news bool, err error) {
	if err := msg.Check(); err != nil {
		return false, err
	}
	switch msg.Kind {
	case Val:
		return m.recordVal(s, from, msg.Payload)
	case Echo:
		if m.nothing.Has(from) {
			return false, conflict(m.nothingOf(from), msg)
		}
		return m.echoes.add(from, msg)
	case Nothing:
		return m.recordNothing(from)
	case Pass:
		return m.recordPass(from)
	case Ready:
		return m.readies.add(from, msg)
	case Fetch:
		return m.serve(s, from, msg.Hash), nil
	case Found:
		return m.recordFound(from, msg.Payload)
	}
	return false, nil
}

// nothingOf returns the message with which a node has given up.
func (m *Machine) nothingOf(from bft.ID) Msg {
	if from == m.proposer {
		return Msg{Kind: Pass}
	}
	return Msg{Kind: Nothing}
}

func (m *Machine) recordNothing(from bft.ID) (news bool, err error) {
	switch {
	case from == m.proposer: // it counts as an echo of every hash
		return false, ErrOwnNothing
	case m.echoes.voted.Has(from):
		return false, conflict(Msg{Kind: Echo, Hash: m.echoes.by(from)}, Msg{Kind: Nothing})
	}
	return m.nothing.Add(from), nil
}

func (m *Machine) recordPass(from bft.ID) (news bool, err error) {
	switch {
	case from != m.proposer:
		return false, ErrImpostor
	case m.val != nil:
		return false, conflict(Msg{Kind: Val, Payload: m.val}, Msg{Kind: Pass})
	case m.echoes.voted.Has(from):
		return false, conflict(Msg{Kind: Echo, Hash: m.echoes.by(from)}, Msg{Kind: Pass})
	}
	return m.nothing.Add(from), nil
}

func (m *Machine) recordVal(s *Step, from bft.ID, payload []byte) (news bool, err error) {
	if from != m.proposer {
		return false, ErrImpostor
	}
	if m.nothing.Has(from) {
		return false, conflict(Msg{Kind: Pass}, Msg{Kind: Val, Payload: payload})
	}
	h := bft.Sum(payload)
	if m.val != nil {
		if h != m.valHash {
			return false, conflict(Msg{Kind: Val, Payload: m.val}, Msg{Kind: Val, Payload: payload})
		}
		return false, nil
	}
	m.val, m.valHash = payload, h
	s.Emit(Seen{Hash: h, Payload: payload})
	return true, nil
}

// recordFound keeps the payload if it is the one that was accepted. It reads one answer
// per node that was asked, so faulty peers cannot make this node hash without end.
func (m *Machine) recordFound(from bft.ID, payload []byte) (news bool, err error) {
	if m.payload != nil || !m.asked.Has(from) || !m.answered.Add(from) {
		return false, nil
	}
	if bft.Sum(payload) != m.accepted {
		return true, ErrWrongPayload
	}
	m.payload = payload
	return true, nil
}

// serve answers one FETCH per peer. A correct peer needs no more, and asks only nodes
// that sent it ECHO.
func (m *Machine) serve(s *Step, to bft.ID, h bft.Hash) (served bool) {
	var payload []byte
	switch {
	case m.val != nil && h == m.valHash:
		payload = m.val
	case m.payload != nil && h == m.accepted:
		payload = m.payload
	}
	if payload == nil || !m.served.Add(to) {
		return false
	}
	s.Reply(to, Msg{Kind: Found, Payload: payload})
	return true
}

// settle applies the rules. One pass is enough, because no rule enables an earlier one.
func (m *Machine) settle(s *Step) {
	if m.held && !m.echoed {
		m.echoed = true
		s.Broadcast(Msg{Kind: Echo, Hash: m.valHash})
	}
	if !m.skipped && m.nothing.Len() >= m.quorum.Wait() {
		m.skipped = true
		s.Emit(Skipped{})
	}
	if !m.readied {
		h, ok := m.echoes.reached(m.quorum.Echo(), m.proposer)
		if !ok {
			h, ok = m.readies.reached(m.quorum.Amplify())
		}
		if ok {
			m.readied = true
			s.Broadcast(Msg{Kind: Ready, Hash: h})
		}
	}
	if m.accepted.IsZero() {
		h, ok := m.readies.reached(m.quorum.Deliver())
		if !ok {
			return
		}
		m.accepted = h
		s.Emit(Accepted{Hash: h})
	}
	if m.payload == nil && m.val != nil && m.valHash == m.accepted {
		m.payload = m.val
	}
	if m.payload == nil {
		m.fetch(s)
	} else if !m.delivered {
		m.delivered = true
		s.Emit(Delivered{Hash: m.accepted, Payload: m.payload})
	}
}

// fetch asks f+1 nodes that echoed the accepted hash, so one of them is correct. There
// are enough to ask: READY takes an Echo quorum, and that includes f+1 correct nodes.
func (m *Machine) fetch(s *Step) {
	for id := range m.echoes.of(m.accepted).All() {
		if m.asked.Len() >= m.quorum.Amplify() {
			return
		}
		if id != m.self && m.asked.Add(id) {
			s.Reply(id, Msg{Kind: Fetch, Hash: m.accepted})
		}
	}
}
