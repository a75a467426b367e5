package acs

import (
	"errors"
	"testing"

	"abad/bft"
	"abad/internal/testing/tier"
	"abad/rbc"
)

// The message delays of the package comment, in lock-step.
func TestDelays(t *testing.T) {
	tier.Slow(t)
	for _, n := range []int{4, 7, 16} {
		f := (n - 1) / 3
		for _, c := range []struct{ silent, reached, want int }{{0, 0, 3}, {1, 0, 4}, {f, 0, 4}, {f, 1, 8}} {
			for first := range n {
				s := setup{n: n, rules: 3}
				for i := range c.silent {
					s.down.Add(bft.ID((first + i) % n))
				}
				net := s.net()
				s.propose(t, net)
				if c.reached > 0 {
					net.Send(bft.ID(first), bft.ID((first+f)%n), 0, Msg{Slot: bft.ID(first), RBC: rbc.Msg{Kind: rbc.Val, Payload: []byte("x")}})
				}
				net.Run()
				for id, node := range net.Nodes {
					if node == nil {
						continue
					}
					if r := resultOf(net, bft.ID(id)); r.depth != c.want || r.count != n-c.silent || len(net.Faults[id]) > 0 {
						t.Errorf("n=%d, %+v from node %d on: node %d has %+v, and blames %v", n, c, first, id, r, net.Faults[id])
					}
				}
			}
		}
	}
}

func TestFaultyEchoesOfNothing(t *testing.T) {
	nothing, echo := rbc.Msg{Kind: rbc.Nothing}, rbc.Msg{Kind: rbc.Echo, Hash: bft.Sum(nil)}
	pass, val := rbc.Msg{Kind: rbc.Pass}, rbc.Msg{Kind: rbc.Val, Payload: header(2)}
	for name, c := range map[string]struct {
		rules bft.Rules
		set   Set // of node 2
		want  error
	}{
		"on another slot":        {3, Set{{Slot: 1, RBC: nothing}, {Slot: 1, RBC: nothing}}, nil},
		"under an older version": {2, Set{{Slot: 1, RBC: nothing}}, ErrMalformed},
		"on its own slot":        {3, Set{{Slot: 2, RBC: nothing}}, rbc.ErrOwnNothing},
		"after an ECHO":          {3, Set{{Slot: 1, RBC: echo}, {Slot: 1, RBC: nothing}}, rbc.ErrConflict},
		"before an ECHO":         {3, Set{{Slot: 1, RBC: nothing}, {Slot: 1, RBC: echo}}, rbc.ErrConflict},
		"PASS twice":             {3, Set{{Slot: 2, RBC: pass}, {Slot: 2, RBC: pass}}, nil},
		"PASS under version 2":   {2, Set{{Slot: 2, RBC: pass}}, ErrMalformed},
		"PASS for another":       {3, Set{{Slot: 1, RBC: pass}}, rbc.ErrImpostor},
		"PASS after VAL":         {3, Set{{Slot: 2, RBC: val}, {Slot: 2, RBC: pass}}, rbc.ErrConflict},
		"PASS before VAL":        {3, Set{{Slot: 2, RBC: pass}, {Slot: 2, RBC: val}}, rbc.ErrConflict},
		"with a hash":            {3, Set{{Slot: 1, RBC: rbc.Msg{Kind: rbc.Nothing, Hash: echo.Hash}}}, rbc.ErrMalformed},
	} {
		counted := len(c.set) - 1
		step, news := setup{n: 4, rules: c.rules}.net().Nodes[0].(*Machine).HandleSet(2, c.set)
		var got error
		for _, fault := range step.Faults {
			got = errors.Join(got, fault.Why)
		}
		if !errors.Is(got, c.want) || len(news) != counted {
			t.Errorf("%s: %v, and %d messages count", name, got, len(news))
		}
	}
}

// f nodes that give up on everything at once keep no correct node's header out, however late it is.
func TestFaultyNodesGiveUpAtOnce(t *testing.T) {
	for _, n := range []int{4, 7, 10} {
		s := setup{n: n, rules: 3}
		for id := range bft.ID((n - 1) / 3) {
			s.down.Add(id)
		}
		net := s.net()
		for from := range s.down.All() {
			for to := s.down.Len(); to < n; to++ {
				for slot := s.down.Len(); slot < n; slot++ {
					net.Send(from, bft.ID(to), 0, Msg{Slot: bft.ID(slot), RBC: rbc.Msg{Kind: rbc.Nothing}})
				}
			}
		}
		for id := bft.ID(s.down.Len()); int(id) < n; id++ {
			net.Run()
			if err := net.Input(id, 0, Propose{header(id)}); err != nil {
				t.Fatal(err)
			}
		}
		net.Run()
		if r := resultOf(net, bft.ID(n-1)); r.depth < 0 || r.count != n-s.down.Len() {
			t.Errorf("n=%d: %+v", n, r)
		}
	}
}

// The others may have given up on a proposer, and lost a node since. Then its PASS completes their n-f.
func TestALateProposerPasses(t *testing.T) {
	for givenUp, want := range []rbc.Kind{rbc.Val, rbc.Val, rbc.Pass} {
		m := setup{n: 4, rules: 3}.net().Nodes[0].(*Machine)
		for i := range givenUp {
			m.Handle(bft.ID(1+i), Msg{RBC: rbc.Msg{Kind: rbc.Nothing}})
		}
		step, err := m.Input(Propose{header(0)})
		if err != nil || len(step.Send) != 1 || step.Send[0].Msg.RBC.Kind != want {
			t.Fatalf("after %d echoes of nothing it sends %v (%v), want %v", givenUp, step.Send, err, want)
		}
		m.Handle(0, step.Send[0].Msg)
		if s := m.Slot(0); s.Decided != (want == rbc.Pass) || s.Accepted {
			t.Errorf("after its %v the slot is %+v", want, s)
		}
	}
}
