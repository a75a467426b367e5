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
	"abad/coin"
	"abad/internal/codec"
	"abad/internal/decision"
	"abad/internal/dkg"
	"abad/internal/fresh"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/outcome"
	"abad/internal/pace"
	"abad/internal/repair"
	"abad/internal/replica"
	"abad/internal/unseal"
	"abad/internal/wire"
	"abad/ledger"
	"abad/net"
	"abad/store"
)

// Node is a running member of a cluster.
type Node struct {
	*logstore.Reader
	config    Config
	quorum    bft.Quorum
	store     *store.Store
	transport *net.Transport
	keys      logstore.Keys
	rules     ledger.Config
	head      *head
	peers     peers
	driver    *driver
	batcher   *batcher
	budget    *budget
	treasurer *treasurer
	agreer    *agreer
	attester  *attester
	witnesses *witnesses
	unsealer  *unseal.Unsealer
	repairer  *repair.Repairer
	frontiers *fresh.Poll[replica.Frontier] // see [Node.Fresh]
	entered   bool                          // see [Node.Entered]
	restored  atomic.Bool                   // the driver has all that the store has
	halted    atomic.Pointer[error]         // see [Node.Halted]
	links     linkViews
	wants     atomic.Pointer[[]byte] // see [Node.Want]
	handing   atomic.Bool            // see [Node.handOver]
	verdicts  verdictCache
	started   time.Time
	helped    pace.Throttle[bft.ID] // a node that keeps asking for its share of the key must not fill the log
}

// New opens the store and restores the ledger from it. It sends nothing and starts no goroutine.
// [Node.Run] does that, and closes the store at the end.
func New(conf Config) (*Node, error) {
	conf.Limits = conf.Limits.withDefaults()
	if conf.Epochs == 0 {
		conf.Epochs = ledger.DefaultEpochs
	}
	if conf.Log == nil {
		conf.Log = slog.New(slog.DiscardHandler)
	}
	quorum, err := conf.validate()
	if err != nil {
		return nil, err
	}
	if conf.hooks.now == nil {
		conf.hooks.now = time.Now
	}
	conf.Observers = conf.Observers.withDefaults()
	options := conf.storeOptions(conf.hooks.disk)
	options.Log, options.Synced, options.Patience = conf.Log, conf.Observers.Sync, conf.hooks.grace
	options.Salvage = true
	s, err := store.Open(conf.Dir, withConversion(options))
	if err != nil {
		return nil, err
	}
	n := &Node{config: conf, quorum: quorum, store: s, started: time.Now(), links: linkViews{turn: make(chan struct{}, 1)}}
	n.helped.Period = time.Minute
	n.handing.Store(conf.Rules >= outcome.Rules && len(conf.Ended) > 0)
	if err := n.build(); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return n, nil
}

// build makes the parts and restores the ledger.
func (n *Node) build() (err error) {
	c := n.config
	n.keys = logstore.Keys{Present: c.CoinKey.Group().PublicKey(), Former: c.Former, Ended: c.Ended, Rules: c.Rules}
	n.rules = ledger.Config{
		Quorum: n.quorum, Self: c.Self, Cluster: c.Cluster, Ended: c.Ended, Quorums: n.keys.Quorums(), Roster: c.Roster,
		Rules: c.Rules, FormerRules: n.keys.FormerRules(),
		Epochs: c.Epochs, Limits: c.hooks.limits, Signer: coin.Signer(c.CoinKey),
	}
	var socket stdnet.PacketConn
	if c.hooks.socket != nil {
		socket = c.hooks.socket()
	}
	answer := n.answer
	if c.hooks.answer != nil {
		answer = func(ctx context.Context, from bft.ID, kind byte, body []byte) ([]byte, error) {
			return c.hooks.answer(ctx, kind, func() ([]byte, error) { return n.answer(ctx, from, kind, body) })
		}
	}
	n.transport, err = net.New(net.Config{
		Self: c.Self, Key: c.NodeKey, Peers: c.Peers, Cluster: c.Cluster, Ended: c.Ended, Rules: c.Rules,
		Roster: c.Introduction,
		Window: uint64(c.Epochs), Listen: c.Listen, Conn: socket, Wrap: c.Wrap, NoDuplicates: c.NoDuplicates, Log: c.Log, Timing: c.hooks.timing,
		OnPush: func(ctx context.Context, from bft.ID, head []byte, size int64, body io.Reader) error {
			if why := n.Halted(); why != nil {
				return why
			}
			return n.driver.intake.push(ctx, from, head, size, body)
		},
		OnPushBegins: func(from bft.ID, head []byte) func() { return n.driver.intake.pushBegins(from, head) },
		OnTrailer:    func(from bft.ID, msg []byte) bool { return n.witnesses.keeper.trailer(from, msg) },
		OnRequest:    answer,
		RefusalCode:  refusalCode,
		RequestCost:  requestCost,
	})
	if err != nil {
		return err
	}
	n.head, n.peers, n.batcher = &head{wants: make(chan struct{}, 1)}, peers{self: c.Self, quorum: n.quorum, transport: n.transport}, newBatcher(c.Limits, newSealedLoad(c.Rules >= 1), c.Self)
	n.budget, n.frontiers = newBudget(c.Self, n.quorum), fresh.NewPoll[replica.Frontier](n.quorum.All())
	n.Reader = logstore.NewReader(logstore.ReaderConfig{
		Store: n.store, Dir: c.Dir, Log: c.Log, Keys: n.keys, Links: c.Links,
		Height: n.head.height.Load, Certified: n.head.certified.Load, Wait: n.head.waitFor,
		Want: n.head.want, Certify: n.gatherCertificate, FormerBeacon: n.formerBeacon,
	})
	if n.witnesses, err = n.newWitnesses(); err != nil {
		return err
	}
	if n.driver, err = n.newDriver(); err != nil {
		return err
	}
	if n.treasurer, err = n.newTreasurer(); err != nil {
		return err
	}
	if n.attester, err = n.newAttester(); err != nil {
		return err
	}
	if n.unsealer, err = unseal.New(n.unsealing()); err != nil {
		return err
	}
	if n.repairer, err = n.newRepairer(); err != nil {
		return err
	}
	if err = n.restore(); n.haltFor(err) {
		if errors.Is(err, store.ErrCorrupt) {
			n.readForStart()
		}
		return nil
	}
	return err
}

// restore brings the node to where its store is. Whatever fails, readers get what is known to be in the log.
func (n *Node) restore() error {
	n.agreer = &agreer{store: n.store, lost: ErrStopped}
	if err := cmp.Or(n.checkOneLog(), n.recallPast()); err != nil {
		return err
	}
	n.entered = true
	n.head.height.Store(n.store.Height())
	n.head.certified.Store(n.store.Certified())
	agreer, err := n.newAgreer() // the book may have begun anew with this era
	if err != nil {
		return err
	}
	n.agreer = agreer
	if err = n.driver.restore(); err == nil {
		n.restored.Store(true)
		err = n.checkRoom()
	}
	if err == nil && !n.driver.replica.Past().New {
		err = n.driver.resume()
	}
	return err
}

// newDriver makes the driver and its parts. No part holds the driver: each gets what it needs.
func (n *Node) newDriver() (*driver, error) {
	c, nodes := n.config, n.quorum.All()
	d := &driver{
		self: c.Self, quorum: n.quorum, store: n.store, head: n.head, transport: n.transport, log: c.Log, now: c.hooks.now,
		witnesses: n.witnesses, batcher: n.batcher, receipts: receipts{n.batcher, c.Observers.Commit},
		inputs: make(chan ledger.In, inputQueue), decisionInputs: make(chan decision.In, inputQueue), calls: make(chan func()),
		records: &recordQueue{wake: make(chan struct{}, 1)},
		started: make(chan struct{}), ended: make(chan struct{}), stopped: make(chan struct{}),
		faults: newFaults(nodes, c.Log), observers: c.Observers, history: history{counts: Counts{Slots: make([]SlotCounts, nodes)}},
		trips: make([]replica.Trip, nodes), redundant: make([]pace.Bucket, nodes), scratch: make([]byte, 0, scratchSize),
	}
	n.head.ended = make(chan struct{})
	d.decider = &decider{
		peers: n.peers, store: n.store, keys: n.keys, faults: d.faults, changed: &n.head.changed, fail: func(err error) { d.failed = err }, log: c.Log,
		cluster: c.Cluster, keep: cmp.Or(c.hooks.decisions, decision.MaxKept), journals: map[string]uint64{}, next: firstTopic, awaited: map[string]int{},
	}
	d.replica = replica.New(replica.Config{Pack: d.pack, Config: n.rules, Archive: d.decider.storedResult, KeepDecisions: d.decider.keep})
	d.decider.replica = d.replica
	d.certifier = &certifier{
		key: c.CoinKey, keys: n.keys, tell: d.tell, tellDecisions: d.tellDecisions, cluster: c.Cluster, wake: make(chan struct{}, 1),
	}

	d.intake = newIntake(nodes, c.Limits.Backlog, n.store, n.batcher.load, d.tell)
	d.intake.budget, n.batcher.budget = n.budget, n.budget
	d.intake.plain.other, d.intake.index = d.records.examine, n.Arrived
	d.fetcher = newFetcher(nodes)
	d.fetcher.self, d.fetcher.puller, d.fetcher.intake, d.fetcher.log = c.Self, newPuller(nodes, n.transport), d.intake, c.Log
	d.fetcher.height, d.fetcher.links = n.head.height.Load, n.transport
	d.catchUp = n.newCatchUp(d)
	d.tracker = &batchTracker{
		peers: n.peers, store: n.store, batcher: n.batcher, receipts: d.receipts, catchUp: d.catchUp,
		wake: make(chan struct{}, 1), behindFor: cmp.Or(c.hooks.askAheadAfter, askAheadAfter),
	}

	p, err := n.newPruner(d)
	d.certificates = &certificateWriter{store: n.store, transport: n.transport, head: n.head, reader: n.Reader, pruner: p, prunes: !c.Retain.All(), wake: make(chan struct{}, 1)}
	return d, err
}

// Run takes part in the cluster until ctx ends or something fails. Then it closes the store. A disk
// that hangs cannot keep it from returning.
func (n *Node) Run(ctx context.Context) error {
	ctx, cancel := context.WithCancelCause(ctx)
	var serving sync.WaitGroup // also while the node is halted
	serving.Go(func() {
		if err := n.transport.Run(ctx); err != nil {
			cancel(fmt.Errorf("network: %w", err))
		}
	})
	serving.Go(func() { _ = n.store.Run(ctx) }) // see watchDisk
	serving.Go(func() { n.repairer.Run(ctx) })
	serving.Go(func() { n.Index(ctx) })
	err := n.run(ctx)
	cancel(nil)
	close(n.head.ended)
	closed := n.store.Guard(func() error { serving.Wait(); return n.store.Close() })
	switch {
	case closed != nil && errors.Is(err, closed):
		return err
	case closed == nil && (errors.Is(err, store.ErrDamaged) || errors.Is(err, ErrForgotten)) && !errors.Is(err, ErrReopen):
		return fmt.Errorf("%w: %w", ErrReopen, err) // which salvages the store, or refuses it
	}
	return errors.Join(err, closed)
}

// run votes, and then sits out a halt.
func (n *Node) run(ctx context.Context) (err error) {
	if n.Halted() == nil {
		err = n.store.Guard(func() error { return n.vote(ctx) })
	} else {
		n.batcher.stop()
		close(n.driver.ended)
	}
	close(n.driver.stopped)
	n.head.changed.Signal() // for fresh reads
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
	// A part that reads the log waits for repairs, and the others go on.
	patient := func(run func(context.Context) error) func(context.Context) error {
		return func(ctx context.Context) error { return n.repairer.Retry(ctx, run) }
	}
	part("driver", n.driver.run)
	part("store", n.watchDisk)
	part("batcher", n.driver.launchPacked)
	part("certificates", n.driver.certificates.run)
	part("certifier", quiet(n.driver.certifier.run))
	part("memory", n.askPeersForPast)
	part("witnesses", quiet(n.consultWitnesses))
	part("stamps", n.witnesses.keeper.run)
	part("decider", quiet(n.askForResults))
	part("records", quiet(n.submitRecords))
	part("nominations", quiet(n.recordAgreements))
	part("handover", patient(n.handOver))
	part("agreements", patient(n.readAgreements))
	part("unsealer", patient(n.unsealer.Run))
	part("attester", quiet(n.attester.run))
	part("catch-up", quiet(n.driver.catchUp.run))
	part("budget", quiet(n.treasurer.run))
	part("linearizable reads", quiet(n.askForFrontiers))
	part("tracker", quiet(n.driver.tracker.run))
	for id := range n.quorum.IDs() {
		for range pullsPerProposer {
			part("fetcher", quiet(func(ctx context.Context) { n.driver.fetcher.run(ctx, id) }))
		}
	}
	<-ctx.Done()
	err := context.Cause(ctx)
	if errors.Is(err, context.Canceled) {
		err = nil
	}
	n.haltFor(err) // first, so that clients hear why
	n.batcher.stop()
	parts.Wait()
	return err
}

// Limits returns the limits, defaults filled in.
func (n *Node) Limits() Limits { return n.config.Limits }

// Cluster returns the id of the cluster.
func (n *Node) Cluster() bft.Hash { return n.config.Cluster }

// Addr is the address for peers; nil before the node listens.
func (n *Node) Addr() stdnet.Addr { return n.transport.Addr() }

// Listening is closed once peers can reach the node.
func (n *Node) Listening() <-chan struct{} { return n.transport.Listening() }

// Backup writes a consistent copy of the store while the node runs.
func (n *Node) Backup(w io.Writer) error { return n.store.Backup(w) }

// answer answers a peer's request.
func (n *Node) answer(ctx context.Context, from bft.ID, kind byte, body []byte) ([]byte, error) {
	if why := n.Halted(); errors.Is(why, ErrTwoLogs) && kind != wire.AskLinks {
		return nil, why
	}
	switch kind {
	case wire.AskNames:
		return n.serveNames(from, body)
	case wire.AskHoldings:
		return n.serveHoldings(ctx)
	case wire.AskLinks:
		return codec.Marshal(report{n.ownLinks(), n.wanted()}), nil
	case wire.AskBudget:
		return serveGrant(n.budget, from), nil
	case wire.AskBatch:
		var d bft.Hash
		if d.UnmarshalBinary(body) == nil {
			n.batcher.markGiven(d, from)
		}
	case wire.AskBlocks:
		log := logsync.Log{Store: n.store, Ended: n.config.Ended, Certified: n.head.certified.Load()}
		answer, blocks, err := serveBlocks(log, n.driver.catchUp.positions.of(from).Committed, body)
		n.transport.Charge(from, time.Duration(blocks/logsync.OfferBlocks)*requestCost(kind))
		return answer, err
	case wire.AskTip:
		return n.serveTip(ctx, from, body)
	case wire.AskFrontier:
		return n.serveFrontier(ctx)
	case wire.SwapStamp:
		return n.witnesses.keeper.swap(from, body)
	case wire.AskShares:
		return n.serveShares(ctx, body)
	case wire.AskBeacon:
		return serveBeacon(n.store, n.keys, body)
	case wire.AskKey:
		if msg, ok := dkg.Answer(n.config.CoinKey.Secret(), from); ok {
			if due, _ := n.helped.Allow(from, time.Now()); due {
				n.config.Log.Info("a peer is recovering its key share, or is late for the bootstrap", "peer", int(from))
			}
			return msg.Encode(), nil
		}
		return nil, errors.New("this node has only its own key share and cannot help peers recover theirs")
	case wire.AskAttested:
		return n.attester.serve(body)
	case wire.AwaitAttested:
		return n.attester.hold(ctx, body)
	case wire.AskOutcome:
		return n.serveOutcome(ctx, body)
	case wire.AskClaim, wire.AskLocks:
		return n.serveClaim(ctx, kind, string(body))
	case wire.AskOpenings:
		return n.serveOpenings(ctx, body)
	}
	return serve(n.store, kind, body)
}

// refusalCode returns the code for an error of [Node.answer].
func refusalCode(err error) net.Code {
	if errors.Is(err, store.ErrNotFound) {
		return net.CodeNotFound
	}
	return net.CodeOther
}

// requestCost estimates the processor time of an answer: two signatures, about sixty blocks with
// their small batches, the commitments of a large cluster's key, or as many statements or
// openings as a request can ask for.
func requestCost(kind byte) time.Duration {
	switch kind {
	case wire.AskShares, wire.AskKey, wire.AskOutcome:
		return 1500 * time.Microsecond
	case wire.AskBlocks:
		return 4 * time.Millisecond
	case wire.AskAttested, wire.AwaitAttested:
		return time.Millisecond
	case wire.AskOpenings, wire.AskClaim, wire.AskLocks, wire.AskBlock, wire.AskNames, wire.AskHoldings:
		return 200 * time.Microsecond
	}
	return 0
}

// serveBlocks answers a peer that has the blocks up to a height, and so needs none of their batches.
func serveBlocks(log logsync.Log, has uint64, body []byte) (answer []byte, blocks int, err error) {
	var r wire.BlockRequest
	if err := codec.Unmarshal(body, &r); err != nil {
		return nil, 0, fmt.Errorf("request for blocks: %w", err)
	}
	values := uint64(logsync.NoValues)
	if r.Whole {
		values = min(has, values-1) + 1
	}
	return log.Message(r.From, values)
}

// serve answers the requests that need only the store.
func serve(s *store.Store, kind byte, body []byte) ([]byte, error) {
	switch kind {
	case wire.AskBatch:
		var d bft.Hash
		if err := d.UnmarshalBinary(body); err != nil {
			return nil, err
		}
		return s.Batch(d)
	case wire.AskBlock:
		return serveBlock(s, body)
	case wire.AskDecided:
		return serveDecided(s, string(body))
	}
	return nil, fmt.Errorf("unknown request %d", kind)
}

// Send answers a follower, see [logsync.Log.Send].
func (n *Node) Send(w io.Writer, from, values uint64) error {
	return logsync.Log{Store: n.store, Ended: n.config.Ended, Certified: n.head.certified.Load()}.Send(w, from, values)
}
