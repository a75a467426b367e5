// Package idindex finds values by their ids. It is derived from the blocks, so whatever is missing or damaged is built again.
//
// The newest blocks are in a table in memory. A full table becomes a run: a file with the sorted entries of a range of
// blocks, which never changes. Runs of neighbouring ranges are merged, so there are only logarithmically many. An
// entry has a short keyed hash of the id, so the index names candidates, and the caller compares their ids.
package idindex

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/binary"
	"log/slog"
	"math"
	"slices"
	"sync"
	"time"

	"abad/api"
	"abad/batch"
	"abad/bft"
	"abad/internal/base/pace"
)

// Log is what is indexed.
type Log interface {
	// Height is the last block.
	Height() uint64
	// Skipped returns the first and last block of each range without values, in ascending order. They may get them later.
	Skipped() [][2]uint64
	WaitHeight(ctx context.Context, height uint64) error
	Hash(height uint64) (bft.Hash, error)
	// IDs visits the values of a block that are not pruned. It returns how many bytes it has read, and fails for a block that
	// is skipped.
	IDs(height uint64, visit func(index uint64, id batch.ValueID)) (bytes int, err error)
}

// MaxCandidates is how many positions one lookup names at most. Only a faulty node or client puts more values under one id.
const MaxCandidates = 16

// Index is the index of a log. It is safe for concurrent use.
type Index struct {
	dir     string
	log     Log
	logger  *slog.Logger
	limits  limits
	work    chan struct{} // capacity 1: wakes the builder
	changed pace.Broadcast
	ended   chan struct{}
	refused time.Time // when a merge last met a quota; only the builder uses it

	// These are set before tail is.
	key    [16]byte // clients choose the ids, and must not be able to choose their hashes
	cipher cipher.Block

	mu   sync.RWMutex
	runs []*run // ascending and disjoint, and before tail
	tail *table // nil unless the index runs
	// No run is made of a block without values, so one that gets them is a gap.
	skipped []span     // what [Log.Skipped] was lately
	first   uint64     // the first block with values
	refresh sync.Mutex // held while these are read and set
}

// limits say when a table is full. They bound its memory, and what is read again after a crash.
type limits struct{ values, bytes, blocks int }

// New returns the index in a directory. It knows nothing until [Index.Run] is called.
func New(dir string, log Log, logger *slog.Logger) *Index {
	return &Index{
		dir: dir, log: log, logger: logger, limits: limits{values: 1 << 17, bytes: 64 << 20, blocks: 4096},
		work: make(chan struct{}, 1), ended: make(chan struct{}),
	}
}

// Run keeps the index up to date until ctx ends. Call it once.
func (x *Index) Run(ctx context.Context) {
	defer close(x.ended)
	x.open()
	var building sync.WaitGroup
	building.Go(func() { x.build(ctx) })
	x.follow(ctx)
	building.Wait()
	x.flush(0)
	x.update(func() {
		for _, r := range x.runs {
			r.close()
		}
		x.runs, x.tail = nil, nil
	})
}

// open takes the runs that belong to this log, and begins a table after its last block.
func (x *Index) open() {
	runs := openRuns(x.dir, x.log, x.logger)
	if rand.Read(x.key[:]); len(runs) > 0 {
		x.key = runs[0].key
	}
	x.cipher, _ = aes.NewCipher(x.key[:]) // the size is right
	next := x.log.Height() + 1
	if len(runs) > 0 {
		next = max(next, runs[len(runs)-1].last+1)
	}
	x.readSkipped()
	x.update(func() { x.runs, x.tail = runs, newTable(next) })
}

// Refresh makes the index look for blocks that have got their values.
func (x *Index) Refresh() { x.readSkipped() }

func (x *Index) readSkipped() (skipped []span) {
	x.refresh.Lock()
	defer x.refresh.Unlock()
	for _, s := range x.log.Skipped() {
		skipped = append(skipped, span{s[0], s[1]})
	}
	if first := firstWithValues(skipped); !slices.Equal(skipped, x.skipped) || first != x.first {
		if x.update(func() { x.skipped, x.first = skipped, first }); x.LastGap() > 0 {
			pace.Wake(x.work)
		}
	}
	return skipped
}

// around returns the span that contains a block.
func around(spans []span, height uint64) (_ span, found bool) {
	for _, s := range spans {
		if s.first <= height && height <= s.last {
			return s, true
		}
	}
	return span{}, false
}

func firstWithValues(skipped []span) uint64 {
	if len(skipped) > 0 && skipped[0].first == 1 {
		return skipped[0].last + 1
	}
	return 1
}

// LastSkipped returns the last block that the index takes to be without values; 0 if there is none.
func (x *Index) LastSkipped() (height uint64) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	for _, s := range x.skipped {
		height = s.last
	}
	return height
}

// withValues yields the parts of a span that are not skipped, and reports whether to go on. The caller holds the lock.
func (x *Index) withValues(s span, yield func(span) bool) bool {
	for _, skipped := range x.skipped {
		if before := s.within(span{1, skipped.first - 1}); before.len() > 0 && !yield(before) {
			return false
		}
		s.first = max(s.first, skipped.last+1)
	}
	return s.len() == 0 || yield(s)
}

func (x *Index) update(change func()) {
	x.mu.Lock()
	change()
	x.mu.Unlock()
	x.changed.Signal()
}

// hasher hashes ids. AES is a keyed hash for 16 bytes, and the fastest that is the same after a restart.
type hasher struct {
	cipher cipher.Block
	block  [16]byte
}

func (h *hasher) hash(id batch.ValueID) uint64 {
	h.block = id
	h.cipher.Encrypt(h.block[:], h.block[:])
	return binary.LittleEndian.Uint64(h.block[:]) >> (64 - hashBits)
}

// Lookup returns the first of the values whose id may be in the log at or after a position, and the earliest positions
// that may have it. If there is none, i is len(vs). gap is the first block from there on that was not searched.
func (x *Index) Lookup(from api.Position, vs ...batch.Value) (i int, candidates []api.Position, gap uint64) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if first := max(x.first, 1); from.Block < first {
		from = api.Position{Block: first}
	}
	if x.tail == nil {
		return len(vs), nil, from.Block
	}
	h := hasher{cipher: x.cipher}
	var found []entry
	for ; i < len(vs); i++ {
		want := entry{h.hash(vs[i].ID), from.Block<<indexBits + from.Index}
		for _, r := range x.runs {
			var err error
			if found, err = r.find(want, found); err != nil {
				x.damaged(r, err)
			}
		}
		if found = x.tail.find(want, found); len(found) > 0 {
			break
		}
	}
	for _, e := range found[:min(len(found), MaxCandidates)] {
		candidates = append(candidates, e.position())
	}
	x.withValues(span{max(x.tail.last+1, from.Block), math.MaxUint64 - 1}, func(s span) bool { gap = s.first; return false })
	for s := range x.unsearched {
		if s.last >= from.Block {
			gap = min(gap, max(s.first, from.Block))
		}
	}
	return i, candidates, gap
}

const rebuilt = "a part of the id index is damaged and is being rebuilt"

// damaged leaves a run to the builder.
func (x *Index) damaged(r *run, why error) {
	if !r.damaged.Swap(true) {
		x.logger.Warn(rebuilt, "err", why)
		pace.Wake(x.work)
	}
}

// Missing returns how many of the blocks from first to last have values that are not indexed.
func (x *Index) Missing(first, last uint64) uint64 {
	x.mu.RLock()
	defer x.mu.RUnlock()
	return x.missing(span{first, last})
}

func (x *Index) missing(s span) (blocks uint64) {
	if s.first = max(s.first, x.first, 1); x.tail == nil {
		return s.len()
	}
	for gap := range x.unsearched {
		blocks += gap.within(s).len()
	}
	x.withValues(span{x.tail.last + 1, s.last}.within(s), func(part span) bool { blocks += part.len(); return true })
	return blocks
}

// LastGap returns the last block that has to be indexed although later ones are; 0 if there is none.
func (x *Index) LastGap() (height uint64) {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if x.tail != nil {
		for gap := range x.gaps {
			height = gap.last
		}
	}
	return height
}

// gaps yields the blocks before the tail that have values and no run. The caller holds the lock.
func (x *Index) gaps(yield func(span) bool) {
	next := x.first
	for _, r := range x.runs {
		if next < r.first && !x.withValues(span{next, r.first - 1}, yield) {
			return
		}
		next = max(next, r.last+1)
	}
	if next < x.tail.first {
		x.withValues(span{next, x.tail.first - 1}, yield)
	}
}

// unsearched yields the gaps and the damaged runs. The caller holds the lock.
func (x *Index) unsearched(yield func(span) bool) {
	for _, r := range x.runs {
		if r.damaged.Load() && !yield(r.span) {
			return
		}
	}
	x.gaps(yield)
}

// Await waits until the blocks from first to last are indexed, ctx ends, or [Index.Run] has returned.
func (x *Index) Await(ctx context.Context, first, last uint64) {
	_ = x.changed.WaitOrStop(ctx, x.ended, nil, func() bool { return x.Missing(first, last) == 0 })
}

// follow puts new blocks into the tail. One that cannot be read becomes a gap.
func (x *Index) follow(ctx context.Context) {
	var entries []entry
	h := &hasher{cipher: x.cipher}
	for ctx.Err() == nil && x.log.WaitHeight(ctx, x.tail.last+1) == nil {
		next, height := x.tail.last+1, x.log.Height() // a block is skipped before it is stored
		if gap, skipped := around(x.readSkipped(), next); skipped {
			x.flush(min(gap.last, height) - x.tail.last)
			continue
		}
		var bytes int
		var err error
		if entries, bytes, err = x.read(h, next, entries[:0]); err != nil {
			x.flush(1)
			continue
		}
		if x.update(func() { x.tail.add(entries, bytes) }); x.tail.full(x.limits) {
			x.flush(0)
		}
	}
}

// read appends the entries of a block.
func (x *Index) read(h *hasher, height uint64, entries []entry) (_ []entry, bytes int, err error) {
	bytes, err = x.log.IDs(height, func(index uint64, id batch.ValueID) {
		entries = append(entries, entry{h.hash(id), height<<indexBits | index})
	})
	return entries, bytes, err
}

// flush makes a run of the tail, and begins the next one after so many blocks. If the run cannot be written, its blocks
// are a gap, and the builder says why.
func (x *Index) flush(skip uint64) {
	r, _ := x.writeTable(x.tail)
	x.update(func() {
		x.insert(r)
		x.tail.reset(x.tail.last + 1 + skip)
	})
	pace.Wake(x.work)
}

// insert adds a run, unless it is nil. The caller holds the lock.
func (x *Index) insert(r *run) {
	if r != nil {
		at, _ := slices.BinarySearchFunc(x.runs, r, compareRuns)
		x.runs = slices.Insert(x.runs, at, r)
	}
}
