package store

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
)

// A few blocks are kept among those that are dropped or skipped. They have records of their own, since their segments are gone.

// keptKey is the key of the record, the certificate or the beacon of a kept block.
func keptKey(family byte, height uint64) []byte { return fmt.Append(keptPrefix(family), height) }

func keptPrefix(family byte) []byte { return namedKey(string([]byte{0, family})) }

func keptHeight(key []byte) (height uint64, valid bool) {
	height, err := strconv.ParseUint(string(key[len(keptPrefix(0)):]), 10, 64)
	return height, err == nil
}

// Keep stores a single block among those that are dropped or skipped, as if [Store.DropBlocks] had kept it.
func (s *Store) Keep(height uint64, record []byte) error {
	var w write
	w.set(keptKey(blockKey, height), blockEntry{record: record}.encode())
	return s.write(&w)
}

// IsKept reports whether the store has a block only because [Store.DropBlocks] or [Store.Keep] has kept it.
func (s *Store) IsKept(height uint64) bool {
	if s.HasBlock(height) {
		return false
	}
	_, err := s.Block(height)
	return err == nil
}

// DropKept deletes the blocks that were kept, with their certificates and beacons, except for some.
func (s *Store) DropKept(except []uint64) error {
	return s.dropKept(except, blockKey, certificateKey, beaconKey)
}

func (s *Store) dropKept(except []uint64, families ...byte) error {
	i := importing{store: s}
	for _, family := range families {
		err := s.scan(keptPrefix(family), func(key, _ []byte) error {
			if height, valid := keptHeight(key); valid && !slices.Contains(except, height) {
				i.remove(bytes.Clone(key))
			}
			return i.flush(false)
		})
		if err != nil {
			return err
		}
	}
	return i.flush(true)
}
