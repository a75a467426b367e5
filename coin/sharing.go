package coin

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"go.dedis.ch/kyber/v3"
	"go.dedis.ch/kyber/v3/share"

	"abad/bft"
	"abad/coin/bls12381"
)

// Sharing is how nodes make a key without a trusted dealer. Each node deals a secret of
// its own, and the key is the sum of these secrets.
//
// A dealer draws a symmetric polynomial F(x,y) of degree Threshold-1 in x and in y, and
// publishes commitments to its coefficients. Node i gets the row F(i+1, y). Two rows have a
// point in common: what node k knows of the row of node i is F(k+1, i+1). So a node without
// its row gets it from Threshold others (Cachin, Kursawe, Lysyanskaya and Strobl, CCS'02).
// Fewer than Threshold rows say nothing about the secret, F(0,0).
type Sharing struct {
	Group     kyber.Group // of the commitments: [bls12381.G2], or a cheap one in simulations
	Threshold int         // number of rows that give the secret
}

// NewSharing returns the sharing for a key that threshold nodes can sign with.
func NewSharing(threshold int) Sharing { return Sharing{bls12381.G2, threshold} }

// ErrSharing marks commitments, rows or points that no correct node makes.
var ErrSharing = errors.New("coin: bad part of a shared secret")

// Commitments are the public half of a shared secret: one point for each coefficient of F.
type Commitments struct {
	in     Sharing
	points [][]kyber.Point // points[k][l] = points[l][k]
	data   []byte          // the encoding, if this comes from one
}

// Row is what one node knows of a shared secret. It prints as a placeholder.
type Row struct{ poly *share.PriPoly }

// Deal makes a secret from a seed, and returns the rows of so many nodes. Equal seeds give
// equal secrets.
func (s Sharing) Deal(nodes int, seed []byte) (Commitments, []Row) { return s.deal(nodes, seed, nil) }

// Reshare is [Sharing.Deal] for a secret that exists: a node's share of a key. [Interpolate] makes a new
// sharing of that key from such dealings (Desmedt and Jajodia, 1997).
func (s Sharing) Reshare(nodes int, seed []byte, old Secret) (Commitments, []Row) {
	return s.deal(nodes, seed, old.scalar)
}

// deal shares a secret; nil: a random one.
func (s Sharing) deal(nodes int, seed []byte, secret kyber.Scalar) (Commitments, []Row) {
	random := bls12381.Suite{}.XOF(seed)
	f := make([][]kyber.Scalar, s.Threshold)
	c := s.none()
	for k := range f {
		f[k] = make([]kyber.Scalar, s.Threshold)
		for l := range k + 1 {
			f[k][l] = s.Group.Scalar().Pick(random)
			if k == 0 && secret != nil {
				f[k][l] = secret
			}
			f[l][k] = f[k][l]
			c.points[k][l] = s.Group.Point().Mul(f[k][l], nil)
			c.points[l][k] = c.points[k][l]
		}
	}
	rows := make([]Row, nodes)
	for i := range rows {
		row := make([]kyber.Scalar, s.Threshold)
		for l := range row {
			row[l] = share.CoefficientsToPriPoly(s.Group, f[l]).Eval(i).V
		}
		rows[i] = Row{share.CoefficientsToPriPoly(s.Group, row)}
	}
	return c, rows
}

func (s Sharing) none() Commitments {
	c := Commitments{in: s, points: make([][]kyber.Point, s.Threshold)}
	for k := range c.points {
		c.points[k] = make([]kyber.Point, s.Threshold)
	}
	return c
}

// CommitmentsSize is the size of encoded commitments in bytes.
func (s Sharing) CommitmentsSize() int {
	return s.Threshold * (s.Threshold + 1) / 2 * s.Group.PointLen()
}

// RowSize is the size of an encoded row in bytes.
func (s Sharing) RowSize() int { return s.Threshold * s.PointSize() }

// PointSize is the size of what one row says of another, in bytes.
func (s Sharing) PointSize() int { return s.Group.ScalarLen() }

// ParseCommitments accepts exactly what [Commitments.Bytes] returns. It keeps the data.
func (s Sharing) ParseCommitments(data []byte) (Commitments, error) {
	c, size := s.none(), s.Group.PointLen()
	if len(data) != s.CommitmentsSize() {
		return c, fmt.Errorf("%w: commitments of %d bytes, not %d", ErrSharing, len(data), s.CommitmentsSize())
	}
	c.data = data
	for k := range c.points {
		for l := range k + 1 {
			p := s.Group.Point()
			if err := p.UnmarshalBinary(data[:size]); err != nil {
				return c, fmt.Errorf("%w: commitment %d,%d: %w", ErrSharing, k, l, err)
			}
			c.points[k][l], c.points[l][k] = p, p
			data = data[size:]
		}
	}
	return c, nil
}

// Bytes returns the encoding: the points [k][l] with l <= k, in order. It must not be changed.
func (c Commitments) Bytes() []byte {
	if c.data != nil {
		return c.data
	}
	return c.encode()
}

func (c Commitments) encode() (data []byte) {
	for k := range c.points {
		for l := range k + 1 {
			data = append(data, encode(c.points[k][l])...)
		}
	}
	return data
}

// Add returns the commitments to the sum of two secrets.
func (c Commitments) Add(o Commitments) Commitments {
	sum := c.in.none()
	for k := range sum.points {
		for l := range k + 1 {
			sum.points[k][l] = c.in.Group.Point().Add(c.points[k][l], o.points[k][l])
			sum.points[l][k] = sum.points[k][l]
		}
	}
	return sum
}

// Key returns the encoded commitment to the secret itself, which is its public key.
func (c Commitments) Key() []byte { return encode(c.points[0][0]) }

// Interpolate returns a node's row of an old key, and the commitments to it. It needs what the holders of the old
// key's shares have dealt with [Sharing.Reshare]: their places among the old nodes, their commitments, and this
// node's rows. The places must differ, and be at least as many as the threshold of the old key. The new shares do not
// work together with the old ones.
func Interpolate(places []bft.ID, dealt []Commitments, rows []Row) (key Commitments, row Row) {
	for i, place := range places {
		weight := weightOf(dealt[i].in.Group, place, places)
		if c, r := dealt[i].times(weight), rows[i].times(dealt[i].in.Group, weight); i == 0 {
			key, row = c, r
		} else {
			key, row = key.Add(c), row.Add(r)
		}
	}
	return key, row
}

// weightOf returns the Lagrange weight of the share at one place in the value at 0. Place i has the value at i+1.
func weightOf(g kyber.Group, place bft.ID, places []bft.ID) kyber.Scalar {
	above, below := g.Scalar().One(), g.Scalar().One()
	for _, other := range places {
		if other != place {
			above.Mul(above, g.Scalar().SetInt64(int64(other)+1))
			below.Mul(below, g.Scalar().SetInt64(int64(other)-int64(place)))
		}
	}
	return above.Div(above, below)
}

func (c Commitments) times(factor kyber.Scalar) Commitments {
	product := c.in.none()
	for k := range product.points {
		for l := range k + 1 {
			product.points[k][l] = mulPublic(c.in.Group, factor, c.points[k][l])
			product.points[l][k] = product.points[k][l]
		}
	}
	return product
}

func (r Row) times(g kyber.Group, factor kyber.Scalar) Row {
	var product []kyber.Scalar
	for _, c := range r.poly.Coefficients() {
		product = append(product, g.Scalar().Mul(factor, c))
	}
	return Row{share.CoefficientsToPriPoly(g, product)}
}

// row returns the commitments to the row of a node.
func (c Commitments) row(of bft.ID) []kyber.Point {
	row := make([]kyber.Point, len(c.points))
	for l := range row {
		row[l] = valueAt(c.in.Group, c.points[l], of)
	}
	return row
}

// valueAt returns the commitment to a node's value of a polynomial, from those to its coefficients. Kyber's
// PubPoly.Eval would take the node's number for a secret, and many times as long.
func valueAt(g kyber.Group, coefficients []kyber.Point, of bft.ID) kyber.Point {
	x, value := g.Scalar().SetInt64(int64(of)+1), g.Point().Null()
	for _, c := range slices.Backward(coefficients) {
		value.Add(mulPublic(g, x, value), c)
	}
	return value
}

// mulPublic returns s*p for an s that everybody knows.
func mulPublic(g kyber.Group, s kyber.Scalar, p kyber.Point) kyber.Point {
	if product, real := g.Point().(*bls12381.PointG2); real {
		return product.MulPublic(s, p)
	}
	return g.Point().Mul(s, p)
}

// Fits reports whether this is the row of a node.
func (c Commitments) Fits(of bft.ID, r Row) bool {
	return r.poly.Threshold() == len(c.points) && r.poly.Commit(nil).Equal(share.NewPubPoly(c.in.Group, nil, c.row(of)))
}

// Recover returns the row of a node from what others know of it: points has the result of
// their [Row.Point], by node, and nil where there is none. It returns false if fewer than
// Threshold points are right, and then the nodes whose points are wrong.
func (c Commitments) Recover(of bft.ID, points [][]byte) (row Row, wrong bft.IDSet, ok bool) {
	public := c.row(of)
	var good []*share.PriShare
	for from, data := range points {
		if data == nil || len(good) == len(c.points) {
			continue
		}
		p := &share.PriShare{I: from, V: c.in.Group.Scalar()}
		if p.V.UnmarshalBinary(data) != nil || !c.in.Group.Point().Mul(p.V, nil).Equal(valueAt(c.in.Group, public, bft.ID(from))) {
			wrong.Add(bft.ID(from))
			continue
		}
		good = append(good, p)
	}
	if len(good) < len(c.points) {
		return row, wrong, false
	}
	poly, err := share.RecoverPriPoly(c.in.Group, good, len(c.points), len(points))
	if err != nil {
		panic("coin: internal error: " + err.Error())
	}
	return Row{poly}, wrong, true
}

// ParseRow accepts exactly what [Row.Bytes] returns.
func (s Sharing) ParseRow(data []byte) (Row, error) {
	size := s.PointSize()
	if len(data) != s.RowSize() {
		return Row{}, fmt.Errorf("%w: a row of %d bytes, not %d", ErrSharing, len(data), s.RowSize())
	}
	coefficients := make([]kyber.Scalar, s.Threshold)
	for i := range coefficients {
		coefficients[i] = s.Group.Scalar()
		if err := coefficients[i].UnmarshalBinary(data[i*size : (i+1)*size]); err != nil {
			return Row{}, fmt.Errorf("%w: %w", ErrSharing, err)
		}
	}
	return Row{share.CoefficientsToPriPoly(s.Group, coefficients)}, nil
}

// Bytes returns the encoding, which must be kept secret.
func (r Row) Bytes() (data []byte) {
	for _, c := range r.poly.Coefficients() {
		data = append(data, encode(c)...)
	}
	return data
}

// Add returns the row of the sum of two secrets.
func (r Row) Add(o Row) Row {
	sum, err := r.poly.Add(o.poly)
	if err != nil {
		panic("coin: internal error: " + err.Error())
	}
	return Row{sum}
}

// Point returns what this row says of the row of another node. Only that node may see it.
func (r Row) Point(of bft.ID) []byte { return encode(r.poly.Eval(int(of)).V) }

// String returns a placeholder.
func (r Row) String() string { return "coin.Row" }

// Format prints String for every verb.
func (r Row) Format(f fmt.State, _ rune) { io.WriteString(f, r.String()) }
