// Package codec is the only encoding of everything that is hashed, sent or stored: CBOR
// (RFC 8949) in its core deterministic form (section 4.2.1). Decoding has strict
// limits, because most input comes from peers.
package codec

import (
	"bytes"
	"errors"
	"fmt"

	"github.com/fxamacker/cbor/v2"
)

// Limits for Unmarshal. Our own messages are flat: the deepest has five levels, and the
// longest list is that of a header or a frame.
const (
	maxElements = 1 << 16
	maxPairs    = 64
	maxNesting  = 8
)

// ErrNotCanonical marks data that decodes, but is not the canonical encoding of the
// result. If one thing had two encodings, it would have two hashes.
var ErrNotCanonical = errors.New("not in canonical form")

var (
	encoder = must(cbor.CoreDetEncOptions().UserBufferEncMode())
	decoder = must(cbor.DecOptions{
		DupMapKey:         cbor.DupMapKeyEnforcedAPF,
		IndefLength:       cbor.IndefLengthForbidden,
		TagsMd:            cbor.TagsForbidden,
		ExtraReturnErrors: cbor.ExtraDecErrorUnknownField,
		MaxArrayElements:  maxElements,
		MaxMapPairs:       maxPairs,
		MaxNestedLevels:   maxNesting,
	}.DecMode())
)

func must[T any](mode T, err error) T {
	if err != nil {
		panic("codec: internal error: " + err.Error())
	}
	return mode
}

// Marshal encodes v. It panics if the type of v cannot be encoded, because all types
// are ours.
func Marshal(v any) []byte {
	data, err := encoder.Marshal(v)
	if err != nil {
		panic(fmt.Sprintf("codec: internal error: %T: %v", v, err))
	}
	return data
}

// Unmarshal decodes data, which must be exactly one item.
func Unmarshal(data []byte, v any) error { return decoder.Unmarshal(data, v) }

// UnmarshalFirst decodes the first item of data, and returns what follows it.
func UnmarshalFirst(data []byte, v any) (rest []byte, err error) {
	return decoder.UnmarshalFirst(data, v)
}

// UnmarshalCanonical is Unmarshal for data that will be hashed. If Marshal does not
// give the same bytes for the result, the error is [ErrNotCanonical].
func UnmarshalCanonical(data []byte, v any) error {
	if err := Unmarshal(data, v); err != nil {
		return err
	}
	// A buffer that has to grow would allocate several times the size of data.
	again := bytes.NewBuffer(make([]byte, 0, len(data)))
	if err := encoder.MarshalToBuffer(v, again); err != nil {
		panic(fmt.Sprintf("codec: internal error: %T: %v", v, err))
	}
	if !bytes.Equal(again.Bytes(), data) {
		return ErrNotCanonical
	}
	return nil
}
