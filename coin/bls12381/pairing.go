package bls12381

import (
	"bytes"
	"crypto/cipher"
	"fmt"
	"io"
	"math/big"
	"sync"

	bls "github.com/consensys/gnark-crypto/ecc/bls12-381"
	"github.com/consensys/gnark-crypto/ecc/bls12-381/fp"
	"go.dedis.ch/kyber/v3"
)

// SignatureTag is the domain separation tag for BLS signatures in G1 without
// augmentation (draft-irtf-cfrg-bls-signature-05 section 4.2.1). drand's
// bls-unchained-g1-rfc9380 uses it too.
const SignatureTag = "BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_"

var baseG1, baseG2, _, _ = bls.Generators()

var baseGT = sync.OnceValue(func() bls.GT {
	return pair(&PointG1{baseG1}, &PointG2{baseG2}).e
})

func pair(p *PointG1, q *PointG2) *PointGT {
	e, err := bls.Pair([]bls.G1Affine{*p.affine()}, []bls.G2Affine{*q.affine()})
	if err != nil {
		panic("bls12381: internal error: " + err.Error())
	}
	return &PointGT{e}
}

// HashG1 hashes msg to G1 with BLS12381G1_XMD:SHA-256_SSWU_RO_ (RFC 9380 section
// 8.8.1). The tag separates domains, and has at most 255 bytes.
func HashG1(msg, tag []byte) *PointG1 {
	hash := bls.HashToG1
	if len(tag) == 0 {
		hash = hashUntagged
	}
	a, err := hash(msg, tag)
	if err != nil {
		panic("bls12381: internal error: " + err.Error())
	}
	return new(PointG1).setAffine(&a)
}

// hashUntagged is [bls.HashToG1] without its refusal of an empty tag. RFC 9380 forbids
// that tag, but releases take it.
func hashUntagged(msg, tag []byte) (bls.G1Affine, error) {
	u, err := fp.Hash(msg, tag, 2)
	if err != nil {
		return bls.G1Affine{}, err
	}
	p, q := bls.MapToG1(u[0]), bls.MapToG1(u[1])
	return *p.Add(&p, &q), nil
}

// Hash sets p to the hash of msg under [SignatureTag]. Kyber's sign/bls and sign/tbls
// look for a method with this name.
func (p *PointG1) Hash(msg []byte) kyber.Point {
	return p.Set(HashG1(msg, []byte(SignatureTag)))
}

// UnmarshalOnCurve is UnmarshalBinary without the subgroup check, which is most of the
// work. Use it for the terms of a [Sum], and check the result with InSubgroup. No other
// method is correct for points outside the subgroup.
func (p *PointG1) UnmarshalOnCurve(data []byte) error {
	if err := checkSize(data, SizeG1); err != nil {
		return err
	}
	var a bls.G1Affine
	if err := bls.NewDecoder(bytes.NewReader(data), bls.NoSubgroupChecks()).Decode(&a); err != nil {
		return fmt.Errorf("%w: %w", ErrPoint, err)
	}
	p.setAffine(&a)
	return nil
}

// InSubgroup reports whether p has order r. Only points from UnmarshalOnCurve may not.
func (p *PointG1) InSubgroup() bool { return p.p.IsInSubGroup() }

// Sum returns factors[0]*points[0] + factors[1]*points[1] + ... The factors may be
// negative, and must not be secret: more bits take more time. The terms share their
// doublings (Straus), and the digits are signed. Unlike Mul, Sum is also correct for
// points outside the subgroup. Both lists must have the same length.
func Sum(points []*PointG1, factors []*big.Int) *PointG1 {
	plus := make([]bls.G1Affine, len(factors))
	minus := make([]bls.G1Affine, len(factors))
	once := make([]*big.Int, len(factors)) // the absolute factors, and three times these
	thrice := make([]*big.Int, len(factors))
	top := 0
	for i, f := range factors {
		plus[i] = *points[i].affine()
		minus[i].Neg(&plus[i])
		if f.Sign() < 0 {
			plus[i], minus[i] = minus[i], plus[i]
		}
		once[i] = new(big.Int).Abs(f)
		thrice[i] = new(big.Int).Mul(once[i], three)
		top = max(top, thrice[i].BitLen())
	}
	sum := new(PointG1)
	for bit := top - 1; bit > 0; bit-- {
		sum.p.DoubleAssign()
		for i := range factors {
			// 2x = 3x - x, so the difference of the bits of 3x and x gives x in signed
			// digits. No two neighbours of these are both non-zero (Reitwiesner 1960).
			switch int(thrice[i].Bit(bit)) - int(once[i].Bit(bit)) {
			case 1:
				sum.p.AddMixed(&plus[i])
			case -1:
				sum.p.AddMixed(&minus[i])
			}
		}
	}
	return sum
}

var three = big.NewInt(3)

// PreparedG2 is a point of G2 together with everything in its pairings that depends on
// it alone (24 KiB). That saves a quarter of [EqualPairings].
type PreparedG2 struct {
	lines [2][len(bls.LoopCounter) - 1]bls.LineEvaluationAff
}

// Prepare prepares q, which must not be the neutral element.
func Prepare(q *PointG2) *PreparedG2 {
	return &PreparedG2{bls.PrecomputeLines(*q.affine())}
}

// PreparedBase returns the prepared generator of G2.
var PreparedBase = sync.OnceValue(func() *PreparedG2 { return Prepare(&PointG2{baseG2}) })

// EqualPairings reports whether e(a, x) = e(b, y).
func EqualPairings(a *PointG1, x *PreparedG2, b *PointG1, y *PreparedG2) bool {
	minus := new(bls.G1Affine).Neg(b.affine())
	// A copy, because gnark writes to the lines that it is given.
	lines := [...][2][len(bls.LoopCounter) - 1]bls.LineEvaluationAff{x.lines, y.lines}
	ok, err := bls.PairingCheckFixedQ([]bls.G1Affine{*a.affine(), *minus}, lines[:])
	if err != nil {
		panic("bls12381: internal error: " + err.Error())
	}
	return ok
}

// SizeGT is the size of an encoded element of GT in bytes.
const SizeGT = bls.SizeOfGT

// PointGT is an element of GT, the r-th roots of unity in the field of p^12 elements.
// Kyber writes every group additively, so Add multiplies and Mul raises to a power. The
// zero value is not an element; [Group.Point] makes a neutral one.
type PointGT struct{ e bls.GT }

var _ kyber.Point = (*PointGT)(nil)

// Equal reports whether p is q.
func (p *PointGT) Equal(q kyber.Point) bool { return p.e.Equal(&q.(*PointGT).e) }

// Null sets p to the neutral element, 1.
func (p *PointGT) Null() kyber.Point {
	p.e.SetOne()
	return p
}

// Base sets p to the pairing of the other two generators.
func (p *PointGT) Base() kyber.Point {
	p.e = baseGT()
	return p
}

// Pick sets p to a random power of Base.
func (p *PointGT) Pick(rand cipher.Stream) kyber.Point {
	return p.Mul(new(Scalar).Pick(rand), nil)
}

// Set sets p to q.
func (p *PointGT) Set(q kyber.Point) kyber.Point {
	p.e = q.(*PointGT).e
	return p
}

// Clone returns a copy of p.
func (p *PointGT) Clone() kyber.Point { return &PointGT{p.e} }

// EmbedLen is 0, as for G1.
func (p *PointGT) EmbedLen() int { return 0 }

// Embed picks an element, because EmbedLen is 0.
func (p *PointGT) Embed(_ []byte, rand cipher.Stream) kyber.Point { return p.Pick(rand) }

// Data returns what Embed embedded: nothing.
func (p *PointGT) Data() ([]byte, error) { return nil, nil }

// Add sets p to a + b.
func (p *PointGT) Add(a, b kyber.Point) kyber.Point {
	p.e.Mul(&a.(*PointGT).e, &b.(*PointGT).e)
	return p
}

// Sub sets p to a - b.
func (p *PointGT) Sub(a, b kyber.Point) kyber.Point {
	var inverse bls.GT
	inverse.Conjugate(&b.(*PointGT).e)
	p.e.Mul(&a.(*PointGT).e, &inverse)
	return p
}

// Neg sets p to -a. The inverse of a root of unity is its conjugate.
func (p *PointGT) Neg(a kyber.Point) kyber.Point {
	p.e.Conjugate(&a.(*PointGT).e)
	return p
}

// Mul sets p to s*q, and to s times Base if q is nil. It blinds s by splitting it into two random parts.
func (p *PointGT) Mul(s kyber.Scalar, q kyber.Point) kyber.Point {
	mask := new(Scalar).Pick(GT.RandomStream())
	return p.Add(new(PointGT).MulPublic(mask, q), new(PointGT).MulPublic(new(Scalar).Sub(s, mask), q))
}

// MulPublic is Mul for an s that everybody may know.
func (p *PointGT) MulPublic(s kyber.Scalar, q kyber.Point) kyber.Point {
	base := baseGT()
	if q != nil {
		base = q.(*PointGT).e
	}
	p.e.ExpGLV(base, s.(*Scalar).big())
	return p
}

// String returns the encoding in hexadecimal.
func (p *PointGT) String() string { return pointString(GT, p) }

// MarshalSize is [SizeGT].
func (p *PointGT) MarshalSize() int { return SizeGT }

// MarshalBinary returns the twelve coordinates, 576 bytes.
func (p *PointGT) MarshalBinary() ([]byte, error) {
	data := p.e.Bytes()
	return data[:], nil
}

// UnmarshalBinary accepts exactly what MarshalBinary returns.
func (p *PointGT) UnmarshalBinary(data []byte) error {
	if err := checkSize(data, SizeGT); err != nil {
		return err
	}
	var e bls.GT
	if err := e.SetBytes(data); err != nil {
		return fmt.Errorf("%w: %w", ErrPoint, err)
	}
	if !e.IsInSubGroup() {
		return fmt.Errorf("%w: not in the subgroup", ErrPoint)
	}
	p.e = e
	return nil
}

// MarshalTo writes the encoding.
func (p *PointGT) MarshalTo(w io.Writer) (int, error) { return marshalTo(w, p) }

// UnmarshalFrom reads an encoding, or picks an element if r is a cipher stream.
func (p *PointGT) UnmarshalFrom(r io.Reader) (int, error) { return unmarshalPoint(r, p) }
