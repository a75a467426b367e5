package store

import (
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"sync"
)

// Record is one record in the journal of an epoch.
type Record struct {
	Epoch uint64
	Data  []byte
}

// The journal of an epoch is a stream of records. Each record has its length (unsigned
// varint) and its data. An Append adds one piece to the stream of each of its epochs.
// The piece is cut into parts, and the key of each part ends in an increasing number. A
// piece is written completely or not at all, so the parts of an epoch in the order of
// their keys always give complete records.
const (
	journalPart = 1 << 20
	// trimStep is the number of parts that are removed at once.
	trimStep = 4 << 10
)

// keptName is the name of the meta record with the first epoch that was not trimmed.
const keptName = "\x00kept"

type journal struct {
	mu     sync.Mutex
	next   uint64              // number of the next part
	kept   uint64              // the first epoch that was not trimmed
	epochs map[uint64][]uint64 // the numbers of the parts of each epoch; epochs below kept are to be removed
	trim   sync.Mutex          // held during a Trim
}

// piece is what an append adds to the stream of an epoch.
type piece struct {
	epoch      uint64
	size       int // at most, in bytes
	data       []byte
	first, end uint64 // the numbers of its parts
}

// journalWrite returns nil if there is nothing to write.
func (s *Store) journalWrite(records []Record) *write {
	s.journal.mu.Lock()
	kept := s.journal.kept
	s.journal.mu.Unlock()
	var pieces []piece
	index := make(map[uint64]int) // by epoch
	for _, r := range records {
		if r.Epoch < kept {
			continue
		}
		if _, old := index[r.Epoch]; !old {
			index[r.Epoch], pieces = len(pieces), append(pieces, piece{epoch: r.Epoch})
		}
		pieces[index[r.Epoch]].size += binary.MaxVarintLen32 + len(r.Data)
	}
	if len(pieces) == 0 {
		return nil
	}
	for _, r := range records {
		if r.Epoch >= kept {
			p := &pieces[index[r.Epoch]]
			if p.data == nil {
				p.data = make([]byte, 0, p.size)
			}
			p.data = append(binary.AppendUvarint(p.data, uint64(len(r.Data))), r.Data...)
		}
	}
	w := new(write)
	for i := range pieces {
		s.journal.add(w, &pieces[i])
	}
	w.applied = func() { s.journal.keepParts(pieces) }
	return w
}

// add cuts a piece into parts, and numbers them.
func (j *journal) add(w *write, p *piece) {
	j.mu.Lock()
	defer j.mu.Unlock()
	p.first = j.next
	for data := range slices.Chunk(p.data, journalPart) {
		w.set(pairKey(journalKey, p.epoch, j.next), data)
		j.next++
	}
	p.end = j.next
}

func (j *journal) keepParts(pieces []piece) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, p := range pieces {
		for number := p.first; number < p.end; number++ {
			j.epochs[p.epoch] = append(j.epochs[p.epoch], number)
		}
	}
}

// Journal calls fn for the records of an epoch, in the order in which they were
// appended. If fn returns an error, Journal stops and returns it. The data is valid
// during the call.
func (s *Store) Journal(epoch uint64, fn func(data []byte) error) error {
	s.journal.mu.Lock()
	trimmed := epoch < s.journal.kept
	s.journal.mu.Unlock()
	if trimmed {
		return nil
	}
	var stream []byte
	err := s.scan(numberKey(journalKey, epoch), func(_, data []byte) (err error) {
		stream, err = eachRecord(append(stream, data...), fn)
		return err
	})
	if err == nil && len(stream) > 0 {
		err = s.failure.setUnreadable(errors.New("a record is truncated"))
	}
	if err != nil {
		return fmt.Errorf("journal of epoch %d: %w", epoch, err)
	}
	return nil
}

// eachRecord calls fn for the complete records at the beginning of stream, and returns
// the rest.
func eachRecord(stream []byte, fn func([]byte) error) ([]byte, error) {
	for {
		size, n := binary.Uvarint(stream)
		if n <= 0 || size > uint64(len(stream)-n) {
			return stream, nil
		}
		end := n + int(size)
		if err := fn(stream[n:end:end]); err != nil {
			return nil, err
		}
		stream = stream[end:]
	}
}

// Epochs returns the epochs with records, in ascending order.
func (s *Store) Epochs() []uint64 {
	s.journal.mu.Lock()
	defer s.journal.mu.Unlock()
	list := slices.Sorted(maps.Keys(s.journal.epochs))
	first, _ := slices.BinarySearch(list, s.journal.kept)
	return list[first:]
}

// Trimmed returns the last epoch that [Store.Trim] has deleted. Records up to there are not stored any more.
func (s *Store) Trimmed() uint64 {
	s.journal.mu.Lock()
	defer s.journal.mu.Unlock()
	return max(s.journal.kept, 1) - 1
}

// Trim deletes the records of all epochs up to and including upTo. It first stores that
// they are trimmed, so a crash cannot leave an incomplete journal.
func (s *Store) Trim(upTo uint64) error {
	if upTo == math.MaxUint64 {
		return errors.New("trim the journal: the last epoch cannot be trimmed")
	}
	s.journal.trim.Lock()
	defer s.journal.trim.Unlock()
	if !s.journal.advance(upTo + 1) {
		return nil
	}
	var w write
	w.set(namedKey(keptName), binary.BigEndian.AppendUint64(nil, upTo+1))
	if err := s.write(append([]*write{&w}, s.journal.remove(0, upTo)...)...); err != nil {
		return fmt.Errorf("trim the journal: %w", err)
	}
	return nil
}

// Drop deletes the records of one epoch. After a crash, the later records may remain.
// So the caller must have another reason on disk for not reading them again.
func (s *Store) Drop(epoch uint64) error {
	if err := s.write(s.journal.remove(epoch, epoch)...); err != nil {
		return fmt.Errorf("drop the journal of epoch %d: %w", epoch, err)
	}
	return nil
}

// DropFor is [Store.SetMeta] and then [Store.Drop], usually with one sync. The record is that other reason.
func (s *Store) DropFor(epoch uint64, record Meta) error {
	w, err := setMetas([]Meta{record})
	if err != nil {
		return err
	}
	if err := s.write(append([]*write{w}, s.journal.remove(epoch, epoch)...)...); err != nil {
		return fmt.Errorf("set meta %q, and drop the journal of epoch %d: %w", record.Name, epoch, err)
	}
	return nil
}

// advance increases kept, and reports whether it has changed.
func (j *journal) advance(kept uint64) bool {
	j.mu.Lock()
	defer j.mu.Unlock()
	if kept <= j.kept {
		return false
	}
	j.kept = kept
	return true
}

// remove forgets the parts of the epochs from first to last, and returns the writes
// that delete them from disk.
func (j *journal) remove(first, last uint64) (steps []*write) {
	j.mu.Lock()
	defer j.mu.Unlock()
	for _, e := range slices.Sorted(maps.Keys(j.epochs)) {
		if e < first || e > last {
			continue
		}
		for _, number := range j.epochs[e] {
			if n := len(steps); n == 0 || len(steps[n-1].entries) == trimStep {
				steps = append(steps, new(write))
			}
			steps[len(steps)-1].remove(pairKey(journalKey, e, number))
		}
		delete(j.epochs, e)
	}
	return steps
}

func (s *Store) loadJournal() error {
	j := &s.journal
	j.epochs = make(map[uint64][]uint64)
	switch data, err := s.get(namedKey(keptName)); {
	case err == nil && len(data) == 8:
		j.kept = binary.BigEndian.Uint64(data)
	case err == nil:
		return fmt.Errorf("the journal's first epoch has %d bytes", len(data))
	case !errors.Is(err, ErrNotFound):
		return err
	}
	return s.scan([]byte{journalKey}, func(key, _ []byte) error { // the next Trim removes what an interrupted one has left
		epoch, part := number(key, 0), number(key, 1)
		j.epochs[epoch] = append(j.epochs[epoch], part)
		j.next = max(j.next, part+1)
		return nil
	})
}
