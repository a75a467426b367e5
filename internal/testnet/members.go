// Package testnet has what tests of real nodes share: the members of a cluster, a network in memory, simulated time,
// waiting for a condition, and running something until the test ends.
// It must not import package node, whose own tests use it.
package testnet

import (
	"crypto/ed25519"
	"crypto/rand"
	"testing"

	"abad/bft"
	"abad/coin"
	"abad/net"
	"abad/net/nettest"
)

// Members has the keys and addresses of a cluster's nodes, indexed by their ids.
type Members struct {
	Cluster, Roster bft.Hash
	Peers           []net.Peer // on loopback; the ports are reserved until the test ends
	NodeKeys        []ed25519.PrivateKey
	CoinKeys        []*coin.Key
}

// NewMembers deals new keys to n nodes.
func NewMembers(t testing.TB, n int) Members {
	t.Helper()
	q, err := bft.NewQuorum(n)
	if err != nil {
		t.Fatal(err)
	}
	group, secrets, err := coin.Deal(n, q.Amplify(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	m := Members{Cluster: bft.Sum([]byte(t.Name())), Roster: bft.Sum([]byte("roster"))}
	for i, addr := range nettest.FreeAddrs(t, n) {
		public, private, err := ed25519.GenerateKey(rand.Reader)
		if err != nil {
			t.Fatal(err)
		}
		key, err := coin.NewKey(group, secrets[i])
		if err != nil {
			t.Fatal(err)
		}
		m.Peers = append(m.Peers, net.Peer{Key: public, Addr: addr})
		m.NodeKeys, m.CoinKeys = append(m.NodeKeys, private), append(m.CoinKeys, key)
	}
	return m
}
