// Package mempool owns every batch that is in no block yet. While a batch waits for its block, it is a pending batch in the
// store. The batcher also keeps the node's own batches in memory, and the intake counts those of peers.
//
//	batcher.go    collects the values of this node's clients, and keeps each batch until a block has it
//	offers.go     stores own batches, and offers them again; pushes.go sends them
//	uplink.go     measures how fast own batches leave, and holds clients back while the links are full
//	receipts.go   tickets, which tell clients where their values are
//	ids.go        makes ids; retries.go finds ids that the log has, and births.go and held.go try early values again
//	intake.go     receives the batches of peers, within each author's limits
//	fetcher.go    pulls batches that a header lists and that did not come
//	budget.go     the members' byte quotas, which treasurer.go keeps up to date; sealedload.go limits sealed values
//	consensus.go  what the driver calls; restore.go takes in the pending batches at a start
//
// [Pool.Run] has goroutines that launch, track and pull batches, and keep the quotas. It may call head and peers, which it asks
// for batches and quotas, but never for blocks. It reaches the driver, and the blocks of package catchup, only through its [Config].
package mempool

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"maps"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/batch"
	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/ledger"
	"abad/store"
)

// Limits of a node.
type Limits struct {
	// MaxValue is the largest payload of a value in bytes; 1 MiB.
	MaxValue int
	// BatchTarget is the size in bytes at which a batch is packed; 1 MiB.
	BatchTarget int
	// Backlog is how many bytes of one author's batches a node holds that are in no block yet; 64
	// MiB. Clients of the author get [ErrBusy] before that.
	Backlog int64
	// MemberBytes is how many bytes each member may add at once, and again each day; a share of
	// the free space.
	MemberBytes int64
}

const defaultBatch = 1 << 20

// WithDefaults fills in the limits that are zero.
func (l Limits) WithDefaults() Limits {
	if l.MaxValue == 0 {
		l.MaxValue = batch.MaxValue
	}
	if l.BatchTarget == 0 {
		l.BatchTarget = defaultBatch
	}
	if l.Backlog == 0 {
		l.Backlog = 64 << 20
	}
	return l
}

// Errors of a submission.
var (
	// ErrEmpty: a value needs at least one byte.
	ErrEmpty = errors.New("the value is empty")
	// ErrTooLarge: the value is larger than [Limits.MaxValue].
	ErrTooLarge = errors.New("the value is too large")
	// ErrBusy: the node holds too many waiting values. Try again in a second.
	ErrBusy = errors.New("too many values are waiting")
	// ErrExpired: the value is older than what the log remembers, so no block will take it. An
	// earlier submission of it may be in the log.
	ErrExpired = errors.New("the value has expired: it can no longer be included in a block")
)

// Config is what a [Pool] needs.
type Config struct {
	Peers  peers.Peers
	Head   *head.Head
	Store  *store.Store
	Reader *logstore.Reader
	Limits Limits // with defaults
	Epochs int    // open at once
	Log    *slog.Logger
	Now    func() time.Time

	// Unseen is the last block whose batches a state transfer has left out.
	Unseen uint64

	Commit    store.Observer         // seconds from the submission of an own value to its block
	FreeSpace func() (uint64, error) // on the disk of the store
	// AskAheadAfter is for tests; 0: the constant askAheadAfter.
	AskAheadAfter time.Duration

	// Tell queues an input for the ledger. Look calls a function with the ledger, on the driver's goroutine.
	Tell func(context.Context, ledger.In) error
	Look func(context.Context, func(*ledger.Machine)) error
	// FetchAhead gets blocks from a height on, without their payload. It passes those with a wanted batch to use, and
	// returns how many it has looked at.
	FetchAhead func(ctx context.Context, from uint64, wanted func(bft.Hash) bool, use func(*ledger.Block)) int
	// Examine hears of each batch that may have proposals, outcomes or sealed values.
	Examine func(data []byte)
}

// Pool has every batch that is in no block.
type Pool struct {
	conf  Config
	peers peers.Peers
	head  *head.Head
	ids   idRules

	batcher   *batcher
	receipts  receipts
	tracker   *batchTracker
	intake    *intake
	fetcher   *fetcher
	budget    *budget
	treasurer *treasurer

	restored []bft.Hash // own batches from before the start, which the batcher does not know
}

// New measures the disk, and serves [peers.AskBatch], [peers.AskBatches] and [peers.AskBudget].
func New(c Config) (p *Pool, err error) {
	self, nodes := c.Peers.Self, c.Peers.Quorum.All()
	p = &Pool{conf: c, peers: c.Peers, head: c.Head, budget: newBudget(self, c.Peers.Quorum), batcher: newBatcher(c.Limits, newSealedLoad(true), self)}
	p.ids, p.receipts = heightIDs{p}, receipts{p.batcher, c.Commit}
	p.intake = newIntake(nodes, c.Limits.Backlog, c.Store, p.batcher.load, c.Tell)
	p.batcher.uplink.trip = func() time.Duration { return quorumTrip(c.Peers) }
	p.intake.stamp.unseen = c.Unseen
	p.intake.budget, p.batcher.budget = p.budget, p.budget
	p.intake.plain.other, p.intake.index = c.Examine, c.Reader.Arrived
	p.fetcher = newFetcher(nodes)
	p.fetcher.self, p.fetcher.puller, p.fetcher.intake, p.fetcher.log = self, newPuller(nodes, c.Peers), p.intake, c.Log
	p.fetcher.height, p.fetcher.links = c.Head.Height, c.Peers
	p.fetcher.overloaded = p.batcher.linksFull
	p.tracker = &batchTracker{conf: c, batcher: p.batcher, receipts: p.receipts, wake: make(chan struct{}, 1)}
	peers.AskBatch.Serve(c.Peers, func(_ context.Context, from bft.ID, d bft.Hash) ([]byte, error) {
		p.batcher.markGiven(d, from)
		return c.Store.Batch(d)
	})
	peers.AskBatches.Serve(c.Peers, p.serveBulk)
	peers.AskBudget.Serve(c.Peers, p.budget.serveGrant)
	p.treasurer, err = newTreasurer(c, p.batcher, p.intake)
	return p, err
}

// Run launches, offers and pulls batches until ctx ends or the store fails.
func (p *Pool) Run(ctx context.Context) error {
	tasks, ctx := errgroup.WithContext(ctx)
	tasks.Go(func() error { return p.launchPacked(ctx) })
	tasks.Go(func() error { p.treasurer.run(ctx); return nil })
	tasks.Go(func() error { p.treasurer.reportStalls(ctx); return nil })
	tasks.Go(func() error { p.offerRestored(ctx); return nil })
	tasks.Go(func() error { p.tracker.run(ctx); return nil })
	for id := range p.peers.Quorum.IDs() {
		tasks.Go(func() error { p.fetcher.runBulk(ctx, id); return nil })
		for range pullsPerProposer {
			tasks.Go(func() error { p.fetcher.run(ctx, id); return nil })
		}
	}
	return tasks.Wait()
}

// Stop fails all values that wait, and refuses new ones.
func (p *Pool) Stop() { p.batcher.stop() }

// Limits returns the limits, defaults filled in.
func (p *Pool) Limits() Limits { return p.conf.Limits }

// Push and PushBegins are for [net.Config].
func (p *Pool) Push(ctx context.Context, from bft.ID, head []byte, size int64, body io.Reader) error {
	return p.intake.push(ctx, from, head, size, body)
}
func (p *Pool) PushBegins(from bft.ID, head []byte) func() { return p.intake.pushBegins(from, head) }

// IsPlain reports whether a batch is known to have no proposals, outcomes or sealed values.
func (p *Pool) IsPlain(digest bft.Hash) bool { return p.intake.plain.has(digest) }

// Unsealed records that so many more sealed values are open, and all up to a block.
func (p *Pool) Unsealed(height uint64, opened int) { p.intake.sealed.unsealed(height, opened) }

// Refund gives back to the quotas what pruning has deleted.
func (p *Pool) Refund(bytes int64) { p.budget.refund(bytes) }

// Backlog describes the batches that are in no block, and the quotas.
type Backlog struct {
	Own       Own
	MaxQueue  int64   // submissions are refused above this many bytes of own values
	Held      []int64 // bytes of each peer's batches
	HeldLimit int64   // at this many bytes the node stops reading from a peer
	Budget    Budget
	Accounts  Accounts
}

// Own describes the values of this node's clients that are in no block.
type Own struct {
	Submissions map[Outcome]uint64 // since the start of the process

	Values int
	Bytes  int64
	Oldest time.Time // when the oldest was submitted; zero: there are none
}

// Backlog takes a snapshot.
func (p *Pool) Backlog() Backlog {
	return Backlog{p.batcher.backlogStats(), p.batcher.limit(), p.intake.held(), p.conf.Limits.Backlog, p.Budget(), p.budget.describe()}
}

// QueuedBytes returns how many bytes of own values are in no block.
func (p *Pool) QueuedBytes() int64 { return p.batcher.queuedBytes() }

// backlogStats describes what waits. The first value of a batch is its oldest.
func (b *batcher) backlogStats() Own {
	b.mu.Lock()
	defer b.mu.Unlock()
	o := Own{Bytes: b.queued, Submissions: maps.Clone(b.submissions)}
	count := func(t *ownBatch) {
		if t == nil {
			return
		}
		o.Values += len(t.submitted)
		if len(t.submitted) > 0 && (o.Oldest.IsZero() || t.submitted[0].Before(o.Oldest)) {
			o.Oldest = t.submitted[0]
		}
	}
	count(b.open)
	for _, t := range b.packing {
		count(t)
	}
	for _, t := range b.full {
		count(t)
	}
	for _, t := range b.packed {
		count(t)
	}
	return o
}
