package apptest_test

import (
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"net/url"
	"strings"
	"testing"
	"time"

	"abad/app"
	"abad/app/apptest"
	"abad/internal/testing/tier"
)

// kiosk has one paper, and orders the next when that is sold. It can have one mistake.
type kiosk struct{ mistake string }

const stock = app.Table[int64]("stock") // "papers", "came", "sold", and "alarm" while one is set

func (k kiosk) Apply(tx *app.Tx, c app.Command) (any, error) {
	var do struct {
		Do  string
		Tip int64
	}
	if err := c.Decode(&do); err != nil {
		return nil, err
	}
	add := func(id string, n int64) int64 {
		old, _ := stock.Get(tx, id)
		stock.Put(tx, id, old+n)
		return old + n
	}
	order := func(what string) { tx.Wake(c.Time.Add(time.Second), map[string]string{"Do": what}) }
	switch k.mistake {
	case "int":
		var small struct {
			Do  string
			Tip int
		}
		if err := c.Decode(&small); err != nil {
			return nil, err
		}
		small.Tip = min(max(small.Tip, 0), 10) // too late
	case "iterator":
		next, _ := iter.Pull2(stock.All(tx))
		next()
	case "":
		next, stop := iter.Pull2(stock.All(tx))
		next()
		stop()
	}
	switch do.Do {
	case "buy":
		if add("papers", -1) < -1 { // the first one is there without a delivery
			if k.mistake == "reason" {
				return nil, fmt.Errorf("sold out at %v", time.Now())
			}
			return nil, errors.New("sold out")
		}
		if order("deliver"); k.mistake == "deliveries" && add("sold", 0) == 5 {
			order("deliver")
		}
		return add("sold", 1), nil
	case "deliver":
		add("papers", 1)
		add("came", 1)
	case "look":
		if set, _ := stock.Get(tx, "alarm"); set == 0 || k.mistake == "pile" {
			stock.Put(tx, "alarm", 1)
			order("alarm")
		}
	case "alarm":
		if stock.Put(tx, "alarm", 0); k.mistake == "multiply" {
			order("alarm")
			order("alarm")
		}
	}
	return nil, nil
}

func (k kiosk) Ask(v app.View, _ string, _ url.Values) (any, error) {
	if next, _ := iter.Pull2(stock.All(v)); k.mistake == "question" {
		next()
	}
	return nil, nil
}

func customers(r *rand.Rand) (string, any) {
	return users[r.IntN(len(users))], map[string]any{"Do": []string{"buy", "look"}[r.IntN(2)], "Tip": r.IntN(3)}
}

// noMoreThanWasSold knows what the state cannot: what customers were told.
func noMoreThanWasSold(v app.View, happened []apptest.Event) error {
	came, _ := stock.Get(v, "came")
	sold := int64(0)
	for _, e := range happened {
		if !e.Refused && e.From != "" && e.Result != "null" {
			sold++
		}
	}
	if came > sold {
		return fmt.Errorf("%d papers have come for %d that were sold", came, sold)
	}
	return nil
}

func TestAudit(t *testing.T) {
	tier.Slow(t)
	for mistake, want := range map[string]string{
		"":           "",
		"int":        "a 32-bit host would refuse it",
		"reason":     "is refused with",
		"pile":       "wake-ups pile up",
		"multiply":   "wake-ups multiply",
		"iterator":   "leaves an iterator",
		"question":   "leaves an iterator",
		"deliveries": "papers have come",
	} {
		t.Run(mistake, func(t *testing.T) {
			r := &recorder{TB: t}
			apptest.Audit(r, func() app.App { return kiosk{mistake} }, customers, noMoreThanWasSold)
			if got := strings.Join(r.failed, "\n"); !strings.Contains(got, want) || (got == "") != (want == "") {
				t.Errorf("%q, want %q", got, want)
			}
		})
	}
}
