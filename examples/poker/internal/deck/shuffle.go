package deck

import (
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"sync"
)

// The proof of a shuffle is that of Terelius and Wikström ("Proofs of Restricted Shuffles", 2010). The shuffler commits to his order.
// A hash then gives each old card a weight. He proves that he has moved the weights as he has committed to, that this only reorders
// them, and that the new cards with the moved weights add up to the old ones with theirs, but for encryption.
//
// A shuffle is the deck's a and b, the commitments, the chain, each with 52 points, and then the proof.

// The secrets of the proof.
const (
	ofKey         = iota // with it, nobody else can shuffle in his name
	ofCommitments        // the sum of their blinds
	ofChain              // the blind of its end
	ofWeighted           // that of the weighted commitments
	ofCards              // what takes the new encryption off the weighted cards
	ofWeights            // 52 moved weights
	ofLinks       = ofWeights + Size
	secrets       = ofLinks + Size
)

// bases has a point for each position, and one where the chain begins. They come from hashes, so nobody knows how one is a multiple of others.
var bases = sync.OnceValue(func() (list []point) {
	for try := 0; len(list) <= Size; try++ {
		p, _, _ := decode(hash(fmt.Sprint("base ", try), nil), 1)
		list = append(list, p...)
	}
	return list
})

// Shuffle shuffles. [Deck.After] gives the new deck.
func (d Deck) Shuffle(s Secret, random io.Reader) []byte {
	from := rand.New(rand.NewChaCha8([32]byte(randomBytes(random, 32)))).Perm(Size)
	next, commitments := Deck{y: d.y}, make([]point, Size)
	var masks, blinds []scalar
	for i, j := range from {
		masks, blinds = append(masks, randomScalar(random)), append(blinds, randomScalar(random))
		next.a = append(next.a, plus(d.a[j], times(masks[i], generator)))
		next.b = append(next.b, plus(d.b[j], times(masks[i], d.y)))
		commitments[j] = plus(bases()[i], times(blinds[i], generator))
	}
	return d.proveShuffle(s, next, commitments, masks, blinds, random, func(weights []scalar, i int) scalar { return weights[from[i]] })
}

// proveShuffle takes what was added to each new card and to the commitment of each new position, and the weight that comes there.
func (d Deck) proveShuffle(s Secret, next Deck, commitments []point, masks, blinds []scalar, random io.Reader, moved func(weights []scalar, i int) scalar) []byte {
	label, weights := d.weigh(s.Player, next, commitments)
	x := slices.Repeat([]scalar{scalarOf()}, secrets)
	x[ofKey] = s.k
	chain, link := make([]point, Size), bases()[Size]
	for i := range Size {
		u, blind := moved(weights, i), randomScalar(random)
		link = plus(times(blind, generator), times(u, link))
		chain[i], x[ofWeights+i], x[ofLinks+i] = link, u, blind
		x[ofCommitments] = mulAdd(scalarOf(1), blinds[i], x[ofCommitments])
		x[ofChain] = mulAdd(u, x[ofChain], blind)
		x[ofWeighted] = mulAdd(u, blinds[i], x[ofWeighted])
		x[ofCards] = mulAdd(u, negative(masks[i]), x[ofCards])
	}
	proof := prove(label, d.shuffling(s.Player, next, commitments, chain, weights), x, random)
	return append(encode(slices.Concat(next.a, next.b, commitments, chain)...), proof...)
}

// CheckShuffle reports whether the player has made the shuffle of this deck: it has the same cards, each once.
func (d Deck) CheckShuffle(p Player, shuffle []byte) bool {
	points, proof, ok := decode(shuffle, 4*Size)
	if !ok {
		return false
	}
	next, commitments, chain := d.with(points), points[2*Size:3*Size], points[3*Size:]
	label, weights := d.weigh(p, next, commitments)
	return verify(label, d.shuffling(p, next, commitments, chain, weights), secrets, proof)
}

// After returns the deck after a shuffle that has passed CheckShuffle. It needs none of the shuffles before.
func (d Deck) After(shuffle []byte) Deck { return d.with(mustDecode(shuffle, 2*Size)) }

func (d Deck) with(points []point) Deck { return Deck{d.y, points[:Size], points[Size : 2*Size]} }

// weigh returns the label of the proof, and the weights. Both depend on all that the shuffler must fix before he knows them.
func (d Deck) weigh(p Player, next Deck, commitments []point) (label string, weights []scalar) {
	seed := hash("decks "+p.Name, encode(slices.Concat([]point{d.y}, d.a, d.b, next.a, next.b, commitments)...))
	for j := range Size {
		weights = append(weights, scalarOf(hash(fmt.Sprint("weight ", j), seed)[:challengeSize]...))
	}
	return fmt.Sprintf("shuffle %x", seed), weights
}

func (d Deck) shuffling(p Player, next Deck, commitments, chain []point, weights []scalar) []equation {
	h, start := bases()[:Size], bases()[Size]
	moved := func(first term, points []point) []term {
		terms := []term{first}
		for i, base := range points {
			terms = append(terms, term{ofWeights + i, base})
		}
		return terms
	}
	all := scalarOf(1)
	for _, u := range weights {
		all = product(all, u)
	}
	list := []equation{
		owns(p.key()),
		// Each position gets one weight in all.
		{minus(plus(commitments...), plus(h...)), []term{{ofCommitments, generator}}},
		// The weights are moved as committed.
		{combinePublic(weights, commitments), moved(term{ofWeighted, generator}, h)},
		// The cards are moved like the weights.
		{combinePublic(weights, d.a), moved(term{ofCards, generator}, next.a)},
		{combinePublic(weights, d.b), moved(term{ofCards, d.y}, next.b)},
		// The chain ends with the product of the weights, and each link multiplies by a moved one. So none are mixed.
		{minus(chain[Size-1], times(all, start)), []term{{ofChain, generator}}},
	}
	before := start
	for i, link := range chain {
		list, before = append(list, equation{link, []term{{ofLinks + i, generator}, {ofWeights + i, before}}}), link
	}
	return list
}
