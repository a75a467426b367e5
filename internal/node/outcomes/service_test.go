package outcomes

import (
	"errors"
	"testing"
	"time"

	"abad/bft"
	"abad/internal/log/logstore"
	"abad/internal/node/head"
	"abad/internal/node/peers"
	"abad/internal/protocol/decision"
	"abad/internal/protocol/outcome"
	"abad/internal/protocol/replica"
	"abad/internal/testing/testnet"
	"abad/ledger"
)

// A stored result gets a number, except under version 0. Only versions 0 and 1 keep what checks their proposals.
func TestWhatEachVersionStores(t *testing.T) {
	for rules, want := range []struct {
		number  uint64
		bookKey bool
	}{{0, true}, {1, true}, {1, false}} {
		m, disk := testnet.NewMembers(t, 4), testnet.OpenStore(t)
		others, err := peers.New(m.Links(0))
		if err != nil {
			t.Fatal(err)
		}
		s := New(Config{
			Peers: others, Head: head.New(time.Now()), Store: disk, Key: m.CoinKeys[0], Keys: logstore.Keys{Rules: bft.Rules(rules)},
			Replica: replica.New(replica.Config{Config: ledger.Config{Quorum: others.Quorum, Epochs: 1}}),
		})
		if bft.Rules(rules) < outcome.Rules {
			s.UseLegacy(0)
		}
		if _, err := s.Agreement("x"); !errors.Is(err, head.ErrStopped) {
			t.Errorf("version %d before it is open: %v", rules, err)
		}
		if err := errors.Join(s.Open(), s.Decider().Persist([]decision.Result{{Name: "x", Certificate: []byte{1}}})); err != nil {
			t.Fatal(err)
		}
		r, known := s.Decider().StoredResult("x")
		if _, err := disk.Meta(oldBookMeta); !known || r.Number != want.number || (err == nil) != want.bookKey {
			t.Errorf("version %d stores %+v, and the book's key: %v", rules, r, err)
		}
	}
}
