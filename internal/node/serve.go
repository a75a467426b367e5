package node

import (
	"errors"
	"fmt"
	"io"
	"time"

	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/wire"
	"abad/ledger"
	"abad/store"
)

const (
	// rangeBlocks and rangeBytes limit an answer with blocks. But it always continues to the next
	// certificate or the end of an era, because otherwise nothing proves its last blocks.
	rangeBlocks = 64
	rangeBytes  = 4 << 20
	// maxRangeBytes is the largest answer that a node accepts: [ledger.MilestoneBlocks] blocks with
	// as many batches and duplicates as possible take 23 MB.
	maxRangeBytes = 8 * rangeBytes
	// maxRangeBlocks is the same in blocks. No correct node has more blocks in a row without a
	// certificate, and a bad certificate costs a millisecond to check.
	maxRangeBlocks = rangeBlocks + ledger.MaxUncertified
	// smallBatch is the size up to which batches are sent along with their block. A request for
	// each would cost more.
	smallBatch = 32 << 10
	// maxSmallBatches is how many of them an answer has, half of what package codec accepts.
	maxSmallBatches = 1 << 15
)

// requestCost estimates the processor time of an answer: two signatures, about sixty blocks with
// their small batches, the commitments of a large cluster's key, or the statements on as many
// topics as a request can have.
func requestCost(kind byte) time.Duration {
	switch kind {
	case wire.AskShares, wire.AskKey:
		return 1500 * time.Microsecond
	case wire.AskBlocks:
		return 4 * time.Millisecond
	case wire.AskAttested:
		return time.Millisecond
	}
	return 0
}

// certifiedBlock is how a block is sent to peers.
type certifiedBlock struct {
	Block       []byte             `cbor:"0,keyasint"`
	Certificate ledger.Certificate `cbor:"1,keyasint,omitzero"` // zero: a later block's certificate proves it
}

// blocksAnswer answers a [wire.BlockRequest]. The batches are in one list, whose length package codec limits.
// In a list for each block, a liar could send millions of empty ones, which take 24 bytes of memory each.
type blocksAnswer struct {
	Blocks  []certifiedBlock `cbor:"0,keyasint,omitempty"`
	Batches [][]byte         `cbor:"1,keyasint,omitempty"` // some of these blocks' batches, in any order
}

// serve answers requests of peers. They get blocks only up to the height certified.
func serve(s *store.Store, ended bft.Ended, certified uint64, kind byte, body []byte) ([]byte, error) {
	switch kind {
	case wire.AskBatch:
		var d bft.Hash
		if err := d.UnmarshalBinary(body); err != nil {
			return nil, err
		}
		return s.Batch(d)
	case wire.AskBlocks:
		var r wire.BlockRequest
		if err := codec.Unmarshal(body, &r); err != nil {
			return nil, fmt.Errorf("request for blocks: %w", err)
		}
		a, err := answerBlocks(s, ended, certified, r)
		return codec.Marshal(a), err
	case wire.AskDecided:
		return serveDecided(s, string(body))
	}
	return nil, fmt.Errorf("unknown request %d", kind)
}

func answerBlocks(s *store.Store, ended bft.Ended, certified uint64, r wire.BlockRequest) (a blocksAnswer, err error) {
	size, proved := 0, true
	for h := max(r.From, 1); h <= certified && len(a.Blocks) < maxRangeBlocks && (!proved || len(a.Blocks) < rangeBlocks && size < rangeBytes); h++ {
		b, err := readCertified(s, h)
		if err != nil {
			return a, err
		}
		a.Blocks = append(a.Blocks, b)
		size += len(b.Block)
		if r.Whole {
			sent := len(a.Batches)
			if a.Batches, err = addSmallBatches(a.Batches, s, b.Block, max(rangeBytes-size, 0)); err != nil {
				return a, err
			}
			for _, data := range a.Batches[sent:] {
				size += len(data)
			}
		}
		_, last := ended.At(h)
		proved = last || !b.Certificate.IsZero()
	}
	return a, nil
}

// addSmallBatches adds the small batches of a block to a list, up to room bytes in total.
func addSmallBatches(list [][]byte, s *store.Store, record []byte, room int) ([][]byte, error) {
	block, err := ledger.DecodeBlock(record)
	if err != nil {
		return list, err
	}
	for _, t := range block.Batches {
		size, err := s.BatchSize(t.Digest)
		if errors.Is(err, store.ErrNotFound) || size > smallBatch || size > room || len(list) == maxSmallBatches {
			continue // pruned, or to be requested separately
		}
		var data []byte
		if err == nil {
			data, err = s.Batch(t.Digest)
		}
		if err != nil {
			return list, err
		}
		list = append(list, data)
		room -= len(data)
	}
	return list, nil
}

func readCertified(s *store.Store, h uint64) (certifiedBlock, error) {
	record, err := s.Block(h)
	if err != nil {
		return certifiedBlock{}, err
	}
	cert, err := logstore.ReadCertificate(s, h)
	if errors.Is(err, store.ErrNotFound) {
		err = nil
	}
	return certifiedBlock{Block: record, Certificate: cert}, err
}

// Send answers a follower, see [Send].
func (n *Node) Send(w io.Writer, from, values uint64) error {
	return Send(w, n.store, n.config.Ended, n.head.certified.Load(), from, values)
}
