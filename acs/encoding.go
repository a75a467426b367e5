package acs

import (
	"bytes"
	"fmt"
	"slices"

	"abad/aba"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/rbc"
)

// said is a message that a node sends for one or more slots. A set is encoded as a list of these.
type said struct {
	Msg    Msg       `cbor:"0,keyasint"` // without slot and hash
	Slots  bft.IDSet `cbor:"1,keyasint"`
	Hashes []byte    `cbor:"2,keyasint,omitempty"` // one hash for each slot, or none
}

const hashSize = len(bft.Hash{})

// alone reports whether m shares its encoding with no other message.
func (m *Msg) alone() bool { return len(m.RBC.Payload)+len(m.ABA.Share) > 0 }

// follows reports whether m says the same as the message before it, of a later slot.
func (m *Msg) follows(o *Msg) bool {
	a, b := &m.ABA, &o.ABA
	return m.Slot > o.Slot && !m.alone() && !o.alone() && m.RBC.Kind == o.RBC.Kind && m.First == o.First &&
		m.RBC.Hash.IsZero() == o.RBC.Hash.IsZero() &&
		a.Kind == b.Kind && a.Round == b.Round && a.Values == b.Values && a.First == b.First
}

// cut returns the first messages, as many as are said at once, and the others.
func (set Set) cut() (run, rest Set) {
	n := 1
	for n < len(set) && set[n].follows(&set[n-1]) {
		n++
	}
	return set[:n], set[n:]
}

// MarshalCBOR encodes the set. Every slot must be below [bft.MaxNodes].
func (set Set) MarshalCBOR() ([]byte, error) { return set.Append(nil), nil }

// Append appends what [Set.MarshalCBOR] returns.
func (set Set) Append(b []byte) []byte {
	if len(set) == 0 {
		return codec.BeginSlice[said](b, nil)
	}
	runs := 0
	for rest := set; len(rest) > 0; runs++ {
		_, rest = rest.cut()
	}
	b = codec.BeginArray(b, runs)
	for range runs {
		var run Set
		run, set = set.cut()
		b = appendSaid(b, run)
	}
	return b
}

func appendSaid(b []byte, run Set) []byte {
	var slots bft.IDSet
	for i := range run {
		slots.Add(run[i].Slot)
	}
	b, fields := codec.BeginMap(b)
	b = appendMsg(fields.Key(b, 0), &run[0])
	b = codec.BeginArray(fields.Key(b, 1), len(slots))
	for _, word := range slots {
		b = codec.AppendUint(b, word)
	}
	if !run[0].RBC.Hash.IsZero() {
		b = codec.BeginBytes(fields.Key(b, 2), len(run)*hashSize)
		for i := range run {
			b = append(b, run[i].RBC.Hash[:]...)
		}
	}
	return b
}

// appendMsg appends a message without its slot and hash.
func appendMsg(b []byte, m *Msg) []byte {
	b, fields := codec.BeginMap(b)
	b = codec.AppendUint(fields.Key(b, 0), 0)
	if m.RBC.Kind != 0 || len(m.RBC.Payload) > 0 {
		b = appendRBC(fields.Key(b, 1), &m.RBC)
	}
	if m.First {
		b = codec.AppendTrue(fields.Key(b, 2))
	}
	if !m.ABA.IsZero() {
		b = appendABA(fields.Key(b, 3), &m.ABA)
	}
	return b
}

func appendRBC(b []byte, m *rbc.Msg) []byte {
	b, fields := codec.BeginMap(b)
	b = codec.AppendUint(fields.Key(b, 0), uint64(m.Kind))
	if len(m.Payload) > 0 {
		b = codec.AppendBytes(fields.Key(b, 2), m.Payload)
	}
	return b
}

func appendABA(b []byte, m *aba.Msg) []byte {
	b, fields := codec.BeginMap(b)
	b = codec.AppendUint(fields.Key(b, 0), uint64(m.Kind))
	if m.Round != 0 {
		b = codec.AppendUint(fields.Key(b, 1), uint64(m.Round))
	}
	if m.Values != aba.None {
		b = codec.AppendUint(fields.Key(b, 2), uint64(m.Values))
	}
	if m.First {
		b = codec.AppendTrue(fields.Key(b, 3))
	}
	if len(m.Share) > 0 {
		b = codec.AppendBytes(fields.Key(b, 4), m.Share)
	}
	return b
}

// UnmarshalCBOR decodes a set. It does not check the messages.
func (set *Set) UnmarshalCBOR(data []byte) error {
	var room [4]said
	if list, ok := readList(room[:0], data); ok {
		return set.expand(list)
	}
	var list []said
	if err := codec.Unmarshal(data, &list); err != nil {
		return err
	}
	return set.expand(list)
}

// expand makes the set of what is said.
func (set *Set) expand(list []said) error {
	count := 0
	for i := range list {
		s := &list[i]
		slots := s.Slots.Len()
		if slots == 0 || slots > 1 && s.Msg.alone() || s.Msg.Slot != 0 || !s.Msg.RBC.Hash.IsZero() ||
			len(s.Hashes) != 0 && len(s.Hashes) != slots*hashSize {
			return fmt.Errorf("%w: %s of %d slots", ErrMalformed, s.Msg.Kind(), slots)
		}
		if count += slots; count > MaxSet {
			return fmt.Errorf("%w: more than %d in a set", ErrMalformed, MaxSet)
		}
	}
	*set = make(Set, 0, count)
	for _, s := range list {
		hashes := s.Hashes
		for slot := range s.Slots.All() {
			m := s.Msg
			m.Slot = slot
			if len(hashes) > 0 {
				m.RBC.Hash, hashes = bft.Hash(hashes[:hashSize]), hashes[hashSize:]
			}
			*set = append(*set, m)
		}
	}
	return nil
}

// readList reads what [Set.Append] writes. Only the hashes share memory with data.
func readList(list []said, data []byte) (_ []said, ok bool) {
	r := codec.NewReader(data)
	n := r.Array()
	if n > MaxSet {
		return nil, false
	}
	list = slices.Grow(list, n)[:n]
	for i := range list {
		s, left := &list[i], r.Map()
		s.Msg = readMsg(r.Field(&left, 0))
		r.Expect(r.Field(&left, 1).Array() == len(s.Slots))
		for word := range s.Slots {
			s.Slots[word] = codec.ReadUint[uint64](&r)
		}
		if r.Key(&left, 2) {
			s.Hashes = r.Bytes()
		}
		r.Expect(left == 0)
	}
	return list, r.Done()
}

func readMsg(r *codec.Reader) (m Msg) {
	left := r.Map()
	r.Expect(codec.ReadUint[uint8](r.Field(&left, 0)) == 0)
	if r.Key(&left, 1) {
		m.RBC = readRBC(r)
	}
	m.First = r.Key(&left, 2) && r.True()
	if r.Key(&left, 3) {
		m.ABA = readABA(r)
	}
	r.Expect(left == 0)
	return m
}

func readRBC(r *codec.Reader) (m rbc.Msg) {
	left := r.Map()
	m.Kind = codec.ReadUint[rbc.Kind](r.Field(&left, 0))
	if r.Key(&left, 2) {
		m.Payload = bytes.Clone(r.Bytes())
	}
	r.Expect(left == 0)
	return m
}

func readABA(r *codec.Reader) (m aba.Msg) {
	left := r.Map()
	m.Kind = codec.ReadUint[aba.Kind](r.Field(&left, 0))
	if r.Key(&left, 1) {
		m.Round = codec.ReadUint[uint32](r)
	}
	if r.Key(&left, 2) {
		m.Values = codec.ReadUint[aba.Set](r)
	}
	m.First = r.Key(&left, 3) && r.True()
	if r.Key(&left, 4) {
		m.Share = bytes.Clone(r.Bytes())
	}
	r.Expect(left == 0)
	return m
}
