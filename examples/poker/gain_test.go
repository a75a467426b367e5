package poker

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"abad/examples/poker/internal/deck"
	"abad/internal/testing/tier"
)

// Cid has 20 chips, seals a wrong share of the river, and folds. One of the others is a partner, bets everything on the worse cards, and
// is called.
func TestALoserCannotVoidAHand(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newClub(t, "ann bob cid:20")
	c.playToTurn(dealing, "cid")
	do := c.of("cid")
	do.Envelopes[2] = c.Envelope(c.within("river"), []byte(due), "cid", nil)
	c.must("cid", do)
	want, unequal := map[string]string{"ann": "ann 2000, bob 0 broke", "bob": "ann 0 broke, bob 2000"}[strings.Join(c.best(0, 1), " ")]
	if !unequal {
		t.Fatal("the hands are equal, so the test shows nothing")
	}
	c.bets("cid:fold ann:10 bob:0 ann:980 bob:980")
	c.playTo(over)
	c.want("hand 1 over: " + want + ", cid 20 caught")
}

// The last to deal could have the hand dealt again if the cards of a partner are bad, and so must not be able to see them.
func TestNobodySeesACardBeforeAllHaveDealt(t *testing.T) {
	t.Parallel()
	c := newClub(t, "ann bob")
	c.playToTurn(dealing, "bob")
	c.wait(0)
	if c.reveals > 0 {
		t.Error("the nodes have signed a statement, which may open ann's deal")
	}
	ann, d := c.hand.Players[0], c.scene.deck()
	for name, public := range map[string]deck.Shares{"deal": {Positions: own(1), Data: ann.Deal}, "rest": {Positions: c.hand.board(), Data: ann.Rest}} {
		if at := public.Positions[0]; public.Data != nil && d.Open(at, []deck.Shares{public, c.shares(1, []int{at})}) >= 0 {
			t.Errorf("ann's %s shows bob a card", name)
		}
	}
}

// The shares for the rest fit this escrow, but the signature for bob's would not open it.
func TestAnEscrowIsCheckedAtTheDeal(t *testing.T) {
	t.Parallel()
	c := newClub(t, "ann bob")
	c.playTo(dealing)
	do, other := c.of("bob"), c.escrow(0)
	do.Escrow, do.Rest = other.Data, c.scene.deck().Rest(c.secrets[string(c.hand.Players[1].Key)], other, c.hand.board(), c.random).Data
	c.must("bob", do)
	c.want("hand 1 over too few: ann 1020, bob 980 caught")
}

// If the key changes between a bad envelope and its escrow, the card is lost like all others.
func TestNewKeyBeforeTheEscrow(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	c := newClub(t, "ann bob cid")
	c.playToTurn(dealing, "cid")
	do := c.of("cid")
	slices.Reverse(do.Envelopes)
	c.must("cid", do)
	c.playTo(recovering)
	c.NewKey()
	c.playTo(over)
	c.want("hand 1 over new key: ann 1000, bob 1000, cid 1000 caught")
}

// referee keeps the books of a hand in which every fault is a fold. It has the chips from the commands, and the cards from the secrets.
type referee struct {
	*club
	r      *rand.Rand
	seen   map[string]int   // deeds, over all hands
	gang   []string         // who may do anything
	chips  map[string]int64 // outside the pot
	pot    int64
	blinds map[string]int64
	in     []string       // who can still win
	bad    map[string]int // the first street with a bad envelope
}

func (f *referee) pay(user string, chips int64) {
	f.chips[user], f.pot = f.chips[user]-chips, f.pot+chips
}

// fold takes a player out, unless all others are out.
func (f *referee) fold(user string) {
	if len(f.in) > 1 {
		f.in = slices.DeleteFunc(f.in, func(other string) bool { return other == user })
	}
}

// deed returns what a player does: "" for the right thing, or, in one of so many cases, another of the list.
func (f *referee) deed(user string, odds int, list ...string) string {
	if !slices.Contains(f.gang, user) || f.r.IntN(odds) > 0 {
		return ""
	}
	deed := list[f.r.IntN(len(list))]
	f.seen[f.hand.Step+" "+deed]++
	return deed
}

// shirk does a deed that any step has.
func (f *referee) shirk(user, deed string) bool {
	switch deed {
	case "silent":
		f.playWhile(func() bool { return len(f.hand.Due) > 1 }, user)
		f.wait(late)
	case "leave":
		f.must(user, command{Do: "leave"})
	}
	return deed == "silent" || deed == "leave"
}

// deal plays until the cards are dealt. Whoever drops out before has called and folded.
func (f *referee) deal() {
	for f.hand.Step != betting && f.hand.Step != over {
		number := f.hand.Number
		f.bad = map[string]int{}
		var faulty []string
		for f.hand.Number == number && len(f.hand.Due) > 0 && f.hand.Step != betting {
			user := f.hand.Players[f.hand.Due[f.r.IntN(len(f.hand.Due))]].User
			i, do := f.index(user), f.of(user)
			deed := f.deed(user, 12, "silent", "leave", "wrong")
			if do.Do == dealing && deed == "" {
				deed = f.deed(user, 6, "escrow", "rest", "wrong")
			}
			switch {
			case deed == "wrong" && do.Do == dealing: // it is found when all have dealt
				do.Data, faulty, deed = f.seal(i, unlocking, own(i)), append(faulty, user), ""
			case deed == "wrong":
				do.Data = do.Data[1:]
			case deed == "escrow":
				do.Escrow = f.escrow((i + 1) % len(f.hand.Players)).Data
			case deed == "rest":
				do.Rest = f.shares(i, f.hand.board()).Data
			}
			for s, street := range slices.Backward(streets) {
				if do.Do == dealing && f.deed(user, 3, street.name) != "" {
					do.Envelopes[s], f.bad[user] = f.seal(i, street.name, span(0, street.size)), s
				}
			}
			if !f.shirk(user, deed) {
				f.try(user, do)
			}
			if deed != "" {
				faulty = []string{user}
			}
		}
		if f.hand.Step == unlocking {
			f.wait(0)
		}
		for _, user := range faulty {
			f.pay(user, bigBlind)
			f.fold(user)
		}
	}
	for _, user := range f.in {
		if f.hand.Step == betting {
			f.pay(user, f.blinds[user])
		}
	}
}

// play plays the rest of the hand.
func (f *referee) play() {
	for street := 0; f.hand.Step != over; {
		if len(f.hand.Due) == 0 {
			if f.hand.Step == opening {
				for _, p := range f.hand.Players {
					if s, bad := f.bad[p.User]; bad && s == street {
						f.fold(p.User)
					}
				}
				street++
			}
			f.wait(0)
			continue
		}
		i := f.hand.Due[0]
		p, do := f.hand.Players[i], f.honest(i)
		deed := f.deed(p.User, map[string]int{betting: 8, showing: 2}[do.Do], "silent", "leave", "fold", "wrong")
		if do.Do == betting && f.r.IntN(5) == 0 {
			do.Chips = min(do.Chips+f.hand.Raise+f.r.Int64N(3)*f.r.Int64N(500), f.hand.Limit-p.Stake)
		}
		allIn := do.Do == betting && do.Chips == f.Seats[p.Seat].Chips
		switch {
		case deed == "fold" || deed == "wrong" && do.Do == betting || deed == "" && do.Chips > 100 && f.r.IntN(6) == 0:
			do, deed = command{Do: "fold", Hand: f.hand.Number, Move: f.hand.Move}, "fold"
		case deed == "wrong":
			do.Data = f.shares(i, f.hand.others(i)[:2]).Data
		case allIn && f.r.IntN(2) == 0 && deed == "":
			do.Envelopes = f.showEnvelope(i)
			if f.deed(p.User, 2, "bad all in") != "" {
				do.Envelopes = [][]byte{f.seal(i, fmt.Sprint("show/", p.Seat), f.hand.others(i)[:2])}
				defer f.fold(p.User)
			}
		}
		if !f.shirk(p.User, deed) {
			f.must(p.User, do)
			f.pay(p.User, do.Chips)
		}
		if deed != "" {
			f.fold(p.User)
		}
	}
}

// Any number of accomplices, with any stacks, do anything at any step. Each player ends with the chips that they would have if the faulty had
// folded there, and the board is the one that was dealt. So a fault gets nobody a chip that the rules would not give without one.
func TestNobodyGainsByAFault(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	seen := map[string]int{}
	for seed := range uint64(56) {
		r := rand.New(rand.NewPCG(seed, 0))
		users := strings.Fields("ann bob cid dot eve")[:2+r.IntN(4)]
		f := &referee{r: r, seen: seen, chips: map[string]int64{}, blinds: map[string]int64{}, in: slices.Clone(users)}
		var seats []string
		for _, user := range users {
			f.chips[user] = []int64{20, 35, 300, 1000, 1000, 1000}[r.IntN(6)]
			seats = append(seats, fmt.Sprint(user, ":", f.chips[user]))
		}
		for _, i := range r.Perm(len(users))[1+r.IntN(len(users)-1)/2:] {
			f.gang = append(f.gang, users[i])
		}
		if f.blinds["ann"], f.blinds["bob"] = smallBlind, bigBlind; len(users) == 2 {
			f.blinds["ann"], f.blinds["bob"] = bigBlind, smallBlind
		}
		f.club = newClub(t, strings.Join(seats, " "))
		f.random = rand.NewChaCha8([32]byte{byte(seed)})
		f.deal()
		f.play()
		f.check(seed)
	}
	for _, deed := range strings.Split("key silent,key leave,key wrong,shuffle silent,shuffle leave,shuffle wrong,deal silent,deal leave,deal wrong,deal escrow,deal rest,"+
		"deal flop,deal turn,deal river,bet silent,bet leave,bet bad all in,show silent,show leave,show wrong,recovered 1,recovered 2", ",") {
		if seen[deed] == 0 {
			t.Errorf("no hand has %q, only %v", deed, seen)
		}
	}
}

func (f *referee) check(seed uint64) {
	won := f.in
	if len(f.in) > 1 {
		var places []int
		for _, user := range f.in {
			places = append(places, f.index(user))
		}
		won = f.best(places...)
		f.seen[fmt.Sprint("recovered ", len(f.hand.those(func(p *player) bool { return p.Part != nil })))]++
	}
	for i, user := range won {
		f.chips[user] += (f.pot + int64(len(won)-1-i)) / int64(len(won))
	}
	var away int64 // with those who have left
	for _, user := range slices.Sorted(maps.Keys(f.chips)) {
		if at := f.seatOf(user); at < 0 {
			away += f.chips[user]
		} else if got := f.Seats[at].Chips; got != f.chips[user] {
			f.t.Errorf("seed %d: %s has %d chips, and not %d. The gang is %v, the faults are %v, void is %q", seed, user, got, f.chips[user], f.gang, f.hand.Faults, f.hand.Void)
		}
	}
	var all int64
	for _, chips := range f.chips {
		all += chips
	}
	if f.Brought != all-away {
		f.t.Errorf("seed %d: those who have left took %d chips, and not %d", seed, all-f.Brought, away)
	}
}
