package store

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"

	"abad/internal/base/pace"
)

// Lasting records are meta records that accumulate for ever, and that only this node has: outcomes, and what it has said. They
// begin in [records] like all others. Once there are many, folds move them to the archive.
var lastingPrefixes = []string{"outcome/", "decided/", "closed/", "said/", "agreed/", "stance/", "backed/", "voted/"}

const (
	// firstArchive is how many lasting records begin an archive. Until then, release 0.4.0 can open the store.
	firstArchive = 1 << 15
	// archiveStep is how many are worth a move after that, and how many old ones a fold moves at most.
	archiveStep = 1 << 12
	// archiveBit marks the number of an archived record, in [hashes] and in a [record].
	archiveBit = 1 << 62
	// archivedName is the meta record with the number of archived records.
	archivedName = "\x00archived"
	archiveKind  = 'a'
	// suspectFile exists after both copies have lost a record. It makes a start read the archive, so that it sees the damage too.
	suspectFile = "SUSPECT"
)

func isLasting(key []byte) bool {
	return key[0] == metaKey && slices.ContainsFunc(lastingPrefixes, func(p string) bool { return bytes.HasPrefix(key[1:], []byte(p)) })
}

// mayBeLasting reports whether a key with this prefix can be that of a lasting record.
func mayBeLasting(prefix []byte) bool {
	return len(prefix) == 0 || isLasting(prefix) || slices.ContainsFunc(lastingPrefixes, func(p string) bool {
		return strings.HasPrefix(string(metaKey)+p, string(prefix))
	})
}

// backlog has the lasting records in [records], with their weights.
type backlog struct {
	keys   map[string]int
	weight int
}

// weightOf counts a large record as several, so that a step is limited in bytes too.
func weightOf(size int) int { return 1 + size/maxInline }

func (b *backlog) note(r record) {
	if !isLasting(r.key) {
		return
	}
	b.weight -= b.keys[string(r.key)]
	if delete(b.keys, string(r.key)); r.value == nil {
		return
	}
	if b.keys == nil {
		b.keys = map[string]int{}
	}
	b.keys[string(r.key)] = weightOf(r.size())
	b.weight += weightOf(r.size())
}

// archive has lasting records in segments, numbered as they come, where [hashes] finds them. A start does not read them. A later one
// replaces or removes an earlier one. No peer can repair them, so there are two copies.
type archive struct {
	copies  [2]*series
	count   atomic.Uint64 // what readers see
	written atomic.Uint64 // what the index may have; ahead of count during a fold
}

// Archived reports whether the store has so many outcomes and similar meta records that it has moved some to an archive.
// [Store.Metas] then reads all of that for their prefixes.
func (s *Store) Archived() bool { return s.archive.count.Load() > 0 }

func (s *Store) loadArchive() error {
	data, err := s.records.get(namedKey(archivedName))
	if err != nil {
		return unlessNotFound(err)
	}
	count := binary.BigEndian.Uint64(data)
	s.archive.count.Store(count)
	s.archive.written.Store(count)
	if s.readOnly || !isThere(s.dir, suspectFile) {
		return nil
	}
	if err := s.eachArchived(0, count, func(uint64, entry) error { return nil }); err != nil {
		return err
	}
	return s.remove(suspectFile)
}

// archiveDue reports whether lasting records are worth a move, if some more weight comes.
func (s *Store) archiveDue(more int) bool {
	s.records.mu.RLock()
	defer s.records.mu.RUnlock()
	weight := s.records.lasting.weight + more
	return weight >= firstArchive || weight >= archiveStep && s.Archived()
}

// planArchive returns what a fold appends to the archive, and what it then changes in [records] in place of some entries.
func (s *Store) planArchive(own []entry) (moved, changes []entry, err error) {
	more, seen := 0, map[string]bool{}
	for _, e := range own {
		if isLasting(e.key) {
			more, seen[string(e.key)] = more+weightOf(len(e.value)), true
		}
	}
	due := s.archiveDue(more) && s.hasRoomFor(0)
	for _, e := range own {
		if isLasting(e.key) && (e.remove && s.Archived() || !e.remove && due) {
			moved, e = append(moved, e), entry{key: e.key, remove: true}
		}
		changes = append(changes, e)
	}
	left := archiveStep
	for key, weight := range s.records.lasting.keys { // only a fold changes it
		if !due || left <= 0 {
			break
		}
		if seen[key] {
			continue
		}
		data, err := s.records.get([]byte(key))
		if err != nil {
			return nil, nil, err
		}
		moved, changes = append(moved, entry{key: []byte(key), value: data}), append(changes, entry{key: []byte(key), remove: true})
		left -= weight
	}
	if len(moved) > 0 {
		count := binary.BigEndian.AppendUint64(nil, s.archive.count.Load()+uint64(len(moved)))
		changes = append(changes, entry{key: namedKey(archivedName), value: count})
	}
	return moved, changes, nil
}

// writeArchive appends entries, and adds them to the index, which the caller must flush.
func (s *Store) writeArchive(entries []entry) error {
	if len(entries) == 0 {
		return nil
	}
	if err := writeFormat(s.dir, archiveFormat); err != nil {
		return err
	}
	first := s.archive.count.Load() + 1
	items := make([]item, len(entries))
	for i := range entries {
		items[i] = item{archiveKind, first + uint64(i), encodeEntries(nil, entries[i:i+1])}
	}
	for _, r := range s.archive.copies {
		if err := r.append(items); err != nil {
			return err
		}
	}
	s.archive.written.Store(first - 1 + uint64(len(entries)))
	for i, e := range entries {
		s.hashes.add(e.key, items[i].number|archiveBit)
	}
	pace.Wake(s.upkeep) // there may be more
	return nil
}

// archived returns the data of a lasting record that is not in [records], or [ErrNotFound].
func (s *Store) archived(key []byte) ([]byte, error) {
	count := s.archive.count.Load()
	if count == 0 {
		return nil, ErrNotFound
	}
	numbers, err := s.hashes.find(key)
	if err != nil {
		return nil, err
	}
	for _, n := range numbers {
		if n&archiveBit == 0 || n&^archiveBit > count {
			continue
		}
		switch e, err := s.archivedAt(n &^ archiveBit); {
		case err != nil:
			return nil, err
		case bytes.Equal(e.key, key):
			return e.found()
		}
	}
	return nil, ErrNotFound
}

func (s *Store) archivedAt(number uint64) (entry, error) {
	got, err := s.archive.copies[0].peek(archiveKind, number)
	if errors.Is(err, ErrDamaged) {
		s.name(err)
		if got.data, err = s.rescue(0, number); err == nil {
			s.mendArchive(0, []item{{archiveKind, number, got.data}})
		}
	}
	if err != nil {
		return entry{}, err
	}
	return onlyEntry(got.data), nil
}

func onlyEntry(data []byte) (e entry) {
	if entries, _ := decodeEntries(data); len(entries) == 1 {
		e = entries[0]
	}
	return e
}

// rescue returns a record that one copy has lost. If the other has too, the store fails: the record must not count as absent.
func (s *Store) rescue(lost int, number uint64) ([]byte, error) {
	got, err := s.archive.copies[1-lost].get(archiveKind, number)
	if errors.Is(err, ErrDamaged) {
		got, err = s.archive.copies[lost].get(archiveKind, number) // it may lack only its slot
	}
	if errors.Is(err, ErrDamaged) && !s.readOnly {
		_ = os.WriteFile(filepath.Join(s.dir, suspectFile), nil, 0o600) // or the next read finds it again
	}
	return got.data, s.checkOwn([]byte{metaKey}, err)
}

func (s *Store) mendArchive(lost int, items []item) {
	if !s.readOnly && s.hasRoomFor(0) {
		s.warn("cannot repair its archive", s.archive.copies[lost].append(items))
	}
}

// eachArchived visits the records in one copy up to a number, in any order. It repairs that copy from the other. The entries are
// valid during the call.
func (s *Store) eachArchived(which int, last uint64, visit func(number uint64, e entry) error) error {
	r := s.archive.copies[which]
	for segment := uint64(0); last > 0 && segment <= segmentOf(last); segment++ {
		var seen [segmentNumbers]bool
		err := r.each(segment, func(number uint64, data []byte) error {
			if seen[number%segmentNumbers] = true; number > last {
				return nil
			}
			return visit(number, onlyEntry(data))
		})
		var lost []item
		size := 0
		for n := max(1, segment*segmentNumbers); err == nil && n <= last && segmentOf(n) == segment; n++ {
			if seen[n%segmentNumbers] {
				continue
			}
			s.name(damaged(r.fileName(segment), "it has lost a record"))
			var data []byte
			if data, err = s.rescue(which, n); err != nil {
				break
			}
			if lost, size = append(lost, item{archiveKind, n, data}), size+len(data); size > stepBytes {
				s.mendArchive(which, lost)
				lost, size = nil, 0
			}
			err = visit(n, onlyEntry(data))
		}
		if len(lost) > 0 {
			s.mendArchive(which, lost)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// addArchived adds those of the first archived records whose keys begin with a prefix.
func (v *view) addArchived(prefix []byte, count uint64) error {
	if count == 0 || !mayBeLasting(prefix) {
		return nil
	}
	all, removed := map[string]record{}, map[int64]bool{}
	err := v.store.eachArchived(0, count, func(number uint64, e entry) error {
		at := int64(number | archiveBit)
		if old, there := all[string(e.key)]; bytes.HasPrefix(e.key, prefix) && (!there || old.at() < at) {
			if all[string(e.key)] = newRecord(bytes.Clone(e.key), e.value, at); e.remove {
				removed[at] = true
			}
		}
		return v.store.calls.closing()
	})
	maps.DeleteFunc(all, func(_ string, r record) bool { return removed[r.at()] })
	for _, r := range v.folded {
		all[string(r.key)] = r
	}
	v.folded = slices.SortedFunc(maps.Values(all), func(a, b record) int { return bytes.Compare(a.key, b.key) })
	return err
}
