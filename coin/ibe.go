package coin

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"abad/coin/bls12381"
)

// A BLS signature on a message is also the private key of that message in identity-based encryption (Boneh and
// Franklin, CRYPTO 2001, section 4.1). So anybody can make a secret that stays one until the group signs:
//
//	capsule = r * G2                                        r is random
//	secret  = SHA-256("abad/kem/v1" | capsule | e(r * hash(msg), key))
//	        = SHA-256("abad/kem/v1" | capsule | e(signature, capsule))
//
// e is the pairing of package bls12381, in its encoding.
const kemPrefix = "abad/kem/v1"

// CapsuleSize is the size of a capsule in bytes.
const CapsuleSize = bls12381.SizeG2

// Encapsulate draws a secret, and returns it with a capsule from which the signature on msg gets it back.
func (k *PublicKey) Encapsulate(msg []byte) (capsule []byte, secret [32]byte) {
	r := new(bls12381.Scalar).Pick(bls12381.G2.RandomStream())
	capsule = encode(new(bls12381.PointG2).Mul(r, nil))
	return capsule, kemSecret(capsule, new(bls12381.PointG1).Mul(r, hash(msg)).(*bls12381.PointG1), k.point)
}

// Decapsulate returns the secret of a capsule. With another signature than the right one, it is another secret.
func Decapsulate(capsule, sig []byte) (secret [32]byte, err error) {
	u, err := parsePoint(capsule)
	if err != nil {
		return secret, fmt.Errorf("coin: capsule: %w", err)
	}
	point := new(bls12381.PointG1)
	if err := point.UnmarshalBinary(sig); err != nil {
		return secret, fmt.Errorf("%w: %w", ErrBadSignature, err)
	}
	return kemSecret(capsule, point, u), nil
}

func kemSecret(capsule []byte, p *bls12381.PointG1, q *bls12381.PointG2) [32]byte {
	return sha256.Sum256(slices.Concat([]byte(kemPrefix), capsule, encode(bls12381.Suite{}.Pair(p, q))))
}
