package repair

import (
	"bytes"
	"errors"
	"fmt"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/store"
)

// Check reads a block with its certificate, batches and names, and checks that they fit together. next is a later block,
// or nil. It returns the block, or nil if that is corrupt, and an error for each defect. The store lists them for repair.
func Check(s *store.Store, keys logstore.Keys, height uint64, next *ledger.Block) (block *ledger.Block, defects []error) {
	block, err := logstore.ReadBlock(s, height)
	if err == nil && next != nil && next.Header.Epoch == height+1 && next.Header.Previous != block.Hash() {
		err = s.Corrupt(store.Corruption{Kind: store.KindBlock, Height: height}, fmt.Errorf("block %d does not follow it", height+1))
	}
	if err != nil {
		return nil, []error{err}
	}
	if err := checkCertificate(s, keys, block); err != nil {
		defects = append(defects, err)
	}
	own, unread := takenNames(s, block)
	if unread != nil && !errors.Is(unread, store.ErrNotFound) {
		defects = append(defects, unread)
	}
	stored, err := s.BlockNames(height)
	if err == nil && unread == nil && !bytes.HasPrefix(stored, own) {
		if lacks, broken := logstore.Lacks(s, height); broken == nil && !lacks { // or it was, a moment ago
			err = s.Corrupt(store.Corruption{Kind: store.KindNames, Height: height}, errors.New("they are not those of its values"))
		}
	}
	if err != nil {
		defects = append(defects, err)
	}
	return block, defects
}

// takenNames reads all batches of a block, and returns the names of the values that it took. The error is a
// [store.ErrNotFound] if they were pruned.
func takenNames(s *store.Store, block *ledger.Block) (all []byte, failed error) {
	height := block.Header.Epoch
	if lacks, err := logstore.Lacks(s, height); err != nil {
		return nil, err
	} else if lacks {
		return nil, store.ErrNotFound
	}
	all = []byte{}
	for _, t := range block.Batches {
		data, err := logstore.ReadTaken(s, height, t.Digest)
		if err != nil {
			failed = errors.Join(failed, err)
			continue
		}
		names, err := logstore.TakenNames(data, t)
		all, failed = append(all, logstore.JoinNames(names)...), errors.Join(failed, err)
	}
	return all, failed
}

func verify(keys logstore.Keys, height uint64, hash bft.Hash, c ledger.Certificate) error {
	return keys.Of(height).VerifyAll(keys.Messages(height, hash), [][]byte{c.Block, c.Beacon})
}

// checkCertificate verifies the certificate of a block. Most need none, because a later one proves them.
func checkCertificate(s *store.Store, keys logstore.Keys, block *ledger.Block) error {
	height := block.Header.Epoch
	c, err := logstore.ReadCertificate(s, height)
	switch {
	case errors.Is(err, store.ErrNotFound) && inGap(s, keys, height):
		err = fmt.Errorf("it is missing, like those of the %d blocks before", ledger.MaxUncertified)
	case errors.Is(err, store.ErrNotFound):
		return nil
	case err != nil:
		return err
	default:
		err = verify(keys, height, block.Hash(), c)
	}
	if err != nil {
		return s.Corrupt(store.Corruption{Kind: store.KindCertificate, Height: height}, err)
	}
	return nil
}

// inGap reports whether a milestone ends more blocks without a certificate than a log can have. Peers could not copy those.
func inGap(s *store.Store, keys logstore.Keys, height uint64) bool {
	if height%ledger.MilestoneBlocks != 0 || height <= ledger.MaxUncertified || height > s.Certified() {
		return false
	}
	for h := height; h >= height-ledger.MaxUncertified; h-- {
		_, end := keys.Ended.At(h)
		if _, err := s.Certificate(h); end || !s.HasBlock(h) || !errors.Is(err, store.ErrNotFound) {
			return false
		}
	}
	return true
}
