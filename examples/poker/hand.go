package poker

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"abad/app"
)

// The steps of a hand. Those in which players act have the names of their commands.
const (
	keying     = "key"
	shuffling  = "shuffle"
	dealing    = "deal"
	unlocking  = "cards" // the nodes sign for the deal
	betting    = "bet"
	opening    = "board"  // the nodes sign for a street
	recovering = "escrow" // and for the escrows of those whose envelopes were bad
	showing    = "show"
	over       = "over"
)

type hand struct {
	Number  int64     `json:"number"`            // from 1; each has its own keys and statements
	Button  int       `json:"button"`            // a seat
	Players []*player `json:"players,omitempty"` // from the left of the button on
	Step    string    `json:"step"`
	Due     []int     `json:"due,omitempty"` // the players who have to act until then
	Until   time.Time `json:"until,omitzero"`
	Board   []int     `json:"board,omitempty"`
	Faults  []fault   `json:"faults,omitempty"` // also those for which it has begun again
	Void    string    `json:"void,omitempty"`   // why nobody has won

	Rules      int64  `json:"rules,omitempty"`      // see newestRules
	Reopenings uint64 `json:"reopenings,omitempty"` // of the log, when it began

	bets
}

type player struct {
	User string `json:"user"`
	Seat int    `json:"seat"`

	Key       []byte   `json:"key,omitempty"`
	Shuffled  bool     `json:"shuffled,omitempty"`
	Sealed    []byte   `json:"sealed,omitempty"`    // an envelope with Deal, until all have dealt
	Deal      []byte   `json:"deal,omitempty"`      // his shares of the others' cards
	Envelopes [][]byte `json:"envelopes,omitempty"` // those of the board, by street
	Opened    [][]byte `json:"opened,omitempty"`    // what was in them; nil if it was bad
	Rest      []byte   `json:"rest,omitempty"`      // shares of the board for the part of the key that is not in escrow
	Part      []byte   `json:"part,omitempty"`      // the other part, once the escrow is open
	AllIn     []byte   `json:"allIn,omitempty"`     // an envelope with Show
	Show      []byte   `json:"show,omitempty"`      // his shares of his own cards

	Blind  int64  `json:"blind,omitempty"` // from rules 1 on
	Stake  int64  `json:"stake,omitempty"` // in the whole hand
	Acted  bool   `json:"acted,omitempty"` // on this street
	Said   string `json:"said,omitempty"`  // there
	Folded bool   `json:"folded,omitempty"`
	Cards  []int  `json:"cards,omitempty"`
	Best   *best  `json:"best,omitempty"`
	Won    int64  `json:"won,omitempty"`
}

// fault is a wrong proof, or none in time.
type fault struct {
	Hand int64  `json:"hand"`
	User string `json:"user"`
	Step string `json:"step"` // or a street
	What string `json:"what"` // caught, silent or left
	Paid int64  `json:"paid,omitempty"`
}

// Why a hand is void.
const (
	tooFew      = "too few"
	badEnvelope = "envelope"
	newKey      = "new key"  // of the cluster, so envelopes stay shut
	reopened    = "reopened" // the log, whose dropped blocks may have shown the cards
)

func (h *hand) those(are func(*player) bool) (list []*player) {
	for _, p := range h.Players {
		if are(p) {
			list = append(list, p)
		}
	}
	return list
}

func live(p *player) bool { return !p.Folded }

// begin begins a hand among these seats. The last has the button.
func (g game) begin(seats []int, faults []fault) {
	*g.hand = hand{Number: g.hand.Number + 1, Button: seats[len(seats)-1], Faults: faults, Reopenings: app.Reopenings(g.tx)}
	for _, i := range seats {
		g.hand.Players = append(g.hand.Players, &player{User: g.Seats[i].User, Seat: i})
	}
	g.enter(keying)
}

// enter also starts the clock.
func (g game) enter(step string) {
	g.hand.Step, g.hand.Until = step, g.now.Add(time.Duration(g.Seconds)*time.Second)
}

// due returns the players for whom the hand waits.
func (h *hand) due() []*player {
	switch h.Step {
	case keying:
		return h.those(func(p *player) bool { return p.Key == nil })
	case shuffling:
		list := h.those(func(p *player) bool { return !p.Shuffled })
		return list[:min(len(list), 1)]
	case dealing:
		return h.those(func(p *player) bool { return p.Envelopes == nil })
	case betting:
		return h.toAct()
	case showing:
		return h.those(func(p *player) bool { return live(p) && p.Show == nil && p.AllIn == nil })
	}
	return nil
}

// play takes a player's part in the step. One that is wrong is not refused: it counts against him.
func (g game) play(user string, do command) error {
	h := g.hand
	i := slices.IndexFunc(h.Players, func(p *player) bool { return p.User == user })
	if do.Hand != h.Number || h.Step == over {
		return errors.New("this hand is over")
	}
	if i < 0 {
		return errors.New("you have no cards in this hand")
	}
	p, folds := h.Players[i], do.Do == "fold"
	fits := do.Do == h.Step || folds && (h.Step == betting || h.Step == showing)
	if stale := (folds || do.Do == betting) && do.Move != h.Move; stale || !fits || !slices.Contains(h.due(), p) {
		return fmt.Errorf("it is not your turn to %s", do.Do)
	}
	switch do.Do {
	case keying:
		g.takeKey(p, do.Data)
	case shuffling:
		g.takeShuffle(i, do.Data)
	case dealing:
		return g.takeDeal(i, do)
	case betting:
		return g.bet(p, do.Chips, do.Envelopes)
	case showing:
		g.takeShow(i, do.Data)
	default:
		g.fold(p)
	}
	return nil
}

// settle goes on until the hand waits for somebody.
func (g game) settle() {
	for g.fire() {
	}
	g.tidy()
	g.hand.Due = nil
	for _, p := range g.hand.due() {
		g.hand.Due = append(g.hand.Due, slices.Index(g.hand.Players, p))
	}
}

func (g game) fire() bool {
	g.adoptRules()
	h := g.hand
	waiting, standing := h.due(), h.those(live)
	gone := h.those(func(p *player) bool { return g.Seats[p.Seat].Out != "" && slices.Contains(waiting, p) })
	switch {
	case h.Step == over || h.Step == unlocking || h.Step == opening || h.Step == recovering:
		return false
	case len(standing) == 1:
		g.award(standing)
	case len(gone) > 0:
		g.drop(left, gone...)
	case len(waiting) > 0:
		return false
	case h.Step == keying:
		g.enter(shuffling)
	case h.Step == shuffling:
		g.enter(dealing)
	case h.Step == dealing && h.Rules == 0:
		g.postBlinds()
	case h.Step == dealing:
		g.enter(unlocking)
		g.tx.Reveal(g.within(unlocking), []byte(due), command{Do: unlocking, Table: g.ID, Hand: h.Number})
	case h.Step == betting:
		g.revealNext()
	case slices.ContainsFunc(standing, func(p *player) bool { return p.Show == nil }):
		return false // an envelope is being opened
	default:
		g.award(winners(standing))
	}
	return true
}

func (g game) wake() {
	g.Waking = false
	if due := g.hand.due(); len(due) > 0 && !g.now.Before(g.hand.Until) {
		g.drop(silent, due...)
	}
}

// blame notes a fault, for which the player sits out and pays the others.
func (g game) blame(p *player, step, what string, fine int64, others []*player) {
	s := &g.Seats[p.Seat]
	if s.Out != left {
		s.Out = what
	}
	if len(others) == 0 {
		fine = 0
	}
	s.Chips -= fine
	g.spread(fine, others)
	g.hand.Faults = append(g.hand.Faults, fault{g.hand.Number, p.User, step, what, fine})
}

// drop takes players out of the hand who have not done their part.
func (g game) drop(what string, faulty ...*player) {
	h := g.hand
	others := h.those(func(p *player) bool { return live(p) && !slices.Contains(faulty, p) })
	if h.Step == betting || h.Step == showing {
		for _, p := range faulty {
			g.blame(p, h.Step, what, 0, nil)
			if len(others) > 0 {
				g.fold(p)
			}
		}
		if len(others) == 0 { // nobody shows
			g.award(faulty)
		}
		return
	}
	if h.Rules == 0 {
		g.restart(what, faulty, others)
		return
	}
	g.redeal(what, faulty, others)
}

// redeal begins again without the faulty, since no card can be opened without them. It is as if they had called and folded: their
// big blinds are in the pot, and the others keep their places and their blinds. Nobody has seen a card, so nobody can choose new ones.
func (g game) redeal(what string, faulty, others []*player) {
	h := g.hand
	forfeit := func(p *player, chips int64) {
		g.Seats[p.Seat].Chips -= chips
		h.Pot, h.Dead = h.Pot+chips, h.Dead+chips
	}
	for _, p := range faulty {
		g.blame(p, h.Step, what, 0, nil)
		if len(others) > 0 {
			forfeit(p, bigBlind)
			h.Faults[len(h.Faults)-1].Paid = bigBlind
		}
	}
	var staying []*player
	for _, p := range others {
		if g.Seats[p.Seat].Out == "" {
			staying = append(staying, &player{User: p.User, Seat: p.Seat, Blind: p.Blind})
		} else {
			forfeit(p, p.Blind)
		}
	}
	if len(staying) > 1 {
		*h = hand{Number: h.Number + 1, Button: h.Button, Players: staying, Faults: h.Faults, Rules: h.Rules, Reopenings: h.Reopenings, bets: bets{Pot: h.Pot, Dead: h.Dead}}
		g.enter(keying)
		return
	}
	switch h.Void = tooFew; {
	case len(staying) > 0:
		g.award(h.those(func(p *player) bool { return p.Seat == staying[0].Seat }))
	case len(others) > 0:
		g.award(others)
	default:
		g.award(faulty)
	}
}

func (g game) award(to []*player) {
	g.spread(g.hand.Pot, to)
	g.hand.Pot, g.hand.Dead, g.hand.Step = 0, 0, over
}

// void gives the stakes back. Under rules 1, no player can cause it.
func (g game) void(why string) {
	for _, p := range g.hand.Players {
		g.Seats[p.Seat].Chips += p.Stake
	}
	g.spread(g.hand.Dead, g.hand.Players)
	g.hand.Pot, g.hand.Dead, g.hand.Step, g.hand.Void = 0, 0, over, why
}
