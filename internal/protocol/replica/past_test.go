package replica

import (
	"testing"
	"time"

	"abad/acs"
	"abad/bft"
	"abad/coin/cointest"
	"abad/ledger"
	"abad/rbc"
)

// A node that has lost its store is silent until 2K epochs after the highest block of n-1-f
// peers, and a new one takes part when f+1 peers do not know it. One faulty peer changes
// neither.
func TestPast(t *testing.T) {
	k := uint64(ledger.DefaultEpochs)
	for name, c := range map[string]struct {
		past    Past
		answers []Answer // of nodes 1 to 3
		want    Past
	}{
		"nothing to ask":             {Past{}, []Answer{{Met: true}, {Met: true}}, Past{}},
		"lost, one answer":           {Past{Silent: Forgotten}, []Answer{{Height: 5, Proved: 5}}, Past{Silent: Forgotten}},
		"lost":                       {Past{Silent: Forgotten}, []Answer{{Height: 5, Proved: 5}, {Height: 7, Proved: 5}}, Past{Silent: 7 + 2*k}},
		"lost, like a peer":          {Past{Silent: Forgotten}, []Answer{{Silent: Forgotten}, {Height: 7, Proved: 5}}, Past{Silent: Forgotten}},
		"lost, like a peer once":     {Past{Silent: Forgotten}, []Answer{{Height: 5, Proved: 5, Silent: 5}, {Height: 7, Proved: 5}}, Past{Silent: 7 + 2*k}},
		"at the limit of proof":      {Past{Silent: Forgotten}, []Answer{{}, {Height: ledger.MaxUncertified}}, Past{Silent: ledger.MaxUncertified + 2*k}},
		"beyond it":                  {Past{Silent: Forgotten}, []Answer{{}, {Height: ledger.MaxUncertified + 1}}, Past{Silent: Forgotten}},
		"known already":              {Past{Silent: 9}, []Answer{{Height: 5, Proved: 5}, {Height: 7, Proved: 7}}, Past{Silent: 9}},
		"new":                        {Past{New: true}, []Answer{{Met: true}, {}, {}}, Past{}},
		"new, one answer":            {Past{New: true}, []Answer{{}}, Past{New: true}},
		"not new":                    {Past{New: true}, []Answer{{Met: true}, {}, {Met: true}}, Past{Silent: 2 * k}},
		"a peer that lost its store": {Past{New: true}, []Answer{{Silent: 9}, {}}, Past{New: true}},
	} {
		t.Run(name, func(t *testing.T) {
			r := newReplica(t, nil)
			r.Recall(start, c.past)
			for i, a := range c.answers {
				r.Answered(start, bft.ID(i+1), a)
				r.Answered(start, bft.ID(i+1), a) // the second one must not count
			}
			if got := r.Past(); got != c.want {
				t.Errorf("%+v, want %+v", got, c.want)
			}
			if out := r.Ready(start); (out.Past != nil) != (c.want != c.past) || out.Past != nil && *out.Past != c.want {
				t.Errorf("to be stored: %+v", out.Past)
			}
			if muted := r.Log().Muted(); muted != c.want.Silent {
				t.Errorf("silent up to epoch %d", muted)
			}
		})
	}
}

// At the beginning of an era, peers may still lack the blocks of earlier eras. But the node may
// have voted in the epochs after these already.
func TestLostAtTheBeginningOfAnEra(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	ended := bft.Ended{{Height: 1000, Hash: bft.Hash{1}}}
	r := New(Config{Config: ledger.Config{Quorum: q, Ended: ended, Signer: cointest.Signers(4, q.Amplify(), 1)[0]}})
	r.Recall(start, Past{Silent: Forgotten})
	for id := range bft.ID(2) {
		r.Answered(start, id+1, Answer{Height: 5, Proved: 1000})
	}
	if got, voted := r.Past().Silent, uint64(1000+ledger.DefaultEpochs); got < voted {
		t.Errorf("silent up to epoch %d, and it may have voted in %d", got, voted)
	}
}

// Peers can lose their stores several times in a row, and the log grows for them each time. One that
// claims it without end gets a limited number of blocks, and takes none from the others.
func TestAsked(t *testing.T) {
	r := newReplica(t, nil)
	silent := uint64(0)
	for range 10 {
		silent += 2 * ledger.DefaultEpochs
		r.Asked(start, 1, silent)
		r.Asked(start, 1, silent) // it asks until it has these blocks
		if got := r.grown[1].to; got != silent {
			t.Fatalf("the log grows up to block %d, and node 1 is silent up to %d", got, silent)
		}
	}
	if r.Ready(start); len(r.Log().Open()) != 1 {
		t.Errorf("epochs %d are open", r.Log().Open())
	}
	const hours = 5
	for now := start; now.Before(start.Add(hours * time.Hour)); now = now.Add(time.Minute) {
		for _, more := range []uint64{Forgotten, 1 << 40, 2 * ledger.DefaultEpochs, 1} {
			r.Asked(now, 2, max(more, r.grown[2].to+more))
		}
	}
	if got := r.grown[2].to; got > hours*maxGrown || got < maxGrown {
		t.Errorf("in %d hours a liar gets %d blocks", hours, got)
	}
	if r.Asked(start, 3, 48); r.grown[3].to != 48 {
		t.Error("node 3 gets none")
	}
}

// That a peer has spoken is stored soon, even if this node has nothing to say about it. Otherwise
// a peer whose store was replaced could be taken for new.
func TestMetIsStored(t *testing.T) {
	r := newReplica(t, nil)
	header := ledger.Header{Time: 1, Batches: []bft.Hash{{9}}} // nobody has this batch
	r.Handle(start, 3, ledger.Msg{Epoch: 1, ACS: acs.Msg{Slot: 3, RBC: rbc.Msg{Kind: rbc.Val, Payload: header.Encode()}}}.Set())
	var met bft.IDSet
	for now, n := start, 0; n < 10 && met.Len() == 0; n++ {
		out := r.Ready(now)
		if out.Past != nil {
			met = out.Past.Met
		}
		if out.Wake.IsZero() {
			break
		}
		now = out.Wake
	}
	if !met.Has(3) {
		t.Error("a restart would forget that node 3 has spoken")
	}
}

// The silence cannot end if more than f nodes have lost their stores.
func TestStuck(t *testing.T) {
	r := newReplica(t, nil)
	r.Recall(start, Past{Silent: Forgotten})
	for i, want := range []bool{false, true} {
		r.Answered(start, bft.ID(i+1), Answer{Height: 3, Proved: 3, Silent: uint64(3 + i)})
		if r.Stuck() != want {
			t.Errorf("after %d answers: %v", i+1, !want)
		}
	}
}
