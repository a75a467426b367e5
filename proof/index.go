package proof

import (
	"bytes"
	"fmt"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/base/release"
	"abad/ledger"
)

// contents opens every leaf of a block, and so proves how many values it took from each batch. It is not a part of
// [Proof], because released programs refuse fields that they do not know.
//
// The earlier batches alone would not do. In some blocks of the first release the leaves do not show what was skipped
// (see [ledger.Block.Unproved]), and only the sum over all batches gives that away.
type contents struct {
	Batches []counted `cbor:"0,keyasint"`
	Clock   uint64    `cbor:"1,keyasint,omitzero"`
	Horizon uint64    `cbor:"2,keyasint,omitzero"`
}

type counted struct {
	Digest bft.Hash `cbor:"0,keyasint"`
	Count  []byte   `cbor:"1,keyasint"` // slice with the number of records
	Skip   []byte   `cbor:"2,keyasint,omitempty"`
}

// NewIndex builds the [api.Proof].IndexProof that all values of a block share. The function look must call at with the
// bytes of the batch that has the given digest. The result is nil for those blocks written by version 0.1.0 whose
// indexes cannot be proved.
func NewIndex(block *ledger.Block, look func(digest bft.Hash, at func(data []byte)) error) ([]byte, error) {
	if block.Unproved() {
		return nil, nil
	}
	c := contents{Clock: block.Clock, Horizon: block.Horizon}
	for _, t := range block.Batches {
		err := look(t.Digest, func(data []byte) { c.Batches = append(c.Batches, counted{t.Digest, cutCount(data), t.Skip}) })
		if err != nil {
			return nil, err
		}
	}
	return codec.Marshal(c), nil
}

// verifyIndex checks the index of a value whose record is proved. Without an index proof it refuses only what cannot be.
func (p *Proof) verifyIndex(index uint64, indexProof []byte) error {
	if index >= p.Header.Values {
		return StepIndex.failf("block %d has %d values, and none with the index %d", p.Header.Epoch, p.Header.Values, index)
	}
	if len(indexProof) == 0 {
		return nil
	}
	block, err := decodeContents(indexProof)
	if err != nil {
		return StepIndex.failf("%w", err)
	}
	var values, proved uint64
	for i, t := range block.Batches {
		if i == int(p.Place) {
			if t.Digest != p.Batch || !bytes.Equal(t.Skip, p.Skip) {
				return StepIndex.failf("another batch is at place %d", i)
			}
			proved = values + uint64(int(p.Record)-t.SkippedBefore(int(p.Record)))
		}
		values += uint64(t.Kept())
	}
	// With no header, the block has all leaves that it is given.
	leaves := block.Leaves()
	if int(p.Place) >= len(block.Batches) || len(leaves) != int(p.Batches) || ledger.MerkleRoot(leaves) != p.Header.Root || values != p.Header.Values {
		return StepIndex.failf("these are not the batches of block %d", p.Header.Epoch)
	}
	if index != proved {
		return StepIndex.failf("the value has the index %d, not %d", proved, index)
	}
	return nil
}

// decodeContents returns a block without its header. The numbers of records are verified.
func decodeContents(data []byte) (*ledger.Block, error) {
	var c contents
	if err := decode("the proof of the index", data, &c); err != nil {
		return nil, err
	}
	if len(c.Batches) > ledger.MaxBatches {
		return nil, fmt.Errorf("%d batches", len(c.Batches))
	}
	block := &ledger.Block{Clock: c.Clock, Horizon: c.Horizon}
	for i, b := range c.Batches {
		_, count, err := openCount(b.Count, b.Digest)
		if err != nil {
			return nil, fmt.Errorf("batch %d: %w", i, err)
		}
		t := ledger.Taken{Digest: b.Digest, Total: uint32(count), Skip: b.Skip}
		if len(t.Skip) != 0 && len(t.Skip) != (count+7)/8 || t.Kept() < 0 {
			return nil, fmt.Errorf("batch %d: the skip list does not fit %d records", i, count)
		}
		block.Batches = append(block.Batches, t)
	}
	return block, nil
}

// maxEncoded bounds what is decoded. It leaves room for the largest value and its hashes, or for the most batches.
const maxEncoded = 2 * batch.MaxSize

// decode takes only the canonical form, so that all checkers hash the same bytes.
func decode(what string, data []byte, into any) error {
	if len(data) > maxEncoded {
		return fmt.Errorf("%s has %d bytes", what, len(data))
	}
	if err := release.CBOR(what, data); err != nil {
		return err
	}
	return codec.UnmarshalCanonical(data, into)
}
