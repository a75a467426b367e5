// Package arena is a game of up to eight players, who run for a coin. Each makes up to ten
// moves a second, and all hosts agree on who was first.
package arena

import (
	"embed"
	"encoding/binary"
	"errors"
	"io/fs"
	"net/url"
	"slices"
	"time"

	"abad/app"
)

// Arena is the application.
type Arena struct{}

const (
	boards     = app.Table[Board]("board")   // there is one
	entered    = app.Table[int64]("entered") // by player, until the last look at him: when, in milliseconds
	maxPlayers = 8
	moveTime   = 100             // milliseconds
	burst      = 300             // so much earlier a move may come, because the network is not even
	patience   = time.Minute     // then a player who does nothing has to go
	turn       = 5 * time.Minute // then a player has to give way if the arena is full
)

type order struct {
	Do   string // join, move, or from the application itself: look
	Way  string // left, right, up or down
	Move int    // its number
	Key  string // at whom to look
}

func (Arena) Apply(tx *app.Tx, c app.Command) (any, error) {
	var o order
	if err := c.Decode(&o); err != nil {
		return nil, err
	}
	if c.Rules >= 1 && o.Move != int(int32(o.Move)) {
		return nil, errors.New("no game has so many moves") // a host with 32 bits cannot even read it
	}
	b, _ := boards.Get(tx, "")
	now := c.Time.UnixMilli()
	var result any
	switch i := b.find(c.From); {
	case c.From == "":
		b.expire(tx, o.Key, c.Time)
	case o.Do == "join" && i >= 0:
		return nil, nil // he is in
	case o.Do == "join":
		if err := b.join(tx, c); err != nil {
			return nil, err
		}
	case o.Do == "move" && i >= 0:
		p := &b.Players[i]
		if o.Move <= p.Last {
			return nil, errors.New("a later move has overtaken this one")
		}
		p.Last = o.Move
		result = p.ready(now) && b.Move(i, o.Way)
	default:
		return nil, errors.New("join first, then move")
	}
	if b.Coin == (Tile{}) {
		b.Coin = b.anywhere(tx)
	}
	boards.Put(tx, "", b)
	return result, nil
}

// join lets a player in. Nobody has a place for ever, or eight keys would close the arena.
func (b *Board) join(tx *app.Tx, c app.Command) error {
	now := c.Time.UnixMilli()
	if len(b.Players) == maxPlayers {
		if since, _ := entered.Get(tx, b.Players[0].Key); c.Rules == 0 || now < since+turn.Milliseconds() {
			return errors.New("the arena is full; wait until somebody leaves")
		}
		b.Players = b.Players[1:]
	}
	b.Players = append(b.Players, Player{Key: c.From, Colour: b.colour(), Tile: b.anywhere(tx), Busy: now})
	if _, watched := entered.Get(tx, c.From); !watched {
		tx.Wake(c.Time.Add(patience), order{Do: "look", Key: c.From})
	}
	if c.Rules >= 1 {
		entered.Put(tx, c.From, now)
	}
	return nil
}

func (b *Board) find(key string) int {
	return slices.IndexFunc(b.Players, func(p Player) bool { return p.Key == key })
}

// ready reports whether a player may move now, and keeps him busy then.
func (p *Player) ready(now int64) bool {
	if p.Busy > now+burst {
		return false
	}
	p.Busy = max(p.Busy, now) + moveTime
	return true
}

// expire removes a player who does nothing, or looks again later.
func (b *Board) expire(tx *app.Tx, key string, now time.Time) {
	i := b.find(key)
	if i >= 0 { // else he has given way
		if end := time.UnixMilli(b.Players[i].Busy).Add(patience); end.After(now) {
			tx.Wake(end, order{Do: "look", Key: key})
			return
		}
		b.Players = slices.Delete(b.Players, i, i+1)
	}
	entered.Delete(tx, key)
}

// colour returns the first that nobody has.
func (b *Board) colour() (n int) {
	for slices.ContainsFunc(b.Players, func(p Player) bool { return p.Colour == n }) {
		n++
	}
	return n
}

// anywhere returns a free tile that nobody can foresee.
func (b *Board) anywhere(tx *app.Tx) Tile {
	var free []Tile
	for y, row := range walls {
		for x := range row {
			if t := (Tile{x, y}); t != b.Coin && b.free(t) {
				free = append(free, t)
			}
		}
	}
	random := tx.Random()
	return free[binary.BigEndian.Uint64(random[:])%uint64(len(free))]
}

// Ask returns the board, or with the path "walls" its walls.
func (Arena) Ask(v app.View, path string, _ url.Values) (any, error) {
	if path == "walls" {
		return walls, nil
	}
	b, ok := boards.Get(v, "")
	if !ok {
		b.Players = []Player{} // for the page
	}
	return b, nil
}

//go:embed *.html *.css *.js
var pages embed.FS

// Pages returns the web page.
func (Arena) Pages() fs.FS { return pages }
