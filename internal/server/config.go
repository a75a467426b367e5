package server

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"abad/api"
	"abad/batch"
	"abad/internal/access"
	"abad/internal/agree"
	"abad/internal/decision"
	"abad/internal/node"
	"abad/ledger"
	"abad/proof"
)

// Config says what to serve, and where.
type Config struct {
	Node Node
	// Follower is served instead of Node, if that is nil: only the log, and nothing that a member of
	// the cluster does.
	Follower Source
	// Metrics are served at /metrics. [New] adds those of the API. Nil: no metrics.
	Metrics *prometheus.Registry
	// Members says who the members of the cluster are, and Eras leads to its present key. Nil: these paths
	// do not exist.
	Members func(context.Context) (api.Members, error)
	Eras    func() (api.Eras, error)
	// Page has the files for browsers by path; "/" is the page itself. Nil: no page.
	Page map[string]http.Handler
	// Listen is the TCP address; "" means 127.0.0.1:7500. Port 0 means any free port. To learn
	// which one, use [Config.Open] and set Listener.
	Listen   string
	Listener net.Listener // an open socket to use instead of Listen; Run closes it
	// TLS turns on HTTPS; nil: HTTP. Policy says who may do what, and is asked at every request;
	// nil: everybody may do everything. An address that other machines can reach needs both.
	TLS    *tls.Config
	Policy func() access.Policy
	// Origins are the origins of web pages that may use the API, besides the page that it serves
	// itself.
	Origins []string
	// Level can be changed at /v1/log/level; nil: that path does not exist.
	Level *slog.LevelVar
	// Profiles serves net/http/pprof even while no token is needed.
	Profiles bool
	Limits   Limits
	Log      *slog.Logger // nil: discard
}

// Limits bound what one client can use. A client is a token or an address. All clients together get
// twice as much, and when others use a lot, a new client gets less. The zero value has good
// defaults. Requests over a limit get 429.
type Limits struct {
	// Connections is the number of open connections of all clients, idle ones included; 0: 10240,
	// or less if the process can open only few files or has little memory. A further connection
	// replaces an idle one.
	Connections int
	// Waiting is the number of submissions that wait for their blocks; 0: 4096, and at most two
	// fifths of the connections. Each needs about 30 KiB for the buffers of its connection and a
	// goroutine.
	Waiting int
	// Watching is the number of requests that wait for decisions, agreements and attestations; 0: 409, and at
	// most a 25th of the connections.
	Watching int
	// Bodies is how many bytes of request bodies are in memory; 0: 32 MiB, and at most a 32nd of
	// the memory, but always enough for the largest submission. A body counts from its first byte
	// until the node has its value.
	Bodies int64
	// Readers is the number of pages and streams of the log being sent; 0: 256, and at most a 40th
	// of the connections. Each needs up to 64 KiB, or one value if that is larger.
	Readers int
	// Requests is the number of all other requests, which are short; 0: 256, and at most a 40th of
	// the connections. Some of them wait for the node's driver.
	Requests int
}

// Source is what the API needs to serve a log. Nodes have it, and so do followers (package follow).
type Source interface {
	// Height is the last block. First is the first block whose values are here.
	Height() uint64
	First() uint64
	// WaitHeight waits until Height is at least height.
	WaitHeight(ctx context.Context, height uint64) error
	// Block, Values and Certificate return [logstore.ErrNotFound] for what is not here. Values returns
	// the values of a block in order; callers must not change them. Certificate may ask other
	// nodes, and can return [logstore.ErrUncertified].
	Block(height uint64) (*ledger.Block, error)
	Values(height uint64) ([]batch.Value, error)
	Certificate(ctx context.Context, height uint64) (ledger.Certificate, error)
	// FormerBeacon returns the beacon of a block whose certificate has none, or nil if nobody has it. The
	// errors are those of Certificate.
	FormerBeacon(ctx context.Context, height uint64) ([]byte, error)
	// Round returns the number that the beacon of a block signs, and HeightOf the block of a round.
	Round(height uint64) uint64
	HeightOf(round uint64) (height uint64, known bool)

	// Find returns where a value is in the log, [logstore.ErrNotFound] or [logstore.ErrUnsure]. Prove returns
	// the value at a position with its proof. While no certificate proves the block, the errors are
	// those of Certificate.
	Find(ctx context.Context, id batch.ValueID) (node.Receipt, error)
	Prove(ctx context.Context, height, index uint64) (batch.Value, *proof.Proof, error)
	// WaitCertificate waits until a certificate proves the blocks up to height.
	WaitCertificate(ctx context.Context, height uint64) error
	// PublicKey is the public key of the cluster, 96 bytes.
	PublicKey() []byte
	// Send writes blocks for a follower, see [logstore.Reader.Send].
	Send(w io.Writer, from, values uint64) error

	Status(ctx context.Context) (node.Status, error)
}

// Node is what the API needs from a node. [Of] converts a *node.Node.
type Node interface {
	Source
	// NewID makes an id for a value.
	NewID() batch.ValueID
	// Enqueue submits values, at least one, that came at this time. It copies the payloads. The
	// ticket is for the first ones; its Len says how many. An error is about the first value:
	// [node.ErrEmpty], [node.ErrTooLarge], [node.ErrBusy] or [node.ErrStopped].
	Enqueue(came time.Time, vs ...batch.Value) (Ticket, error)
	Limits() node.Limits

	// These are the node's own votes on one-shot decisions, see [node.Node]. The errors are those of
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

	// These are what the node itself says on topics, and what f+1 nodes do. The errors are those of
	// package attest.
	Attest(topic string, value []byte) error
	Attestation(ctx context.Context, topic string) (node.Attestation, error)
	WaitAttestation(ctx context.Context, topic string) (node.Attestation, error)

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
	// Stored waits until the values are on this node's disk. The errors are [node.ErrStopped] and
	// those of the context.
	Stored(ctx context.Context) error
	// Wait waits until value i is in a block, counted from 0. The errors are [node.ErrExpired],
	// [node.ErrStopped] and those of the context.
	Wait(ctx context.Context, i int) (node.Receipt, error)
}

func (c Config) withDefaults() Config {
	setDefault(&c.Listen, "127.0.0.1:7500")
	c.Limits = c.Limits.withDefaults()
	if c.Policy == nil {
		c.Policy = func() access.Policy { return access.Policy{} }
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	return c
}

// withDefaults fills in the defaults. All limits on requests together are lower than the limit on
// connections. So some connection is always idle and can make room for another client.
func (l Limits) withDefaults() Limits {
	if l.Connections == 0 {
		l.Connections = connectionLimit()
	}
	setDefault(&l.Waiting, max(1, min(4096, l.Connections*2/5)))
	setDefault(&l.Watching, max(1, min(409, l.Connections/25)))
	setDefault(&l.Readers, max(1, min(256, l.Connections/40)))
	setDefault(&l.Requests, max(1, min(256, l.Connections/40)))
	setDefault(&l.Bodies, int64(min(32<<20, usableMemory()/32)))
	return l
}

func setDefault[T comparable](field *T, value T) {
	var zero T
	if *field == zero {
		*field = value
	}
}

func (c Config) validate() error {
	if c.Node == nil && c.Follower == nil {
		return fmt.Errorf("api config: Node: is missing")
	}
	if c.Limits.Connections < 0 || c.Limits.Waiting < 0 || c.Limits.Watching < 0 || c.Limits.Bodies < 0 || c.Limits.Readers < 0 || c.Limits.Requests < 0 {
		return fmt.Errorf("api config: Limits: a limit is negative: %+v", c.Limits)
	}
	if c.Listener != nil {
		return c.checkExposed(c.Listener.Addr().String())
	}
	return c.checkExposed(c.Listen)
}

// checkExposed refuses an address that other machines can reach, unless there are TLS and tokens.
func (c Config) checkExposed(address string) error {
	if c.TLS == nil {
		return checkLoopback(address)
	}
	if policy := c.Policy(); checkLoopback(address) != nil && (!policy.Enforced || len(policy.Grants) == 0) {
		return fmt.Errorf("api address %q %w", address, ErrNoToken)
	}
	return nil
}

// Open opens the socket for Listener. Use it to learn the address or an error early. It refuses
// what [New] would refuse.
func (c Config) Open() (net.Listener, error) {
	c = c.withDefaults()
	if err := c.checkExposed(c.Listen); err != nil {
		return nil, err
	}
	if c.TLS != nil {
		return listen(c.Listen)
	}
	return Listen(c.Listen)
}
