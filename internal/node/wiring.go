package node

import (
	"context"
	"io"
	"slices"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/base/system"
	"abad/internal/log/beacons"
	"abad/internal/log/fresh"
	"abad/internal/log/logcopy"
	"abad/internal/log/logstore"
	"abad/internal/log/repair"
	"abad/internal/log/topics"
	"abad/internal/log/unseal"
	"abad/internal/node/attester"
	"abad/internal/node/catchup"
	"abad/internal/node/head"
	"abad/internal/node/mempool"
	"abad/internal/node/outcomes"
	"abad/internal/node/peers"
	"abad/internal/node/rollback"
	"abad/internal/node/signer"
	"abad/internal/node/transfer"
	"abad/internal/node/wire"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/replica"
	"abad/ledger"
	"abad/net"
)

// wire makes the parts. Each gets those before it, and functions for the few calls that go the other way.
func (n *Node) wire() (err error) {
	c := n.config
	n.head = head.New(time.Now().Add(-c.hooks.age))
	n.keys = logstore.Keys{Present: c.CoinKey.Group().PublicKey(), Former: c.Former, Ended: c.Ended, Rules: c.Rules}
	n.rules = ledger.Config{
		Quorum: n.quorum, Self: c.Self, Cluster: c.Cluster, Ended: c.Ended, Quorums: n.keys.Quorums(), Roster: c.Roster,
		Rules: c.Rules, FormerRules: n.keys.FormerRules(),
		Epochs: c.Epochs, Limits: c.hooks.limits, Signer: coin.Signer(c.CoinKey),
	}
	if n.peers, err = peers.New(n.linking()); err != nil {
		return err
	}
	n.Reports, n.frontiers = peers.NewReports(n.peers), fresh.NewPoll[replica.Frontier](n.quorum.All())
	n.peers.Faults.Keep(c.Accusations, c.Names)
	n.Reports.Names, n.Reports.Votes = c.Names, func(ctx context.Context) bool {
		h, err := n.serveHoldings(ctx, c.Self, peers.Nothing{})
		return h.Votes || err != nil
	}
	n.driver = n.newDriver()
	if err := n.wireParts(n.driver); err != nil {
		return err
	}
	n.chooseProtocol()
	n.serveTopics()
	peers.AskTip.Serve(n.peers, n.serveTip)
	peers.AskFrontier.Serve(n.peers, n.serveFrontier)
	peers.AskHoldings.Serve(n.peers, n.serveHoldings)
	peers.AskTokenLists.Serve(n.peers, n.serveTokenLists)
	peers.AskKey.Serve(n.peers, n.serveKey)
	peers.AskOpenings.Serve(n.peers, func(ctx context.Context, _ bft.ID, names []logstore.OpeningName) ([]unseal.Answer, error) {
		return n.copy.Unsealer.Answer(ctx, names)
	})
	return nil
}

// wireParts makes the parts that work with the driver, and gives the driver those that it calls.
func (n *Node) wireParts(d *driver) (err error) {
	c := n.config
	if n.rollback, err = rollback.New(rollback.Config{
		Peers: n.peers, Head: n.head, Store: n.store, NodeKey: c.NodeKey, Cluster: c.Cluster, Ended: c.Ended, Epochs: c.Epochs,
		Do: d.do, RolledBack: d.wentBack,
	}); err != nil {
		return err
	}
	if n.replicated, err = newReplicated(n.peers, n.head, n.store); err != nil {
		return err
	}
	if n.copy, err = logcopy.New(n.copying()); err != nil {
		return err
	}
	n.Reader, n.Beacons = n.copy.Reader, n.copy.Beacons
	n.Signer = signer.New(signer.Config{
		Peers: n.peers, Head: n.head, Store: n.store, Reader: n.Reader, Key: c.CoinKey, Keys: n.keys, Pruner: n.copy.Pruner, Prunes: !c.Retain.All(), Tell: d.tell,
	})
	unseen, err := transfer.Unseen(n.store)
	if err != nil {
		return err
	}
	if n.Mempool, err = mempool.New(mempool.Config{
		Peers: n.peers, Head: n.head, Store: n.store, Reader: n.Reader, Limits: c.Limits, Epochs: c.Epochs, Log: c.Log, Now: c.hooks.now,
		Commit: c.Observers.Commit, FreeSpace: func() (uint64, error) { return system.FreeSpace(c.Dir) }, AskAheadAfter: c.hooks.askAheadAfter, Unseen: unseen,
		Tell: d.tell, Look: d.look, Examine: func(data []byte) { n.Outcomes.Examine(data) },
		FetchAhead: func(ctx context.Context, from uint64, wanted func(bft.Hash) bool, use func(*ledger.Block)) int {
			return n.catchUp.FetchAhead(ctx, from, wanted, use)
		},
	}); err != nil {
		return err
	}
	n.catchUp = catchup.New(catchup.Config{
		Peers: n.peers, Head: n.head, Store: n.store, Reader: n.Reader, Signer: n.Signer, Batches: n.Mempool, Rules: n.rules, Keys: n.keys, Log: c.Log,
		Tell: d.tell, FirstRemembered: n.firstRemembered, Filled: n.copy.BlocksFilled, FilledValues: n.copy.ValuesFilled,
		Hopeless: n.copy.Repairer.Hopeless, TopicsBehind: n.copy.Topics.Behind,
	})
	if n.Attester, err = attester.New(attester.Config{
		Peers: n.peers, Head: n.head, Store: n.store, Rollback: n.rollback, Signer: n.Signer, Key: c.CoinKey, Former: len(c.Former), Log: c.Log,
	}); err != nil {
		return err
	}
	n.Outcomes = outcomes.New(outcomes.Config{
		Peers: n.peers, Head: n.head, Store: n.store, Reader: n.Reader, Signer: n.Signer, Mempool: n.Mempool,
		Cluster: c.Cluster, Key: c.CoinKey, Keys: n.keys, Log: c.Log, Keep: c.hooks.decisions, Retry: n.copy.Repairer.Retry, Hopeless: n.copy.Repairer.Hopeless,
		Do: d.do, Tell: d.tellDecisions, Replica: d.replica, Flush: d.finishTick, Fail: func(err error) { d.failed = err },
	})
	n.transfer = transfer.New(transfer.Config{
		Peers: n.peers, Head: n.head, Store: n.store, CatchUp: n.catchUp, Keys: n.keys, Retain: c.Retain, Epochs: c.Epochs, Dir: c.Dir, Log: c.Log,
		Parts: map[string]transfer.Part{"outcomes": n.Outcomes}, Stranded: n.Outcomes.Stranded, RestoreFrom: d.replica.Log().RestoreFrom,
		Unsealed: n.copy.Unsealer.Height,
		Believable: func(name string, data []byte) bool {
			return n.Outcomes.Believable(name, data) || n.Attester.Believable(name, data) || topics.OwnsMeta(name)
		},
	})
	d.rollback, d.signer, d.mempool, d.catchUp, d.outcomes, d.decider = n.rollback, n.Signer, n.Mempool, n.catchUp, n.Outcomes, n.Outcomes.Decider()
	return nil
}

// copying ties the copy of the log to this node's links and parts.
func (n *Node) copying() logcopy.Config {
	c := n.config
	source := catchup.Copies{
		Peers: n.peers, First: n.firstRemembered, UsesPending: n.usesPending,
		Pull: func(ctx context.Context, peer bft.ID, d bft.Hash) ([]byte, error) {
			return n.Mempool.Pull(ctx, peer, d, nil)
		},
	}
	return logcopy.Config{
		Store: n.store, Dir: c.Dir, Log: c.Log, Keys: n.keys, Links: c.Links, Rules: n.rules, Quorum: n.quorum, Peers: slices.Collect(n.peers.Others()),
		Plain:    func(d bft.Hash) bool { return n.Mempool.IsPlain(d) },
		Unneeded: n.unneededByPeers, Release: func(height uint64) uint64 { return n.Outcomes.Prunable(height) },
		Reader: logstore.ReaderConfig{
			Height: n.head.Height, Certified: n.head.Certified, Wait: n.head.Wait, Want: n.head.Want,
			Certify: func(ctx context.Context, h uint64) (ledger.Certificate, error) { return n.Signer.Certify(ctx, h) },
			Filling: func() bool { return n.catchUp.Filling() },
			SignBeacons: func(ctx context.Context, heights []uint64) map[uint64][]byte {
				return n.Signer.SignBeacons(ctx, heights)
			},
		},
		Beacons: beacons.Config{
			Changed: &n.head.Changed, Pause: signer.BeaconPause, Fetch: func(ctx context.Context, g *beacons.Group) { n.Signer.FetchBeacons(ctx, g) },
		},
		Topics:   n.topicsConfig(),
		Unsealer: n.unsealing(),
		Repairer: repair.Config{Source: source, Voter: source, Trip: n.peers.Trip, Period: c.Scrub},
		Pruner:   n.prunerConfig(),
	}
}

// awaitOldOpenings waits for the openings in those blocks. After this era, the members that have them may be gone.
func (n *Node) awaitOldOpenings(ctx context.Context) error {
	for n.catchUp.Filling() {
		if err := pace.Sleep(ctx, n.peers.Trips(10)); err != nil {
			return err
		}
	}
	return n.copy.Unsealer.AwaitFilled(ctx)
}

// linking ties the transport to the parts.
func (n *Node) linking() net.Config {
	c := n.config
	conf := net.Config{
		Self: c.Self, Key: c.NodeKey, Peers: c.Peers, Cluster: c.Cluster, Ended: c.Ended, Rules: c.Rules, Roster: c.Introduction,
		Window: uint64(c.Epochs), Listen: c.Listen, Wrap: c.Wrap, NoDuplicates: c.NoDuplicates, NoWindowFloor: c.NoWindowFloor, Log: c.Log, Timing: c.hooks.timing,
		OnPush: func(ctx context.Context, from bft.ID, head []byte, size int64, body io.Reader) error {
			if why := n.Halted(); why != nil {
				return why
			}
			if c.hooks.deaf {
				<-ctx.Done()
				return context.Cause(ctx)
			}
			return n.Mempool.Push(ctx, from, head, size, body)
		},
		OnPushBegins: func(from bft.ID, head []byte) func() { return n.Mempool.PushBegins(from, head) },
		OnTrailer:    func(from bft.ID, msg []byte) bool { return n.rollback.Trailer(from, msg) },
		Preview:      func(msg []byte) bool { return n.config.votesAhead() && msg[0] == wire.LedgerMsg },
		OnRequest:    n.answer,
		RefusalCode:  peers.RefusalCode,
	}
	if c.hooks.socket != nil {
		conf.Conn = c.hooks.socket()
	}
	if c.hooks.answer != nil {
		conf.OnRequest = func(ctx context.Context, from bft.ID, kind byte, body []byte) ([]byte, error) {
			return c.hooks.answer(ctx, kind, func() ([]byte, error) { return n.answer(ctx, from, kind, body) })
		}
	}
	return conf
}

// newDriver makes the driver and its replica, without the parts.
func (n *Node) newDriver() *driver {
	c, nodes := n.config, n.quorum.All()
	d := &driver{
		peers: n.peers, store: n.store, head: n.head, log: c.Log, now: c.hooks.now, previewed: c.votesAhead(), window: uint64(c.Epochs),
		inputs: make(chan ledger.In, inputQueue), decisionInputs: make(chan decision.In, inputQueue), calls: make(chan func()), ended: make(chan struct{}),
		observers: c.Observers, history: history{counts: Counts{Slots: make([]SlotCounts, nodes)}},
		trips: make([]replica.Trip, nodes), redundant: make([]pace.Bucket, nodes), previews: make([]preview, nodes), scratch: make([]byte, 0, scratchSize),
	}
	if c.hooks.socket == nil {
		d.load = new(system.Load)
	}
	archive := func(name string) (decision.Result, bool) { return d.decider.StoredResult(name) }
	d.replica = replica.New(replica.Config{Pack: d.pack, Config: n.rules, Archive: archive, KeepDecisions: c.hooks.decisions})
	return d
}

// unsealing ties the unsealer to this node's links and driver.
func (n *Node) unsealing() unseal.Config {
	d := n.driver
	return unseal.Config{
		Key: n.config.CoinKey, LossQuorum: n.quorum.All() - 1, Links: n.peers,
		Hopeless: func(err error) bool { return n.copy.Repairer.Hopeless(err) },
		Ask: func(ctx context.Context, peer bft.ID, names []logstore.OpeningName) ([]unseal.Answer, error) {
			return peers.AskOpenings.Ask(ctx, n.peers, peer, names)
		},
		Lied: func(peer bft.ID, why error) { d.peers.Faults.Record(bft.Fault{Peer: peer, Why: why}) },
		Passed: func(ctx context.Context, height uint64, opened int) {
			if height > 0 {
				n.Mempool.Unsealed(height, opened)
			}
			if opened > 0 {
				n.head.Changed.Signal()
			}
			due := func() uint64 { return replica.BeaconsDue(n.quorum, height, n.Signer.Released()) }
			// Other blocks are no news for the replica.
			if height > 0 && height == n.head.EraEnd() && n.awaitTopicsAtEnd(ctx) == nil && n.awaitOldOpenings(ctx) == nil && n.Beacons.Await(ctx, due) == nil {
				_ = d.do(ctx, func() { d.replica.Unsealed(time.Now(), height) }) // an error means that the node is stopping
			}
		},
	}
}
