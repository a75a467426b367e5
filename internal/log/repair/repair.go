// Package repair keeps the log in a store whole. It replaces corrupt blocks, certificates, batches and names by the copies of
// peers, and scrubs the store for those that nobody reads. Nodes and followers both have a [Repairer].
//
// No peer is trusted. What replaces a record is checked against what the store still has:
//
//	batch        its digest
//	block        the hash in the next block, for the last one its certificate; and its batches. Or the word of f+1 peers
//	certificate  the cluster's key
//	names        they follow from the batches; those that the log has carried on take the word of f+1 peers
//	opening      package unseal fetches and checks it. Package beacons does that for a beacon
//
// Only this machine's own reads begin a repair, so peers cannot cause one.
package repair

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"abad/api"
	"abad/bft"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/ledger"
	"abad/store"
)

// Source is the way to the peers. It need not check what they say.
type Source interface {
	// Block returns a block, with the certificate that the peer has of it.
	Block(ctx context.Context, peer bft.ID, height uint64) (logsync.RawBlock, error)
	// Batch returns a batch. The error is a [store.ErrNotFound] if the peer says that it has none.
	Batch(ctx context.Context, peer bft.ID, of store.Corruption) ([]byte, error)
	// Lied hears of a peer whose copy was wrong.
	Lied(peer bft.ID, why error)
}

// Voter has what only a node needs, because it votes by the names of values. A follower stores no carried ones.
type Voter interface {
	// Names returns the stored names of a block's values, or only their digest.
	Names(ctx context.Context, peer bft.ID, height uint64, whole bool) ([]byte, error)
	// FirstRemembered returns the first block whose names the next start needs.
	FirstRemembered() uint64
	// Started reports whether the node has taken its pending batches in, and may still use them.
	Started() bool
}

// Config describes a log and its peers.
type Config struct {
	Store  *store.Store
	Keys   logstore.Keys
	Rules  ledger.Config // Cluster, Ended and Roster
	Quorum bft.Quorum
	Peers  []bft.ID
	Source Source
	Voter  Voter // nil for a follower
	// Trip returns the round trip to the Peers. Nil: their time for an answer is fixed.
	Trip func() time.Duration
	// Certify has the cluster sign a block again, see [logstore.ReaderConfig].
	Certify func(ctx context.Context, height uint64) (ledger.Certificate, error)
	// Rewind makes the unsealer look for missing openings in all blocks that have their values, also after a restart.
	Rewind func() error
	// Scrubbed, unless nil, is called for each block that the scrub has checked.
	Scrubbed func(height uint64)
	Period   time.Duration // of the scrub; 0: [DefaultPeriod]
	Log      *slog.Logger
}

const (
	// A record that cannot be had is tried again after pauses that double. The first ones are for links that are just being made.
	firstPause, longestPause = 20 * time.Millisecond, 10 * time.Second
	// lostAfter is how long that goes on before the log says so, and before a record can be [Repairer.Lost].
	lostAfter = 10 * time.Second
	// logPeriod is how often the log names a record of each kind, and tellPause how often waiters are woken within
	// a round. A lost file has thousands of records.
	logPeriod, tellPause = time.Minute, time.Second
	// listPause is the least time between two rounds for each corrupt record, because a round goes through them all.
	listPause = 50 * time.Microsecond
	// atOnce is how many records are fetched at once.
	atOnce = 8
	// maxListed is how many blocks a status names.
	maxListed = 100
)

// Repairer repairs and scrubs one store. It is safe for concurrent use.
type Repairer struct {
	conf     Config
	attempts map[store.Corruption]*attempt  // only repairAll uses them
	offered  map[uint64]map[bft.ID]bft.Hash // by height: the digests of the blocks that peers have given in all rounds so far; only repairAll uses them
	turn     atomic.Uint64                  // spreads the requests over the peers
	changed  pace.Broadcast                 // something was repaired
	alarm    chan struct{}                  // capacity 1: damage was found, so the scrub has to hurry

	repairedLines, lostLines pace.Throttle[store.Kind]
	tells                    pace.Throttle[struct{}]
	untold                   atomic.Bool // changed has yet to be signaled

	mu    sync.Mutex
	state state
	slow  map[bft.ID]time.Time      // peers that have left a request unanswered, and until when that counts
	lost  map[store.Corruption]bool // by [identity]
}

// attempt is the repair of a record that has not succeeded yet.
type attempt struct {
	since, next time.Time
	pauses      pace.Backoff
	told        bool
	lost        bool
}

// New returns a repairer that goes on where the store says.
func New(conf Config) (*Repairer, error) {
	conf.Period = cmp.Or(conf.Period, DefaultPeriod)
	r := &Repairer{conf: conf, offered: map[uint64]map[bft.ID]bft.Hash{}, alarm: make(chan struct{}, 1), slow: map[bft.ID]time.Time{}}
	r.repairedLines.Period, r.lostLines.Period, r.tells.Period = logPeriod, logPeriod, tellPause
	err := r.load()
	if r.state.Unrepaired { // the list is gone, so a scrub has to begin anew
		r.state.Hurries, r.state.Unrepaired = false, false
		pace.Wake(r.alarm)
	}
	if conf.Store.Salvaged() {
		r.state.Repaired++
		pace.Wake(r.alarm)
	}
	return r, err
}

// Run repairs and scrubs until ctx ends. If the store fails meanwhile, that is for its owner to notice.
func (r *Repairer) Run(ctx context.Context) {
	defer func() {
		if len(r.alarm)+len(r.conf.Store.CorruptionFound()) > 0 { // a halted node can restart before its scrub begins
			r.update(func(s *state) { s.Unrepaired = true })
		}
	}()
	var scrubbing sync.WaitGroup
	defer scrubbing.Wait()
	scrubbing.Go(func() { r.scrub(ctx) })
	for {
		var again <-chan time.Time
		if next := r.repairAll(ctx); !next.IsZero() {
			again = time.After(time.Until(next))
		}
		select {
		case <-ctx.Done():
			return
		case <-r.conf.Store.CorruptionFound():
			pace.Wake(r.alarm)
		case <-again:
		}
	}
}

// repairAll tries the records that are due, and returns when the next one is; zero: none is left.
func (r *Repairer) repairAll(ctx context.Context) (next time.Time) {
	var work errgroup.Group
	work.SetLimit(atOnce)
	attempts := map[store.Corruption]*attempt{}
	list, before := r.conf.Store.Corruptions(), r.current()
	if len(list) > 0 && !before.Unrepaired {
		r.update(func(s *state) { s.Unrepaired = true })
	}
	for _, c := range list {
		a := r.attempts[c]
		if a == nil {
			a = &attempt{since: time.Now(), pauses: pace.Backoff{Min: firstPause, Max: longestPause}}
		}
		switch attempts[c] = a; {
		case a.next.After(time.Now()) || ctx.Err() != nil:
		case c.Kind == store.KindBlock: // it proves the one before it, which comes next
			r.try(ctx, c, a)
		default:
			work.Go(func() error { r.try(ctx, c, a); return nil })
		}
	}
	_ = work.Wait()
	r.attempts = attempts
	r.noteLost()
	left := r.conf.Store.Corruptions()
	if len(left) == 0 && len(list) > 0 || r.current().Repaired != before.Repaired {
		r.update(func(s *state) { s.Unrepaired = len(left) > 0 })
	}
	if r.untold.Swap(false) {
		r.changed.Signal()
	}
	for _, c := range left {
		if a := attempts[c]; a == nil || a.next.IsZero() {
			return time.Now().Add(firstPause)
		} else if next.IsZero() || a.next.Before(next) {
			next = a.next
		}
	}
	if soonest := time.Now().Add(time.Duration(len(left)) * listPause); len(left) > 0 && next.Before(soonest) {
		return soonest
	}
	return next
}

var errNoRoom = errors.New("the disk is full")

func (r *Repairer) try(ctx context.Context, c store.Corruption, a *attempt) {
	written, err := false, errNoRoom
	if room, _ := r.conf.Store.Room(); room > store.RoomLow {
		written, err = r.repair(ctx, c)
	}
	now := time.Now()
	gone := errors.Is(err, errGone) || c.Kind == store.KindNames && r.Hopeless(err) // names need their header
	a.lost = gone && now.Sub(a.since) >= lostAfter
	if a.next = now.Add(a.pauses.Next()); err != nil {
		if now.Sub(a.since) >= lostAfter && !a.told && ctx.Err() == nil {
			a.told = true
			if due, more := r.lostLines.Allow(c.Kind, now); due {
				r.conf.Log.Error("a record is corrupt, and no intact copy has been found yet", "record", c.String(), "more", more, "err", err)
			}
		}
		return
	}
	if written {
		r.change(func(s *state) { s.Repaired++ })
		if due, more := r.repairedLines.Allow(c.Kind, now); due {
			r.conf.Log.Warn("repaired a corrupt record: check the disk", "record", c.String(), "more", more)
		}
	}
	if due, _ := r.tells.Allow(struct{}{}, now); due {
		r.changed.Signal()
	} else {
		r.untold.Store(true)
	}
}

// identity is the same for all findings of a record. Several blocks can have one batch.
func identity(c store.Corruption) store.Corruption {
	if c.Kind == store.KindBatch {
		c.Height = 0
	}
	return c
}

func (r *Repairer) noteLost() {
	lost := map[store.Corruption]bool{}
	for c, a := range r.attempts {
		if a.lost {
			lost[identity(c)] = true
		}
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lost = lost
}

// Lost reports whether nobody should wait for a record any longer, because all peers but f have answered, and too many of them
// lack it. The repairer keeps asking for it.
func (r *Repairer) Lost(c store.Corruption) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.lost[identity(c)]
}

// Hopeless reports whether an error is about a record that is [Repairer.Lost].
func (r *Repairer) Hopeless(err error) bool {
	c, is := store.CorruptionOf(err)
	return is && r.Lost(c)
}

// Changed returns a channel that is closed when the next corruption is resolved.
func (r *Repairer) Changed() <-chan struct{} { return r.changed.Next() }

// Retry calls run, and again whenever it has ended for a corrupt record and that is repaired. It returns nil if ctx ends meanwhile.
func (r *Repairer) Retry(ctx context.Context, run func(context.Context) error) error {
	for pauses := (pace.Backoff{Min: firstPause, Max: longestPause}); ; {
		changed := r.changed.Next()
		if err := run(ctx); !errors.Is(err, store.ErrCorrupt) {
			return err
		}
		select {
		case <-changed:
		case <-time.After(pauses.Next()):
		case <-ctx.Done():
			return nil
		}
	}
}

// Status says what was found and repaired.
func (r *Repairer) Status() *api.Integrity {
	list := r.conf.Store.Corruptions()
	r.mu.Lock()
	defer r.mu.Unlock()
	s := &api.Integrity{Corrupt: len(list), Repaired: r.state.Repaired, ScrubLeft: r.state.Left}
	if r.state.Ended > 0 {
		s.Scrubbed = time.UnixMilli(r.state.Ended).UTC()
	}
	for _, c := range slices.Backward(list) {
		if c.Height > 0 && len(s.Blocks) < maxListed && !slices.Contains(s.Blocks, c.Height) {
			s.Blocks = append(s.Blocks, c.Height)
		}
	}
	return s
}
