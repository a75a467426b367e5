package dkg

import (
	"errors"
	"fmt"

	"abad/acs"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
)

// Kind distinguishes the messages.
type Kind uint8

// The messages. The package comment says what they mean.
const (
	Votes Kind = 1 + iota // everything of package acs
	Row
	Point
	Shared
)

func (k Kind) String() string {
	if k < Votes || k > Shared {
		return fmt.Sprintf("dkg(%d)", uint8(k))
	}
	return [...]string{"VOTES", "ROW", "POINT", "SHARED"}[k-Votes]
}

// Msg is one message.
type Msg struct {
	Kind  Kind    `cbor:"0,keyasint"`
	Votes acs.Set `cbor:"1,keyasint,omitempty"`
	Slot  bft.ID  `cbor:"2,keyasint,omitempty"` // POINT: the dealer
	// Secret is the row of ROW, or the point of POINT and SHARED. Only the receiver may see it.
	Secret      []byte `cbor:"3,keyasint,omitempty"`
	Commitments []byte `cbor:"4,keyasint,omitempty"` // SHARED: M
}

// Reasons for a fault.
var (
	ErrMalformed = errors.New("dkg: malformed message")
	ErrConflict  = errors.New("dkg: a second, different message")
	ErrDealing   = errors.New("dkg: invalid commitments, or a row that does not match them")

	errOtherSecret = errors.New("the secret is not the dealer's share of the key being reshared")
)

// Encode returns the bytes of m on the wire.
func (m Msg) Encode() []byte { return codec.Marshal(m) }

// Decode reads one message. [Machine.Handle] checks it.
func Decode(data []byte) (Msg, error) {
	var m Msg
	if err := codec.Unmarshal(data, &m); err != nil {
		return Msg{}, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return m, nil
}

// check reports an error unless m has exactly the fields that its kind needs, in their sizes.
func (m Msg) check(c Config) error {
	secret, commitments := 0, 0
	switch m.Kind {
	case Row:
		secret = c.Sharing.RowSize()
	case Point:
		secret = c.Sharing.PointSize()
	case Shared:
		secret, commitments = c.Sharing.PointSize(), c.Sharing.CommitmentsSize()
	}
	ok := m.Kind >= Votes && m.Kind <= Shared && len(m.Secret) == secret && len(m.Commitments) == commitments &&
		(m.Slot == 0 || m.Kind == Point) && c.Quorum.Valid(m.Slot) && (m.Kind == Votes) == (len(m.Votes) > 0)
	if ok && m.Kind == Votes {
		ok = m.Votes.Check(c.Quorum) == nil
	}
	if !ok {
		return fmt.Errorf("%w: %v", ErrMalformed, m.Kind)
	}
	return nil
}

// Answer is what a node says to a member that has no row of the key: SHARED. It returns false if
// the node has only its own share.
func Answer(s coin.Secret, to bft.ID) (Msg, bool) {
	row, c, ok := s.Row()
	if !ok {
		return Msg{}, false
	}
	return shared(row, c.Bytes(), to), true
}

func shared(row coin.Row, commitments []byte, to bft.ID) Msg {
	return Msg{Kind: Shared, Secret: row.Point(to), Commitments: commitments}
}
