package deck

import (
	"bytes"
	"fmt"
	"io"
	"slices"

	"github.com/gtank/ristretto255"

	"abad/coin/bls12381"
)

// Nobody can tell what is in an envelope before it is opened. An escrow is a secret e that a signature of the cluster opens, with
// a proof that it will. A player puts a part e of their key k in escrow, and publishes their shares of the board for the rest, k-e.
// So the board can be opened without them, and e says nothing of their own cards.
//
// The proof is by cut and choose. Each piece is a capsule U = rG2 and a pad t = hash(U, T^r), where T is the pairing of the signed message
// and the cluster's key, so that T^r is also that of the signature and U. A hash of all U and tG picks half of the pieces. For these
// the player shows r, and so that they are right. For each other piece they give U and z = t + e, with zG = tG + eG.
// One right piece among those gives e. To have none, the player must guess the half: one try in 2^80 does.
//
// An escrow is eG, the hash, and then for each piece either r, or U and z.
const (
	pieces     = 84
	seedSize   = 32
	shownSize  = bls12381.SizeScalar
	hiddenSize = bls12381.SizeG2 + scalarSize
	escrowSize = pointSize + seedSize + pieces/2*(shownSize+hiddenSize)
)

// Lock is what opens an escrow: the signature on a message, with a key of package coin.
type Lock struct{ Key, Message []byte }

// pairing returns T. The key has been checked.
func (l Lock) pairing() *bls12381.PointGT {
	key := new(bls12381.PointG2)
	if err := key.UnmarshalBinary(l.Key); err != nil {
		panic("deck: the cluster's key: " + err.Error())
	}
	return bls12381.Suite{}.Pair(new(bls12381.PointG1).Hash(l.Message), key).(*bls12381.PointGT)
}

// Escrow is what its maker knows of one.
type Escrow struct {
	Data []byte
	e    scalar
}

// piece is a capsule and its pad.
type piece struct {
	r, capsule []byte
	pad        scalar
}

// NewEscrow makes one for the player with this name.
func NewEscrow(name string, l Lock, random io.Reader) Escrow {
	t, list := l.pairing(), make([]piece, pieces)
	for i := range list {
		r := new(bls12381.Scalar).SetBytes(randomBytes(random, 64))
		capsule := marshal(new(bls12381.PointG2).Mul(r, nil))
		list[i] = piece{marshal(r), capsule, padOf(capsule, new(bls12381.PointGT).Mul(r, t))}
	}
	return escrowOf(name, l, randomScalar(random), list)
}

func escrowOf(name string, l Lock, e scalar, list []piece) Escrow {
	data := encode(times(e, generator))
	transcript := slices.Concat(l.Key, hash("message", l.Message), data)
	for _, p := range list {
		transcript = slices.Concat(transcript, p.capsule, encode(times(p.pad, generator)))
	}
	seed := hash("escrow "+name, transcript)
	data = append(data, seed...)
	for i, shown := range chosen(seed) {
		if shown {
			data = append(data, list[i].r...)
		} else {
			data = slices.Concat(data, list[i].capsule, ristretto255.NewScalar().Add(list[i].pad, e).Bytes())
		}
	}
	return Escrow{data, e}
}

// CheckEscrow reports whether the signature will open an escrow of this player.
func (p Player) CheckEscrow(l Lock, escrow []byte) bool {
	part, rest, ok := decode(escrow, 1)
	if !ok || len(escrow) != escrowSize {
		return false
	}
	t, transcript := l.pairing(), slices.Concat(l.Key, hash("message", l.Message), escrow[:pointSize])
	seed, rest := rest[:seedSize], rest[seedSize:]
	for _, shown := range chosen(seed) {
		if shown {
			r := new(bls12381.Scalar)
			if r.UnmarshalBinary(rest[:shownSize]) != nil {
				return false
			}
			capsule := marshal(new(bls12381.PointG2).MulPublic(r, nil))
			pad := padOf(capsule, new(bls12381.PointGT).MulPublic(r, t))
			transcript, rest = append(append(transcript, capsule...), encode(plus().ScalarBaseMult(pad))...), rest[shownSize:]
			continue
		}
		z, err := ristretto255.NewScalar().SetCanonicalBytes(rest[bls12381.SizeG2:hiddenSize])
		if err != nil {
			return false
		}
		transcript, rest = append(append(transcript, rest[:bls12381.SizeG2]...), encode(minus(plus().ScalarBaseMult(z), part[0]))...), rest[hiddenSize:]
	}
	return bytes.Equal(seed, hash("escrow "+p.Name, transcript))
}

// OpenEscrow returns e from an escrow that has passed CheckEscrow, or nil if the signature is not that of its lock.
func OpenEscrow(escrow, signature []byte) []byte {
	part, rest, signed := mustDecode(escrow, 1)[0], escrow[pointSize+seedSize:], new(bls12381.PointG1)
	if signed.UnmarshalBinary(signature) != nil {
		return nil
	}
	for _, shown := range chosen(escrow[pointSize:][:seedSize]) {
		if shown {
			rest = rest[shownSize:]
			continue
		}
		capsule, z, u := rest[:bls12381.SizeG2], scalarOf(rest[bls12381.SizeG2:hiddenSize]...), new(bls12381.PointG2)
		if rest = rest[hiddenSize:]; u.UnmarshalBinary(capsule) != nil {
			continue
		}
		e := ristretto255.NewScalar().Subtract(z, padOf(capsule, bls12381.Suite{}.Pair(signed, u)))
		if times(e, generator).Equal(part) == 1 {
			return e.Bytes()
		}
	}
	return nil
}

// chosen says of each piece whether it is shown: the half with the lowest hashes is.
func chosen(seed []byte) (shown [pieces]bool) {
	order, lots := make([]int, pieces), make([][]byte, pieces)
	for i := range order {
		order[i], lots[i] = i, hash(fmt.Sprint("piece ", i), seed)
	}
	slices.SortFunc(order, func(a, b int) int { return bytes.Compare(lots[a], lots[b]) })
	for _, i := range order[:pieces/2] {
		shown[i] = true
	}
	return shown
}

type marshaler interface{ MarshalBinary() ([]byte, error) }

func marshal(m marshaler) []byte {
	data, _ := m.MarshalBinary() // those of package bls12381 do not fail
	return data
}

func padOf(capsule []byte, power marshaler) scalar {
	return scalarOf(hash("pad", slices.Concat(capsule, marshal(power)))...)
}

// Rest returns a player's shares of some cards for the part of the key that is not in the escrow.
func (d Deck) Rest(s Secret, escrow Escrow, positions []int, random io.Reader) Shares {
	return d.Share(Secret{s.without(escrow.Data), ristretto255.NewScalar().Subtract(s.k, escrow.e)}, positions, random)
}

// CheckRest is CheckShares for those of Rest. The escrow has passed CheckEscrow.
func (d Deck) CheckRest(p Player, escrow []byte, rest Shares) bool {
	p = p.without(escrow)
	_, _, ok := decode(p.Key, 1)
	return ok && d.CheckShares(p, rest)
}

func (p Player) without(escrow []byte) Player {
	return Player{p.Name, encode(minus(p.key(), mustDecode(escrow, 1)[0]))}
}

// Part returns the shares for the part of a key that OpenEscrow has returned. For [Deck.Open], these and the rest stand in for the player's.
func (d Deck) Part(e []byte, positions []int) Shares {
	s := Shares{Positions: positions}
	for _, at := range positions {
		s.Data = append(s.Data, encode(times(scalarOf(e...), d.a[at]))...)
	}
	return s
}
