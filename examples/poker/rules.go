package poker

import (
	"errors"
	"fmt"

	"abad/app"
	"abad/examples/poker/internal/deck"
)

// Hosts that read the log again must play each hand as it was played, so a hand has a version of the rules:
//
//	0  release 34f4a9c. This file has what only they need
//	1  a fault is a fold. The shares of the players' cards are sealed until all have dealt, those of the board are also in
//	   escrow, and a hand that begins again keeps its blinds
//
// A table has rules 1 once a player's command has named them, which none of that release could. A hand takes the table's rules
// until its keys are in, so whoever names them with the key plays under them.
const newestRules = 1

func (g game) askRules(rules int64) error {
	if rules < 0 || rules > newestRules {
		return fmt.Errorf("this host knows the rules 0 to %d of poker, and not %d", newestRules, rules)
	}
	g.Rules = max(g.Rules, rules)
	return nil
}

func (g game) adoptRules() {
	if h := g.hand; h.Step == keying && h.Rules < g.Rules {
		small, big := h.blinds()
		h.Rules, small.Blind, big.Blind = g.Rules, smallBlind, bigBlind
	}
}

// restart is redeal under rules 0: the fines are shared at once, and the blinds move.
func (g game) restart(what string, faulty, others []*player) {
	h := g.hand
	for _, p := range faulty {
		g.blame(p, h.Step, what, bigBlind, others)
	}
	var seats []int
	for _, p := range others {
		if g.Seats[p.Seat].Out == "" {
			seats = append(seats, p.Seat)
		}
	}
	if len(seats) < 2 {
		g.void(tooFew)
		return
	}
	g.begin(seats, h.Faults)
}

// openStreet is openEnvelopes under rules 0. If an envelope is bad, nobody can know the card: the stakes go back, and its owner pays with
// all their chips.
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
