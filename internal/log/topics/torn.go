package topics

import (
	"encoding/binary"
	"io"

	"github.com/syndtr/goleveldb/leveldb/util"
)

// LevelDB's manifests and journals have blocks, and a record has a chunk in each block that it touches:
//
//	chunk = checksum 4, length 2, type 1, data
const (
	blockSize, chunkHeader = 32 << 10, 7

	fullChunk, firstChunk, middleChunk, lastChunk = 1, 2, 3, 4
)

// wholeRecords returns where the last whole record ends, if a write has stopped within the next one. Otherwise it returns
// the size, also if it finds damage, which LevelDB then reports. visit gets the first chunk of each whole record.
func wholeRecords(file io.ReaderAt, size int64, visit func(start []byte)) (end int64) {
	var start []byte
	buffer, within := make([]byte, blockSize), false
	for at := int64(0); at < size; at += blockSize {
		block := buffer[:min(blockSize, size-at)]
		if n, _ := file.ReadAt(block, at); n < len(block) {
			return size
		}
		for i := 0; i+chunkHeader <= len(block); {
			sum, kind := binary.LittleEndian.Uint32(block[i:]), block[i+6]
			next := i + chunkHeader + int(binary.LittleEndian.Uint16(block[i+4:]))
			begins, ends := kind == fullChunk || kind == firstChunk, kind == fullChunk || kind == lastChunk
			switch {
			case kind < fullChunk || kind > lastChunk || begins == within || next > blockSize:
				return size
			case next > len(block):
				if endsEarlier(block[i+6:], sum) {
					return size
				}
				return end
			case util.NewCRC(block[i+6:next]).Value() != sum:
				return size
			}
			if begins {
				start = append(start[:0], block[i+chunkHeader:next]...)
			}
			if i, within = next, !ends; ends {
				end = at + int64(next)
				visit(start)
			}
		}
	}
	if !within { // LevelDB ignores a part of a header
		return size
	}
	return end
}

// endsEarlier reports whether a chunk is whole, and only seems torn because its length is damaged.
func endsEarlier(chunk []byte, sum uint32) bool {
	var crc util.CRC
	for i := range chunk {
		if crc = crc.Update(chunk[i : i+1]); crc.Value() == sum {
			return true
		}
	}
	return false
}

// journalIn returns the number of the journal that a record of a manifest names. Only the comparer can precede it.
func journalIn(record []byte) (number int64, named bool) {
	const comparerTag, journalTag = 1, 2
	if len(record) > 1 && record[0] == comparerTag {
		record = record[min(len(record), 2+int(record[1])):]
	}
	if len(record) == 0 || record[0] != journalTag {
		return 0, false
	}
	value, n := binary.Uvarint(record[1:])
	return int64(value), n > 0
}
