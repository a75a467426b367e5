package node

import (
	"fmt"
	"slices"
	"testing"

	"abad/aba"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/protocol/decision"
	"abad/internal/testing/tier"
	"abad/store"
)

// scriptedVote is one vote of four correct nodes under rules 1, on the real machines. The test orders the messages.
type scriptedVote struct {
	t        *testing.T
	name     string
	machines []*decision.Machine
	journals [4][]decision.Entry
	flight   []scriptedMsg
}

type scriptedMsg struct {
	from, to int
	aba.Msg
}

// newScriptedVote begins a vote whose first common coin is yes. Nodes 0 and 1 vote yes, and the others no.
func newScriptedVote(t *testing.T, c *cluster) *scriptedVote {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	v := &scriptedVote{t: t}
	var keys []*coin.Key
	for i, conf := range c.confs {
		keys = append(keys, conf.CoinKey)
		v.machines = append(v.machines, decision.New(decision.Config{Quorum: q, Self: bft.ID(i), Cluster: conf.Cluster, Era: 1, Signer: conf.CoinKey}))
	}
	for k := 0; v.name == "" || !coin.Bit(signWith(t, keys, coin.DecisionMessage(c.confs[0].Cluster, 1, v.name, 3))); k++ {
		v.name = fmt.Sprint("x", k)
	}
	for i, m := range v.machines {
		for _, in := range []decision.In{decision.Resume{}, decision.Vote{Name: v.name, Value: i < 2}} {
			step, err := m.Input(in)
			if err != nil {
				t.Fatal(err)
			}
			v.absorb(i, step)
		}
	}
	return v
}

func (v *scriptedVote) absorb(i int, first decision.Step) {
	for todo := []decision.Step{first}; len(todo) > 0; todo = todo[1:] {
		for _, out := range todo[0].Out {
			if j, is := out.(decision.Journal); is {
				v.journals[i] = append(v.journals[i], j.Entry)
			}
		}
		for _, e := range todo[0].Send {
			for to := range 4 {
				if to != i {
					v.flight = append(v.flight, scriptedMsg{i, to, e.Msg.ABA})
				}
			}
			todo = append(todo, v.machines[i].Handle(bft.ID(i), e.Msg))
		}
	}
}

// deliver delivers the messages of a kind in a round, or those that are wanted, until none is in flight.
func (v *scriptedVote) deliver(kind aba.Kind, round uint32, wanted func(scriptedMsg) bool) {
	due := func(m scriptedMsg) bool { return m.Kind == kind && m.Round == round && (wanted == nil || wanted(m)) }
	for k := slices.IndexFunc(v.flight, due); k >= 0; k = slices.IndexFunc(v.flight, due) {
		m := v.flight[k]
		v.flight = slices.Delete(v.flight, k, k+1)
		v.absorb(m.to, v.machines[m.to].Handle(bft.ID(m.from), decision.Msg{Name: v.name, ABA: m.Msg}))
	}
}

// split gives all nodes both values of a round. Node odd sends AUX for its value, and the others for the other one.
func (v *scriptedVote) split(round uint32, odd int, its bool) {
	v.deliver(aba.BVal, round, func(m scriptedMsg) bool { return m.to != odd && m.Values == aba.Of(!its) })
	v.deliver(aba.BVal, round, func(m scriptedMsg) bool { return m.Values == aba.Of(its) })
	v.deliver(aba.BVal, round, nil)
}

// decideAfterTheCoin keeps the vote divided until the coin of round 3. Then node 0 alone decides yes.
func (v *scriptedVote) decideAfterTheCoin(shares func(scriptedMsg) bool) {
	for round := range uint32(3) {
		odd := 2 * int(round%2) // it and the next node have the value of this round's constant coin, and keep it
		v.split(round, odd, round%2 == 0)
		v.deliver(aba.Aux, round, func(m scriptedMsg) bool { return (m.from == odd) == (m.to == odd+1) })
		v.deliver(aba.Aux, round, nil)
	}
	v.split(3, 0, true)
	v.deliver(aba.Aux, 3, func(m scriptedMsg) bool { return m.from == 0 })
	v.deliver(aba.Aux, 3, nil)
	v.deliver(aba.Conf, 3, nil)
	v.deliver(aba.Share, 3, shares)
	v.deliver(aba.BVal, 4, nil)
	v.deliver(aba.Aux, 4, func(m scriptedMsg) bool { return m.to == 0 })
	if st, _ := v.machines[0].Lookup(v.name); st.State != decision.Done || !st.Value || st.Coins != 1 {
		v.t.Fatalf("node 0 has not decided yes after a coin: %+v", st)
	}
}

// Nobody is faulty. Node 0 decides yes just after a common coin, and then rules 2 and a new key come. The last AUX of the
// others before that coin was for no.
func TestAnOutcomeAfterTheCoinHolds(t *testing.T) {
	tier.Slow(t)
	one := func(m scriptedMsg) bool { return m.from == (m.to+1)%4 }
	for what, kept := range map[string]struct {
		shares         func(scriptedMsg) bool
		ownShares, key bool
	}{
		"each node has two shares":                   {one, true, true},
		"an earlier release has journaled all peers": {nil, false, true},
		"or too few shares":                          {one, false, true},
		"the old key is gone":                        {nil, true, false},
	} {
		t.Run(what, func(t *testing.T) {
			c := underRules1(t, 4, nil)
			v := newScriptedVote(t, c)
			v.decideAfterTheCoin(kept.shares)
			keys := []*coin.Key{c.confs[0].CoinKey, nil, c.confs[2].CoinKey, c.confs[3].CoinKey}
			first := decision.Result{Name: v.name, Value: true, Era: 1, Certificate: signWith(t, keys, coin.DecidedMessage(c.confs[0].Cluster, 1, v.name, true))}
			c.change(0, func(s *store.Store) error { return s.SetMeta("decided/"+v.name, codec.Marshal(first)) })
			for i := 1; i < 4; i++ {
				c.giveJournal(i, slices.DeleteFunc(v.journals[i], func(e decision.Entry) bool {
					return !kept.ownShares && int(e.From) == i && e.Msg.Kind == aba.Share
				})...)
				if !kept.key {
					c.change(i, func(s *store.Store) error { return s.DropMeta("old-book") })
				}
			}
			c.enterRules2(1, 2, 3)
			if !c.outcome(within(t), v.name, 1, 2, 3).Value {
				t.Error("era 1 has certified yes, and era 2 no")
			}
		})
	}
}
