package ledger

import (
	"bytes"

	"abad/bft"
	"abad/internal/base/codec"
)

// What each block needs many times is encoded directly, see package codec.

// Sizes for buffers, which grow if they are too small.
const (
	hashItem        = 2 + len(bft.Hash{})
	takenRoom       = hashItem + 8
	blockHeaderRoom = 256
)

func (h Header) append(b []byte) []byte {
	b, fields := codec.BeginMap(b)
	b = codec.AppendUint(fields.Key(b, 0), h.Time)
	if len(h.Batches) > 0 {
		b = codec.BeginSlice(fields.Key(b, 1), h.Batches)
		for i := range h.Batches {
			b = codec.AppendBytes(b, h.Batches[i][:])
		}
	}
	if !h.Next.IsZero() {
		b = codec.AppendBytes(fields.Key(b, 2), h.Next[:])
	}
	return b
}

// decodeHeader accepts only what [Header.Encode] gives.
func decodeHeader(data []byte) (h Header, err error) {
	r := codec.NewReader(data)
	left := r.Map()
	h.Time = codec.ReadUint[uint64](r.Field(&left, 0))
	if r.Key(&left, 1) {
		h.Batches = make([]bft.Hash, min(r.Array(), len(data)/hashItem+1)) // a longer list cannot be complete
		r.Expect(len(h.Batches) > 0)
		for i := range h.Batches {
			r.Fill(h.Batches[i][:])
		}
	}
	if r.Key(&left, 2) {
		r.Fill(h.Next[:])
		r.Expect(!h.Next.IsZero())
	}
	if left == 0 && r.Done() {
		return h, nil
	}
	var other Header
	err = codec.UnmarshalCanonical(data, &other)
	return other, err
}

// Append appends what [Set.Encode] returns.
func (set Set) Append(b []byte) []byte {
	b, fields := codec.BeginMap(b)
	b = codec.AppendUint(fields.Key(b, 0), set.Epoch)
	if set.ACS != nil {
		b = set.ACS.Append(fields.Key(b, 1))
	}
	if !set.Cert.IsZero() {
		b = append(fields.Key(b, 2), codec.Marshal(set.Cert)...)
	}
	return b
}

// decodeSet reads votes directly. Few blocks have certificate shares.
func decodeSet(data []byte) (set Set, err error) {
	r := codec.NewReader(data)
	left := r.Map()
	set.Epoch = codec.ReadUint[uint64](r.Field(&left, 0))
	if r.Key(&left, 1) && left == 0 && !r.Null() && set.ACS.UnmarshalCBOR(r.Rest()) == nil {
		return set, nil
	}
	var other Set
	err = codec.Unmarshal(data, &other)
	return other, err
}

// Append appends what [Entry.Encode] returns.
func (e Entry) Append(b []byte) []byte {
	b, fields := codec.BeginMap(b)
	b = codec.AppendUint(fields.Key(b, 0), uint64(e.Kind))
	if e.Node != 0 {
		b = codec.AppendInt(fields.Key(b, 1), int64(e.Node))
	}
	if e.Set != nil {
		b = e.Set.Append(fields.Key(b, 2))
	}
	if len(e.Header) > 0 {
		b = codec.AppendBytes(fields.Key(b, 3), e.Header)
	}
	if !e.Hash.IsZero() {
		b = codec.AppendBytes(fields.Key(b, 4), e.Hash[:])
	}
	if e.Heard != 0 {
		b = codec.AppendUint(fields.Key(b, 5), e.Heard)
	}
	return b
}

func (h *BlockHeader) append(b []byte) []byte {
	b, fields := codec.BeginMap(b)
	b = codec.AppendUint(fields.Key(b, 0), uint64(h.Version))
	b = codec.AppendBytes(fields.Key(b, 1), h.Cluster[:])
	b = codec.AppendUint(fields.Key(b, 2), h.Era)
	b = codec.AppendUint(fields.Key(b, 3), h.Epoch)
	b = codec.AppendBytes(fields.Key(b, 4), h.Previous[:])
	b = codec.AppendUint(fields.Key(b, 5), h.Time)
	b = codec.BeginSlice(fields.Key(b, 6), h.Accepted)
	for _, id := range h.Accepted {
		b = codec.AppendInt(b, int64(id))
	}
	b = codec.AppendBytes(fields.Key(b, 7), h.Root[:])
	b = codec.AppendUint(fields.Key(b, 8), h.Values)
	b = codec.AppendBytes(fields.Key(b, 9), h.Roster[:])
	if !h.Next.IsZero() {
		b = codec.AppendBytes(fields.Key(b, 10), h.Next[:])
	}
	if h.Last {
		b = codec.AppendTrue(fields.Key(b, 11))
	}
	return b
}

func (b *Block) append(data []byte) []byte {
	data, fields := codec.BeginMap(data)
	data = b.Header.append(fields.Key(data, 0))
	if len(b.Batches) > 0 {
		data = codec.BeginSlice(fields.Key(data, 1), b.Batches)
		for i := range b.Batches {
			data = b.Batches[i].append(data)
		}
	}
	if b.Clock != 0 {
		data = codec.AppendUint(fields.Key(data, 2), b.Clock)
	}
	if b.Horizon != 0 {
		data = codec.AppendUint(fields.Key(data, 3), b.Horizon)
	}
	return data
}

func (t *Taken) append(b []byte) []byte {
	b, fields := codec.BeginMap(b)
	b = codec.AppendBytes(fields.Key(b, 0), t.Digest[:])
	b = codec.AppendUint(fields.Key(b, 1), uint64(t.Total))
	if len(t.Skip) > 0 {
		b = codec.AppendBytes(fields.Key(b, 2), t.Skip)
	}
	return b
}

// decodeBlock accepts only what [Block.Encode] gives. The two blocks of an era that name the next one are left to reflection.
func decodeBlock(data []byte) (*Block, error) {
	b, r := new(Block), codec.NewReader(data)
	left := r.Map()
	b.Header.read(r.Field(&left, 0))
	if r.Key(&left, 1) {
		b.Batches = make([]Taken, min(r.Array(), len(data)/hashItem+1)) // a longer list cannot be complete
		r.Expect(len(b.Batches) > 0)
		for i := range b.Batches {
			b.Batches[i].read(&r)
		}
	}
	if r.Key(&left, 2) {
		b.Clock = codec.ReadUint[uint64](&r)
		r.Expect(b.Clock != 0)
	}
	if r.Key(&left, 3) {
		b.Horizon = codec.ReadUint[uint64](&r)
		r.Expect(b.Horizon != 0)
	}
	if left == 0 && r.Done() {
		return b, nil
	}
	*b = Block{}
	return b, codec.UnmarshalCanonical(data, b)
}

func (h *BlockHeader) read(r *codec.Reader) {
	left := r.Map()
	h.Version = codec.ReadUint[uint16](r.Field(&left, 0))
	r.Field(&left, 1).Fill(h.Cluster[:])
	h.Era = codec.ReadUint[uint64](r.Field(&left, 2))
	h.Epoch = codec.ReadUint[uint64](r.Field(&left, 3))
	r.Field(&left, 4).Fill(h.Previous[:])
	h.Time = codec.ReadUint[uint64](r.Field(&left, 5))
	h.Accepted = make([]bft.ID, r.Field(&left, 6).Array())
	for i := range h.Accepted {
		h.Accepted[i] = bft.ID(codec.ReadUint[uint8](r))
	}
	r.Field(&left, 7).Fill(h.Root[:])
	h.Values = codec.ReadUint[uint64](r.Field(&left, 8))
	r.Field(&left, 9).Fill(h.Roster[:])
	r.Expect(left == 0)
}

func (t *Taken) read(r *codec.Reader) {
	left := r.Map()
	r.Field(&left, 0).Fill(t.Digest[:])
	t.Total = codec.ReadUint[uint32](r.Field(&left, 1))
	if r.Key(&left, 2) {
		t.Skip = bytes.Clone(r.Bytes())
		r.Expect(len(t.Skip) > 0)
	}
	r.Expect(left == 0)
}
