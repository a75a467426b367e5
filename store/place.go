package store

import (
	"encoding/binary"
	"errors"
	"fmt"

	"abad/bft"
)

// place is where a batch or a list of names is in the files.
type place struct {
	file uint64
	at   int64
	size int
}

const placeSize = 8 + 8 + 4

func (p place) put(record []byte) {
	binary.BigEndian.PutUint64(record, p.file)
	binary.BigEndian.PutUint64(record[8:], uint64(p.at))
	binary.BigEndian.PutUint32(record[16:], uint32(p.size))
}

// decodePlace returns a place, and the digest of the data there.
func decodePlace(key, record []byte) (p place, digest bft.Hash, err error) {
	switch {
	case key[0] == placeKey && len(record) == placeSize:
		digest = bft.Hash(key[1:])
	case key[0] == namesPlaceKey && len(record) == placeSize+len(digest):
		digest = bft.Hash(record[placeSize:])
	default:
		return p, digest, fmt.Errorf("the record of a place of kind %q has %d bytes", key[:1], len(record))
	}
	return place{
		binary.BigEndian.Uint64(record), int64(binary.BigEndian.Uint64(record[8:])),
		int(binary.BigEndian.Uint32(record[16:])),
	}, digest, nil
}

// place decodes the record of data in a file.
func (r record) place(key []byte) (p place, digest bft.Hash, err error) {
	err = r.value(func(data []byte) error {
		p, digest, err = decodePlace(key, data)
		return err
	})
	return p, digest, err
}

// freedPlaces returns the places whose data is no longer used once these entries are written.
// No other write may run at the same time.
func (s *Store) freedPlaces(entries []entry) (freedPlaces []place, err error) {
	recent := map[string]*place{} // nil: removed
	for _, e := range entries {
		if !inFiles(e.key[0]) {
			continue
		}
		old, known := recent[string(e.key)]
		if !known {
			err := s.lookUp([][]byte{e.key}, func(_ []byte, r record) error {
				p, _, err := r.place(e.key)
				old = &p
				return err
			})
			if err != nil && !errors.Is(err, ErrNotFound) {
				return nil, err
			}
		}
		if old != nil {
			freedPlaces = append(freedPlaces, *old)
		}
		recent[string(e.key)] = nil
		if !e.remove {
			p, _, err := decodePlace(e.key, e.value)
			if err != nil {
				return nil, err
			}
			recent[string(e.key)] = &p
		}
	}
	return freedPlaces, nil
}
