package store

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"abad/bft"
)

// Batch returns the bytes of a batch. The caller may change them. The error can be
// [ErrNotFound] or [ErrCorrupt].
func (s *Store) Batch(digest bft.Hash) ([]byte, error) { return s.TakenBatch(0, digest) }

// LookBatch calls look with the bytes of a batch, which are valid during the call. This
// saves a copy if they are in memory. The error can be [ErrNotFound].
func (s *Store) LookBatch(digest bft.Hash, look func(data []byte)) error {
	return s.LookTakenBatch(0, digest, look)
}

// TakenBatch is [Store.Batch] for a batch of the block with this height. It needs no search.
func (s *Store) TakenBatch(height uint64, digest bft.Hash) ([]byte, error) {
	data, shared, err := s.readBatch(height, digest)
	if shared {
		data = bytes.Clone(data)
	}
	return data, err
}

// LookTakenBatch is [Store.LookBatch] for a batch of the block with this height.
func (s *Store) LookTakenBatch(height uint64, digest bft.Hash, look func(data []byte)) error {
	data, _, err := s.readBatch(height, digest)
	if err == nil {
		look(data)
	}
	return err
}

// readBatch returns the bytes of a batch, and whether others have them too. height is 0 if no block is known.
func (s *Store) readBatch(height uint64, d bft.Hash) (data []byte, shared bool, err error) {
	pending := s.IsPending(d)
	read := func(b stored, err error) error {
		if err == nil && b.size == inOldStore {
			data, err = s.readOld(d)
		} else if err == nil {
			data, err = s.readStored(b)
		}
		shared = b.data != nil
		return err
	}
	err = s.calls.do(func() error {
		var there error // what is wrong with the block's own copy
		if height > 0 && height <= s.pruned.Load() {
			return ErrNotFound
		}
		if height > 0 && !s.has(takenOf(d)) {
			if there = read(s.storedAt(height, d)); there == nil {
				return nil
			}
		}
		err := read(s.locate(d))
		if errors.Is(err, ErrDamaged) { // it may have been freed, converted or repaired meanwhile
			err = read(s.locate(d))
		}
		switch {
		case !errors.Is(err, ErrNotFound):
		case pending && s.IsPending(d):
			err = damaged(recordsName(s.folded().Records.Generation), "it has lost a record")
		case there != nil && height > s.pruned.Load() && !s.has(takenOf(d)):
			err = there
		}
		return s.corruptIf(Corruption{Kind: KindBatch, Height: height, Digest: d}, err)
	})
	if err != nil {
		return nil, false, fmt.Errorf("batch %s: %w", d.Short(), err)
	}
	return data, shared, nil
}

var (
	// errDropped is the [ErrNotFound] for a batch that a block had taken.
	errDropped = fmt.Errorf("%w", ErrNotFound)
	// errHidden is for a pending batch that was dropped during a conversion. It has neverTaken in its record, which hides the old one.
	errHidden  = fmt.Errorf("%w", ErrNotFound)
	neverTaken = []byte{0}
)

// locate finds a batch by its digest. The error can be [ErrNotFound], errDropped or damage.
func (s *Store) locate(d bft.Hash) (stored, error) {
	old := s.old.Load()
	b, err := s.locateConverted(d)
	if old == nil || err != ErrNotFound {
		return b, err
	}
	if err := old.hasBatch(d); err != ErrNotFound {
		return stored{digest: d, place: place{size: inOldStore}}, err
	}
	return s.locateConverted(d) // it may be by now
}

// locateConverted is locate without the store of an earlier format.
func (s *Store) locateConverted(d bft.Hash) (stored, error) {
	if data, err := s.get(digestKey(d)); !errors.Is(err, ErrNotFound) {
		return inMemory(d, data), err
	}
	if data, err := s.get(placeOf(d)); !errors.Is(err, ErrNotFound) {
		return stored{digest: d, place: decodePlace(data)}, err
	}
	if data, err := s.get(takenOf(d)); len(data) > 0 {
		return stored{}, errHidden
	} else if err == nil {
		return stored{}, errDropped
	}
	heights, err := s.hashes.find(d[:])
	result := cmp.Or(err, ErrNotFound)
	for _, h := range heights {
		if h > s.Height() {
			continue
		}
		b, err := stored{}, error(nil)
		if h > s.pruned.Load() {
			b, err = s.storedAt(h, d)
		}
		if h <= s.pruned.Load() { // it may have been freed meanwhile
			err = s.droppedAt(h, d)
		}
		if b.height = h; err == nil {
			return b, nil
		}
		if result == ErrNotFound {
			result = err
		}
	}
	return stored{}, result
}

// droppedAt returns errDropped if a pruned block has taken a batch. If the block is damaged, the index has to do.
func (s *Store) droppedAt(height uint64, d bft.Hash) error {
	if height <= s.headless.Load() {
		return ErrNotFound
	}
	got, err := s.readAt(blockKey, height)
	if errors.Is(err, ErrDamaged) || slices.Contains(decodeBlock(got.data).taken, d) {
		return errDropped
	}
	return cmp.Or(err, ErrNotFound)
}

// has reports whether there is a record without data. If it cannot be read, the store has failed.
func (s *Store) has(key []byte) bool {
	_, err := s.get(key)
	return err == nil
}

// presence is locate for a caller from outside.
func (s *Store) presence(d bft.Hash) (b stored, err error) {
	err = s.calls.do(func() error { b, err = s.locate(d); return err })
	return b, err
}

// hasBatch counts a damaged batch as there: it is for repair to bring it back.
func (s *Store) hasBatch(digest bft.Hash) (bool, error) {
	_, err := s.presence(digest)
	if _, is := err.(damage); is || err == nil {
		return true, nil
	}
	return false, unlessNotFound(err)
}

// BatchSize returns the approximate size of a batch in bytes, without reading it. It is
// only a few bytes off. The error can be [ErrNotFound].
func (s *Store) BatchSize(digest bft.Hash) (size int, err error) {
	b, err := s.presence(digest)
	if err == nil && b.size == inOldStore || errors.Is(err, ErrDamaged) {
		err = s.LookBatch(digest, func(data []byte) { size = len(data) })
		return size, err
	}
	if err != nil {
		return 0, fmt.Errorf("batch %s: %w", digest.Short(), err)
	}
	return b.size, nil
}

// HasBatch reports whether a batch is on disk. It never waits for a write.
func (s *Store) HasBatch(digest bft.Hash) (bool, error) {
	if s.IsPending(digest) {
		return true, nil
	}
	return s.hasBatch(digest)
}

// WasTaken reports whether a block had taken a batch that was dropped. It forgets that with the block, see [Store.DropBlocks].
func (s *Store) WasTaken(digest bft.Hash) (bool, error) {
	_, err := s.presence(digest)
	if _, is := err.(damage); is {
		return false, nil
	}
	return err == errDropped, unlessNotFound(err)
}

// InBlock reports whether a stored block lists a batch. The batch itself may be pruned, not fetched yet, or pending once more.
func (s *Store) InBlock(digest bft.Hash) (in bool, err error) {
	err = s.calls.do(func() error {
		heights, err := s.hashes.find(digest[:])
		in = slices.ContainsFunc(heights, func(h uint64) bool { return s.HasBlock(h) && s.droppedAt(h, digest) == errDropped })
		return err
	})
	return in, err
}
