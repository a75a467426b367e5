package app

import (
	"bytes"
	"encoding/binary"
	"iter"
	"slices"
	"strings"

	"github.com/zeebo/blake3"

	"abad/bft"
)

// state is a version of the database with changes on top that are not in it yet.
type state struct {
	txn    *version
	recent map[string][]byte // nil: deleted
	keys   []string          // those of recent, sorted
	undo   []change          // what the current command has changed in recent
	size   int               // of recent: what writeCost counts for each change
	err    error             // the database failed, so no answer can be trusted
}

// change is what recent had before.
type change struct {
	key   string
	value []byte
	had   bool
}

func newState(txn *version) *state { return &state{txn: txn, recent: map[string][]byte{}} }

// entryCost is what a small entry costs the database beyond its bytes.
const entryCost = 128

func writeCost(key string, value []byte) int { return len(key) + len(value) + entryCost }

func (s *state) get(key string) []byte {
	if value, ok := s.recent[key]; ok {
		return bytes.Clone(value)
	}
	return s.stored(key)
}

// stored returns what the database has.
func (s *state) stored(key string) []byte {
	value, err := s.txn.get(key)
	if err != nil {
		s.fail(err)
	}
	return value
}

// fail ends what is under way. The application cannot hide it: the caller looks at err.
func (s *state) fail(err error) {
	s.err = err
	panic(err)
}

// attempt calls fn, which may call methods that end with fail.
func (s *state) attempt(fn func()) (err error) {
	defer func() {
		if s.err != nil {
			recover()
			err = s.err
		}
	}()
	fn()
	return nil
}

// set sets a key, or deletes it if value is nil. It keeps value.
func (s *state) set(key string, value []byte) {
	before, had := s.recent[key]
	s.undo = append(s.undo, change{key, before, had})
	if !had {
		at, _ := slices.BinarySearch(s.keys, key)
		s.keys = slices.Insert(s.keys, at, key)
	}
	s.recent[key] = value
	s.size += writeCost(key, value)
}

// keep makes the changes of the current command final.
func (s *state) keep() { s.undo = s.undo[:0] }

// altered reports whether the current command has given a key another value.
func (s *state) altered() bool {
	return slices.ContainsFunc(s.undo, func(c change) bool {
		if !c.had {
			c.value = s.stored(c.key)
		}
		return !same(c.value, s.recent[c.key])
	})
}

// same compares values, of which nil is none.
func same(a, b []byte) bool { return (a == nil) == (b == nil) && bytes.Equal(a, b) }

// revert undoes the changes of the current command.
func (s *state) revert() {
	for _, c := range slices.Backward(s.undo) {
		s.size -= writeCost(c.key, s.recent[c.key])
		if c.had {
			s.recent[c.key] = c.value
			continue
		}
		delete(s.recent, c.key)
		at, _ := slices.BinarySearch(s.keys, c.key)
		s.keys = slices.Delete(s.keys, at, at+1)
	}
	s.keep()
}

// scan iterates over the keys with a prefix, from a key on, as they are when it begins. It reads page by page, so nothing
// of the database is open while the loop's body runs, which may be the application's and never come back.
func (s *state) scan(prefix, from string) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		recent := s.changed(prefix, from)
		var stored []change
		for next, size := from, firstPage; ; {
			if len(stored) == 0 && next != "" {
				stored, next = s.page(prefix, next, size)
				size = min(8*size, lastPage)
			}
			var c change
			switch {
			case len(recent) > 0 && (len(stored) == 0 || recent[0].key <= stored[0].key):
				if len(stored) > 0 && recent[0].key == stored[0].key {
					stored = stored[1:]
				}
				c, recent = change{key: recent[0].key, value: bytes.Clone(recent[0].value)}, recent[1:]
			case len(stored) > 0:
				c, stored = stored[0], stored[1:]
			default:
				return
			}
			if c.value != nil && !yield(c.key, c.value) {
				return
			}
		}
	}
}

// Pages have so many entries, or fewer if these have MaxWrites bytes. Many loops end after the first entry.
const firstPage, lastPage = 4, 1024

// page returns stored entries, and the key after them, or "".
func (s *state) page(prefix, from string, most int) (list []change, next string) {
	c := s.txn.cursor(prefix, from)
	defer c.close()
	for size := 0; ; {
		key, value, err := c.next()
		if err != nil {
			s.fail(err)
		}
		if key == "" || len(list) == most || size >= MaxWrites {
			return list, key
		}
		list = append(list, change{key: key, value: value})
		size += len(value)
	}
}

// changed returns the part of recent that scan goes over.
func (s *state) changed(prefix, from string) (list []change) {
	at, _ := slices.BinarySearch(s.keys, from)
	for _, key := range s.keys[at:] {
		if !strings.HasPrefix(key, prefix) {
			break
		}
		list = append(list, change{key: key, value: s.recent[key]})
	}
	return list
}

// sum is the hash of a set of keys and values that can follow each change: LtHash with
// 1,024 numbers of 16 bits (Bellare and Micciancio, "A New Paradigm for Collision-Free
// Hashing"; Lewi et al., "Securing Update Propagation with Homomorphic Hashing"). Each
// pair is hashed to 1,024 numbers, and the sum of these is the hash of the set. So the
// order of changes does not matter, and a change costs the same in a state of any size.
type sum [1024]uint16

const sumSize = 2 * len(sum{})

func (s *sum) add(key string, value []byte) { s.change(key, value, 1) }

func (s *sum) remove(key string, value []byte) { s.change(key, value, ^uint16(0)) }

func (s *sum) change(key string, value []byte, sign uint16) {
	h := blake3.New()
	h.Write(binary.AppendUvarint(nil, uint64(len(key)))) // so that no other pair has the same bytes
	h.WriteString(key)
	h.Write(value)
	var digits [sumSize]byte
	h.Digest().Read(digits[:]) // never fails
	for i := range s {
		s[i] += sign * binary.LittleEndian.Uint16(digits[2*i:])
	}
}

func (s *sum) bytes() []byte {
	data := make([]byte, 0, sumSize)
	for _, n := range s {
		data = binary.LittleEndian.AppendUint16(data, n)
	}
	return data
}

func (s *sum) load(data []byte) {
	for i := range s {
		s[i] = binary.LittleEndian.Uint16(data[2*i:])
	}
}

func (s *sum) hash() bft.Hash { return bft.Sum(s.bytes()) }
