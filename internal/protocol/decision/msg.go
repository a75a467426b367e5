package decision

import (
	"errors"
	"fmt"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/rangetable"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
)

// MaxName is the longest name in bytes.
const MaxName = 128

// Msg is a message of one decision: either of its agreement, or a share of its
// certificate or record.
type Msg struct {
	Name string  `cbor:"0,keyasint"`
	ABA  aba.Msg `cbor:"1,keyasint,omitzero"`
	Cert []byte  `cbor:"2,keyasint,omitempty"`
	// Endorse says that Cert is a share of the record for the log.
	Endorse bool `cbor:"3,keyasint,omitempty"`
}

// Errors for a vote, and reasons for a fault.
var (
	ErrName      = errors.New("a name has 1 to 128 printable characters")
	ErrVoted     = errors.New("this node has voted the other way")
	ErrDecided   = errors.New("the decision has been taken")
	ErrTooMany   = errors.New("too many decisions are open")
	ErrPruned    = errors.New("the decision was taken, and pruned here")
	ErrSilent    = errors.New("this node has lost its store and may have voted before")
	ErrUnknown   = errors.New("no such decision")
	ErrMalformed = errors.New("decision: malformed message")
	ErrConflict  = errors.New("decision: a second, different certificate share")
	ErrBadShare  = errors.New("decision: certificate share does not verify")
)

// assigned has the characters that the protocol knows. Those of package unicode grow with Go's releases, and nodes
// would disagree on which messages and records are valid.
var assigned = rangetable.Assigned("15.0.0")

// CheckName returns [ErrName] unless the name is UTF-8 of 1 to [MaxName] bytes, and printable in Unicode 15.0.
func CheckName(name string) error {
	if name == "" || len(name) > MaxName || !utf8.ValidString(name) {
		return fmt.Errorf("%w, not %d bytes", ErrName, len(name))
	}
	for _, r := range name {
		if !unicode.IsPrint(r) {
			return fmt.Errorf("%w: %q", ErrName, name)
		}
		if !unicode.Is(assigned, r) {
			return fmt.Errorf("%w: %q has %U, which is newer than Unicode 15.0", ErrName, name, r)
		}
	}
	return nil
}

// Check reports an error unless m is well formed.
func (m Msg) Check() error {
	if err := CheckName(m.Name); err != nil {
		return fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	if hasABA := !m.ABA.IsZero(); hasABA == (len(m.Cert) > 0) {
		return fmt.Errorf("%w: neither or both of vote and certificate share", ErrMalformed)
	}
	if len(m.Cert) > 0 || m.Endorse {
		if len(m.Cert) != coin.SignatureSize {
			return fmt.Errorf("%w: a certificate share of %d bytes", ErrMalformed, len(m.Cert))
		}
		return nil
	}
	return m.ABA.Check()
}

// Kind returns the name of the message, for logs, traces and counters.
func (m Msg) Kind() string {
	if m.Endorse {
		return "ENDORSE"
	}
	if len(m.Cert) > 0 {
		return "CERT"
	}
	return m.ABA.Kind.String()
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

// Entry is one call of a decision's machine in the journal: this node's vote, a message
// from a peer, or under rules 0 and 1 this node's share of a coin.
type Entry struct {
	Name string  `cbor:"0,keyasint"`
	Vote aba.Set `cbor:"1,keyasint,omitempty"` // this node's; then there is no message
	From bft.ID  `cbor:"2,keyasint,omitempty"`
	Msg  aba.Msg `cbor:"3,keyasint,omitzero"`
}

// Encode returns the bytes of the entry in the journal.
func (e Entry) Encode() []byte { return codec.Marshal(e) }

// DecodeEntry reads one entry. An error means that the journal is damaged.
func DecodeEntry(q bft.Quorum, data []byte) (Entry, error) {
	var e Entry
	if err := codec.Unmarshal(data, &e); err != nil {
		return e, fmt.Errorf("%w: journal entry: %w", ErrMalformed, err)
	}
	if _, single := e.Vote.Single(); CheckName(e.Name) != nil || !q.Valid(e.From) || (e.Vote != aba.None && !single) {
		return e, fmt.Errorf("%w: journal entry of node %d on %q", ErrMalformed, e.From, e.Name)
	}
	if e.Vote == aba.None {
		return e, e.Msg.Check()
	}
	return e, nil
}
