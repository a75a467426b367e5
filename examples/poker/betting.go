package poker

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
)

// bets counts chips over the whole hand, like a player's Stake.
type bets struct {
	Pot   int64 `json:"pot"`
	Dead  int64 `json:"dead,omitempty"` // in the pot, from those who have dropped out before the deal
	Floor int64 `json:"floor"`          // what was staked before this street
	Level int64 `json:"level"`          // what it takes to stay
	Raise int64 `json:"raise"`          // the least
	Limit int64 `json:"limit"`          // all that the smallest stack in the hand can stake, so there are no side pots
	Next  int   `json:"next"`           // the player from whom the turn goes round
	Move  int64 `json:"move"`           // counts the turns
}

// toAct returns the player whose turn it is, or nobody at the end of the street.
func (h *hand) toAct() []*player {
	for n := range h.Players {
		if p := h.Players[(h.Next+n)%len(h.Players)]; live(p) && (!p.Acted || p.Stake < h.Level) {
			return []*player{p}
		}
	}
	return nil
}

// blinds returns nil for one whose player has dropped out before the deal.
func (h *hand) blinds() (small, big *player) {
	if h.Rules > 0 {
		for _, p := range h.Players {
			switch p.Blind {
			case smallBlind:
				small = p
			case bigBlind:
				big = p
			}
		}
		return small, big
	}
	if len(h.Players) == 2 { // the button pays the small one
		return h.Players[1], h.Players[0]
	}
	return h.Players[0], h.Players[1]
}

func (g game) postBlinds() {
	h := g.hand
	small, big := h.blinds()
	if small != nil {
		g.stake(small, smallBlind, "small blind")
	}
	if big != nil {
		g.stake(big, bigBlind, "big blind")
	}
	h.Level, h.Raise = bigBlind, bigBlind
	g.pass(cmp.Or(big, small, h.Players[len(h.Players)-1]))
}

// beginStreet lets everybody act again, unless somebody is all in.
func (g game) beginStreet() {
	h := g.hand
	h.Floor, h.Raise = h.Level, bigBlind
	for _, p := range h.those(live) {
		if h.Level < h.Limit {
			p.Acted, p.Said = false, ""
		}
	}
	g.pass(h.Players[len(h.Players)-1])
}

// pass gives the turn to the left of a player.
func (g game) pass(from *player) {
	h := g.hand
	h.Next, h.Move, h.Limit = slices.Index(h.Players, from)+1, h.Move+1, g.Brought
	for _, p := range h.those(live) {
		h.Limit = min(h.Limit, p.Stake+g.Seats[p.Seat].Chips)
	}
	g.enter(betting)
}

func (g game) stake(p *player, chips int64, said string) {
	g.Seats[p.Seat].Chips -= chips
	p.Stake, p.Said = p.Stake+chips, said
	g.hand.Pot, g.hand.Level = g.hand.Pot+chips, max(g.hand.Level, p.Stake)
}

// bet puts more chips into the pot; none is a check. His last ones can come with an envelope that shows his cards for him.
func (g game) bet(p *player, chips int64, envelopes [][]byte) error {
	h := g.hand
	call, most := h.Level-p.Stake, h.Limit-p.Stake
	least, all := min(call+h.Raise, most), chips == g.Seats[p.Seat].Chips
	switch {
	case chips > most:
		return fmt.Errorf("you can put in at most %d: the smallest stack cannot pay more", most)
	case chips < call:
		return fmt.Errorf("it takes %d to call", call)
	case chips > call && chips < least:
		return fmt.Errorf("it takes %d to call, and at least %d to raise", call, least)
	case len(envelopes) > 0 && !all:
		return errors.New("only your last chips come with an envelope")
	case len(envelopes) > 0:
		if err := g.checkEnvelopes(envelopes, 1, maxEnvelope); err != nil {
			return err
		}
		p.AllIn = envelopes[0]
	}
	said := "raises"
	switch {
	case all:
		said = "all in"
	case chips == 0:
		said = "checks"
	case chips == call:
		said = "calls"
	case h.Level == h.Floor:
		said = "bets"
	}
	h.Raise, p.Acted = max(h.Raise, chips-call), true
	g.stake(p, chips, said)
	g.pass(p)
	return nil
}

func (g game) fold(p *player) {
	p.Folded, p.Said = true, "folds"
	if g.hand.Step == betting {
		g.pass(p)
	}
}
