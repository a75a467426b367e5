package server

import (
	"context"
	"io"
	"net/http"
	"time"

	"abad/internal/node/attester"
	"abad/internal/node/mempool"
	"abad/internal/node/outcomes"
	"abad/internal/node/peers"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/log/topics"
	"abad/internal/node"
	"abad/internal/protocol/agree"
	"abad/internal/protocol/decision"
	"abad/ledger"
	"abad/proof"
	"abad/seal"
)

// Source is what the API needs to serve a log. Nodes have it, and so do followers (package follow).
type Source interface {
	// Height is the last block. First is the block from which all values are here.
	Height() uint64
	First() uint64
	// WaitHeight waits until Height is at least height.
	WaitHeight(ctx context.Context, height uint64) error
	// Fresh waits until the source has every block that any correct node had at the time of the call, and returns
	// Height. It waits as long as ctx allows. The errors are [fresh.ErrUnconfirmed] and [node.ErrStopped].
	Fresh(ctx context.Context) (uint64, error)
	// Block, Values and Certificate return [logstore.ErrNotFound] for what is not here. Values returns
	// the values of a block in order; callers must not change them. Certificate may ask other
	// nodes, and can return [logstore.ErrUncertified].
	Block(height uint64) (*ledger.Block, error)
	Values(height uint64) ([]batch.Value, error)
	Certificate(ctx context.Context, height uint64) (ledger.Certificate, error)
	// These are about beacons, see [logstore.Reader].
	Beacon(ctx context.Context, height uint64) ([]byte, error)
	StoredBeacon(height uint64) (beacon []byte, known bool)
	WaitBeacon(ctx context.Context, height uint64) error
	ResignBeacons(ctx context.Context, from, to uint64) map[uint64][]byte
	// Round returns the number that the beacon of a block signs, and HeightOf the block of a round.
	Round(height uint64) uint64
	HeightOf(round uint64) (height uint64, known bool)

	// These are about sealed values, see [logstore.Reader].
	Sealed(height uint64, key seal.KeyID, flaw error) api.Sealed
	TryUnseal(height uint64, v batch.Value) (logstore.Unsealed, error)
	Opening(name logstore.OpeningName) (logstore.Opening, error)
	WaitOpening(ctx context.Context, name logstore.OpeningName) error

	// Find returns where a value is in the log, see [logstore.Reader.Find]. Prove returns
	// the value at a position with its proof. While no certificate proves the block, the errors are
	// those of Certificate.
	Find(ctx context.Context, id batch.ValueID) (mempool.Receipt, error)
	Prove(ctx context.Context, height, index uint64) (batch.Value, *proof.Proof, error)
	// Endorsement proves a block without other nodes, or returns nil.
	Endorsement(height uint64) (*proof.Endorsement, error)
	// ProveIndex returns the proof of the indexes in a block, or nil if it has none.
	ProveIndex(height uint64) ([]byte, error)
	// WaitCertificate waits until a certificate proves the blocks up to height.
	WaitCertificate(ctx context.Context, height uint64) error
	// Cluster is the id of the cluster.
	Cluster() bft.Hash
	// PublicKey is the public key of the cluster, 96 bytes.
	PublicKey() []byte
	// KeyIn is the key that it had in an era.
	KeyIn(era uint64) []byte
	// Send writes blocks for a follower, see [logstore.Reader.Send].
	Send(w io.Writer, from, values uint64) error

	Topics() *topics.Service

	Status(ctx context.Context) (node.Status, error)
}

// Node is what the API needs from a node. [Of] converts a *node.Node.
type Node interface {
	Source
	// NewID makes an id for a value.
	NewID() batch.ValueID
	// Recall returns how many values are to be enqueued, see [mempool.Pool.Recall].
	Recall(ctx context.Context, own bool, vs ...batch.Value) (unused int, known Ticket, err error)
	// Enqueue submits values, at least one, that came at this time. It copies the payloads. The
	// ticket is for the first ones; its Len says how many. An error is about the first value:
	// [mempool.ErrEmpty], [mempool.ErrTooLarge], [mempool.ErrExpired], [mempool.ErrBusy] or [node.ErrStopped].
	Enqueue(came time.Time, vs ...batch.Value) (Ticket, error)
	Limits() mempool.Limits
	Budget() mempool.Budget

	// These are the node's own votes on one-shot decisions, see [outcomes.Service]. The errors are those of
	// package decision.
	Vote(ctx context.Context, name string, value bool) error
	Decision(ctx context.Context, name string) (decision.Status, error)
	WaitDecision(ctx context.Context, name string) (decision.Status, error)
	Decisions(ctx context.Context, from, limit int) ([]decision.Status, int, error)
	PruneDecision(ctx context.Context, name string) error

	// These are the node's own proposals. The errors are those of package agree and of a submission.
	Propose(ctx context.Context, name string, value []byte) (agree.Agreement, error)
	Agreement(name string) (agree.Agreement, error)
	WaitAgreement(ctx context.Context, name string) (agree.Agreement, error)

	// SignHeight signs the height in a status that was taken after a fresh read.
	SignHeight(s api.Status, nonce string) []byte
	// WaitOutcomes waits until decisions and agreements show all that the log has up to a height.
	WaitOutcomes(ctx context.Context, height uint64) error

	// These are what the node itself says on topics, and what f+1 nodes do. The errors are those of
	// package attest.
	Attest(topic string, value []byte) error
	Attestation(ctx context.Context, topic string) (attester.Attestation, error)
	WaitAttestation(ctx context.Context, topic string) (attester.Attestation, error)

	// These show what the node does.
	Stats() api.Stats
	Epochs(ctx context.Context) (api.Epochs, error)
	Epoch(epoch uint64) (api.EpochView, error)
	Activity() api.Activity
	Links(ctx context.Context) (api.Links, error)

	// Backup writes a copy of the store.
	Backup(w io.Writer) error
}

// Ticket stands for submitted values.
type Ticket interface {
	// Len is the number of values, at least one.
	Len() int
	// StoredAt waits until value i is on this node's disk. The errors are [node.ErrStopped] and
	// those of the context, and those of Wait for a value that seems to be from the future.
	StoredAt(ctx context.Context, i int) error
	// Wait waits until value i is in a block, counted from 0. The errors are [mempool.ErrExpired], [mempool.ErrEarly],
	// [node.ErrStopped] and those of the context.
	Wait(ctx context.Context, i int) (mempool.Receipt, error)
}

// Of converts a node for the API.
func Of(n *node.Node) Node { return nodeAdapter{n, n.Mempool, n.Outcomes, n.Attester, n.Reports} }

// nodeAdapter joins the parts of a node. It adapts the result types with a ticket, because Go needs exactly the same type.
type nodeAdapter struct {
	*node.Node
	*mempool.Pool
	*outcomes.Service
	*attester.Attester
	*peers.Reports
}

func (a nodeAdapter) Enqueue(came time.Time, vs ...batch.Value) (Ticket, error) {
	t, err := a.Pool.Enqueue(came, vs...)
	if err != nil {
		return nil, err // a nil *mempool.Ticket would make a non-nil interface
	}
	return t, nil
}

func (a nodeAdapter) Recall(ctx context.Context, own bool, vs ...batch.Value) (int, Ticket, error) {
	unused, known, err := a.Pool.Recall(ctx, own, vs...)
	if known == nil {
		return unused, nil, err
	}
	return unused, known, err
}

// statusTimeout is how long the node's driver has to answer. It does so between two messages, so a
// node that takes longer has a problem.
const statusTimeout = 5 * time.Second

var errNoStatus = problemf(http.StatusServiceUnavailable, "the node did not respond within %s", statusTimeout).
	withHint("it is overloaded or stuck; check its log")

// inTime gets an answer from the node, within [statusTimeout].
func inTime[T any](ctx context.Context, question func(context.Context) (T, error)) (T, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, statusTimeout, errNoStatus)
	defer cancel()
	return question(ctx)
}

func (s *Server) status(ctx context.Context) (node.Status, error) {
	return inTime(ctx, s.source.Status)
}
