package replica

import (
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/coin/cointest"
	"abad/ledger"
)

// A peer that is K blocks behind needs a certificate now, not at the next milestone. It cannot have a block signed twice.
func TestSignsForAPeerThatIsBehind(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	r := New(Config{Config: ledger.Config{Quorum: q, Epochs: 8, Signer: cointest.Signers(4, q.Amplify(), 1)[0]}})
	h, hashes := ledger.BlockHeader{Version: ledger.BlockVersion, Era: 1}, []bft.Hash{{}}
	for range 14 {
		h.Epoch, h.Time, h.Previous = h.Epoch+1, h.Time+1, hashes[h.Epoch]
		if err := r.Restore(&ledger.Block{Header: h}, nil, false); err != nil {
			t.Fatal(err)
		}
		hashes = append(hashes, h.Hash())
	}
	if err := r.Resume(start); err != nil {
		t.Fatal(err)
	}
	r.Ready(start)
	for _, step := range []struct {
		height uint64
		want   []Sign
	}{
		{99, nil},
		{7, nil},
		{6, []Sign{{8, hashes[8]}, {12, hashes[12]}}},
		{0, nil},
	} {
		r.Heard(time.Time{}, 1, step.height)
		if got := r.Ready(start).Sign; !slices.Equal(got, step.want) {
			t.Errorf("for a peer at block %d: signs %v, want %v", step.height, got, step.want)
		}
	}
}
