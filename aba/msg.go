package aba

import (
	"errors"
	"fmt"

	"abad/bft"
	"abad/internal/base/codec"
)

// Set is a set of bits.
type Set uint8

// The four sets.
const (
	None Set = 0
	Zero Set = 1 << 0
	One  Set = 1 << 1
	Both Set = Zero | One
)

// Of returns {v}.
func Of(v bool) Set {
	if v {
		return One
	}
	return Zero
}

// Single returns v if s is {v}. Otherwise ok is false.
func (s Set) Single() (v, ok bool) { return s == One, s == Zero || s == One }

// Has reports whether v is in s.
func (s Set) Has(v bool) bool { return s&Of(v) != 0 }

// Within reports whether s is a subset of t.
func (s Set) Within(t Set) bool { return s&^t == 0 }

func (s Set) String() string {
	if s > Both {
		return fmt.Sprintf("set(%d)", uint8(s))
	}
	return [...]string{"{}", "{0}", "{1}", "{0,1}"}[s]
}

// Kind distinguishes the five messages.
type Kind uint8

// The messages. The package comment says what they mean.
const (
	BVal Kind = 1 + iota
	Aux
	Conf
	Share
	Decide
)

func (k Kind) String() string {
	if k < BVal || k > Decide {
		return fmt.Sprintf("aba(%d)", uint8(k))
	}
	return [...]string{"BVAL", "AUX", "CONF", "SHARE", "DECIDE"}[k-BVal]
}

// Msg is one message. Values holds the single value of BVAL, AUX and DECIDE, or the set
// of CONF.
type Msg struct {
	Kind   Kind   `cbor:"0,keyasint"`
	Round  uint32 `cbor:"1,keyasint,omitempty"` // 0 in DECIDE
	Values Set    `cbor:"2,keyasint,omitempty"`
	First  bool   `cbor:"3,keyasint,omitempty"` // BVAL of round 0: the sender's input, and the first value it sent
	Share  []byte `cbor:"4,keyasint,omitempty"` // SHARE
}

// Reasons for a fault.
var (
	ErrMalformed = errors.New("aba: malformed message")
	ErrConflict  = errors.New("aba: a second, different vote")
	ErrNoCoin    = errors.New("aba: a share where there is no common coin")
)

// Random reports whether the coin of a round is random. In other rounds it is [Constant].
func Random(round uint32) bool { return round%4 == 3 }

// Constant returns the coin of a round that is not random, for an instance with this bias.
func Constant(bias bool, round uint32) bool { return bias != (round%4 == 1) }

// IsZero reports whether m has no field at all.
func (m Msg) IsZero() bool {
	return m.Kind == 0 && m.Round == 0 && m.Values == None && !m.First && len(m.Share) == 0
}

// Check reports an error unless m has exactly the fields that its kind needs.
func (m Msg) Check() error {
	_, single := m.Values.Single()
	ok := false
	switch m.Kind {
	case BVal:
		ok = single && (!m.First || m.Round == 0)
	case Aux:
		ok = single && !m.First
	case Conf:
		ok = m.Values != None && m.Values.Within(Both) && Random(m.Round) && !m.First
	case Share:
		ok = m.Values == None && Random(m.Round) && !m.First
	case Decide:
		ok = single && m.Round == 0 && !m.First
	}
	if !ok || (m.Kind == Share) != (len(m.Share) > 0) {
		return fmt.Errorf("%w: %v", ErrMalformed, m.Kind)
	}
	return nil
}

// Encode returns the bytes of m on the wire.
func (m Msg) Encode() []byte { return codec.Marshal(m) }

// Decode reads and checks one message.
func Decode(data []byte) (Msg, error) {
	var m Msg
	if err := codec.Unmarshal(data, &m); err != nil {
		return Msg{}, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return m, m.Check()
}

// conflict is the fault of a vote whose sender has cast the same one for other values.
func conflict(before Set, second Msg) error {
	first := second
	first.Values = before
	return &bft.Conflict{Why: ErrConflict, First: first.quote(), Second: second.quote()}
}

func (m Msg) quote() bft.Quote {
	switch {
	case m.Kind == Decide:
		return bft.Quote{Text: fmt.Sprintf("%v(%v)", m.Kind, m.Values)}
	case m.Kind == Share:
		return bft.Quote{Text: fmt.Sprintf("%v(round %d)", m.Kind, m.Round), Data: m.Share}
	case m.First:
		return bft.Quote{Text: fmt.Sprintf("%v(round %d, %v, first)", m.Kind, m.Round, m.Values)}
	}
	return bft.Quote{Text: fmt.Sprintf("%v(round %d, %v)", m.Kind, m.Round, m.Values)}
}
