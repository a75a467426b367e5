package replica

import (
	"testing"

	"abad/bft"
	"abad/coin/cointest"
	"abad/ledger"
)

// A node signs the last block of an era when n-f members have it, however it got there. Otherwise a
// faulty member could take the others to the next era when only one that leaves has the block.
func TestLastBlockOfAnEra(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	r := New(Config{Config: ledger.Config{Quorum: q, Epochs: 1, Signer: cointest.Signers(4, q.Amplify(), 1)[0]}})
	h := ledger.BlockHeader{Version: ledger.BlockVersion, Era: 1, Epoch: 1, Time: 1, Next: bft.Hash{3}}
	for range 2 { // the second one is the last
		if err := r.Restore(&ledger.Block{Header: h}, nil, false); err != nil {
			t.Fatal(err)
		}
		h.Epoch, h.Time, h.Previous, h.Last = 2, 2, h.Hash(), true
	}
	if err := r.Resume(start); err != nil {
		t.Fatal(err)
	}
	if !r.signs(1) {
		t.Error("other blocks need not wait")
	}
	for i, c := range []struct {
		from   bft.ID
		height uint64
		signs  int
	}{{0, 0, 0}, {1, 2, 0}, {1, 2, 0}, {2, 1, 0}, {3, 2, 1}, {2, 2, 0}} {
		if c.from > 0 {
			r.Heard(c.from, c.height)
		}
		if out := r.Ready(start); len(out.Sign) != c.signs || c.signs > 0 && out.Sign[0] != (Sign{2, r.Log().Hash()}) {
			t.Errorf("step %d: signs %v", i, out.Sign)
		}
	}
}
