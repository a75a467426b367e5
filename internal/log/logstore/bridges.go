package logstore

import (
	"fmt"

	"abad/internal/base/codec"
	"abad/ledger"
	"abad/store"
)

// A follower may store only the first blocks of an offer, and never get the others. Then the certificate that has proved them
// would be lost, so it is kept in a bridge until the next block is stored.

// Bridge has the blocks after a stored one, up to the next certificate. Only their headers are proved, so readers do not get them.
type Bridge struct {
	Blocks      [][]byte           `cbor:"0,keyasint"`
	Certificate ledger.Certificate `cbor:"1,keyasint"` // of the last one
}

func bridgeName(first uint64) string { return fmt.Sprint("bridge-", first) }

// PutBridge stores a bridge that begins with a block.
func PutBridge(s *store.Store, first uint64, b Bridge) error {
	return s.SetMeta(bridgeName(first), codec.Marshal(b))
}

// ReadBridge returns the bridge that begins with a block. It has no blocks if there is none.
func ReadBridge(s *store.Store, first uint64) (b Bridge, err error) {
	_, err = ReadMeta(s, bridgeName(first), &b)
	return b, err
}

// DropBridge deletes the bridge that begins with a block, if there is one.
func DropBridge(s *store.Store, first uint64) error {
	if data, err := RawMeta(s, bridgeName(first)); data == nil {
		return err
	}
	return s.DropMeta(bridgeName(first))
}
