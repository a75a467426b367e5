package coin

import (
	"crypto/sha256"
	"encoding/binary"

	"abad/bft"
)

// Prefixes of what the group key signs. A signature for one purpose must never serve
// another: if a certificate were also a coin, that coin would be known too early. Prefixes
// separate the purposes, and fixed widths make each encoding unambiguous. The lengths differ
// too: beacon 32, block 45, opening 46, epoch coin 67, topics 78, attested value 80, decision 88, decision coin 91 bytes.
const (
	coinPrefix     = "abad/coin/v1"
	blockPrefix    = "abad/block/v1"
	decidedPrefix  = "abad/decided/v1"
	attestedPrefix = "abad/attested/v1"
	openingPrefix  = "abad/opened/v1"
	topicsPrefix   = "abad/topics/v1"
)

// What a coin belongs to.
const (
	tagEpoch    = 'E'
	tagDecision = 'D'
)

// EpochMessage names the coin of a random round, in one slot of an epoch:
//
//	"abad/coin/v1" | cluster 32 | era 8 | 'E' | epoch 8 | slot 2 | round 4
//
// The numbers are sizes in bytes. Integers are big-endian.
func EpochMessage(cluster bft.Hash, era, epoch uint64, slot bft.ID, round uint32) []byte {
	var instance [8]byte
	binary.BigEndian.PutUint64(instance[:], epoch)
	return coinMessage(cluster, era, tagEpoch, instance[:], slot, round)
}

// DecisionMessage names the coin of a random round of a one-shot decision. Its slot is
// always 0:
//
//	"abad/coin/v1" | cluster 32 | era 8 | 'D' | SHA-256(decision) 32 | 0 2 | round 4
func DecisionMessage(cluster bft.Hash, era uint64, decision string, round uint32) []byte {
	instance := sha256.Sum256([]byte(decision))
	return coinMessage(cluster, era, tagDecision, instance[:], 0, round)
}

func coinMessage(cluster bft.Hash, era uint64, tag byte, instance []byte, slot bft.ID, round uint32) []byte {
	msg := make([]byte, 0, len(coinPrefix)+len(cluster)+8+1+len(instance)+2+4)
	msg = append(msg, coinPrefix...)
	msg = append(msg, cluster[:]...)
	msg = binary.BigEndian.AppendUint64(msg, era)
	msg = append(msg, tag)
	msg = append(msg, instance...)
	msg = binary.BigEndian.AppendUint16(msg, uint16(slot)) // bft.MaxNodes fits
	return binary.BigEndian.AppendUint32(msg, round)
}

// BlockMessage is what a block's certificate signs: "abad/block/v1" and the 32-byte
// hash of the block's header.
func BlockMessage(header bft.Hash) []byte {
	return append([]byte(blockPrefix), header[:]...)
}

// DecidedMessage is what the certificate of a one-shot decision signs:
//
//	"abad/decided/v1" | cluster 32 | era 8 | SHA-256(decision) 32 | value 1
func DecidedMessage(cluster bft.Hash, era uint64, decision string, value bool) []byte {
	name := sha256.Sum256([]byte(decision))
	msg := append([]byte(decidedPrefix), cluster[:]...)
	msg = binary.BigEndian.AppendUint64(msg, era)
	msg = append(msg, name[:]...)
	if value {
		return append(msg, 1)
	}
	return append(msg, 0)
}

// AttestedMessage is what nodes sign to say that a topic is a value:
//
//	"abad/attested/v1" | SHA-256(topic) 32 | SHA-256(value) 32
//
// It names neither cluster nor era: the key is the cluster's, and what a node has said
// stays said.
func AttestedMessage(topic string, value []byte) []byte {
	name, content := sha256.Sum256([]byte(topic)), sha256.Sum256(value)
	return append(append([]byte(attestedPrefix), name[:]...), content[:]...)
}

// TopicsMessage is what the head of all topics signs: "abad/topics/v1", the hash of a block's header, and the root of the
// topics after that block. The header names the era, so a forced restart cannot give one head two meanings.
func TopicsMessage(header, root bft.Hash) []byte {
	return append(append([]byte(topicsPrefix), header[:]...), root[:]...)
}

// OpeningMessage is what nodes sign to open a sealed value: "abad/opened/v1" and the key that its sender has used
// once. See package seal.
func OpeningMessage(sender [32]byte) []byte { return append([]byte(openingPrefix), sender[:]...) }

// BeaconMessage is what the beacon of a round signs: the SHA-256 digest of the round's
// big-endian number, as in drand's unchained schemes.
func BeaconMessage(round uint64) []byte {
	digest := sha256.Sum256(binary.BigEndian.AppendUint64(nil, round))
	return digest[:]
}

// Randomness returns the 32 random bytes of a signature: its SHA-256 digest, as in
// drand.
func Randomness(sig []byte) bft.Hash { return bft.Sum(sig) }

// Bit returns the coin that a signature gives: the low bit of the last byte of
// [Randomness].
func Bit(sig []byte) bool {
	r := Randomness(sig)
	return r[len(r)-1]&1 == 1
}
