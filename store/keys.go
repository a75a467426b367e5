package store

import (
	"encoding/binary"

	"abad/bft"
)

// The families of keys. Numbers are big-endian, so keys are in their order.
const (
	// These are in [records].
	batchKey   = 'b' // digest          -> a small batch that no block has
	placeKey   = 'f' // digest          -> place of a large one
	journalKey = 'j' // epoch, sequence -> part of the epoch's record stream
	metaKey    = 'm' // name            -> data
	pendingKey = 'p' // arrival         -> pendingRecord
	takenKey   = 't' // digest          -> nothing; a block took the batch, which was then dropped on its own

	ownFamilies = "bfjmpt"

	// These go to segments, where the first five are also the kinds of their frames.
	blockKey       = 'B' // height         -> blockEntry
	certificateKey = 'c' // height         -> certificate
	beaconKey      = 'r' // height         -> beacon
	namesKey       = 'i' // height         -> names of values
	noteKey        = 'n' // number         -> only removed; see notes.go
	valueKey       = 'v' // height, digest -> a batch of the block
	valuePlaceKey  = 'w' // height, digest -> its place

	// moveKey is only in the redo log: the block with this height takes the pending batch with this digest.
	moveKey = 'x'
)

// formatName is the name of the meta record with the format of the database. It begins
// with a zero byte, which callers cannot use in names.
const formatName = "\x00format"

func namedKey(name string) []byte { return append([]byte{metaKey}, name...) }

func digestKey(d bft.Hash) []byte { return append([]byte{batchKey}, d[:]...) }

func placeOf(d bft.Hash) []byte { return append([]byte{placeKey}, d[:]...) }

func takenOf(d bft.Hash) []byte { return append([]byte{takenKey}, d[:]...) }

func batchOf(family byte, height uint64, d bft.Hash) []byte {
	return append(numberKey(family, height), d[:]...)
}

// digestIn returns the digest at the end of a key.
func digestIn(key []byte) bft.Hash { return bft.Hash(key[len(key)-len(bft.Hash{}):]) }

func numberKey(family byte, n uint64) []byte {
	return binary.BigEndian.AppendUint64([]byte{family}, n)
}

func pairKey(family byte, n, m uint64) []byte {
	key := append(make([]byte, 0, 1+8+8), family)
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(key, n), m)
}

// number returns the i-th number in a key.
func number(key []byte, i int) uint64 { return binary.BigEndian.Uint64(key[1+8*i:]) }
