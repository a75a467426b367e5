package coin

import (
	"errors"
	"fmt"
	"io"

	"go.dedis.ch/kyber/v3/share"

	"abad/bft"
	"abad/coin/bls12381"
	"abad/internal/base/codec"
)

// Sizes in bytes.
const (
	KeySize       = bls12381.SizeG2 // of a public key
	SignatureSize = bls12381.SizeG1 // of a signature and of a signature share
)

var (
	// ErrBadShare marks a signature share that a correct node would not have made.
	ErrBadShare = errors.New("coin: bad signature share")
	// ErrBadShares says that at least one of the combined shares is bad.
	ErrBadShares = errors.New("coin: the shares do not combine to a valid signature")
	// ErrBadSignature marks a signature that was not made with the key.
	ErrBadSignature = errors.New("coin: bad signature")
)

// Share is a signature share with its sender.
type Share struct {
	From bft.ID
	Sig  []byte // SignatureSize bytes
}

// Signer is what a protocol needs from the cluster's threshold key. [*Key] is the real
// one. Package cointest has a cheap one for tests.
type Signer interface {
	// Threshold returns the number of shares that make a signature: f+1.
	Threshold() int
	// Sign returns this node's signature share on msg. It is always the same.
	Sign(msg []byte) []byte
	// VerifyShare checks another node's share. The error is an [ErrBadShare].
	VerifyShare(from bft.ID, msg, share []byte) error
	// Combine returns the signature on msg. It takes exactly Threshold shares of
	// different nodes; any such set gives the same signature. Only the result is
	// checked. If it is wrong the error is [ErrBadShares], and VerifyShare tells which
	// shares are bad. Any other error means misuse.
	Combine(msg []byte, shares []Share) (sig []byte, err error)
}

// Verifier checks combined signatures. [*PublicKey] and [*Key] are real ones.
type Verifier interface {
	// Verify checks a signature on msg. The error is an [ErrBadSignature].
	Verify(msg, sig []byte) error
}

// ErrKey says that a secret is not a share of the group's key.
var ErrKey = errors.New("coin: the secret share does not belong to this group")

// Key is a group with one node's secret share. It is the real [Signer], and safe for
// concurrent use.
type Key struct {
	group  Group
	secret Secret
}

var (
	_ Signer   = (*Key)(nil)
	_ Verifier = (*Key)(nil)
)

// NewKey joins a group and a secret. It checks that they belong together.
func NewKey(group Group, secret Secret) (*Key, error) {
	if secret.scalar == nil {
		return nil, ErrSecret
	}
	public := group.ShareKey(secret.id)
	if public == nil {
		return nil, fmt.Errorf("%w: node %d of %d", ErrKey, secret.id, group.Nodes())
	}
	if !new(bls12381.PointG2).Mul(secret.scalar, nil).Equal(public.point) {
		return nil, fmt.Errorf("%w: node %d", ErrKey, secret.id)
	}
	return &Key{group: group, secret: secret}, nil
}

// ID returns the node whose key this is.
func (k *Key) ID() bft.ID { return k.secret.id }

// Secret returns this node's share.
func (k *Key) Secret() Secret { return k.secret }

// Group returns the public part.
func (k *Key) Group() Group { return k.group }

// Threshold returns the number of shares that make a signature.
func (k *Key) Threshold() int { return k.group.Threshold() }

// Sign returns this node's signature share on msg, 48 bytes: the hash of msg times the
// secret.
func (k *Key) Sign(msg []byte) []byte {
	return encode(new(bls12381.PointG1).Mul(k.secret.scalar, hash(msg)))
}

// Verify checks a combined signature.
func (k *Key) Verify(msg, sig []byte) error { return k.group.key.Verify(msg, sig) }

// VerifyShare checks one share; see [Group.VerifyShare].
func (k *Key) VerifyShare(from bft.ID, msg, share []byte) error {
	return k.group.VerifyShare(from, msg, share)
}

// Combine combines shares to a signature; see [Group.Combine].
func (k *Key) Combine(msg []byte, shares []Share) ([]byte, error) {
	return k.group.Combine(msg, shares)
}

// ErrSecret marks data that is not a node's share of a secret key. It never quotes the
// data.
var ErrSecret = errors.New("coin: bad secret share")

// Secret is one node's share of the secret key. It prints as a placeholder.
type Secret struct {
	id bft.ID
	// A pointer, because fmt prints the fields of a nested struct without calling its
	// methods.
	scalar *bls12381.Scalar
	row    *keyRow // nil if the node has only its share
}

// keyRow is what a node knows of a key that was shared with [Sharing]. The share is the
// row's value at 0. With the rest, the node can help others to their rows.
type keyRow struct {
	row         Row
	commitments Commitments
}

// ID returns the node that the share belongs to.
func (s Secret) ID() bft.ID { return s.id }

// String says whose share it is, but not its value.
func (s Secret) String() string { return fmt.Sprintf("coin.Secret(node %d)", s.id) }

// Format prints String for every verb.
func (s Secret) Format(f fmt.State, _ rune) { io.WriteString(f, s.String()) }

type secretWire struct {
	ID          uint16 `cbor:"0,keyasint"`
	Scalar      []byte `cbor:"1,keyasint,omitempty"` // the share of [Deal], or
	Row         []byte `cbor:"2,keyasint,omitempty"` // the whole row
	Commitments []byte `cbor:"3,keyasint,omitempty"` // of the key, with a row
}

// MarshalBinary returns the encoding, which must be kept secret.
func (s Secret) MarshalBinary() ([]byte, error) {
	if s.scalar == nil {
		return nil, ErrSecret
	}
	wire := secretWire{ID: uint16(s.id)}
	if s.row != nil {
		wire.Row, wire.Commitments = s.row.row.Bytes(), s.row.commitments.Bytes()
	} else {
		wire.Scalar = encode(s.scalar)
	}
	return codec.Marshal(wire), nil
}

// UnmarshalBinary accepts exactly what MarshalBinary returns.
func (s *Secret) UnmarshalBinary(data []byte) error {
	var wire secretWire
	if codec.UnmarshalCanonical(data, &wire) != nil { // its message may quote the secret
		return ErrSecret
	}
	if wire.ID >= bft.MaxNodes {
		return fmt.Errorf("%w: node %d", ErrSecret, wire.ID)
	}
	back := Secret{id: bft.ID(wire.ID), scalar: new(bls12381.Scalar)}
	if len(wire.Row) > 0 {
		if err := back.setRow(wire); err != nil {
			return fmt.Errorf("%w: %w", ErrSecret, err)
		}
	} else if err := back.scalar.UnmarshalBinary(wire.Scalar); err != nil {
		return fmt.Errorf("%w: %w", ErrSecret, err)
	}
	if back.scalar.IsZero() {
		return fmt.Errorf("%w: zero", ErrSecret)
	}
	*s = back
	return nil
}

func (s *Secret) setRow(wire secretWire) error {
	in := NewSharing(len(wire.Row) / bls12381.SizeScalar)
	row, err := in.ParseRow(wire.Row)
	if err != nil {
		return err
	}
	c, err := in.ParseCommitments(wire.Commitments)
	if err != nil {
		return err
	}
	if len(wire.Scalar) > 0 || !c.Fits(s.id, row) {
		return errors.New("the row does not fit its commitments")
	}
	*s = newSecret(s.id, row, c)
	return nil
}

func newSecret(id bft.ID, row Row, c Commitments) Secret {
	return Secret{id: id, scalar: row.poly.Secret().(*bls12381.Scalar), row: &keyRow{row, c}}
}

// NewSecret returns the public half and one node's share of a key that the nodes have made
// with [NewSharing]. The row must fit the commitments.
func NewSecret(nodes int, id bft.ID, row Row, c Commitments) (Group, Secret, error) {
	var points [][]byte
	for _, p := range c.points[0] {
		points = append(points, encode(p))
	}
	group, err := decodeGroup(nodes, points)
	return group, newSecret(id, row, c), err
}

// Row returns the row with which the node can help others, and its commitments. There is
// none if the node has only its share.
func (s Secret) Row() (row Row, c Commitments, ok bool) {
	if s.row == nil {
		return row, c, false
	}
	return s.row.row, s.row.commitments, true
}

// dealSeed is the number of random bytes for a dealing: twice the size of a scalar, so
// that the seed is no weaker than the secrets made from it.
const dealSeed = 64

// Deal makes a new key for n nodes. Any threshold of them can sign. secrets[i] belongs
// to node i. Deal is the trusted dealer: whoever runs it knows the whole secret key for
// a moment, and should keep nothing. rand is [crypto/rand.Reader], except in tests.
func Deal(n, threshold int, rand io.Reader) (Group, []Secret, error) {
	if err := checkSizes(n, threshold); err != nil {
		return Group{}, nil, fmt.Errorf("coin: deal: %w", err)
	}
	// The seed is read first because kyber's streams cannot report an error.
	var seed [dealSeed]byte
	if _, err := io.ReadFull(rand, seed[:]); err != nil {
		return Group{}, nil, fmt.Errorf("coin: deal: %w", err)
	}
	poly := share.NewPriPoly(bls12381.G2, threshold, nil, bls12381.Suite{}.XOF(seed[:]))
	_, points := poly.Commit(nil).Info()
	commitments := make([]*bls12381.PointG2, len(points))
	for i, p := range points {
		commitments[i] = p.(*bls12381.PointG2)
	}
	secrets := make([]Secret, n)
	for i, s := range poly.Shares(n) {
		secrets[i] = Secret{id: bft.ID(i), scalar: s.V.(*bls12381.Scalar)}
	}
	return newGroup(n, commitments), secrets, nil
}
