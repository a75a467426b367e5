package acs

import (
	"bytes"
	"math/rand/v2"
	"reflect"
	"testing"

	"abad/aba"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/rbc"
)

// marshalByReflection is the encoder of release 34f4a9ca.
func marshalByReflection(set Set) []byte {
	same := func(m, o *Msg) bool {
		a, b := &m.ABA, &o.ABA
		return !m.alone() && m.RBC.Kind == o.RBC.Kind && m.First == o.First &&
			a.Kind == b.Kind && a.Round == b.Round && a.Values == b.Values && a.First == b.First
	}
	var list []said
	last := bft.ID(0)
	for _, m := range set {
		slot, hash := m.Slot, m.RBC.Hash
		m.Slot, m.RBC.Hash = 0, bft.Hash{}
		if n := len(list); n == 0 || slot <= last || m.alone() || !same(&list[n-1].Msg, &m) || hash.IsZero() != (len(list[n-1].Hashes) == 0) {
			list = append(list, said{Msg: m})
		}
		s := &list[len(list)-1]
		s.Slots.Add(slot)
		if !hash.IsZero() {
			s.Hashes = append(s.Hashes, hash[:]...)
		}
		last = slot
	}
	return codec.Marshal(list)
}

func unmarshalByReflection(data []byte) (set Set, err error) {
	var list []said
	if err = codec.Unmarshal(data, &list); err == nil {
		err = set.expand(list)
	}
	return set, err
}

// anySet makes a message of every three bytes, well formed or not. Each field is there by a bit of its own.
func anySet(data []byte) (set Set) {
	for ; len(data) >= 3; data = data[3:] {
		bit, n := func(i int) byte { return data[1] >> i & 1 }, data[2]
		set = append(set, Msg{
			Slot:  bft.ID(data[0]),
			RBC:   rbc.Msg{Kind: rbc.Kind(n & 3 * 60), Hash: bft.Hash{31: bit(0)}, Payload: make([]byte, bit(1)*n)},
			First: bit(2) == 1,
			ABA: aba.Msg{
				Kind: aba.Kind(bit(3) * n), Round: uint32(bit(4)) << (n % 32), Values: aba.Set(bit(5) * n),
				First: bit(6) == 1, Share: make([]byte, bit(7)*n),
			},
		})
	}
	return set
}

func checkDirectEncoding(t *testing.T, data []byte) {
	t.Helper()
	set := anySet(data)
	if got, want := set.Append(nil), marshalByReflection(set); !bytes.Equal(got, want) {
		t.Fatalf("%+v is encoded as %x, and by reflection as %x", set, got, want)
	}
	want, refused := unmarshalByReflection(data)
	var got Set
	lent := bytes.Clone(data)
	err := got.UnmarshalCBOR(lent)
	clear(lent)
	if (err == nil) != (refused == nil) || !reflect.DeepEqual(got, want) {
		t.Fatalf("%x is decoded as %+v, %v, and by reflection as %+v, %v", data, got, err, want, refused)
	}
}

func FuzzDirectEncoding(f *testing.F) {
	r := rand.New(rand.NewPCG(3, 3))
	for range 8 {
		f.Add(marshalByReflection(randomSet(r, bft.MaxNodes, 4)))
	}
	f.Fuzz(checkDirectEncoding)
}

func TestDirectEncodingEqualsReflection(t *testing.T) {
	for bits := range 256 {
		for change := range 9 { // the second message differs from the first in one field, or in none
			data := []byte{1, byte(bits), 5, 70, byte(bits ^ 1<<change), 5, 70, byte(bits), 4}
			checkDirectEncoding(t, data)
			checkDirectEncoding(t, marshalByReflection(anySet(data)))
		}
	}
	good := marshalByReflection(randomSet(rand.New(rand.NewPCG(4, 4)), 4, 6))
	if _, ok := readList(nil, good); !ok {
		t.Error("what a node sends is left to reflection")
	}
	for i := range good {
		checkDirectEncoding(t, good[:i])
		for bit := range 8 {
			bad := bytes.Clone(good)
			bad[i] ^= 1 << bit
			checkDirectEncoding(t, bad)
		}
	}
}
