package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"abad/batch"
)

// namesPart is the maximum size of one record with names of values. It is less than
// MaxRecord, and only after a burst does a block have more.
const namesPart = 4 << 20

// namelessName is the name of the meta record with the last block whose names may have been dropped.
const namelessName = "\x00nameless"

func namesKeys(height, part uint64) [][]byte {
	return [][]byte{pairKey(namesKey, height, part), pairKey(namesPlaceKey, height, part)}
}

// BlockNames returns the names of a block's values as they were stored. The error can
// be [ErrNotFound] or [ErrCorrupt].
func (s *Store) BlockNames(height uint64) (names []byte, err error) {
	if height == 0 || height > s.Height() {
		return nil, fmt.Errorf("names of block %d: %w", height, ErrNotFound)
	}
	for part := uint64(0); err == nil && uint64(len(names)) == part*namesPart; part++ {
		err = s.findOne(namesKeys(height, part), func(key []byte, r record) error {
			return s.asInBackup(key, r, func(_, data []byte) error {
				names = append(names, data...)
				return nil
			})
		})
	}
	if errors.Is(err, ErrNotFound) {
		if !s.checked || height <= s.nameless.Load() {
			return names, nil
		}
		err = s.Corrupt(Corruption{Kind: KindNames, Height: height}, errMissing)
	}
	if err != nil {
		return nil, fmt.Errorf("names of block %d: %w", height, err)
	}
	return names, nil
}

// NamesWere reports whether these are the names that were stored for a block, by what is left of a corrupt record.
func (s *Store) NamesWere(height uint64, names []byte) (were bool) {
	_ = s.findOne(namesKeys(height, 0), func(key []byte, r record) error {
		if key[0] == namesKey {
			were = r.item != nil && r.item.ExpiresAt() == checksum(key, names, r.item.Version())
		} else if _, digest, err := r.place(key); err == nil {
			were = digest == batch.Digest(names)
		}
		return nil
	})
	return were && len(names) < namesPart
}

// DropNames deletes the names of the values of the blocks from height from to height
// last. It does so in steps. next is where the next call must continue; it is last+1 at
// the end. Afterwards [Store.BlockNames] returns no names for these blocks.
func (s *Store) DropNames(from, last uint64) (next uint64, err error) {
	const atOnce = 256 // number of blocks
	var w write
	next = last + 1 // for the case that there are none
	nameless := s.nameless.Load()
	for _, family := range []byte{namesPlaceKey, namesKey} {
		err := s.scan([]byte{family}, numberKey(family, from), func(key []byte, _ record) error {
			if len(key) != len(pairKey(family, 0, 0)) {
				return nil // damaged
			}
			height := number(key, 0)
			if height > last || height >= from+atOnce {
				next = min(next, height)
				return errStop
			}
			w.remove(bytes.Clone(key))
			nameless = max(nameless, height)
			return nil
		})
		if err != nil {
			return from, fmt.Errorf("drop names from block %d on: %w", from, err)
		}
	}
	if len(w.entries) > 0 {
		s.setNameless(&w, nameless)
		if err := s.write(&w); err != nil {
			return from, fmt.Errorf("drop names from block %d on: %w", from, err)
		}
	}
	return next, nil
}

func (s *Store) setNameless(w *write, height uint64) {
	s.nameless.Store(height) // readers must know before the names go
	w.set(namedKey(namelessName), binary.BigEndian.AppendUint64(nil, height))
}

func (s *Store) loadNameless() error {
	data, err := s.get(namedKey(namelessName))
	if err == nil {
		s.nameless.Store(binary.BigEndian.Uint64(data))
	} else if !errors.Is(err, ErrNotFound) {
		return err
	}
	return nil
}

// endNames gives each block from a height on a last part of names that is not full. Earlier releases left out empty ones. It
// begins with the first block that has any.
func (s *Store) endNames(from, to uint64) error {
	var w write
	nameless := s.nameless.Load()
	for h := from; h <= to; h++ {
		part, err := s.firstMissingPart(h)
		switch {
		case err != nil:
			return err
		case part == 0 && h <= nameless+1:
			nameless = max(nameless, h)
		case part >= 0:
			w.names(h, uint64(part), nil)
		}
		if h == to && nameless != s.nameless.Load() {
			s.setNameless(&w, nameless)
		}
		if h == to && len(w.entries) > 0 || w.halfFull() {
			if err := s.write(&w); err != nil {
				return err
			}
			w = write{}
		}
	}
	return nil
}

// firstMissingPart returns -1 if the names of a block have their last part.
func (s *Store) firstMissingPart(height uint64) (part int, err error) {
	for ; ; part++ {
		size := 0
		err := s.findOne(namesKeys(height, uint64(part)), func(key []byte, r record) error {
			if key[0] == namesKey {
				return r.value(func(data []byte) error { size = len(data); return nil })
			}
			p, _, err := r.place(key)
			size = p.size
			return err
		})
		if errors.Is(err, ErrNotFound) {
			return part, nil
		}
		if err != nil || size < namesPart {
			return -1, unlessCorrupt(err)
		}
	}
}
