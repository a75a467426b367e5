package proof

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math/bits"

	"lukechampine.com/blake3/bao"
	"lukechampine.com/blake3/guts"

	"abad/batch"
	"abad/bft"
)

// cut returns the Bao slice of a range of a batch. Package bao would hash one chunk after the other, which takes
// several times as long.
func cut(data []byte, begin, end int) []byte {
	// Each chunk brings a parent of 64 bytes. The rest is for the chunks at both ends, and for the path to them.
	slice := binary.LittleEndian.AppendUint64(make([]byte, 0, (end-begin)*17/16+4*guts.ChunkSize), uint64(len(data)))
	var subtree func(from, to int) [8]uint32
	subtree = func(from, to int) [8]uint32 {
		const wide = guts.MaxSIMD * guts.ChunkSize
		shown, chunk := from < end && begin < to, uint64(from/guts.ChunkSize)
		switch {
		case to-from <= guts.ChunkSize:
			if shown {
				slice = append(slice, data[from:to]...)
			}
			return guts.ChainingValue(guts.CompressSlice(data[from:to], &guts.IV, chunk, 0))
		case to-from == wide && !shown:
			return guts.ChainingValue(guts.CompressBuffer((*[wide]byte)(data[from:]), wide, &guts.IV, chunk, 0))
		}
		parent, middle := len(slice), from+1<<(bits.Len(uint(to-from-1))-1)
		if shown {
			slice = append(slice, make([]byte, guts.BlockSize)...)
		}
		node := guts.ParentNode(subtree(from, middle), subtree(middle, to), &guts.IV, 0)
		if shown {
			*(*[guts.BlockSize]byte)(slice[parent:]) = guts.WordsToBytes(node.Block)
		}
		return guts.ChainingValue(node)
	}
	subtree(0, len(data))
	return slice
}

// cutCount returns the slice with the number of records.
func cutCount(data []byte) []byte { return cut(data, len(data)-4, len(data)) }

// open verifies a slice of a batch of this size, and returns the bytes of its range.
func open(slice []byte, digest bft.Hash, size, begin, end int) ([]byte, error) {
	if len(slice) >= 8 && binary.LittleEndian.Uint64(slice) == uint64(size) {
		if got, ok := bao.VerifySlice(slice, 0, uint64(begin), uint64(end-begin), digest); ok && len(got) == end-begin {
			return got, nil
		}
	}
	return nil, fmt.Errorf("bytes %d to %d are not the batch's", begin, end)
}

// openCount returns the size of a batch and its number of records. Each slice begins with the size, but only that of
// the last bytes proves it.
func openCount(slice []byte, digest bft.Hash) (size, count int, err error) {
	if len(slice) < 8 {
		return 0, 0, errors.New("a slice is cut off")
	}
	claimed := binary.LittleEndian.Uint64(slice)
	if claimed < uint64(batch.MinSize(1)) || claimed > batch.MaxSize {
		return 0, 0, fmt.Errorf("a batch of %d bytes", claimed)
	}
	size = int(claimed)
	tail, err := open(slice, digest, size, size-4, size)
	if err != nil {
		return 0, 0, err
	}
	records := binary.BigEndian.Uint32(tail)
	if records > batch.MaxSize || batch.MinSize(int(records)) > size {
		return 0, 0, fmt.Errorf("%d records in %d bytes", records, size)
	}
	return size, int(records), nil
}
