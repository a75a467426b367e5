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
	maxDeal     = 1160  // and of one with the shares of eight players' cards
	boardSize   = 5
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
func (g game) within(name string) string {
	if n := g.hand.Reopenings; n > 0 {
		name = fmt.Sprint(n, "/", name)
	}
	return fmt.Sprintf("%s/%d/%s", g.ID, g.hand.Number, name)
}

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
func (g game) takeDeal(i int, do command) error {
	if err := g.checkEnvelopes(do.Envelopes, len(streets), maxEnvelope); err != nil {
		return err
	}
	p := g.hand.Players[i]
	if g.hand.Rules == 0 {
		if g.deck().CheckShares(g.prover(p), deck.Shares{Positions: g.hand.others(i), Data: do.Data}) {
			p.Deal, p.Envelopes = do.Data, do.Envelopes
		} else {
			g.drop(caught, p)
		}
		return nil
	}
	if do.Escrow == nil {
		return errors.New("this hand has rules 1, under which a deal is sealed and comes with an escrow: load the page again")
	}
	if err := g.checkEnvelopes([][]byte{do.Data}, 1, maxDeal); err != nil {
		return err
	}
	if g.takeEscrow(i, do.Escrow, do.Rest) {
		p.Sealed, p.Envelopes = do.Data, do.Envelopes
	} else {
		g.drop(caught, p)
	}
	return nil
}

// checkEnvelopes blames nobody: the cluster's key may have changed while the command was under way.
func (g game) checkEnvelopes(envelopes [][]byte, want, size int) error {
	if len(envelopes) != want {
		return fmt.Errorf("this takes %d envelopes, not %d", want, len(envelopes))
	}
	for _, e := range envelopes {
		if err := g.tx.CheckEnvelope(e); errors.Is(err, app.ErrOtherKey) {
			return errors.New("an envelope is not sealed to the key that the cluster has now: seal again")
		} else if err != nil || len(e) > size {
			return fmt.Errorf("shares come in envelopes of at most %d bytes", size)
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
	i := slices.IndexFunc(h.Players, func(p *player) bool { return int64(p.Seat) == do.Seat })
	switch {
	case h.Step == unlocking:
		g.openDeal(c)
	case h.Step == opening && h.Rules == 0:
		g.openStreet(c)
	case h.Step == opening:
		g.openEnvelopes(c)
	case h.Step == recovering:
		g.openEscrow(c, i)
	default:
		g.openShow(c, i)
	}
}

func (g game) openShow(c app.Command, i int) {
	p := g.hand.Players[i]
	shares, err := c.Open(p.User, p.AllIn)
	if errors.Is(err, app.ErrOtherKey) { // he has to show them himself
		p.AllIn = nil
		g.enter(showing)
		return
	}
	g.takeShow(i, shares)
}

// openAll opens an envelope of each player. One that is bad has no text. If the cluster has a new key, the hand is void.
func (g game) openAll(c app.Command, envelope func(*player) []byte) (texts [][]byte, ok bool) {
	for _, p := range g.hand.Players {
		text, err := c.Open(p.User, envelope(p))
		if errors.Is(err, app.ErrOtherKey) {
			g.void(newKey)
			return nil, false
		}
		texts = append(texts, text)
	}
	return texts, true
}

// openDeal gives all players their cards at once. So whoever has made a mistake in dealing has done it without seeing a card.
func (g game) openDeal(c app.Command) {
	h, d := g.hand, g.deck()
	texts, ok := g.openAll(c, func(p *player) []byte { return p.Sealed })
	if !ok {
		return
	}
	var bad []*player
	for i, p := range h.Players {
		if p.Sealed = nil; d.CheckShares(g.prover(p), deck.Shares{Positions: h.others(i), Data: texts[i]}) {
			p.Deal = texts[i]
		} else {
			bad = append(bad, p)
		}
	}
	if h.Step = dealing; len(bad) > 0 {
		g.drop(caught, bad...)
		return
	}
	g.postBlinds()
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
