package acs

import (
	"fmt"

	"abad/aba"
	"abad/bft"
	"abad/rbc"
)

// This file has all that protocol versions 0 to 2 do otherwise. They are released, so none of it may change. Nobody gives up.
// Instead, the nodes predict which slots will be out:
//
//   - Up to f slots are suspected ([Config].Bench), the same at every correct node. Their agreements have bias 0, and the
//     owner may [Reject] them from the start.
//   - A slot is settled when it is decided 1, or suspected and decided 0. Once Wait slots are settled, a node rejects every
//     slot for which it has not sent READY: the suspected ones at once, the others after the timeout.
//
// At least n-2f slots are in, and n-f if none is suspected. Every epoch ends: until a correct node has counted Wait settled
// slots, no correct node rejects a slot that is not suspected, so the slots of correct proposers get settled.
//
// If f = 1, AUX(0,1) goes out with READY, because 1 is then sure to join every bin. The first correct node that sends READY(h)
// has an Echo quorum for h. If the proposer is faulty, all other nodes in the quorum are correct, so everybody hears from the
// same quorum. If the proposer is correct, everybody gets its header and echoes it. So the owner must say [Held] even for a
// slot that this node has rejected.

// Reject votes against a suspected slot under versions 0 to 2, because its proposer seems to be down. It does nothing if this
// node has already sent READY, or under later versions.
type Reject struct{ Slot bft.ID }

func (Reject) in() {}

func (c Config) frozen() bool { return c.Rules < 3 }

func (c Config) suspects(id bft.ID) bool { return c.frozen() && c.Bench.Has(id) }

func (c Config) frozenAgreement(id bft.ID, agreement aba.Config) aba.Config {
	agreement.Bias, agreement.Proven = !c.suspects(id), c.Quorum.Faulty() < 2
	return agreement
}

func (c Config) checkFrozen(msg Msg) error {
	if c.frozen() && (msg.RBC.Kind == rbc.Nothing || msg.RBC.Kind == rbc.Pass) {
		return fmt.Errorf("%w: %v under protocol version %d", ErrMalformed, msg.RBC.Kind, c.Rules)
	}
	return nil
}

func (m *Machine) inputFrozen(s *Step, in In) error {
	reject, is := in.(Reject)
	if is && !m.cfg.Quorum.Valid(reject.Slot) {
		return ErrSlot
	}
	if is && m.cfg.frozen() {
		m.slots[reject.Slot].reject(s)
	}
	return nil
}

func (m *Machine) settleFrozen(s *Step) {
	settled := func(sl *slot) bool {
		v, decided := sl.agreement.Decided()
		return decided && (v || m.cfg.suspects(sl.id))
	}
	if !m.enough && m.count(settled) >= m.cfg.Quorum.Wait() {
		m.enough = true
		s.Emit(StartTimeout{})
	}
	for _, sl := range m.slots {
		if m.enough && (m.timedOut || m.cfg.suspects(sl.id)) {
			sl.reject(s)
		}
	}
}
