package replica

import (
	"testing"

	"abad/aba"
	"abad/acs"
	"abad/bft"
	"abad/coin/cointest"
	"abad/ledger"
	"abad/rbc"
)

// Two first votes are both in the journal. Their replay must not bring back an accusation that was cleared.
func TestReplayAccusesNobody(t *testing.T) {
	q, _ := bft.NewQuorum(4)
	r := New(Config{Pack: func() (Batch, bool) { return Batch{}, false }, Config: ledger.Config{Quorum: q, Signer: cointest.Signers(4, q.Amplify(), 1)[0]}})
	first := func(v aba.Set) acs.Msg { return acs.Msg{Slot: 2, ABA: aba.Msg{Kind: aba.BVal, Values: v, First: true}} }
	ready := acs.Msg{Slot: 2, First: true, RBC: rbc.Msg{Kind: rbc.Ready, Hash: bft.Hash{1}}}
	lie := acs.Set{first(aba.Zero), ready}
	if err := r.Replay(start, 1, ledger.Entry{Kind: ledger.Messages, Node: 3, Set: lie}); err != nil {
		t.Fatal(err)
	}
	if err := r.Resume(start); err != nil {
		t.Fatal(err)
	}
	if faults := r.Ready(start).Faults; len(faults) > 0 {
		t.Errorf("replayed: %v", faults)
	}
	r.Handle(start, 1, ledger.Set{Epoch: 1, ACS: lie})
	if f := r.Ready(start).Faults; len(f) != 1 || f[0].Peer != 1 || f[0].Epoch != 1 || f[0].Instance != "slot 2" {
		t.Errorf("new: %+v", f)
	}
}
