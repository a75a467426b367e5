package outcome

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
)

// Rules are the first rules of the log that have outcomes in it.
const Rules bft.Rules = 2

const prefix = "abad/outcome/v1"

// MaxPayload is the largest payload that is read as a record. Beside what a proposal has, it lists nodes.
const MaxPayload = agree.MaxPayload + 3*bft.MaxNodes + 64

// ErrMalformed marks what is no outcome, or no record of one.
var ErrMalformed = errors.New("not an outcome")

// Kind separates the names of votes from those of agreements.
type Kind uint8

// The kinds.
const (
	Vote Kind = 1 + iota
	Agreement
)

// Topic is what has at most one outcome.
type Topic struct {
	Kind Kind   `cbor:"0,keyasint"`
	Name string `cbor:"1,keyasint"`
}

// Outcome is how a vote or an agreement has ended.
type Outcome struct {
	Topic Topic `cbor:"0,keyasint"`
	// Value is 0 or 1 for a vote. It is empty if the vote was decided and pruned before rules 2.
	Value []byte      `cbor:"1,keyasint,omitempty"`
	For   []bft.ID    `cbor:"2,keyasint,omitempty"` // see [agree.Agreement]
	At    agree.Place `cbor:"3,keyasint,omitzero"`
}

// OfVote returns the outcome of a vote.
func OfVote(r decision.Result) Outcome {
	o := Outcome{Topic: Topic{Vote, r.Name}}
	switch {
	case r.Pruned:
	case r.Value:
		o.Value = []byte{1}
	default:
		o.Value = []byte{0}
	}
	return o
}

// Result returns the outcome of a vote as a result, which has no certificate.
func (o Outcome) Result() decision.Result {
	return decision.Result{Name: o.Topic.Name, Value: bytes.Equal(o.Value, []byte{1}), Pruned: len(o.Value) == 0}
}

// Prevailing returns the result of a vote from what a node has stored and what it has read in the log, if it has either.
// They can differ only if the stored one is from before rules 2, and too few members had it to put it into the log.
func Prevailing(stored decision.Result, isStored bool, logged Outcome, isLogged bool) (r decision.Result, known bool) {
	if r = logged.Result(); !isLogged || isStored && (stored.Pruned || r.Pruned || stored.Value == r.Value) {
		return stored, isStored
	}
	return r, true
}

// OfAgreement returns the outcome of an agreement that is reached.
func OfAgreement(a agree.Agreement) Outcome {
	return Outcome{Topic: Topic{Agreement, a.Name}, Value: a.Value, For: a.For, At: a.At}
}

// Agreement is the inverse of [OfAgreement].
func (o Outcome) Agreement() agree.Agreement {
	return agree.Agreement{Name: o.Topic.Name, Agreed: true, Value: o.Value, For: o.For, At: o.At}
}

// Equal reports whether two outcomes are the same in all that is signed.
func (o Outcome) Equal(other Outcome) bool {
	return bytes.Equal(codec.Marshal(o), codec.Marshal(other))
}

// Check returns an [ErrMalformed] unless a vote or an agreement can end like this.
func (o Outcome) Check() error {
	if err := decision.CheckName(o.Topic.Name); err != nil {
		return fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	switch {
	case o.Topic.Kind == Vote && o.Equal(OfVote(o.Result())):
	case o.Topic.Kind == Agreement && len(o.Value) > 0 && len(o.Value) <= agree.MaxValue && len(o.For) <= bft.MaxNodes:
	default:
		return fmt.Errorf("%w: kind %d with a value of %d bytes", ErrMalformed, o.Topic.Kind, len(o.Value))
	}
	return nil
}

// Message returns what a node signs to endorse the outcome.
func (o Outcome) Message(cluster bft.Hash, era uint64) []byte {
	digest := bft.Sum(codec.Marshal(o))
	msg := binary.BigEndian.AppendUint64(append([]byte(prefix), cluster[:]...), era)
	return append(msg, digest[:]...)
}

// Record is an outcome that f+1 members of an era endorse.
type Record struct {
	Outcome   Outcome `cbor:"0,keyasint"`
	Era       uint64  `cbor:"1,keyasint"`
	Signature []byte  `cbor:"2,keyasint"` // threshold signature on [Outcome.Message]
}

// Encode returns the payload of the value that carries the record.
func (r Record) Encode() []byte { return append([]byte(prefix), codec.Marshal(r)...) }

// Decode reads a payload. The error is an [ErrMalformed]. The signature is not verified.
func Decode(payload []byte) (Record, error) {
	var r Record
	data, ok := bytes.CutPrefix(payload, []byte(prefix))
	if !ok || len(payload) > MaxPayload {
		return r, ErrMalformed
	}
	if err := codec.UnmarshalCanonical(data, &r); err != nil {
		return r, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	if len(r.Signature) != coin.SignatureSize {
		return r, fmt.Errorf("%w: a signature of %d bytes", ErrMalformed, len(r.Signature))
	}
	return r, r.Outcome.Check()
}

// May is a cheap test that every record and every proposal passes, and few other payloads.
func May(payload []byte) bool { return bytes.HasPrefix(payload, []byte(prefix)) || agree.May(payload) }

// Is reports whether a payload is the record of an outcome.
func Is(payload []byte) bool {
	if !bytes.HasPrefix(payload, []byte(prefix)) {
		return false
	}
	_, err := Decode(payload)
	return err == nil
}

// Findings are what a node knows about a topic. It looks only as far as it has to, because the later ones ask peers or wait.
type Findings struct {
	Logged  func(Topic) (Outcome, bool) // what it has read in the log
	Stored  func(Topic) (Outcome, bool) // what it has stored before rules 2
	Reached func(Outcome) bool          // whether the proposals, or the hand-over of a vote, lead to this outcome
}

// Signs reports whether the node signs the certificate of an outcome, or else endorses its record. It certifies only what
// its log has, and endorses only what it has found itself.
func (f Findings) Signs(o Outcome, certificate bool) bool {
	own, has := f.Logged(o.Topic)
	if !has && !certificate {
		if own, has = f.Stored(o.Topic); !has && f.Reached(o) {
			return true
		} else if !has {
			own, has = f.Logged(o.Topic) // meanwhile it may have read the record
		}
	}
	return has && own.Equal(o)
}
