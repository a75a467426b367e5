// Package cointest has a threshold signer without cryptography, for tests and the
// simulator. It is deterministic, and about a thousand times faster than the real one.
// It behaves the same as long as nobody reads its memory. A share is a hash of the
// seed, the node and the message. A combined signature is a hash of the seed and the
// message, and takes Threshold correct shares.
package cointest

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"

	"go.dedis.ch/kyber/v3"

	"abad/bft"
	"abad/coin"
	"abad/coin/bls12381"
)

// Signer is one node's fake key.
type Signer struct {
	nodes, threshold int
	self             bft.ID
	seed             uint64
}

var (
	_ coin.Signer   = (*Signer)(nil)
	_ coin.Verifier = (*Signer)(nil)
)

// Signers deals fake keys to n nodes. Keys from different seeds have nothing in common.
func Signers(n, threshold int, seed uint64) []coin.Signer {
	signers := make([]coin.Signer, n)
	for i := range signers {
		signers[i] = &Signer{nodes: n, threshold: threshold, self: bft.ID(i), seed: seed}
	}
	return signers
}

// group stands for the whole group where an ID is expected.
const group bft.ID = -1

// Threshold returns the number of shares that make a signature.
func (s *Signer) Threshold() int { return s.threshold }

// Sign returns this node's share on msg.
func (s *Signer) Sign(msg []byte) []byte {
	sig := signature(s.digest(msg), s.self)
	return sig[:]
}

var errWrong = errors.New("wrong fake signature")

// VerifyShare checks one share.
func (s *Signer) VerifyShare(from bft.ID, msg, share []byte) error {
	right := signature(s.digest(msg), from)
	if from < 0 || int(from) >= s.nodes || !bytes.Equal(share, right[:]) {
		return fmt.Errorf("%w: %w", coin.ErrBadShare, errWrong)
	}
	return nil
}

// Combine returns the signature on msg for exactly Threshold correct shares.
func (s *Signer) Combine(msg []byte, shares []coin.Share) ([]byte, error) {
	if len(shares) != s.threshold {
		return nil, fmt.Errorf("cointest: %d shares to combine where the threshold is %d", len(shares), s.threshold)
	}
	digest := s.digest(msg)
	var seen bft.IDSet
	for _, share := range shares {
		if share.From < 0 || int(share.From) >= s.nodes || !seen.Add(share.From) {
			return nil, fmt.Errorf("cointest: a share of node %d to combine, again or of %d nodes", share.From, s.nodes)
		}
	}
	for _, share := range shares {
		if right := signature(digest, share.From); !bytes.Equal(share.Sig, right[:]) {
			return nil, coin.ErrBadShares
		}
	}
	sig := signature(digest, group)
	return sig[:], nil
}

// Verify checks a combined signature.
func (s *Signer) Verify(msg, sig []byte) error {
	if right := signature(s.digest(msg), group); !bytes.Equal(sig, right[:]) {
		return fmt.Errorf("%w: %w", coin.ErrBadSignature, errWrong)
	}
	return nil
}

// digest is FNV-1a of the message, with its offset basis and prime, started from the
// seed.
func (s *Signer) digest(msg []byte) uint64 {
	h := mix(s.seed ^ 0xcbf29ce484222325)
	for _, b := range msg {
		h = (h ^ uint64(b)) * 0x100000001b3
	}
	return h
}

func signature(digest uint64, of bft.ID) (sig [coin.SignatureSize]byte) {
	state := mix(digest ^ mix(uint64(of)))
	for i := 0; i < len(sig); i += 8 {
		state = mix(state)
		binary.BigEndian.PutUint64(sig[i:], state)
	}
	return sig
}

// mix is one step of SplitMix64 (Steele, Lea, Flood, OOPSLA 2014), a bijection.
func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// Clear is a group without cryptography, for simulations of shared secrets: a point is its own
// discrete logarithm. It is about a thousand times faster than the real group. It has only the
// methods that package coin uses; the others panic.
type Clear struct{ kyber.Group }

// String returns the name of the group.
func (Clear) String() string { return "clear" }

// ScalarLen is that of the real group, as are the scalars.
func (Clear) ScalarLen() int { return bls12381.SizeScalar }

// Scalar returns a new scalar, 0.
func (Clear) Scalar() kyber.Scalar { return new(bls12381.Scalar) }

// PointLen is the size of a scalar.
func (Clear) PointLen() int { return bls12381.SizeScalar }

// Point returns a new point, the neutral element.
func (Clear) Point() kyber.Point { return new(clearPoint) }

type clearPoint struct {
	kyber.Point
	v bls12381.Scalar
}

func (p *clearPoint) Null() kyber.Point { p.v.Zero(); return p }

func (p *clearPoint) Equal(q kyber.Point) bool { return p.v.Equal(&q.(*clearPoint).v) }

func (p *clearPoint) Add(a, b kyber.Point) kyber.Point {
	p.v.Add(&a.(*clearPoint).v, &b.(*clearPoint).v)
	return p
}

func (p *clearPoint) Mul(s kyber.Scalar, q kyber.Point) kyber.Point {
	if q == nil {
		p.v.Set(s)
	} else {
		p.v.Mul(s, &q.(*clearPoint).v)
	}
	return p
}

func (p *clearPoint) MarshalBinary() ([]byte, error) { return p.v.MarshalBinary() }

func (p *clearPoint) UnmarshalBinary(data []byte) error { return p.v.UnmarshalBinary(data) }
