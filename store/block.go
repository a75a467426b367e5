package store

import (
	"errors"
	"fmt"

	"abad/bft"
)

// MaxTaken is the maximum number of pending batches that a block can take. The removal
// of their marks must fit into the block's transaction (maxEntries).
const MaxTaken = 8 << 10

// Block is a block for [Store.Commit].
type Block struct {
	Height uint64
	Record []byte
	Names  []byte     // the names of its values in order, 16 bytes each
	Taken  []bft.Hash // the batches that are no longer pending
	Before []Record   // these are on disk before the block
	Gone   []bft.Hash // batches that it took and that are not in the store, see [Store.WasTaken]
}

// Commit stores blocks, with the names of their values, and marks the batches in Taken as no longer
// pending. Then it adds records to the journals of their epochs. All of this shares a sync if
// possible. After a crash the store has a prefix of it: no partial block, and each block only with
// the records before it.
//
// Heights are 1, 2, 3 and so on. If a block does not follow the last one, nothing is
// written, and the error is an [ErrHeight]. The batches of a block must be stored
// before it, otherwise they stay pending. Records of trimmed epochs are dropped, because nobody will
// replay them.
func (s *Store) Commit(blocks []Block, records []Record) error {
	if len(blocks) > 0 {
		s.blocks.Lock()
		defer s.blocks.Unlock()
	}
	var all []*write
	for i, b := range blocks {
		if next := s.height.Load() + 1 + uint64(i); b.Height != next {
			return fmt.Errorf("%w: put block %d where %d is next", ErrHeight, b.Height, next)
		}
		w, err := s.blockWrite(b)
		if err != nil {
			return err
		}
		if before := s.journalWrite(b.Before); before != nil {
			all = append(all, before)
		}
		all = append(all, w)
	}
	if w := s.journalWrite(records); w != nil {
		all = append(all, w)
	}
	if err := s.write(all...); err != nil {
		return fmt.Errorf("put %d blocks and %d records: %w", len(blocks), len(records), err)
	}
	return nil
}

func (s *Store) blockWrite(b Block) (*write, error) {
	w := new(write)
	w.set(numberKey(blockKey, b.Height), b.Record)
	w.allNames(b.Height, b.Names)
	for _, d := range b.Gone {
		w.set(takenOf(d), nil)
	}
	gone := s.held.release(w, b.Taken)
	if len(gone) > MaxTaken {
		return nil, fmt.Errorf("%w: block %d takes %d pending batches, at most %d", ErrTooLarge, b.Height, len(gone), MaxTaken)
	}
	w.applied = func() {
		for _, p := range gone {
			s.taken.Add(uint64(p.Size))
		}
		s.held.forget(gone)
		s.height.Store(b.Height)
	}
	return w, nil
}

// Height returns the height of the last block; 0 if there is none.
func (s *Store) Height() uint64 { return s.height.Load() }

// Block returns the record of a block. The error can be [ErrNotFound] or [ErrCorrupt].
func (s *Store) Block(height uint64) ([]byte, error) {
	return s.getAt(blockKey, KindBlock, height, height <= s.Height())
}

// getAt reads the record of a height. If it is known to be stored, a missing one is corrupt.
func (s *Store) getAt(family byte, kind Kind, height uint64, stored bool) ([]byte, error) {
	data, err := s.get(numberKey(family, height))
	if stored && height > 0 && errors.Is(err, ErrNotFound) {
		err = s.Corrupt(Corruption{Kind: kind, Height: height}, errMissing)
	}
	if err != nil {
		return nil, fmt.Errorf("%s %d: %w", kind, height, err)
	}
	return data, nil
}

// Certificate is the certificate of a block, for [Store.PutCertificates].
type Certificate struct {
	Height uint64
	Data   []byte
}

// PutCertificate stores the certificate of a block. The store must have the block.
func (s *Store) PutCertificate(height uint64, data []byte) error {
	return s.PutCertificates([]Certificate{{height, data}})
}

// PutCertificates stores certificates in order. Those that fit together are written in
// one transaction. If the store does not have the block of each certificate, nothing is
// written, and the error is an [ErrHeight].
func (s *Store) PutCertificates(certs []Certificate) error {
	for _, c := range certs {
		if last := s.Height(); c.Height == 0 || c.Height > last {
			return fmt.Errorf("%w: a certificate for block %d of %d", ErrHeight, c.Height, last)
		}
	}
	var all []*write
	for _, c := range certs {
		w := new(write)
		w.set(numberKey(certificateKey, c.Height), c.Data)
		w.applied = func() { s.certified.Store(max(c.Height, s.certified.Load())) }
		all = append(all, w)
	}
	if err := s.write(all...); err != nil {
		return fmt.Errorf("put %d certificates: %w", len(certs), err)
	}
	return nil
}

// Certificate returns the certificate of a block. The error can be [ErrNotFound] or [ErrCorrupt].
func (s *Store) Certificate(height uint64) ([]byte, error) {
	return s.getAt(certificateKey, KindCertificate, height, height == s.Certified())
}

// Certified returns the highest height with a certificate; 0 if there is none.
func (s *Store) Certified() uint64 { return s.certified.Load() }

func (s *Store) loadHeights() (err error) {
	last := s.census.summary
	for _, e := range s.recent.from(nil, nil, func() {}) {
		last.add(e)
	}
	if !s.checked {
		if last, err = s.withHeights(last); err != nil {
			return err
		}
	}
	s.height.Store(last.Height)
	s.certified.Store(last.Certified)
	return s.loadNameless()
}
