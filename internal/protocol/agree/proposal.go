package agree

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/protocol/decision"
)

// MaxValue is the longest value in bytes. It is enough for what operators write, or for
// the hash of something longer in the log.
const MaxValue = 1 << 10

const prefix = "abad/proposal/v2"

// MaxPayload is the largest payload that is read as a proposal: the largest prefix,
// name, value and signature, and what CBOR adds to them.
const MaxPayload = len(prefix) + decision.MaxName + MaxValue + signatureSize + 32

const signatureSize = 48 // a point of G1

// Errors of a proposal.
var (
	ErrValue     = errors.New("a proposed value has 1 to 1024 bytes")
	ErrProposal  = errors.New("not a proposal")
	ErrSignature = errors.New("the proposal is not its node's")
)

// Proposal is one node's proposal on a name. The same names are valid as for decisions.
type Proposal struct {
	Name      string `cbor:"0,keyasint"`
	Node      bft.ID `cbor:"1,keyasint"`
	Value     []byte `cbor:"2,keyasint"`
	Signature []byte `cbor:"3,keyasint"`
	Reached   uint64 `cbor:"4,keyasint"` // [Book.Reached] at its node, when it was signed
}

// Domain is the log for which a signature is valid.
type Domain struct {
	Cluster bft.Hash
}

// Propose makes and signs a node's proposal. reached is [Book.Reached] of the node's
// book. The errors are [decision.ErrName] and [ErrValue].
func (d Domain) Propose(key coin.Signer, node bft.ID, reached uint64, name string, value []byte) (Proposal, error) {
	p := Proposal{Name: name, Node: node, Value: value, Reached: reached}
	if err := p.check(); err != nil {
		return p, err
	}
	p.Signature = key.Sign(d.signed(p))
	return p, nil
}

// Verifier checks the shares of all nodes. It is a [coin.Group], or the key of any node.
type Verifier interface {
	VerifyShare(from bft.ID, msg, share []byte) error
}

// Verify checks the signature.
func (d Domain) Verify(key Verifier, p Proposal) error {
	if err := key.VerifyShare(p.Node, d.signed(p), p.Signature); err != nil {
		return fmt.Errorf("%w: %w", ErrSignature, err)
	}
	return nil
}

func (d Domain) signed(p Proposal) []byte {
	msg := append([]byte(prefix), d.Cluster[:]...)
	msg = binary.BigEndian.AppendUint16(msg, uint16(p.Node)) // bft.MaxNodes fits
	msg = binary.BigEndian.AppendUint64(msg, p.Reached)
	name, value := sha256.Sum256([]byte(p.Name)), sha256.Sum256(p.Value)
	return append(append(msg, name[:]...), value[:]...)
}

func (p Proposal) check() error {
	if err := decision.CheckName(p.Name); err != nil {
		return err
	}
	if len(p.Value) == 0 || len(p.Value) > MaxValue {
		return fmt.Errorf("%w, not %d", ErrValue, len(p.Value))
	}
	return nil
}

// Encode returns the payload of the value that carries the proposal.
func (p Proposal) Encode() []byte { return append([]byte(prefix), codec.Marshal(p)...) }

// May is a cheap test that every proposal passes, and few other payloads.
func May(payload []byte) bool { return bytes.HasPrefix(payload, []byte(prefix)) }

// Is reports whether a payload is a proposal.
func Is(payload []byte) bool {
	if !May(payload) {
		return false
	}
	_, err := Decode(payload)
	return err == nil
}

// Decode reads a payload. If it is not a well-formed proposal, like most of any log,
// the error is [ErrProposal]. The signature is not checked.
func Decode(payload []byte) (Proposal, error) {
	var p Proposal
	data, ok := bytes.CutPrefix(payload, []byte(prefix))
	if !ok || len(payload) > MaxPayload {
		return p, ErrProposal
	}
	if err := codec.UnmarshalCanonical(data, &p); err != nil {
		return p, fmt.Errorf("%w: %w", ErrProposal, err)
	}
	if err := p.check(); err != nil {
		return p, fmt.Errorf("%w: %w", ErrProposal, err)
	}
	if p.Node < 0 || p.Node >= bft.MaxNodes {
		return p, fmt.Errorf("%w: node %d", ErrProposal, p.Node)
	}
	return p, nil
}
