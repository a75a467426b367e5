package poker

import (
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

// The hosts show the cards that were dealt, each street only when its bets are in, and the best hand gets the pot.
func TestAHand(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, players := range []string{"a b", "a b c", "a b c d e f g h i"} {
		c := newClub(t, players)
		c.playTo(betting)
		n := len(c.hand.Players)
		cards := c.peek(span(0, 2*n+5)...)
		for _, open := range []int{0, 3, 4, 5} {
			c.playTo(betting)
			if c.wait(0); !slices.Equal(c.hand.Board, cards[2*n:][:open]) {
				t.Fatalf("the board is %v of %v", c.hand.Board, cards[2*n:])
			}
			c.playWhile(func() bool { return c.hand.Step == betting })
		}
		c.playTo(over)
		if c.wait(time.Hour); c.wakes != 1 {
			t.Errorf("%d wake-ups", c.wakes)
		}
		var scores []int32
		for i := range n {
			scores = append(scores, bestOf(slices.Concat(cards[2*i:][:2], cards[2*n:])).Score)
		}
		for i, p := range c.hand.Players {
			if !slices.Equal(p.Cards, cards[2*i:][:2]) || p.Won > 0 != (scores[i] == slices.Max(scores)) || c.Seats[p.Seat].Chips != buyIn-bigBlind+p.Won {
				t.Errorf("%s has %v, shows %v, and wins %d", p.User, cards[2*i:][:2], p.Cards, p.Won)
			}
		}
	}
}

func TestBets(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, test := range []struct{ name, players, moves, want string }{
		{"the blinds", "ann bob cid", "cid:fold ann:fold", "over: ann 990, bob 1010, cid 1000"},
		{"the big blind may raise", "ann bob cid", "cid:20 ann:10 bob:20 cid:fold ann:fold", "over: ann 980, bob 1040, cid 980"},
		{"the small blind begins later streets", "ann bob cid", "cid:20 ann:10 bob:0 ann:0 bob:20 cid:40 ann:40 bob:20 ann:0", "bet: ann 940, bob 940, cid 940"},
		{"of two, the button is first, and then last", "ann bob", "bob:10 ann:0 ann:20 bob:fold", "over: ann 1020, bob 980"},
		{"who has folded is passed over", "ann bob cid dot", "cid:fold dot:20 ann:fold bob:0 bob:0 dot:0 bob:0", "bet: ann 990, bob 980, cid 1000, dot 980"},
		{"all in with less than a raise", "ann:70 bob cid", "cid:60 ann:60 bob:50 cid:10", "board: ann 0, bob 930, cid 930"},
		{"the limit goes with the smallest stack", "ann:70 bob cid", "cid:70 ann:fold bob:980", "bet: ann 60, bob 0, cid 930"},
		{"a big blind that is all", "ann bob:20 cid", "cid:20 ann:10 bob:0", "board: ann 980, bob 0, cid 980"},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := newClub(t, test.players)
			c.bets(test.moves)
			c.want("hand 1 " + test.want)
		})
	}
}

func TestWrongBets(t *testing.T) {
	t.Parallel()
	c := newClub(t, "ann:500 bob cid")
	no := func(move, why string) {
		t.Helper()
		user, do := c.move(move)
		c.refused(user, do, why)
	}
	no("cid:20", "not your turn")
	c.playTo(betting)
	no("ann:10", "not your turn")
	no("ann:fold", "not your turn")
	no("eve:20", "no cards")
	no("cid:19", "takes 20 to call")
	no("cid:-20", "takes 20 to call")
	no("cid:39", "at least 40 to raise")
	no("cid:501", "at most 500")
	no("cid:9223372036854775807", "at most 500")
	early := c.of("cid")
	early.Envelopes = c.showEnvelope(c.index("cid"))
	c.refused("cid", early, "only your last chips")
	c.refused("cid", command{Do: showing, Hand: 1, Data: c.shares(2, own(2)).Data}, "not your turn")
	c.refused("cid", command{Do: opening, Hand: 1}, "open, sit")
	c.refused("cid", command{Do: "wake"}, "open, sit")
	_, stale := c.move("cid:fold")
	c.bets("cid:100")
	no("ann:169", "at least 170 to raise")
	c.bets("ann:170 bob:160")
	c.refused("cid", stale, "not your turn")
	c.bets("cid:80")
	c.playTo(betting)
	no("ann:19", "at least 20 to raise")
	c.bets("ann:fold bob:fold")
	no("cid:0", "this hand is over")
	c.start()
	c.refused("cid", stale, "this hand is over")
}

func TestSplitPot(t *testing.T) {
	g := game{table: &table{}, hand: &hand{bets: bets{Pot: 101}}}
	for i, cards := range []string{"Qd 2c", "Kd 3c", "Kh 4d", "Kc 2d"} {
		g.hand.Players = append(g.hand.Players, &player{Seat: i, Best: new(bestOf(parse(cards + " As Ah 9c 8d 5s")))})
	}
	g.award(winners(g.hand.Players))
	if got := fmt.Sprint(g.Seats[0].Chips, g.Seats[1].Chips, g.Seats[2].Chips, g.Seats[3].Chips); got != "0 34 34 33" {
		t.Error(got)
	}
}

func TestSeats(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newClub(t, "ann bob:30 cid")
	c.refused("ann", command{Do: "sit"}, "already")
	c.refused("ann", command{Do: "start", Hand: 2}, "begun already")
	c.refused("eve", command{Do: "leave"}, "do not sit")
	c.must("dot", command{Do: "sit"})
	c.bets("cid:30 ann:fold bob:fold")
	c.want("hand 1 over: ann 990, bob 10 broke, cid 1030, dot 1000")
	c.refused("bob", command{Do: "start", Hand: 2}, "do not sit")
	c.refused("ann", command{Do: "start", Hand: 1}, "begun already")
	c.must("bob", command{Do: "sit"})
	c.start()
	c.bets("cid:fold ann:fold dot:fold") // ann has the button now
	c.want("hand 2 over: ann 990, bob 1010, cid 1030, dot 990")
}

func TestThreeBecomeTwo(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for leaver, big := range map[string]string{"ann": "cid", "bob": "cid", "cid": "ann"} {
		c := newClub(t, "ann bob cid")
		c.bets("cid:fold ann:fold")
		c.must(leaver, command{Do: "leave"})
		c.start()
		if _, p := c.hand.blinds(); p.User != big {
			t.Errorf("without %s, %s has the big blind", leaver, p.User)
		}
	}
}

func TestFullTable(t *testing.T) {
	t.Parallel()
	c := newClub(t, "a b c d e f g h i")
	c.refused("j", command{Do: "sit"}, "all 9 seats")
	c.playToTurn(keying, "c")
	c.wait(usualSeconds * time.Second)
	c.must("j", command{Do: "sit"})
	c.must("a", c.of("a"))
	c.must("a", command{Do: "leave"})
	c.refused("k", command{Do: "sit"}, "all 9 seats") // a's still belongs to the hand
	c.want("hand 2 key: a 1000 left, b 1000, d 1000, e 1000, f 1000, g 1000, h 1000, i 1000, j 1000")
}

func TestTables(t *testing.T) {
	t.Parallel()
	c := newClub(t, "ann bob")
	c.playToTurn(dealing, "bob")
	for _, seconds := range []int64{-1, leastSeconds - 1, maxSeconds + 1} {
		c.refused("eve", command{Do: "open", Seconds: seconds}, "10 to 600 seconds")
	}
	for range maxTables - 1 {
		c.must("eve", command{Do: "open", Seconds: maxSeconds})
	}
	c.refused("eve", command{Do: "open"}, "12 tables already")
	for question, found := range map[string]bool{"hand=1&player=1": true, "hand=1&player=2": false, "hand=1&player=-1": false, "hand=2&player=1": false, "": false} {
		if answer, err := c.Ask("shuffle", "table="+c.id+"&"+question); (err == nil) != found || found && len(answer) < 10_000 {
			t.Errorf("%s: %d bytes, %v", question, len(answer), err)
		}
	}
	c.wait(deserted - time.Second) // its clock runs out
	c.wait(deserted)
	c.must("eve", command{Do: "open"})
	c.refused("ann", command{Do: "sit"}, "no such table")
	c.Read(func(v app.View) {
		for _, prefix := range []string{"shuffle/", "escrow/"} {
			for key := range v.Range(prefix, "") {
				t.Errorf("%s is left", key)
			}
		}
	})
}

// A table whose clock has just run out is not deserted, and one that everybody has left goes when its wake-up has come.
func TestTableInUse(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newClub(t, "ann bob cid")
	c.playToTurn(betting, "bob")
	for range maxTables - 1 {
		c.must("eve", command{Do: "open"})
	}
	c.wait(deserted)
	c.must("eve", command{Do: "open"})
	c.want("hand 1 bet: ann 980, bob 980 silent, cid 980")
	for _, user := range []string{"ann", "bob", "cid"} {
		c.must(user, command{Do: "leave"})
	}
	if room, _ := c.Ask("room", "table="+c.id); !strings.Contains(room, `"step":"over"`) {
		t.Error(room)
	}
	c.wait(late)
	c.refused("ann", command{Do: "sit"}, "no such table")
}

// Honest players, cheats and strangers send commands in any order, to hosts that crash.
func TestSameEverywhere(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	s, users := newScene(), []string{"ann", "bob", "cid", "dot"}
	var todo []int
	ends := map[string]int{}
	next := func(r *rand.Rand) (string, any) {
		user := users[r.IntN(len(users))]
		switch {
		case s.table == nil || s.ID == "":
			return user, command{Do: "open", Seconds: maxSeconds, Rules: newestRules}
		case r.IntN(60) == 0:
			return user, command{Do: "leave", Table: s.ID}
		case len(todo) == 0:
			return user, command{Do: []string{"sit", "sit", "start", "fold", "show"}[r.IntN(5)], Table: s.ID, Hand: s.hand.Number + r.Int64N(2)}
		}
		i := todo[0]
		p, do := s.hand.Players[i], s.honest(i)
		switch todo = todo[1:]; {
		case do.Do == betting && r.IntN(8) == 0:
			if do.Chips = s.hand.Limit - p.Stake; do.Chips == s.Seats[p.Seat].Chips {
				do.Envelopes = s.showEnvelope(i)
			}
		case do.Do == betting && r.IntN(8) == 0:
			do.Do = "fold"
		case do.Do == betting && r.IntN(4) == 0:
			do.Chips += r.Int64N(100)
		case do.Do == dealing && r.IntN(3) == 0:
			slices.Reverse(do.Envelopes)
		case do.Data != nil && r.IntN(40) == 0:
			do.Data = do.Data[1:]
		}
		return p.User, do
	}
	var ended string
	apptest.Check(t, func() app.App { return Poker{} }, next, func(v app.View) error {
		id := ""
		if all := list(v); len(all) > 0 {
			id = all[0].ID
		}
		s.look(v, id)
		if todo = slices.Clone(s.hand.Due); s.hand.Step == over && s.hand.Players != nil && ended != s.within("") {
			ended = s.within("")
			ends[fmt.Sprint(s.hand.Void, len(s.hand.those(func(p *player) bool { return p.Best != nil })) > 1)]++
			ends[recovering] += len(s.hand.those(func(p *player) bool { return p.Part != nil }))
		}
		return s.sound()
	})
	if ends["true"] == 0 || ends["false"] == 0 || ends[recovering] == 0 {
		t.Errorf("a dull evening: hands have ended so: %v", ends)
	}
}

// Strangers can neither pile up wake-ups, nor bring chips to a table but by sitting down.
func TestStrangers(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	ids, numbers := []string{""}, []int64{0}
	next := func(r *rand.Rand) (string, any) {
		i := r.IntN(len(ids))
		do := strings.Fields("open sit sit sit start start leave key")[r.IntN(8)]
		return fmt.Sprint("user", r.IntN(3)), command{Do: do, Table: ids[i], Hand: numbers[i] + r.Int64N(2), Rules: r.Int64N(newestRules + 1)}
	}
	apptest.Audit(t, func() app.App { return Poker{} }, next, func(v app.View, events []apptest.Event) error {
		ids, numbers = ids[:1], numbers[:1]
		for _, table := range list(v) {
			s := scene{}
			s.look(v, table.ID)
			ids, numbers = append(ids, table.ID), append(numbers, s.hand.Number)
			most := int64(buyIn)
			for _, e := range events {
				if !e.Refused && strings.HasPrefix(string(e.Body), `{"Do":"sit","Table":"`+table.ID+`"`) {
					most += buyIn
				}
			}
			if err := s.sound(); err != nil || table.Brought > most {
				return fmt.Errorf("%d chips of at most %d: %v", table.Brought, most, err)
			}
		}
		return nil
	})
}
