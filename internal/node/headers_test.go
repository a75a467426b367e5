package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"abad/batch"
	"abad/coin"
	"abad/internal/log/logstore"
	"abad/internal/node/offline"
	"abad/internal/testing/testnet"
	"abad/internal/testing/tier"
	"abad/ledger"
	"abad/store"
)

// withoutHeaders starts a cluster in which these nodes prune headers, and submits values until they have. old is a batch of block 2.
func withoutHeaders(t *testing.T, nodes int, pruning ...int) (c *cluster, old []byte) {
	c = newCluster(t, nodes)
	for i := range c.confs {
		c.confs[i].hooks.limits = ledger.Limits{Blocks: 16, Span: 1, Uncertified: 2 * ledger.MilestoneBlocks}
	}
	for _, i := range pruning {
		c.confs[i].Retain, c.confs[i].PruneAnyway = logstore.Retention{Blocks: 20, Headers: 30}, true
	}
	c.startAll()
	c.submitEach(0, 0, 2)
	block, err := c.nodes[0].Block(2)
	if err == nil {
		old, err = c.nodes[0].store.Batch(block.Batches[0].Digest)
	}
	if err != nil {
		t.Fatal(err)
	}
	next := 2
	for _, i := range pruning {
		for ; c.nodes[i].store.FirstBlock() == 1; next++ {
			if c.submitEach(0, next, next+1); next == 2000 {
				t.Fatal("no header is pruned")
			}
		}
	}
	return c, old
}

// timeless returns a value whose id never expires.
func timeless(i int) batch.Value {
	return batch.Value{ID: batch.ValueID{byte(i >> 8), byte(i), 1}, Payload: value(i).Payload}
}

// submitEach submits values from to to-1 to a node, one at a time, and returns the last receipt.
func (c *cluster) submitEach(node, from, to int) (r logstore.Receipt) {
	c.t.Helper()
	for i := from; i < to; i++ {
		var err error
		if r, err = c.nodes[node].Mempool.Submit(within(c.t), timeless(i)); err != nil {
			c.t.Fatalf("value %d: %v", i, err)
		}
	}
	return r
}

// A faulty member pushes a batch of a block that only one node has forgotten, and falls silent. The log needs that node's headers.
func TestAForgottenBatchCannotStallTheLog(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c, old := withoutHeaders(t, 4, 0)
		c.kill(3)
		n := c.nodes[0]
		if taken, err := n.store.WasTaken(batch.Digest(old)); taken || err != nil {
			t.Fatalf("the node remembers the batch: %v", err)
		}
		if err := n.Mempool.Inject(t.Context(), 3, false, old); err != nil {
			t.Fatal(err)
		}
		c.submitEach(1, 3000, 3000+2*ledger.AbsentAge)
		c.kill(0)
		c.start(0)
		last := c.submitEach(1, 4000, 4000+2*ledger.AbsentAge)
		if time.Sleep(time.Second); c.nodes[1].Height() > last.Block+ledger.DefaultEpochs {
			t.Errorf("the idle log has grown from %d to %d blocks", last.Block, c.nodes[1].Height())
		}

		// The node still adopts an orphan with the stamp of a correct node, and no other.
		block, err := c.nodes[1].Block(last.Block)
		if err != nil {
			t.Fatal(err)
		}
		recent, err := c.nodes[1].store.Batch(block.Batches[0].Digest)
		if err != nil {
			t.Fatal(err)
		}
		stamped, forged := testnet.Batch([]batch.Value{timeless(-1)}), testnet.Batch([]batch.Value{timeless(-2)})
		copy(stamped, recent[:16])
		copy(forged, recent[:10])
		forged[10] = ^recent[10]
		if err := errors.Join(c.nodes[0].Mempool.Inject(t.Context(), 3, false, stamped), c.nodes[0].Mempool.Inject(t.Context(), 3, false, forged)); err != nil {
			t.Fatal(err)
		}
		c.submitEach(1, 5000, 5000+2*ledger.AbsentAge)
		if _, err := c.nodes[1].Find(t.Context(), timeless(-1).ID); err != nil {
			t.Error("the orphan is in no block: ", err)
		}
		if _, err := c.nodes[1].Find(t.Context(), timeless(-2).ID); !errors.Is(err, logstore.ErrNotFound) {
			t.Error("the orphan with a forged stamp: ", err)
		}
	})
}

func TestLifeWithoutOldHeaders(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c, _ := withoutHeaders(t, 4, 0, 1, 2, 3)
		proves := func(node int, r logstore.Receipt) {
			t.Helper()
			n := c.nodes[node]
			if err := n.WaitCertificate(within(t), r.Block); err != nil {
				t.Fatal(err)
			}
			v, p, err := n.Prove(within(t), r.Block, r.Index)
			if err == nil {
				err = p.Verify(n.keys.Present, v)
			}
			if found, unfound := n.Find(within(t), v.ID); err != nil || unfound != nil || found.Block != r.Block {
				t.Fatalf("node %d, block %d: %v, %v", node, r.Block, err, unfound)
			}
			if _, _, err := n.Prove(within(t), 2, 0); !errors.Is(err, logstore.ErrPruned) || errors.Is(err, logstore.ErrNotFound) {
				t.Fatalf("node %d, block 2: %v", node, err)
			}
		}
		kept := c.submitEach(0, 3000, 3001)
		proves(0, kept)
		var backup bytes.Buffer
		if err := c.nodes[0].store.Backup(&backup); err != nil {
			t.Fatal(err)
		}

		// Neither an empty store nor a backup needs the old headers.
		c.kill(3)
		c.lose(3, nil)
		c.start(3)
		c.transferred(3)
		eventually(t, "node 3 is ready", func() bool { return c.status(3).Ready })
		kept = c.submitEach(3, 3001, 3002)
		proves(3, kept)
		c.killAll()
		c.lose(3, backup.Bytes())
		c.renew()
		c.startAll()
		c.transferred(3)
		eventually(t, "node 3 is ready", func() bool { return c.status(3).Ready })
		for i := range c.nodes {
			proves(i, kept)
		}

		// The end of the era outlasts its neighbours.
		end := c.confs[0].Ended.Last().Height
		for next := 4000; c.nodes[0].store.FirstBlock() <= end; next++ {
			if kept = c.submitEach(0, next, next+1); next == 6000 {
				t.Fatal("the headers of the first era stay")
			}
		}
		c.kill(0)
		if r, err := offline.Inspect(t.Context(), c.confs[0].Dir, c.nodes[0].keys, nil); err != nil || len(r.Problems) > 0 || r.PrunedHeaders < end {
			t.Errorf("%+v, %v", r, err)
		}
		c.start(0)
		proves(0, kept)
	})
}

// The few blocks that outlive their neighbors' headers keep their beacons, and a rebuilt node gets them although their key is gone.
func TestKeptBlocksHaveBeacons(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := oldCluster(t, 0, 1, 2, 3)
		for i := range c.confs {
			c.confs[i].Retain.Headers = 200
		}
		c.startAll()
		c.age(900)
		kept, key := []uint64{1, 513}, c.nodes[0].keys.Present
		haveThem := func(nodes ...int) {
			t.Helper()
			for _, i := range nodes {
				for _, h := range kept {
					eventually(t, fmt.Sprint("beacon ", h, " at node ", i), func() bool {
						beacon, _ := c.nodes[i].StoredBeacon(h)
						return c.nodes[i].store.IsKept(h) && beacon != nil
					})
					if beacon, err := c.nodes[i].Beacon(within(t), h); err != nil || key.Verify(coin.BeaconMessage(h), beacon) != nil {
						t.Fatalf("node %d has a false beacon %d: %v", i, h, err)
					}
				}
			}
		}
		haveThem(0, 1, 2, 3)
		other, _ := c.nodes[3].StoredBeacon(1)
		if err := c.nodes[3].store.PutBeacons([]store.Beacon{{Height: 513, Data: other}}); err != nil {
			t.Fatal(err)
		}
		edited := c.backup(3)
		c.killAll()
		c.renew()
		c.startAll()
		c.submitEach(0, 3000, 3002)
		for _, backup := range [][]byte{nil, edited} {
			c.kill(3)
			c.lose(3, backup)
			c.start(3)
			c.transferred(3)
			haveThem(3)
			c.confs[3].Retain.Headers = 0 // it wants more than its peers have
		}
		if _, err := c.nodes[3].Beacon(within(t), 2); !errors.Is(err, logstore.ErrPruned) {
			t.Errorf("the beacon of a pruned header: %v", err)
		}
	})
}

// sparedWithoutCertificate starts a cluster whose nodes have all spared block 1. Only a later certificate had proved it.
func sparedWithoutCertificate(t *testing.T) *cluster {
	t.Helper()
	c, _ := withoutHeaders(t, 4, 0, 1, 2, 3)
	for i, n := range c.nodes {
		if _, err := n.store.Certificate(1); !n.store.IsKept(1) || !errors.Is(err, store.ErrNotFound) {
			t.Fatalf("node %d: block 1 is spared: %v, and reading its certificate gives %v; want it spared without one", i, n.store.IsKept(1), err)
		}
	}
	return c
}

// checkCertificate checks a certificate of a block with its beacon, under a node's present key.
func checkCertificate(t *testing.T, n *Node, height uint64, cert ledger.Certificate) {
	t.Helper()
	hash, err := logstore.HashAt(n.store, height)
	if err == nil {
		err = n.Signer.Verify(height, hash, cert)
	}
	if err != nil {
		t.Errorf("the certificate of block %d: %v, want one that verifies", height, err)
	}
}

// The peers sign a spared block although they have pruned its neighbors too, and f of them are gone.
func TestPeersSignASparedBlock(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := sparedWithoutCertificate(t)
		c.kill(3)
		n := c.nodes[0]
		cert, err := n.Certificate(within(t), 1)
		if err != nil {
			t.Fatalf("the certificate of block 1: %v, want one from the peers", err)
		}
		checkCertificate(t, n, 1, cert)

		c.kill(0)
		c.kill(1)
		alone := c.nodes[2]
		if _, err := alone.Certificate(within(t), 1); !errors.Is(err, logstore.ErrUncertified) || errors.Is(err, logstore.ErrPruned) {
			t.Errorf("the certificate of block 1 without peers: %v, want only %v", err, logstore.ErrUncertified)
		}
		if _, err := alone.Certificate(within(t), 2); !errors.Is(err, logstore.ErrPruned) {
			t.Errorf("the certificate of block 2: %v, want %v", err, logstore.ErrPruned)
		}
		if _, _, err := alone.Prove(within(t), 1, 0); !errors.Is(err, logstore.ErrPruned) {
			t.Errorf("the proof of a value in block 1: %v, want %v", err, logstore.ErrPruned)
		}
	})
}

// Otherwise each request would cost f+1 nodes a signature, and fail once they are gone.
func TestTheCertificateOfASparedBlockIsKept(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := sparedWithoutCertificate(t)
		onDemand(t, func() (ledger.Certificate, error) { return c.nodes[0].Certificate(within(t), 1) })
		eventually(t, "beacon 1", func() bool { beacon, _ := c.nodes[0].StoredBeacon(1); return beacon != nil })
		c.killAll()
		c.start(0)
		cert, err := c.nodes[0].Certificate(within(t), 1)
		if err != nil {
			t.Fatalf("the certificate of block 1 without peers: %v, want the one that was served before", err)
		}
		checkCertificate(t, c.nodes[0], 1, cert)
	})
}

// A new key signs the spared anchors like all others, before a reader asks.
func TestANewKeySignsSparedBlocks(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := sparedWithoutCertificate(t)
		c.killAll()
		c.renew()
		c.startAll()
		c.submitEach(0, 3000, 3002)
		signed := func(n *Node) {
			t.Helper()
			cert, err := n.Certificate(within(t), 1)
			if hash, _ := logstore.HashAt(n.store, 1); err == nil {
				err = n.keys.Present.Verify(coin.BlockMessage(hash), cert.Block)
			}
			if err != nil {
				t.Errorf("node %d, block 1: %v, want a certificate by the new key", n.peers.Self, err)
			}
		}
		signed(c.nodes[1])
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if c.nodes[0].Anchor(ctx); ctx.Err() != nil {
			t.Error("the search for anchors goes on, want it to end with all of them")
		}
		c.killAll()
		c.start(0)
		signed(c.nodes[0])
	})
}
