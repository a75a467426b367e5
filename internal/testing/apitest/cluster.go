package apitest

import (
	"crypto/ed25519"
	"testing"

	"abad/bft"
	"abad/internal/node"
	"abad/internal/server"
	"abad/internal/testing/testnet"
)

// Cluster is real nodes with their APIs, in one process on loopback.
type Cluster struct {
	Nodes []*node.Node
	URLs  []string
	Keys  []ed25519.PrivateKey // of the nodes
	stop  []func()
}

// StartCluster runs n nodes, with everything that an API can serve, until the
// test's end. The configuration of each API may be changed before it starts.
func StartCluster(t testing.TB, n int, change func(i int, conf *server.Config)) *Cluster {
	t.Helper()
	return StartClusterWith(t, n, nil, change)
}

// StartClusterWith is [StartCluster] that can also change the configuration of each node.
func StartClusterWith(t testing.TB, n int, changeNode func(*node.Config), change func(i int, conf *server.Config)) *Cluster {
	t.Helper()
	m := testnet.NewMembers(t, n)
	c := &Cluster{Keys: m.NodeKeys}
	for i := range n {
		opened := OpenNode(t, m, i, changeNode)
		stopNode := testnet.Go(t, opened.Run)
		served := server.Config{Node: server.Of(opened)}
		if change != nil {
			change(i, &served)
		}
		url, stopAPI := Serve(t, served)
		c.Nodes, c.URLs, c.stop = append(c.Nodes, opened), append(c.URLs, url), append(c.stop, func() { stopAPI(); stopNode() })
	}
	return c
}

// OpenNode opens member i on an empty store. change may be nil. The caller must run the node, which closes the store.
func OpenNode(t testing.TB, m testnet.Members, i int, change func(*node.Config)) *node.Node {
	t.Helper()
	conf := node.Config{
		Self: bft.ID(i), First: true, Cluster: m.Cluster, Roster: m.Roster, Rules: bft.NewestRules,
		NodeKey: m.NodeKeys[i], CoinKey: m.CoinKeys[i], Peers: m.Peers, Dir: testnet.StoreDir(t),
	}
	if change != nil {
		change(&conf)
	}
	n, err := node.New(conf)
	if err != nil {
		t.Fatal(err)
	}
	return n
}

// Kill stops a node and its API.
func (c *Cluster) Kill(i int) { c.stop[i]() }
