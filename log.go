package abad

import (
	"context"
	"errors"
	"iter"
	"time"

	"abad/internal/node/mempool"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/log/fresh"
	"abad/internal/log/logstore"
	"abad/internal/node"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/seal"
)

// Errors from submitting and reading. All but [ErrBusy], [ErrEarly] and [ErrStopped] are permanent.
var (
	// ErrEmpty means that the value is empty.
	ErrEmpty = mempool.ErrEmpty
	// ErrTooLarge means that the value exceeds the limit in config.toml, which is 1 MiB
	// by default.
	ErrTooLarge = mempool.ErrTooLarge
	// ErrBusy means that too many values are waiting at this node, or that it has exhausted its quota. Try again in a
	// second.
	ErrBusy = mempool.ErrBusy
	// ErrExpired means that the id is too old for the log to detect a duplicate. The value is in the log only if an
	// earlier submission succeeded.
	ErrExpired = mempool.ErrExpired
	// ErrEarly means that the height or time in the id is ahead of the log. This node has dropped the value. Submit it
	// again under the same id once the log has caught up.
	ErrEarly = mempool.ErrEarly
	// ErrStopped means that the node is stopping. The value may still get into the log.
	ErrStopped = node.ErrStopped
	// ErrPruned means that the node has deleted the values of this block, because it
	// keeps only the newest.
	ErrPruned = logstore.ErrPruned
)

// Receipt is the position of a value in the log. It is the same at all correct nodes.
type Receipt struct {
	Block uint64 // height of the block, from 1
	Index uint64 // among the values of the block, from 0
	// Sealed says whether the nodes will decrypt a sealed value. It is empty for a plain value.
	Sealed api.Sealed
}

// Value is a value in the log.
type Value struct {
	ID      batch.ValueID
	Payload []byte // as submitted (see [Value.Content]); shared, so do not modify it
	Index   uint64 // among the values of the block, from 0

	Sealed api.Sealed // the state of a sealed value; empty for a plain one
	Text   []byte     // the plaintext of a sealed value, once it is decrypted
}

// Block is a block of the log.
type Block struct {
	Height uint64
	Hash   bft.Hash // the same at all correct nodes
	Time   time.Time
	Values []Value // can be empty
}

// Submit appends a value to the log under a new id, and returns once it is committed. Once the node has accepted a
// value, it keeps trying to commit it, even after a restart. So if ctx ends first, the value may still enter the log.
// To retry without creating a duplicate, use [Node.SubmitID].
//
// A payload from [Node.Seal] is submitted under the id that it contains.
func (n *Node) Submit(ctx context.Context, payload []byte) (Receipt, error) {
	id, sealed := seal.ID(payload)
	if !sealed {
		id = n.NewID()
	}
	return n.SubmitID(ctx, id, payload)
}

// SubmitID is like [Node.Submit], but takes an id from [Node.NewID], which makes it safe to retry. The value enters the
// log only once, even if it is submitted several times or at several nodes. A different payload under the same id
// counts as a different value, so nobody can block yours by using its id first.
func (n *Node) SubmitID(ctx context.Context, id batch.ValueID, payload []byte) (Receipt, error) {
	v := batch.Value{ID: id, Payload: payload}
	r, err := n.node.Mempool.SubmitOnce(ctx, v)
	if err != nil {
		return Receipt{}, err
	}
	return Receipt{Block: r.Block, Index: r.Index, Sealed: n.sealed(r.Block, v)}, nil
}

// NewID returns a new id for a value. The id contains the log's height or the time, so that the log can refuse a value
// that is too old to be checked for duplicates. Submit the value soon.
func (n *Node) NewID() batch.ValueID { return n.node.Mempool.NewID() }

// Height returns the height of the last block, or 0 if there is none.
func (n *Node) Height() uint64 { return n.node.Height() }

// ErrNotFresh is the error of [Node.Fresh] if the node cannot confirm that its log is up to date.
var ErrNotFresh = fresh.ErrUnconfirmed

// Fresh waits until this node has every block that any correct node had at the time of the call, and returns its
// height. Reading the blocks up to that height is a linearizable read. Fresh takes one round trip to n-f nodes, and
// adds no block to the log.
//
// The error is [ErrStopped] or [ErrNotFresh]. If ctx has ended, the error also wraps its cause.
func (n *Node) Fresh(ctx context.Context) (height uint64, err error) { return n.node.Fresh(ctx) }

// Blocks iterates over the log, starting at the block with height from. At the end of the log it waits for new blocks.
// It yields a block once its sealed values are decrypted. Unless the loop breaks, it ends with an error: that of ctx,
// [ErrStopped] or [ErrPruned].
func (n *Node) Blocks(ctx context.Context, from uint64) iter.Seq2[Block, error] {
	return func(yield func(Block, error) bool) {
		for height := max(from, 1); ; height++ {
			b, err := n.block(ctx, height)
			if !yield(b, err) || err != nil {
				return
			}
		}
	}
}

func (n *Node) block(ctx context.Context, height uint64) (Block, error) {
	if err := n.node.WaitHeight(ctx, height); err != nil {
		return Block{}, err
	}
	block, err := n.node.Block(height)
	if err != nil {
		return Block{}, err
	}
	values, err := n.node.Values(height)
	if err != nil {
		return Block{}, err
	}
	unsealed, err := n.node.Unseal(ctx, height, values)
	if err != nil {
		return Block{}, err
	}
	h := block.Header
	b := Block{Height: height, Hash: h.Hash(), Time: time.UnixMilli(int64(h.Time))}
	for i, v := range values {
		if agree.Is(v.Payload) || outcome.Is(v.Payload) { // a record of the nodes
			continue
		}
		value := Value{ID: v.ID, Payload: v.Payload, Index: uint64(i)}
		if unsealed != nil {
			value.Sealed, value.Text = unsealed[i].State, unsealed[i].Text
		}
		b.Values = append(b.Values, value)
	}
	return b, nil
}

// Decide casts this node's vote in the binary agreement with the given name, and waits for the cluster's decision,
// which is the same at all correct nodes. A decision needs the votes of n-f nodes. If all correct nodes vote alike,
// that is the decision. Otherwise a minority can win: this is not a ballot.
//
// A node has one vote per name. Repeating it is not an error, but a different vote is.
func (n *Node) Decide(ctx context.Context, name string, vote bool) (bool, error) {
	if err := n.node.Outcomes.Vote(ctx, name, vote); err != nil && !errors.Is(err, decision.ErrDecided) {
		return false, err
	}
	d, err := n.node.Outcomes.WaitDecision(ctx, name)
	return d.Value, err
}

// Attest signs, as this node, the statement that topic has this value. It waits until f+1 nodes, and so at least one
// correct node, have signed the same statement. It returns their value, which may differ from this node's, and their
// threshold signature. [abad/proof.CheckAttestation] verifies that signature.
//
// The topic is only a name for the statement, and is unrelated to the topics of [Node.Append]. A node attests one value
// per topic. Repeating it is not an error, but a different value is.
func (n *Node) Attest(ctx context.Context, topic string, value []byte) (attested, certificate []byte, err error) {
	if err := n.node.Attester.Attest(topic, value); err != nil {
		return nil, nil, err
	}
	a, err := n.node.Attester.WaitAttestation(ctx, topic)
	return a.Value, a.Certificate, err
}

// Agree proposes a value for this node, and returns the value that the cluster agrees
// on. It needs the proposals of n-f nodes, and chooses the most frequent value. A node
// has one proposal per name. Repeating it is not an error, but a different value is.
func (n *Node) Agree(ctx context.Context, name string, value []byte) ([]byte, error) {
	if _, err := n.node.Outcomes.Propose(ctx, name, value); err != nil && !errors.Is(err, agree.ErrAgreed) {
		return nil, err
	}
	a, err := n.node.Outcomes.WaitAgreement(ctx, name)
	return a.Value, err
}
