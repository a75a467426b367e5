package auction

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/app"
	"abad/app/apptest"
	"abad/internal/testing/tier"
	"abad/seal"
)

// sale is an auction in which sam has put up one lot for a minute.
type sale struct {
	*apptest.Run
	t  *testing.T
	id string
}

func newSale(t *testing.T) sale { return sale{Run: apptest.New(t, Auction{}), t: t}.another(60) }

func (s sale) another(seconds int64) sale {
	s.t.Helper()
	s.id = strings.Trim(s.must("sam", command{Do: "offer", Title: "A lyre", Seconds: seconds}), `"`)
	return s
}

func (s sale) must(from string, do command) string {
	s.t.Helper()
	result, err := s.Do(from, do)
	if err != nil {
		s.t.Fatalf("%s, %s: %v", from, do.Do, err)
	}
	return result
}

func (s sale) refused(from string, do command, why string) {
	s.t.Helper()
	if _, err := s.Do(from, do); err == nil || !strings.Contains(err.Error(), why) {
		s.t.Errorf("%s, %s: %v, and not %q", from, do.Do, err, why)
	}
}

func (s sale) lot() (l lot) {
	s.Read(func(v app.View) { l = shown(v, s.id) })
	return l
}

func (s sale) purse(user string) (has int64) {
	s.Read(func(v app.View) { has = purse(v, user) })
	return has
}

func bidOn(l lot, owner, text string) command {
	return command{Do: "bid", Lot: l.ID, Round: l.Round, Envelope: apptest.Envelope(l.topic(), []byte(closed), owner, []byte(text))}
}

// toOtherKey changes the id of the key.
func toOtherKey(do command) command {
	do.Envelope[len("abad/envelope/v1")] ^= 1
	return do
}

// bid takes bids like "ann:70 bob:50".
func (s sale) bid(bids string) {
	s.t.Helper()
	for b := range strings.FieldsSeq(bids) {
		user, text, _ := strings.Cut(b, ":")
		l := s.lot()
		s.must(user, command{Do: "bid", Lot: l.ID, Round: l.Round, Envelope: s.Envelope(l.topic(), []byte(closed), user, []byte(text))})
	}
}

// end lets the time run out, and compares the winner, the price and the reasons for void bids.
func (s sale) end(want string) {
	s.t.Helper()
	s.Pass(time.Minute)
	s.Pass(0)
	l := s.lot()
	got := fmt.Sprint(l.State, " ", cmp.Or(l.Winner, "nobody"), " ", l.Price)
	for _, b := range l.Bids {
		if b.Void != "" {
			got += " " + b.User + ":" + b.Void
		}
	}
	if got != want {
		s.t.Errorf("%s, and not %s", got, want)
	}
}

// The log is reopened without the blocks that have closed a lot. Everybody has the certificate from these.
func TestCertificateOfDroppedBlocksOpensNoNewBid(t *testing.T) {
	dropped := newSale(t)
	dropped.end("done nobody 0")
	certificate := dropped.lot().Certificate

	s := newSale(t)
	s.bid("ann:70")
	if _, err := seal.Envelope(s.lot().Bids[0].Envelope).Open(certificate, "ann"); err != nil {
		t.Fatalf("the two logs do not have the same lot: %v", err)
	}
	s.Reopen()
	s.bid("bob:71")
	if text, err := seal.Envelope(s.lot().Bids[1].Envelope).Open(certificate, "bob"); err == nil {
		t.Errorf("everybody reads the bid of %s", text)
	}
	s.end("open nobody 0") // bob may have read ann's bid
	if s.purse("ann") != gift || s.purse("bob") != gift {
		t.Errorf("ann has %d, and bob %d", s.purse("ann"), s.purse("bob"))
	}
	s.bid("ann:90 bob:80")
	s.end("done ann 80")
}

// The close is in the blocks that stay, and its certificate comes later.
func TestClosedLotOutlastsAReopening(t *testing.T) {
	s := newSale(t)
	s.bid("ann:70 bob:50")
	s.must("sam", command{Do: "close", Lot: s.id, Round: 1})
	s.Reopen()
	s.end("done ann 50")
}

func TestWhoWinsAndPays(t *testing.T) {
	for bids, want := range map[string]string{
		"":                               "done nobody 0",
		"ann:70":                         "done ann 1",
		"ann:70 bob:90 cy:80":            "done bob 80",
		"ann:90 bob:70 cy:80":            "done ann 80",
		"ann:70 bob:70":                  "done ann 70",
		"ann:90 bob:70 ann:70":           "done bob 70",
		"ann:500 bob:501 cy:9":           "done ann 9 bob:uncovered",
		"ann:0 bob:-5 cy:lots di: eve:1": "done eve 1 ann:senseless bob:senseless cy:senseless di:senseless",
	} {
		s := newSale(t)
		s.bid(bids)
		s.end(want)
		l := s.lot()
		for _, user := range []string{"ann", "bob", "cy", "sam"} {
			if want := gift + map[string]int64{l.Winner: -l.Price, "sam": l.Price}[user]; s.purse(user) != want {
				t.Errorf("%s: %s has %d, not %d", bids, user, s.purse(user), want)
			}
		}
	}
}

func TestACopyIsVoidAlsoInFront(t *testing.T) {
	s := newSale(t)
	anns, broken := bidOn(s.lot(), "ann", "70"), bidOn(s.lot(), "bob", "90")
	broken.Envelope[envelopeSize-1] ^= 1
	s.must("eve", anns)
	s.must("ann", anns)
	s.must("bob", broken)
	s.must("cy", broken)
	s.end("done ann 1 eve:copied bob:garbled cy:garbled")
}

func TestAnEnvelopeIsForOneLot(t *testing.T) {
	s := newSale(t)
	other := bidOn(s.another(600).lot(), "ann", "70")
	other.Lot = s.id
	s.must("ann", other)
	s.end("done nobody 0 ann:garbled")
}

// Between the signature and its call, everybody can read the bids.
func TestNoBidAfterTheClose(t *testing.T) {
	s := newSale(t)
	s.bid("ann:70 bob:60")
	s.Pass(time.Minute)
	if l := s.lot(); l.State != closed || l.Bids[0].Amount != 0 {
		t.Fatalf("%+v", l)
	}
	s.refused("ann", bidOn(s.lot(), "ann", "0"), "too late")
	// The page matches the code, and that of release 34f4a9ca how the text begins.
	_, err := s.Do("eve", bidOn(s.lot(), "eve", "71"))
	if late, ok := err.(*app.Refused); !ok || late.Code != "too_late" || !strings.HasPrefix(late.Text, "too late") {
		t.Errorf("%#v", err)
	}
	s.end("done ann 60")
}

func TestMoneyCannotBeSpentTwice(t *testing.T) {
	s := newSale(t)
	s.bid("ann:500 bob:500")
	for _, price := range []string{"300", "200"} { // she has 500 for the first, and 200 for the second
		other := s.another(600)
		other.bid("ann:" + price + " cy:" + price)
		other.must("sam", command{Do: "close", Lot: other.id, Round: 1})
		s.Pass(0)
	}
	s.refused("ann", bidOn(s.another(600).lot(), "ann", "1"), "nothing left")
	s.end("done ann 500")
	if s.purse("ann") != 0 {
		t.Errorf("ann has %d", s.purse("ann"))
	}
}

func TestAnotherKey(t *testing.T) {
	offeredAgain := func(s sale, first lot) {
		s.t.Helper()
		if l := s.lot(); l.State != open || l.topic() == first.topic() || len(l.Bids) > 0 || s.purse("ann") != gift {
			s.t.Fatalf("%+v, and ann has %d", l, s.purse("ann"))
		}
		s.refused("ann", bidOn(first, "ann", "70"), "too late")
		s.bid("ann:70 eve:1")
		s.end("done ann 1")
	}
	t.Run("between two bids gives the later one no bargain", func(t *testing.T) {
		s := newSale(t)
		first := s.lot()
		s.bid("ann:70")
		s.NewKey()
		s.refused("bob", bidOn(first, "bob", "90"), "bid again")
		s.bid("eve:1")
		s.end("open nobody 0")
		offeredAgain(s, first)
	})
	t.Run("between the close and the certificate", func(t *testing.T) {
		s := newSale(t)
		first := s.lot()
		s.bid("ann:70")
		s.must("sam", command{Do: "close", Lot: s.id, Round: 1})
		s.NewKey()
		s.Pass(0)
		offeredAgain(s, first)
	})
	t.Run("that a bidder pretends buys no second try", func(t *testing.T) {
		s := newSale(t)
		s.refused("eve", toOtherKey(bidOn(s.lot(), "eve", "1")), "bid again")
		s.bid("ann:70")
		s.end("done ann 1")
	})
}

func TestRefusals(t *testing.T) {
	s := newSale(t)
	s.refused("sam", bidOn(s.lot(), "sam", "70"), "your own")
	s.refused("ann", command{Do: "close", Lot: s.id, Round: 1}, "only the seller")
	s.refused("sam", command{Do: "settle", Lot: s.id, Round: 1}, "offer, bid, or close")
	s.refused("ann", command{Do: "bid", Lot: "0.0"}, "no such lot")
	s.refused("ann", command{Do: "bid", Lot: s.id, Round: 1, Envelope: make([]byte, envelopeSize)}, "an envelope")
	s.refused("ann", bidOn(s.lot(), "ann", strings.Repeat("0", 64)), "an envelope")
	s.must("sam", command{Do: "offer", Title: strings.Repeat("ü", maxTitle), Seconds: leastSeconds})
	for _, title := range []string{" ", strings.Repeat("ü", maxTitle+1)} {
		s.refused("sam", command{Do: "offer", Title: title, Seconds: 60}, "a title")
	}
	for _, seconds := range []int64{leastSeconds - 1, maxSeconds + 1} {
		s.refused("sam", command{Do: "offer", Title: "A lyre", Seconds: seconds}, "seconds")
	}
}

func TestLimits(t *testing.T) {
	s := newSale(t)
	for i := range maxBids {
		s.bid(fmt.Sprintf("u%d:%d", i, i+1))
	}
	s.refused("ann", bidOn(s.lot(), "ann", "70"), "a lot takes")
	s.bid("u0:70")
	for range maxLots - 1 {
		other := s.another(maxSeconds)
		s.must("sam", command{Do: "close", Lot: other.id, Round: 1})
	}
	s.Pass(0)
	one := command{Do: "offer", Title: "One more", Seconds: 60}
	s.refused("sam", one, "lots already")
	s.end(fmt.Sprint("done u0 ", maxBids))
	s.must("sam", one)
	if s.lot().ID != "" {
		t.Error("the oldest lot is still there")
	}
}

// observed notes the lots that are offered, so that a test can bid on them.
type observed struct {
	Auction
	ids *[]string
}

func (o observed) Apply(tx *app.Tx, c app.Command) (any, error) {
	result, err := o.Auction.Apply(tx, c)
	if id, ok := result.(string); ok && !slices.Contains(*o.ids, id) {
		*o.ids = append(*o.ids, id)
	}
	return result, err
}

// No money comes or goes, and each lot ends as the bids that were taken say.
func TestAudit(t *testing.T) {
	tier.Slow(t)
	users, ids := []string{"ann", "bob", "cy", "di", "eve"}, []string{"none"}
	amounts := map[string]int64{} // by owner and envelope
	var last command
	random := func(r *rand.Rand) (string, any) {
		from, l := users[r.IntN(len(users))], lot{ID: ids[max(0, len(ids)-1-r.IntN(2))], Round: int64(1 + r.IntN(8)/7)}
		switch r.IntN(12) {
		case 0:
			return from, command{Do: "offer", Title: "A lyre", Seconds: int64(r.IntN(100))}
		case 1:
			return from, command{Do: "close", Lot: l.ID, Round: l.Round}
		case 2:
			return from, last
		case 3:
			return from, toOtherKey(bidOn(l, from, "5"))
		}
		amount := int64(r.IntN(13) * 50)
		last = bidOn(l, from, fmt.Sprint(amount))
		amounts[from+string(last.Envelope)] = amount
		return from, last
	}
	sold := map[string]bool{}
	apptest.Audit(t, func() app.App { return observed{ids: &ids} }, random, func(v app.View, events []apptest.Event) error {
		var sum int64
		for _, user := range users {
			if sum += purse(v, user); purse(v, user) < 0 {
				return fmt.Errorf("%s has %d", user, purse(v, user))
			}
		}
		for id, l := range lots.All(v) {
			for _, b := range l.Bids {
				if l.State != done {
					sum += b.Deposit
				}
			}
			if l.State == done && !sold[id] {
				sold[id] = true
				if winner, price := expected(l, events, amounts); l.Winner != winner || l.Price != price {
					return fmt.Errorf("lot %s goes to %q for %d, and not to %q for %d", id, l.Winner, l.Price, winner, price)
				}
			}
		}
		if sum != gift*int64(len(users)) {
			return fmt.Errorf("there are %d drachmas", sum)
		}
		return nil
	})
	if len(sold) < 2*maxLots {
		t.Errorf("only %d lots have ended", len(sold))
	}
}

// expected computes the end of a lot from the commands that were taken, and from what was sealed in them.
func expected(l lot, events []apptest.Event, amounts map[string]int64) (winner string, price int64) {
	var taken []bid
	for _, e := range events {
		var do command
		if e.Refused || !bytes.Contains(e.Body, []byte(`"`+l.ID+`"`)) || json.Unmarshal(e.Body, &do) != nil || do.Do != "bid" || do.Round != l.Round {
			continue
		}
		taken = slices.DeleteFunc(taken, func(b bid) bool { return b.User == e.From })
		taken = append(taken, bid{User: e.From, Amount: amounts[e.From+string(do.Envelope)]})
	}
	taken = slices.DeleteFunc(taken, func(b bid) bool {
		return b.Amount < leastBid || slices.ContainsFunc(l.Bids, func(o bid) bool { return o.User == b.User && o.Deposit < b.Amount })
	})
	if len(taken) == 0 {
		return "", 0
	}
	slices.SortStableFunc(taken, func(a, b bid) int { return cmp.Compare(b.Amount, a.Amount) })
	return taken[0].User, append(taken, bid{Amount: leastBid})[1].Amount
}
