package store

import (
	"encoding/binary"
	"fmt"
	"slices"
)

// A store can do without a range of blocks, because its peers have dropped them or because it fetches them later. A gap takes no
// space, and no time to step over.

// gapsName is the name of the meta record with the gaps.
const gapsName = "\x00gaps"

// Range is the heights from First to Last.
type Range struct{ First, Last uint64 }

// gaps are in ascending order, with at least one block between two of them.
type gaps []Range

func (g gaps) encode() []byte {
	data, _ := binary.Append([]byte{}, binary.BigEndian, []Range(g)) // a range has a fixed size
	return data
}

func decodeGaps(data []byte) gaps {
	g := make([]Range, len(data)/binary.Size(Range{}))
	_, _ = binary.Decode(data, binary.BigEndian, g)
	return g
}

// around returns the gap that a height is in.
func (g gaps) around(height uint64) (Range, bool) {
	for _, r := range g {
		if r.First <= height && height <= r.Last {
			return r, true
		}
	}
	return Range{}, false
}

// after returns the next height that is in no gap.
func (g gaps) after(height uint64) uint64 {
	if r, in := g.around(height + 1); in {
		return r.Last + 1
	}
	return height + 1
}

// without returns what is left if the heights of a range are taken out.
func (g gaps) without(out Range) (left gaps) {
	for _, r := range g {
		if r.First < out.First {
			left = append(left, Range{r.First, min(r.Last, out.First-1)})
		}
		if r.Last > out.Last {
			left = append(left, Range{max(r.First, out.Last+1), r.Last})
		}
	}
	return left
}

// size returns how many heights the gaps have, and whether a store of some height can have them.
func (g gaps) size(height uint64) (missing uint64, valid bool) {
	for i, r := range g {
		if r.First == 0 || r.First > r.Last || r.Last >= height || i > 0 && r.First <= g[i-1].Last+1 {
			return 0, false
		}
		missing += r.Last - r.First + 1
	}
	return missing, true
}

func (s *Store) skipped() gaps {
	if g := s.gaps.Load(); g != nil {
		return *g
	}
	return nil
}

func (s *Store) inGap(height uint64) bool {
	_, in := s.skipped().around(height)
	return in
}

// Gaps returns the heights that [Block.AfterGap] has skipped, and that were neither filled nor dropped since, in ascending order.
func (s *Store) Gaps() []Range { return s.skipped().without(Range{0, s.headless.Load()}) }

// HasBlock reports whether a block is stored, other than those that [Store.DropBlocks] has kept. It may be corrupt.
func (s *Store) HasBlock(height uint64) bool {
	return height > s.headless.Load() && height <= s.Height() && !s.inGap(height)
}

// Dropped returns the height up to which [Store.DropBlocks] has dropped the blocks.
func (s *Store) Dropped() uint64 { return s.headless.Load() }

// FirstBlock returns the height from which the store has all blocks, or will have.
func (s *Store) FirstBlock() uint64 {
	first := s.headless.Load() + 1
	if g := s.skipped(); len(g) > 0 {
		first = max(first, g[len(g)-1].Last+1)
	}
	return first
}

// Fill stores blocks below the last one, with certificates for some of them, all or nothing unless they share a batch. A block that is
// already here only gets its names, unless they are nil, and the pending batches in Taken. The batches in Gone are listed as the
// block's, and stay as they are. Blocks that [Store.DropBlocks] has dropped are left out. The error can be [ErrHeight].
func (s *Store) Fill(blocks []Block, certificates []Certificate) error {
	s.committing.Lock()
	defer s.committing.Unlock()
	for _, b := range blocks {
		if b.Height == 0 || b.Height > s.Height() {
			return fmt.Errorf("%w: fill in block %d of %d", ErrHeight, b.Height, s.Height())
		}
	}
	blocks, err := untilLastRun(blocks, func(run []Block) error { return s.fillRun(run, nil) })
	if err != nil {
		return err
	}
	return s.fillRun(blocks, certificates)
}

func (s *Store) fillRun(blocks []Block, certificates []Certificate) error {
	w, left := &write{fold: true}, gaps(s.Gaps()) // a gap must not close before the files have its blocks
	var taken []*pending
	for _, b := range blocks {
		switch {
		case len(b.Record) > MaxRecord:
			return tooLarge(len(b.Record))
		case b.Height <= s.headless.Load():
			continue
		}
		if err := s.copyRepeated(b); err != nil {
			return err
		}
		isNew := s.inGap(b.Height)
		if isNew { // it names no batch files, because later blocks have batches in earlier ones
			w.set(numberKey(blockKey, b.Height), blockEntry{taken: slices.Concat(b.Taken, b.Gone), record: b.Record}.encode())
			left = left.without(Range{b.Height, b.Height})
		}
		if b.Height > s.nameless.Load() && (isNew || b.Names != nil) {
			w.set(numberKey(namesKey, b.Height), b.Names)
		}
		taken = append(taken, s.take(w, b)...)
	}
	for _, c := range certificates {
		if _, missing := left.around(c.Height); missing || c.Height == 0 || c.Height > s.Height() {
			return fmt.Errorf("%w: a certificate for block %d, which is not here", ErrHeight, c.Height)
		}
		if c.Height > s.headless.Load() {
			w.set(numberKey(certificateKey, c.Height), c.Data)
		}
	}
	w.setGaps(left)
	w.applied = func() { s.noteTaken(taken) }
	if err := s.write(w); err != nil {
		return fmt.Errorf("fill in %d blocks: %w", len(blocks), err)
	}
	return nil
}

// setGaps leaves no record if there are none, so that earlier releases can restore a backup.
func (w *write) setGaps(g gaps) {
	if len(g) == 0 {
		w.remove(namedKey(gapsName))
	} else {
		w.set(namedKey(gapsName), g.encode())
	}
}
