// Package attest proves that f+1 nodes say the same: "TOPIC is VALUE". The operator of
// each node, or a program beside it, says what it has found out for itself, such as the
// hash of a build or of a computed state. The shares of f+1 nodes make one signature,
// which anybody can check with the cluster's public key.
//
//	guarantee      at least one correct node says so
//	secrecy        f nodes cannot make the signature before a correct node has said so
//
// This is no agreement. If correct nodes differ, two values can have a signature each.
// What may differ is for packages decision and agree.
//
// Nodes send nothing by themselves. A node asks its peers when somebody waits for a
// topic. A request is a list of topics, and the answer has a [Statement] for each, which
// is empty if the peer has said nothing. A second kind of request is held by the peer
// until it has something to say:
//
//	request  CBOR [topic, ...]
//	answer   CBOR [{0: value, 1: share}, ...]
package attest

import (
	"errors"
	"fmt"
	"slices"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/protocol/decision"
)

// Limits of what nodes say, ask and answer.
const (
	// MaxValue is the longest value in bytes. It has room for what people write, or for the
	// hash of something longer.
	MaxValue = 1 << 10
	// MaxTopics is how many topics a request can have. They fit the largest request of
	// package net.
	MaxTopics = 256
	// MaxAnswer is the largest answer in bytes: [MaxTopics] statements, and what CBOR adds.
	MaxAnswer = MaxTopics*(MaxValue+coin.SignatureSize+16) + 16
)

// Errors of a statement.
var (
	ErrValue     = errors.New("a value has 1 to 1024 bytes")
	ErrSaid      = errors.New("this node has attested another value")
	ErrUnknown   = errors.New("no node is known to have attested anything on this topic")
	ErrMalformed = errors.New("attest: malformed message")
)

// Statement is what one node says on a topic, with its share of the signature.
type Statement struct {
	Value []byte `cbor:"0,keyasint,omitempty"`
	Share []byte `cbor:"1,keyasint,omitempty"` // on [coin.AttestedMessage]
}

// Say makes and signs a statement. Topics are named like decisions. The errors are
// [decision.ErrName] and [ErrValue].
func Say(key coin.Signer, topic string, value []byte) (Statement, error) {
	if err := decision.CheckName(topic); err != nil {
		return Statement{}, err
	}
	if len(value) == 0 || len(value) > MaxValue {
		return Statement{}, fmt.Errorf("%w, not %d", ErrValue, len(value))
	}
	return Statement{Value: value, Share: key.Sign(coin.AttestedMessage(topic, value))}, nil
}

// Empty reports whether the node has said nothing.
func (s Statement) Empty() bool { return len(s.Value) == 0 }

func (s Statement) check() error {
	if s.Empty() && len(s.Share) == 0 {
		return nil
	}
	if s.Empty() || len(s.Value) > MaxValue || len(s.Share) != coin.SignatureSize {
		return fmt.Errorf("%w: a value of %d bytes and a share of %d", ErrMalformed, len(s.Value), len(s.Share))
	}
	return nil
}

// Verify checks that f+1 nodes of the cluster with this key have said that topic is
// value. The error is a [coin.ErrBadSignature].
func Verify(key *coin.PublicKey, topic string, value, certificate []byte) error {
	return key.Verify(coin.AttestedMessage(topic, value), certificate)
}

// EncodeRequest asks for the statements on up to [MaxTopics] topics.
func EncodeRequest(topics []string) []byte { return codec.Marshal(topics) }

// DecodeRequest reads a request of a peer.
func DecodeRequest(data []byte) ([]string, error) {
	var topics []string
	if err := codec.Unmarshal(data, &topics); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	if len(topics) > MaxTopics {
		return nil, fmt.Errorf("%w: %d topics", ErrMalformed, len(topics))
	}
	for _, topic := range topics {
		if err := decision.CheckName(topic); err != nil {
			return nil, fmt.Errorf("%w: %w", ErrMalformed, err)
		}
	}
	return topics, nil
}

// EncodeAnswer answers a request with a statement for each of its topics.
func EncodeAnswer(statements []Statement) []byte { return codec.Marshal(statements) }

// DecodeAnswer reads the answer to a request for so many topics. The shares are not
// checked: combining them shows whether they are good.
func DecodeAnswer(data []byte, topics int) ([]Statement, error) {
	var statements []Statement
	if err := codec.Unmarshal(data, &statements); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	if len(statements) != topics {
		return nil, fmt.Errorf("%w: %d statements on %d topics", ErrMalformed, len(statements), topics)
	}
	for _, s := range statements {
		if err := s.check(); err != nil {
			return nil, err
		}
	}
	return statements, nil
}

// Tally has what nodes say on one topic. The zero value is empty.
type Tally struct {
	heard bft.IDSet
	said  []Said
}

// Said is the statement of a node.
type Said struct {
	Node bft.ID
	Statement
}

// Heard reports whether a node's statement is here, or was.
func (t *Tally) Heard(node bft.ID) bool { return t.heard.Has(node) }

// Said returns the statements in the order in which they came.
func (t *Tally) Said() []Said { return slices.Clone(t.said) }

// Add adds the statement of a node, and reports whether it counts: only the first one does.
func (t *Tally) Add(node bft.ID, s Statement) bool {
	if s.Empty() || !t.heard.Add(node) {
		return false
	}
	t.said = append(t.said, Said{node, s})
	return true
}

// Drop removes the statements of nodes whose shares are bad. They are not heard again.
func (t *Tally) Drop(nodes []bft.ID) {
	t.said = slices.DeleteFunc(t.said, func(s Said) bool { return slices.Contains(nodes, s.Node) })
}
