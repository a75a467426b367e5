package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"slices"
	"strings"
)

// Notes are meta records of which a long log has many: the openings of sealed values, each [BeaconNote], and certificates by later keys.
// They do not change, and peers have them too. So they are in segments, numbered as they come, and a start does not read them.
var notePrefixes = []string{"opening-", "beacon-", "resigned-"}

// noteBit marks the number of a note in [hashes].
const noteBit = 1 << 63

func isNote(key []byte) bool {
	return key[0] == metaKey && slices.ContainsFunc(notePrefixes, func(prefix string) bool { return bytes.HasPrefix(key[1:], []byte(prefix)) })
}

// note returns the data of one. If it is damaged, it is listed as corrupt, and not found.
func (s *Store) note(key []byte) ([]byte, error) {
	if e, there := s.recent.get(key); there {
		return e.found()
	}
	numbers, err := s.hashes.find(key)
	for _, n := range numbers {
		if n&noteBit == 0 {
			break
		}
		switch e, err := s.noteAt(n &^ noteBit); {
		case err != nil:
			return nil, err
		case bytes.Equal(e.key, key):
			return e.found()
		}
	}
	if err != nil {
		return nil, err
	}
	return nil, ErrNotFound
}

// noteAt returns an entry without a key if the note is lost.
func (s *Store) noteAt(number uint64) (e entry, err error) {
	if _, resolved := s.recent.get(numberKey(noteKey, number)); resolved || number > s.noted.Load() {
		return e, nil
	}
	got, err := s.notes.get(noteKey, number)
	if errors.Is(err, ErrDamaged) {
		c := Corruption{Kind: KindNote}
		binary.BigEndian.PutUint64(c.Digest[:], number)
		_ = s.Corrupt(c, err)
		return e, nil
	}
	return onlyEntry(got.data), unlessNotFound(err)
}

// eachNote visits the notes in the segments after a number, the oldest first.
func (s *Store) eachNote(after uint64, visit func(number uint64, e entry) error) error {
	for n := after + 1; n <= s.noted.Load(); n++ {
		e, err := s.noteAt(n)
		if err == nil && e.key != nil {
			err = visit(n, e)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// addNotes adds those whose names begin with a prefix.
func (v *view) addNotes(prefix string) error {
	if !slices.ContainsFunc(notePrefixes, func(p string) bool { return strings.HasPrefix(p, prefix) || strings.HasPrefix(prefix, p) }) {
		return nil
	}
	all := layer{}
	err := v.store.eachNote(0, func(_ uint64, e entry) error {
		if bytes.HasPrefix(e.key[1:], []byte(prefix)) {
			all.put(e)
		}
		return nil
	})
	all.put(v.recent...)
	v.recent = all.sorted()
	return err
}

// writeNotes appends the notes among some entries, and returns how many there are then.
func (s *Store) writeNotes(entries []entry, count uint64) (uint64, error) {
	var items []item
	keys := map[uint64][]byte{}
	for _, e := range entries {
		if e.key[0] == noteKey {
			items = append(items, item{kind: noteKey, number: number(e.key, 0)})
		} else if isNote(e.key) {
			count++
			items, keys[count] = append(items, item{noteKey, count, encodeEntries(nil, []entry{e})}), e.key
		}
	}
	if err := s.notes.append(items); err != nil {
		return 0, err
	}
	s.noted.Store(count)
	for n, key := range keys {
		s.hashes.add(key, n|noteBit)
	}
	return count, nil
}
