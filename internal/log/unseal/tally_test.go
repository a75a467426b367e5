package unseal

import (
	"bytes"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/testing/tier"
)

// fixture is a run of three values at node 0 of seven, with everybody's shares.
type fixture struct {
	keys     []*coin.Key
	run      []due
	shares   [][]Answer // by node and value
	openings [][]byte
}

func newFixture(t testing.TB) (f fixture) {
	group, secrets, err := coin.Deal(7, 3, rand.NewChaCha8([32]byte{}))
	if err != nil {
		t.Fatal(err)
	}
	for i := range byte(3) {
		f.run = append(f.run, due{name: logstore.OpeningName{39: i}})
	}
	for _, s := range secrets {
		key, _ := coin.NewKey(group, s)
		var own []Answer
		for _, d := range f.run {
			own = append(own, Answer{Share: key.Sign(d.name.Message())})
		}
		f.keys, f.shares = append(f.keys, key), append(f.shares, own)
	}
	for i, d := range f.run {
		opening, err := group.Combine(d.name.Message(), []coin.Share{{From: 4, Sig: f.shares[4][i].Share}, {From: 5, Sig: f.shares[5][i].Share}, {From: 6, Sig: f.shares[6][i].Share}})
		if err != nil {
			t.Fatal(err)
		}
		f.openings = append(f.openings, opening)
	}
	return f
}

func (f fixture) tally() *tally {
	t := newTally(f.keys[0].Group().PublicKey(), 6, f.run)
	t.key = f.keys[0]
	t.add(0, t.lacks(0), f.shares[0])
	return t
}

// Nodes 5 and 6 say anything. The others answer in any order, in any pieces.
func TestLiarsChangeNoOpening(t *testing.T) {
	tier.Slow(t)
	f := newFixture(t)
	rapid.Check(t, func(t *rapid.T) {
		tally := f.tally()
		for steps := 0; !tally.done(); steps++ {
			peer := bft.ID(1 + steps%4)
			if steps < 12 {
				peer = bft.ID(rapid.IntRange(1, 6).Draw(t, "peer"))
			} else if steps > 24 {
				t.Fatal("correct nodes have said everything, and it is not done")
			}
			asked := tally.lacks(peer)
			var answers []Answer
			for _, i := range asked {
				choices := []Answer{f.shares[peer][i], f.shares[peer][i], f.shares[peer][i], {Opening: f.openings[i]}}
				if peer >= 5 {
					choices = []Answer{f.shares[peer][i], f.shares[1][i], {Share: []byte{1}}, {Opening: f.openings[(i+1)%3]}, {Opening: f.shares[peer][i].Share}, {Lost: true}, {}}
				}
				answers = append(answers, rapid.SampledFrom(choices).Draw(t, "answer"))
			}
			if len(answers) > 0 {
				answers = answers[:rapid.IntRange(1, len(answers)).Draw(t, "answers")]
			}
			for _, fault := range tally.add(peer, asked, answers) {
				if fault.Peer < 5 || !errors.Is(fault.Why, coin.ErrBadShare) {
					t.Fatalf("node %d is blamed: %v", fault.Peer, fault.Why)
				}
			}
		}
		for i, o := range tally.openings {
			if o.Lost || !bytes.Equal(o.Signature, f.openings[i]) {
				t.Fatalf("opening %d is %+v", i, o)
			}
		}
	})
}

func TestAnOpeningIsLostOnlyIfAllSaySoOfAFormerKey(t *testing.T) {
	f := newFixture(t)
	for _, former := range []bool{false, true} {
		tally := newTally(f.keys[0].Group().PublicKey(), 6, f.run[:1])
		tally.former = former
		for i, peer := range []bft.ID{1, 1, 2, 3, 4, 5, 5, 6} {
			tally.add(peer, []int{0}, []Answer{{Lost: true}})
			if tally.done() != (former && i == 7) {
				t.Errorf("former %v, answer %d: done is %v", former, i, tally.done())
			}
		}
	}
}

func TestAFullAnswerFits(t *testing.T) {
	if size := len(codec.Marshal(slices.Repeat([]Answer{{Share: make([]byte, coin.SignatureSize)}}, MaxRun))); size > MaxAnswer {
		t.Errorf("%d bytes", size)
	}
}

// No answer of one peer makes an opening but the right one.
func FuzzAnswer(f *testing.F) {
	x := newFixture(f)
	f.Add(codec.Marshal(x.shares[2]))
	f.Add(codec.Marshal([]Answer{{Opening: x.openings[0]}, {Lost: true}, {}, {}}))
	f.Fuzz(func(t *testing.T, data []byte) {
		var answers []Answer
		if codec.Unmarshal(data, &answers) != nil {
			return
		}
		tally := x.tally()
		tally.add(1, tally.lacks(1), x.shares[1])
		tally.add(2, tally.lacks(2), answers)
		for i, o := range tally.openings {
			if o.Known() && !bytes.Equal(o.Signature, x.openings[i]) {
				t.Errorf("opening %d is %+v", i, o)
			}
		}
	})
}
