package poker

import (
	"fmt"
	"slices"
	"strconv"

	"abad/app"
	"abad/examples/poker/internal/deck"
)

// A bad envelope keeps no card from the board: the player's escrow, which was checked at the deal, gives the same shares.

func (g game) escrowTopic(p *player) string { return g.within(fmt.Sprint("escrow/", p.Seat)) }

func (h *hand) board() []int { return span(2*len(h.Players), boardSize) }

// takeEscrow reports whether the escrow and the shares for the rest of the key are right.
func (g game) takeEscrow(i int, escrow, rest []byte) bool {
	p := g.hand.Players[i]
	key, statement := g.tx.Lock(g.escrowTopic(p), []byte(due))
	if key == nil { // a preview
		return true
	}
	if !g.prover(p).CheckEscrow(deck.Lock{Key: key.Bytes(), Message: statement.Message()}, escrow) ||
		!g.deck().CheckRest(g.prover(p), escrow, deck.Shares{Positions: g.hand.board(), Data: rest}) {
		return false
	}
	p.Rest = rest
	escrows.In(g.ID).Put(g.tx, strconv.Itoa(i), escrow)
	return true
}

// missing returns the players whose shares of the last street are neither out of an envelope nor out of an escrow.
func (h *hand) missing() []*player {
	return h.those(func(p *player) bool { return p.Opened[len(p.Opened)-1] == nil && p.Part == nil })
}

// openEnvelopes opens those of the next street. Whoever has sealed a bad one folds, and the nodes sign for their escrow.
func (g game) openEnvelopes(c app.Command) {
	h, d := g.hand, g.deck()
	s := len(h.Players[0].Opened)
	texts, ok := g.openAll(c, func(p *player) []byte { return p.Envelopes[s] })
	if !ok {
		return
	}
	for i, p := range h.Players {
		if !d.CheckShares(g.prover(p), deck.Shares{Positions: h.street(s), Data: texts[i]}) {
			texts[i] = nil
		}
		p.Opened = append(p.Opened, texts[i])
	}
	bad := h.missing()
	for _, p := range bad {
		g.blame(p, streets[s].name, caught, 0, nil)
		if live(p) && len(h.those(live)) > 1 {
			g.fold(p)
		}
	}
	switch standing := h.those(live); {
	case len(standing) == 1:
		g.award(standing)
	case len(bad) == 0:
		g.turnStreet()
	default:
		g.enter(recovering)
		for _, p := range bad {
			g.tx.Reveal(g.escrowTopic(p), []byte(due), command{Do: recovering, Table: g.ID, Hand: h.Number, Seat: int64(p.Seat)})
		}
	}
}

func (g game) openEscrow(c app.Command, i int) {
	p := g.hand.Players[i]
	escrow, _ := escrows.In(g.ID).Get(g.tx, strconv.Itoa(i))
	if p.Part = deck.OpenEscrow(escrow, c.Certificate); p.Part == nil {
		g.void(newKey)
	} else if len(g.hand.missing()) == 0 {
		g.turnStreet()
	}
}

// turnStreet puts the last street that was opened on the board.
func (g game) turnStreet() {
	h, d := g.hand, g.deck()
	s := len(h.Players[0].Opened) - 1
	var all []deck.Shares
	for _, p := range h.Players {
		if p.Opened[s] != nil {
			all = append(all, deck.Shares{Positions: h.street(s), Data: p.Opened[s]})
		} else {
			all = slices.Concat(all, []deck.Shares{{Positions: h.board(), Data: p.Rest}, d.Part(p.Part, h.street(s))})
		}
	}
	for _, at := range h.street(s) {
		h.Board = append(h.Board, d.Open(at, all))
	}
	g.beginStreet()
}
