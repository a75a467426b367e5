package batch

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"abad/bft"
)

func build(salt byte, payloads ...string) []byte {
	b := NewBuilder([16]byte{salt})
	for i, p := range payloads {
		b.Add(Value{ID: ValueID{byte(i + 1)}, Payload: []byte(p)})
	}
	return b.Bytes()
}

func TestRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		b := NewBuilder([16]byte(rapid.SliceOfN(rapid.Byte(), 16, 16).Draw(t, "salt")))
		var want []Value
		for range rapid.IntRange(1, 40).Draw(t, "values") {
			v := Value{
				ID:      ValueID(rapid.SliceOfN(rapid.Byte(), 16, 16).Draw(t, "id")),
				Payload: rapid.SliceOfN(rapid.Byte(), 1, 300).Draw(t, "payload"),
			}
			before := b.Size()
			if rapid.Bool().Draw(t, "with a birth") {
				v.ID = NewID(1_700_000_000_123, v.ID)
			}
			b.Add(v)
			if got := b.Size() - before; got != Overhead+len(v.Payload) {
				t.Fatalf("the value takes %d bytes, want %d", got, Overhead+len(v.Payload))
			}
			want = append(want, v)
		}
		size := b.Size()
		data := b.Bytes()
		names, err := Check(data)
		if err != nil || len(data) != size {
			t.Fatalf("%d bytes where %d were promised: %v", len(data), size, err)
		}
		if Count(data) != len(want) || len(names) != len(want) {
			t.Fatalf("%d values and %d names, want %d", Count(data), len(names), len(want))
		}
		for i, v := range Values(data) {
			if v.ID != want[i].ID || names[i] != want[i].Name() || !bytes.Equal(v.Payload, want[i].Payload) {
				t.Fatalf("value %d: %v, want %v", i, v, want[i])
			}
		}
	})
}

func TestABuilderDoublesItsRoom(t *testing.T) {
	b, v := NewBuilder([16]byte{}), Value{Payload: make([]byte, 250)}
	allocated := 0
	for b.Size() < 1<<20 {
		before := cap(b.data)
		if b.Add(v); cap(b.data) != before {
			allocated += cap(b.data)
		}
		if b.Size() > cap(b.data) {
			t.Fatalf("%d bytes have room for %d", b.Size(), cap(b.data))
		}
	}
	if allocated > 2*cap(b.data)+cap(b.data)/10 || cap(b.data) > 2*b.Size() {
		t.Errorf("%d bytes were allocated for %d, at last %d", allocated, b.Size(), cap(b.data))
	}
}

func TestMalformed(t *testing.T) {
	good := build(1, "abc", "de")
	if _, err := Check(good); err != nil {
		t.Fatal(err)
	}
	long := build(0, string(make([]byte, MaxSize-saltSize-countSize-Overhead)))
	if _, err := Check(long); err != nil || len(long) != MaxSize {
		t.Errorf("the largest batch, %d bytes: %v", len(long), err)
	}
	change := func(at int, to byte) []byte {
		bad := bytes.Clone(good)
		bad[len(bad)-at] = to
		return bad
	}
	for name, data := range map[string][]byte{
		"nothing":         nil,
		"only a salt":     make([]byte, saltSize),
		"no values":       NewBuilder([16]byte{}).Bytes(),
		"an empty value":  build(0, "abc", ""),
		"cut off":         good[:len(good)-1],
		"a byte more":     append(bytes.Clone(good), 0),
		"too many":        change(1, 3),
		"far too many":    change(4, 0xff),
		"too few":         change(1, 1),
		"end beyond":      change(5, 200),
		"end before":      change(5, 20),
		"first end short": change(9, 0),
		"gap":             append(append(bytes.Clone(good[:len(good)-12]), 0), good[len(good)-12:]...),
		"too large":       build(0, string(make([]byte, MaxSize-saltSize-countSize-Overhead+1))),
	} {
		if names, err := Check(data); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: %d ids, %v", name, len(names), err)
		}
	}
}

// The digest of the empty input, from BLAKE3's test vectors.
func TestDigest(t *testing.T) {
	const want = "af1349b9f5f9a1a6a0404dea36dcc9499bcb25c9adc112b7cc9a93cae41f3262"
	if got := Digest(nil); got.String() != want {
		t.Errorf("digest of nothing: %s", got)
	}
	if Digest([]byte("a")) == bft.Sum([]byte("a")) {
		t.Error("batches are named by BLAKE3, not SHA-256")
	}
}

func TestValueIDText(t *testing.T) {
	var id ValueID
	if err := id.UnmarshalText([]byte("000102030405060708090a0b0c0d0e0f")); err != nil || id[15] != 15 {
		t.Errorf("%v, %v", id, err)
	}
	for _, bad := range []string{"", "00", "000102030405060708090a0b0c0d0e0", "000102030405060708090a0b0c0d0e0g", "000102030405060708090a0b0c0d0e0f00"} {
		if err := id.UnmarshalText([]byte(bad)); err == nil {
			t.Errorf("%q accepted", bad)
		}
	}
}

func FuzzCheck(f *testing.F) {
	f.Add(build(1, "abc", "de"))
	f.Add(build(1, strings.Fields(strings.Repeat("a bc "+strings.Repeat("d", 130)+" ", 7))...))
	f.Fuzz(func(t *testing.T, data []byte) {
		names, err := Check(data)
		if err != nil {
			return
		}
		b := NewBuilder([16]byte(data))
		for i, v := range Values(data) {
			if v.Name() != names[i] {
				t.Fatal("names and values differ")
			}
			b.Add(v)
		}
		if !bytes.Equal(b.Bytes(), data) {
			t.Fatal("the same values have another encoding")
		}
	})
}

func usual() []byte {
	builder := NewBuilder([16]byte{})
	for builder.Size() < 256<<10 {
		builder.Add(Value{Payload: make([]byte, 250)})
	}
	return builder.Bytes()
}

func BenchmarkCheck(b *testing.B) {
	data := usual()
	b.SetBytes(int64(len(data)))
	b.ReportAllocs()
	for b.Loop() {
		if _, err := Check(data); err != nil {
			b.Fatal(err)
		}
	}
}

func BenchmarkValues(b *testing.B) {
	data := usual()
	b.SetBytes(int64(len(data)))
	b.ReportAllocs()
	for b.Loop() {
		var sum byte
		for _, v := range Values(data) {
			sum += v.Payload[0]
		}
		if sum != 0 {
			b.Fatal(sum)
		}
	}
}

func BenchmarkDigest(b *testing.B) {
	data := make([]byte, 256<<10)
	b.SetBytes(int64(len(data)))
	for b.Loop() {
		Digest(data)
	}
}

// A name depends on id and payload, and starts with the id's birth.
func TestNames(t *testing.T) {
	v := Value{ID: NewID(1_700_000_000_123, [16]byte{15: 1}), Payload: []byte("a")}
	if got := v.ID.Birth(); got != 1_700_000_000_123 || v.Name().Birth() != got {
		t.Errorf("born at %d, and its name at %d", got, v.Name().Birth())
	}
	// The example of RFC 9562, appendix A.6.
	example := ValueID{0x01, 0x7f, 0x22, 0xe2, 0x79, 0xb0, 0x7c, 0xc3, 0x98, 0xc4, 0xdc, 0x0c, 0x0c, 0x07, 0x39, 0x8f}
	if got := example.Birth(); got != 0x017f22e279b0 {
		t.Errorf("the example was born at %d", got)
	}
	random := v
	random.ID[6] = 4 << 4 // version 4
	other := v
	other.Payload = []byte("b")
	if random.Name().Birth() != 0 || random.Name() == v.Name() || other.Name() == v.Name() || other.Name().Birth() != v.Name().Birth() {
		t.Errorf("%s, %s, %s", v.Name(), random.Name(), other.Name())
	}
}

// Clients choose their keys freely. A UUID is the same id however it is written.
func TestParseID(t *testing.T) {
	const plain = "017f22e279b07cc398c4dc0c0c07398f"
	want, err := ParseID(plain)
	if err != nil || want.String() != plain {
		t.Fatalf("%v, %v", want, err)
	}
	for _, key := range []string{`"` + plain + `"`, "017F22E2-79B0-7CC3-98C4-DC0C0C07398F", `"017f22e2-79b0-7cc3-98c4-dc0c0c07398f"`} {
		if id, err := ParseID(key); id != want || err != nil {
			t.Errorf("%s: %v, %v", key, id, err)
		}
	}
	seen := map[ValueID]string{}
	for _, key := range []string{"order-17", "order 17", "17", plain[1:], "017f22e2-79b0-7cc3-98c4-dc0c0c07398g", strings.Repeat("x", MaxKey), `"`} {
		id, err := ParseID(key)
		if err != nil || id.Birth() != 0 || seen[id] != "" {
			t.Errorf("%q: %v like %q, %v", key, id, seen[id], err)
		}
		seen[id] = key
	}
	for _, key := range []string{"", `""`, strings.Repeat("x", MaxKey+1), "a\nb", "\x7f", "é"} {
		if id, err := ParseID(key); err == nil {
			t.Errorf("%q is taken as %v", key, id)
		}
	}
}
