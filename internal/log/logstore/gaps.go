package logstore

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sort"
	"sync"
	"weak"

	"abad/batch"
	"abad/internal/base/codec"
	"abad/ledger"
	"abad/store"
)

// A store lacks the values of the blocks that it has pruned, and of those that its peers had pruned before it could copy them.
// The first kind is gone for good. The second kind can be filled in.

const (
	// prunedMeta has the last block without its values, and droppedMeta the last one that was pruned here. Earlier releases
	// know only these two.
	prunedMeta  = "pruned"
	droppedMeta = "dropped"
	// gapsMeta has the [gaps], unless prunedMeta says it all.
	gapsMeta = "gaps"

	// MaxGaps is how many ranges a store can lack. Beyond that it gives up the shortest range between two of them.
	MaxGaps = 256
)

// gaps says which values a store lacks.
type gaps struct {
	Dropped uint64 `cbor:"0,keyasint,omitempty"` // the last block that was pruned here
	Lacking Ranges `cbor:"1,keyasint,omitempty"` // with those
}

func prunedUpTo(height uint64) gaps { return gaps{height, Ranges{}.With(1, height)} }

func readGaps(s *store.Store) (g gaps, err error) {
	pruned, err := ReadHeight(s, prunedMeta)
	if err != nil || pruned == 0 {
		return g, err
	}
	data, err := RawMeta(s, gapsMeta)
	if err != nil {
		return g, err
	}
	if len(data) == 0 {
		// The record may have been there a moment ago, and then prunedMeta has changed with it.
		again, err := ReadHeight(s, prunedMeta)
		return prunedUpTo(min(pruned, again)), err
	}
	if err := codec.Unmarshal(data, &g); err != nil {
		return gaps{}, fmt.Errorf("meta %q: %w", gapsMeta, err)
	}
	previous := uint64(0)
	for i, r := range g.Lacking {
		if r.First <= previous || r.First > r.Last || r.Last >= 1<<48 || i >= MaxGaps {
			return gaps{}, fmt.Errorf("meta %q has an invalid range, %d to %d", gapsMeta, r.First, r.Last)
		}
		previous = r.Last + 1
	}
	if g.Dropped >= g.Lacking.Next(1) {
		return gaps{}, fmt.Errorf("meta %q says that block %d is pruned, but not that it is lacking", gapsMeta, g.Dropped)
	}
	return g, nil
}

func (g gaps) write(s *store.Store) error {
	g.Lacking = g.Lacking.With(1, g.Dropped)
	for len(g.Lacking) > MaxGaps {
		between := slices.MinFunc(Ranges{{First: g.Lacking[0].First, Last: g.Lacking.Last()}}.Minus(g.Lacking), func(a, b store.Range) int {
			return cmp.Compare(a.Last-a.First, b.Last-b.First)
		})
		g.Lacking = g.Lacking.With(between.First, between.Last)
	}
	var record []byte
	if g.Lacking.Last() > g.Dropped {
		record = codec.Marshal(g)
	}
	return s.SetMetas([]store.Meta{
		{Name: prunedMeta, Data: binary.BigEndian.AppendUint64(nil, g.Lacking.Last())},
		{Name: droppedMeta, Data: binary.BigEndian.AppendUint64(nil, g.Dropped)},
		{Name: gapsMeta, Data: record},
	})
}

// gapLocks has a mutex for each store whose gaps have changed. The pruner and those who copy blocks do that concurrently.
var gapLocks sync.Map

func changeGaps(s *store.Store, change func(*gaps)) error {
	key := weak.Make(s)
	lock, known := gapLocks.LoadOrStore(key, new(sync.Mutex))
	if !known {
		runtime.AddCleanup(s, gapLocks.Delete, any(key))
	}
	lock.(*sync.Mutex).Lock()
	defer lock.(*sync.Mutex).Unlock()
	g, err := readGaps(s)
	if err != nil {
		return err
	}
	change(&g)
	return g.write(s)
}

// Lacking returns the blocks whose values a store lacks, because they were pruned or skipped.
func Lacking(s *store.Store) (Ranges, error) {
	g, err := readGaps(s)
	return g.Lacking, err
}

// Lacks reports whether a block is one of those.
func Lacks(s *store.Store, height uint64) (bool, error) {
	lacking, err := Lacking(s)
	return lacking.Has(height), err
}

// Skipped returns the lacking blocks that the store's own retention has not reached, so that they can be filled in.
func Skipped(s *store.Store) (Ranges, error) {
	g, err := readGaps(s)
	return g.Lacking.Without(0, g.Dropped), err
}

// SkipValues records that a store does without the values of some blocks. Call it before these blocks, or later ones, are stored.
func SkipValues(s *store.Store, first, last uint64) error {
	return changeGaps(s, func(g *gaps) { g.Lacking = g.Lacking.With(first, last) })
}

// Filled records that the values of some blocks are stored after all. Those that were pruned meanwhile stay so.
func Filled(s *store.Store, first, last uint64) error {
	return changeGaps(s, func(g *gaps) { g.Lacking = g.Lacking.Without(first, last) })
}

// Pruned returns the last block after which the store has all values, or will have; 0: it lacks none.
func Pruned(s *store.Store) (uint64, error) { return ReadHeight(s, prunedMeta) }

// SetPruned records that the values of the blocks up to a height are gone for good. A [Pruner] deletes what is left of them.
func SetPruned(s *store.Store, height uint64) error {
	return changeGaps(s, func(g *gaps) { g.Dropped = max(g.Dropped, height) })
}

// Headless returns the blocks whose headers a store lacks. A few of them may be kept, see [PrunerConfig].Ended.
func Headless(s *store.Store) Ranges {
	first := s.FirstBlock()
	skipped := Ranges(s.Gaps())
	if len(skipped) > 0 {
		first = uint64(sort.Search(int(skipped[0].First), func(h int) bool { return s.HasBlock(uint64(h)) }))
	}
	return skipped.With(1, first-1)
}

// forgetStaleGaps drops the record of the gaps if an earlier release has pruned since it was written.
func forgetStaleGaps(s *store.Store) error {
	g, err := readGaps(s)
	pruned, err2 := Pruned(s)
	if err := errors.Join(err, err2); err != nil || pruned == g.Lacking.Last() {
		return err
	}
	return prunedUpTo(pruned).write(s)
}

// FindGaps is for the store of a follower, before anything else reads it. Earlier releases have recorded only where the last
// gap ends. It finds the blocks before that which have their values, once, and deletes the index of ids in dir, which has not.
func FindGaps(s *store.Store, dir string) error {
	g, err := readGaps(s)
	pruned, err2 := Pruned(s)
	dropped, err3 := ReadHeight(s, droppedMeta)
	if err := errors.Join(err, err2, err3); err != nil || pruned == g.Lacking.Last() && dropped == g.Dropped {
		return err
	}
	g = prunedUpTo(dropped)
	from := dropped + 1 // the first block of the present gap; 0: the last block had its values
	for h := dropped + 1; h <= min(pruned, s.Height()); h++ {
		// A follower stores names only with values that it has checked. An empty block neither begins nor ends a gap.
		names, err := s.BlockNames(h)
		if err != nil && !errors.Is(err, store.ErrCorrupt) && !errors.Is(err, store.ErrNotFound) {
			return err
		}
		switch has := len(names) > 0; {
		case has && from > 0:
			g.Lacking, from = g.Lacking.With(firstWithBatches(s, from, h), h-1), 0
		case !has && from == 0:
			from = h
		}
	}
	if from == 0 {
		from = s.Height() + 1
	}
	g.Lacking = g.Lacking.With(firstWithBatches(s, from, pruned+1), pruned)
	if err := DropIndex(dir); err != nil {
		return err
	}
	return g.write(s)
}

// firstWithBatches returns the first block from one on that needs batches which the store may lack, or end.
func firstWithBatches(s *store.Store, from, end uint64) uint64 {
	for ; from < end; from++ {
		b, err := ReadBlock(s, from)
		if err != nil || b.Header.Values > 0 || !hasBatches(s, b) {
			return from
		}
	}
	return end
}

func hasBatches(s *store.Store, b *ledger.Block) bool {
	for _, t := range b.Batches {
		if has, _ := s.HasBatch(t.Digest); !has {
			return false
		}
	}
	return true
}

// fitsBatches reports whether the store has the batches of a block, with as many values as the block says. The hash of a block does
// not cover these numbers, so a source can hide a skip in them. A pending batch does not count, because it may be dropped again.
func fitsBatches(s *store.Store, b *ledger.Block) bool {
	for _, t := range b.Batches {
		if data, err := s.TakenBatch(b.Header.Epoch, t.Digest); err != nil || batch.Count(data) != int(t.Total) || s.IsPending(t.Digest) {
			return false
		}
	}
	return true
}
