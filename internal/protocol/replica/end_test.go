package replica

import (
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/coin/cointest"
	"abad/ledger"
)

// atTheEnd returns node 0 of four after a restart. It has block 2, the last one of its era, and no certificate.
func atTheEnd(t *testing.T, unsealed uint64) *Replica {
	t.Helper()
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	r := New(Config{Config: ledger.Config{Quorum: q, Epochs: 1, Signer: cointest.Signers(4, q.Amplify(), 1)[0]}})
	h := ledger.BlockHeader{Version: ledger.BlockVersion, Era: 1, Epoch: 1, Time: 1, Next: bft.Hash{3}}
	for range 2 {
		if err := r.Restore(&ledger.Block{Header: h}, nil, false); err != nil {
			t.Fatal(err)
		}
		h.Epoch, h.Time, h.Previous, h.Last = 2, 2, h.Hash(), true
	}
	r.Unsealed(start, unsealed)
	if err := r.Resume(start); err != nil {
		t.Fatal(err)
	}
	return r
}

// A node signs the last block of an era when n-f members have it with all openings, however it got there.
// Otherwise a faulty member could take the others to the next era when only one that leaves has them.
func TestLastBlockOfAnEra(t *testing.T) {
	type step struct {
		from   bft.ID // 0: this node has the openings up to the height
		height uint64
		signs  bool
	}
	for name, c := range map[string]struct {
		unsealed uint64
		steps    []step
	}{
		"with its openings":        {2, []step{{1, 2, false}, {1, 2, false}, {2, 1, false}, {3, 2, true}, {2, 2, false}}},
		"its openings come last":   {0, []step{{1, 2, false}, {2, 2, false}, {0, 1, false}, {0, 2, true}, {0, 2, false}, {3, 2, false}}},
		"without its openings":     {1, []step{{1, 2, false}, {2, 2, false}, {3, 2, true}, {0, 2, false}}},
		"a peer has lost its disk": {2, []step{{1, 2, false}, {1, 0, false}, {2, 2, false}, {3, 2, true}}},
	} {
		r := atTheEnd(t, c.unsealed)
		if !r.signs(1) {
			t.Errorf("%s: other blocks need not wait", name)
		}
		if out := r.Ready(start); len(out.Sign) > 0 {
			t.Errorf("%s: signs %v at once", name, out.Sign)
		}
		for i, s := range c.steps {
			if s.from == 0 {
				r.Unsealed(start, s.height)
			} else {
				r.Heard(time.Time{}, s.from, s.height)
			}
			var want []Sign
			switch {
			case s.signs:
				want = []Sign{{2, r.Log().Hash()}}
			case s.from != 0 && s.height < 2: // a peer that is K blocks behind gets the one before
				want = []Sign{{1, r.Log().UncertifiedHash(1)}}
			}
			if out := r.Ready(start); !slices.Equal(out.Sign, want) {
				t.Errorf("%s: step %d: signs %v", name, i, out.Sign)
			}
		}
	}
}

// A node claims the last block of an era when it has all openings or the certificate, and tells its peers at once.
func TestClaimOfTheLastBlock(t *testing.T) {
	for name, complete := range map[string]func(*Replica){
		"openings": func(r *Replica) { r.Unsealed(start, 2) },
		"certificate": func(r *Replica) {
			if err := r.Input(start, ledger.Certified{Epoch: 2}); err != nil {
				t.Fatal(err)
			}
		},
	} {
		r := atTheEnd(t, 0)
		if got := r.Claimed(1); got != 1 {
			t.Errorf("%s: other blocks need no openings, and it claims %d of 1", name, got)
		}
		r.Unsealed(start, 1)
		if got, out := r.Claimed(2), r.Ready(start); got != 1 || out.Announce {
			t.Errorf("before the %s: claims block %d, announces it: %v", name, got, out.Announce)
		}
		complete(r)
		if got, out := r.Claimed(2), r.Ready(start); got != 2 || !out.Announce {
			t.Errorf("after the %s: claims block %d, announces it: %v", name, got, out.Announce)
		}
	}
}

// Nothing waits for openings while the log does not say when the era ends.
func TestClaimWithoutAnEnd(t *testing.T) {
	r := newReplica(t, nil)
	r.Unsealed(start, 0)
	if got, out := r.Claimed(0), r.Ready(start); got != 0 || out.Announce {
		t.Errorf("claims block %d of an empty log, announces it: %v", got, out.Announce)
	}
}
