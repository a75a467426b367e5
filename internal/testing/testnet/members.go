// Package testnet has what tests of real nodes share: the members of a cluster, a network in memory, simulated time,
// waiting for a condition, and running something until the test ends.
// It must not import package node, whose own tests use it.
package testnet

import (
	"crypto/ed25519"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/badgerdir"
	"abad/net"
	"abad/net/nettest"
	"abad/store"
)

// Members has the keys and addresses of a cluster's nodes, indexed by their ids.
type Members struct {
	Cluster, Roster bft.Hash
	Peers           []net.Peer // on loopback; the ports are reserved until the test ends
	NodeKeys        []ed25519.PrivateKey
	CoinKeys        []*coin.Key
}

// Links returns what a member needs for its transport.
func (m Members) Links(id bft.ID) net.Config {
	return net.Config{Self: id, Key: m.NodeKeys[id], Peers: m.Peers, Cluster: m.Cluster, Rules: bft.NewestRules, Log: slog.New(slog.DiscardHandler)}
}

// StoreDir returns a temporary directory in which a store is cheap to open. Benchmarks get an ordinary one, because
// they must measure what the daemon does.
func StoreDir(t testing.TB) string {
	dir := t.TempDir()
	if _, benchmark := t.(*testing.B); !benchmark {
		t.Cleanup(badgerdir.UseSmallMemTable(dir))
	}
	return dir
}

// OpenStore returns an empty store, which is closed when the test ends.
func OpenStore(t testing.TB) *store.Store {
	t.Helper()
	s, err := store.Open(StoreDir(t), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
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

// Value returns a value whose id and payload follow from i.
func Value(i int) batch.Value {
	var number [16]byte
	binary.BigEndian.PutUint64(number[8:], uint64(i)+1)
	return batch.Value{ID: batch.NewID(uint64(Born().UnixMilli()), number), Payload: fmt.Append(nil, "value ", i)}
}

// Born returns the creation time of all test values: when the process or the bubble began.
func Born() time.Time {
	if InBubble() {
		return time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC)
	}
	return began
}

// Batch returns the bytes of a batch with these values.
func Batch(vs []batch.Value) []byte {
	b := batch.NewBuilder([16]byte{})
	for _, v := range vs {
		b.Add(v)
	}
	return b.Bytes()
}
