package shop

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"abad/app"
	"abad/app/apptest"
	"abad/internal/testing/tier"
)

func TestShop(t *testing.T) {
	run := apptest.New(t, Shop{})
	do := func(user, what, item, want string) {
		t.Helper()
		got, err := run.Do(user, command{Do: what, Item: item})
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, want) {
			t.Errorf("%s: %s %s: %s, want %s", user, what, item, got, want)
		}
	}
	do("alice", "take", "amphora", `"items":[0,0,1]`)
	do("bob", "take", "amphora", "somebody was faster")
	run.Pass(hold / 2)
	do("alice", "take", "oil", `"items":[1,0,1]`) // she has ten more minutes
	run.Pass(hold / 2)
	do("bob", "take", "amphora", "somebody was faster")
	run.Pass(hold)
	do("bob", "take", "amphora", `"items":[0,0,1]`)
	do("alice", "buy", "", "your cart is empty")
	do("alice", "expire", "", "take, return, or buy")
	do("bob", "buy", "", `"price":450`)
	do("alice", "take", "amphora", "somebody was faster")
	run.Pass(restock)
	do("alice", "take", "amphora", `"items":[0,0,1]`)
	do("alice", "take", "moon", "no such thing")
	do("alice", "return", "", "null")
	do("bob", "take", "amphora", `"items":[0,0,1]`)
}

// watched counts the wake-ups of a shop, which has rules 0 while old is set.
type watched struct {
	Shop
	old   bool
	woken int
}

func (w *watched) Apply(tx *app.Tx, c app.Command) (any, error) {
	if c.From == "" {
		w.woken++
	}
	if w.old {
		c.Rules = 0
	}
	return w.Shop.Apply(tx, c)
}

func oilLeft(run *apptest.Run) (n int) {
	run.Read(func(v app.View) { n = left(v, 0) })
	return n
}

// Six buyers have the last six in their carts. One delivery comes, also if each has ordered one under rules 0.
func TestOneDelivery(t *testing.T) {
	for _, old := range []bool{false, true} {
		shop := &watched{old: old}
		run := apptest.New(t, shop)
		for _, what := range []string{"take", "buy"} {
			for i := range catalogue[0].Comes {
				if _, err := run.Do(fmt.Sprint("user", i), command{Do: what, Item: "oil"}); err != nil {
					t.Fatal(err)
				}
			}
		}
		shop.old = false
		run.Pass(2 * restock)
		if n := oilLeft(run); n != catalogue[0].Comes || !old && shop.woken != 1 {
			t.Errorf("old: %v: %d have come, by %d wake-ups", old, n, shop.woken)
		}
	}
}

func TestWakeUpsDoNotPileUp(t *testing.T) {
	shop := &watched{}
	run := apptest.New(t, shop)
	for i := range 100 {
		run.Do(fmt.Sprint("user", i), command{Do: "take", Item: "oil"})
		run.Do(fmt.Sprint("user", i), command{Do: "return"})
	}
	run.Do("alice", command{Do: "take", Item: "oil"})
	run.Pass(hold)
	if n := oilLeft(run); shop.woken != 1 || n != catalogue[0].Comes {
		t.Errorf("%d wake-ups, and %d are left", shop.woken, n)
	}
}

// Rules 0 have left more things than one sweep can put back.
func TestManyCartsAreSwept(t *testing.T) {
	shop := &watched{old: true}
	run := apptest.New(t, shop)
	everybody := func(n int, what string) {
		for i := range n {
			run.Do(fmt.Sprint("user", i), command{Do: what, Item: "oil"})
		}
	}
	for oilLeft(run) <= maxSwept {
		n := oilLeft(run)
		everybody(n, "take")
		everybody(n, "buy")
		run.Pass(2 * hold)
	}
	all := oilLeft(run)
	shop.old = false
	everybody(maxSwept+1, "take")
	for _, want := range []int{all - 1, all} {
		if run.Pass(2 * hold); oilLeft(run) != want {
			t.Errorf("%d are left, not %d", oilLeft(run), want)
		}
	}
}

func TestSalesComeInPages(t *testing.T) {
	run := apptest.New(t, Shop{})
	var bought []string
	ask := func(args string) (places []string, next string) {
		var answer struct {
			Sales []sale
			Next  string
		}
		text, err := run.Ask("shelves", "user=alice"+args)
		if err != nil || json.Unmarshal([]byte(text), &answer) != nil {
			t.Fatal(text, err)
		}
		for _, s := range answer.Sales {
			places = append(places, s.At)
		}
		return places, answer.Next
	}
	for len(bought) <= page {
		run.Pass(restock)
		run.Do("alice", command{Do: "take", Item: "oil"})
		var s sale
		if text, err := run.Do("alice", command{Do: "buy"}); err != nil || json.Unmarshal([]byte(text), &s) != nil {
			t.Fatal(text, err)
		}
		bought = append(bought, s.At)
		if last, _ := ask(""); !slices.Equal(last, bought[max(0, len(bought)-page):]) {
			t.Fatalf("%v of %v", last, bought)
		}
	}
	first, next := ask("&from=")
	second, end := ask("&from=" + next)
	if slices.Sort(bought); len(first) != page || end != "" || !slices.Equal(append(first, second...), bought) {
		t.Errorf("%v and %v of %v", first, second, bought)
	}
}

func anyCommand(r *rand.Rand) (string, any) {
	what := []string{"take", "take", "take", "take", "buy", "buy", "return", "expire", "deliver", "sweep"}[r.IntN(10)]
	return []string{"alice", "bob", "carol"}[r.IntN(3)], command{Do: what, Item: []string{"oil", "honey", "amphora", "moon"}[r.IntN(4)], User: "bob"}
}

// stockIsRight compares the state with what buyers were told, and with what the supplier has promised: one
// delivery, a minute after the last one was sold. The shop's own books cannot tell that.
func stockIsRight(v app.View, happened []apptest.Event) error {
	for i, item := range catalogue {
		stock, due := item.Comes, time.Time{}
		for _, e := range happened {
			if stock == 0 && !e.Time.Before(due) {
				stock = item.Comes
			}
			var s sale
			if e.From == "" || e.Refused || json.Unmarshal([]byte(e.Result), &s) != nil || s.Price == 0 || s.Items[i] == 0 {
				continue
			}
			if booked, _ := sales.In(e.From).Get(v, s.At); booked != s {
				return errors.New("a sale is not in the books: " + e.Result)
			}
			stock, due = stock-s.Items[i], e.Time.Add(restock)
		}
		if left(v, i) < 0 || left(v, i)+held(v, i) != stock {
			return fmt.Errorf("%s: %d are left and %d in carts, and there should be %d", item.ID, left(v, i), held(v, i), stock)
		}
	}
	return nil
}

func TestNothingIsSoldTwice(t *testing.T) {
	tier.Slow(t)
	apptest.Audit(t, func() app.App { return Shop{} }, anyCommand, stockIsRight)
}

// quiet keeps a test's complaints.
type quiet struct {
	testing.TB
	said []string
}

func (q *quiet) Errorf(format string, args ...any) {
	q.said = append(q.said, fmt.Sprintf(format, args...))
}

func TestInvariantSeesTheDeliveriesOfRules0(t *testing.T) {
	q := &quiet{TB: t}
	apptest.Audit(q, func() app.App { return &watched{old: true} }, anyCommand, stockIsRight)
	if said := strings.Join(q.said, "\n"); !strings.Contains(said, "there should be") {
		t.Errorf("the check says %q", said)
	}
}
