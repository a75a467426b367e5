package poker

import (
	"slices"
	"strings"
	"testing"
	"time"

	"abad/internal/testing/tier"
)

const late = usualSeconds * time.Second

// Bob is caught before the deal is complete. He pays a big blind, and the others play a hand without him.
func TestCheatsBeforeTheDeal(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const point = 32
	for _, test := range []struct {
		name, step string
		change     func(c *club, data []byte) []byte
	}{
		{"a copied key", keying, func(c *club, _ []byte) []byte { return c.hand.Players[0].Key }},
		{"no key", keying, func(*club, []byte) []byte { return nil }},
		{"a forged deck", shuffling, func(c *club, data []byte) []byte { return slices.Concat(c.last[:104*point], data[104*point:]) }},
		{"a copied card", shuffling, func(_ *club, data []byte) []byte {
			copy(data[2*point:], data[:point])
			copy(data[54*point:], data[52*point:][:point])
			return data
		}},
		{"a copied shuffle", shuffling, func(c *club, _ []byte) []byte { return c.last }},
		{"a wrong share", dealing, func(c *club, _ []byte) []byte { return c.seal(1, unlocking, []int{0, 1, 4, 6}) }},
		{"copied shares", dealing, func(c *club, _ []byte) []byte { return c.hand.Players[0].Sealed }},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := newClub(t, "ann bob cid")
			c.playToTurn(test.step, "bob")
			do := c.of("bob")
			do.Data = test.change(c, do.Data)
			c.must("bob", do)
			c.wait(0) // for the certificate of the deal
			c.want("hand 2 key: ann 1000, bob 980 caught, cid 1000")
			if want := []fault{{1, "bob", test.step, caught, bigBlind}}; !slices.Equal(c.hand.Faults, want) {
				t.Error(c.hand.Faults)
			}
			c.bets("cid:fold")
			c.want("hand 2 over: ann 1020, bob 980 caught, cid 1000")
		})
	}
}

// Who is silent has the time of the table. Who says that he leaves holds up nobody even for that long.
func TestSilence(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for step, want := range map[string][2]string{
		keying:    {"hand 2 key: ann 1000, bob 980 silent, cid 1000", "hand 2 key: ann 1000, cid 1000"},
		shuffling: {"hand 2 key: ann 1000, bob 980 silent, cid 1000", "hand 2 key: ann 1000, cid 1000"},
		dealing:   {"hand 2 key: ann 1000, bob 980 silent, cid 1000", "hand 2 key: ann 1000, cid 1000"},
		betting:   {"hand 1 board: ann 980, bob 980 silent, cid 980", "hand 1 board: ann 980, bob 980 left, cid 980"},
	} {
		t.Run(step, func(t *testing.T) {
			c := newClub(t, "ann bob cid")
			if step != keying {
				c.wait(late / 2) // the clock of an earlier step does not count
			}
			c.playToTurn(step, "bob")
			if c.wait(late - time.Second); c.hand.Faults != nil {
				t.Fatal("too early")
			}
			c.wait(time.Second)
			c.want(want[0])
			if c.playTo(over, "bob"); c.hand.Step != over || len(c.hand.Board) != 5 {
				t.Errorf("the others stand at %s", c.hand.Step)
			}

			c = newClub(t, "ann bob cid")
			c.playToTurn(step, "bob")
			c.must("bob", command{Do: "leave"})
			c.want(want[1])
		})
	}
	t.Run("of several", func(t *testing.T) {
		c := newClub(t, "ann bob cid")
		c.must("ann", c.of("ann"))
		c.wait(late)
		c.want("hand 1 over too few: ann 1040, bob 980 silent, cid 980 silent")
		c.must("bob", command{Do: "sit"})
		c.start()
		c.wait(late)
		c.want("hand 2 over too few: ann 1040 silent, bob 980 silent, cid 980 silent")
	})
}

func TestShowdown(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, test := range []struct {
		name, want string
		deed       func(*club)
	}{
		{"silence", "ann 1020, bob 980 silent", func(c *club) { c.must("ann", c.of("ann")); c.wait(late) }},
		{"silence of all", "ann 1000 silent, bob 1000 silent", func(c *club) { c.wait(late) }},
		{"a fold", "ann 1020, bob 980", func(c *club) { c.must(c.move("bob:fold")) }},
		{"other cards", "ann 1020, bob 980 caught", func(c *club) { c.must("bob", command{Do: showing, Hand: 1, Data: c.shares(1, own(0)).Data}) }},
		{"another's shares", "ann 1020, bob 980 caught", func(c *club) { c.must("bob", c.of("ann")) }},
	} {
		t.Run(test.name, func(t *testing.T) {
			c := newClub(t, "ann bob")
			c.playTo(showing)
			test.deed(c)
			c.want("hand 1 over: " + test.want)
		})
	}
}

// Bob's envelope is bad. The others get the same cards from the escrow, although he has folded and left.
func TestBadEnvelope(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for name, test := range map[string]struct {
		street int
		bad    func(c *club) []byte
	}{
		"a wrong share":     {0, func(c *club) []byte { return c.seal(1, "flop", []int{6, 7, 9}) }},
		"another statement": {1, func(c *club) []byte { return c.seal(1, "river", c.hand.street(1)) }},
		"a copy":            {2, func(c *club) []byte { return c.hand.Players[0].Envelopes[2] }},
		"no shares":         {2, func(c *club) []byte { return c.Envelope(c.within("river"), []byte(due), "bob", nil) }},
	} {
		t.Run(name, func(t *testing.T) {
			c := newClub(t, "ann bob cid")
			c.playToTurn(dealing, "bob")
			do := c.of("bob")
			do.Envelopes[test.street] = test.bad(c)
			c.must("bob", do)
			c.bets("cid:300 ann:290 bob:fold")
			board := c.peek(c.hand.board()...)
			won := c.best(0, 2)
			c.must("bob", command{Do: "leave"})
			c.playTo(over)
			c.want("hand 1 over: " + map[string]string{"ann": "ann 1320, cid 700", "cid": "ann 700, cid 1320", "ann cid": "ann 1010, cid 1010"}[strings.Join(won, " ")])
			if !slices.Equal(c.hand.Board, board) {
				t.Errorf("the board is %v, and not %v", c.hand.Board, board)
			}
			if want := []fault{{1, "bob", streets[test.street].name, caught, 0}}; !slices.Equal(c.hand.Faults, want) {
				t.Error(c.hand.Faults)
			}
		})
	}
}

// What is no envelope is refused at once, and the clock runs on.
func TestNoEnvelope(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newClub(t, "ann bob")
	c.playTo(dealing)
	do := c.of("bob")
	good := do.Envelopes
	for why, envelopes := range map[string][][]byte{
		"takes 3 envelopes, not 2": good[:2],
		"at most 392":              {good[0], good[1], good[2][1:]},
		"at most 392 bytes":        {good[0], good[1], c.Envelope("river", []byte(due), "bob", make([]byte, 256))},
	} {
		do.Envelopes = envelopes
		c.refused("bob", do, why)
	}
	c.NewKey()
	do.Envelopes = good
	c.refused("bob", do, "seal again")
	c.must("dot", command{Do: "sit"}) // the players learn the new key
	sealed := do.Data
	do = c.of("bob")
	do.Data = sealed
	c.refused("bob", do, "seal again")
	do.Data = c.Envelope(c.within(unlocking), []byte(due), "bob", make([]byte, 1024))
	c.refused("bob", do, "at most 1160 bytes")
	c.playTo(over)
	if len(c.hand.Board) != 5 {
		t.Error(c.hand.Void)
	}
}

// allIn has bob put in all that he has, and the others call.
func allIn(t *testing.T, envelope func(*club) [][]byte) *club {
	c := newClub(t, "ann bob:100 cid")
	c.bets("cid:20 ann:10")
	_, do := c.move("bob:80")
	do.Envelopes = envelope(c)
	c.must("bob", do)
	c.bets("cid:80 ann:80")
	return c
}

func TestAllInAndAway(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	honest := func(c *club) [][]byte { return c.showEnvelope(1) }
	t.Run("his cards are shown", func(t *testing.T) {
		c := allIn(t, honest)
		c.must("bob", command{Do: "leave"})
		for c.hand.Step != showing {
			if c.wait(0); c.hand.Step == betting {
				t.Fatal("there are more bets")
			}
		}
		c.playTo(over, "bob")
		if bob := c.hand.Players[1]; c.hand.Step != over || bob.Folded || !slices.Equal(bob.Cards, c.peek(2, 3)) || c.hand.Faults != nil {
			t.Errorf("%+v", c.hand)
		}
	})
	t.Run("he gets no new chips meanwhile", func(t *testing.T) {
		c := allIn(t, honest)
		c.must("bob", command{Do: "leave"})
		c.must("bob", command{Do: "sit"})
		c.want("hand 1 board: ann 900, bob 0, cid 900")
	})
	t.Run("a bad envelope folds", func(t *testing.T) {
		c := allIn(t, func(c *club) [][]byte { return c.showEnvelope(0) })
		c.playTo(over, "bob")
		if want := []fault{{1, "bob", showing, caught, 0}}; c.hand.Step != over || c.hand.Players[1].Won > 0 || !slices.Equal(c.hand.Faults, want) {
			t.Errorf("%+v", c.hand)
		}
	})
	t.Run("he can win before it is opened", func(t *testing.T) {
		c := newClub(t, "ann bob:20")
		c.playTo(betting)
		do := c.of("bob")
		do.Envelopes = slices.Repeat(c.showEnvelope(1), 2)
		c.refused("bob", do, "takes 1 envelopes")
		do.Envelopes = do.Envelopes[:1]
		c.must("bob", do)
		c.playTo(showing)
		c.must(c.move("ann:fold")) // the certificate comes in the same block
		c.want("hand 1 over: ann 980, bob 40")
	})
	t.Run("under a new key he shows them himself", func(t *testing.T) {
		c := allIn(t, honest)
		c.playTo(showing)
		c.NewKey()
		if c.playTo(over, "bob"); c.hand.Faults != nil || !slices.Equal(c.hand.Due, []int{1}) {
			t.Fatalf("%+v", c.hand)
		}
		if c.playTo(over); c.hand.Players[1].Best == nil {
			t.Error("he has not")
		}
	})
}

// If the cluster gets a new key, envelopes stay shut. That is nobody's fault.
func TestNewKey(t *testing.T) {
	t.Parallel()
	c := newClub(t, "ann bob cid")
	c.bets("cid:100 ann:fold")
	c.NewKey()
	c.playTo(over)
	c.want("hand 1 over new key: ann 1000, bob 1000, cid 1000")
}
