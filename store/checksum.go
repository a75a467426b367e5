package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"time"

	"github.com/dgraph-io/badger/v4"

	"abad/batch"
	"abad/bft"
)

// Badger's own checksums are not enough. It checks no table while it runs, and a compaction gives a
// wrong byte a good checksum. So each record has one of its own, from the moment it leaves memory.
//
// It is kept in the field for the record's expiry, as a time 60,000 years from now. So values are not copied,
// and releases without checksums can still use the store. What they write gets its checksums at the next Open.

const neverExpires = 1 << 41

// checksum returns the CRC-32C of a record, as an expiry. It covers the version, which says which of two records counts.
func checksum(key, value []byte, version uint64) uint64 {
	sum := crc32.Update(uint32(version)^uint32(version>>32), castagnoli, key)
	return neverExpires | uint64(crc32.Update(sum, castagnoli, value))
}

// record is the value of a key, in memory or in badger.
type record struct {
	store *Store
	data  []byte
	item  *badger.Item // nil: the value is data
}

var (
	errChecksum = errors.New("checksum mismatch")
	errDigest   = errors.New("digest mismatch")
)

// value calls fn with the value, which is valid during the call. A damaged one is an error, see [Store.badRecord].
func (r record) value(fn func([]byte) error) error {
	if r.item == nil {
		return fn(r.data)
	}
	called := false
	err := r.item.Value(func(data []byte) error {
		if !r.matches(data) {
			return errChecksum
		}
		called = true
		return fn(data)
	})
	if err != nil && !called {
		return r.store.badRecord(r.item.Key(), err)
	}
	return err
}

// matches reports whether data is what was written. If badger cannot read a value, it gives an empty one.
func (r record) matches(data []byte) bool {
	switch key, sum := r.item.Key(), r.item.ExpiresAt(); {
	case sum != 0:
		return sum == checksum(key, data, r.item.Version())
	case len(key) == len(digestKey(bft.Hash{})) && key[0] == batchKey:
		return batch.Digest(data) == bft.Hash(key[1:])
	}
	return !r.store.checked && (len(data) > 0 || r.item.ValueSize() == 0)
}

// size returns the size of the value. In badger it can be a few bytes off.
func (r record) size() int {
	if r.item == nil {
		return len(r.data)
	}
	return int(r.item.ValueSize())
}

// loadFolded returns the number of the last write that badger has, and finds out whether all records have checksums: they
// do if this one has. It is in every transaction, so its version shows that no later one is hidden.
func (s *Store) loadFolded() (folded uint64, err error) {
	err = s.find(foldedKey, func(r record) error {
		if s.options.format == format && r.item.Version() != s.durable.Load() {
			return damaged("the tables", "transaction %d is incomplete", s.durable.Load())
		}
		return r.value(func(data []byte) error {
			if len(data) != 8 {
				return damaged("the tables", "the number of the last write has %d bytes", len(data))
			}
			folded, s.checked = binary.BigEndian.Uint64(data), r.item.ExpiresAt() != 0
			return nil
		})
	})
	if errors.Is(err, ErrNotFound) && s.durable.Load() > 0 {
		err = damaged("the tables", "they contain transactions, but not the number of the last write")
	}
	return folded, err
}

// progressPause is how often long work says how far it is.
const progressPause = 5 * time.Second

// addChecksums rewrites the records that have none. Batches stay as they are, because their names are their checksums. So
// this takes little room, and goes on where it was after a crash.
func (s *Store) addChecksums() error {
	if err := s.fold(nil, size{}); err != nil {
		return err
	}
	height, _, err := s.last(blockKey)
	if err != nil {
		return err
	}
	if height > 0 {
		s.options.Log.Info("adding checksums to the store of an earlier release", "blocks", height)
	}
	done, said := 0, time.Now()
	for from := []byte{0}; from != nil; {
		var w write
		if from, err = s.collectUnchecked(&w, from); err == nil {
			err = s.fold(w.entries, w.size())
		}
		if err != nil {
			return err
		}
		s.db.SetDiscardTs(s.durable.Load()) // there are no readers yet
		if done += len(w.entries); time.Since(said) > progressPause {
			said = time.Now()
			s.options.Log.Info("adding checksums", "records", done, "of_at_most", s.countRecords())
		}
	}
	if err := s.endNames(1, height); err != nil {
		return err
	}
	s.replayedFrom = height + 1
	return s.beginCensus()
}

// collectUnchecked adds records without a checksum to w, from a key on. It returns the key to go on with, or nil.
func (s *Store) collectUnchecked(w *write, from []byte) (next []byte, err error) {
	err = s.scan(nil, from, func(key []byte, r record) error {
		switch {
		case w.halfFull():
			next = bytes.Clone(key)
			return errStop
		case r.item.ExpiresAt() != 0 || key[0] == batchKey || key[0] == ownKey:
			return nil
		}
		return unlessCorrupt(r.value(func(data []byte) error {
			w.set(bytes.Clone(key), bytes.Clone(data))
			return nil
		}))
	})
	if err != nil {
		return nil, fmt.Errorf("add checksums: %w", err)
	}
	return next, nil
}

func (s *Store) countRecords() (count int) {
	for _, t := range s.db.Tables() {
		count += int(t.KeyCount)
	}
	return count
}
