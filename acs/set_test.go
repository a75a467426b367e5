package acs

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"abad/aba"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/rbc"
)

func decode(data []byte) (set Set, err error) {
	err = codec.Unmarshal(data, &set)
	return set, err
}

// randomSet is what a liar could say: votes repeat and contradict each other, in any order.
func randomSet(r *rand.Rand, n, size int) Set {
	set := make(Set, size)
	for i := range set {
		m := Msg{Slot: bft.ID(r.IntN(n))}
		switch r.IntN(6) {
		case 0:
			m.RBC = rbc.Msg{Kind: rbc.Val, Payload: []byte{byte(i)}}
		case 1:
			m.RBC = rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash{byte(1 + r.IntN(2))}}
		case 2:
			m.RBC, m.First = rbc.Msg{Kind: rbc.Ready, Hash: bft.Hash{1}}, r.IntN(2) == 0
		case 3:
			m.ABA = aba.Msg{Kind: aba.Share, Round: 3, Share: []byte{byte(i)}}
		default:
			m.ABA = aba.Msg{Kind: aba.Aux, Round: uint32(r.IntN(2)), Values: aba.Of(r.IntN(2) == 0)}
		}
		set[i] = m
	}
	return set
}

// The encoding keeps every message and their order. If a journal lost the order, a node could
// vote differently after a restart.
func TestSetKeepsMessages(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 2000 {
		set := randomSet(r, 1+r.IntN(bft.MaxNodes), 1+r.IntN(20))
		if r.IntN(2) == 0 {
			slices.SortFunc(set, Msg.Compare)
		}
		if got, err := decode(codec.Marshal(set)); err != nil || fmt.Sprint(got) != fmt.Sprint(set) {
			t.Fatalf("%v came back as %v: %v", set, got, err)
		}
	}
}

// A vote on all slots takes hardly more than a vote on one, and an ECHO little more than its
// hash.
func TestSetIsSmall(t *testing.T) {
	for _, n := range []int{4, 16, 100} {
		var set Set
		for slot := range bft.ID(n) {
			set = append(set, Msg{Slot: slot, ABA: aba.Msg{Kind: aba.Aux, Values: aba.One}}, Msg{Slot: slot, RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash{1}}})
		}
		slices.SortFunc(set, Msg.Compare)
		if got, most := len(codec.Marshal(set)), 32*n+80; got > most {
			t.Errorf("n=%d: %d bytes, want at most %d", n, got, most)
		}
	}
}

func TestSetLimits(t *testing.T) {
	set := make(Set, MaxSet+1)
	for i := range set {
		set[i] = Msg{Slot: bft.ID(i % bft.MaxNodes), ABA: aba.Msg{Kind: aba.Aux, Round: uint32(i / bft.MaxNodes), Values: aba.One}}
	}
	if _, err := decode(codec.Marshal(set[:MaxSet])); err != nil {
		t.Errorf("a set of %d: %v", MaxSet, err)
	}
	if _, err := decode(codec.Marshal(set)); !errors.Is(err, ErrMalformed) {
		t.Errorf("a set of %d: %v", len(set), err)
	}
	vote := Msg{RBC: rbc.Msg{Kind: rbc.Echo}}
	two := bft.IDSet{0b11}
	for name, s := range map[string]said{
		"no slots":                {Msg: vote, Hashes: make([]byte, 32)},
		"a hash for two slots":    {Msg: vote, Slots: two, Hashes: make([]byte, 32)},
		"a payload for two slots": {Msg: Msg{RBC: rbc.Msg{Kind: rbc.Val, Payload: []byte{1}}}, Slots: two},
		"a slot twice":            {Msg: Msg{Slot: 1, ABA: aba.Msg{Kind: aba.Aux, Values: aba.One}}, Slots: two},
		"a hash twice":            {Msg: Msg{RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Hash{1}}}, Slots: two, Hashes: make([]byte, 64)},
	} {
		if _, err := decode(codec.Marshal([]said{s})); !errors.Is(err, ErrMalformed) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// A set counts as one step: the rules apply after its last message, and only news is kept.
func TestSetOfNewsAndRepeats(t *testing.T) {
	m := setup{n: 4}.net().Nodes[0].(*Machine)
	vote := func(slot bft.ID, v aba.Set) Msg {
		return Msg{Slot: slot, ABA: aba.Msg{Kind: aba.Aux, Values: v}}
	}
	s, news := m.HandleSet(2, Set{vote(0, aba.One), vote(0, aba.One), vote(0, aba.Zero), vote(4, aba.One), vote(1, aba.One)})
	if s.Stale || fmt.Sprint(news) != fmt.Sprint(Set{vote(0, aba.One), vote(1, aba.One)}) {
		t.Errorf("news: %v", news)
	}
	if len(s.Faults) != 2 || !errors.Is(s.Faults[0].Why, aba.ErrConflict) || !errors.Is(s.Faults[1].Why, ErrMalformed) {
		t.Errorf("faults: %v", s.Faults)
	}
}

func FuzzDecodeSet(f *testing.F) {
	r := rand.New(rand.NewPCG(2, 2))
	for range 8 {
		f.Add([]byte(codec.Marshal(randomSet(r, 16, 8))))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		set, err := decode(data)
		if err != nil {
			return
		}
		if again, err := decode(codec.Marshal(set)); err != nil || fmt.Sprint(again) != fmt.Sprint(set) {
			t.Fatalf("%+v came back as %+v: %v", set, again, err)
		}
	})
}
