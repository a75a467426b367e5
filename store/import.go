package store

import (
	"cmp"
	"errors"
	"maps"
	"math"
	"time"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/ledger"
)

// source has records as format 8 had them. It is a backup, or the store of an earlier release.
type source interface {
	// get returns a record. The error can be [ErrNotFound] or damage.
	get(key []byte) ([]byte, error)
	// each calls fn for the records of some families. They belong to fn.
	each(families string, fn func(key []byte, value func() ([]byte, error)) error) error
	// hasAllNames reports whether a block has a record for its names even if there are none. Early releases left that out.
	hasAllNames(height uint64) bool
}

// progress is how far the blocks of a source are imported.
type progress struct {
	Height, Done uint64
	Kept         bool   // one of the blocks up to Done has had a batch
	Folded       uint64 // see [oldStore]
	Checked      bool
}

const (
	// progressPause is how often long work says how far it is.
	progressPause = 5 * time.Second
	// A step of an import ends after so many blocks or bytes.
	stepBlocks, stepBytes = 4096, 8 << 20
)

// takenBy returns the batches of a block with this record. Only imports and repairs need to look into one.
func takenBy(record []byte) (digests []bft.Hash) {
	if b, err := ledger.DecodeBlock(record); err == nil {
		for _, t := range b.Batches {
			digests = append(digests, t.Digest)
		}
	}
	return digests
}

// readFrom is [Store.readAt] for a source.
func readFrom(from source, family byte, height uint64) (data []byte, err error) {
	if family != namesKey {
		if data, err = from.get(numberKey(family, height)); family == blockKey && err == nil {
			data = blockEntry{taken: takenBy(data), record: data}.encode()
		}
	}
	for part := uint64(0); family == namesKey && err == nil && uint64(len(data)) == part*namesPart; part++ {
		var some []byte
		if some, err = from.get(pairKey(namesKey, height, part)); errors.Is(err, ErrNotFound) && !from.hasAllNames(height) {
			return data, nil
		}
		data = append(data, some...)
	}
	if errors.Is(err, ErrNotFound) && family != certificateKey {
		return nil, damaged(oldDir, "it has lost a record")
	}
	return data, err
}

// importing collects records, and writes them in groups.
type importing struct {
	store *Store
	write
}

func (i *importing) flush(all bool) error {
	if !all && i.bytes < maxGroup {
		return nil
	}
	w := i.write
	w.fold, w.reserve, i.write = true, true, write{}
	return i.store.write(&w)
}

// importOwn copies the journal, the meta records and the pending batches. A batch that is damaged stays missing until it is repaired.
func (s *Store) importOwn(from source) error {
	i := importing{store: s}
	err := from.each(string([]byte{journalKey, metaKey, pendingKey}), func(key []byte, value func() ([]byte, error)) error {
		data, err := value()
		if err != nil {
			return err
		}
		var p pendingRecord
		if i.set(key, data); key[0] == pendingKey && codec.Unmarshal(data, &p) == nil {
			if data, err = from.get(digestKey(p.Digest)); err == nil {
				i.batch(p.Digest, data)
			}
		}
		return cmp.Or(unlessDamaged(unlessNotFound(err)), i.flush(false))
	})
	if err != nil {
		return err
	}
	return i.flush(true)
}

// settled reports whether the store needs no source for a batch: it has it, or has dropped it.
func (s *Store) settled(d bft.Hash) (bool, error) {
	_, err := s.locateConverted(d)
	return err != ErrNotFound, unlessDamaged(unlessNotFound(err))
}

// step is what [Store.importBlocks] is about to write.
type step struct {
	progress
	pruned        uint64
	blocks, names []item
	values        map[uint64][]stored
	listed        map[uint64][]bft.Hash
	settles       map[bft.Hash]bool // batches that were not settled before
	bytes         int
}

// importBlocks copies some more blocks to the segments. What is damaged in the source stays lost there, until it is repaired. It
// returns the batches that are settled by this.
func (s *Store) importBlocks(from source, p progress) (progress, map[bft.Hash]bool, error) {
	t := step{progress: p, pruned: s.pruned.Load(), values: map[uint64][]stored{}, listed: map[uint64][]bft.Hash{}, settles: map[bft.Hash]bool{}}
	for t.Done < p.Height && len(t.listed) < stepBlocks && t.bytes < stepBytes {
		t.Done = s.skipped().after(t.Done)
		if err := s.importBlock(from, &t); err != nil {
			return p, nil, err
		}
	}
	maps.DeleteFunc(t.values, func(h uint64, _ []stored) bool { return h <= t.pruned })
	for _, write := range []func() error{
		func() error { return s.DropBatches(t.pruned) },
		func() error { return s.blocks.appendMissing(t.blocks) },
		func() error { return s.names.appendMissing(t.names) },
		func() error {
			return s.changeValues(t.values, func(h uint64) bool { _, err := s.values.peek(directoryKind, h); return err == nil })
		},
		func() error {
			for h, digests := range t.listed {
				for _, d := range digests {
					s.hashes.add(d[:], h)
				}
			}
			return s.hashes.flush()
		},
		func() error { return s.hashes.merge(math.MaxInt64) },
	} {
		err := s.options.beforeWrite()
		if err == nil {
			err = write()
		}
		if err != nil {
			return p, nil, err
		}
	}
	return t.progress, t.settles, nil
}

// importBlock adds block Done to a step.
func (s *Store) importBlock(from source, t *step) error {
	h := t.Done
	for _, family := range []byte{blockKey, certificateKey, namesKey} {
		if family == namesKey && h <= s.nameless.Load() {
			break
		}
		data, err := readFrom(from, family, h)
		switch t.bytes += len(data); {
		case errors.Is(err, ErrDamaged):
		case unlessNotFound(err) != nil:
			return err
		case family == namesKey:
			t.names = append(t.names, namesItem(h, data))
		default:
			t.blocks = append(t.blocks, item{family, h, data})
		}
		if family == blockKey {
			t.listed[h] = decodeBlock(data).taken
		}
	}
	if len(t.listed[h]) == 0 { // it may have been repaired
		var err error
		if t.listed[h], err = s.listed(h); err != nil {
			return err
		}
	}
	return s.importBatches(from, t)
}

// importBatches adds those of block Done. Format 8 has a record for each batch that was dropped. While no block has had a batch,
// these raise the mark instead.
func (s *Store) importBatches(from source, t *step) error {
	h, dropped := t.Done, false
	t.values[h] = nil
	var gone []bft.Hash
	for _, d := range t.listed[h] {
		there, err := s.locateConverted(d)
		if unlessDamaged(unlessNotFound(err)) != nil {
			return err
		}
		if err != ErrNotFound || t.settles[d] {
			t.Kept = t.Kept || !errors.Is(err, ErrNotFound) // by a step that a crash has interrupted
			if h > t.pruned && there.height != h && !s.has(takenOf(d)) {
				s.importRepeated(from, t, d)
			}
			continue
		}
		if h <= t.pruned {
			t.settles[d] = true
			continue
		}
		data, err := from.get(digestKey(d))
		if errors.Is(err, ErrNotFound) {
			_, err = from.get(takenOf(d))
			dropped, gone = dropped || err == nil, append(gone, d)
		} else {
			t.values[h], t.settles[d], t.bytes, t.Kept = append(t.values[h], inMemory(d, data)), true, t.bytes+len(data), true
		}
		if err := unlessDamaged(unlessNotFound(err)); err != nil {
			return err
		}
	}
	if dropped && !t.Kept {
		t.pruned = h
		for _, d := range gone {
			t.settles[d] = true
		}
	}
	return nil
}

// importRepeated gives block Done its own copy of a batch that is settled. One that cannot be read is left to repair.
func (s *Store) importRepeated(from source, t *step, d bft.Hash) {
	var data []byte
	there, err := s.locateConverted(d)
	if err == nil {
		data, err = s.readStored(there)
	} else {
		data, err = from.get(digestKey(d))
	}
	if err == nil {
		t.values[t.Done], t.bytes, t.Kept = append(t.values[t.Done], inMemory(d, data)), t.bytes+len(data), true
	}
}

// eachUnsettled visits the batches of a source that are not settled, and its records of dropped ones.
func (s *Store) eachUnsettled(from source, fn func(key []byte, value func() ([]byte, error)) error) error {
	return from.each(string([]byte{batchKey, takenKey}), func(key []byte, value func() ([]byte, error)) error {
		if settled, err := s.settled(digestIn(key)); settled || err != nil {
			return cmp.Or(err, s.calls.closing())
		}
		return fn(key, value)
	})
}

// importRest gives the batches that are in no block a record of their own. A node has none, but a program with other blocks has.
func (s *Store) importRest(from source) error {
	i := importing{store: s}
	err := s.eachUnsettled(from, func(key []byte, value func() ([]byte, error)) error {
		data, err := value()
		if key[0] == takenKey {
			if _, err := from.get(digestKey(digestIn(key))); errors.Is(err, ErrNotFound) { // otherwise it has come again
				i.set(key, nil)
			}
		} else if err == nil {
			i.batch(digestIn(key), data)
		}
		return cmp.Or(unlessDamaged(err), i.flush(false))
	})
	if err != nil {
		return err
	}
	return i.flush(true)
}
