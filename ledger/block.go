package ledger

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math/bits"

	"abad/batch"
	"abad/bft"
)

// BlockVersion is the version of the block format.
const BlockVersion = 1

// BlockHeader is the part of a block that a certificate signs.
type BlockHeader struct {
	Version  uint16   `cbor:"0,keyasint"`
	Cluster  bft.Hash `cbor:"1,keyasint"`
	Era      uint64   `cbor:"2,keyasint"`
	Epoch    uint64   `cbor:"3,keyasint"` // also the height; the first block has 1
	Previous bft.Hash `cbor:"4,keyasint"` // hash of the previous block; zero in the first
	Time     uint64   `cbor:"5,keyasint"` // of the log, in Unix milliseconds; see the package comment
	Accepted []bft.ID `cbor:"6,keyasint"` // the slots in this block, ascending
	Root     bft.Hash `cbor:"7,keyasint"` // Merkle root of the batches' leaves, see [Taken.Leaf]
	Values   uint64   `cbor:"8,keyasint"` // number of values that the block took
	Roster   bft.Hash `cbor:"9,keyasint"` // hash of the roster
	// Next names the next era, see [NextEra]. It is only in the block that fixes the end of an era,
	// and in the last one.
	Next bft.Hash `cbor:"10,keyasint,omitzero"`
	Last bool     `cbor:"11,keyasint,omitzero"` // the era ends with this block
}

// Hash returns the SHA-256 digest of the canonical encoding.
func (h BlockHeader) Hash() bft.Hash { return bft.Sum(h.append(make([]byte, 0, blockHeaderRoom))) }

// Block is the result of an epoch.
type Block struct {
	Header  BlockHeader `cbor:"0,keyasint"`
	Batches []Taken     `cbor:"1,keyasint,omitempty"`
	// Clock is the time by the clocks if the header's is ahead of them, see [clockBehind]. It is 0 otherwise,
	// and always under rules 0. The header has it in its root, and not as a field: released programs that check
	// proofs know all fields of a header.
	Clock uint64 `cbor:"2,keyasint,omitzero"`
	// Horizon is the latest time in an id that had expired before this block. It is 0 under rules 0 and 1. It follows
	// from all earlier blocks, and a restart reads only the latest ones. The header has it in its root, too.
	Horizon uint64 `cbor:"3,keyasint,omitzero"`
}

// Wall returns when the block was made, according to the clocks of the nodes. Unlike the header's time it can
// go back.
func (b *Block) Wall() uint64 {
	if b.Clock > 0 {
		return b.Clock
	}
	return b.Header.Time
}

// Taken is a batch in a block, and the part of it that the block took.
type Taken struct {
	Digest bft.Hash `cbor:"0,keyasint"`
	Total  uint32   `cbor:"1,keyasint"` // number of values in the batch
	// Skip marks the values that the block did not take. Value i is bit i%8 of byte
	// i/8. Usually no value is skipped, and Skip is empty.
	Skip []byte `cbor:"2,keyasint,omitempty"`
}

// Skipped reports whether the block did not take value i of the batch.
func (t Taken) Skipped(i int) bool { return i/8 < len(t.Skip) && t.Skip[i/8]&(1<<(i%8)) != 0 }

// SkippedBefore returns the number of values before value i that the block did not
// take.
func (t Taken) SkippedBefore(i int) (n int) {
	if len(t.Skip) == 0 {
		return 0
	}
	for _, b := range t.Skip[:i/8] {
		n += bits.OnesCount8(b)
	}
	return n + bits.OnesCount8(t.Skip[i/8]&(1<<(i%8)-1))
}

// Kept returns the number of values that the block took from the batch.
func (t Taken) Kept() int {
	n := int(t.Total)
	for _, b := range t.Skip {
		n -= bits.OnesCount8(b)
	}
	return n
}

// Leaf returns the leaf of the batch in the block's Merkle tree. It is the digest of
// the batch. If values were skipped, it is the SHA-256 digest of the batch's digest and
// Skip, so nobody can prove that a skipped value is in the log.
func (t Taken) Leaf() bft.Hash {
	if len(t.Skip) == 0 {
		return t.Digest
	}
	return bft.Sum(append(t.Digest[:], t.Skip...))
}

func (t *Taken) skip(i int) {
	if t.Skip == nil {
		t.Skip = make([]byte, (t.Total+7)/8)
	}
	t.Skip[i/8] |= 1 << (i % 8)
}

// Hash returns the hash of the header, which is also the hash of the block.
func (b *Block) Hash() bft.Hash { return b.Header.Hash() }

// Encode returns the bytes of the block, for the store and for peers.
func (b *Block) Encode() []byte {
	return b.append(make([]byte, 0, blockHeaderRoom+len(b.Batches)*takenRoom))
}

// ErrBlock marks data that is not a block.
var ErrBlock = errors.New("ledger: malformed block")

// DecodeBlock decodes a block and checks that the batches match the header. Only a
// certificate proves that the header is part of the log. The error is an [ErrBlock].
func DecodeBlock(data []byte) (*Block, error) {
	b, err := decodeBlock(data)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrBlock, err)
	}
	if b.Header.Version != BlockVersion {
		return nil, fmt.Errorf("%w: version %d", ErrBlock, b.Header.Version)
	}
	values := uint64(0)
	for _, t := range b.Batches {
		if t.Total > batch.MaxSize || len(t.Skip) != 0 && len(t.Skip) != int(t.Total+7)/8 || t.Kept() < 0 {
			return nil, fmt.Errorf("%w: skip list of batch %s", ErrBlock, t.Digest.Short())
		}
		values += uint64(t.Kept())
	}
	if values != b.Header.Values || MerkleRoot(b.Leaves()) != b.Header.Root {
		return nil, fmt.Errorf("%w: batches do not match the header", ErrBlock)
	}
	return b, nil
}

// Leaves returns the leaves of the block's Merkle tree: one for each batch, and then those for Clock and Horizon
// if they are set.
func (b *Block) Leaves() []bft.Hash {
	if b.Unproved() {
		return b.digests()
	}
	leaves := make([]bft.Hash, len(b.Batches), len(b.Batches)+2)
	for i, t := range b.Batches {
		leaves[i] = t.Leaf()
	}
	return append(leaves, b.timeLeaves()...)
}

func (b *Block) timeLeaves() (leaves []bft.Hash) {
	if b.Clock > 0 {
		leaves = append(leaves, bft.Sum(binary.BigEndian.AppendUint64([]byte("clock"), b.Clock)))
	}
	if b.Horizon > 0 {
		leaves = append(leaves, bft.Sum(binary.BigEndian.AppendUint64([]byte("horizon"), b.Horizon)))
	}
	return leaves
}

func (b *Block) digests() []bft.Hash {
	list := make([]bft.Hash, len(b.Batches))
	for i, t := range b.Batches {
		list[i] = t.Digest
	}
	return list
}

// MerkleRoot returns the Merkle tree hash of a list (RFC 6962, section 2.1). The data
// of each leaf is a digest. For an empty list it is the SHA-256 digest of no data.
func MerkleRoot(leaves []bft.Hash) bft.Hash {
	switch len(leaves) {
	case 0:
		return bft.Sum(nil)
	case 1:
		return leafHash(leaves[0])
	}
	split := splitAt(len(leaves))
	return nodeHash(MerkleRoot(leaves[:split]), MerkleRoot(leaves[split:]))
}

func leafHash(d bft.Hash) bft.Hash { return sha256.Sum256(append([]byte{0}, d[:]...)) }

func nodeHash(left, right bft.Hash) bft.Hash {
	return sha256.Sum256(append(append([]byte{1}, left[:]...), right[:]...))
}

// splitAt returns the largest power of two below n. n must be at least 2.
func splitAt(n int) int { return 1 << (bits.Len(uint(n-1)) - 1) }

// MerklePath returns the audit path of leaf i, from the leaf upwards (RFC 6962, section
// 2.1.1).
func MerklePath(leaves []bft.Hash, i int) []bft.Hash {
	if len(leaves) <= 1 {
		return nil
	}
	split := splitAt(len(leaves))
	if i < split {
		return append(MerklePath(leaves[:split], i), MerkleRoot(leaves[split:]))
	}
	return append(MerklePath(leaves[split:], i-split), MerkleRoot(leaves[:split]))
}

// VerifyPath reports whether d is the leaf at index i of the list with n leaves and
// this root.
func VerifyPath(root, d bft.Hash, i, n int, path []bft.Hash) bool {
	if i < 0 || i >= n || n > MaxBatches {
		return false
	}
	got, ok := climb(d, i, n, path)
	return ok && got == root
}

func climb(d bft.Hash, i, n int, path []bft.Hash) (bft.Hash, bool) {
	if n == 1 {
		return leafHash(d), len(path) == 0
	}
	if len(path) == 0 {
		return bft.Hash{}, false
	}
	split, last := splitAt(n), path[len(path)-1]
	if i < split {
		left, ok := climb(d, i, split, path[:len(path)-1])
		return nodeHash(left, last), ok
	}
	right, ok := climb(d, i-split, n-split, path[:len(path)-1])
	return nodeHash(last, right), ok
}
