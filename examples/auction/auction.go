// Package auction sells to the highest of sealed bids, at the second price. Bidders seal their amounts to the statement
// that the lot is closed, so nobody reads one before the cluster has signed that.
package auction

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"abad/app"
)

// Auction is the application.
type Auction struct{}

const (
	gift       = 1000 // drachmas that everybody begins with
	maxDeposit = 500
	leastBid   = 1 // and the price if there is no second bid

	maxLots      = 12 // a page gets them all
	maxBids      = 32 // on a lot; to open one takes each host a millisecond
	maxTitle     = 60 // characters
	leastSeconds = 10
	maxSeconds   = 600

	envelopeSize = 200 // of a text below 64 bytes
)

// A lot is open, then closed until the certificate comes, and then done.
const (
	open   = "open"
	closed = "closed" // also the value of the statement
	done   = "done"
)

type lot struct {
	ID      string    `json:"id"` // position of the offer in the log
	Title   string    `json:"title"`
	Seller  string    `json:"seller"`
	Seconds int64     `json:"seconds"`
	Round   int64     `json:"round"` // from 1
	Until   time.Time `json:"until"`
	State   string    `json:"state"`
	Bids    []bid     `json:"bids,omitempty"` // the earliest first

	Reopenings  uint64 `json:"reopenings,omitempty"` // of the log at the close; in the answer about an open lot, now
	Certificate []byte `json:"certificate,omitempty"`
	Winner      string `json:"winner,omitempty"`
	Price       int64  `json:"price,omitempty"`
}

// topic is that of the statement. Each round has its own, and a new one if the log is reopened: the dropped blocks may
// have closed this lot, or another one at the same position.
func (l lot) topic() string {
	if l.Reopenings > 0 {
		return fmt.Sprintf("%s/%d/%d", l.ID, l.Round, l.Reopenings)
	}
	return fmt.Sprintf("%s/%d", l.ID, l.Round)
}

// shown returns a lot with the topic to which bids have to be sealed.
func shown(v app.View, id string) lot {
	l, _ := lots.Get(v, id)
	if l.State == open {
		l.Reopenings = app.Reopenings(v)
	}
	return l
}

type bid struct {
	User     string    `json:"user"`
	Block    uint64    `json:"block"`
	Time     time.Time `json:"time"`
	Deposit  int64     `json:"deposit"`
	Envelope []byte    `json:"envelope"`

	Reopenings uint64 `json:"reopenings,omitempty"` // of the log when the bid was taken

	Amount int64  `json:"amount,omitempty"`
	Void   string `json:"void,omitempty"` // why it does not count
}

const (
	lots   = app.Table[lot]("lot")        // by id
	order  = app.Table[[]string]("order") // "": the ids of the lots, the oldest first
	purses = app.Table[int64]("purse")    // by user, unless it is the gift; deposits are not in it
)

// command is what users send, and what Wake and Reveal give back.
type command struct {
	Do       string
	Title    string `json:",omitempty"`
	Seconds  int64  `json:",omitempty"`
	Lot      string `json:",omitempty"`
	Round    int64  `json:",omitempty"`
	Envelope []byte `json:",omitempty"`
}

func (Auction) Apply(tx *app.Tx, c app.Command) (any, error) {
	var do command
	if err := c.Decode(&do); err != nil {
		return nil, err
	}
	if do.Do == "offer" {
		return offer(tx, c, strings.TrimSpace(do.Title), do.Seconds)
	}
	l, ok := lots.Get(tx, do.Lot)
	running := ok && l.State == open && l.Round == do.Round
	switch {
	case c.Certificate != nil: // from Reveal: users cannot send this
		settle(tx, c, &l)
	case c.From == "" && !running:
		return nil, nil // the seller was faster than the clock
	case do.Do != "bid" && do.Do != "close":
		return nil, errors.New("offer, bid, or close")
	case !ok:
		return nil, errors.New("there is no such lot")
	case !running:
		return nil, &app.Refused{Code: "too_late", Text: "too late: the lot is closed"}
	case do.Do == "bid":
		if err := take(tx, c, &l, do.Envelope); err != nil {
			return nil, err
		}
	case c.From != "" && c.From != l.Seller:
		return nil, errors.New("only the seller can close a lot early")
	case slices.ContainsFunc(l.Bids, func(b bid) bool { return tx.CheckEnvelope(b.Envelope) != nil || b.Reopenings != app.Reopenings(tx) }):
		again(tx, c, &l) // the key or the topic has changed, and later bids must not win for that
	default:
		l.State, l.Reopenings = closed, app.Reopenings(tx)
		tx.Reveal(l.topic(), []byte(closed), command{Do: "settle", Lot: l.ID})
	}
	lots.Put(tx, l.ID, l)
	return nil, nil
}

// offer puts up a lot, and returns its id.
func offer(tx *app.Tx, c app.Command, title string, seconds int64) (any, error) {
	if title == "" || utf8.RuneCountInString(title) > maxTitle {
		return nil, fmt.Errorf("a title has 1 to %d characters", maxTitle)
	}
	if seconds < leastSeconds || seconds > maxSeconds {
		return nil, fmt.Errorf("a lot is open for %d to %d seconds", leastSeconds, maxSeconds)
	}
	ids, _ := order.Get(tx, "")
	if len(ids) >= maxLots {
		// One that was closed early stays until its wake-up has come, or anybody could pile these up.
		i := slices.IndexFunc(ids, func(id string) bool {
			l, _ := lots.Get(tx, id)
			return l.State == done && !c.Time.Before(l.Until)
		})
		if i < 0 {
			return nil, fmt.Errorf("there are %d lots already: wait until the time of one is over", maxLots)
		}
		lots.Delete(tx, ids[i])
		ids = slices.Delete(ids, i, i+1)
	}
	l := lot{ID: c.At.String(), Title: title, Seller: c.From, Seconds: seconds}
	begin(tx, c, &l)
	lots.Put(tx, l.ID, l)
	order.Put(tx, "", append(ids, l.ID))
	return l.ID, nil
}

// begin opens the next round.
func begin(tx *app.Tx, c app.Command, l *lot) {
	l.Round++
	l.State, l.Bids, l.Until = open, nil, c.Time.Add(time.Duration(l.Seconds)*time.Second)
	tx.Wake(l.Until, command{Do: "close", Lot: l.ID, Round: l.Round})
}

// again offers a lot anew, because its bids cannot be opened.
func again(tx *app.Tx, c app.Command, l *lot) {
	for _, b := range l.Bids {
		pay(tx, b.User, b.Deposit)
	}
	begin(tx, c, l)
}

// take takes a bid, in place of its bidder's earlier one.
//
// It takes a deposit too. Everybody can read the bids a moment before they are counted, and one who did not like them could
// spend his money elsewhere. The deposit does not depend on the amount, so it tells nothing.
//
// It does not refuse copies: a faulty node could put its copy in front of the original.
func take(tx *app.Tx, c app.Command, l *lot, envelope []byte) error {
	if c.From == l.Seller {
		return errors.New("this is your own lot")
	}
	if err := tx.CheckEnvelope(envelope); errors.Is(err, app.ErrOtherKey) {
		return errors.New("the bid is not sealed to the key that the cluster has now: bid again")
	} else if err != nil || len(envelope) != envelopeSize {
		return fmt.Errorf("a bid is an envelope of %d bytes", envelopeSize)
	}
	if i := slices.IndexFunc(l.Bids, func(b bid) bool { return b.User == c.From }); i >= 0 {
		pay(tx, c.From, l.Bids[i].Deposit)
		l.Bids = slices.Delete(l.Bids, i, i+1)
	}
	if len(l.Bids) >= maxBids {
		return fmt.Errorf("a lot takes %d bids", maxBids)
	}
	deposit := min(purse(tx, c.From), maxDeposit)
	if deposit < leastBid {
		return errors.New("you have nothing left for a deposit")
	}
	pay(tx, c.From, -deposit)
	l.Bids = append(l.Bids, bid{User: c.From, Block: c.At.Block, Time: c.Time, Deposit: deposit, Envelope: envelope, Reopenings: app.Reopenings(tx)})
	return nil
}

func purse(v app.View, user string) int64 {
	if has, ok := purses.Get(v, user); ok {
		return has
	}
	return gift
}

func pay(tx *app.Tx, to string, amount int64) {
	if has := purse(tx, to) + amount; has == gift {
		purses.Delete(tx, to)
	} else {
		purses.Put(tx, to, has)
	}
}

// Ask answers "floor?user=KEY" with the user's money and all lots, the oldest first, and "lot?id=ID" with one lot.
func (Auction) Ask(v app.View, path string, args url.Values) (any, error) {
	if path == "lot" {
		return shown(v, args.Get("id")), nil
	}
	ids, _ := order.Get(v, "")
	list := make([]lot, len(ids))
	for i, id := range ids {
		list[i] = shown(v, id)
	}
	return map[string]any{"purse": purse(v, args.Get("user")), "maxDeposit": maxDeposit, "lots": list}, nil
}

//go:embed *.html *.css *.js
var pages embed.FS

// Pages returns the web page.
func (Auction) Pages() fs.FS { return pages }
