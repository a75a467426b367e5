package store

import (
	"encoding/binary"
	"errors"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/y"
)

// To collect garbage, badger copies the live entries of a value log file, and deletes it. That has two flaws. It stops at a damaged
// entry, and deletes all later ones. And it copies a deleted record that no compaction has seen yet, which can bring it
// back: the census would take that for damage. So the store first overwrites both with entries that nothing refers to.

// discardFile has, for each value log file, its number and its bytes of garbage (uint64 each).
const discardFile = "DISCARD"

// nextToCollect returns the path of the file that badger would collect, or "".
func nextToCollect(dir string) (path string, err error) {
	f, err := os.OpenFile(filepath.Join(dir, discardFile), os.O_RDWR, 0)
	if err != nil {
		return "", err
	}
	defer f.Close()
	var most uint64
	var size int64
	for at, slot := int64(0), make([]byte, 16); ; at += 16 {
		if n, _ := f.ReadAt(slot, at); n < len(slot) || [16]byte(slot) == [16]byte{} {
			break
		}
		file, garbage := filepath.Join(dir, valuesName(binary.BigEndian.Uint64(slot))), binary.BigEndian.Uint64(slot[8:])
		if garbage <= most {
			continue
		}
		info, err := os.Stat(file)
		if errors.Is(err, fs.ErrNotExist) { // if its number is damaged, badger would look for it for ever
			_, err = f.WriteAt(make([]byte, 8), at+8)
		} else if err == nil {
			path, most, size = file, garbage, info.Size()
		}
		if err != nil {
			return "", err
		}
	}
	newest, err := newestValues(dir)
	if float64(most) < garbageRatio*float64(size) || logNumber(path) == newest {
		return "", err
	}
	return path, err
}

// prepareCollection makes the next file safe to collect. It reports false if there is none, or not now.
func (s *Store) prepareCollection() (ready bool, err error) {
	path, err := nextToCollect(s.dir)
	if path == "" || err != nil {
		return false, err
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return false, err
	}
	spans, err := s.unsafeSpans(data)
	if len(spans) == 0 || err != nil || !s.outlastReaders() { // they may have found a record before it was deleted
		return len(spans) == 0 && err == nil, err
	}
	f, err := os.OpenFile(path, os.O_WRONLY, 0)
	if err != nil {
		return false, err
	}
	for _, span := range spans {
		if _, err = f.WriteAt(filler(span[1]-span[0]), int64(span[0])); err != nil {
			break
		}
	}
	err = errors.Join(err, f.Close())
	return err == nil, err
}

const (
	// minFiller is less than any entry in the value log.
	minFiller = 32
	// maxSought limits the work for each byte after a damaged entry. A longer entry directly after it is lost with it.
	maxSought = 2 << 20
)

// unsafeSpans returns the beginning and the end of what is damaged in a value log file, and of the deleted records in the census.
func (s *Store) unsafeSpans(data []byte) (spans [][2]int, err error) {
	defer s.blameTables(&err)
	txn := s.snapshot()
	defer txn.Discard()
	for at := logHead; at < len(data); {
		size, _, _ := entryAt(data[at:])
		if size == 0 {
			for size = minFiller; at+size < len(data); size++ {
				if next, _, _ := entryAt(data[at+size : min(at+size+maxSought, len(data))]); next > 0 {
					spans = append(spans, [2]int{at, at + size})
					break
				}
			}
		} else if head, _, keyLen, _ := entryHead(data[at:]); size >= minFiller && keyLen > 8 && slices.Contains(counted, data[at+head]) {
			if _, err := txn.Get(y.ParseKey(data[at+head:][:keyLen])); errors.Is(err, badger.ErrKeyNotFound) {
				spans = append(spans, [2]int{at, at + size})
			}
		}
		at += size
	}
	return spans, nil
}

// filler returns an entry of this size, whose key the store never has.
func filler(size int) []byte {
	for key := 9; ; key++ { // at some sizes the length of the value takes a byte more
		for lenBytes := 1; lenBytes <= binary.MaxVarintLen32; lenBytes++ {
			value := size - 4 - lenBytes - key - crcSize
			head := append(binary.AppendUvarint([]byte{0, 0, byte(key)}, uint64(value)), 0)
			if len(head) == 4+lenBytes {
				entry := append(head, make([]byte, key+value)...)
				return binary.BigEndian.AppendUint32(entry, crc32.Checksum(entry, castagnoli))
			}
		}
	}
}
