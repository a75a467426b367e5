package poker

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"abad/app"
	"abad/examples/poker/internal/deck"
)

// Player i has the cards at positions 2i and 2i+1 of the deck. Then comes the board. No share of another position is ever made.

// streets has what is opened after each round of bets: the names of the statements, and which cards of the board.
var streets = []struct {
	name        string
	first, size int
}{{"flop", 0, 3}, {"turn", 3, 1}, {"river", 4, 1}}

const (
	due         = "due" // the value of all statements
	maxEnvelope = 392   // bytes of one with the flop's shares
)

func span(from, n int) (positions []int) {
	for i := range n {
		positions = append(positions, from+i)
	}
	return positions
}

func own(i int) []int { return span(2*i, 2) }

func (h *hand) others(i int) []int { return slices.Delete(span(0, 2*len(h.Players)), 2*i, 2*i+2) }

func (h *hand) street(s int) []int { return span(2*len(h.Players)+streets[s].first, streets[s].size) }

// within gives something a name that only this hand has: a statement, or a player in his proofs.
func (g game) within(name string) string { return fmt.Sprintf("%s/%d/%s", g.ID, g.hand.Number, name) }

func (g game) showTopic(p *player) string { return g.within(fmt.Sprint("show/", p.Seat)) }

func (g game) prover(p *player) deck.Player { return deck.Player{Name: g.within(p.User), Key: p.Key} }

func (g game) newDeck() deck.Deck {
	var all []deck.Player
	for _, p := range g.hand.Players {
		all = append(all, g.prover(p))
	}
	return deck.New(all)
}

// deck returns the deck after the shuffles so far.
func (g game) deck() deck.Deck {
	d := g.newDeck()
	if n := len(g.hand.those(func(p *player) bool { return p.Shuffled })); n > 0 {
		last, _ := shuffles.In(g.ID).Get(g.tx, strconv.Itoa(n-1))
		d = d.After(last)
	}
	return d
}

func (g game) takeKey(p *player, key []byte) {
	if !(deck.Player{Name: g.within(p.User), Key: key}).CheckKey() {
		g.drop(caught, p)
		return
	}
	p.Key = key
}

func (g game) takeShuffle(i int, shuffle []byte) {
	p := g.hand.Players[i]
	if !g.deck().CheckShuffle(g.prover(p), shuffle) {
		g.drop(caught, p)
		return
	}
	p.Shuffled = true
	shuffles.In(g.ID).Put(g.tx, strconv.Itoa(i), shuffle)
	g.enter(shuffling)
}

// takeDeal takes all that the hand needs of a player. From then on, he holds up nobody.
func (g game) takeDeal(i int, shares []byte, envelopes [][]byte) error {
	if err := g.checkEnvelopes(envelopes, len(streets)); err != nil {
		return err
	}
	p := g.hand.Players[i]
	if !g.deck().CheckShares(g.prover(p), deck.Shares{Positions: g.hand.others(i), Data: shares}) {
		g.drop(caught, p)
		return nil
	}
	p.Deal, p.Envelopes = shares, envelopes
	return nil
}

// checkEnvelopes blames nobody: the cluster's key may have changed while the command was under way.
func (g game) checkEnvelopes(envelopes [][]byte, want int) error {
	if len(envelopes) != want {
		return fmt.Errorf("this takes %d envelopes, not %d", want, len(envelopes))
	}
	for _, e := range envelopes {
		if err := g.tx.CheckEnvelope(e); errors.Is(err, app.ErrOtherKey) {
			return errors.New("an envelope is not sealed to the key that the cluster has now: seal again")
		} else if err != nil || len(e) > maxEnvelope {
			return fmt.Errorf("shares come in envelopes of at most %d bytes", maxEnvelope)
		}
	}
	return nil
}

// revealNext has the nodes sign for the next street, or for the envelopes of the showdown.
func (g game) revealNext() {
	h := g.hand
	if s := len(h.Players[0].Opened); s < len(streets) {
		g.enter(opening)
		g.tx.Reveal(g.within(streets[s].name), []byte(due), command{Do: opening, Table: g.ID, Hand: h.Number})
		return
	}
	g.enter(showing)
	for _, p := range h.those(func(p *player) bool { return live(p) && p.AllIn != nil }) {
		g.tx.Reveal(g.showTopic(p), []byte(due), command{Do: showing, Table: g.ID, Hand: h.Number, Seat: int64(p.Seat)})
	}
}

// unseal is the call with a certificate.
func (g game) unseal(c app.Command, do command) {
	h := g.hand
	if do.Hand != h.Number || do.Do != h.Step {
		return // the others have folded meanwhile
	}
	if h.Step == opening {
		g.openStreet(c)
		return
	}
	i := slices.IndexFunc(h.Players, func(p *player) bool { return int64(p.Seat) == do.Seat })
	p := h.Players[i]
	shares, err := c.Open(p.User, p.AllIn)
	if errors.Is(err, app.ErrOtherKey) { // he has to show them himself
		p.AllIn = nil
		g.enter(showing)
		return
	}
	g.takeShow(i, shares)
}

// openStreet opens everybody's envelope. If one is bad, nobody can know the card, and its owner may have done it to see a hand for
// nothing. So he pays with all that he has.
func (g game) openStreet(c app.Command) {
	h, d := g.hand, g.deck()
	s := len(h.Players[0].Opened)
	var all []deck.Shares
	var good, bad []*player
	for _, p := range h.Players {
		text, err := c.Open(p.User, p.Envelopes[s])
		if errors.Is(err, app.ErrOtherKey) {
			g.void(newKey)
			return
		}
		if shares := (deck.Shares{Positions: h.street(s), Data: text}); d.CheckShares(g.prover(p), shares) {
			good, all = append(good, p), append(all, shares)
		} else {
			bad = append(bad, p)
		}
	}
	for i, p := range good {
		p.Opened = append(p.Opened, all[i].Data)
	}
	if len(bad) > 0 {
		g.void(badEnvelope)
		for _, p := range bad {
			g.blame(p, streets[s].name, caught, g.Seats[p.Seat].Chips, good)
		}
		return
	}
	for _, at := range h.street(s) {
		h.Board = append(h.Board, d.Open(at, all))
	}
	g.beginStreet()
}

func (g game) takeShow(i int, data []byte) {
	h, d := g.hand, g.deck()
	p, all := h.Players[i], []deck.Shares{{Positions: own(i), Data: data}}
	if !d.CheckShares(g.prover(p), all[0]) {
		g.drop(caught, p)
		return
	}
	for j, other := range h.Players {
		all = append(all, deck.Shares{Positions: h.others(j), Data: other.Deal})
	}
	p.Show, p.Cards = data, []int{d.Open(2*i, all), d.Open(2*i+1, all)}
	p.Best = new(bestOf(slices.Concat(p.Cards, h.Board)))
}
