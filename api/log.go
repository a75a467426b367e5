package api

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"abad/batch"
	"abad/bft"
)

// Position is a position in the log: the height of a block, and an index among its
// values. The text form is "12.3", and "12" means "12.0". When reading, an index past
// the end of the block means the start of the next block.
type Position struct{ Block, Index uint64 }

// ParsePosition parses the text form: decimal digits without signs or spaces.
func ParsePosition(text string) (Position, error) {
	height, index, dotted := strings.Cut(text, ".")
	if !dotted {
		index = "0"
	}
	block, err1 := strconv.ParseUint(height, 10, 64)
	at, err2 := strconv.ParseUint(index, 10, 64)
	if err1 != nil || err2 != nil {
		if len(text) >= 32 { // it may be a key or a token in the wrong place
			return Position{}, fmt.Errorf("a text of %d bytes is not a position like 12 or 12.3", len(text))
		}
		return Position{}, fmt.Errorf("%q is not a position like 12 or 12.3", text)
	}
	return Position{block, at}, nil
}

// Append appends the text form to buf.
func (p Position) Append(buf []byte) []byte {
	buf = strconv.AppendUint(buf, p.Block, 10)
	buf = append(buf, '.')
	return strconv.AppendUint(buf, p.Index, 10)
}

// String returns the text form with both numbers.
func (p Position) String() string { return string(p.Append(nil)) }

// MarshalText returns the text form.
func (p Position) MarshalText() ([]byte, error) { return p.Append(nil), nil }

// UnmarshalText parses the text form.
func (p *Position) UnmarshalText(text []byte) (err error) {
	*p, err = ParsePosition(string(text))
	return err
}

// Next returns the position at which to continue after the value at p. No block has
// enough values to reach the largest index.
func (p Position) Next() Position {
	if p.Index < math.MaxUint64 {
		p.Index++
	}
	return p
}

// Before reports whether p comes before q in the log.
func (p Position) Before(q Position) bool {
	return p.Block < q.Block || p.Block == q.Block && p.Index < q.Index
}

// Block is a block without its payloads. Its hash covers the fields of the header.
type Block struct {
	Height   uint64   `json:"height"` // also the number of the epoch that decided it
	Hash     bft.Hash `json:"hash"`
	Version  uint16   `json:"version"`
	Cluster  bft.Hash `json:"cluster"`
	Era      uint64   `json:"era"`
	Previous bft.Hash `json:"previous"` // zero in the first block
	Time     uint64   `json:"time"`     // of the log, in Unix milliseconds
	Accepted []bft.ID `json:"accepted"` // proposers whose headers are in the block
	Root     bft.Hash `json:"root"`     // Merkle root of the batches
	Values   uint64   `json:"values"`   // number of values that the block adds to the log
	Roster   bft.Hash `json:"roster"`
	Next     bft.Hash `json:"next,omitzero"`  // names the next era, in the block that fixes the end of this one and in its last
	Last     bool     `json:"last,omitempty"` // the era ends with this block

	Batches     []Batch      `json:"batches"`
	Certificate *Certificate `json:"certificate,omitempty"` // missing if too few nodes answer to make it
	Endorsement []byte       `json:"endorsement,omitempty"` // base64; then proves the header by a stored certificate, see proof.CheckBlock
}

// Batch is a batch in a block.
type Batch struct {
	Digest bft.Hash `json:"digest"` // BLAKE3-256 of its bytes
	Total  uint32   `json:"total"`  // number of values in the batch
	Values int      `json:"values"` // number of values that the block adds to the log; the others were there before
}

// Certificate proves a block to anybody who has the cluster's public key. All fields are hexadecimal.
type Certificate struct {
	Block      string `json:"block"`      // threshold signature of the header's hash
	Beacon     string `json:"beacon"`     // threshold signature of the round, by the key of the block's time; "" if the node does not have it
	Randomness string `json:"randomness"` // SHA-256 of the beacon's bytes; "" if there is none
}

// Certified is the certificate of a block, with what it certifies.
type Certified struct {
	Height uint64   `json:"height"`
	Round  uint64   `json:"round"` // what the beacon signs: the height, until the log is reopened
	Hash   bft.Hash `json:"hash"`  // the certificate signs "abad/block/v1" and this hash
	Key    string   `json:"key"`   // public key of the cluster, 96 bytes in hexadecimal
	Certificate
}

// Proof is a value with a proof that it is in the log. [abad/proof.CheckValue] verifies it.
type Proof struct {
	Block uint64        `json:"block"`
	Index uint64        `json:"index"`
	ID    batch.ValueID `json:"id"`
	Value []byte        `json:"value"` // base64
	Key   string        `json:"key"`   // the signing key, according to this node; verify with a key that you trust instead
	Proof []byte        `json:"proof"` // base64; docs/proofs.md has the format
	// IndexProof proves Index, in base64. Versions up to 0.2.0 send none, and some blocks written by version 0.1.0 have
	// none.
	IndexProof []byte `json:"index_proof,omitempty"`
	// Endorsement proves the block with a later key if Key is a retired one, in base64. It is needed when too few nodes
	// respond to sign the block anew.
	Endorsement []byte `json:"endorsement,omitempty"`
}

// Beacon is public randomness, in the format of drand's HTTP API for unchained schemes.
type Beacon struct {
	Round      uint64 `json:"round"` // height of the block, until the log is reopened
	Randomness string `json:"randomness"`
	Signature  string `json:"signature"`
}

// Beacons has the beacons that a node has stored for some blocks, in order.
type Beacons struct {
	Beacons []Beacon `json:"beacons"`
	Lost    []uint64 `json:"lost,omitempty"` // blocks without a beacon, because an older version retired their key before signing it
}

// BeaconHealth has the newest round and the expected one, in the format of drand's HTTP
// API.
type BeaconHealth struct {
	Current  uint64 `json:"current"`
	Expected uint64 `json:"expected"`
}

// Chain describes a source of beacons, in the format of drand's HTTP API.
type Chain struct {
	PublicKey string        `json:"public_key"`
	Period    uint32        `json:"period"`       // in seconds; a formality, because each block has a beacon and blocks have no fixed period
	Genesis   int64         `json:"genesis_time"` // 0, and absent at /info: no round follows from a time
	Hash      string        `json:"hash"`
	GroupHash string        `json:"groupHash"`
	Scheme    string        `json:"schemeID"`
	Metadata  ChainMetadata `json:"metadata"`
}

// ChainMetadata has the name of a beacon.
type ChainMetadata struct {
	BeaconID string `json:"beaconID"`
}
