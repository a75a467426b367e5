package store

import (
	"fmt"
)

// BlockNames returns the names of a block's values as they were stored. The error can
// be [ErrNotFound] or [ErrCorrupt].
func (s *Store) BlockNames(height uint64) (names []byte, err error) {
	err = s.calls.do(func() error {
		if height == 0 || height > s.Height() {
			return ErrNotFound
		}
		if height <= s.nameless.Load() {
			return nil
		}
		got, err := s.readAt(namesKey, height)
		if height <= s.nameless.Load() { // they may have been freed meanwhile
			return nil
		}
		names = got.data
		return s.corruptIf(Corruption{Kind: KindNames, Height: height}, unlessNotFound(err))
	})
	if err != nil {
		return nil, fmt.Errorf("names of block %d: %w", height, err)
	}
	return names, nil
}

// NamesWere reports whether these are the names that were stored for a block, by what is left of a corrupt record.
func (s *Store) NamesWere(height uint64, names []byte) bool {
	got, _ := s.names.peek(namesKey, height)
	return got.kind != 0 && got.holds(names)
}

// DropNames deletes the names of the values of the blocks from height from to height
// last. It may do so in steps. next is where the next call must continue; it is last+1 at
// the end. Afterwards [Store.BlockNames] returns no names for these blocks.
func (s *Store) DropNames(from, last uint64) (next uint64, err error) {
	const atOnce = 256 // number of blocks
	var w write
	end := min(last, s.Height())
	next = last + 1
	if nameless := s.nameless.Load(); from > nameless+1 { // the space is free when the names before them are dropped
		for h := from; h <= min(end, from+atOnce-1); h++ {
			w.set(numberKey(namesKey, h), nil)
		}
		if end >= from+atOnce {
			next = from + atOnce
		}
	} else if end > nameless {
		w.mark(namelessName, end)
	}
	if err := s.writeAndFree(&w); err != nil {
		return from, fmt.Errorf("drop names from block %d on: %w", from, err)
	}
	return next, nil
}
