package poker

import (
	"errors"
	"fmt"
	"slices"
	"time"
)

const (
	maxSeats   = 9
	buyIn      = 1000 // chips that everybody sits down with
	smallBlind = 10
	bigBlind   = 20
)

type table struct {
	ID      string         `json:"id"` // position in the log
	Seconds int64          `json:"seconds"`
	Seats   [maxSeats]seat `json:"seats"`
	Brought int64          `json:"brought"` // chips that have come to the table, less those that were taken away
	Used    time.Time      `json:"used"`
	Waking  bool           `json:"waking,omitempty"`
	Rules   int64          `json:"rules,omitempty"` // of its next hands
}

type seat struct {
	User  string `json:"user,omitempty"`
	Chips int64  `json:"chips,omitempty"` // without those in the pot
	Out   string `json:"out,omitempty"`   // why he sits out
}

// Why somebody sits out. Nobody waits for him.
const (
	silent = "silent"
	caught = "caught"
	broke  = "broke" // he has less than a big blind
	left   = "left"  // his seat is free after the hand
)

func (t *table) seatOf(user string) int {
	return slices.IndexFunc(t.Seats[:], func(s seat) bool { return s.User == user })
}

// bound reports whether a seat belongs to the running hand. Its chips answer for its envelopes, also after a fold.
func (g game) bound(i int) bool {
	return g.hand.Step != over && slices.ContainsFunc(g.hand.Players, func(p *player) bool { return p.Seat == i })
}

func (t *table) free(i int) {
	t.Brought -= t.Seats[i].Chips
	t.Seats[i] = seat{}
}

// sit gives a user a seat, or lets him play again. At a full table he gets that of somebody who sits out.
func (g game) sit(user string) error {
	i := g.seatOf(user)
	switch {
	case i >= 0 && g.Seats[i].Out == "":
		return errors.New("you sit here already")
	case i >= 0 && (g.Seats[i].Chips >= bigBlind || g.bound(i)):
		g.Seats[i].Out = ""
		return nil
	case i < 0:
		i = g.seatOf("")
	}
	for j, s := range g.Seats {
		if i < 0 && s.Out != "" && !g.bound(j) {
			i = j
		}
	}
	if i < 0 {
		return fmt.Errorf("all %d seats are taken", maxSeats)
	}
	g.free(i)
	g.Seats[i], g.Brought = seat{User: user, Chips: buyIn}, g.Brought+buyIn
	return nil
}

var errNoSeat = errors.New("you do not sit at this table")

func (g game) leave(user string) error {
	i := g.seatOf(user)
	if i < 0 {
		return errNoSeat
	}
	g.Seats[i].Out = left
	return nil
}

// tidy frees the seats of those who have left, and has those sit out who cannot pay a blind.
func (g game) tidy() {
	for i, s := range g.Seats {
		switch {
		case s.User == "" || g.bound(i):
		case s.Out == left:
			g.free(i)
		case s.Out == "" && s.Chips < bigBlind:
			g.Seats[i].Out = broke
		}
	}
}

// start begins the hand with this number. The button moves on.
func (g game) start(user string, number int64) error {
	h := g.hand
	if i := g.seatOf(user); i < 0 || g.Seats[i].Out != "" {
		return errNoSeat
	}
	if h.Step != over || number != h.Number+1 {
		return errors.New("somebody was faster: this hand has begun already")
	}
	var seats []int
	for n := range maxSeats {
		if i := (h.Button + 1 + n) % maxSeats; g.Seats[i].User != "" && g.Seats[i].Out == "" {
			seats = append(seats, i)
		}
	}
	if len(seats) < 2 {
		return errors.New("it takes two to play")
	}
	if len(seats) == 2 && h.Players != nil {
		if _, big := h.blinds(); big != nil && big.Seat == seats[1] { // he must not pay it twice when three have become two
			slices.Reverse(seats)
		}
	}
	g.begin(append(seats[1:], seats[0]), nil)
	return nil
}

// spread shares chips out. What does not divide goes to the first.
func (g game) spread(chips int64, to []*player) {
	for i, p := range to {
		part := chips / int64(len(to))
		if int64(i) < chips%int64(len(to)) {
			part++
		}
		g.Seats[p.Seat].Chips += part
		p.Won += part
	}
}
