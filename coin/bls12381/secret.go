package bls12381

import (
	"crypto/rand"
	"crypto/subtle"
	"math/bits"

	bls "github.com/consensys/gnark-crypto/ecc/bls12-381"
	"github.com/consensys/gnark-crypto/ecc/bls12-381/fp"
	"github.com/consensys/gnark-crypto/ecc/bls12-381/fr"
)

// jacobian is what mulSecret needs of G1 or G2, whose points P are in Jacobian coordinates.
type jacobian[P any] interface {
	add(p, q *P)
	double(p *P)
	negate(p *P, yes int)      // if yes is 1, without a branch
	take(p, q *P, yes int)     // sets p to q, likewise
	timesLambda(p *P)          // costs one multiplication in the field
	blind(p *P, t *fp.Element) // gives the same point other coordinates
}

const (
	halfBits   = 128
	windowBits = 4
	windows    = halfBits / windowBits
)

// half is a number of halfBits bits, the lowest word first.
type half [2]uint64

// lambda is a cube root of 1 modulo the order r, with r = lambda^2 + lambda + 1.
var lambda = half{0x00000000ffffffff, 0xac45a4010001a402}

// omegaG1 and omegaG2 are the cube roots of 1 in the field for which lambda*(x, y) = (omega*x, y).
var omegaG1, omegaG2 = func() (a, b fp.Element) {
	if _, err := a.SetString("0x1a0111ea397fe699ec02408663d4de85aa0d857d89759ad4897d29650fb85f9b409427eb4f49fffd8bfd00000000aaac"); err != nil {
		panic("bls12381: internal error: " + err.Error())
	}
	return a, *b.Square(&a)
}()

// mulSecret returns s*q. It has two defences against those who measure time or watch the cache:
//
//   - For every s, it makes the same additions and doublings, and reads the same memory.
//   - gnark's additions in the field branch on their operands. So q first gets new random coordinates (Coron, CHES 1999),
//     and these operands cannot be predicted, even if s and q come again.
//
// The coordinates of the result are random too. s is split into two halves, which share their doublings (Gallant, Lambert and Vanstone,
// CRYPTO 2001).
func mulSecret[P any](c jacobian[P], q P, s *Scalar) P {
	var w struct { // one allocation
		odd                [2][1 << (windowBits - 1)]P // 1, 3, 5, ... times q, and times lambda*q
		sum, term, without P
		t                  fp.Element
	}
	w.t, w.term = randomElement(), q
	c.blind(&w.term, &w.t)
	w.odd[0][0] = w.term
	c.double(&w.term)
	for i := range w.odd[0] {
		if i > 0 {
			w.odd[0][i] = w.odd[0][i-1]
			c.add(&w.odd[0][i], &w.term)
		}
		w.odd[1][i] = w.odd[0][i]
		c.timesLambda(&w.odd[1][i])
	}

	halves := s.split()
	w.sum = w.odd[0][0]
	c.add(&w.sum, &w.odd[1][0])
	for place := windows - 1; place >= 0; place-- {
		for range windowBits {
			c.double(&w.sum)
		}
		for n, h := range halves {
			index, negative := h.digit(place)
			for i := range w.odd[n] {
				c.take(&w.term, &w.odd[n][i], subtle.ConstantTimeEq(int32(i), index))
			}
			c.negate(&w.term, negative)
			c.add(&w.sum, &w.term)
		}
	}
	for n, h := range halves { // the digits have added 1 to an even half
		w.without = w.odd[n][0]
		c.negate(&w.without, 1)
		c.add(&w.without, &w.sum)
		c.take(&w.sum, &w.without, int(^h[0]&1))
	}
	return w.sum
}

// digit returns a digit of h|1 in base 16, as 2*index+1 with a sign. Above them all stands a 1. No digit is 0, so no addition is
// skipped (Joye and Tunstall, AFRICACRYPT 2009).
func (h half) digit(place int) (index int32, negative int) {
	// Bit i+1 of h says whether 2^i is added or subtracted. The highest is subtracted, which leaves half of the leading 1.
	shifted := half{h[0]>>1 | h[1]<<63, h[1] >> 1}
	at := place * windowBits
	window := int32(shifted[at/64] >> (at % 64) & (1<<windowBits - 1))
	minus := window>>(windowBits-1) ^ 1
	return (window ^ -minus) & (1<<(windowBits-1) - 1), int(minus)
}

// split returns the remainder and the quotient of s divided by lambda. It is long division without a branch.
func (s *Scalar) split() [2]half {
	words := s.v.Bits()
	rest, quotient := half{words[2], words[3]}, half{words[0], words[1]} // rest < lambda, since s < r
	for range halfBits {
		top := rest[1] >> 63
		rest = half{rest[0]<<1 | quotient[1]>>63, rest[1]<<1 | rest[0]>>63}
		low, borrow := bits.Sub64(rest[0], lambda[0], 0)
		high, borrow := bits.Sub64(rest[1], lambda[1], borrow)
		fits := top | (borrow ^ 1)
		rest = half{rest[0] ^ -fits&(rest[0]^low), rest[1] ^ -fits&(rest[1]^high)}
		quotient = half{quotient[0]<<1 | fits, quotient[1]<<1 | quotient[0]>>63}
	}
	return [2]half{rest, quotient}
}

// randomElement returns one of 2^375 elements, none of which is 0.
func randomElement() (t fp.Element) {
	var random [fp.Bytes]byte
	rand.Read(random[1:]) // never fails
	random[fp.Bytes-1] |= 1
	t.SetBytes(random[:])
	return t
}

// order has the words of r, the lowest first.
var order = fr.Element{0xffffffff00000001, 0x53bda402fffe5bfe, 0x3339d80809a1d805, 0x73eda753299d7d48}

// subtract returns a - b modulo r. Unlike gnark's, it has no branch.
func subtract(a, b fr.Element) (d fr.Element) {
	var borrow, carry uint64
	for i := range d {
		d[i], borrow = bits.Sub64(a[i], b[i], borrow)
	}
	for i := range d {
		d[i], carry = bits.Add64(d[i], order[i]&-borrow, carry)
	}
	return d
}

type curveG1 struct{}

func (curveG1) add(p, q *bls.G1Jac)      { p.AddAssign(q) }
func (curveG1) double(p *bls.G1Jac)      { p.DoubleAssign() }
func (curveG1) timesLambda(p *bls.G1Jac) { p.X.Mul(&p.X, &omegaG1) }

func (curveG1) negate(p *bls.G1Jac, yes int) { p.Y.Select(yes, &p.Y, new(fp.Element).Neg(&p.Y)) }

func (curveG1) take(p, q *bls.G1Jac, yes int) {
	p.X.Select(yes, &p.X, &q.X)
	p.Y.Select(yes, &p.Y, &q.Y)
	p.Z.Select(yes, &p.Z, &q.Z)
}

func (curveG1) blind(p *bls.G1Jac, t *fp.Element) {
	p.X.Mul(&p.X, t).Mul(&p.X, t)
	p.Y.Mul(&p.Y, t).Mul(&p.Y, t).Mul(&p.Y, t)
	p.Z.Mul(&p.Z, t)
}

type curveG2 struct{}

func (curveG2) add(p, q *bls.G2Jac)      { p.AddAssign(q) }
func (curveG2) double(p *bls.G2Jac)      { p.DoubleAssign() }
func (curveG2) timesLambda(p *bls.G2Jac) { p.X.MulByElement(&p.X, &omegaG2) }

func (curveG2) negate(p *bls.G2Jac, yes int) { p.Y.Select(yes, &p.Y, new(bls.E2).Neg(&p.Y)) }

func (curveG2) take(p, q *bls.G2Jac, yes int) {
	p.X.Select(yes, &p.X, &q.X)
	p.Y.Select(yes, &p.Y, &q.Y)
	p.Z.Select(yes, &p.Z, &q.Z)
}

func (curveG2) blind(p *bls.G2Jac, t *fp.Element) {
	p.X.MulByElement(&p.X, t).MulByElement(&p.X, t)
	p.Y.MulByElement(&p.Y, t).MulByElement(&p.Y, t).MulByElement(&p.Y, t)
	p.Z.MulByElement(&p.Z, t)
}
