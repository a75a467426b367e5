package store

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"abad/bft"
)

// MaxTaken is the maximum number of pending batches that a block can take.
const MaxTaken = 8 << 10

// maxHeight is beyond all logs.
const maxHeight = 1 << 48

// Block is a block for [Store.Commit].
type Block struct {
	Height uint64
	Record []byte
	Names  []byte     // the names of its values in order, 16 bytes each
	Taken  []bft.Hash // the batches that are no longer pending
	Before []Record   // these are on disk before the block
	Gone   []bft.Hash // batches that it took and that are not in the store, see [Store.WasTaken]

	// AfterGap allows the block to be higher than the next one. The store does without those in between, see [Store.Gaps].
	AfterGap bool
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
		s.committing.Lock()
		defer s.committing.Unlock()
	}
	if err := s.checkHeights(blocks, nil); err != nil {
		return err
	}
	blocks, err := untilLastRun(blocks, s.commitRun)
	if err != nil {
		return err
	}
	all, err := s.blockWrites(blocks)
	if err != nil {
		return err
	}
	if w := s.journalWrite(records); w != nil {
		all = append(all, w)
	}
	if err := s.write(all...); err != nil {
		return fmt.Errorf("put %d blocks and %d records: %w", len(blocks), len(records), err)
	}
	return nil
}

// CommitCertified is [Store.Commit] and then [Store.PutCertificates]. It is all or nothing, unless blocks share a batch.
func (s *Store) CommitCertified(blocks []Block, certificates []Certificate) error {
	s.committing.Lock()
	defer s.committing.Unlock()
	if err := s.checkHeights(blocks, certificates); err != nil {
		return err
	}
	blocks, err := untilLastRun(blocks, s.commitRun)
	if err != nil {
		return err
	}
	all, err := s.blockWrites(blocks)
	if err != nil {
		return err
	}
	for _, c := range certificates {
		all = append(all, certificateWrite(c))
	}
	for _, w := range all[min(1, len(all)):] {
		w.joined = true
	}
	if err := s.write(all...); err != nil {
		return fmt.Errorf("put %d blocks and %d certificates: %w", len(blocks), len(certificates), err)
	}
	return nil
}

// checkHeights comes before the first write, because blocks that share a batch take several.
func (s *Store) checkHeights(blocks []Block, certificates []Certificate) error {
	next := s.height.Load() + 1
	for _, b := range blocks {
		if b.Height != next && (!b.AfterGap || b.Height < next || b.Height >= maxHeight) {
			return fmt.Errorf("%w: put block %d where %d is next", ErrHeight, b.Height, next)
		}
		next = b.Height + 1
	}
	for _, c := range certificates {
		if !s.canCertify(c.Height) && !slices.ContainsFunc(blocks, func(b Block) bool { return b.Height == c.Height }) {
			return fmt.Errorf("%w: a certificate for block %d, which is not here", ErrHeight, c.Height)
		}
	}
	return nil
}

func (s *Store) blockWrites(blocks []Block) (all []*write, err error) {
	next, skipped := s.height.Load()+1, s.skipped()
	for _, b := range blocks {
		w, err := s.blockWrite(b)
		if err != nil {
			return nil, err
		}
		if b.Height > next {
			skipped = append(slices.Clip(skipped), Range{next, b.Height - 1})
			w.setGaps(skipped)
		}
		next = b.Height + 1
		if before := s.journalWrite(b.Before); before != nil {
			all = append(all, before)
		}
		all = append(all, w)
	}
	return all, nil
}

func (s *Store) blockWrite(b Block) (*write, error) {
	if len(b.Record) > MaxRecord {
		return nil, tooLarge(len(b.Record))
	}
	if err := s.copyRepeated(b); err != nil {
		return nil, err
	}
	w := new(write)
	w.set(numberKey(blockKey, b.Height), blockEntry{b.Taken, s.files.inUse(), b.Record}.encode())
	w.set(numberKey(namesKey, b.Height), b.Names)
	for _, d := range b.Gone {
		w.set(takenOf(d), nil)
	}
	gone := s.take(w, b)
	if len(gone) > MaxTaken {
		return nil, fmt.Errorf("%w: block %d takes %d pending batches, at most %d", ErrTooLarge, b.Height, len(gone), MaxTaken)
	}
	w.applied = func() { s.noteTaken(gone) }
	return w, nil
}

// take adds to w that a block takes its pending batches, and returns these.
func (s *Store) take(w *write, b Block) []*pending {
	gone := s.held.release(w, b.Taken)
	for _, p := range gone {
		w.set(batchOf(moveKey, b.Height, p.Digest), nil)
	}
	return gone
}

func (s *Store) noteTaken(gone []*pending) {
	for _, p := range gone {
		s.taken.Add(uint64(p.Size))
	}
	s.held.forget(gone)
}

// Height returns the height of the last block; 0 if there is none.
func (s *Store) Height() uint64 { return s.height.Load() }

// Block returns the record of a block. The error can be [ErrNotFound] or [ErrCorrupt].
func (s *Store) Block(height uint64) ([]byte, error) {
	data, err := s.getAt(blockKey, KindBlock, height)
	return decodeBlock(data).record, err
}

// getAt returns a copy of the record of a height. One that is damaged, or is missing although it must exist, is corrupt.
func (s *Store) getAt(family byte, kind Kind, height uint64) (data []byte, err error) {
	err = s.calls.do(func() error {
		if height == 0 || height > s.Height() {
			return ErrNotFound
		}
		skipped := s.inGap(height)
		got, err := s.readAt(family, height)
		if data = got.data; skipped || height <= s.headless.Load() { // it may have been freed meanwhile
			data, err = s.get(keptKey(family, height))
			data = bytes.Clone(data)
			return err
		}
		if errors.Is(err, ErrNotFound) && (family == blockKey || height == s.Certified()) {
			err = damaged(s.blocks.fileName(segmentOf(height)), "it has lost a record")
		}
		return s.corruptIf(Corruption{Kind: kind, Height: height}, err)
	})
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

// PutCertificates stores certificates in order. Those that fit together are written
// at once. If the store does not have the block of each certificate, nothing is
// written, and the error is an [ErrHeight].
func (s *Store) PutCertificates(certs []Certificate) error {
	var all []*write
	for _, c := range certs {
		if !s.canCertify(c.Height) {
			return fmt.Errorf("%w: a certificate for block %d of %d", ErrHeight, c.Height, s.Height())
		}
		all = append(all, certificateWrite(c))
	}
	if err := s.write(all...); err != nil {
		return fmt.Errorf("put %d certificates: %w", len(certs), err)
	}
	return nil
}

func (s *Store) canCertify(height uint64) bool {
	return height > 0 && height <= s.Height() && !s.inGap(height)
}

func certificateWrite(c Certificate) *write {
	w := new(write)
	w.set(numberKey(certificateKey, c.Height), c.Data)
	return w
}

// Certificate returns the certificate of a block. The error can be [ErrNotFound] or [ErrCorrupt].
func (s *Store) Certificate(height uint64) ([]byte, error) {
	return s.getAt(certificateKey, KindCertificate, height)
}

// Certified returns the highest height with a certificate; 0 if there is none.
func (s *Store) Certified() uint64 { return s.certified.Load() }
