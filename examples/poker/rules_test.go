package poker

import (
	"compress/gzip"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"abad/app"
	"abad/app/apptest"
	"abad/coin"
	"abad/internal/testing/tier"
)

// The file has what a club did with the code of release 34f4a9c, and the state after each step. Its hands are void for a bad envelope, a
// new key and too few players, begin again for a bad key, a wrong share and silence, and end all in.
func TestOldHandsReplayAsTheyWere(t *testing.T) {
	t.Parallel()
	file, err := os.Open("testdata/34f4a9c.jsonl.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	lines, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	run, steps := apptest.New(t, staked{wakes: new(int), reveals: new(int), key: new(*coin.PublicKey)}), 0
	for d := json.NewDecoder(lines); d.More(); steps++ {
		var step recorded
		if err := d.Decode(&step); err != nil {
			t.Fatal(err)
		}
		switch {
		case step.NewKey:
			run.NewKey()
		case step.User == "":
			run.Pass(step.Pass)
		default:
			if _, err := run.Do(step.User, []byte(step.Command)); (err != nil) != step.Refused {
				t.Fatalf("step %d: %v", steps, err)
			}
		}
		if digest(run) != step.State {
			t.Fatalf("after step %d the state is not what it was", steps)
		}
	}
	if steps != 82 {
		t.Errorf("%d steps", steps)
	}
}

// A player who names the new rules with the key gets them, whoever has opened the table and begun the hand. A hand that is further on ends
// under the old ones.
func TestATableGetsNewRules(t *testing.T) {
	t.Parallel()
	c := newClubUnder(t, 0, "ann bob")
	c.playTo(dealing)
	c.refused("cid", command{Do: "sit", Rules: newestRules + 1}, "knows the rules 0 to 1")
	c.must("cid", command{Do: "sit", Rules: newestRules})
	c.bets("bob:fold")
	if c.want("hand 1 over: ann 1010, bob 990, cid 1000"); c.hand.Rules != 0 {
		t.Error("the rules have changed in the middle of a hand")
	}
	if c.start(); c.hand.Rules != newestRules {
		t.Error("the next hand has the old rules")
	}

	c = newClubUnder(t, 0, "ann bob")
	c.must("ann", c.of("ann"))
	c.rules = newestRules
	c.playTo(dealing)
	old := c.of("ann")
	old.Rules, old.Data, old.Escrow, old.Rest = 0, c.shares(0, c.hand.others(0)).Data, nil, nil
	c.refused("ann", old, "this hand has rules 1")
}

// The blocks that a reopened log has dropped may have shown the cards, and have certificates for the names of later hands.
func TestReopenedLog(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newClub(t, "ann bob")
	c.bets("bob:90")
	c.Reopen()
	c.must("ann", c.of("ann"))
	c.want("hand 1 over reopened: ann 1000, bob 1000")
	if c.start(); c.within("flop") != c.id+"/2/1/flop" {
		t.Errorf("the flop is sealed to %s", c.within("flop"))
	}
	if c.playTo(over); len(c.hand.Board) != boardSize || !slices.ContainsFunc(c.hand.Players, func(p *player) bool { return p.Won > 0 }) {
		t.Errorf("%+v", c.hand)
	}
}

// recorded is a step of a club, and the state after it.
type recorded struct {
	User    string          `json:",omitempty"`
	Command json.RawMessage `json:",omitempty"`
	Refused bool            `json:",omitempty"`
	Pass    time.Duration   `json:",omitempty"`
	NewKey  bool            `json:",omitempty"`
	State   string
}

// digest hashes the whole state of the application.
func digest(r *apptest.Run) string {
	sum := sha256.New()
	r.Read(func(v app.View) {
		for key, value := range v.Range("", "") {
			fmt.Fprintf(sum, "%q %q\n", key, value)
		}
	})
	return fmt.Sprintf("%x", sum.Sum(nil))
}
