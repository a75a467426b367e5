package slots

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"abad/app"
	"abad/app/apptest"
	"abad/internal/testing/tier"
)

func TestPrize(t *testing.T) {
	for reels, want := range map[[3]int]int64{{7, 7, 7}: 900, {1, 1, 1}: 100, {1, 2, 1}: 10, {0, 1, 2}: 0} {
		if got := prize(reels, 900); got != want {
			t.Errorf("%v wins %d, not %d", reels, got, want)
		}
	}
}

func TestBet(t *testing.T) {
	run := apptest.New(t, Slots{})
	if got, err := run.Do("alice", `{"bet":5}`); err != nil || !strings.Contains(got, `"reels":[`) {
		t.Errorf("%s %v", got, err)
	}
	if _, err := run.Do("alice", `{"bet":-5}`); err == nil {
		t.Error("a negative bet counts")
	}
}

// Credits come from gifts and go nowhere, after every block and at every host.
func TestNoCreditsFromNothing(t *testing.T) {
	tier.Slow(t)
	random := func(r *rand.Rand) (string, any) {
		return []string{"alice", "bob", "carol"}[r.IntN(3)], map[string]int{"bet": []int{5, 5, 5, 500, -5}[r.IntN(5)]}
	}
	apptest.Audit(t, func() app.App { return Slots{} }, random, func(v app.View, _ []apptest.Event) error {
		sum := jackpot(v)
		for user, credits := range purses.All(v) {
			if credits < 0 {
				return fmt.Errorf("%s has %d credits", user, credits)
			}
			sum += credits
		}
		if gifts, _ := house.Get(v, "gifts"); sum != first+gifts {
			return fmt.Errorf("there are %d credits, and %d were given", sum, first+gifts)
		}
		return nil
	})
}
