package follow

import (
	"crypto/ed25519"
	"errors"
	"strings"
	"testing"

	"abad/api"
	"abad/bft"
	"abad/internal/log/fresh"
	"abad/internal/testing/apitest"
	"abad/ledger"
	"abad/store"
)

// Node 0 is faulty, and says that the log is empty. A second address says so too, in the name of node 1.
func TestOnlyMembersConfirmAFreshRead(t *testing.T) {
	c := apitest.StartCluster(t, 4, nil)
	submit(t, c, "a")
	liar := member(t, c, api.Status{Cluster: c.Nodes[0].Cluster()})
	_, former, _ := ed25519.GenerateKey(nil)
	empty := api.Status{Cluster: c.Nodes[0].Cluster(), Era: 1, Node: 1}
	higher, earlier := empty, empty
	higher.Height, earlier.Era = 1, 0
	for why, sign := range map[string]func(nonce string) []byte{
		"a follower":               func(string) []byte { return nil },
		"a former member":          func(nonce string) []byte { return ed25519.Sign(former, fresh.Message(empty, nonce)) },
		"node 0 again":             func(nonce string) []byte { return ed25519.Sign(c.Keys[0], fresh.Message(empty, nonce)) },
		"an old answer of node 1":  func(string) []byte { return c.Nodes[1].SignHeight(empty, "old") },
		"another height of node 1": func(nonce string) []byte { return c.Nodes[1].SignHeight(higher, nonce) },
		"another era of node 1":    func(nonce string) []byte { return c.Nodes[1].SignHeight(earlier, nonce) },
	} {
		f, _, stop := run(t, config(t, c, liar, signing(t, empty, sign)))
		if height, err := f.Fresh(t.Context()); !errors.Is(err, fresh.ErrUnconfirmed) {
			t.Errorf("%s: height %d, %v", why, height, err)
		}
		stop()
	}
}

// Two members have left with the era, so they need not be correct any more. They deny the blocks of the next one.
func TestNoFreshReadAtTheEndOfAnEra(t *testing.T) {
	c := apitest.StartCluster(t, 4, nil)
	end := api.Status{Cluster: c.Nodes[0].Cluster(), Height: 1}
	other := end
	other.Node = 1
	f, _, _ := run(t, config(t, c, member(t, c, end), member(t, c, other)))
	last := ledger.Block{Header: ledger.BlockHeader{
		Version: ledger.BlockVersion, Cluster: end.Cluster, Era: 1, Epoch: 1, Roster: f.conf.Rules.Roster, Accepted: []bft.ID{0, 1, 2},
		Root: ledger.MerkleRoot(nil), Next: bft.Hash{1}, Last: true,
	}}
	if err := f.store.Commit([]store.Block{{Height: 1, Record: last.Encode()}}, nil); err != nil {
		t.Fatal(err)
	}
	if height, err := f.Fresh(t.Context()); !errors.Is(err, fresh.ErrUnconfirmed) || !strings.Contains(err.Error(), "the era has ended") {
		t.Errorf("height %d, %v", height, err)
	}
}
