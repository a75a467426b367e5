package deck

import (
	"bytes"
	"fmt"
	"io"
	"math/big"
	"math/rand/v2"
	"slices"
	"testing"

	"abad/internal/testing/tier"
)

// party is three players, of whom the first has shuffled.
type party struct {
	random  io.Reader
	secrets []Secret
	players []Player
	first   []byte
	deck    Deck
}

func newParty() party {
	p := party{random: rand.NewChaCha8([32]byte{1})}
	for i := range 3 {
		s := NewSecret(fmt.Sprint("1.0/1/", i), p.random)
		p.secrets, p.players = append(p.secrets, s), append(p.players, s.Player)
	}
	p.first = New(p.players).Shuffle(p.secrets[0], p.random)
	p.deck = New(p.players).After(p.first)
	return p
}

// claim is something that player 1 hands in, after the first shuffle.
type claim struct {
	Name  string
	Kind  string // key, shuffle, or shares of the positions 3 and 7
	Data  []byte
	Right bool
}

var positions = []int{3, 7}

func (p party) holds(c claim) bool {
	switch c.Kind {
	case "key":
		return Player{p.players[1].Name, c.Data}.CheckKey()
	case "shuffle":
		return p.deck.CheckShuffle(p.players[1], c.Data)
	}
	return p.deck.CheckShares(p.players[1], Shares{positions, c.Data})
}

// matrix says how much of each old weight comes to each of the first two new positions. All others stay.
type matrix [2][2]scalar

func (m matrix) moves(weights []scalar, i int) scalar {
	if i >= 2 {
		return weights[i]
	}
	return mulAdd(m[i][0], weights[0], product(m[i][1], weights[1]))
}

// mix makes the best proof for new cards that are sums of multiples of the old ones. If the commitments are to the same matrix, the
// weighted cards add up. change can alter the new deck.
func (p party) mix(committed, m matrix, change func(Deck)) []byte {
	det := scalarOf().Invert(mulAdd(m[0][0], m[1][1], negative(product(m[0][1], m[1][0]))))
	solve := func(old []point) []point {
		return append([]point{
			times(det, combine([]scalar{m[1][1], negative(m[1][0])}, old[:2])),
			times(det, combine([]scalar{negative(m[0][1]), m[0][0]}, old[:2])),
		}, old[2:]...)
	}
	next, commitments := Deck{p.deck.y, solve(p.deck.a), solve(p.deck.b)}, slices.Clone(bases()[:Size])
	for j := range 2 {
		commitments[j] = combine([]scalar{committed[0][j], committed[1][j]}, bases()[:2])
	}
	if change != nil {
		change(next)
	}
	none := slices.Repeat([]scalar{scalarOf()}, Size)
	return p.deck.proveShuffle(p.secrets[1], next, commitments, none, none, p.random, m.moves)
}

// withFalseChain is a mix whose chain ends with the right product, and has links that do not lead there.
func (p party) withFalseChain(m matrix) []byte {
	points := mustDecode(p.mix(m, m, nil), 3*Size)
	next, commitments := p.deck.with(points), points[2*Size:]
	label, weights := p.deck.weigh(p.players[1], next, commitments)
	x := slices.Repeat([]scalar{scalarOf()}, secrets)
	x[ofKey] = p.secrets[1].k
	chain, link := []point{}, bases()[Size]
	for i, u := range weights {
		link = times(u, link)
		chain, x[ofWeights+i] = append(chain, link), m.moves(weights, i)
	}
	return append(encode(append(points, chain...)...), prove(label, p.deck.shuffling(p.players[1], next, commitments, chain, weights), x, p.random)...)
}

// claims has right ones, and for each equation and check a wrong one that nothing else would find.
func (p party) claims() []claim {
	me, other, d := p.secrets[1], p.secrets[2], p.deck
	zero, one, two := scalarOf(), scalarOf(1), scalarOf(2)
	swap, same := matrix{{zero, one}, {one, zero}}, matrix{{one, zero}, {zero, one}}
	scale, blend := matrix{{two, zero}, {zero, scalarOf().Invert(two)}}, matrix{{two, negative(one)}, {zero, one}}
	shares := []point{times(me.k, d.a[3]), times(me.k, d.a[7])}
	sharing := func(k scalar, shares ...point) []byte {
		return append(encode(shares...), prove("shares "+me.Name, d.sharing(me.Player, positions, shares), []scalar{k}, p.random)...)
	}
	master := minus(me.key(), plus(p.players[0].key(), other.key()))

	list := []claim{
		{"honest", "key", me.Key, true},
		{"honest", "shuffle", d.Shuffle(me, p.random), true},
		{"honest", "shares", d.Share(me, positions, p.random).Data, true},
	}
	for _, c := range slices.Clone(list) {
		last := len(c.Data) - scalarSize
		high := slices.Clone(c.Data[last:])
		slices.Reverse(high)
		order, _ := new(big.Int).SetString("7237005577332262213973186563042994240857116359379907606001950938285454250989", 10)
		order.Add(order, new(big.Int).SetBytes(high)).FillBytes(high)
		slices.Reverse(high)
		list = append(list,
			claim{"empty", c.Kind, []byte{}, false},
			claim{"cut short", c.Kind, c.Data[:len(c.Data)-1], false},
			claim{"too long", c.Kind, append(slices.Clone(c.Data), 0), false},
			claim{"no point", c.Kind, append(bytes.Repeat([]byte{0xff}, pointSize), c.Data[pointSize:]...), false},
			claim{"a response above the order", c.Kind, append(slices.Clone(c.Data[:last]), high...), false},
		)
	}
	return append(list, []claim{
		{"another's", "key", other.Key, false},
		{"of another hand", "key", append(encode(me.key()), prove("key 1.0/2/1", []equation{owns(me.key())}, []scalar{me.k}, p.random)...), false},
		{"a master key", "key", append(encode(master), prove("key "+me.Name, []equation{owns(master)}, []scalar{me.k}, p.random)...), false},
		{"the neutral point", "key", append(encode(plus()), prove("key "+me.Name, []equation{owns(plus())}, []scalar{zero}, p.random)...), false},

		{"two cards swapped", "shuffle", p.mix(swap, swap, nil), true},
		{"another's", "shuffle", d.Shuffle(other, p.random), false},
		{"in his name", "shuffle", d.Shuffle(Secret{me.Player, other.k}, p.random), false},
		{"of an earlier deck", "shuffle", New(p.players).Shuffle(me, p.random), false},
		{"a forged face", "shuffle", p.mix(same, same, func(d Deck) { d.b[5] = plus(d.b[5], generator) }), false},
		{"a forged lock", "shuffle", p.mix(same, same, func(d Deck) { d.a[5] = plus(d.a[5], generator) }), false},
		{"a copied card", "shuffle", p.mix(same, same, func(d Deck) { d.a[5], d.b[5] = d.a[6], d.b[6] }), false},
		{"forged after the weights", "shuffle", p.mix(same, same, func(next Deck) {
			_, u := d.weigh(me.Player, next, bases()[:Size])
			next.b[5], next.b[6] = plus(next.b[5], times(u[6], generator)), minus(next.b[6], times(u[5], generator))
		}), false},
		{"one card halved, one doubled", "shuffle", p.mix(scale, scale, nil), false},
		{"the same, committed as a shuffle", "shuffle", p.mix(same, scale, nil), false},
		{"two cards blended", "shuffle", p.mix(blend, blend, nil), false},
		{"the same, with a false chain", "shuffle", p.withFalseChain(blend), false},

		{"another's", "shares", d.Share(other, positions, p.random).Data, false},
		{"of other cards", "shares", d.Share(me, []int{7, 3}, p.random).Data, false},
		{"the last is wrong", "shares", sharing(me.k, shares[0], plus(shares[1], generator)), false},
		{"with another key", "shares", sharing(other.k, times(other.k, d.a[3]), times(other.k, d.a[7])), false},
		{"chosen after the challenge", "shares", p.lateShare(), false},
	}...)
}

// lateShare passes if the challenge does not cover what is claimed: the cheat commits to anything, and then picks a share that fits.
func (p party) lateShare() []byte {
	me, d := p.secrets[1], p.deck
	nonce, first := randomScalar(p.random), times(me.k, d.a[3])
	commitments := []point{times(nonce, generator), times(nonce, d.a[3]), generator}
	c := hash("shares "+me.Name, encode(commitments...))[:challengeSize]
	response := mulAdd(negative(scalarOf(c...)), me.k, nonce)
	second := times(scalarOf().Invert(scalarOf(c...)), minus(commitments[2], times(response, d.a[7])))
	return slices.Concat(encode(first, second), c, response.Bytes())
}

func TestProofs(t *testing.T) {
	tier.Slow(t)
	p := newParty()
	for _, c := range p.claims() {
		if p.holds(c) != c.Right {
			t.Errorf("%s, %s: it passes: %v", c.Kind, c.Name, !c.Right)
		}
	}
}

func TestEachCardIsThereOnce(t *testing.T) {
	p := newParty()
	d := p.deck
	for _, s := range p.secrets[1:] {
		d = d.After(d.Shuffle(s, p.random))
	}
	var everywhere, cards []int
	var all []Shares
	for at := range Size {
		everywhere = append(everywhere, at)
	}
	for _, s := range p.secrets {
		all = append(all, d.Share(s, everywhere, p.random))
	}
	for at := range Size {
		if cards = append(cards, d.Open(at, all)); d.Open(at, all[1:]) != -1 {
			t.Errorf("card %d opens without one share", at)
		}
	}
	if slices.IsSorted(cards) || !slices.Equal(slices.Sorted(slices.Values(cards)), everywhere) {
		t.Errorf("the deck is %v", cards)
	}
}

// Nobody can change a proof and keep it right.
func FuzzCheck(f *testing.F) {
	p := newParty()
	var right [][]byte
	for _, c := range p.claims() {
		if c.Right {
			right = append(right, c.Data)
			f.Add(c.Kind, c.Data)
		}
	}
	f.Fuzz(func(t *testing.T, kind string, data []byte) {
		if p.holds(claim{Kind: kind, Data: data}) && !slices.ContainsFunc(right, func(r []byte) bool { return bytes.Equal(r, data) }) {
			t.Error("it passes")
		}
	})
}

// BenchmarkCheckShuffle is the most that a command costs a host.
func BenchmarkCheckShuffle(b *testing.B) {
	p := newParty()
	shuffle := p.deck.Shuffle(p.secrets[1], p.random)
	b.ReportAllocs()
	for b.Loop() {
		if !p.deck.CheckShuffle(p.players[1], shuffle) {
			b.Fatal("it does not pass")
		}
	}
}
