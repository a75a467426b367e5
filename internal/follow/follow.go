package follow

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/bft"
	"abad/client"
	"abad/internal/base/codec"
	"abad/internal/base/names"
	"abad/internal/base/pace"
	"abad/internal/log/beacons"
	"abad/internal/log/fresh"
	"abad/internal/log/logcopy"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/log/repair"
	"abad/ledger"
	"abad/proof"
	"abad/store"
)

// Config describes a follower.
type Config struct {
	Keys   logstore.Keys // of the cluster; [New] takes Ended from Rules
	Rules  ledger.Config // Cluster, Ended, Quorums and Roster
	Quorum bft.Quorum
	// Members has the node keys of this era, by id. Only their signatures confirm a fresh read.
	Members []ed25519.PublicKey
	Names   names.List   // of the members, for people
	Peers   []Peer       // nodes of the cluster or other followers; at least one
	Links   []proof.Link // from earlier keys to the present one; proofs bring them along
	// Next looks for a later era: before the first block, and when this one seems to have ended.
	// An error ends Run. Nil: there is none.
	Next func(context.Context) error
	Dir  string       // of the store
	Log  *slog.Logger // required

	// Retain says which blocks keep their values; zero means all. Those after Unneeded do too, unless it is nil.
	Retain   logstore.Retention
	Unneeded func() uint64
	// PruneCurrentValues lets the last value of each topic go with its block.
	PruneCurrentValues bool

	// AllHeaders keeps the follower from going on after headers that its sources have dropped.
	AllHeaders bool

	// Full reports whether one who reads the copy waits for room on a disk. Nil: nobody does.
	Full func() bool

	// Scrub is how often the whole store is checked; 0: [repair.DefaultPeriod].
	Scrub time.Duration

	// These are for tests. 0: the constant of the same name.
	wait, hedge, prunedPatience, certifyTimeout time.Duration
	disk                                        store.Options
}

// Peer is a node that the follower can ask.
type Peer struct {
	Name string // for people
	API  *client.Client
}

// Follower has a copy of the log. It is safe for concurrent use. Create one with [New], and run it
// once.
type Follower struct {
	*logstore.Reader
	conf    Config
	store   *store.Store
	changed pace.Broadcast // there are new blocks
	view    *view

	source  source
	copier  *logsync.Copier
	filler  *filler
	copy    *logcopy.Copy
	heights *fresh.Poll[[]freshHeight]
	full    atomic.Bool            // the disk is
	stuck   atomic.Pointer[string] // why the copy cannot go on, with the way out

	beaconPeer atomic.Int64 // see [Follower.fetchBeacons]

	// Only mirror uses these.
	peers    []bft.ID      // their places in conf
	usual    time.Duration // how long an offer takes
	last     uint64        // the last block, as the peer with the last offer has said
	stalls   int           // how many more peers have stalled than not, lately
	progress logsync.Progress
	skips    logstore.SkipCheck
	pruned   time.Time // since when values are missing that peers have pruned; zero: none are
	futile   int       // how often values were skipped since the last ones came
	headless bool      // the copy goes on without the headers of the blocks whose values it has skipped
}

// New opens the store. It starts nothing.
func New(conf Config) (*Follower, error) {
	if len(conf.Peers) == 0 {
		return nil, errors.New("a follower needs at least one node to follow")
	}
	conf.wait, conf.hedge = cmp.Or(conf.wait, waitForBlock), cmp.Or(conf.hedge, hedge)
	if conf.AllHeaders {
		conf.prunedPatience = cmp.Or(conf.prunedPatience, tilesPatience)
	}
	conf.prunedPatience, conf.certifyTimeout = cmp.Or(conf.prunedPatience, prunedPatience), cmp.Or(conf.certifyTimeout, certifyTimeout)
	conf.Keys.Ended = conf.Rules.Ended
	conf.disk.Log, conf.disk.Identity = conf.Log, codec.Marshal([]any{"follower", conf.Rules.Cluster[:]})
	s, err := store.Open(conf.Dir, conf.disk)
	if err != nil {
		return nil, err
	}
	if err := logstore.FindGaps(s, conf.Dir); err != nil {
		return nil, errors.Join(err, s.Close())
	}
	f := &Follower{conf: conf, store: s, skips: logstore.SkipCheck{Store: s}, view: newView(conf.Peers, time.Now())}
	f.heights = fresh.NewPoll[[]freshHeight](len(conf.Peers))
	f.source = source{conf: &f.conf, view: f.view, patience: shortestPatience, moved: true} // the key may be a retired one
	f.copier = logsync.New(logsync.Config{Rules: conf.Rules, Keys: conf.Keys, Source: &f.source, Peers: len(conf.Peers), Turn: f.turn})
	for i := range conf.Peers {
		f.peers = append(f.peers, bft.ID(i))
	}
	if err = f.checkLog(); errors.Is(err, store.ErrCorrupt) {
		err = nil // mirror checks again after the repair
	}
	if err == nil {
		f.copy, err = logcopy.New(f.copying())
	}
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	f.Reader, f.filler = f.copy.Reader, newFiller(f)
	return f, nil
}

// copying ties the copy to the follower's peers.
func (f *Follower) copying() logcopy.Config {
	c := f.conf
	return logcopy.Config{
		Store: f.store, Dir: c.Dir, Log: c.Log, Keys: c.Keys, Links: c.Links, Rules: c.Rules, Quorum: c.Quorum, Peers: f.peers,
		Unneeded: f.unneeded,
		Reader:   logstore.ReaderConfig{Height: f.store.Height, Certified: f.certified, Wait: f.changed.Wait, Certify: f.certify, Nameless: true},
		Beacons:  beacons.Config{Changed: &f.changed, Pause: beaconPause, Fetch: f.fetchBeacons},
		Topics:   f.topicsConfig(),
		Unsealer: f.unsealing(),
		Repairer: repair.Config{Source: copies{&f.conf, f.view}, Period: c.Scrub},
		Pruner:   logstore.PrunerConfig{Retain: c.Retain},
	}
}

// checkLog checks that all blocks of the copy are in the log.
func (f *Follower) checkLog() error {
	err := logstore.CheckLog(f.store, f.conf.Rules)
	if errors.Is(err, ledger.ErrEra) {
		err = fmt.Errorf("%w: a forced restart dropped blocks that this copy has; start again with another directory", err)
	}
	return err
}

// Run follows the log until ctx ends, and then returns nil. An error is about this machine, or
// [ErrTwoLogs].
func (f *Follower) Run(ctx context.Context) error {
	parts, ctx := errgroup.WithContext(ctx)
	parts.Go(func() error { return f.Retry(ctx, f.mirror) })
	f.copy.Advance(func(_ string, run func(context.Context) error) { parts.Go(func() error { return run(ctx) }) })
	parts.Go(func() error { return f.Retry(ctx, f.fill) })
	parts.Go(func() error { return f.keepPruning(ctx) })
	parts.Go(func() error { f.copy.Serve(ctx, true); return nil })
	parts.Go(func() error { return f.store.Run(ctx) })
	for peer := range f.conf.Peers {
		parts.Go(func() error { f.watch(ctx, bft.ID(peer)); return nil })
		parts.Go(func() error { f.askForHeights(ctx, peer); return nil })
	}
	return f.store.Guard(func() error { return errors.Join(parts.Wait(), f.store.Close()) })
}

// Send answers another follower, see [logsync.Log.Send].
func (f *Follower) Send(w io.Writer, from, values uint64) error {
	return logsync.Log{Store: f.store, Ended: f.conf.Rules.Ended, Certified: f.certified()}.Send(w, from, values)
}

// certified is the last block with a certificate. The last block of an era needs none.
func (f *Follower) certified() uint64 {
	height := f.store.Certified()
	for _, last := range f.conf.Rules.Ended {
		if f.store.Height() >= last.Height {
			height = max(height, last.Height)
		}
	}
	return height
}

// certify asks the peers for a certificate of a block's own.
func (f *Follower) certify(ctx context.Context, height uint64) (ledger.Certificate, error) {
	hash, err := logstore.HashAt(f.store, height)
	if err != nil {
		return ledger.Certificate{}, err
	}
	return f.source.certify(ctx, height, hash)
}
