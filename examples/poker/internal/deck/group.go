package deck

import (
	"crypto/sha256"
	"io"

	"github.com/gtank/ristretto255"
)

// Points and scalars of ristretto255 (RFC 9496). None is changed after it was made.
type (
	point  = *ristretto255.Element
	scalar = *ristretto255.Scalar
)

const (
	pointSize  = 32
	scalarSize = 32
)

var generator = ristretto255.NewGeneratorElement()

func plus(points ...point) point {
	sum := ristretto255.NewIdentityElement()
	for _, p := range points {
		sum.Add(sum, p)
	}
	return sum
}

func minus(p, q point) point { return plus().Subtract(p, q) }

func times(s scalar, p point) point { return plus().ScalarMult(s, p) }

// combine returns the sum of the products. Like times, it takes constant time.
func combine(scalars []scalar, points []point) point { return plus().MultiScalarMult(scalars, points) }

// combinePublic is faster, and its time depends on the scalars.
func combinePublic(scalars []scalar, points []point) point {
	return plus().VarTimeMultiScalarMult(scalars, points)
}

func product(x, y scalar) scalar { return ristretto255.NewScalar().Multiply(x, y) }

func negative(x scalar) scalar { return ristretto255.NewScalar().Negate(x) }

// mulAdd returns xy + z.
func mulAdd(x, y, z scalar) scalar { return ristretto255.NewScalar().Add(product(x, y), z) }

// scalarOf reads at most 64 bytes, the lowest first.
func scalarOf(data ...byte) scalar {
	var wide [64]byte
	copy(wide[:], data)
	s, _ := ristretto255.NewScalar().SetUniformBytes(wide[:]) // it only checks the length
	return s
}

func randomScalar(random io.Reader) scalar { return scalarOf(randomBytes(random, 64)...) }

func randomBytes(random io.Reader, n int) []byte {
	data := make([]byte, n)
	if _, err := io.ReadFull(random, data); err != nil {
		panic("deck: no randomness: " + err.Error())
	}
	return data
}

func encode(points ...point) (data []byte) {
	for _, p := range points {
		data = append(data, p.Bytes()...)
	}
	return data
}

// decode takes n points from the front of data. It refuses the neutral one.
func decode(data []byte, n int) (points []point, rest []byte, ok bool) {
	if len(data) < n*pointSize {
		return nil, nil, false
	}
	for ; len(points) < n; data = data[pointSize:] {
		p, err := plus().SetCanonicalBytes(data[:pointSize])
		if err != nil || p.Equal(plus()) == 1 {
			return nil, nil, false
		}
		points = append(points, p)
	}
	return points, data, true
}

// mustDecode is for what has been checked.
func mustDecode(data []byte, n int) []point {
	points, _, ok := decode(data, n)
	if !ok {
		panic("deck: points were used before they were checked")
	}
	return points
}

// hash hashes a label, which has no zero byte, and data.
func hash(label string, data []byte) []byte {
	sum := sha256.Sum256(append([]byte("abad/poker/v1 "+label+"\x00"), data...))
	return sum[:]
}
