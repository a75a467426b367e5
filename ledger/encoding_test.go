package ledger

import (
	"bytes"
	"reflect"
	"testing"

	"pgregory.net/rapid"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/rbc"
)

// fill gives every field of v a value, or leaves it zero. So a new field fails the test until it is encoded.
func fill(t *rapid.T, v reflect.Value) {
	if v.Kind() != reflect.Struct && rapid.IntRange(0, 3).Draw(t, "zero") == 0 {
		return
	}
	switch {
	case v.Type() == reflect.TypeFor[acs.Set](): // its package tests the rest
		v.Set(reflect.ValueOf(someVotes()[:rapid.IntRange(0, 3).Draw(t, "votes")]))
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fill(t, v.Field(i))
		}
	case v.Kind() == reflect.Slice:
		n := rapid.IntRange(0, 3).Draw(t, "length")
		v.Set(reflect.MakeSlice(v.Type(), n, n))
		for i := range n {
			fill(t, v.Index(i))
		}
	case v.Kind() == reflect.Array:
		fill(t, v.Index(rapid.IntRange(0, v.Len()-1).Draw(t, "index")))
	case v.CanUint():
		v.SetUint(rapid.Uint64().Draw(t, "number"))
	case v.CanInt():
		v.SetInt(rapid.Int64().Draw(t, "number"))
	default:
		v.SetBool(true)
	}
}

func someVotes() acs.Set {
	return acs.Set{
		{Slot: 1, RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash{1}}},
		{Slot: 3, RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash{2}}},
		{Slot: 2, ABA: aba.Msg{Kind: aba.Aux, Values: aba.One}},
	}
}

func checkDirectEncoding(t *rapid.T) {
	var all struct {
		Header Header
		Set    Set
		Entry  Entry
		Block  Block
	}
	fill(t, reflect.ValueOf(&all).Elem())
	for _, v := range []interface{ Encode() []byte }{all.Header, all.Set, all.Entry, &all.Block} {
		if got, want := v.Encode(), codec.Marshal(v); !bytes.Equal(got, want) {
			t.Fatalf("%+v is encoded as %x, and by reflection as %x", v, got, want)
		}
	}
	if all.Block.Hash() != bft.Sum(codec.Marshal(all.Block.Header)) {
		t.Fatalf("%+v has another hash by reflection", all.Block.Header)
	}
	checkDirectDecoding(t, all.Header.Encode())
	checkDirectDecoding(t, all.Set.Encode())
	checkDirectDecoding(t, all.Block.Encode())
}

func checkDirectDecoding(t interface{ Fatalf(string, ...any) }, data []byte) {
	var wantHeader Header
	refused := codec.UnmarshalCanonical(data, &wantHeader)
	if got, err := decodeHeader(data); (err == nil) != (refused == nil) || !reflect.DeepEqual(got, wantHeader) {
		t.Fatalf("%x is the header %+v, %v, and by reflection %+v, %v", data, got, err, wantHeader, refused)
	}
	wantBlock := new(Block)
	refused = codec.UnmarshalCanonical(data, wantBlock)
	if got, err := decodeBlock(data); (err == nil) != (refused == nil) || !reflect.DeepEqual(got, wantBlock) {
		t.Fatalf("%x is the block %+v, %v, and by reflection %+v, %v", data, got, err, wantBlock, refused)
	}
	var wantSet Set
	refused = codec.Unmarshal(data, &wantSet)
	if got, err := decodeSet(data); (err == nil) != (refused == nil) || !reflect.DeepEqual(got, wantSet) {
		t.Fatalf("%x is the set %+v, %v, and by reflection %+v, %v", data, got, err, wantSet, refused)
	}
}

func TestDirectEncodingEqualsReflection(t *testing.T) { rapid.Check(t, checkDirectEncoding) }

func FuzzDirectEncoding(f *testing.F) { f.Fuzz(rapid.MakeFuzz(checkDirectEncoding)) }

// decodingSeeds are good encodings, and others that say the same as a shorter one.
func decodingSeeds() [][]byte {
	header := BlockHeader{Version: 1, Epoch: 1 << 20, Accepted: []bft.ID{0, 30}}
	skipping := (&Block{Header: header, Batches: []Taken{{Total: 3, Skip: []byte{1}}}}).Encode()
	return [][]byte{
		(&Block{Header: header, Batches: []Taken{{Total: 300}, {Total: 3, Skip: []byte{1}}}, Clock: 1, Horizon: 1}).Encode(),
		append(skipping[:len(skipping)-2], 0x40),
		append(header.append([]byte{0xa2, 0}), 1, 0x80),
		Header{Time: 1 << 40, Batches: []bft.Hash{{1}, {2}}, Next: bft.Hash{1}}.Encode(),
		Set{Epoch: 300, ACS: someVotes()}.Encode(),
		{0xa1, 0, 0x18, 23},
		{0xa1, 0, 0x19, 0, 255},
		{0xa1, 0, 0x1a, 0, 0, 255, 255},
		{0xa1, 0, 0x1b, 0, 0, 0, 0, 255, 255, 255, 255},
		{0xb8, 1, 0, 1},
		{0xa2, 0, 1, 1, 0x80},
		{0xa2, 0, 1, 1, 0xf6},
		{0xa2, 0, 1, 1, 0xf7},
		append([]byte{0xa2, 0, 1, 2, 0x58, 32}, make([]byte, 32)...),
	}
}

func TestDirectDecodingEqualsReflection(t *testing.T) {
	for _, seed := range decodingSeeds() {
		checkDirectDecoding(t, seed)
		checkDirectDecoding(t, append(seed, 0))
		for i := range seed {
			checkDirectDecoding(t, seed[:i])
			for bit := range 8 {
				changed := bytes.Clone(seed)
				changed[i] ^= 1 << bit
				checkDirectDecoding(t, changed)
			}
		}
	}
}

func FuzzDirectDecoding(f *testing.F) {
	for _, seed := range decodingSeeds() {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, data []byte) { checkDirectDecoding(t, data) })
}
