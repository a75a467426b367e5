package store

import (
	"bytes"
	"errors"
	"fmt"
)

// Beacons have a series of their own. They come after their blocks and in any order, and go when these are dropped. Peers have
// them too, so one that is damaged counts as never written. That of a kept block is kept with it.

// Beacon is the beacon of a block, for [Store.PutBeacons].
type Beacon struct {
	Height uint64
	Data   []byte
}

// PutBeacons stores beacons in one write. If one is above the last block, nothing is written, and the error is an [ErrHeight].
func (s *Store) PutBeacons(beacons []Beacon) error {
	if len(beacons) == 0 {
		return nil
	}
	var w write
	for _, b := range beacons {
		if last := s.Height(); b.Height == 0 || b.Height > last {
			return fmt.Errorf("%w: a beacon for block %d of %d", ErrHeight, b.Height, last)
		}
		if s.IsKept(b.Height) {
			w.set(keptKey(beaconKey, b.Height), b.Data)
		} else {
			w.set(numberKey(beaconKey, b.Height), b.Data)
		}
	}
	if err := s.write(&w); err != nil {
		return fmt.Errorf("put %d beacons: %w", len(beacons), err)
	}
	return nil
}

// Beacon returns what [Store.PutBeacons] has stored for a block. The error can be [ErrNotFound].
func (s *Store) Beacon(height uint64) (data []byte, err error) {
	err = s.calls.do(func() error {
		data, err = s.beacon(height)
		return err
	})
	return data, err
}

func (s *Store) beacon(height uint64) ([]byte, error) {
	if !s.HasBlock(height) {
		data, err := s.get(keptKey(beaconKey, height))
		return bytes.Clone(data), err
	}
	if e, there := s.recent.get(numberKey(beaconKey, height)); there {
		return bytes.Clone(e.value), nil
	}
	got, err := s.beacons.peek(beaconKey, height)
	if errors.Is(err, ErrDamaged) { // an empty slot and a missing file look like damage too
		return nil, ErrNotFound
	}
	return got.data, err
}

// BeaconNote returns the name of the meta record that has a beacon in a backup, and so in a restored store. Earlier releases keep
// the beacons of former keys under it.
func BeaconNote(height uint64) string { return fmt.Sprint("beacon-", height) }

func (s *Store) exportBeacon(height uint64, put func(key, value []byte) error) error {
	data, err := s.beacon(height)
	if err != nil || len(data) == 0 {
		return unlessNotFound(err)
	}
	return put(namedKey(BeaconNote(height)), data)
}

// exportKeptBeacon gives the record of a kept block's beacon as a note, so that it is verified like the others.
func exportKeptBeacon(key, data []byte, put func(key, value []byte) error) error {
	if height, valid := keptHeight(key); valid && len(data) > 0 {
		return put(namedKey(BeaconNote(height)), data)
	}
	return nil
}

func (s *Store) writeBeacons(entries []entry) error {
	var items []item
	for _, e := range entries {
		if e.key[0] == beaconKey {
			items = append(items, item{beaconKey, number(e.key, 0), append([]byte{}, e.value...)})
		}
	}
	return s.beacons.append(items)
}
