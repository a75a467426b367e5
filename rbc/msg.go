package rbc

import (
	"errors"
	"fmt"

	"abad/bft"
	"abad/internal/base/codec"
)

// Kind distinguishes the messages.
type Kind uint8

// The messages. The package comment says what they mean.
const (
	Val Kind = 1 + iota
	Echo
	Ready
	Fetch
	Found
	Nothing // an ECHO of nothing
	Pass    // instead of VAL
)

func (k Kind) String() string {
	if k < Val || k > Pass {
		return fmt.Sprintf("rbc(%d)", uint8(k))
	}
	return [...]string{"VAL", "ECHO", "READY", "FETCH", "FOUND", "NOTHING", "PASS"}[k-Val]
}

// MaxPayload is the largest payload in bytes. A header with the most batches allowed
// fits easily. A correct node may have to keep n payloads per epoch.
const MaxPayload = 64 << 10

// Msg is one message. ECHO, READY and FETCH have a Hash, VAL and FOUND have a Payload.
type Msg struct {
	Kind    Kind     `cbor:"0,keyasint"`
	Hash    bft.Hash `cbor:"1,keyasint,omitzero"`
	Payload []byte   `cbor:"2,keyasint,omitempty"`
}

// ErrMalformed marks a message that no correct node sends.
var ErrMalformed = errors.New("rbc: malformed message")

// IsZero reports whether m has no field at all.
func (m Msg) IsZero() bool { return m.Kind == 0 && m.Hash.IsZero() && len(m.Payload) == 0 }

// Check reports an error unless m has exactly the fields that its kind needs.
func (m Msg) Check() error {
	switch m.Kind {
	case Val, Found:
		if len(m.Payload) == 0 || len(m.Payload) > MaxPayload || !m.Hash.IsZero() {
			return fmt.Errorf("%w: %v with %d bytes", ErrMalformed, m.Kind, len(m.Payload))
		}
	case Echo, Ready, Fetch:
		if len(m.Payload) != 0 || m.Hash.IsZero() {
			return fmt.Errorf("%w: %v without a hash or with a payload", ErrMalformed, m.Kind)
		}
	case Nothing, Pass:
		if len(m.Payload) != 0 || !m.Hash.IsZero() {
			return fmt.Errorf("%w: %v with a hash or a payload", ErrMalformed, m.Kind)
		}
	default:
		return fmt.Errorf("%w: unknown kind %d", ErrMalformed, m.Kind)
	}
	return nil
}

func conflict(first, second Msg) error {
	return &bft.Conflict{Why: ErrConflict, First: first.quote(), Second: second.quote()}
}

func (m Msg) quote() bft.Quote {
	if m.Hash.IsZero() {
		return bft.Quote{Text: m.Kind.String(), Data: m.Payload}
	}
	return bft.Quote{Text: m.Kind.String(), Data: m.Hash[:]}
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
