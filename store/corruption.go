package store

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"abad/bft"
	"abad/internal/base/pace"
)

// ErrCorrupt says that a block, its names, its certificate or a batch is damaged, or is missing although it was stored. Peers
// have such records too, so the store goes on, and lists it in [Store.Corruptions]. The error is also an [ErrDamaged].
var ErrCorrupt = errors.New("a stored record is corrupt")

// Kind is a kind of record that can be repaired.
type Kind string

// The kinds.
const (
	KindBlock       Kind = "block"
	KindCertificate Kind = "certificate"
	KindBatch       Kind = "batch"
	KindNames       Kind = "names"
	// KindNote is a meta record with an opening or a beacon. Its name is lost with it, so it counts as never written.
	KindNote Kind = "note"
)

// Corruption names a corrupt record.
type Corruption struct {
	Kind   Kind
	Height uint64   // for a batch, a block that has it; 0: none is known
	Digest bft.Hash // of a batch; for a note, it begins with its number
}

func (c Corruption) String() string {
	switch {
	case c.Kind == KindBlock:
		return fmt.Sprintf("block %d", c.Height)
	case c.Kind == KindNote:
		return "an opening or a beacon"
	case c.Kind != KindBatch:
		return fmt.Sprintf("%s of block %d", c.Kind, c.Height)
	case c.Height > 0:
		return fmt.Sprintf("batch %s of block %d", c.Digest.Short(), c.Height)
	}
	return fmt.Sprintf("batch %s", c.Digest.Short())
}

// id is the same for all findings of one record.
func (c Corruption) id() Corruption {
	if c.Kind == KindBatch {
		c.Height = 0
	}
	return c
}

type corruptError struct {
	Corruption
	why error
}

func (e corruptError) Error() string {
	if d, is := e.why.(damage); is {
		return fmt.Sprintf("corrupt %s: %s: %s", e.Corruption, d.file, d.what)
	}
	return fmt.Sprintf("corrupt %s: %v", e.Corruption, e.why)
}

func (e corruptError) Is(target error) bool { return target == ErrCorrupt || target == ErrDamaged }

// CorruptionOf returns the record that an [ErrCorrupt] is about.
func CorruptionOf(err error) (Corruption, bool) {
	e, is := errors.AsType[corruptError](err)
	return e.Corruption, is
}

// maxCorruptions is how many are listed at once. Others are found again when they are read.
const maxCorruptions = 1 << 16

// corruptions has those that are known.
type corruptions struct {
	mu    sync.Mutex
	known map[Corruption]Corruption // by id
	found chan struct{}             // capacity 1
	named pace.Throttle[string]     // the files that the log has named

	inFiles atomic.Bool // a label has shown damage
}

// Corrupt lists a record that is wrong or missing by what the caller knows, and returns the [ErrCorrupt] for it.
func (s *Store) Corrupt(c Corruption, why error) error {
	s.name(why)
	all := &s.corruptions
	all.mu.Lock()
	defer all.mu.Unlock()
	old, known := all.known[c.id()]
	if c.Height = max(c.Height, old.Height); known || len(all.known) < maxCorruptions {
		all.known[c.id()] = c
	}
	if !known {
		pace.Wake(all.found)
	}
	return corruptError{c, why}
}

// corruptIf lists a record if a read has found it damaged.
func (s *Store) corruptIf(c Corruption, err error) error {
	if _, is := err.(damage); is {
		return s.Corrupt(c, err)
	}
	return err
}

// name logs the file, if an error is damage.
func (s *Store) name(err error) {
	d, is := err.(damage)
	if !is {
		return
	}
	s.corruptions.mu.Lock()
	due, _ := s.corruptions.named.Allow(d.file, time.Now())
	if s.corruptions.mu.Unlock(); due {
		s.options.Log.Warn("store: a file is damaged", "file", d.file, "why", d.what)
	}
}

// Corruptions returns the corrupt records that were found since Open and are not resolved, the latest blocks first.
func (s *Store) Corruptions() (list []Corruption) {
	s.corruptions.mu.Lock()
	list = slices.Collect(maps.Values(s.corruptions.known))
	s.corruptions.mu.Unlock()
	slices.SortFunc(list, func(a, b Corruption) int {
		return cmp.Or(cmp.Compare(b.Height, a.Height), cmp.Compare(a.Kind, b.Kind), slices.Compare(a.Digest[:], b.Digest[:]))
	})
	return list
}

// CorruptionFound returns a channel that gets a token when [Store.Corruptions] has a new one, or when a whole file is found damaged,
// so that records are corrupt that nobody has read yet. It is for one receiver.
func (s *Store) CorruptionFound() <-chan struct{} { return s.corruptions.found }

// Repair replaces a record by data that the caller has checked, and resolves the corruption. A batch stays as pending as it was.
func (s *Store) Repair(c Corruption, data []byte) error {
	var w write
	err := s.calls.do(func() (err error) {
		switch {
		case c.Kind == KindBatch:
			err = s.repairBatch(&w, c, data)
		case c.Height == 0 || c.Height > s.Height():
			return fmt.Errorf("%w: the store has %d blocks", ErrHeight, s.Height())
		case !s.HasBlock(c.Height):
		case c.Kind == KindBlock:
			b := blockEntry{taken: takenBy(data), record: data}
			if b.taken == nil {
				b.taken, err = s.listed(c.Height)
			}
			w.set(numberKey(blockKey, c.Height), b.encode())
		case c.Kind == KindCertificate:
			w.set(numberKey(certificateKey, c.Height), data)
		case c.Height > s.nameless.Load():
			w.set(numberKey(namesKey, c.Height), data)
		}
		return err
	})
	if err == nil {
		err = s.write(&w)
	}
	if err != nil {
		return fmt.Errorf("repair %s: %w", c, err)
	}
	return s.Resolve(c)
}

// repairBatch gives a batch to its block, or else a record of its own.
func (s *Store) repairBatch(w *write, c Corruption, data []byte) error {
	d := c.Digest
	w.remove(digestKey(d))
	w.remove(placeOf(d))
	w.remove(takenOf(d))
	heights, err := s.hashes.find(d[:])
	if b, err := s.locateConverted(d); err == nil && b.file > 0 {
		if _, err := s.checkLabel(fileName(b.file)); errors.Is(err, ErrDamaged) {
			_ = s.relabel(fileName(b.file)) // or each start would report it again
		}
	}
	for _, h := range append([]uint64{c.Height}, heights...) {
		if h == 0 || h > s.Height() || s.inGap(h) || s.IsPending(d) {
			continue
		}
		if h > s.pruned.Load() {
			w.set(batchOf(valueKey, h, d), data)
		}
		return nil
	}
	w.batch(d, data)
	return err
}

// Resolve takes a corruption off the list, because the record is sound by now or not needed. What is still damaged is deleted.
func (s *Store) Resolve(c Corruption) error {
	var w write
	err := s.calls.do(func() error { s.dropDamaged(&w, c); return nil })
	if err == nil && len(w.entries) > 0 {
		err = s.write(&w)
	}
	if err != nil {
		return fmt.Errorf("delete %s: %w", c, err)
	}
	all := &s.corruptions
	all.mu.Lock()
	delete(all.known, c.id())
	last := len(all.known) == 0
	if all.mu.Unlock(); last && all.inFiles.Swap(false) {
		if room, _ := s.Room(); room > RoomLow { // a file is whole only when the repairs have left the redo log
			return s.write(&write{fold: true})
		}
	}
	return nil
}

// dropDamaged removes a record that may be missing, if it is damaged.
func (s *Store) dropDamaged(w *write, c Corruption) {
	isDamaged := func(b stored, err error) bool {
		if err == nil {
			_, err = s.readStored(b)
		}
		return errors.Is(err, ErrDamaged)
	}
	switch inLog := s.HasBlock(c.Height); {
	case c.Kind == KindNote:
		w.remove(numberKey(noteKey, binary.BigEndian.Uint64(c.Digest[:])))
	case c.Kind == KindCertificate && inLog:
		if _, err := s.readAt(certificateKey, c.Height); errors.Is(err, ErrDamaged) {
			w.remove(numberKey(certificateKey, c.Height))
		}
	case c.Kind == KindBatch && inLog && c.Height > s.pruned.Load():
		if isDamaged(s.storedAt(c.Height, c.Digest)) {
			w.remove(batchOf(valueKey, c.Height, c.Digest))
		}
	case c.Kind == KindBatch && !s.IsPending(c.Digest):
		if b, err := s.locateConverted(c.Digest); b.height == 0 && b.digest == c.Digest && isDamaged(b, err) {
			w.remove(digestKey(c.Digest))
			w.remove(placeOf(c.Digest))
		}
	}
}
