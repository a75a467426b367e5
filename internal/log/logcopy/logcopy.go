// Package logcopy owns what a node and a follower both keep beside their stored blocks: the reader with its index of ids, the
// beacons, the topics and the openings of sealed values, and the repairer and the pruner that serve them all. It does not know how
// blocks arrive or how peers are asked: those are functions in its [Config].
//
// # Adding a derived index
//
// Give the index a package beside this one, and a field in [Copy]. Then add it to each of these that applies:
//
//	New           makes it. Its requests to peers go into Config, and packages node and follow supply them
//	Serve         runs it, if a halted node needs it too
//	Advance       runs it otherwise. Either way, its Run must close its files before it returns
//	Unneeded      keeps values from being pruned before it has read them; add it to TestPruningWaitsForEachIndex
//	MakeRoom      runs it on a full disk, if it holds pruning back and is not in Serve
//	BlocksFilled  tells it of blocks that arrive below the last one, and ValuesFilled of their values
//	scrubbed      tells it of each block that the scrub has checked
//
// A node drops the meta records of a restored backup, unless logstore.Believable or Believable in internal/node/wiring.go accepts them.
// An index that must outlive the values gets its state from peers, as package topics does: followers get no snapshots.
package logcopy

import (
	"context"
	"log/slog"
	"sync"

	"abad/bft"
	"abad/internal/log/beacons"
	"abad/internal/log/logstore"
	"abad/internal/log/repair"
	"abad/internal/log/topics"
	"abad/internal/log/unseal"
	"abad/ledger"
	"abad/proof"
	"abad/store"
)

// Config describes a copy. [New] calls none of its functions, so they may use what is made later.
type Config struct {
	Store  *store.Store // the caller opens, runs and closes it
	Dir    string       // of the store
	Log    *slog.Logger
	Keys   logstore.Keys
	Links  []proof.Link  // from earlier keys to the present one
	Rules  ledger.Config // Cluster, Ended and Roster
	Quorum bft.Quorum
	Peers  []bft.ID
	// Plain reports whether a batch is known to have neither sealed values nor entries. Nil: none is.
	Plain func(digest bft.Hash) bool

	// Unneeded lowers a height to the last block whose values the caller no longer needs. Release does the same after the indexes have
	// been asked, for state that stores a checkpoint at the height that it gets. Either can be nil.
	Unneeded, Release func(height uint64) uint64

	// These have what differs between a node and a follower, above all the requests to peers. [New] sets the fields that follow from
	// those above, and those that lead from one part to another.
	Reader   logstore.ReaderConfig
	Beacons  beacons.Config
	Topics   topics.Config
	Unsealer unseal.Config
	Repairer repair.Config
	Pruner   logstore.PrunerConfig
}

// Copy has the parts of one copy of the log. It is safe for concurrent use.
type Copy struct {
	Reader   *logstore.Reader
	Beacons  *beacons.Keeper
	Topics   *topics.Service
	Unsealer *unseal.Unsealer
	Repairer *repair.Repairer
	Pruner   *logstore.Pruner // the caller decides when it prunes

	conf Config
}

// New makes the parts, which continue where the store says. It starts nothing.
func New(conf Config) (_ *Copy, err error) {
	if conf.Plain == nil {
		conf.Plain = func(bft.Hash) bool { return false }
	}
	c := &Copy{conf: conf}

	r := conf.Reader
	r.Store, r.Dir, r.Log, r.Keys, r.Links = conf.Store, conf.Dir, conf.Log, conf.Keys, conf.Links
	r.FormerBeacon = func(ctx context.Context, h uint64) (ledger.Certificate, error) { return c.Beacons.Get(ctx, h) }
	c.Reader = logstore.NewReader(r)

	b := conf.Beacons
	b.Store, b.Keys, b.Reader = conf.Store, conf.Keys, c.Reader
	c.Beacons = beacons.New(b)

	t := conf.Topics
	t.Store, t.Dir, t.Log, t.Keys, t.Links, t.Reader = conf.Store, conf.Dir, conf.Log, conf.Keys, conf.Links, c.Reader
	t.Cluster, t.Peers, t.Faulty, t.Plain = conf.Rules.Cluster, conf.Peers, conf.Quorum.Faulty(), conf.Plain
	c.Topics = topics.New(t)

	m := conf.Repairer
	m.Store, m.Log, m.Keys, m.Rules, m.Quorum, m.Peers = conf.Store, conf.Log, conf.Keys, conf.Rules, conf.Quorum, conf.Peers
	m.Certify, m.Scrubbed, m.Rewind = r.Certify, c.scrubbed, func() error { return c.Unsealer.Rewind() }
	if c.Repairer, err = repair.New(m); err != nil {
		return nil, err
	}

	u := conf.Unsealer
	u.Store, u.Log, u.Keys, u.Reader, u.Peers, u.Plain = conf.Store, conf.Log, conf.Keys, c.Reader, conf.Peers, conf.Plain
	if c.Unsealer, err = unseal.New(u); err != nil {
		return nil, err
	}

	p := conf.Pruner
	p.Store, p.Log, p.Ended, p.Unneeded = conf.Store, conf.Log, conf.Rules.Ended, c.Unneeded
	if len(p.Ended) > 0 {
		p.Old = p.Ended[0].Height
	}
	if c.Pruner, err = logstore.NewPruner(p); err != nil {
		return nil, err
	}
	return c, nil
}

// Serve runs the parts that a halted node needs too, and returns when ctx has ended and they have closed their files. trusted
// says that the store's blocks are known to be in the log. Otherwise no topics are derived from them.
func (c *Copy) Serve(ctx context.Context, trusted bool) {
	var parts sync.WaitGroup
	parts.Go(func() { c.Repairer.Run(ctx) })
	parts.Go(func() { c.Reader.Index(ctx) })
	parts.Go(func() { c.Reader.Anchor(ctx) })
	if trusted {
		parts.Go(func() { c.Topics.Run(ctx) })
	}
	parts.Wait()
}

// Advance gives start the other parts, each for a goroutine of its own. After an error of one, the log must not grow.
func (c *Copy) Advance(start func(name string, run func(context.Context) error)) {
	start("unsealer", func(ctx context.Context) error { return c.Repairer.Retry(ctx, c.Unsealer.Run) })
	start("beacons", func(ctx context.Context) error { c.Beacons.Run(ctx); return nil })
	start("blocks before gaps", func(ctx context.Context) error { c.Reader.AnchorGaps(ctx); return nil })
}

// MakeRoom gives start those parts of [Copy.Advance] that pruning waits for. A node runs them while a full disk halts it.
func (c *Copy) MakeRoom(start func(run func(context.Context) error)) {
	start(c.Unsealer.Run)
}

// Unneeded returns the last block whose values neither an index nor the caller needs. Nothing after it is pruned.
func (c *Copy) Unneeded() uint64 {
	// Ask for no more than retention can give up. The topics replace their current values up to the block that they are asked for,
	// while a proof may be of an older one, and a checkpoint takes room that a full disk may not have.
	height := c.Reader.Height()
	last := min(c.Unsealer.Height(), height-min(height, c.conf.Pruner.Retain.Least))
	if c.conf.Unneeded != nil {
		last = c.conf.Unneeded(last)
	}
	last = c.Topics.Prunable(last)
	if c.conf.Release != nil {
		last = c.conf.Release(last)
	}
	return last
}

// BlocksFilled hears of blocks that were stored below the last one.
func (c *Copy) BlocksFilled(first, last uint64) { c.Beacons.BlocksStored(first, last) }

// ValuesFilled shows readers the values of blocks that were skipped, once their batches are stored.
func (c *Copy) ValuesFilled(first, last uint64) error {
	defer c.Reader.IndexFilled()
	return c.Unsealer.Filled(first, last)
}

// scrubbed hears of each block that the scrub has checked.
func (c *Copy) scrubbed(height uint64) {
	c.Beacons.Scrub(height)
	c.Topics.Scrubbed(height)
}
