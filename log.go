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
	"abad/internal/agree"
	"abad/internal/decision"
	"abad/internal/fresh"
	"abad/internal/logstore"
	"abad/internal/node"
	"abad/internal/outcome"
	"abad/seal"
)

// Errors of a submission. Except for [ErrBusy], [ErrEarly] and [ErrStopped], they are permanent.
var (
	// ErrEmpty means that the value is empty.
	ErrEmpty = mempool.ErrEmpty
	// ErrTooLarge means that the value exceeds the limit in config.toml, which is 1 MiB
	// by default.
	ErrTooLarge = mempool.ErrTooLarge
	// ErrBusy means that too many values are waiting at this node, or that it has used
	// up its budget of bytes. Try again in a second.
	ErrBusy = mempool.ErrBusy
	// ErrExpired means that the id is too old for the log to recognize a repetition.
	// The value is in the log only if an earlier submission succeeded.
	ErrExpired = mempool.ErrExpired
	// ErrEarly means that the time or the height in the id is ahead of the log. This node has dropped the
	// value. It can be submitted again under its id when the log is there.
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
	// Sealed says whether the nodes open a sealed value. It is empty for others.
	Sealed api.Sealed
}

// Value is a value in the log.
type Value struct {
	ID      batch.ValueID
	Payload []byte // as it was submitted, see [Value.Content]. It is shared; do not change it
	Index   uint64 // among the values of the block, from 0

	Sealed api.Sealed // what has become of a sealed value; empty for others
	Text   []byte     // what was in it, if it is open
}

// Block is a block of the log.
type Block struct {
	Height uint64
	Hash   bft.Hash // the same at all correct nodes
	Time   time.Time
	Values []Value // can be empty
}

// Submit puts a value into the log and returns once it is there. If ctx ends earlier,
// the value may still get into the log. If that matters, use [Node.SubmitID]. Once a
// node has accepted a value, it continues with it even after a restart. A sealed payload
// goes under the id that it names.
func (n *Node) Submit(ctx context.Context, payload []byte) (Receipt, error) {
	id, sealed := seal.ID(payload)
	if !sealed {
		id = n.NewID()
	}
	return n.SubmitID(ctx, id, payload)
}

// SubmitID is like Submit for a value with an id. The value is in the log only once,
// even if it is submitted several times or at several nodes. The id counts as the caller's own: another payload
// under it is another value, so nobody can use it up.
func (n *Node) SubmitID(ctx context.Context, id batch.ValueID, payload []byte) (Receipt, error) {
	v := batch.Value{ID: id, Payload: payload}
	r, err := n.node.Mempool.SubmitOnce(ctx, v)
	if err != nil {
		return Receipt{}, err
	}
	return Receipt{Block: r.Block, Index: r.Index, Sealed: n.sealed(r.Block, v)}, nil
}

// NewID returns an id for a value. It contains the log's height or the time, so that the log can refuse a
// value that is too old to recognize a repetition.
func (n *Node) NewID() batch.ValueID { return n.node.Mempool.NewID() }

// Height returns the height of the last block, or 0 if there is none.
func (n *Node) Height() uint64 { return n.node.Height() }

// ErrNotFresh is the error of [Node.Fresh] if the node cannot confirm that its log is up to date.
var ErrNotFresh = fresh.ErrUnconfirmed

// Fresh waits until this node has every block that any correct node had at the time of the call, and returns
// its height. To read the blocks up to there is a linearizable read. It takes a round trip to n-f nodes, and makes no block.
// The error is [ErrStopped] or [ErrNotFresh]; if ctx has ended, it is its cause too.
func (n *Node) Fresh(ctx context.Context) (height uint64, err error) { return n.node.Fresh(ctx) }

// Blocks iterates over the blocks from a height on, and waits for new ones, and for
// their sealed values to open. It ends with an error: that of ctx, [ErrStopped] or [ErrPruned].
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

// Decide votes yes or no for this node, and returns the decision of the cluster. It is
// the same at all correct nodes. It needs the votes of n-f nodes. If all correct nodes
// vote alike, that is the decision. Otherwise a minority can win: this is not a ballot.
// A node has one vote per name. Repeating it is not an error, but a different vote is.
func (n *Node) Decide(ctx context.Context, name string, vote bool) (bool, error) {
	if err := n.node.Outcomes.Vote(ctx, name, vote); err != nil && !errors.Is(err, decision.ErrDecided) {
		return false, err
	}
	d, err := n.node.Outcomes.WaitDecision(ctx, name)
	return d.Value, err
}

// Attest says for this node that topic is value. It waits until f+1 nodes have said the
// same, and returns their value and signature. One of them is correct. The value is
// another one if they do not say what this node says. A node says one value on a topic.
// Repeating it is not an error, but another value is. Package proof checks the signature.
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
