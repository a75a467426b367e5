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
	"strings"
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
	shelves = app.Table[int]("shelf") // by item: how many are left
	carts   = app.Table[cart]("cart") // by user
	sales   = app.Table[sale]("sale") // by user/position in the log
	came    = app.Table[int]("came")  // by item: further deliveries
)

const (
	hold    = 10 * time.Minute // after the last thing was put into the cart
	restock = time.Minute      // after the last one was sold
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
	case do.Do == "expire" && c.From == "": // from Wake: users cannot send this
		late, _ := carts.Get(tx, do.User)
		if c.Time.Before(late.Until) {
			return nil, nil // the user has taken something else since
		}
		return nil, putBack(tx, do.User, late)
	case do.Do == "deliver" && c.From == "":
		return nil, deliver(tx, do.Item)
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
	tx.Wake(mine.Until, command{Do: "expire", User: c.From})
	return mine, nil
}

// left returns how many of an item anybody can take.
func left(v app.View, i int) int {
	if n, ok := shelves.Get(v, catalogue[i].ID); ok {
		return n
	}
	return catalogue[i].Comes // nobody has taken any yet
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
	for i, item := range catalogue {
		s.Price += mine.Items[i] * item.Price
		if mine.Items[i] > 0 && left(tx, i) == 0 {
			tx.Wake(c.Time.Add(restock), command{Do: "deliver", Item: item.ID})
		}
	}
	if s.Price == 0 {
		return nil, errors.New("your cart is empty")
	}
	sales.Put(tx, c.From+"/"+s.At, s)
	carts.Delete(tx, c.From)
	tx.Say("sale/"+s.At, fmt.Appendf(nil, "%s paid %d", c.From, s.Price)) // a receipt that the cluster signs
	return s, nil
}

func deliver(tx *app.Tx, id string) error {
	for i, item := range catalogue {
		if item.ID == id {
			shelves.Put(tx, id, left(tx, i)+item.Comes)
			n, _ := came.Get(tx, id)
			came.Put(tx, id, n+item.Comes)
		}
	}
	return nil
}

type offer struct {
	item
	Left int `json:"left"`
	Held int `json:"held"` // in all carts
}

// Ask answers "shelves?user=KEY" with what there is, and with the user's cart and purchases.
func (Shop) Ask(v app.View, _ string, args url.Values) (any, error) {
	var answer struct {
		Offers []offer `json:"offers"`
		Cart   cart    `json:"cart"`
		Sales  []sale  `json:"sales"`
	}
	for i, item := range catalogue {
		answer.Offers = append(answer.Offers, offer{item: item, Left: left(v, i)})
	}
	for _, c := range carts.All(v) {
		for i, n := range c.Items {
			answer.Offers[i].Held += n
		}
	}
	user := args.Get("user")
	answer.Cart, _ = carts.Get(v, user)
	for key, s := range sales.From(v, user+"/") {
		if !strings.HasPrefix(key, user+"/") {
			break
		}
		answer.Sales = append(answer.Sales, s)
	}
	return answer, nil
}

//go:embed *.html *.css *.js
var pages embed.FS

// Pages returns the web page.
func (Shop) Pages() fs.FS { return pages }
