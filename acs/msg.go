package acs

import (
	"cmp"
	"errors"
	"fmt"

	"abad/aba"
	"abad/bft"
	"abad/internal/codec"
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

// said is a message that a node sends for one or more slots.
type said struct {
	Msg    Msg       `cbor:"0,keyasint"` // without slot and hash
	Slots  bft.IDSet `cbor:"1,keyasint"`
	Hashes []byte    `cbor:"2,keyasint,omitempty"` // one hash for each slot, or none
}

// alone reports whether m shares its encoding with no other message.
func (m *Msg) alone() bool { return len(m.RBC.Payload)+len(m.ABA.Share) > 0 }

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

// MarshalCBOR encodes the set. Every slot must be below [bft.MaxNodes].
func (set Set) MarshalCBOR() ([]byte, error) {
	var list []said
	last := bft.ID(0)
	for _, m := range set {
		slot, hash := m.Slot, m.RBC.Hash
		m.Slot, m.RBC.Hash = 0, bft.Hash{}
		if n := len(list); n == 0 || slot <= last || m.alone() || !list[n-1].Msg.same(&m) || hash.IsZero() != (len(list[n-1].Hashes) == 0) {
			list = append(list, said{Msg: m})
		}
		s := &list[len(list)-1]
		s.Slots.Add(slot)
		if !hash.IsZero() {
			s.Hashes = append(s.Hashes, hash[:]...)
		}
		last = slot
	}
	return codec.Marshal(list), nil
}

// same reports whether two messages without slot and hash say the same.
func (m *Msg) same(o *Msg) bool {
	a, b := &m.ABA, &o.ABA
	return !m.alone() && m.RBC.Kind == o.RBC.Kind && m.First == o.First &&
		a.Kind == b.Kind && a.Round == b.Round && a.Values == b.Values && a.First == b.First
}

// UnmarshalCBOR decodes a set. It does not check the messages.
func (set *Set) UnmarshalCBOR(data []byte) error {
	var list []said
	if err := codec.Unmarshal(data, &list); err != nil {
		return err
	}
	count := 0
	for i := range list {
		s := &list[i]
		slots := s.Slots.Len()
		if slots == 0 || slots > 1 && s.Msg.alone() || s.Msg.Slot != 0 || !s.Msg.RBC.Hash.IsZero() ||
			len(s.Hashes) != 0 && len(s.Hashes) != slots*len(bft.Hash{}) {
			return fmt.Errorf("%w: %s of %d slots", ErrMalformed, s.Msg.Kind(), slots)
		}
		if count += slots; count > MaxSet {
			return fmt.Errorf("%w: more than %d in a set", ErrMalformed, MaxSet)
		}
	}
	*set = make(Set, 0, count)
	for _, s := range list {
		hashes := s.Hashes
		for slot := range s.Slots.All() {
			m := s.Msg
			m.Slot = slot
			if len(hashes) > 0 {
				m.RBC.Hash, hashes = bft.Hash(hashes[:len(bft.Hash{})]), hashes[len(bft.Hash{}):]
			}
			*set = append(*set, m)
		}
	}
	return nil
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
