package coin

import (
	"encoding/hex"
	"errors"
	"fmt"
	"sync"

	"go.dedis.ch/kyber/v3"

	"abad/bft"
	"abad/coin/bls12381"
	"abad/internal/base/codec"
)

// ErrGroup marks data that is not the public part of a shared key.
var ErrGroup = errors.New("coin: bad group")

// Group is the public part of a shared key. It holds the commitments to the coefficients
// of the polynomial p that shares the secret. They give the group key, p(0), and the
// public key for node i's shares, p(i+1). A Group is safe for concurrent use. The zero
// value is not a group.
type Group struct {
	commitments []*bls12381.PointG2
	key         *PublicKey
	shareKeys   []func() *PublicKey // by node; computed when first needed
}

// ParseGroup parses the number of nodes and the hexadecimal output of
// [Group.Commitments].
func ParseGroup(nodes int, commitments []string) (Group, error) {
	points := make([][]byte, len(commitments))
	for i, text := range commitments {
		data, err := hex.DecodeString(text)
		if err != nil {
			return Group{}, fmt.Errorf("%w: commitment %d: %w", ErrGroup, i, err)
		}
		points[i] = data
	}
	return decodeGroup(nodes, points)
}

func decodeGroup(nodes int, commitments [][]byte) (Group, error) {
	if err := checkSizes(nodes, len(commitments)); err != nil {
		return Group{}, fmt.Errorf("%w: %w", ErrGroup, err)
	}
	points := make([]*bls12381.PointG2, len(commitments))
	for i, data := range commitments {
		// Random coefficients never give a neutral commitment. As the first one it
		// would be a key without a secret, as the last one a lower threshold than it
		// seems.
		point, err := parsePoint(data)
		if err != nil {
			return Group{}, fmt.Errorf("%w: commitment %d: %w", ErrGroup, i, err)
		}
		points[i] = point
	}
	return newGroup(nodes, points), nil
}

func checkSizes(nodes, threshold int) error {
	if _, err := bft.NewQuorum(nodes); err != nil {
		return err
	}
	if threshold < 1 || threshold > nodes {
		return fmt.Errorf("a threshold of %d shares with %d nodes", threshold, nodes)
	}
	return nil
}

func newGroup(nodes int, commitments []*bls12381.PointG2) Group {
	g := Group{
		commitments: commitments,
		key:         newPublicKey(commitments[0]),
		shareKeys:   make([]func() *PublicKey, nodes),
	}
	points := make([]kyber.Point, len(commitments))
	for i, c := range commitments {
		points[i] = c
	}
	for i := range g.shareKeys {
		g.shareKeys[i] = sync.OnceValue(func() *PublicKey {
			return newPublicKey(valueAt(bls12381.G2, points, bft.ID(i)).(*bls12381.PointG2))
		})
	}
	return g
}

// Nodes returns the number of nodes that have a share of the secret.
func (g Group) Nodes() int { return len(g.shareKeys) }

// Threshold returns the number of shares that make a signature.
func (g Group) Threshold() int { return len(g.commitments) }

// PublicKey returns the group key. It is nil for the zero value.
func (g Group) PublicKey() *PublicKey { return g.key }

// ShareKey returns the public key for a node's signature shares, or nil if there is no
// such node.
func (g Group) ShareKey(id bft.ID) *PublicKey {
	if id < 0 || int(id) >= len(g.shareKeys) {
		return nil
	}
	return g.shareKeys[id]()
}

// Commitments returns the points that define the group, together with the number of
// nodes. There is one point of 96 bytes per share of the threshold, in hexadecimal for
// configuration files. The first one is the group key.
func (g Group) Commitments() []string {
	texts := make([]string, len(g.commitments))
	for i, c := range g.commitments {
		texts[i] = hex.EncodeToString(encode(c))
	}
	return texts
}

type groupWire struct {
	Nodes       uint16   `cbor:"0,keyasint"`
	Commitments [][]byte `cbor:"1,keyasint"`
}

// MarshalBinary returns the canonical encoding.
func (g Group) MarshalBinary() ([]byte, error) {
	wire := groupWire{Nodes: uint16(g.Nodes())}
	for _, c := range g.commitments {
		wire.Commitments = append(wire.Commitments, encode(c))
	}
	return codec.Marshal(wire), nil
}

// PublicKey checks signatures. It is the key of a group, or of one node's shares. It is
// safe for concurrent use.
type PublicKey struct {
	point *bls12381.PointG2
	lines *bls12381.PreparedG2
}

var _ Verifier = (*PublicKey)(nil)

var errNeutral = errors.New("the neutral element")

// ParsePublicKey parses the 96 bytes of a key. It refuses the neutral element, because
// everybody knows its secret.
func ParsePublicKey(data []byte) (*PublicKey, error) {
	point, err := parsePoint(data)
	if err != nil {
		return nil, fmt.Errorf("coin: public key: %w", err)
	}
	return newPublicKey(point), nil
}

func parsePoint(data []byte) (*bls12381.PointG2, error) {
	point := new(bls12381.PointG2)
	if err := point.UnmarshalBinary(data); err != nil {
		return nil, err
	}
	if point.IsNull() {
		return nil, errNeutral
	}
	return point, nil
}

func newPublicKey(point *bls12381.PointG2) *PublicKey {
	return &PublicKey{point: point, lines: bls12381.Prepare(point)}
}

// Bytes returns the encoding, 96 bytes.
func (k *PublicKey) Bytes() []byte { return encode(k.point) }

// String returns the encoding in hexadecimal.
func (k *PublicKey) String() string { return hex.EncodeToString(k.Bytes()) }

// Verify checks a 48-byte signature on msg.
func (k *PublicKey) Verify(msg, sig []byte) error {
	if err := k.verify(msg, sig); err != nil {
		return fmt.Errorf("%w: %w", ErrBadSignature, err)
	}
	return nil
}

var errMismatch = errors.New("it does not match the key and the message")

func (k *PublicKey) verify(msg, sig []byte) error {
	point := new(bls12381.PointG1)
	if err := point.UnmarshalBinary(sig); err != nil {
		return err
	}
	if !k.made(msg, point) {
		return errMismatch
	}
	return nil
}

// made reports whether sig, a point of the subgroup, is this key's signature on msg:
// e(sig, generator) = e(hash, key).
func (k *PublicKey) made(msg []byte, sig *bls12381.PointG1) bool {
	return !sig.IsNull() && bls12381.EqualPairings(sig, bls12381.PreparedBase(), hash(msg), k.lines)
}

// hash hashes a message to G1 (RFC 9380).
func hash(msg []byte) *bls12381.PointG1 {
	return bls12381.HashG1(msg, []byte(bls12381.SignatureTag))
}

func encode(m kyber.Marshaling) []byte {
	data, err := m.MarshalBinary()
	if err != nil {
		panic("coin: internal error: " + err.Error())
	}
	return data
}
