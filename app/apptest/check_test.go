package apptest_test

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"strings"
	"testing"
	"time"

	"abad/app"
	"abad/app/apptest"
	"abad/internal/testing/tier"
)

var users = []string{"alice", "bob", "carol"}

// orders makes up commands for purse.
func orders(r *rand.Rand) (from string, body any) {
	o := order{Do: []string{"give", "give", "earn", "roll", "pay", "panic", "?"}[r.IntN(7)], N: r.IntN(20), To: users[r.IntN(len(users))]}
	return users[r.IntN(len(users))], o
}

func TestCheck(t *testing.T) {
	tier.Slow(t)
	apptest.Check(t, func() app.App { return purse{} }, orders, func(v app.View) error {
		for user, n := range purses.All(v) {
			if n < 0 {
				return fmt.Errorf("%s has %d", user, n)
			}
		}
		return nil
	})
}

// bad is a purse with a mistake.
type bad struct {
	purse
	apply func(*app.Tx) any
}

func (b bad) Apply(tx *app.Tx, c app.Command) (any, error) {
	if result := b.apply(tx); result != nil {
		return result, nil
	}
	return b.purse.Apply(tx, c)
}

func (bad) Ask(app.View, string, url.Values) (any, error) { return nil, nil }

// recorder is a test that is allowed to fail.
type recorder struct {
	testing.TB
	failed []string
}

func (r *recorder) Errorf(format string, args ...any) {
	r.failed = append(r.failed, fmt.Sprintf(format, args...))
}

// Check finds applications that are wrong.
func TestCheckBites(t *testing.T) {
	for name, make := range map[string]func() app.App{
		"map": func() app.App {
			return bad{apply: func(tx *app.Tx) any {
				for user := range map[string]bool{"alice": true, "bob": true, "carol": true} {
					tx.Set("first", []byte(user))
					break
				}
				return nil
			}}
		},
		"variable": func() app.App {
			calls := 0
			return bad{apply: func(tx *app.Tx) any {
				calls++
				tx.Set("calls", fmt.Append(nil, calls))
				return nil
			}}
		},
		"clock": func() app.App {
			return bad{apply: func(*app.Tx) any { return time.Now() }} // only the result differs
		},
	} {
		t.Run(name, func(t *testing.T) {
			r := &recorder{TB: t}
			apptest.Check(r, make, orders, nil)
			if len(r.failed) != 1 || !strings.Contains(r.failed[0], "not deterministic") {
				t.Errorf("%q", r.failed)
			}
		})
	}
	t.Run("invariant", func(t *testing.T) {
		r := &recorder{TB: t}
		apptest.Check(r, func() app.App { return purse{} }, orders, func(v app.View) error {
			if n, _ := purses.Get(v, "alice"); n > 10 {
				return fmt.Errorf("too rich")
			}
			return nil
		})
		if len(r.failed) != 1 || !strings.Contains(r.failed[0], "too rich") {
			t.Errorf("%q", r.failed)
		}
	})
}
