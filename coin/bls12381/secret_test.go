package bls12381

import (
	"fmt"
	"math/big"
	"slices"
	"testing"

	bls "github.com/consensys/gnark-crypto/ecc/bls12-381"
	"github.com/consensys/gnark-crypto/ecc/bls12-381/fp"
	"github.com/consensys/gnark-crypto/ecc/bls12-381/fr"
	"go.dedis.ch/kyber/v3"
	"go.dedis.ch/kyber/v3/xof/blake2xb"
)

// awkwardScalars has those around the ends of the range, of the halves and of their words, and random ones.
func awkwardScalars() (list []*Scalar) {
	l, _ := new(big.Int).SetString("228988810152649578064853576960394133503", 10)
	power := func(n uint) *big.Int { return new(big.Int).Lsh(big.NewInt(1), n) }
	for _, n := range []*big.Int{new(big.Int), power(4), power(64), power(127), power(128), power(254), l, new(big.Int).Lsh(l, 1), new(big.Int).Lsh(l, 127), new(big.Int).Mul(l, l)} {
		for d := int64(-3); d <= 3; d++ {
			s := new(Scalar)
			s.v.SetBigInt(new(big.Int).Add(n, big.NewInt(d)))
			list = append(list, s)
		}
	}
	for stream := blake2xb.New([]byte("scalars")); len(list) < 150; {
		list = append(list, new(Scalar).Pick(stream).(*Scalar))
	}
	return list
}

func TestMulIsMulPublic(t *testing.T) {
	type point interface {
		MulPublic(kyber.Scalar, kyber.Point) kyber.Point
	}
	for _, g := range []*Group{G1, G2} {
		p := g.Point().Pick(blake2xb.New(nil))
		points := []kyber.Point{nil, g.Point().Null(), g.Point().Add(p, p)}
		for _, s := range awkwardScalars() {
			for _, q := range points {
				if got, want := g.Point().Mul(s, q), g.Point().(point).MulPublic(s, q); !slices.Equal(must(got.MarshalBinary()), must(want.MarshalBinary())) {
					t.Fatalf("%v times %v is %v, and not %v", s.big(), q, got, want)
				}
			}
		}
	}
}

func TestScalarsAreThoseOfGnark(t *testing.T) {
	list := awkwardScalars()
	for _, a := range list {
		for _, b := range list {
			var sum, difference, negative Scalar
			sum.v.Add(&a.v, &b.v)
			difference.v.Sub(&a.v, &b.v)
			negative.v.Neg(&a.v)
			if !new(Scalar).Add(a, b).Equal(&sum) || !new(Scalar).Sub(a, b).Equal(&difference) || !new(Scalar).Neg(a).Equal(&negative) {
				t.Fatalf("%v and %v", a.big(), b.big())
			}
		}
	}
	stream := blake2xb.New(nil)
	for size := range 100 {
		data := make([]byte, size)
		stream.XORKeyStream(data, data)
		if !new(Scalar).SetBytes(data).Equal(&Scalar{*new(fr.Element).SetBytes(data)}) {
			t.Errorf("%x", data)
		}
	}
}

// watched is G1 with a record of what is done with which memory, and of the operands of additions and doublings.
type watched struct {
	curveG1
	places   map[*bls.G1Jac]int
	steps    []string
	operands []fp.Element
}

func watch(s *Scalar) *watched {
	w := &watched{places: map[*bls.G1Jac]int{}}
	mulSecret(w, baseG1, s)
	return w
}

func (w *watched) note(step string, points ...*bls.G1Jac) {
	for _, p := range points {
		if _, known := w.places[p]; !known {
			w.places[p] = len(w.places)
		}
		step += fmt.Sprint(" ", w.places[p])
	}
	w.steps = append(w.steps, step)
}

func (w *watched) add(p, q *bls.G1Jac) {
	w.note(fmt.Sprint("add, shortcut ", p.Z.IsZero() || q.Z.IsZero() || p.Equal(q)), p, q)
	w.operands = append(w.operands, p.X, p.Y, p.Z, q.X, q.Y, q.Z)
	w.curveG1.add(p, q)
}

func (w *watched) double(p *bls.G1Jac) {
	w.note("double", p)
	w.operands = append(w.operands, p.X, p.Y, p.Z)
	w.curveG1.double(p)
}

func (w *watched) take(p, q *bls.G1Jac, yes int) {
	w.note("take", p, q)
	w.curveG1.take(p, q, yes)
}

func (w *watched) negate(p *bls.G1Jac, yes int) {
	w.note("negate", p)
	w.curveG1.negate(p, yes)
}

// A short secret takes the steps of a long one. Only for a few scalars, like 0, does gnark meet a neutral or doubled point.
func TestEverySecretTakesTheSameSteps(t *testing.T) {
	list := append(awkwardScalars()[100:], new(Scalar).SetInt64(0xbeef).(*Scalar), new(Scalar).SetInt64(1<<40).(*Scalar))
	want := watch(list[0]).steps
	for _, s := range list {
		if got := watch(s).steps; !slices.Equal(got, want) {
			t.Errorf("%v takes %d steps, which are not the %d of another", s.big(), len(got), len(want))
		}
	}
}

func TestTheSameProductHasNewOperandsAndTheSameResult(t *testing.T) {
	s := new(Scalar).Pick(blake2xb.New(nil)).(*Scalar)
	first, second := watch(s).operands, watch(s).operands
	for i := range first {
		if first[i] == second[i] {
			t.Fatalf("operand %d of %d is the same again", i, len(first))
		}
	}
	if a, b := mulSecret(curveG2{}, baseG2, s), mulSecret(curveG2{}, baseG2, s); a == b {
		t.Error("G2 is not blinded")
	}
	var a, b PointG1
	var c, d PointG2
	a.Mul(s, nil)
	b.Mul(s, nil)
	c.Mul(s, nil)
	d.Mul(s, nil)
	if a != b || c != d {
		t.Error("randomness is left in a product, so two runs of a protocol differ")
	}
}
