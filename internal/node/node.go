package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	stdnet "net"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/beacons"
	"abad/internal/log/fresh"
	"abad/internal/log/logcopy"
	"abad/internal/log/logstore"
	"abad/internal/node/accusation"
	"abad/internal/node/attester"
	"abad/internal/node/catchup"
	"abad/internal/node/head"
	"abad/internal/node/mempool"
	"abad/internal/node/offline"
	"abad/internal/node/outcomes"
	"abad/internal/node/peers"
	"abad/internal/node/rollback"
	"abad/internal/node/signer"
	"abad/internal/node/transfer"
	"abad/internal/node/wire"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/dkg"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/store"
)

// ErrStopped says that the node is stopping or has failed. A submitted value may still get into the log.
var ErrStopped = head.ErrStopped

// Node is a running member of a cluster. It wires the parts, and clients call those that are exported.
type Node struct {
	*logstore.Reader
	Mempool  *mempool.Pool
	Outcomes *outcomes.Service
	Attester *attester.Attester
	Signer   *signer.Signer
	Beacons  *beacons.Keeper
	Reports  *peers.Reports

	config Config
	quorum bft.Quorum
	keys   logstore.Keys
	rules  ledger.Config
	store  *store.Store

	head       *head.Head
	peers      peers.Peers
	driver     *driver
	rollback   *rollback.Guard
	catchUp    *catchup.Syncer
	transfer   *transfer.Transfer
	replicated *replicated
	copy       *logcopy.Copy
	frontiers  *fresh.Poll[replica.Frontier] // see [Node.Fresh]

	entered       bool                  // see [Node.Entered]
	restored      atomic.Bool           // the driver has all that the store has
	topicsOverdue atomic.Bool           // [topicsPatience] has run out, so the end of the era does not wait again
	helped        pace.Throttle[bft.ID] // a node that keeps asking for its share of the key must not fill the log
}

// New opens the store and restores the ledger from it. It sends nothing and starts no goroutine.
// [Node.Run] does that, and closes the store at the end.
func New(conf Config) (*Node, error) {
	conf.Limits = conf.Limits.WithDefaults()
	if conf.Epochs == 0 {
		conf.Epochs = ledger.DefaultEpochs
	}
	if conf.Log == nil {
		conf.Log = slog.New(slog.DiscardHandler)
	}
	if conf.Accusations == nil {
		conf.Accusations = accusation.Open("")
	}
	quorum, err := conf.validate()
	if err != nil {
		return nil, err
	}
	if conf.hooks.now == nil {
		conf.hooks.now = time.Now
	}
	conf.hooks.decisions = cmp.Or(conf.hooks.decisions, decision.MaxKept)
	conf.Observers = conf.Observers.withDefaults()
	options := conf.storeOptions(conf.hooks.disk)
	options.Log, options.Synced, options.Patience = conf.Log, conf.Observers.Sync, conf.hooks.grace
	s, err := store.Open(conf.Dir, offline.WithConversion(options))
	if err != nil {
		return nil, err
	}
	n := &Node{config: conf, quorum: quorum, store: s}
	n.helped.Period = time.Minute
	if err := n.build(); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return n, nil
}

// build makes the parts and restores the ledger.
func (n *Node) build() error {
	if err := n.wire(); err != nil {
		return err
	}
	err := n.restore()
	if !n.haltFor(err) {
		return err
	}
	if errors.Is(err, store.ErrCorrupt) {
		n.readForStart()
	}
	return nil
}

// restore brings the node to where its store is. Whatever fails, readers get what is known to be in the log.
func (n *Node) restore() error {
	if n.quorum.All() == 1 { // it is the whole cluster
		if err := transfer.Accept(n.store); err != nil {
			return err
		}
	}
	needed := transfer.Needed(n.store)
	if needed != nil && !needsTransfer(needed) {
		return needed
	}
	if errors.Is(needed, transfer.ErrUnconfirmed) {
		n.head.SetUnconfirmed()
		if err := n.recallPast(); errors.Is(err, store.ErrCorrupt) { // a repair would take the backup's word for the rest
			return fmt.Errorf("%w: the backup lacks a block that a start needs (%v)", store.ErrDamaged, err)
		} else if err != nil {
			return err
		}
	} else if err := cmp.Or(n.checkOneLog(), n.recallPast()); err != nil {
		return err
	}
	n.entered = true
	n.head.SetHeight(n.store.Height(), 0)
	n.head.SetCertified(n.store.Certified())
	if needed != nil {
		return needed
	}
	err := cmp.Or(n.catchUp.Open(), n.Outcomes.Open()) // the book may have begun anew with this era
	if err != nil {
		return err
	}
	if err = n.driver.restore(); err == nil {
		n.restored.Store(true)
		err = cmp.Or(n.store.Err(), n.checkRoom())
	}
	if err == nil && !n.driver.replica.Past().New {
		err = n.driver.resume()
	}
	return err
}

// Run takes part in the cluster until ctx ends or something fails. Then it closes the store. A disk
// that hangs cannot keep it from returning.
func (n *Node) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	var serving sync.WaitGroup // also while the node is halted
	serving.Go(func() {
		if err := n.peers.Run(ctx); err != nil {
			cancel(fmt.Errorf("network: %w", err))
		}
	})
	serving.Go(func() { _ = n.store.Run(ctx) }) // see watchDisk
	serving.Go(func() { n.copy.Serve(ctx, n.trustsStore()) })
	serving.Go(func() { n.config.Accusations.Run(ctx, n.config.Log) })
	serving.Go(func() { n.transfer.Run(ctx) })
	serving.Go(func() { n.replicated.run(ctx) })
	serving.Go(func() { n.askForTokenLists(ctx) })
	err := n.run(ctx)
	cancel(nil)
	n.head.Close()
	closed := n.store.Guard(func() error { serving.Wait(); return n.store.Close() })
	switch {
	case closed != nil && errors.Is(err, closed):
		return err
	case closed == nil && (errors.Is(err, store.ErrDamaged) || errors.Is(err, rollback.ErrForgotten)) && !errors.Is(err, ErrReopen):
		return fmt.Errorf("%w: %w", ErrReopen, err) // which mends the store, or finds that it must be replaced
	}
	return errors.Join(err, closed)
}

// run votes, and then sits out a halt.
func (n *Node) run(ctx context.Context) (err error) {
	if n.Halted() == nil {
		err = n.store.Guard(func() error { return n.vote(ctx) })
	} else {
		n.Mempool.Stop()
		close(n.driver.ended)
	}
	n.head.Stop()
	if n.Halted() != nil {
		err = n.sitOut(ctx)
	}
	if cause := context.Cause(ctx); err == nil && !errors.Is(cause, context.Canceled) {
		return cause
	}
	return err
}

// vote runs the parts that take part in the cluster, until ctx ends or one fails.
func (n *Node) vote(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	var parts sync.WaitGroup
	part := func(name string, run func(context.Context) error) {
		parts.Go(func() {
			if err := run(ctx); err != nil && ctx.Err() == nil {
				cancel(fmt.Errorf("%s: %w", name, err))
			}
		})
	}
	quiet := func(run func(context.Context)) func(context.Context) error {
		return func(ctx context.Context) error { run(ctx); return nil }
	}
	part("driver", n.driver.run)
	part("store", n.watchDisk)
	part("memory", n.askPeersForPast)
	part("linearizable reads", quiet(n.askForFrontiers))
	n.copy.Advance(part)
	part("stamps", n.rollback.Run)
	part("certificates", n.Signer.Run)
	part("batcher", n.Mempool.Run)
	part("catch-up", quiet(n.catchUp.Run))
	part("state transfer", n.transfer.Watch)
	part("older headers", func(ctx context.Context) error { return n.catchUp.Backfill(ctx, n.config.Retain.Headers) })
	part("older values", func(ctx context.Context) error { return n.catchUp.FillValues(ctx, n.config.Retain) })
	part("accepted values", func(ctx context.Context) error { return n.Mempool.Resubmit(ctx, n.catchUp.VisitSkipped) })
	part("attester", quiet(n.Attester.Run))
	part("agreements", n.Outcomes.Run)
	<-ctx.Done()
	err := context.Cause(ctx)
	if errors.Is(err, context.Canceled) {
		err = nil
	}
	n.haltFor(err) // first, so that clients hear why
	n.Mempool.Stop()
	parts.Wait()
	return err
}

// Cluster returns the id of the cluster.
func (n *Node) Cluster() bft.Hash { return n.config.Cluster }

// Addr is the address for peers; nil before the node listens.
func (n *Node) Addr() stdnet.Addr { return n.peers.Addr() }

// Listening is closed once peers can reach the node.
func (n *Node) Listening() <-chan struct{} { return n.peers.Listening() }

// Backup writes a consistent copy of the store while the node runs.
func (n *Node) Backup(w io.Writer) error {
	if why := n.Halted(); errors.Is(why, transfer.ErrPruned) { // the store is incomplete, and nobody could restore it
		return why
	}
	return n.store.BackupWith(w, n.copy.Topics.Export)
}

// answer answers a peer's request.
func (n *Node) answer(ctx context.Context, from bft.ID, kind byte, body []byte) ([]byte, error) {
	switch why := n.Halted(); {
	case kind == wire.AskLinks, kind == wire.AskHoldings, kind == wire.AskSnapshot: // they say that it cannot help
	case kind == wire.AskTokenLists: // they are no part of the log
	case errors.Is(why, ErrTwoLogs):
		return nil, why
	case kind == wire.AskTip, kind == wire.AskBatch, kind == wire.AskBatches, kind == wire.AskBeacon, kind == wire.AskBeacons: // batches and beacons prove themselves
	case n.head.Unconfirmed():
		return nil, why
	}
	return n.peers.Answer(ctx, from, kind, body)
}

// serveKey helps a member to its share of the key.
func (n *Node) serveKey(_ context.Context, from bft.ID, _ peers.Nothing) ([]byte, error) {
	msg, ok := dkg.Answer(n.config.CoinKey.Secret(), from)
	if !ok {
		return nil, errors.New("this node has only its own key share and cannot help peers recover theirs")
	}
	if due, _ := n.helped.Allow(from, time.Now()); due {
		n.config.Log.Info("a peer is recovering its key share, or is late for the bootstrap", "peer", int(from))
	}
	return msg.Encode(), nil
}

// Send answers a follower, see [logsync.Log.Send].
func (n *Node) Send(w io.Writer, from, values uint64) error {
	return n.catchUp.Stored().Send(w, from, values)
}
