package batch

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"strings"

	"abad/internal/base/lanes"
)

// Name identifies a value in the log. Values have the same name only if both id and
// payload are equal, so nobody can take away another client's id.
//
//	name = birth (6 bytes) digest (10 bytes)
//
// The birth is the id's, or 0 if it has none. The digest is the start of SHA-256(id,
// payload). To forge the name of a value that is being submitted, an attacker has
// seconds for 2^80 tries.
type Name [16]byte

const birthSize = 6

// Name returns the value's name in the log.
func (v Value) Name() Name { return nameOf(v.ID, sha256.Sum256(append(v.ID[:], v.Payload...))) }

// nameOf returns the name of the record with this id and digest.
func nameOf(id ValueID, digest [sha256.Size]byte) (n Name) {
	if id.Birth() != 0 {
		copy(n[:birthSize], id[:])
	}
	copy(n[birthSize:], digest[:])
	return n
}

// namesOf returns the names of all values of a well-formed batch.
func namesOf(data []byte) []Name {
	names := make([]Name, Count(data))
	ends, begin := endsOf(data, len(names)), saltSize
	lanes.Sum256(len(names), func(i int) []byte {
		record := data[begin:binary.BigEndian.Uint32(ends[i*endSize:])]
		begin += len(record)
		names[i] = Name(record) // the id, until the digest is known
		return record
	}, func(i int, digest [sha256.Size]byte) {
		names[i] = nameOf(ValueID(names[i]), digest)
	})
	return names
}

// Birth returns when the value's id was made, in Unix milliseconds, or 0 if the id does
// not say.
func (n Name) Birth() uint64 { return binary.BigEndian.Uint64(n[:]) >> 16 }

// String returns the name in hexadecimal.
func (n Name) String() string { return hex.EncodeToString(n[:]) }

// Birth returns when the id was made, in Unix milliseconds, if it is a UUID of version
// 7 (RFC 9562, section 5.7). Otherwise it returns 0.
func (id ValueID) Birth() uint64 {
	if id[6]>>4 != 7 || id[8]>>6 != 2 {
		return 0
	}
	return binary.BigEndian.Uint64(id[:]) >> 16
}

// MaxKey is the longest key of a value, in bytes.
const MaxKey = 128

// ParseID parses a client's key for a value: 32 hexadecimal digits, a UUID (RFC 9562,
// section 4), or any other text of 1 to 128 printable ASCII characters. Such a text is
// hashed to an id without a birth. Quotes around the key are ignored.
func ParseID(key string) (id ValueID, err error) {
	if n := len(key); n > 1 && key[0] == '"' && key[n-1] == '"' {
		key = key[1 : n-1]
	}
	if key == "" || len(key) > MaxKey {
		return id, fmt.Errorf("a key has 1 to %d characters, not %d", MaxKey, len(key))
	}
	for _, c := range []byte(key) {
		if c < ' ' || c > '~' {
			return id, fmt.Errorf("the character %q in a key is not printable ASCII", c)
		}
	}
	digits := key
	if len(key) == 36 && key[8] == '-' && key[13] == '-' && key[18] == '-' && key[23] == '-' {
		digits = strings.ReplaceAll(key, "-", "")
	}
	if len(digits) == hex.EncodedLen(len(id)) && id.UnmarshalText([]byte(digits)) == nil { // an error would be made for nothing
		return id, nil
	}
	digest := sha256.Sum256([]byte("abad/key/v1" + key))
	copy(id[:], digest[:])
	id[6] = 8<<4 | id[6]&0x0f // a UUID of version 8, which says nothing about its content
	id[8] = 2<<6 | id[8]&0x3f
	return id, nil
}

// NewID makes an id for a value born at this time, in Unix milliseconds. It is a UUID
// of version 7, and its other 74 bits come from random.
func NewID(born uint64, random [16]byte) ValueID {
	id := ValueID(random)
	binary.BigEndian.PutUint16(id[:], uint16(born>>32))
	binary.BigEndian.PutUint32(id[2:], uint32(born))
	id[6] = 7<<4 | id[6]&0x0f
	id[8] = 2<<6 | id[8]&0x3f
	return id
}

// FirstHeight is the birth of an id that was made before the first block. Births from here on are heights of the
// log and no times: as a time it would be in the year 10887.
const FirstHeight = 0xfff << 36

// NewIDAfter makes an id for a value that is born after the block with this height, so that no clock matters. Use it
// only for a log with rules 2 or later: earlier rules see no birth in it. It is a UUID of version 7 like those of
// [NewID], with [FirstHeight] + height as its time.
func NewIDAfter(height uint64, random [16]byte) ValueID {
	return NewID(FirstHeight+min(height, 1<<36-1), random)
}

// Height returns the height in an id from [NewIDAfter].
func (id ValueID) Height() (height uint64, ok bool) {
	if born := id.Birth(); born >= FirstHeight {
		return born - FirstHeight, true
	}
	return 0, false
}
