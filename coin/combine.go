package coin

import (
	"crypto/rand"
	"errors"
	"fmt"
	"math/big"

	"abad/bft"
	"abad/coin/bls12381"
)

// VerifyShare checks a node's signature share on msg. The error is an [ErrBadShare].
func (g Group) VerifyShare(from bft.ID, msg, share []byte) error {
	key := g.ShareKey(from)
	if key == nil {
		return fmt.Errorf("%w: node %d of %d", ErrBadShare, from, g.Nodes())
	}
	if err := key.verify(msg, share); err != nil {
		return fmt.Errorf("%w: %w", ErrBadShare, err)
	}
	return nil
}

// Combine combines exactly Threshold shares of different nodes to the group's signature
// on msg, 48 bytes. It checks only the result: there is one valid signature, so if this
// is it, the shares were good enough. If it is not, the error is an [ErrBadShares].
func (g Group) Combine(msg []byte, shares []Share) ([]byte, error) {
	sig, err := g.interpolate(shares)
	if err != nil {
		return nil, err
	}
	if !g.key.made(msg, sig) {
		return nil, ErrBadShares
	}
	return encode(sig), nil
}

// interpolate computes the signature from Threshold shares. If one of them is bad, the
// result is some other point of the subgroup.
func (g Group) interpolate(shares []Share) (*bls12381.PointG1, error) {
	if err := g.checkSenders(shares); err != nil {
		return nil, err
	}
	points := make([]*bls12381.PointG1, len(shares))
	for i, s := range shares {
		points[i] = new(bls12381.PointG1)
		if err := points[i].UnmarshalOnCurve(s.Sig); err != nil {
			return nil, fmt.Errorf("%w: node %d: %w", ErrBadShares, s.From, err)
		}
	}
	factors, inverse := lagrange(shares)
	sig := bls12381.Sum(points, factors)
	if !sig.InSubgroup() {
		return nil, ErrBadShares
	}
	if inverse != nil {
		sig.MulPublic(inverse, sig)
	}
	sig.Normalize()
	return sig, nil
}

func (g Group) checkSenders(shares []Share) error {
	if len(shares) != g.Threshold() {
		return fmt.Errorf("coin: %d shares to combine where the threshold is %d", len(shares), g.Threshold())
	}
	var seen bft.IDSet
	for _, s := range shares {
		if s.From < 0 || int(s.From) >= g.Nodes() {
			return fmt.Errorf("coin: a share of node %d of %d to combine", s.From, g.Nodes())
		}
		if !seen.Add(s.From) {
			return fmt.Errorf("coin: two shares of node %d to combine", s.From)
		}
	}
	return nil
}

// lagrange returns what interpolation at 0 needs: integers l, and the inverse of an
// integer d, so that for every polynomial p of a lower degree than there are shares
//
//	d * p(0) = sum of l[i] * p(x[i])
//	l[i] / d = product of x[j] / (x[j] - x[i]) over j != i
//
// where x[i] is the index of share i's node plus one. The l are small integers if the
// nodes are close to each other. So multiplying by them and dividing once at the end is
// faster than multiplying each point by a fraction, which has as many bits as the group
// order. The inverse is nil if d is 1.
func lagrange(shares []Share) (l []*big.Int, inverse *bls12381.Scalar) {
	numerators := make([]*big.Int, len(shares))
	denominators := make([]*big.Int, len(shares))
	d := big.NewInt(1)
	var factor, gcd big.Int
	for i, s := range shares {
		numerators[i], denominators[i] = big.NewInt(1), big.NewInt(1)
		for j, o := range shares {
			if i != j {
				numerators[i].Mul(numerators[i], factor.SetInt64(int64(o.From)+1))
				denominators[i].Mul(denominators[i], factor.SetInt64(int64(o.From)-int64(s.From)))
			}
		}
		gcd.GCD(nil, nil, numerators[i], factor.Abs(denominators[i]))
		numerators[i].Quo(numerators[i], &gcd)
		denominators[i].Quo(denominators[i], &gcd)
		// d becomes the least common multiple of the denominators.
		gcd.GCD(nil, nil, d, factor.Abs(denominators[i]))
		d.Mul(d, factor.Quo(&factor, &gcd))
	}
	for i := range numerators {
		numerators[i].Mul(numerators[i], factor.Quo(d, denominators[i]))
	}
	if d.IsInt64() && d.Int64() == 1 {
		return numerators, nil
	}
	inverse = new(bls12381.Scalar)
	inverse.SetBytes(d.Bytes())
	inverse.Inv(inverse)
	return numerators, inverse
}

// coefficientSize is the size in bytes of the random coefficients of
// [PublicKey.VerifyAll]. A wrong signature passes with probability 2^-128. Half the size
// would save one or two percent of a busy node's processor time, which is not worth it.
const coefficientSize = 16

// VerifyAll checks that sigs[i] is the signature on msgs[i] for all i. One combined
// check takes a sixth of the work: for coefficients r that nobody can predict, the sum
// of r[i]*sigs[i] must be the signature on the sum of r[i]*hash(msgs[i]) (Bellare,
// Garay and Rabin, EUROCRYPT 1998, section 3.3). An error does not say which signature
// is wrong; [PublicKey.Verify] does.
func (k *PublicKey) VerifyAll(msgs, sigs [][]byte) error {
	if len(msgs) != len(sigs) {
		return fmt.Errorf("coin: %d signatures on %d messages", len(sigs), len(msgs))
	}
	if len(msgs) == 0 {
		return nil
	}
	points := make([]*bls12381.PointG1, len(sigs))
	for i := range sigs {
		points[i] = new(bls12381.PointG1)
		if err := points[i].UnmarshalBinary(sigs[i]); err != nil { // with the subgroup check
			return fmt.Errorf("%w: %w", ErrBadSignature, err)
		}
		if points[i].IsNull() {
			return fmt.Errorf("%w: %w", ErrBadSignature, errNeutral)
		}
	}
	hashes := make([]*bls12381.PointG1, len(msgs))
	for i, msg := range msgs {
		hashes[i] = hash(msg)
	}
	if !k.madeAll(hashes, points) {
		return fmt.Errorf("%w: %w", ErrBadSignature, errors.New("one of them does not match the key and its message"))
	}
	return nil
}

// madeAll is made for many hashes and signatures at once.
func (k *PublicKey) madeAll(hashes, points []*bls12381.PointG1) bool {
	if len(points) == 1 { // no other error can cancel its own
		return bls12381.EqualPairings(points[0], bls12381.PreparedBase(), hashes[0], k.lines)
	}
	coefficients := make([]*big.Int, len(points))
	for i := range points {
		var random [coefficientSize]byte
		rand.Read(random[:]) // never fails
		coefficients[i] = new(big.Int).SetBytes(random[:])
	}
	sum, of := bls12381.Sum(points, coefficients), bls12381.Sum(hashes, coefficients)
	return bls12381.EqualPairings(sum, bls12381.PreparedBase(), of, k.lines)
}

// CombineAll is [Key.Combine] for many messages, with one check for all of them:
// shares[i] make the signature on msgs[i]. If it fails with [ErrBadShares], Combine
// tells which message is to blame.
func (k *Key) CombineAll(msgs [][]byte, shares [][]Share) ([][]byte, error) {
	return k.NewBatch(msgs).Combine(shares)
}
