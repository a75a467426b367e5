package store

import (
	"encoding/binary"
	"fmt"
	"strings"

	"abad/bft"
)

// The families of keys. Numbers are big-endian, so badger has them in ascending order.
const (
	metaKey        = 'm' // name                -> data
	batchKey       = 'b' // digest              -> payload of a small batch
	placeKey       = 'f' // digest              -> place of a large batch
	takenKey       = 't' // digest              -> nothing; a block took the batch, which was then dropped
	pendingKey     = 'p' // arrival             -> pendingRecord
	journalKey     = 'j' // epoch, sequence     -> part of the epoch's record stream
	blockKey       = 'B' // height              -> record
	namesKey       = 'i' // height, part        -> names of values
	namesPlaceKey  = 'I' // height, part        -> place of the names, if they are many, and their digest
	certificateKey = 'c' // height              -> certificate
	ownKey         = 's' // name                -> data about badger's part of the store
)

// foldedKey has the number of the last write that badger has. Badger also has all
// earlier writes, and the redo log has the later ones.
var foldedKey = []byte{ownKey, 'f'}

// formatName is the name of the meta record with the format of the database. It begins
// with a zero byte, which callers cannot use in names.
const formatName = "\x00format"

func namedKey(name string) []byte { return append([]byte{metaKey}, name...) }

func digestKey(d bft.Hash) []byte { return append([]byte{batchKey}, d[:]...) }

func placeOf(d bft.Hash) []byte { return append([]byte{placeKey}, d[:]...) }

func takenOf(d bft.Hash) []byte { return append([]byte{takenKey}, d[:]...) }

// inFiles reports whether the records of a family are places in files.
func inFiles(family byte) bool { return family == placeKey || family == namesPlaceKey }

func numberKey(family byte, n uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte{family}, n)
}

func pairKey(family byte, n, m uint64) []byte {
	key := append(make([]byte, 0, 1+8+8), family)
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(key, n), m)
}

// number returns the i-th number in a key.
func number(key []byte, i int) uint64 { return binary.BigEndian.Uint64(key[1+8*i:]) }

// SetMeta stores a small record under a name. The name has 1 to 255 bytes, and none of
// them is zero.
func (s *Store) SetMeta(name string, data []byte) error { return s.SetMetas([]Meta{{name, data}}) }

// Meta is a small record with its name.
type Meta struct {
	Name string
	Data []byte
}

// SetMetas is [Store.SetMeta] for several records, in one write.
func (s *Store) SetMetas(records []Meta) error {
	if len(records) == 0 {
		return nil
	}
	w, err := setMetas(records)
	if err != nil {
		return err
	}
	if err := s.write(w); err != nil {
		return fmt.Errorf("set meta %q: %w", records[0].Name, err)
	}
	return nil
}

func setMetas(records []Meta) (*write, error) {
	w := new(write)
	for _, r := range records {
		if r.Name == "" || len(r.Name) > 255 || strings.Contains(r.Name, "\x00") {
			return nil, fmt.Errorf("set meta %q: a name has 1 to 255 bytes, none of them zero", r.Name)
		}
		w.set(namedKey(r.Name), r.Data)
	}
	return w, nil
}

// Meta returns the record with this name. The error can be [ErrNotFound].
func (s *Store) Meta(name string) ([]byte, error) {
	data, err := s.get(namedKey(name))
	if err != nil {
		return nil, fmt.Errorf("meta %q: %w", name, err)
	}
	return data, nil
}

// Metas calls fn for all records whose names begin with prefix, ordered by name. If fn
// returns an error, Metas stops and returns it. The data is valid during the call.
func (s *Store) Metas(prefix string, fn func(name string, data []byte) error) error {
	key := namedKey(prefix)
	return s.scan(key, key, func(key []byte, r record) error {
		if key[1] == 0 {
			return nil // a record of the store itself
		}
		return r.value(func(data []byte) error { return fn(string(key[1:]), data) })
	})
}

// DropMeta deletes the record with this name.
func (s *Store) DropMeta(name string) error {
	var w write
	w.remove(namedKey(name))
	if err := s.write(&w); err != nil {
		return fmt.Errorf("drop meta %q: %w", name, err)
	}
	return nil
}
