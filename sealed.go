package abad

import (
	"context"
	"fmt"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/seal"
)

// ErrOldRules means that the cluster opens no sealed values before `abad member renew`.
var ErrOldRules = client.ErrOldRules

// Seal encrypts a text to the cluster's key, so that no node can read it before its place in the log is final. Give
// the result to [Node.SubmitID], as often as you like: the log takes it once. Each call returns another value, also for
// the same text. The errors are [ErrEmpty], [ErrTooLarge] and [ErrOldRules].
func (n *Node) Seal(text []byte) (batch.Value, error) {
	roster := n.member.Home.Roster
	switch size, most := seal.Size(len(text)), n.node.Mempool.Limits().MaxValue; {
	case roster.Rules < 1:
		return batch.Value{}, ErrOldRules
	case len(text) == 0:
		return batch.Value{}, ErrEmpty
	case size > most:
		return batch.Value{}, fmt.Errorf("a text of %d bytes has %d once padded and sealed, but the limit is %d: %w", len(text), size, most, ErrTooLarge)
	}
	id := n.NewID()
	return batch.Value{ID: id, Payload: seal.New(roster.Group.PublicKey(), id, text)}, nil
}

// SubmitSealed is [Node.Seal] and [Node.SubmitID]. A Node ends with its era, and a value that is under way then may
// come too late for its key. If that matters, keep the result of Seal, and after [ErrStopped] submit it at the next
// Node. Seal the text again only if that receipt says [api.SealedExpired].
func (n *Node) SubmitSealed(ctx context.Context, text []byte) (Receipt, error) {
	v, err := n.Seal(text)
	if err != nil {
		return Receipt{}, err
	}
	return n.SubmitID(ctx, v.ID, v.Payload)
}

// sealed says what becomes of a value in a block.
func (n *Node) sealed(height uint64, v batch.Value) api.Sealed {
	if !seal.Is(v.Payload) {
		return ""
	}
	s, flaw := seal.Parse(v)
	return n.node.Sealed(height, s.Key, flaw)
}

// Content returns what the sender has to say: the payload, or its text if it was sealed. It is nil if that is not open.
func (v Value) Content() []byte {
	if v.Sealed != "" {
		return v.Text
	}
	return v.Payload
}
