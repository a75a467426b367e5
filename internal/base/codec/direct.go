package codec

import (
	"encoding/binary"
	"math"
)

// The few types that each block needs dozens of times are written and read directly, because
// reflection would take a fifth of a node's time. Their struct tags still define the format:
//
//   - What is appended here is what [Marshal] gives.
//   - A [Reader] knows only the shortest forms. If it gives up, [Unmarshal] decides.
//
// A fuzz test beside each of these types compares the two ways.

// Major types and simple values (RFC 8949, sections 3.1 and 3.3).
const (
	majorUint     = 0 << 5
	majorNegative = 1 << 5
	majorBytes    = 2 << 5
	majorArray    = 4 << 5
	majorMap      = 5 << 5
	majorMask     = 7 << 5

	simpleTrue = 0xf5
	simpleNull = 0xf6

	// oneByte is the first argument that does not fit into the first byte. It says that one more
	// byte follows, and the next three that 2, 4 and 8 do.
	oneByte = 24
)

func appendHead(b []byte, major byte, n uint64) []byte {
	switch {
	case n < oneByte:
		return append(b, major|byte(n))
	case n <= math.MaxUint8:
		return append(b, major|oneByte, byte(n))
	case n <= math.MaxUint16:
		return binary.BigEndian.AppendUint16(append(b, major|(oneByte+1)), uint16(n))
	case n <= math.MaxUint32:
		return binary.BigEndian.AppendUint32(append(b, major|(oneByte+2)), uint32(n))
	}
	return binary.BigEndian.AppendUint64(append(b, major|(oneByte+3)), n)
}

// AppendUint appends an unsigned number.
func AppendUint(b []byte, n uint64) []byte { return appendHead(b, majorUint, n) }

// AppendInt appends a signed number.
func AppendInt(b []byte, n int64) []byte {
	if n < 0 {
		return appendHead(b, majorNegative, uint64(^n))
	}
	return appendHead(b, majorUint, uint64(n))
}

// AppendTrue appends true. Fields that are false are left out.
func AppendTrue(b []byte) []byte { return append(b, simpleTrue) }

// AppendBytes appends a byte string, or null for nil.
func AppendBytes(b, data []byte) []byte {
	if data == nil {
		return append(b, simpleNull)
	}
	return append(BeginBytes(b, len(data)), data...)
}

// BeginBytes begins a byte string. The caller appends its n bytes.
func BeginBytes(b []byte, n int) []byte { return appendHead(b, majorBytes, uint64(n)) }

// BeginArray begins an array. The caller appends its n elements.
func BeginArray(b []byte, n int) []byte { return appendHead(b, majorArray, uint64(n)) }

// BeginSlice is BeginArray for the elements of a slice. It appends null for nil.
func BeginSlice[T any](b []byte, list []T) []byte {
	if list == nil {
		return append(b, simpleNull)
	}
	return BeginArray(b, len(list))
}

// Map is a map that is being appended: the offset of the byte that counts its fields.
type Map int

// BeginMap begins the map of a struct.
func BeginMap(b []byte) ([]byte, Map) { return append(b, majorMap), Map(len(b)) }

// Key begins a field, whose value the caller appends. Keys must ascend, and be below 23.
func (m Map) Key(b []byte, key byte) []byte {
	b[m]++
	return append(b, key)
}

// Reader reads items in their shortest form. At anything else it gives up, and returns only
// zero values from then on.
type Reader struct {
	data   []byte
	gaveUp bool
}

// NewReader returns a reader at the beginning of data.
func NewReader(data []byte) Reader { return Reader{data: data} }

// Expect gives up unless ok is true.
func (r *Reader) Expect(ok bool) {
	if !ok {
		r.data, r.gaveUp = nil, true
	}
}

// Done reports whether all data was read. Otherwise the results mean nothing.
func (r *Reader) Done() bool { return !r.gaveUp && len(r.data) == 0 }

// Rest returns the data that was not read yet, and skips it.
func (r *Reader) Rest() []byte { return r.take(uint64(len(r.data))) }

func (r *Reader) take(n uint64) (taken []byte) {
	if r.Expect(n <= uint64(len(r.data))); !r.gaveUp {
		taken, r.data = r.data[:n:n], r.data[n:]
	}
	return taken
}

// head reads the argument of an item of this major type, up to a limit.
func (r *Reader) head(major byte, limit uint64) uint64 {
	if r.Expect(len(r.data) > 0 && r.data[0]&majorMask == major && r.data[0]&^majorMask <= oneByte+3); r.gaveUp {
		return 0
	}
	n := uint64(r.data[0] &^ majorMask)
	r.data = r.data[1:]
	if n >= oneByte {
		size := uint64(1) << (n - oneByte)
		n = 0
		for _, b := range r.take(size) {
			n = n<<8 | uint64(b)
		}
		r.Expect(n >= oneByte && n>>(size/2*8) > 0) // half the bytes would not do
	}
	if r.Expect(n <= limit); r.gaveUp {
		return 0
	}
	return n
}

// ReadUint reads an unsigned number that fits into its type.
func ReadUint[T ~uint8 | ~uint16 | ~uint32 | ~uint64](r *Reader) T {
	return T(r.head(majorUint, uint64(^T(0))))
}

// True reads true.
func (r *Reader) True() bool {
	b := r.take(1)
	r.Expect(len(b) == 1 && b[0] == simpleTrue)
	return !r.gaveUp
}

// Null reads null if that is next, and reports whether it was.
func (r *Reader) Null() bool { return r.skip(simpleNull) }

func (r *Reader) skip(b byte) bool {
	next := len(r.data) > 0 && r.data[0] == b
	if next {
		r.data = r.data[1:]
	}
	return next
}

// Bytes reads a byte string. The result shares memory with the data.
func (r *Reader) Bytes() []byte { return r.take(r.head(majorBytes, math.MaxUint64)) }

// Fill reads a byte string that is exactly as long as dst.
func (r *Reader) Fill(dst []byte) {
	data := r.Bytes()
	r.Expect(len(data) == len(dst))
	copy(dst, data)
}

// Array reads the length of an array. It is never more than the number of bytes that are left.
func (r *Reader) Array() int { return int(r.head(majorArray, uint64(min(maxElements, len(r.data))))) }

// Fields is the number of a map's fields that were not read yet. The caller must expect 0 in the end.
type Fields int

// Map begins to read the map of a struct.
func (r *Reader) Map() Fields { return Fields(r.head(majorMap, maxPairs)) }

// Key reads the key of a field if it is next, and reports whether it was. Keys must ascend.
func (r *Reader) Key(left *Fields, key byte) bool {
	next := *left > 0 && r.skip(key)
	if next {
		*left--
	}
	return next
}

// Field is Key for a field that is never left out. It returns r, to read the value.
func (r *Reader) Field(left *Fields, key byte) *Reader {
	r.Expect(r.Key(left, key))
	return r
}
