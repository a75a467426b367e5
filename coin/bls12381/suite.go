// Package bls12381 brings the pairing-friendly curve BLS12-381 to kyber
// (go.dedis.ch/kyber/v3). The arithmetic is gnark-crypto's. Kyber's own pairing curve,
// bn256, is slower and has only about 100 bits of security.
//
// Encodings are the usual ones for this curve (the "ZCash" form, appendix C of
// draft-irtf-cfrg-pairing-friendly-curves-11): 48 bytes for a compressed point of G1,
// 96 for one of G2, and 32 big-endian bytes for a scalar. An element of GT takes 576
// bytes. Each element has exactly one encoding, and the decoders refuse everything
// else: other lengths, the uncompressed form, coordinates and scalars that are not
// reduced, points off the curve or outside the subgroup of order r. They accept the
// neutral element, because kyber does. So check decoded keys and signatures with
// IsNull.
//
// Three operations go beyond kyber's interface, to make threshold signatures fast:
// [Sum], decoding without the subgroup check ([PointG1.UnmarshalOnCurve]), and pairings
// with a prepared key ([Prepare]).
//
// Mul takes every scalar for a secret. In G1 and G2 its steps and memory accesses do not depend on the scalar,
// and it blinds the point with fresh randomness, which does not show in the result. MulPublic, [Sum], the
// inverse of a scalar and pairings take variable time.
package bls12381

import (
	"crypto/cipher"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"reflect"

	"go.dedis.ch/fixbuf"
	"go.dedis.ch/kyber/v3"
	"go.dedis.ch/kyber/v3/pairing"
	"go.dedis.ch/kyber/v3/util/random"
	"go.dedis.ch/kyber/v3/xof/blake2xb"
)

// Suite is kyber's [pairing.Suite]. It has no state, and the zero value is ready to
// use.
type Suite struct{ tools }

var _ pairing.Suite = Suite{}

// G1 is the group of signatures.
func (Suite) G1() kyber.Group { return G1 }

// G2 is the group of keys.
func (Suite) G2() kyber.Group { return G2 }

// GT is the group of pairing results. It is written additively, as kyber does.
func (Suite) GT() kyber.Group { return GT }

// Pair returns e(p1, p2), with p1 in G1 and p2 in G2.
func (Suite) Pair(p1, p2 kyber.Point) kyber.Point {
	return pair(p1.(*PointG1), p2.(*PointG2))
}

// Read and Write encode structures of scalars. For points use [Group.Read]: the type
// kyber.Point does not say which group a point is in.
func (s Suite) Read(r io.Reader, objs ...any) error  { return fixbuf.Read(r, s, objs...) }
func (s Suite) Write(w io.Writer, objs ...any) error { return fixbuf.Write(w, objs...) }

// New makes a value for a nil interface that fixbuf finds.
func (Suite) New(t reflect.Type) any {
	if t == scalarType {
		return new(Scalar)
	}
	return nil
}

// Group is one of the three groups. It can be the suite of kyber's packages key, proof,
// vss and dkg.
type Group struct {
	tools
	name  string
	size  int
	point func() kyber.Point
}

// The groups, all of the prime order r of about 255 bits.
var (
	G1 = &Group{name: "bls12-381.G1", size: SizeG1, point: func() kyber.Point { return new(PointG1) }}
	G2 = &Group{name: "bls12-381.G2", size: SizeG2, point: func() kyber.Point { return new(PointG2) }}
	GT = &Group{name: "bls12-381.GT", size: SizeGT, point: func() kyber.Point { return new(PointGT).Null() }}
)

// String returns the name of the group.
func (g *Group) String() string { return g.name }

// ScalarLen is the size of an encoded scalar in bytes.
func (g *Group) ScalarLen() int { return SizeScalar }

// Scalar returns a new scalar, 0.
func (g *Group) Scalar() kyber.Scalar { return new(Scalar) }

// PointLen is the size of an encoded point in bytes.
func (g *Group) PointLen() int { return g.size }

// Point returns a new point, the neutral element.
func (g *Group) Point() kyber.Point { return g.point() }

// Read decodes structures of fixed size, of scalars and points of this group.
func (g *Group) Read(r io.Reader, objs ...any) error { return fixbuf.Read(r, g, objs...) }

// Write is the inverse of Read.
func (g *Group) Write(w io.Writer, objs ...any) error { return fixbuf.Write(w, objs...) }

// New makes a value for a nil interface that fixbuf finds.
func (g *Group) New(t reflect.Type) any {
	switch t {
	case scalarType:
		return g.Scalar()
	case pointType:
		return g.Point()
	}
	return nil
}

var (
	scalarType = reflect.TypeFor[kyber.Scalar]()
	pointType  = reflect.TypeFor[kyber.Point]()
)

// tools has the hash, the extendable output function and the randomness of a suite.
type tools struct{}

// Hash is SHA-256.
func (tools) Hash() hash.Hash { return sha256.New() }

// XOF is BLAKE2Xb, as in kyber's other suites.
func (tools) XOF(seed []byte) kyber.XOF { return blake2xb.New(seed) }

// RandomStream is the operating system's randomness.
func (tools) RandomStream() cipher.Stream { return random.New() }

// ErrPoint marks data that does not encode an element of the group.
var ErrPoint = errors.New("bls12381: not a point of the group")

// checkSize refuses input that gnark would accept although it is too long: gnark
// ignores trailing bytes, and reads twice the size as the uncompressed form.
func checkSize(data []byte, size int) error {
	if len(data) != size {
		return fmt.Errorf("%w: %d bytes, not %d", ErrPoint, len(data), size)
	}
	return nil
}

func marshalTo(w io.Writer, m kyber.Marshaling) (int, error) {
	data, err := m.MarshalBinary()
	if err != nil {
		return 0, err
	}
	return w.Write(data)
}

func unmarshalFrom(r io.Reader, m kyber.Marshaling) (int, error) {
	data := make([]byte, m.MarshalSize())
	n, err := io.ReadFull(r, data)
	if err != nil {
		return n, err
	}
	return n, m.UnmarshalBinary(data)
}

// unmarshalPoint reads an encoding. If r is a cipher stream, it picks a random point
// instead, as kyber wants it.
func unmarshalPoint(r io.Reader, p kyber.Point) (int, error) {
	if stream, ok := r.(cipher.Stream); ok {
		p.Pick(stream)
		return pickSize, nil
	}
	return unmarshalFrom(r, p)
}

func pointString(g *Group, p kyber.Point) string {
	data, err := p.MarshalBinary()
	if err != nil {
		panic("bls12381: internal error: " + err.Error())
	}
	return g.name + "(" + hex.EncodeToString(data) + ")"
}

// pickBytes returns random bytes to be hashed to a point. Nobody knows the discrete
// logarithm of such a point.
func pickBytes(rand cipher.Stream) []byte {
	seed := make([]byte, pickSize)
	rand.XORKeyStream(seed, seed)
	return seed
}

// pickTag keeps picked points apart from everything else that is hashed to the curve.
var pickTag = []byte("abad/bls12381/pick/v1")
