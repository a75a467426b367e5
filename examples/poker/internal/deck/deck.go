// Package deck has cards that players shuffle and deal among themselves, and the proofs that they do it rightly.
//
// A card is an ElGamal pair over ristretto255, under the sum of the keys of all players. Each player in turn encrypts all cards anew and
// puts them in another order. To open a card takes a share from everybody. Hosts only check; the players' side is here for tests and
// for players in Go, and is the same as in the page's deck.js.
package deck

import (
	"io"
	"slices"
)

// Size is the number of cards.
const Size = 52

// Player is what the others know of one.
type Player struct {
	Name string // of table, hand and user; a proof counts only under it
	Key  []byte // K = kG, and the proof that he knows k
}

// Secret is what only he knows. It is for one hand.
type Secret struct {
	Player
	k scalar
}

// NewSecret makes a key.
func NewSecret(name string, random io.Reader) Secret {
	k := randomScalar(random)
	key := times(k, generator)
	return Secret{Player{name, append(key.Bytes(), prove("key "+name, []equation{owns(key)}, []scalar{k}, random)...)}, k}
}

// CheckKey reports whether he knows the secret of his key. Without that, the last player could choose the sum of the keys.
func (p Player) CheckKey() bool {
	key, proof, ok := decode(p.Key, 1)
	return ok && verify("key "+p.Name, []equation{owns(key[0])}, 1, proof)
}

// key is for a player who has passed CheckKey.
func (p Player) key() point { return mustDecode(p.Key, 1)[0] }

// owns says that secret 0 is that of a key.
func owns(key point) equation { return equation{key, []term{{0, generator}}} }

// Deck has card i as a[i] = rG and b[i] = face + rY.
type Deck struct {
	y    point
	a, b []point
}

// faces has (c+1)G for card c.
var faces = func() []point {
	list := []point{generator}
	for len(list) < Size {
		list = append(list, plus(list[len(list)-1], generator))
	}
	return list
}()

// New returns the deck in its order, for players who have passed CheckKey. r is 1, so that no point is the neutral one.
func New(players []Player) Deck {
	d := Deck{y: plus()}
	for _, p := range players {
		d.y = plus(d.y, p.key())
	}
	for _, face := range faces {
		d.a, d.b = append(d.a, generator), append(d.b, plus(face, d.y))
	}
	return d
}

// Shares are one player's part in opening some cards.
type Shares struct {
	Positions []int
	Data      []byte // kA for each, and the proof that k is that of his key
}

// Share returns his shares of the cards at these positions.
func (d Deck) Share(s Secret, positions []int, random io.Reader) Shares {
	var shares []point
	for _, at := range positions {
		shares = append(shares, times(s.k, d.a[at]))
	}
	proof := prove("shares "+s.Name, d.sharing(s.Player, positions, shares), []scalar{s.k}, random)
	return Shares{positions, append(encode(shares...), proof...)}
}

// CheckShares reports whether they are his, and of these cards.
func (d Deck) CheckShares(p Player, s Shares) bool {
	shares, proof, ok := decode(s.Data, len(s.Positions))
	return ok && verify("shares "+p.Name, d.sharing(p, s.Positions, shares), 1, proof)
}

func (d Deck) sharing(p Player, positions []int, shares []point) []equation {
	list := []equation{owns(p.key())}
	for i, at := range positions {
		list = append(list, equation{shares[i], []term{{0, d.a[at]}}})
	}
	return list
}

// Open returns the card at a position, from 0 to 51, or -1 if somebody's share of it is missing. All must have passed CheckShares.
func (d Deck) Open(position int, all []Shares) int {
	face := d.b[position]
	for _, s := range all {
		if i := slices.Index(s.Positions, position); i >= 0 {
			face = minus(face, mustDecode(s.Data[i*pointSize:], 1)[0])
		}
	}
	card := -1
	for c, p := range faces { // all of them, or the time would tell the card
		card += (c + 1) * p.Equal(face)
	}
	return card
}
