// Package beacons sees to it that a copy of the log has the beacon of every block that it holds. Nodes and followers each run
// a [Keeper]. It finds the blocks without a beacon, in whatever order they came, and asks its owner for them in groups. It stores
// only what the key of the block's era verifies, or what its owner vouches for.
package beacons

import (
	"context"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/internal/base/codec"
	"abad/internal/base/pace"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/store"
)

// Config is what a [Keeper] needs.
type Config struct {
	Store   *store.Store
	Keys    logstore.Keys
	Reader  *logstore.Reader
	Changed *pace.Broadcast // is signalled when beacons are stored
	Pause   time.Duration   // how long new blocks wait for more, to share a group with them
	// Fetch gives a group the beacons that can be had now. Several calls may run at once.
	Fetch func(context.Context, *Group)
}

const (
	// progressName is the meta record with the blocks that need no more work. It only saves a start from reading all beacons, so
	// it is written after every progressStep blocks.
	progressName = "beacons-done"
	progressStep = 1024
	// newBlocks is how far below the last block a block counts as new.
	newBlocks = 4 * MaxGroup
	// The pause after a group that could not be completed doubles from firstPause to longestPause.
	firstPause, longestPause = 50 * time.Millisecond, 5 * time.Second
)

// Keeper gets and stores the beacons of a copy. It is safe for concurrent use.
type Keeper struct {
	conf     Config
	progress pace.Broadcast // done has grown
	waiting  atomic.Int32   // calls of Await
	hurry    chan struct{}  // one has begun
	wake     chan struct{}  // there may be more old blocks without a beacon
	old      atomic.Uint64  // the last block that is left to fillOld

	mu      sync.Mutex
	done    spans // have their beacons, or have been given up
	unsaved uint64
	checked spans // pruned headers among which no kept block lacks its beacon
}

// New returns a keeper that continues where the last one in this store stopped.
func New(conf Config) *Keeper {
	k := &Keeper{conf: conf, hurry: make(chan struct{}, 1), wake: make(chan struct{}, 1)}
	if _, err := logstore.ReadMeta(conf.Store, progressName, &k.done); err != nil {
		k.done = nil // so all blocks are looked at
	}
	return k
}

// Forget makes the next keeper of a store look at all blocks. A restored store needs that: its beacons are not verified yet.
func Forget(s *store.Store) error { return s.DropMeta(progressName) }

// BlocksStored says that the blocks from one to another have just been stored. It is for those who add blocks below the last
// one, in any order: the keeper then gets their beacons. It finds blocks at the end of the log by itself. It does not wait.
func (k *Keeper) BlocksStored(from, to uint64) {
	k.mu.Lock()
	k.done, k.checked = k.done.without(from, to), k.checked.without(from, to)
	k.mu.Unlock()
	pace.Wake(k.wake)
}

// Scrub has the beacon of a block fetched again if the disk has lost it.
func (k *Keeper) Scrub(height uint64) {
	if gap, found := k.lastGap(height); found && gap.To == height {
		return // it is being fetched
	}
	if _, known := k.conf.Reader.StoredBeacon(height); !known {
		k.BlocksStored(height, height)
	}
}

// Await waits until the blocks of the present key up to a height have their beacons on disk. It asks for the height again
// after each group.
func (k *Keeper) Await(ctx context.Context, height func() uint64) error {
	k.waiting.Add(1)
	defer k.waiting.Add(-1)
	pace.Wake(k.hurry)
	pace.Wake(k.wake)
	return k.progress.Wait(ctx, func() bool { return k.Has(height()) })
}

// Has reports whether [Keeper.Await] would return at once.
func (k *Keeper) Has(height uint64) bool {
	gap, found := k.lastGap(height)
	return !found || k.conf.Keys.Of(gap.To) != k.conf.Keys.Present
}

// Get fetches the beacon of one block for a reader, see [logstore.ReaderConfig].
func (k *Keeper) Get(ctx context.Context, height uint64) (ledger.Certificate, error) {
	g := &Group{Key: k.conf.Keys.Of(height), Urgent: true, Due: height, keeper: k, missing: []uint64{height}}
	if g.takeUnverified(); !g.Done() {
		k.conf.Fetch(ctx, g)
	}
	k.progress.Signal() // a kept block needs no more than this
	sig, known := k.conf.Reader.StoredBeacon(height)
	if !known {
		return ledger.Certificate{}, logstore.ErrUncertified
	}
	return ledger.Certificate{Beacon: sig}, nil
}

// Run works until ctx ends. New blocks do not wait for old ones.
func (k *Keeper) Run(ctx context.Context) {
	k.old.Store(k.conf.Reader.Height())
	var old sync.WaitGroup
	old.Go(func() { k.fillOld(ctx) })
	k.fillNew(ctx)
	old.Wait()
}

// fillNew follows the end of the log. What it cannot get, or is lost later, it leaves to fillOld.
func (k *Keeper) fillNew(ctx context.Context) {
	reader := k.conf.Reader
	for last := k.old.Load(); reader.WaitHeight(ctx, last+1) == nil && ctx.Err() == nil; {
		due := reader.Height()
		if due-last < MaxGroup && k.waiting.Load() == 0 {
			select {
			case <-time.After(k.conf.Pause):
			case <-k.hurry:
			case <-ctx.Done():
				return
			}
		}
		height := reader.Height()
		if height-last > newBlocks {
			last = height - MaxGroup
			k.leave(last)
		}
		to := min(height, last+MaxGroup)
		for k.conf.Keys.Of(to) != k.conf.Keys.Of(last+1) {
			to--
		}
		g := k.fill(ctx, last+1, to, &Group{New: true, Due: min(max(due, last+1), to)})
		if last = to; g.Done() && len(g.missing) > 0 {
			last = g.missing[0] - 1
		}
		k.leave(last)
	}
}

// leave hands the blocks up to one over to fillOld.
func (k *Keeper) leave(last uint64) {
	before := k.old.Swap(last)
	if gap, found := k.lastGap(last); found && gap.To > before {
		pace.Wake(k.wake)
	}
}

// fillOld goes backwards through the blocks that fillNew has passed, again and again while beacons are missing.
func (k *Keeper) fillOld(ctx context.Context) {
	pauses := pace.Backoff{Min: firstPause, Max: longestPause}
	for below := uint64(math.MaxUint64); ctx.Err() == nil; {
		var pause <-chan time.Time // nil: until it is woken
		if k.waiting.Load() > 0 && k.Has(min(below, k.old.Load())) && !k.Has(k.old.Load()) {
			below = math.MaxUint64 // the end of an era does not wait for the beacons of earlier keys
		}
		if gap, found := k.lastGap(min(below, k.old.Load())); found {
			from := max(gap.From, gap.To-min(gap.To, MaxGroup-1))
			for k.conf.Keys.Of(from) != k.conf.Keys.Of(gap.To) {
				from++
			}
			began := time.Now()
			g := k.fill(ctx, from, gap.To, &Group{Due: gap.To})
			if below = from - 1; g.Done() || g.grown { // pruned ones come a few at a time
				pauses.Reset()
				k.rest(ctx, min(time.Since(began), longestPause))
				continue
			}
			pause = time.After(pauses.Next())
		} else if below != math.MaxUint64 {
			below = math.MaxUint64
			continue
		}
		select {
		case <-pause:
		case <-k.wake:
			below = math.MaxUint64
		case <-ctx.Done():
		}
	}
}

// rest leaves processors and peers to other work, unless somebody waits.
func (k *Keeper) rest(ctx context.Context, d time.Duration) {
	if k.waiting.Load() == 0 {
		_ = pace.Sleep(ctx, d)
	}
}

// fill makes a group of those blocks from one to another that lack their beacons, and tries once to get these.
func (k *Keeper) fill(ctx context.Context, from, to uint64, g *Group) *Group {
	g.keeper, g.Key, g.Urgent = k, k.conf.Keys.Of(from), k.waiting.Load() > 0
	var absent []uint64
	for h := from; h <= to; h++ {
		held := k.conf.Store.HasBlock(h)
		if !held {
			absent = append(absent, h)
		}
		if _, known := k.conf.Reader.StoredBeacon(h); !known && (held || k.conf.Store.IsKept(h)) {
			g.missing = append(g.missing, h)
		}
	}
	if !g.New {
		g.takeUnverified()
	}
	if !g.Done() {
		k.conf.Fetch(ctx, g)
	}
	open := slices.Concat(absent, g.missing, []uint64{to + 1})
	slices.Sort(open)
	for _, h := range open {
		if from < h {
			k.finish(from, h-1)
		}
		from = h + 1
	}
	k.progress.Signal()
	return g
}

// finish records that the blocks from one to another need no more work.
func (k *Keeper) finish(from, to uint64) {
	k.mu.Lock()
	k.done = k.done.with(from, to)
	var record []byte
	if k.unsaved += to + 1 - from; k.unsaved >= progressStep {
		k.unsaved, record = 0, codec.Marshal(k.done)
	}
	k.mu.Unlock()
	if record != nil && logstore.HasRoom(k.conf.Store) {
		_ = k.conf.Store.SetMeta(progressName, record) // a store that fails says so elsewhere
	}
}
