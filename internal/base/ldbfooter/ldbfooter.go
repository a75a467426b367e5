// Package ldbfooter checks the footer of a LevelDB table, for hosts and topics. It has no checksum, and LevelDB allocates as much
// as it says.
package ldbfooter

import "encoding/binary"

const (
	// Size is how many bytes the footer has, at the end of the table.
	Size = 48
	// Magic ends it.
	Magic = "\x57\xfb\x80\x8b\x24\x75\x47\xdb"
)

// Below reports whether a footer begins with the offsets and lengths of two blocks, and all four are less than limit.
func Below(footer []byte, limit uint64) bool {
	for range 4 {
		number, n := binary.Uvarint(footer)
		if n <= 0 || number >= limit {
			return false
		}
		footer = footer[n:]
	}
	return true
}
