package coin

import (
	"bytes"
	"errors"
	"fmt"

	"abad/bft"
)

// In is an input from the coin's owner: [Release] or [Reveal].
type In uint8

const (
	// Release sends this node's share to everyone, once. The adversary may have f
	// shares already, so the first correct node to release reveals the coin to it. By
	// then the coin must be of no use to it.
	Release In = 1 + iota
	// Reveal asks for the coin as soon as there are enough shares. Before that, shares
	// are only recorded.
	Reveal
)

func (in In) String() string {
	switch in {
	case Release:
		return "release"
	case Reveal:
		return "reveal"
	}
	return fmt.Sprintf("coin(%d)", uint8(in))
}

// Msg is the only message: the sender's signature share on the coin's name.
type Msg []byte

// Step is a step of this protocol.
type Step = bft.Step[Msg, bool]

// Errors for the local caller, and reasons for a fault, besides [ErrBadShare].
var (
	ErrInput    = errors.New("coin: unknown input")
	ErrConflict = errors.New("coin: a second, different share")
)

// Machine is one node's part in one common coin.
type Machine struct {
	signer Signer
	name   []byte

	released, revealed bool

	shares []Share   // the first one of each sender, in the order in which they came
	good   bft.IDSet // senders of shares that were checked and are good
	bad    bft.IDSet // and that are bad

	known, value bool
}

var _ bft.Machine[In, Msg, bool] = (*Machine)(nil)

// New returns the coin with this name, which is the message that gets signed. The
// caller must not change name afterwards.
func New(signer Signer, name []byte) *Machine {
	return &Machine{signer: signer, name: name}
}

// Input takes [Release] or [Reveal]. Repeating one does nothing.
func (m *Machine) Input(in In) (Step, error) {
	var s Step
	switch in {
	case Release:
		if !m.released {
			m.released = true
			s.Broadcast(Msg(m.signer.Sign(m.name)))
		}
	case Reveal:
		m.revealed = true
	default:
		return s, fmt.Errorf("%w: %v", ErrInput, in)
	}
	m.settle(&s)
	return s, nil
}

// Handle takes a share.
func (m *Machine) Handle(from bft.ID, msg Msg) Step {
	var s Step
	news, err := m.record(from, msg)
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

// Done reports that the share is sent and the coin is known.
func (m *Machine) Done() bool { return m.released && m.known }

// Value returns the coin, if it is known.
func (m *Machine) Value() (bit, known bool) { return m.value, m.known }

// record stores a share, and reports whether it is news.
func (m *Machine) record(from bft.ID, msg Msg) (news bool, err error) {
	if len(msg) != SignatureSize {
		return false, fmt.Errorf("%w: %d bytes, not %d", ErrBadShare, len(msg), SignatureSize)
	}
	for _, first := range m.shares {
		if first.From != from {
			continue
		}
		if !bytes.Equal(first.Sig, msg) {
			return false, &bft.Conflict{Why: ErrConflict, First: bft.Quote{Text: "SHARE", Data: first.Sig}, Second: bft.Quote{Text: "SHARE", Data: msg}}
		}
		return false, nil
	}
	m.shares = append(m.shares, Share{From: from, Sig: bytes.Clone(msg)})
	return true, nil
}

// settle combines shares as soon as it may. Every failure exposes at least one faulty
// node, so there are at most f failures. No share is checked twice.
func (m *Machine) settle(s *Step) {
	for m.revealed && !m.known {
		shares := m.usable()
		if shares == nil {
			return
		}
		sig, err := m.signer.Combine(m.name, shares)
		switch {
		case err == nil:
			m.known, m.value = true, Bit(sig)
			s.Emit(m.value)
		case errors.Is(err, ErrBadShares):
			m.blame(s, shares)
		default:
			panic("coin: internal error: " + err.Error())
		}
	}
}

// usable returns the first Threshold shares that are not known to be bad, or nil if
// there are fewer.
func (m *Machine) usable() []Share {
	threshold := m.signer.Threshold()
	if len(m.shares)-m.bad.Len() < threshold {
		return nil
	}
	shares := make([]Share, 0, threshold)
	for _, share := range m.shares {
		if len(shares) < threshold && !m.bad.Has(share.From) {
			shares = append(shares, share)
		}
	}
	return shares
}

// blame checks the shares that did not combine, one by one.
func (m *Machine) blame(s *Step, shares []Share) {
	found := false
	for _, share := range shares {
		if m.good.Has(share.From) {
			continue
		}
		if err := m.signer.VerifyShare(share.From, m.name, share.Sig); err != nil {
			found = true
			m.bad.Add(share.From)
			s.Blame(share.From, err)
			continue
		}
		m.good.Add(share.From)
	}
	if !found {
		panic("coin: internal error: good shares do not combine")
	}
}
