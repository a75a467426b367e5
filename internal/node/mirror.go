package node

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"abad/batch"
	"abad/bft"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/internal/wire"
	"abad/ledger"
	"abad/store"
)

// Followers (package follow) get the log in frames. Each frame is a length (uint32) and so many
// bytes. The first has an offer. The others have the batches of its blocks, in their order. The frame
// of a batch that was pruned is empty.

// offer is the first frame.
type offer struct {
	First  uint64           `cbor:"0,keyasint"`
	Last   uint64           `cbor:"1,keyasint"`
	Blocks []certifiedBlock `cbor:"2,keyasint,omitempty"`
}

// Send writes the blocks from a height on, as far as one answer goes. It adds the batches of the
// blocks from height values on.
func Send(w io.Writer, s *store.Store, ended bft.Ended, certified, from, values uint64) error {
	pruned, err := logstore.Pruned(s)
	if err != nil {
		return err
	}
	o := offer{First: pruned + 1, Last: certified}
	a, err := answerBlocks(s, ended, o.Last, wire.BlockRequest{From: from})
	if err != nil {
		return err
	}
	o.Blocks = a.Blocks
	if err := writeFrame(w, codec.Marshal(o)); err != nil {
		return err
	}
	for _, b := range o.Blocks {
		block, err := ledger.DecodeBlock(b.Block)
		if err != nil {
			return err
		}
		if block.Header.Epoch < values {
			continue
		}
		for _, t := range block.Batches {
			data, err := logstore.ReadBatch(s, t.Digest)
			if err != nil && !errors.Is(err, store.ErrNotFound) {
				return err
			}
			if err := writeFrame(w, data); err != nil {
				return err
			}
		}
	}
	return nil
}

func writeFrame(w io.Writer, data []byte) error {
	_, err := w.Write(binary.BigEndian.AppendUint32(nil, uint32(len(data))))
	if err == nil && len(data) > 0 {
		_, err = w.Write(data)
	}
	return err
}

// readFrame takes only as much memory as bytes arrive.
func readFrame(r io.Reader, limit uint32) ([]byte, error) {
	var head [4]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return nil, err
	}
	size := binary.BigEndian.Uint32(head[:])
	if size > limit {
		return nil, fmt.Errorf("a frame of %d bytes, at most %d", size, limit)
	}
	data, err := io.ReadAll(io.LimitReader(r, int64(size)))
	if err == nil && len(data) < int(size) {
		err = io.ErrUnexpectedEOF
	}
	return data, err
}

// Offer is what somebody offers to a follower.
type Offer struct {
	First  uint64 // the first block whose values he says he has
	Last   uint64 // the last block that he says he can prove
	Blocks []ProvedBlock
}

// ReadOffer reads the first frame of an answer, and verifies the blocks. There are none if he has no
// more blocks. The error is [ledger.ErrEra] if they need the rules of a later era.
func ReadOffer(r io.Reader, rules ledger.Config, keys logstore.Keys, from uint64) (Offer, error) {
	data, err := readFrame(r, maxRangeBytes)
	if err != nil {
		return Offer{}, err
	}
	var o offer
	if err := codec.Unmarshal(data, &o); err != nil {
		return Offer{}, fmt.Errorf("offer of blocks: %w", err)
	}
	read := Offer{First: o.First, Last: o.Last}
	size := 0
	for _, b := range o.Blocks {
		size += len(b.Block)
	}
	if next := from + uint64(len(o.Blocks)); o.Last >= next && len(o.Blocks) < rangeBlocks && size < rangeBytes {
		return Offer{}, fmt.Errorf("it says that it has block %d, and does not offer block %d", o.Last, next)
	}
	for i, b := range o.Blocks { // what comes after the end of the era needs another roster
		if block, err := ledger.DecodeBlock(b.Block); err == nil && block.Header.Last && block.Header.Era == rules.Ended.Era() {
			if b.Certificate.IsZero() { // the others led this node to the next era; the links there prove the block
				return Offer{}, fmt.Errorf("%w: it has no certificate of block %d, with which an era ended", ledger.ErrEra, block.Header.Epoch)
			}
			o.Blocks = o.Blocks[:i+1]
			break
		}
	}
	if len(o.Blocks) > 0 {
		read.Blocks, err = checkBlocks(rules, keys, from, o.Blocks)
	}
	return read, err
}

// ReadBatch reads the next batch of an answer and returns the names of the values that the block took
// from it. Data is nil if the batch was pruned.
func ReadBatch(r io.Reader, want ledger.Taken) (data []byte, names []batch.Name, err error) {
	data, err = readFrame(r, batch.MaxSize)
	if err != nil || len(data) == 0 {
		return nil, nil, err
	}
	if batch.Digest(data) != want.Digest {
		return nil, nil, fmt.Errorf("batch %s: the bytes have another digest", want.Digest.Short())
	}
	all, err := batch.Check(data)
	if err != nil || len(all) != int(want.Total) {
		return nil, nil, fmt.Errorf("batch %s of %d values: %w", want.Digest.Short(), want.Total, errors.Join(batch.ErrMalformed, err))
	}
	for i, name := range all {
		if !want.Skipped(i) {
			names = append(names, name)
		}
	}
	return data, names, nil
}

// MirroredBlock is a block for the store of a follower.
type MirroredBlock struct {
	ProvedBlock
	Names []batch.Name // of the values that the block took; nil if they were pruned
}

// Mirror writes blocks whose batches are in the store. Of blocks that are there already, it writes
// only the certificates.
func Mirror(s *store.Store, blocks []MirroredBlock) error {
	var records []store.Block
	var certificates []store.Certificate
	for _, b := range blocks {
		if b.height() > s.Height() {
			records = append(records, store.Block{Height: b.height(), Record: b.Encode(), Names: logstore.JoinNames(b.Names), Taken: logstore.Digests(b.Block)})
		}
		if !b.Certificate.IsZero() {
			certificates = append(certificates, store.Certificate{Height: b.height(), Data: b.Certificate.Encode()})
		}
	}
	if err := s.Commit(records, nil); err != nil {
		return err
	}
	return s.PutCertificates(certificates)
}
