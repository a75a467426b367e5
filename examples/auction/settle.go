package auction

import (
	"bytes"
	"errors"
	"slices"
	"strconv"

	"abad/app"
)

// Why a bid is void.
const (
	garbled   = "garbled" // it does not open in its bidder's name
	copied    = "copied"  // nor does this, but it does in another's
	senseless = "senseless"
	uncovered = "uncovered" // above its deposit
)

// settle opens the bids, gives the deposits back, and sells the lot.
func settle(tx *app.Tx, c app.Command, l *lot) {
	if len(l.Bids) > 0 { // all are sealed to the key that the cluster had at the close
		if _, err := c.Open(l.Bids[0].User, l.Bids[0].Envelope); errors.Is(err, app.ErrOtherKey) {
			again(tx, c, l)
			return
		}
	}
	for i := range l.Bids {
		b := &l.Bids[i]
		b.Amount, b.Void = read(c, *b)
		pay(tx, b.User, b.Deposit)
	}
	var best, second int64
	for i, b := range l.Bids {
		original := func(o bid) bool { return o.Void != garbled && o.Void != copied && bytes.Equal(o.Envelope, b.Envelope) }
		switch {
		case b.Void == garbled && slices.ContainsFunc(l.Bids, original):
			l.Bids[i].Void = copied
		case b.Void != "":
		case b.Amount > best: // of equal ones, the earlier stays
			l.Winner, best, second = b.User, b.Amount, best
		default:
			second = max(second, b.Amount)
		}
	}
	l.State, l.Certificate = done, c.Certificate
	if l.Winner != "" {
		l.Price = max(second, leastBid)
		pay(tx, l.Winner, -l.Price)
		pay(tx, l.Seller, l.Price)
	}
}

// read opens a bid, whose text is a decimal number.
func read(c app.Command, b bid) (amount int64, void string) {
	text, err := c.Open(b.User, b.Envelope)
	if err != nil {
		return 0, garbled
	}
	switch amount, err = strconv.ParseInt(string(text), 10, 32); {
	case err != nil || amount < leastBid:
		return 0, senseless
	case amount > b.Deposit:
		return amount, uncovered
	}
	return amount, ""
}
