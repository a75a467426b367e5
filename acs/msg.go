package acs

import (
	"cmp"
	"errors"
	"fmt"

	"abad/aba"
	"abad/bft"
	"abad/rbc"
)

// Msg is a message of one slot, either of its broadcast or of its agreement.
type Msg struct {
	Slot bft.ID  `cbor:"0,keyasint"`
	RBC  rbc.Msg `cbor:"1,keyasint,omitzero"`
	// First belongs to READY: the sender has not sent BVAL(0,0) for this slot.
	First bool    `cbor:"2,keyasint,omitempty"`
	ABA   aba.Msg `cbor:"3,keyasint,omitzero"`
}

// ErrMalformed marks a message that no correct node sends.
var ErrMalformed = errors.New("acs: malformed message")

// Check reports an error unless m is a well-formed message for a roster with these
// thresholds. BVAL(0,1) is never well formed, because READY says it.
func (m Msg) Check(q bft.Quorum) error {
	if !q.Valid(m.Slot) {
		return fmt.Errorf("%w: slot %d", ErrMalformed, m.Slot)
	}
	if m.First && m.RBC.Kind != rbc.Ready {
		return fmt.Errorf("%w: first without READY", ErrMalformed)
	}
	// A part without a kind must be empty. Otherwise every vote could bring megabytes into the
	// journal.
	switch hasRBC, hasABA := !m.RBC.IsZero(), !m.ABA.IsZero(); {
	case hasRBC == hasABA:
		return fmt.Errorf("%w: neither or both of broadcast and agreement", ErrMalformed)
	case hasRBC:
		return m.RBC.Check()
	case isReadyVote(m.ABA):
		return fmt.Errorf("%w: BVAL(0,1) apart from READY", ErrMalformed)
	default:
		return m.ABA.Check()
	}
}

// isReadyVote reports whether m is BVAL(0,1), the vote that is sent as READY.
func isReadyVote(m aba.Msg) bool {
	return m.Kind == aba.BVal && m.Round == 0 && m.Values == aba.One
}

// Kind returns the name of the message, for logs, traces and counters.
func (m Msg) Kind() string {
	if m.RBC.Kind != 0 {
		return m.RBC.Kind.String()
	}
	return m.ABA.Kind.String()
}

// Set is what a node says of an epoch at once: messages about any of its slots. Nodes
// send and store sets, because one message for each slot, node and receiver would be n^3
// messages an epoch.
//
// The encoding names what is said once, with all slots of which it is said. It keeps the
// order of the messages, so a journal repeats them exactly as they came.
type Set []Msg

// MaxSet is the largest number of messages in a set. Even if rosters are as large as they
// can be, it has room for all votes of a round without a coin.
const MaxSet = 8 * bft.MaxNodes

// Compare puts messages in the order in which a set of them is smallest.
func (m Msg) Compare(o Msg) int {
	first := func(m Msg) int {
		if m.First || m.ABA.First {
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(m.RBC.Kind, o.RBC.Kind), cmp.Compare(m.ABA.Round, o.ABA.Round), cmp.Compare(m.ABA.Kind, o.ABA.Kind),
		cmp.Compare(m.ABA.Values, o.ABA.Values), cmp.Compare(first(m), first(o)), cmp.Compare(m.Slot, o.Slot))
}

// Check reports an error unless the set has messages, and all are well formed.
func (set Set) Check(q bft.Quorum) error {
	if len(set) == 0 || len(set) > MaxSet {
		return fmt.Errorf("%w: set of %d", ErrMalformed, len(set))
	}
	for _, m := range set {
		if err := m.Check(q); err != nil {
			return err
		}
	}
	return nil
}
