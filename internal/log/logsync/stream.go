package logsync

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/ledger"
	"abad/store"
)

// Followers get an offer as a stream of frames. Each frame is a length (uint32) and so many
// bytes. The first has the blocks. The others have their batches, in their order. The frame
// of a batch that was pruned is empty.

// head is the first frame.
type head struct {
	First  uint64     `cbor:"0,keyasint"`
	Last   uint64     `cbor:"1,keyasint"`
	Blocks []RawBlock `cbor:"2,keyasint,omitempty"`
}

// Send writes an offer for a follower: the blocks from a height on, and the batches of those from height values on.
func (l Log) Send(w io.Writer, from, values uint64) error {
	lacking, err := logstore.Lacking(l.Store)
	if err != nil {
		return err
	}
	from = max(from, 1)
	m, err := l.read(from, NoValues, OfferBlocks)
	if next := from + uint64(len(m.Blocks)); errors.Is(err, logstore.ErrPruned) && max(from, values) < next {
		m.Blocks, err = l.bridged(m.Blocks, next, err)
	}
	if err != nil {
		return err
	}
	h := l.headOf(m.Blocks, from, max(from, values), lacking)
	if err := writeFrame(w, codec.Marshal(h)); err != nil {
		return err
	}
	for _, b := range h.Blocks {
		block, err := ledger.DecodeBlock(b.Block)
		if err != nil {
			return err
		}
		if block.Header.Epoch < values {
			continue
		}
		for _, t := range block.Batches {
			data, err := logstore.ReadTaken(l.Store, block.Header.Epoch, t.Digest)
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

// bridged adds a bridge to the last blocks before a gap, or returns gone if there is none. It is only for those who take the
// values of these blocks: others would take this copy's word for the bridge's lists of batches.
func (l Log) bridged(blocks []RawBlock, next uint64, gone error) ([]RawBlock, error) {
	bridge, err := logstore.ReadBridge(l.Store, next)
	if len(bridge.Blocks) == 0 {
		return nil, cmp.Or(err, gone)
	}
	for _, record := range bridge.Blocks {
		blocks = append(blocks, RawBlock{Block: record})
	}
	blocks[len(blocks)-1].Certificate = bridge.Certificate
	return blocks, nil
}

// headOf returns the first frame for the blocks from a height on. Earlier releases take a missing batch from First on for a
// lie. So the offer ends before a gap if a certificate allows that, and otherwise First is after the gap.
func (l Log) headOf(blocks []RawBlock, from, values uint64, lacking logstore.Ranges) head {
	h, last := head{Last: l.Certified, Blocks: blocks}, from+uint64(len(blocks))-1
	if gaps := lacking.Within(values, last); len(gaps) > 0 {
		for end := gaps[0].First - 1; end >= values; end-- {
			if _, ends := l.Ended.At(end); ends || !blocks[end-from].Certificate.IsZero() {
				h.Blocks, last = blocks[:end-from+1], end
				break
			}
		}
	}
	if len(blocks) > 0 && !(Offer{Blocks: h.Blocks}).Full() {
		h.Last = last
	}
	h.First = lacking.Next(max(lacking.Within(1, last).Last(), 1))
	return h
}

// ErrLacks says that a peer has sent an empty frame for a batch.
var ErrLacks = errors.New("it does not have the values that it has offered")

// ErrSlow says that a peer did not send the next part in time.
var ErrSlow = errors.New("it is too slow")

// ErrStalled says that a peer has sent nothing for [Stream].Silence.
var ErrStalled = errors.New("it has stopped sending")

// Stream reads what [Log.Send] writes at a peer.
type Stream struct {
	// Silence is how long the peer may send nothing at all while a batch is read. 0: as long as it has for the batch.
	Silence time.Duration

	body     io.ReadCloser
	ahead    bytes.Reader  // was read from body, and comes first
	patience time.Duration // for each frame
	slow     *time.Timer   // ends the stream
	end      context.CancelCauseFunc
	cause    func() error // why it has ended; nil: it has not
}

// Receive opens a stream that answers a request, and reads its blocks. The body must end with the context that
// open gets. The peer has so much patience for each frame, on top of its time to wait for the first block.
// era is the one that the caller is in. The offer ends with that.
func Receive(ctx context.Context, r Request, era uint64, patience time.Duration, open func(context.Context) (io.ReadCloser, error)) (o Offer, err error) {
	ctx, end := context.WithCancelCause(ctx)
	s := &Stream{patience: patience, end: end, cause: func() error { return context.Cause(ctx) }}
	s.slow = time.AfterFunc(r.Wait+patience, func() { end(ErrSlow) })
	defer s.slow.Stop()
	if s.body, err = open(ctx); err == nil {
		o, err = readHead(s.body, era, r.From)
	}
	if err != nil {
		err = cmp.Or(s.cause(), err)
		s.Close()
		return Offer{}, err
	}
	o.Stream = s
	return o, nil
}

// readHead reads the first frame. The error is [ledger.ErrEra] if the blocks need the rules of a later era.
func readHead(r io.Reader, era, from uint64) (Offer, error) {
	data, err := readFrame(r, MaxOfferBytes)
	if err != nil {
		return Offer{}, err
	}
	var h head
	if err := codec.Unmarshal(data, &h); err != nil {
		return Offer{}, fmt.Errorf("offer of blocks: %w", err)
	}
	if next := from + uint64(len(h.Blocks)); h.Last >= next && !(Offer{Blocks: h.Blocks}).Full() {
		return Offer{}, fmt.Errorf("it claims to have block %d, but does not offer block %d", h.Last, next)
	}
	for i, b := range h.Blocks { // what comes after the end of the era needs another roster
		if block, err := ledger.DecodeBlock(b.Block); err == nil && block.Header.Last && block.Header.Era == era {
			if b.Certificate.IsZero() { // the others led this node to the next era; the links there prove the block
				return Offer{}, fmt.Errorf("%w: it has no certificate of block %d, with which an era ended", ledger.ErrEra, block.Header.Epoch)
			}
			h.Blocks = h.Blocks[:i+1]
			break
		}
	}
	return Offer{First: h.First, Last: h.Last, Blocks: h.Blocks}, nil
}

// Batch reads the next batch, and checks that it is the one that a block took. It also returns the names of the
// values that the block took from it. An error is the peer's fault.
func (s *Stream) Batch(want ledger.Taken) (data []byte, names []batch.Name, err error) {
	if data, err = s.Unchecked(); err != nil {
		return nil, nil, err
	}
	if err := CheckDigest(data, want.Digest); err != nil {
		return nil, nil, err
	}
	names, err = logstore.TakenNames(data, want)
	return data, names, err
}

// Unchecked reads the next batch, whatever it is.
func (s *Stream) Unchecked() ([]byte, error) {
	s.slow.Reset(s.patience)
	data, err := readFrame(io.MultiReader(&s.ahead, unlessStalled{s}), batch.MaxSize)
	s.slow.Stop() // the caller's disk may take its time
	if err != nil {
		return nil, cmp.Or(s.cause(), err)
	}
	if len(data) == 0 {
		return nil, ErrLacks
	}
	return data, nil
}

// hasBatch reports whether the next frame has a batch.
func (s *Stream) hasBatch() bool {
	s.slow.Reset(s.patience)
	defer s.slow.Stop()
	var size [4]byte
	n, err := io.ReadFull(s.body, size[:])
	s.ahead.Reset(size[:n])
	return err == nil && size != [4]byte{}
}

// unlessStalled reads a stream, and ends it if the peer is silent.
type unlessStalled struct{ *Stream }

func (s unlessStalled) Read(p []byte) (int, error) {
	if s.Silence > 0 {
		defer time.AfterFunc(s.Silence, func() { s.end(ErrStalled) }).Stop()
	}
	return s.body.Read(p)
}

// CheckDigest checks that a batch from a peer is the one that was asked for.
func CheckDigest(data []byte, want bft.Hash) error {
	if batch.Digest(data) != want {
		return fmt.Errorf("batch %s: digest mismatch", want.Short())
	}
	return nil
}

// Close ends the stream.
func (s *Stream) Close() {
	s.end(nil)
	if s.body != nil {
		s.body.Close()
	}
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
