// Package shop sells things of which there are few. What is in a cart is nobody else's, for ten
// minutes.
package shop

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"slices"
	"time"

	"abad/app"
)

// Shop is the application.
type Shop struct{}

type item struct {
	ID    string `json:"id"`
	Name  string `json:"name"`
	Price int    `json:"price"`
	Comes int    `json:"-"` // how many are in a delivery
}

var catalogue = []item{
	{"oil", "Olive oil", 12, 6},
	{"honey", "Honey from Hymettus", 9, 4},
	{"amphora", "Amphora by Exekias", 450, 1},
}

// cart is what a user has taken. Its items are in order of the catalogue, and so are all lists
// of items: a map would have another order at each host.
type cart struct {
	Items [3]int    `json:"items"`
	Until time.Time `json:"until"`
}

type sale struct {
	At    string `json:"at"` // position in the log
	Items [3]int `json:"items"`
	Price int    `json:"price"`
}

const (
	shelves = app.Table[int]("shelf")     // by item: how many are left
	carts   = app.Table[cart]("cart")     // by user
	sales   = app.Table[sale]("sale")     // by user and position in the log
	latest  = app.Table[[]sale]("latest") // by user: the last sales
	alarms  = app.Table[bool]("alarm")    // "sweep": a wake-up will look at the carts
	came    = app.Table[int]("came")      // by item: further deliveries
)

const (
	hold    = 10 * time.Minute // after the last thing was put into the cart
	restock = time.Minute      // after the last one was sold
)

const (
	page     = 20 // sales in an answer
	maxSwept = 64 // carts at once, which is well within app.MaxWrites
)

// command is what users send, and what Wake gives back.
type command struct{ Do, Item, User string }

func (Shop) Apply(tx *app.Tx, c app.Command) (any, error) {
	var do command
	if err := c.Decode(&do); err != nil {
		return nil, err
	}
	mine, _ := carts.Get(tx, c.From)
	switch {
	case do.Do == "take":
		return reserve(tx, c, mine, do.Item)
	case do.Do == "return":
		return nil, putBack(tx, c.From, mine)
	case do.Do == "buy":
		return buy(tx, c, mine)
	case do.Do == "sweep" && c.From == "": // from Wake: users cannot send this
		return nil, sweep(tx, c.Time)
	case do.Do == "expire" && c.From == "": // from a take under rules 0
		late, _ := carts.Get(tx, do.User)
		if c.Time.Before(late.Until) {
			return nil, nil // the user has taken something else since
		}
		return nil, putBack(tx, do.User, late)
	case do.Do == "deliver" && c.From == "":
		return nil, deliver(tx, c, do.Item)
	}
	return nil, errors.New("take, return, or buy")
}

func reserve(tx *app.Tx, c app.Command, mine cart, id string) (any, error) {
	i := slices.IndexFunc(catalogue, func(item item) bool { return item.ID == id })
	if i < 0 {
		return nil, errors.New("there is no such thing")
	}
	n := left(tx, i)
	if n == 0 {
		return nil, fmt.Errorf("somebody was faster: %s is gone", catalogue[i].Name)
	}
	shelves.Put(tx, id, n-1)
	mine.Items[i]++
	mine.Until = c.Time.Add(hold)
	carts.Put(tx, c.From, mine)
	if c.Rules == 0 {
		tx.Wake(mine.Until, command{Do: "expire", User: c.From})
	} else if _, set := alarms.Get(tx, "sweep"); !set {
		sweepAt(tx, mine.Until)
	}
	return mine, nil
}

// sweepAt sets the one alarm for all carts. With one for each cart or user, anybody could pile them up.
func sweepAt(tx *app.Tx, at time.Time) {
	alarms.Put(tx, "sweep", true)
	tx.Wake(at, command{Do: "sweep"})
}

// sweep empties the carts that are late, and comes again for the next.
func sweep(tx *app.Tx, now time.Time) error {
	alarms.Delete(tx, "sweep")
	var next time.Time
	swept := 0
	for user, c := range carts.All(tx) {
		if !now.Before(c.Until) && swept < maxSwept {
			swept++
			if err := putBack(tx, user, c); err != nil {
				return err
			}
		} else if next.IsZero() || c.Until.Before(next) {
			next = c.Until
		}
	}
	if !next.IsZero() {
		sweepAt(tx, next)
	}
	return nil
}

// left returns how many of an item anybody can take.
func left(v app.View, i int) int {
	if n, ok := shelves.Get(v, catalogue[i].ID); ok {
		return n
	}
	return catalogue[i].Comes // nobody has taken any yet
}

// held returns how many of an item are in carts. There are no more carts than things.
func held(v app.View, i int) (n int) {
	for _, c := range carts.All(v) {
		n += c.Items[i]
	}
	return n
}

// soldOut reports whether the last one was sold. Rules 0 overlook the carts, so that each buyer orders more.
func soldOut(v app.View, c app.Command, i int) bool {
	return left(v, i) == 0 && (c.Rules == 0 || held(v, i) == 0)
}

func putBack(tx *app.Tx, user string, c cart) error {
	for i, item := range catalogue {
		shelves.Put(tx, item.ID, left(tx, i)+c.Items[i])
	}
	carts.Delete(tx, user)
	return nil
}

func buy(tx *app.Tx, c app.Command, mine cart) (any, error) {
	s := sale{At: c.At.String(), Items: mine.Items}
	carts.Delete(tx, c.From)
	for i, item := range catalogue {
		s.Price += mine.Items[i] * item.Price
		if mine.Items[i] > 0 && soldOut(tx, c, i) {
			tx.Wake(c.Time.Add(restock), command{Do: "deliver", Item: item.ID})
		}
	}
	if s.Price == 0 {
		return nil, errors.New("your cart is empty")
	}
	if c.Rules >= 1 {
		list := append(lastSales(tx, c.From), s)
		latest.Put(tx, c.From, list[max(0, len(list)-page):])
	}
	sales.In(c.From).Put(tx, s.At, s)
	tx.Say("sale/"+s.At, fmt.Appendf(nil, "%s paid %d", c.From, s.Price)) // a receipt that the cluster signs
	return s, nil
}

func deliver(tx *app.Tx, c app.Command, id string) error {
	for i, item := range catalogue {
		if item.ID == id && (c.Rules == 0 || soldOut(tx, c, i)) { // orders of rules 0 may still come
			shelves.Put(tx, id, left(tx, i)+item.Comes)
			n, _ := came.Get(tx, id)
			came.Put(tx, id, n+item.Comes)
		}
	}
	return nil
}

// lastSales returns what a user has bought last, or some of it if that was under rules 0.
func lastSales(v app.View, user string) []sale {
	if list, ok := latest.Get(v, user); ok {
		return list
	}
	list, _ := salesFrom(v, user, "")
	return list
}

// salesFrom returns a page of a user's sales, sorted by their positions as texts, and where the next begins.
func salesFrom(v app.View, user, at string) (list []sale, next string) {
	for at, s := range sales.In(user).From(v, at) {
		if len(list) == page {
			return list, at
		}
		list = append(list, s)
	}
	return list, ""
}

type offer struct {
	item
	Left int `json:"left"`
	Held int `json:"held"` // in all carts
}

// Ask answers "shelves?user=KEY" with what there is, and with the user's cart and last purchases. With
// "&from=" it lists all purchases instead, page by page: next is the from of the next page.
func (Shop) Ask(v app.View, _ string, args url.Values) (any, error) {
	var answer struct {
		Offers []offer `json:"offers"`
		Cart   cart    `json:"cart"`
		Sales  []sale  `json:"sales"`
		Next   string  `json:"next,omitempty"`
	}
	for i, item := range catalogue {
		answer.Offers = append(answer.Offers, offer{item: item, Left: left(v, i), Held: held(v, i)})
	}
	user := args.Get("user")
	answer.Cart, _ = carts.Get(v, user)
	if args.Has("from") {
		answer.Sales, answer.Next = salesFrom(v, user, args.Get("from"))
	} else {
		answer.Sales = lastSales(v, user)
	}
	return answer, nil
}

//go:embed *.html *.css *.js
var pages embed.FS

// Pages returns the web page.
func (Shop) Pages() fs.FS { return pages }
