// Package slots is a slot machine that nobody can rig: neither the player, nor the operator of a
// host.
package slots

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"net/url"

	"abad/app"
)

// Slots is the application.
type Slots struct{}

const (
	bet   = 5
	gift  = 100  // for a new player, and for one who cannot bet any more
	first = 1000 // in the jackpot
)

type spin struct {
	User  string `json:"user"`
	At    string `json:"at"` // position in the log
	Reels [3]int `json:"reels"`
	Won   int64  `json:"won"`
}

const (
	purses = app.Table[int64]("purse") // credits by user
	house  = app.Table[int64]("house") // "jackpot", and "gifts": the sum of all
	latest = app.Table[[]spin]("latest")
)

func (Slots) Apply(tx *app.Tx, c app.Command) (any, error) {
	var do struct{ Bet int }
	if err := c.Decode(&do); err != nil {
		return nil, err
	}
	if do.Bet != bet {
		return nil, fmt.Errorf("the bet is %d", bet)
	}
	if c.From == "" {
		return nil, errors.New("who?")
	}
	credits, _ := purses.Get(tx, c.From)
	if credits < bet {
		gifts, _ := house.Get(tx, "gifts")
		house.Put(tx, "gifts", gifts+gift)
		credits += gift
	}

	// Nobody knows these bytes before the bet is in the log. Afterwards, everybody can compute them.
	random := tx.Random()
	s := spin{User: c.From, At: c.At.String()}
	for i := range s.Reels {
		s.Reels[i] = int(random[i] % symbols)
	}

	pot := jackpot(tx) + bet
	s.Won = min(prize(s.Reels, pot), pot)
	house.Put(tx, "jackpot", pot-s.Won)
	purses.Put(tx, c.From, credits-bet+s.Won)

	before, _ := latest.Get(tx, "")
	latest.Put(tx, "", append([]spin{s}, before[:min(len(before), 7)]...))
	return s, nil
}

const (
	symbols = 8 // divides 256, so all are equally likely
	star    = 7
)

func prize(reels [3]int, pot int64) int64 {
	a, b, c := reels[0], reels[1], reels[2]
	switch {
	case a == b && b == c && a == star:
		return pot
	case a == b && b == c:
		return 20 * bet
	case a == b || b == c || a == c:
		return 2 * bet
	}
	return 0
}

func jackpot(v app.View) int64 {
	if pot, ok := house.Get(v, "jackpot"); ok {
		return pot
	}
	return first
}

// Ask answers "table?user=KEY".
func (Slots) Ask(v app.View, _ string, args url.Values) (any, error) {
	credits, ok := purses.Get(v, args.Get("user"))
	if !ok {
		credits = gift
	}
	spins, _ := latest.Get(v, "")
	return map[string]any{"jackpot": jackpot(v), "credits": credits, "latest": spins}, nil
}

//go:embed *.html *.css *.js
var pages embed.FS

// Pages returns the web page.
func (Slots) Pages() fs.FS { return pages }
