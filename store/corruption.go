package store

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	"abad/bft"
	"abad/internal/pace"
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
)

// Corruption names a corrupt record.
type Corruption struct {
	Kind   Kind
	Height uint64   // for a batch, a block that has it; 0: none is known
	Digest bft.Hash // of a batch
}

func (c Corruption) String() string {
	switch {
	case c.Kind == KindBlock:
		return fmt.Sprintf("block %d", c.Height)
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

func (e corruptError) Error() string        { return fmt.Sprintf("corrupt %s: %v", e.Corruption, e.why) }
func (e corruptError) Is(target error) bool { return target == ErrCorrupt || target == ErrDamaged }

// CorruptionOf returns the record that an [ErrCorrupt] is about.
func CorruptionOf(err error) (Corruption, bool) {
	e, is := errors.AsType[corruptError](err)
	return e.Corruption, is
}

func unlessCorrupt(err error) error {
	if errors.Is(err, ErrCorrupt) {
		return nil
	}
	return err
}

var errMissing = errors.New("it is missing")

// maxCorruptions is how many are listed at once. Others are found again when they are read.
const maxCorruptions = 1 << 16

// corruptions has those that are known.
type corruptions struct {
	mu    sync.Mutex
	known map[Corruption]finding // by id
	found chan struct{}          // capacity 1
}

type finding struct {
	Corruption
	key []byte // of the damaged record, which may itself be wrong; nil: it is not known
}

// Corrupt lists a record that is wrong or missing by what the caller knows, and returns the [ErrCorrupt] for it.
func (s *Store) Corrupt(c Corruption, why error) error { return s.list(finding{Corruption: c}, why) }

func (s *Store) list(f finding, why error) error {
	all := &s.corruptions
	all.mu.Lock()
	defer all.mu.Unlock()
	old, known := all.known[f.id()]
	if f.Height = max(f.Height, old.Height); f.key == nil {
		f.key = old.key
	}
	if known || len(all.known) < maxCorruptions {
		all.known[f.id()] = f
	}
	if !known {
		pace.Wake(all.found)
	}
	return corruptError{f.Corruption, why}
}

// badRecord returns the error for a record that is not what was written. If only this node had it, the store fails.
func (s *Store) badRecord(key []byte, why error) error {
	whole := make([]byte, len(digestKey(bft.Hash{}))) // the key may be cut off
	copy(whole, key)
	c := Corruption{Height: number(whole, 0)}
	switch whole[0] {
	case metaKey, journalKey, pendingKey, ownKey:
		return s.failure.setUnreadable(damaged("badger's files", "record %q, which only this node has: %v", key, why))
	case blockKey:
		c.Kind = KindBlock
	case certificateKey:
		c.Kind = KindCertificate
	case namesKey, namesPlaceKey:
		c.Kind = KindNames
	default:
		c = Corruption{Kind: KindBatch, Digest: bft.Hash(whole[1:])}
	}
	return s.list(finding{c, slices.Clone(key)}, why)
}

// Corruptions returns the corrupt records that were found since Open and are not resolved, the latest blocks first.
func (s *Store) Corruptions() (list []Corruption) {
	s.corruptions.mu.Lock()
	defer s.corruptions.mu.Unlock()
	for f := range maps.Values(s.corruptions.known) {
		list = append(list, f.Corruption)
	}
	slices.SortFunc(list, func(a, b Corruption) int {
		return cmp.Or(cmp.Compare(b.Height, a.Height), cmp.Compare(a.Kind, b.Kind), slices.Compare(a.Digest[:], b.Digest[:]))
	})
	return list
}

// CorruptionFound returns a channel that gets a token when [Store.Corruptions] has a new one. It is for one receiver.
func (s *Store) CorruptionFound() <-chan struct{} { return s.corruptions.found }

// Repair replaces a record by data that the caller has checked, and resolves the corruption. A batch stays as pending as it was.
func (s *Store) Repair(c Corruption, data []byte) error {
	var w write
	switch {
	case c.Kind == KindBatch:
		w.remove(digestKey(c.Digest))
		w.remove(placeOf(c.Digest))
		w.batch(c.Digest, data)
	case c.Height == 0 || c.Height > s.Height():
		return fmt.Errorf("%w: repair %s of %d", ErrHeight, c, s.Height())
	case c.Kind == KindBlock:
		w.set(numberKey(blockKey, c.Height), data)
	case c.Kind == KindCertificate:
		w.set(numberKey(certificateKey, c.Height), data)
	default:
		for part := range uint64(len(data)/namesPart + 1) {
			w.remove(pairKey(namesKey, c.Height, part))
			w.remove(pairKey(namesPlaceKey, c.Height, part))
		}
		w.allNames(c.Height, data)
	}
	if err := s.write(&w); err != nil {
		return fmt.Errorf("repair %s: %w", c, err)
	}
	return s.Resolve(c)
}

// Resolve takes a corruption off the list, because the record is sound by now or not needed. What is still damaged is deleted.
func (s *Store) Resolve(c Corruption) error {
	all := &s.corruptions
	all.mu.Lock()
	key := all.known[c.id()].key
	all.mu.Unlock()
	if len(key) > 0 && errors.Is(s.find(key, func(r record) error { return s.asInBackup(key, r, nil) }), ErrCorrupt) {
		var w write
		w.remove(key)
		if err := s.write(&w); err != nil {
			return fmt.Errorf("delete %s: %w", c, err)
		}
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	delete(all.known, c.id())
	return nil
}
