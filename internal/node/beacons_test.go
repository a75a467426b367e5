package node

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	drand "github.com/drand/kyber-bls12381"
	//lint:ignore SA1019 its aggregation is deprecated, which nobody uses here
	"github.com/drand/kyber/sign/bls"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/log/beacons"
	"abad/internal/log/logstore"
	"abad/internal/node/peers"
	"abad/internal/node/wire"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/store"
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

// makeBlocks makes a block for each of so many values, and returns the last one.
func (c *cluster) makeBlocks(count, node int) (height uint64) {
	c.t.Helper()
	for range count {
		n := c.nodes[node]
		height = c.submit(node, batch.Value{ID: n.Mempool.NewID(), Payload: []byte("throw")}).Block
	}
	return height
}

// endEra lets all nodes end their era, and returns its last block.
func (c *cluster) endEra() uint64 {
	c.t.Helper()
	for _, n := range c.nodes {
		if err := n.Succeed(within(c.t), bft.Hash{1}); err != nil {
			c.t.Fatal(err)
		}
	}
	for _, n := range c.nodes {
		if over, err := n.AwaitEnd(within(c.t)); over == nil {
			c.t.Fatal("the era does not end: ", err)
		}
	}
	return c.nodes[0].Height()
}

// haveBeacons waits until nodes have stored the beacons up to a block, although no reader asks for them.
func (c *cluster) haveBeacons(height uint64, nodes ...int) {
	c.t.Helper()
	for _, i := range nodes {
		n := c.nodes[i]
		for h := uint64(1); h <= height; h++ {
			err := n.WaitBeacon(within(c.t), h)
			beacon, _ := n.StoredBeacon(h)
			if err := errors.Join(err, n.keys.Of(h).Verify(coin.BeaconMessage(n.Round(h)), beacon)); err != nil {
				c.t.Fatalf("node %d, block %d: %v", i, h, err)
			}
		}
	}
}

// onBeaconRequests makes nodes answer the requests for groups of beacons in another way.
func (c *cluster) onBeaconRequests(answer func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error), nodes ...int) {
	for _, i := range nodes {
		c.confs[i].hooks.answer = func(ctx context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskBeacons || kind == wire.AskBeaconShares {
				return answer(ctx, kind, honest)
			}
			return honest()
		}
	}
}

func asReleased(context.Context, byte, func() ([]byte, error)) ([]byte, error) {
	return nil, peers.ErrKind
}

func never(ctx context.Context, _ byte, _ func() ([]byte, error)) ([]byte, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

// shifted gives each block the signature of the next one.
func shifted(_ context.Context, _ byte, honest func() ([]byte, error)) ([]byte, error) {
	var sigs [][]byte
	data, err := honest()
	if err != nil || codec.Unmarshal(data, &sigs) != nil || len(sigs) == 0 {
		return data, err
	}
	return codec.Marshal(append(sigs[1:], sigs[0])), nil
}

// Only f+1 nodes sign a beacon, and a group takes one request for shares.
func TestBeaconsAreMadeInGroups(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		var signings atomic.Int32
		c.onBeaconRequests(func(_ context.Context, kind byte, honest func() ([]byte, error)) ([]byte, error) {
			if kind == wire.AskBeaconShares {
				signings.Add(1)
			}
			return honest()
		}, 0, 1, 2, 3)
		c.startAll()
		for i := range 4 {
			c.linked(i)
		}
		c.haveBeacons(c.makeBlocks(20, 0), 0, 1, 2, 3)
		if got := signings.Load(); got != 1 {
			t.Errorf("%d requests for shares", got)
		}
		c.noFaults(0, 1, 2, 3)
	})
}

// Wherever a faulty node is in the line, the others get the true beacons.
func TestBeaconsBesideAFaultyNode(t *testing.T) {
	tier.Slow(t)
	for name, tt := range map[string]struct {
		answer func(context.Context, byte, func() ([]byte, error)) ([]byte, error)
		faulty int
		blamer int // -1: none
		kind   peers.FaultKind
	}{
		"false beacons":         {shifted, 0, 1, peers.FaultForged},
		"false shares":          {shifted, 1, 0, peers.FaultBadShare},
		"the first is silent":   {never, 0, -1, ""},
		"the second is silent":  {never, 1, -1, ""},
		"of an earlier release": {asReleased, 0, -1, ""},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T) {
				c := newCluster(t, 4)
				c.onBeaconRequests(tt.answer, tt.faulty)
				c.startAll()
				c.haveBeacons(c.makeBlocks(5, 2), 0, 1, 2, 3)
				if tt.blamer >= 0 && c.nodes[tt.blamer].peers.Faults.Kinds()[tt.faulty][tt.kind] == 0 {
					t.Error("the lie is not counted")
				}
			})
		})
	}
}

// Peers of an earlier release give shares only for one block at a time, and none for the last one of an era. It ends all the same.
func TestBeaconsAmongReleasedPeers(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.onBeaconRequests(asReleased, 0, 1, 2, 3)
		c.startAll()
		c.haveBeacons(c.makeBlocks(5, 0), 3)
		c.haveBeacons(c.endEra(), 3)
	})
}

// A node signs no beacon before it has the block, and no group that is too large.
func TestBeaconSharesOnlyForDurableBlocks(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 1)
		c.startAll()
		height := c.makeBlocks(2, 0)
		for _, tt := range []struct {
			from, to uint64
			shares   int // -1: refused
		}{{1, height, int(height)}, {1, height + 1, 0}, {1, beacons.MaxGroup, 0}, {1, beacons.MaxGroup + 1, -1}, {0, 1, -1}, {2, 1, -1}, {math.MaxUint64, math.MaxUint64, 0}} {
			shares, err := peers.AskBeaconShares.Ask(t.Context(), loopback(c.nodes[0]), 0, peers.BeaconsRequest{From: tt.from, To: tt.to})
			if (err != nil) != (tt.shares < 0) || len(shares) != max(tt.shares, 0) {
				t.Errorf("blocks %d to %d: %d shares, %v", tt.from, tt.to, len(shares), err)
			}
		}
	})
}

// All nodes stop before they have made the beacons, and make them after the restart.
func TestBeaconsAfterAllHaveStopped(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		height := c.makeBlocks(5, 0)
		if _, known := c.nodes[0].StoredBeacon(height); known {
			t.Fatal("the beacon is there already")
		}
		c.killAll()
		c.startAll()
		c.haveBeacons(height, 0, 1, 2, 3)
	})
}

// An era ends only when its beacons are stored. So they outlive the key, however soon it is given up, and a node that has lost
// its store gets them.
func TestBeaconsOutliveTheKey(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		before := newCluster(t, 4)
		before.startAll()
		before.makeBlocks(5, 0)
		last := before.endEra()
		before.killAll()
		c := before.newKey()
		c.lose(3, nil)
		c.onBeaconRequests(shifted, 0)
		c.startAll()
		c.haveBeacons(last, 0, 1, 2, 3)
	})
}

// A backup brings the beacons along, but a node takes only those that are true.
func TestBeaconsInABackup(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		height := c.makeBlocks(5, 0)
		c.haveBeacons(height, 0, 1, 2, 3)
		n := c.nodes[0]
		other, _ := n.StoredBeacon(1)
		var backup bytes.Buffer
		done := codec.Marshal([][]uint64{{1, height}}) // it says that no block needs a look
		err := errors.Join(n.store.PutBeacons([]store.Beacon{{Height: 2, Data: other}}), n.store.SetMeta("beacons-done", done), n.Backup(&backup))
		if err != nil {
			t.Fatal(err)
		}
		c.killAll()
		c.lose(0, backup.Bytes())
		c.change(0, func(s *store.Store) error {
			if !bytes.Equal(logstore.UnverifiedBeacon(s, 1), other) {
				t.Error("the backup lacks a beacon")
			}
			return nil
		})
		c.change(0, func(s *store.Store) error {
			return s.PutCertificate(3, ledger.Certificate{Block: other, Beacon: other}.Encode())
		})
		c.start(0)
		for h := uint64(1); h <= 4; h++ {
			beacon, err := c.nodes[0].Beacon(within(t), h)
			if err == nil && n.keys.Present.Verify(coin.BeaconMessage(h), beacon) != nil || err != nil && h != 2 && h != 3 {
				t.Errorf("alone, it has a false beacon %d or none: %v", h, err)
			}
		}
		if _, err := c.nodes[0].answer(within(t), 1, wire.AskBeacons, codec.Marshal(peers.BeaconsRequest{From: 1, To: 1})); err != nil {
			t.Errorf("a peer would take the beacon for lost: %v", err)
		}
		for i := 1; i < 4; i++ {
			c.start(i)
		}
		c.transferred(0)
		c.haveBeacons(height, 0)
	})
}

// signedAsReleased returns what an earlier release signs before it deletes its share of a key.
func signedAsReleased(key *coin.Key, last uint64) peers.SignedBeacons {
	s := peers.SignedBeacons{From: key.ID(), Nodes: key.Group().Nodes(), Commitments: key.Group().Commitments(), First: 1}
	for h := range last {
		s.Shares = append(s.Shares, key.Sign(coin.BeaconMessage(h+1))...)
	}
	return s
}

// An earlier release has left only shares of the beacons of a retired key. A new member gets the beacons from these, and f of the
// others can lie.
func TestBeaconsFromSharesOfARelease(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		before := newCluster(t, 4)
		before.startAll()
		before.makeBlocks(5, 0)
		before.sameLogs(5, 0, 1, 2, 3)
		last := before.nodes[0].Height()
		for i, n := range before.nodes {
			signed := signedAsReleased(before.confs[i].CoinKey, last)
			if i == 0 {
				clear(signed.Shares)
			}
			if _, known := n.StoredBeacon(1); known {
				t.Fatal("the beacon is there already")
			}
			if err := n.store.SetMeta(signedKey(before.key()), codec.Marshal(signed)); err != nil {
				t.Fatal(err)
			}
		}
		before.killAll()
		c := before.newKey()
		c.confs[3].Dir = t.TempDir()
		c.startAll()
		c.haveBeacons(last, 3, 1)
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
		if beacon, err := c.nodes[0].Beacon(t.Context(), 2); !errors.Is(err, logstore.ErrUncertified) {
			t.Errorf("one node is away: %x, %v", beacon, err)
		}
		c.start(2)
		if beacon := onDemand(t, func() ([]byte, error) { return c.nodes[0].Beacon(t.Context(), 2) }); beacon != nil {
			t.Errorf("%x", beacon)
		}
	})
}

// withoutBeacons starts a cluster in which node 0 has pruned more headers than it signs beacons for at once.
func withoutBeacons(t *testing.T, nodes ...int) *cluster {
	c, _ := withoutHeaders(t, len(nodes), nodes...)
	for c.nodes[0].store.Dropped() < 40 {
		c.makeBlocks(10, 0)
	}
	return c
}

func TestPrunedBeaconsAreSignedAgain(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := withoutBeacons(t, 0, 1, 2, 3)
		c.kill(3)
		n, began := c.nodes[0], time.Now()
		signed := n.ResignBeacons(within(t), 0, beacons.MaxGroup-1) // block 1 is kept
		for h := uint64(2); h < 34; h++ {
			if err := n.keys.Present.Verify(coin.BeaconMessage(h), signed[h]); err != nil {
				t.Errorf("block %d: %v", h, err)
			}
		}
		if took := time.Since(began); len(signed) != 32 || took < 250*time.Millisecond {
			t.Errorf("a reader gets %d beacons signed in %v", len(signed), took)
		}
		if signed := n.ResignBeacons(within(t), n.Height(), n.Height()+9); signed != nil {
			t.Errorf("%d beacons of blocks that are stored or yet to come", len(signed))
		}
	})
}

// A lone node needs no peer's share, so nobody else would refuse.
func TestANewKeySignsNoPrunedBeacon(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := withoutBeacons(t, 0)
		c.quiet()
		c.killAll()
		c.renew()
		c.startAll()
		if signed := c.nodes[0].ResignBeacons(within(t), 2, 9); signed != nil {
			t.Errorf("%d blocks get a second beacon", len(signed))
		}
	})
}

// A follower waits three seconds for its turn.
func TestReadersDoNotKeepPrunedBeaconsFromAFollower(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		n := withoutBeacons(t, 0).nodes[0]
		ctx, stop := context.WithCancel(t.Context())
		var readers sync.WaitGroup
		defer readers.Wait()
		defer stop()
		for i := range 100 {
			readers.Go(func() {
				for ctx.Err() == nil {
					n.ResignBeacons(logstore.ForClient(ctx, fmt.Sprint("reader ", i)), 2, beacons.MaxGroup)
				}
			})
		}
		time.Sleep(time.Second)
		follower, cancel := context.WithTimeout(logstore.ForClient(ctx, "follower"), 3*time.Second)
		defer cancel()
		if n.ResignBeacons(follower, 2, 2) == nil {
			t.Error("the follower gets no beacon")
		}
	})
}
