package node

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"testing"

	drand "github.com/drand/kyber-bls12381"
	//lint:ignore SA1019 its aggregation is deprecated, which nobody uses here
	"github.com/drand/kyber/sign/bls"

	"abad/bft"
	"abad/coin"
	"abad/internal/codec"
	"abad/internal/logstore"
	"abad/ledger"
)

// drand's own code accepts the beacons of a running cluster (scheme bls-unchained-g1-rfc9380), and
// rejects them for another round.
func TestBeaconsVerifyWithDrand(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submitAll(0, 10, 0, 1, 2, 3)
		n := c.nodes[2]
		height := n.Height() // open epochs may still end
		if err := n.WaitCertificate(within(t), height); err != nil {
			t.Fatal(err)
		}
		suite := drand.NewBLS12381SuiteWithDST([]byte("BLS_SIG_BLS12381G1_XMD:SHA-256_SSWU_RO_NUL_"), nil)
		key := suite.G2().Point()
		if err := key.UnmarshalBinary(n.PublicKey()); err != nil {
			t.Fatal(err)
		}
		scheme := bls.NewSchemeOnG1(suite)
		for round := uint64(1); round <= height; round++ {
			cert := onDemand(t, func() (ledger.Certificate, error) { return n.Certificate(t.Context(), round) })
			digest := sha256.Sum256(binary.BigEndian.AppendUint64(nil, round))
			if err := scheme.Verify(key, digest[:], cert.Beacon); err != nil {
				t.Errorf("round %d: %v", round, err)
			}
			digest = sha256.Sum256(binary.BigEndian.AppendUint64(nil, round+1))
			if err := scheme.Verify(key, digest[:], cert.Beacon); err == nil {
				t.Errorf("the beacon of round %d counts for round %d", round, round+1)
			}
			if want := sha256.Sum256(cert.Beacon); coin.Randomness(cert.Beacon) != want {
				t.Errorf("randomness of round %d", round)
			}
		}
	})
}

// After the log is reopened its key is the same, and heights that were given up come again. Their beacons are new all
// the same.
func TestBeaconsAreNewAfterReopen(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		key := c.confs[0].CoinKey.Group().PublicKey()
		made := map[uint64]bool{}
		for range 3 {
			c.startAll()
			c.submitAll(0, 10, 0, 1, 2, 3)
			n := c.nodes[0]
			for h := uint64(1); h <= n.Height(); h++ {
				cert := onDemand(t, func() (ledger.Certificate, error) { return n.Certificate(t.Context(), h) })
				round := n.Round(h)
				if err := key.Verify(coin.BeaconMessage(round), cert.Beacon); err != nil {
					t.Fatalf("block %d, round %d: %v", h, round, err)
				}
				if made[round] || len(n.config.Ended) == 0 && round != h {
					t.Errorf("block %d of era %d has round %d", h, n.config.Ended.Era(), round)
				}
				if back, known := n.HeightOf(round); back != h || !known {
					t.Errorf("round %d is that of block %d: %v", round, back, known)
				}
				made[round] = true
			}
			c.killAll()
			for i := range c.confs { // all stores are lost
				c.lose(i, nil)
			}
			c.reopenAfter(bft.Tip{})
		}
	})
}

// After a change of the key nobody can make the beacons of earlier blocks, but the nodes have signed them before. A
// new member gets them from the others, and f of these can lie.
func TestBeaconsOutliveTheKey(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		before, c := newCluster(t, 4), newCluster(t, 4)
		before.startAll()
		before.submitAll(0, 10, 0, 1, 2, 3)
		before.sameLogs(10, 0, 1, 2, 3)
		last := before.nodes[0].Height()
		for i, n := range before.nodes {
			if err := n.Signer.Leave(last); err != nil {
				t.Fatal(err)
			}
			c.confs[i].Dir = before.confs[i].Dir
		}
		key := before.confs[0].CoinKey.Group().PublicKey()
		lie, err := readSigned(before.nodes[0].store, key)
		if err != nil {
			t.Fatal(err)
		}
		clear(lie.Shares)
		if err := before.nodes[0].store.SetMeta(signedKey(key), codec.Marshal(lie)); err != nil {
			t.Fatal(err)
		}
		before.killAll()
		c.confs[3].Dir = t.TempDir()
		for i := range c.confs {
			c.confs[i].Former = []logstore.Former{{Quorum: before.nodes[0].quorum, Key: key}}
		}
		c.reopen()
		c.startAll()
		if err := c.nodes[3].WaitHeight(within(t), last); err != nil {
			t.Fatal(err)
		}
		for h := uint64(1); h <= last; h++ {
			for _, i := range []int{3, 1} {
				beacon := onDemand(t, func() ([]byte, error) { return c.nodes[i].FormerBeacon(t.Context(), h) })
				if err := key.Verify(coin.BeaconMessage(h), beacon); err != nil {
					t.Errorf("node %d, block %d: %v", i, h, err)
				}
			}
		}
		for _, i := range []int{0, 1, 2} { // a beacon that a node has made is here for good
			c.kill(i)
		}
		if beacon, err := c.nodes[3].FormerBeacon(t.Context(), 1); len(beacon) == 0 || err != nil {
			t.Error(err)
		}
	})
}

// If nobody has a beacon, the node says so only after all others have said it.
func TestBeaconThatNobodyHas(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		before, c := newCluster(t, 3), newCluster(t, 3)
		f := before.forge(3, 10)
		clear(f.certs)
		quorum, err := bft.NewQuorum(3)
		if err != nil {
			t.Fatal(err)
		}
		for i := range c.confs {
			c.give(i, f)
			c.confs[i].Former = []logstore.Former{{Quorum: quorum, Key: before.confs[0].CoinKey.Group().PublicKey()}}
		}
		c.reopen()
		c.start(0)
		c.start(1)
		if beacon, err := c.nodes[0].FormerBeacon(t.Context(), 2); !errors.Is(err, logstore.ErrUncertified) {
			t.Errorf("one node is away: %x, %v", beacon, err)
		}
		c.start(2)
		if beacon := onDemand(t, func() ([]byte, error) { return c.nodes[0].FormerBeacon(t.Context(), 2) }); beacon != nil {
			t.Errorf("%x", beacon)
		}
	})
}
