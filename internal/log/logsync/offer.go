package logsync

import (
	"cmp"
	"errors"
	"fmt"

	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/protocol/chain"
	"abad/ledger"
	"abad/store"
)

const (
	// OfferBlocks and OfferBytes limit an offer. But it always continues to the next
	// certificate or the end of an era, because otherwise nothing proves its last blocks.
	OfferBlocks = 64
	OfferBytes  = 4 << 20
	// MaxOfferBytes is the largest offer that is accepted: [ledger.MilestoneBlocks] blocks with
	// as many batches and duplicates as possible take 23 MB.
	MaxOfferBytes = 8 * OfferBytes
	// maxOfferBlocks is the same in blocks. No correct node has more blocks in a row without a
	// certificate, and a bad certificate costs a millisecond to check.
	maxOfferBlocks = OfferBlocks + ledger.MaxUncertified
	// NodeBlocks is OfferBlocks between nodes. Each offer takes a round trip, and the cluster may be waiting.
	NodeBlocks = 4 * OfferBlocks
	// SmallBatch is the size up to which a node sends batches along with their block. A request for
	// each would cost more.
	SmallBatch = 32 << 10
	// maxSmallBatches is how many of them an offer has, half of what package codec accepts.
	maxSmallBatches = 1 << 15
)

// Offer is what a peer says to a [Request]. Nothing in it is checked.
type Offer struct {
	Blocks  []RawBlock
	Batches [][]byte // some of those of the blocks, in any order
	// Only a stream says these.
	First  uint64 // the block from which the peer has the values of those offered; it may have earlier ones too
	Last   uint64 // the last block that it can prove, or the last one before a gap
	Stream *Stream
}

// Full reports whether an offer has no room for more. Otherwise a correct peer can prove no later block.
func (o Offer) Full() bool {
	size := 0
	for _, b := range o.Blocks {
		size += len(b.Block)
	}
	for _, data := range o.Batches {
		size += len(data)
	}
	return len(o.Blocks) >= OfferBlocks || size >= OfferBytes
}

// RawBlock is how a block is sent to peers.
type RawBlock = chain.RawBlock

// ReadRaw reads a block for a peer, with its certificate if it has one.
func ReadRaw(s *store.Store, height uint64) (RawBlock, error) {
	record, err := s.Block(height)
	if err != nil {
		return RawBlock{}, err
	}
	cert, err := logstore.ReadCertificate(s, height)
	if errors.Is(err, store.ErrNotFound) {
		err = nil
	}
	return RawBlock{Block: record, Certificate: cert}, err
}

// Log is the part of a store that peers can copy.
type Log struct {
	Store     *store.Store
	Ended     bft.Ended
	Certified uint64 // the last block that is proved
}

// Between nodes, an offer is one message. The batches are in one list, whose length package codec limits.
// In a list for each block, a liar could send millions of empty ones, which take 24 bytes of memory each.
type message struct {
	Blocks  []RawBlock `cbor:"0,keyasint,omitempty"`
	Batches [][]byte   `cbor:"1,keyasint,omitempty"`
}

// Message returns an offer for a node: the blocks from a height on, and the small batches of those from height values on.
func (l Log) Message(from, values uint64) (data []byte, blocks int, err error) {
	m, err := l.read(from, values, NodeBlocks)
	return codec.Marshal(m), len(m.Blocks), err
}

// DecodeMessage decodes what [Log.Message] has returned at a peer.
func DecodeMessage(data []byte) (Offer, error) {
	var m message
	if err := codec.Unmarshal(data, &m); err != nil {
		return Offer{}, Lie{fmt.Errorf("answer with blocks: %w", err)}
	}
	return Offer{Blocks: m.Blocks, Batches: m.Batches}, nil
}

func (l Log) read(from, values uint64, blocks int) (m message, err error) {
	var upToProof message
	size, proved := 0, true
	for h := max(from, 1); h <= l.Certified && (!proved || len(m.Blocks) < blocks && size < OfferBytes); h++ {
		if len(m.Blocks) == maxOfferBlocks {
			return upToProof, nil
		}
		b, err := ReadRaw(l.Store, h)
		if err := cmp.Or(logstore.CheckRetained(l.Store, h), err); errors.Is(err, logstore.ErrPruned) && len(upToProof.Blocks) > 0 {
			return upToProof, nil
		} else if err != nil {
			return m, err
		}
		m.Blocks = append(m.Blocks, b)
		size += len(b.Block)
		if h >= values {
			sent := len(m.Batches)
			if m.Batches, err = l.addSmallBatches(m.Batches, b.Block, max(OfferBytes-size, 0)); err != nil {
				return m, err
			}
			for _, data := range m.Batches[sent:] {
				size += len(data)
			}
		}
		_, last := l.Ended.At(h)
		if proved = last || !b.Certificate.IsZero(); proved {
			upToProof = m
		}
	}
	return m, nil
}

// addSmallBatches adds the small batches of a block to a list, up to room bytes in total.
func (l Log) addSmallBatches(list [][]byte, record []byte, room int) ([][]byte, error) {
	block, err := ledger.DecodeBlock(record)
	if err != nil {
		return list, err
	}
	for _, t := range block.Batches {
		size, err := l.Store.BatchSize(t.Digest)
		if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrCorrupt) || size > SmallBatch || size > room || len(list) == maxSmallBatches {
			continue // pruned, or to be requested separately
		}
		var data []byte
		if err == nil {
			data, err = logstore.ReadTaken(l.Store, block.Header.Epoch, t.Digest)
		}
		if errors.Is(err, store.ErrCorrupt) {
			continue // another peer has it
		}
		if err != nil {
			return list, err
		}
		list = append(list, data)
		room -= len(data)
	}
	return list, nil
}
