package handover

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/coin/cointest"
	"abad/internal/base/codec"
	"abad/internal/protocol/decision"
	"abad/internal/testing/tier"
)

const name = "x"

// vote is one vote under protocol version 1, on the real machines. The last f nodes are faulty.
type vote struct {
	*rand.Rand
	era      Era
	signers  []coin.Signer
	machines []*decision.Machine // of the correct nodes
	journals [][]decision.Entry
	sent     [][]aba.Msg
	flight   []letter

	votes, decided aba.Set
}

type letter struct {
	from, to bft.ID
	aba.Msg
}

func newVote(t *testing.T, n int, seed uint64) *vote {
	q, err := bft.NewQuorum(n)
	if err != nil {
		t.Fatal(err)
	}
	v := &vote{Rand: rand.New(rand.NewPCG(seed, 0)), signers: cointest.Signers(n, q.Amplify(), seed)}
	v.era = Era{Number: 1, Quorum: q, Group: v.signers[0]}
	v.journals, v.sent = make([][]decision.Entry, q.Wait()), make([][]aba.Msg, q.Wait())
	for id := range bft.ID(q.Wait()) {
		v.machines = append(v.machines, decision.New(decision.Config{Quorum: q, Self: id, Era: 1, Signer: v.signers[id]}))
	}
	for id, m := range v.machines {
		value := v.flip()
		v.votes |= aba.Of(value)
		for _, in := range []decision.In{decision.Resume{}, decision.Vote{Name: name, Value: value}} {
			step, err := m.Input(in)
			if err != nil {
				t.Fatal(err)
			}
			v.absorb(bft.ID(id), step)
		}
	}
	return v
}

func (v *vote) flip() bool { return v.IntN(2) == 0 }

// absorb does what package replica does. The faulty nodes answer each message with messages of that kind and round.
func (v *vote) absorb(id bft.ID, first decision.Step) {
	for todo := []decision.Step{first}; len(todo) > 0; todo = todo[1:] {
		for _, out := range todo[0].Out {
			switch out := out.(type) {
			case decision.Journal:
				v.journals[id] = append(v.journals[id], out.Entry)
			case decision.Decided:
				v.decided |= aba.Of(out.Value)
			}
		}
		for _, e := range todo[0].Send {
			v.sent[id] = append(v.sent[id], e.Msg.ABA)
			for peer := range v.era.Quorum.IDs() {
				if int(peer) >= len(v.machines) {
					v.lie(peer, id, e.Msg.ABA)
				} else if peer != id {
					v.flight = append(v.flight, letter{id, peer, e.Msg.ABA})
				}
			}
			todo = append(todo, v.machines[id].Handle(id, e.Msg))
		}
	}
}

func (v *vote) lie(from, to bft.ID, m aba.Msg) {
	switch m.Kind {
	case aba.Share:
		m.Share = v.signers[from].Sign(coin.DecisionMessage(bft.Hash{}, 1, name, m.Round+uint32(v.IntN(2))))
	case aba.BVal:
		v.flight = append(v.flight, letter{from, to, aba.Msg{Kind: aba.BVal, Round: m.Round, Values: aba.Both &^ m.Values}})
	default:
		m.Values = aba.Of(v.flip())
	}
	v.flight = append(v.flight, letter{from, to, m})
}

// run delivers messages, and ends the era at any time. It delays some kinds, which keeps the nodes divided.
func (v *vote) run() {
	slow := []aba.Kind{aba.Decide, aba.Kind(1 + v.IntN(4))}
	n := v.era.Quorum.All()
	for steps := v.IntN(n * n << (2 + v.IntN(3))); steps > 0 && len(v.flight) > 0; steps-- {
		k := v.IntN(len(v.flight))
		for try := 0; try < 8 && slices.Contains(slow, v.flight[k].Kind); try++ {
			k = v.IntN(len(v.flight))
		}
		l := v.flight[k]
		v.flight = slices.Delete(v.flight, k, k+1)
		v.absorb(l.to, v.machines[l.to].Handle(l.from, decision.Msg{Name: name, ABA: l.Msg}))
	}
}

// verdict is that of a node which hears some correct nodes, or all of them, and whatever the faulty ones like.
func (v *vote) verdict(self int, stances []Stance, all bool) Verdict {
	poll := NewPoll(v.era.Quorum, bft.ID(self), stances[self].Claim)
	for id := range v.era.Quorum.IDs() {
		switch {
		case int(id) < len(stances) && (all || v.IntN(4) > 0):
			poll.Add(id, stances[id].Claim)
		case int(id) >= len(stances) && v.IntN(4) > 0:
			rounds := [2]uint32{v.Uint32N(3) * 9, v.Uint32N(3) * 9}
			poll.Add(id, Claim{Locks: aba.Set(v.IntN(4)), Voted: v.flip(), LockedIn: [2]uint32{v.Uint32N(8), v.Uint32N(8)}, Supports: rounds, Era: 1})
		}
	}
	return poll.Verdict()
}

// checkSafety checks that nothing but a decided value can enter the log, by endorsement or by a new decision.
func (v *vote) checkSafety(stances []Stance) error {
	var voters bft.IDSet
	for range 4 {
		for i, s := range stances {
			known := v.verdict(i, stances, false)
			if !known.Unopposed.Within(v.votes) || v.decided != aba.None && !known.Unopposed.Within(v.decided) {
				return fmt.Errorf("node %d finds %v unopposed", i, known.Unopposed)
			}
			if s.MayVote(s.Vote == aba.One, 2, known) {
				voters.Add(bft.ID(i))
			}
		}
	}
	if q := v.era.Quorum; v.decided != aba.None && v.votes == aba.Both && voters.Len()+q.Faulty() >= q.Wait() {
		return fmt.Errorf("%d correct nodes vote anew", voters.Len())
	}
	return nil
}

// checkTermination checks that the correct nodes alone end the vote: all of them vote, or f+1 endorse a value.
func (v *vote) checkTermination(stances []Stance) error {
	var submitted aba.Set
	endorsers, voters := map[bool]int{}, 0
	for i, s := range stances {
		known := v.verdict(i, stances, true)
		voted := s.MayVote(s.Vote == aba.One, 2, known)
		if voted {
			voters++
		}
		if value, some := s.Submits(known); some {
			submitted |= aba.Of(value)
		}
		for _, value := range []bool{false, true} {
			if s.Endorses(value, voted, known) {
				endorsers[value]++
			}
		}
	}
	endorsed := func(value bool) bool { return submitted.Has(value) && endorsers[value] >= v.era.Quorum.Amplify() }
	if voters < len(stances) && !endorsed(false) && !endorsed(true) {
		return fmt.Errorf("%d nodes vote, %v is submitted, and the endorsers are %v", voters, submitted, endorsers)
	}
	return nil
}

// The era ends at any point of a vote. Whatever the nodes have kept of it, a decision holds. With this release's journals
// the vote also ends, whatever the faulty nodes claim.
func TestAVoteIsCutOffAnywhere(t *testing.T) {
	tier.Slow(t)
	kept := map[string]func(v *vote, i int) Stance{
		"a journal without the node's shares": func(v *vote, i int) Stance {
			own := func(e decision.Entry) bool { return int(e.From) == i && e.Msg.Kind == aba.Share }
			return v.era.Read(slices.DeleteFunc(slices.Clone(v.journals[i]), own))
		},
		"a journal without the key": func(v *vote, i int) Stance {
			return Era{Number: 1, Quorum: v.era.Quorum}.Read(v.journals[i])
		},
		"half a journal": func(v *vote, i int) Stance { return v.era.Unreadable(v.journals[i][:1]) },
		"the record of an earlier release": func(v *vote, i int) Stance {
			_, own := ownVote(v.journals[i])
			return Legacy(v.machines[i].Backed(name), own)
		},
	}
	first, began, afterCoin, divided := tier.Seed(t, 0), time.Now(), 0, 0
	for seed := first; seed < first+3000 || time.Since(began) < tier.Hunt(t); seed++ {
		v := newVote(t, []int{4, 4, 4, 5, 4, 7}[seed%6], seed)
		v.run()
		var stances []Stance
		var locks aba.Set
		for i, journal := range v.journals {
			s := v.era.Read(journal)
			stances, locks = append(stances, s), locks|s.Claim.Locks
			if st, _ := v.machines[i].Lookup(name); st.Coins > 0 && max(s.Claim.Supports[0], s.Claim.Supports[1]) > 4 {
				afterCoin++
			}
			if err := v.checkReplay(i, s); err != nil {
				t.Fatalf("seed %d: %v", seed, err)
			}
		}
		if locks == aba.Both {
			divided++
		}
		if err := errors.Join(v.checkSafety(stances), v.checkTermination(stances)); err != nil {
			t.Fatalf("seed %d: %v\ndecided: %v\n%+v", seed, err, v.decided, stances)
		}
		for what, read := range kept {
			for i := range stances {
				stances[i] = read(v, i)
			}
			if err := v.checkSafety(stances); err != nil {
				t.Fatalf("seed %d, %s: %v\ndecided: %v\n%+v", seed, what, err, v.decided, stances)
			}
		}
	}
	if afterCoin < 100 || divided < 30 {
		t.Errorf("only %d nodes got past a coin, and %d votes ended with locks on both values", afterCoin, divided)
	}
}

// checkReplay compares a stance with what the node has really sent.
func (v *vote) checkReplay(i int, s Stance) error {
	r := replay{claim: Claim{Voted: true, Era: 1}}
	for _, m := range v.sent[i] {
		r.sent(m)
	}
	if value, is := r.decided.Single(); is {
		r.claim = decided(value)
		r.claim.Era = 1
	}
	if want := (Stance{v.sent[i][0].Values, r.claim}); s != want {
		return fmt.Errorf("node %d reads %+v, and has said %+v", i, s, want)
	}
	return nil
}

// Of four members, three must be free of a lock to rule its value out. A lock yields to later support for the other value.
func TestPoll(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	lock := func(v bool, round uint32, era uint64) Claim {
		c := Claim{Voted: true, Era: era}
		c.lock(v, round)
		c.Supports[index(v)] = round
		return c
	}
	voter := Claim{Voted: true}
	for what, c := range map[string]struct {
		claims              []Claim // the first is the node's own
		ruledOut, unopposed aba.Set
		awaited             []bft.ID
	}{
		"too few answers":           {[]Claim{lock(true, 1, 1), voter}, aba.None, aba.None, []bft.ID{2, 3}},
		"the only lock":             {[]Claim{lock(true, 1, 1), voter, voter}, aba.Zero, aba.One, []bft.ID{3}},
		"and all have answered":     {[]Claim{lock(true, 1, 1), voter, voter, voter}, aba.Both, aba.One, []bft.ID{1, 2, 3}},
		"a later lock":              {[]Claim{lock(true, 1, 1), lock(false, 2, 1), lock(false, 2, 1)}, aba.One, aba.Zero, []bft.ID{3}},
		"on the word of one member": {[]Claim{lock(true, 1, 1), lock(false, 2, 1), voter}, aba.None, aba.None, []bft.ID{3}},
		"a lock of another era":     {[]Claim{lock(true, 1, 1), lock(false, 2, 2), lock(false, 2, 2)}, aba.None, aba.None, []bft.ID{3}},
		"a lock without its round":  {[]Claim{Legacy(aba.One, aba.None).Claim, lock(false, 2, 1), lock(false, 2, 1)}, aba.None, aba.None, []bft.ID{3}},
		"a pruned outcome":          {[]Claim{lock(true, 1, 1), voter, Stance{}.Report(decision.Result{Pruned: true}, false)}, aba.None, aba.None, []bft.ID{3}},
		"too few votes":             {[]Claim{Legacy(aba.None, aba.One).Claim, {}, voter, {}}, aba.Both, aba.None, []bft.ID{1, 3}},
	} {
		poll := NewPoll(q, 0, c.claims[0])
		for id, claim := range c.claims {
			poll.Add(bft.ID(id), claim)
			poll.Add(bft.ID(id), voter) // only the first claim counts
		}
		if got := poll.Verdict(); got.RuledOut != c.ruledOut || got.Unopposed != c.unopposed || !slices.Equal(poll.Awaited(0), c.awaited) {
			t.Errorf("%s: %+v, and it waits for %v", what, got, poll.Awaited(0))
		}
	}
}

func TestAStanceOutlastsSeveralEras(t *testing.T) {
	first := Stance{aba.Zero, Claim{Locks: aba.One, Voted: true, LockedIn: [2]uint32{0, 3}, Era: 1}}
	second := Stance{aba.Zero, Claim{Locks: aba.Zero, Voted: true, LockedIn: [2]uint32{2, 0}, Era: 2}}
	both := Stance{aba.Zero, Claim{Locks: aba.Both, Voted: true, LockedIn: [2]uint32{2, 0}, Era: 2}}
	for _, c := range []struct{ later, earlier, want Stance }{
		{first, Stance{}, first}, {Stance{}, first, first}, {second, first, both}, {second, both, both},
	} {
		if got := c.later.After(c.earlier); got != c.want {
			t.Errorf("%+v after %+v: %+v", c.later, c.earlier, got)
		}
	}
}

// A node locks a value before that can be decided. Until its peers rule the value out, the vote is in doubt: a new vote
// could decide the opposite. TestPoll shows what their claims rule out.
func TestInDoubt(t *testing.T) {
	const none, no, yes, both = aba.None, aba.Zero, aba.One, aba.Both
	for what, c := range map[string]struct {
		voted, locked aba.Set // what the node has said in earlier eras
		known         Verdict
		rules         bft.Rules // the protocol version now
		inDoubt       bool
		mayVote       aba.Set // unless Repeats refuses it
	}{
		"a vote without a lock":                  {yes, none, Verdict{}, 2, false, both},
		"a lock that may have been decided":      {yes, yes, Verdict{}, 2, true, none},
		"only the other value is ruled out":      {yes, yes, Verdict{RuledOut: no}, 2, true, none},
		"the lock is ruled out":                  {yes, yes, Verdict{RuledOut: yes}, 2, false, both},
		"one of two locks is ruled out":          {yes, both, Verdict{RuledOut: yes}, 2, true, none},
		"in version 1 only a vote can end it":    {yes, yes, Verdict{}, 1, true, yes},
		"the vote is lost, and all may be alike": {none, yes, Verdict{Supported: yes, RuledOut: both}, 2, false, yes},
		"the vote is lost, and votes differed":   {none, yes, Verdict{Supported: both, RuledOut: both}, 2, false, both},
	} {
		s := Legacy(c.locked, c.voted)
		inDoubt, mayNo, mayYes := s.InDoubt(c.known), s.MayVote(false, c.rules, c.known), s.MayVote(true, c.rules, c.known)
		if inDoubt != c.inDoubt || mayNo != c.mayVote.Has(false) || mayYes != c.mayVote.Has(true) {
			t.Errorf("%s: in doubt: %v, may vote no: %v, may vote yes: %v", what, inDoubt, mayNo, mayYes)
		}
	}
}

// cancelling is a group in which the bad shares of nodes 5 and 6 cancel out, as they can with real keys.
type cancelling struct{ coin.Signer }

func (c cancelling) Combine(msg []byte, shares []coin.Share) ([]byte, error) {
	if slices.EqualFunc(shares, []bft.ID{5, 6, 0}, func(s coin.Share, id bft.ID) bool { return s.From == id }) {
		return c.Sign(msg), nil
	}
	return c.Signer.Combine(msg, shares)
}

func TestBadSharesThatCancelOut(t *testing.T) {
	v := newVote(t, 7, 0)
	msg, bad := coin.DecisionMessage(bft.Hash{}, 1, name, 3), v.signers[1].Sign(nil)
	v.era.Group = cancelling{v.signers[0]}
	for _, journaled := range []bool{true, false} {
		r := replay{Era: v.era, journal: []decision.Entry{{Name: name, Vote: aba.One}}}
		if journaled {
			r.journal = append(r.journal, decision.Entry{Name: name, Msg: aba.Msg{Kind: aba.Share, Round: 3, Share: v.signers[0].Sign(msg)}})
		}
		_, err := r.Combine(msg, []coin.Share{{From: 5, Sig: bad}, {From: 6, Sig: bad}, {From: 0, Sig: r.Sign(msg)}})
		if err != nil || (r.lost == 0) != journaled {
			t.Errorf("own share journaled: %v. The replay gets %v, and has lost the coin of round %d", journaled, err, r.lost)
		}
	}
}

func TestTheLargestClaim(t *testing.T) {
	c := Claim{aba.Both, true, [2]uint32{always, always}, [2]uint32{always, always}, math.MaxUint64}
	if size := len(codec.Marshal(c)); size != MaxClaim {
		t.Errorf("it has %d bytes", size)
	}
}

func FuzzClaim(f *testing.F) {
	f.Add(codec.Marshal(decided(true)))
	q, err := bft.NewQuorum(4)
	if err != nil {
		f.Fatal(err)
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		var c Claim
		if codec.Unmarshal(data, &c) != nil {
			return
		}
		locked := Claim{Locks: aba.One, Voted: true, LockedIn: [2]uint32{0, 1}, Era: 1}
		poll := NewPoll(q, 0, Claim{})
		poll.Add(1, locked)
		poll.Add(2, locked)
		if poll.Add(3, c); poll.Verdict().RuledOut.Has(true) {
			t.Errorf("%+v alone outweighs two locks", c)
		}
	})
}
