// Package seal encrypts to the key of a cluster, so that nobody can read a text until f+1 nodes sign something.
//
//	[New]  a value, which the nodes open when its place in the log is final
//	[To]   an envelope, which opens when the nodes attest a statement, like "auction/42 is closed"
//
// f nodes lack one share of that signature. f+1 nodes that conspire can read everything at once, and so can a
// dealer who has kept the key. So can whoever gives you a wrong key: get it from a source that you trust.
//
// docs/sealed.md has the formats, and the reasons.
package seal

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"errors"
	"math/bits"

	"abad/coin"
)

// Why a value or an envelope stays shut. Each is its sender's doing, or bad luck with a change of the key.
var (
	ErrMalformed = errors.New("it is cut short, or has a length that nothing sealed has")
	ErrForged    = errors.New("its signature is wrong, or for another id")
	ErrGarbled   = errors.New("it does not decrypt")
)

// KeyID says to which key something is sealed: the first bytes of the key's SHA-256 digest.
type KeyID [8]byte

// IDOf returns the id of a key.
func IDOf(key *coin.PublicKey) KeyID {
	digest := sha256.Sum256(key.Bytes())
	return KeyID(digest[:])
}

const (
	// leastPadded is the size to which short texts are padded, so that "yes" and "no" look the same.
	leastPadded = 64
	// endMark ends a text before its padding of zeros (ISO/IEC 7816-4).
	endMark = 0x80
	tagSize = 16 // of AES-GCM
)

// padded returns the size of a text with its padding: a power of two.
func padded(text int) int { return max(leastPadded, 1<<bits.Len(uint(text))) }

// isCiphertext reports whether lock can append so many bytes.
func isCiphertext(size int) bool {
	size -= coin.CapsuleSize + tagSize
	return size >= leastPadded && size&(size-1) == 0
}

// lock appends a capsule for msg and the encrypted text to head. The ciphertext is bound to all before it, and to owner.
func lock(head []byte, key *coin.PublicKey, msg []byte, owner string, text []byte) []byte {
	capsule, secret := key.Encapsulate(msg)
	head = append(head, capsule...)
	plain := make([]byte, padded(len(text)))
	plain[copy(plain, text)] = endMark
	gcm := newGCM(secret)
	return gcm.Seal(head, make([]byte, gcm.NonceSize()), plain, bound(head, owner))
}

// unlock undoes lock. data has a head of this size, and then something that isCiphertext.
func unlock(data []byte, head int, sig []byte, owner string) ([]byte, error) {
	end := head + coin.CapsuleSize
	secret, err := coin.Decapsulate(data[head:end], sig)
	if err != nil {
		return nil, ErrGarbled
	}
	gcm := newGCM(secret)
	plain, err := gcm.Open(nil, make([]byte, gcm.NonceSize()), data[end:], bound(data[:end], owner))
	text, ends := bytes.CutSuffix(bytes.TrimRight(plain, "\x00"), []byte{endMark})
	if err != nil || !ends {
		return nil, ErrGarbled
	}
	return text, nil
}

func bound(head []byte, owner string) []byte { return append(bytes.Clone(head), owner...) }

// newGCM is for one text, so the nonce can be zero. AES-GCM is what browsers have.
func newGCM(secret [32]byte) cipher.AEAD {
	block, err := aes.NewCipher(secret[:])
	if err != nil {
		panic("seal: internal error: " + err.Error())
	}
	gcm, err := cipher.NewGCM(block)
	if err != nil {
		panic("seal: internal error: " + err.Error())
	}
	return gcm
}
