// Package poker is Texas hold'em without a dealer. The players shuffle and deal in their browsers, and prove each step. Hosts keep the
// order, the clock and the chips, and know no card that is not shown. See README.md.
package poker

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"slices"
	"strconv"
	"time"

	"abad/app"
)

// Poker is the application.
type Poker struct{}

const (
	maxTables = 12               // a page gets a list of all
	deserted  = 10 * time.Minute // after which a table gives way to a new one

	usualSeconds = 20 // for a step
	leastSeconds = 10
	maxSeconds   = 600
)

const (
	tables   = app.Table[table]("table")    // by id
	hands    = app.Table[hand]("hand")      // by table: the running one, or the last
	shuffles = app.Table[[]byte]("shuffle") // in a table, by player; apart, since each has 10 KB
	escrows  = app.Table[[]byte]("escrow")  // likewise, with 7 KB
)

// command is what users send, and what Wake and Reveal give back.
type command struct {
	Do      string
	Table   string `json:",omitempty"`
	Seconds int64  `json:",omitempty"`
	Rules   int64  `json:",omitempty"` // that the sender plays by

	Hand      int64    `json:",omitempty"`
	Data      []byte   `json:",omitempty"` // a key, a shuffle or shares, with the proof
	Envelopes [][]byte `json:",omitempty"`
	Escrow    []byte   `json:",omitempty"`
	Rest      []byte   `json:",omitempty"` // see player
	Move      int64    `json:",omitempty"` // so that a late bet does not count for a later turn
	Chips     int64    `json:",omitempty"`
	Seat      int64    `json:",omitempty"` // whose envelope is opened
}

// game is a table during a command.
type game struct {
	*table
	hand *hand
	tx   *app.Tx
	now  time.Time
}

func (Poker) Apply(tx *app.Tx, c app.Command) (any, error) {
	var do command
	if err := c.Decode(&do); err != nil {
		return nil, err
	}
	if do.Do == "open" {
		return open(tx, c, do.Seconds, do.Rules)
	}
	g, ok := load(tx, do.Table, c.Time)
	if !ok {
		return nil, errors.New("there is no such table")
	}
	dropped := g.hand.Step != over && g.hand.Reopenings != app.Reopenings(tx)
	if dropped {
		g.void(reopened)
	}
	var err error
	switch {
	case dropped && c.From != "" && do.Hand == g.hand.Number: // a refusal would undo that
	case c.Certificate != nil: // from Reveal: users cannot send this
		g.unseal(c, do)
	case c.From == "":
		g.wake()
	default:
		err = g.obey(c.From, do)
	}
	if err != nil {
		return nil, err
	}
	g.settle()
	g.save()
	return nil, nil
}

func (g game) obey(user string, do command) error {
	if err := g.askRules(do.Rules); err != nil {
		return err
	}
	switch do.Do {
	case "sit":
		return g.sit(user)
	case "leave":
		return g.leave(user)
	case "start":
		return g.start(user, do.Hand)
	case keying, shuffling, dealing, betting, "fold", showing:
		return g.play(user, do)
	}
	return errors.New("open, sit, leave, start, key, shuffle, deal, bet, fold, or show")
}

// open makes a table, at which the user sits, and returns its id.
func open(tx *app.Tx, c app.Command, seconds, rules int64) (any, error) {
	if seconds == 0 {
		seconds = usualSeconds
	}
	if seconds < leastSeconds || seconds > maxSeconds {
		return nil, fmt.Errorf("players have %d to %d seconds for a step", leastSeconds, maxSeconds)
	}
	if all := list(tx); len(all) >= maxTables {
		i := slices.IndexFunc(all, func(t table) bool { return !t.Waking && c.Time.Sub(t.Used) >= deserted })
		if i < 0 {
			return nil, fmt.Errorf("there are %d tables already: sit down at one of them", maxTables)
		}
		remove(tx, all[i].ID)
	}
	g := game{&table{ID: c.At.String(), Seconds: seconds}, &hand{Step: over}, tx, c.Time}
	if err := g.obey(c.From, command{Do: "sit", Rules: rules}); err != nil {
		return nil, err
	}
	g.save()
	return g.ID, nil
}

func list(v app.View) []table {
	all := []table{}
	for _, t := range tables.All(v) {
		all = append(all, t)
	}
	return all
}

func load(tx *app.Tx, id string, now time.Time) (game, bool) {
	t, ok := tables.Get(tx, id)
	h, _ := hands.Get(tx, id)
	return game{&t, &h, tx, now}, ok
}

// save also sets the clock. A table has at most one wake-up, and stays until that has come, or anybody could pile these up.
func (g game) save() {
	g.Used = g.now
	if len(g.hand.Due) > 0 && !g.Waking {
		g.Waking = true
		g.tx.Wake(g.hand.Until, command{Do: "wake", Table: g.ID})
	}
	if g.Seats == [maxSeats]seat{} && !g.Waking {
		remove(g.tx, g.ID)
		return
	}
	tables.Put(g.tx, g.ID, *g.table)
	hands.Put(g.tx, g.ID, *g.hand)
}

func remove(tx *app.Tx, id string) {
	tables.Delete(tx, id)
	hands.Delete(tx, id)
	for i := range maxSeats {
		shuffles.In(id).Delete(tx, strconv.Itoa(i))
		escrows.In(id).Delete(tx, strconv.Itoa(i))
	}
}

// Ask answers "room?table=ID" with all tables and the hand at one, and "shuffle?table=ID&hand=NUMBER&player=INDEX" with a shuffle.
func (Poker) Ask(v app.View, path string, args url.Values) (any, error) {
	id := args.Get("table")
	h, ok := hands.Get(v, id)
	if path == "shuffle" {
		i, err := strconv.ParseUint(args.Get("player"), 10, 8)
		if err != nil || args.Get("hand") != fmt.Sprint(h.Number) || int(i) >= len(h.Players) || !h.Players[i].Shuffled {
			return nil, errors.New("there is no such shuffle")
		}
		data, _ := shuffles.In(id).Get(v, fmt.Sprint(i))
		return data, nil
	}
	room := map[string]any{"tables": list(v), "bigBlind": bigBlind}
	if ok {
		room["hand"] = h
	}
	return room, nil
}

//go:embed page
var pages embed.FS

// Pages returns the web page.
func (Poker) Pages() fs.FS {
	files, _ := fs.Sub(pages, "page") // the name is valid
	return files
}
