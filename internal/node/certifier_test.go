package node

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"abad/bft"
	"abad/coin"
	"abad/internal/base/codec"
	"abad/internal/log/logstore"
	"abad/internal/node/mempool"
	"abad/internal/node/wire"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// Blocks get their certificates even if a linked node sends no shares.
func TestWithheldShares(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.meddle = func(n *Node) {
			if n.peers.Self == 0 {
				*inside[func(context.Context, ledger.In) error](n.Signer, "tell") = func(ctx context.Context, in ledger.In) error {
					if _, share := in.(ledger.Signed); share {
						return nil
					}
					return n.driver.tell(ctx, in)
				}
			}
		}
		c.startAll()
		for i := 0; c.nodes[1].Height() < 8; i++ {
			c.submitAll(i, i+1, 1)
		}
		for _, n := range c.nodes {
			if err := n.WaitCertificate(within(t), n.Height()); err != nil {
				t.Errorf("node %d: %v", n.peers.Self, err)
			}
		}
	})
}

// onDemand returns what needs the signatures of other nodes. As clients do, it asks again if too few
// of them have answered within a second.
func onDemand[T any](t *testing.T, ask func() (T, error)) (answer T) {
	t.Helper()
	eventually(t, "enough signatures", func() bool {
		var err error
		if answer, err = ask(); err != nil && !errors.Is(err, logstore.ErrUncertified) {
			t.Fatal(err)
		}
		return err == nil
	})
	return answer
}

// A certificate on demand works even if one peer sends bad shares and another none. It is the same
// certificate that the cluster would make.
func TestCertificateOfABlocksOwn(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 7)
		c.meddle = func(n *Node) {
			switch n.peers.Self {
			case 1:
				*inside[*coin.Key](n.Signer, "key") = c.confs[2].CoinKey
			case 2:
				*inside[*coin.Key](n.Signer, "key") = c.confs[1].CoinKey
			}
		}
		c.startAll()
		c.submitAll(0, 20, 0, 3, 4, 5, 6)
		n := c.nodes[0]
		ctx := within(t)
		height := n.Height()
		if err := n.WaitCertificate(ctx, height); err != nil {
			t.Fatal(err)
		}
		c.kill(6)
		key := c.confs[0].CoinKey.Group().PublicKey()
		for h := uint64(1); h <= height; h++ {
			cert := onDemand(t, func() (ledger.Certificate, error) { return n.Signer.Certify(ctx, h) })
			block, err := n.Block(h)
			if err != nil {
				t.Fatal(err)
			}
			if err := key.Verify(coin.BlockMessage(block.Hash()), cert.Block); err != nil {
				t.Errorf("block %d: %v", h, err)
			}
			if err := key.Verify(coin.BeaconMessage(h), cert.Beacon); err != nil {
				t.Errorf("beacon %d: %v", h, err)
			}
			if got := onDemand(t, func() (ledger.Certificate, error) { return n.Certificate(ctx, h) }); !bytes.Equal(got.Encode(), cert.Encode()) {
				t.Errorf("block %d has another certificate", h)
			}
		}
		if _, err := n.Certificate(ctx, height+1000); !errors.Is(err, logstore.ErrNotFound) {
			t.Errorf("a block to come: %v", err)
		}
		for i := 1; i < 6; i++ {
			c.kill(i)
		}
		if _, err := n.Signer.Certify(ctx, 1); !errors.Is(err, logstore.ErrUncertified) {
			t.Errorf("a certificate without anybody else: %v", err)
		}
	})
}

// A malformed request for shares is refused. A request for a future block waits until its timeout.
func TestServeShares(t *testing.T) {
	n := unstarted(t)
	if _, err := n.answer(t.Context(), 0, wire.AskShares, []byte("x")); err == nil {
		t.Error("bytes that ask for nothing")
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := n.answer(ctx, bft.ID(1), wire.AskShares, codec.Marshal(uint64(1))); !errors.Is(err, context.Canceled) {
		t.Errorf("shares of block 1, which does not exist: %v", err)
	}
}

// ownCertificates counts the blocks that have a certificate of their own in a node's store.
func ownCertificates(n *Node) (count int) {
	for h := uint64(1); h <= n.Height(); h++ {
		if _, err := logstore.ReadCertificate(n.store, h); err == nil {
			count++
		}
	}
	return count
}

// tenASecond submits 30 values at node 0, each in a block of its own.
func tenASecond(c *cluster, after func(mempool.Receipt)) {
	for i := range 30 {
		after(c.submit(0, keyed(fmt.Sprint(i), "text")))
		time.Sleep(100 * time.Millisecond)
	}
	time.Sleep(3 * time.Second)
}

func TestFewCertificatesIfNobodyAsks(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		tenASecond(c, func(mempool.Receipt) {})
		for i, n := range c.nodes {
			if count, certified := ownCertificates(n), n.head.Certified(); count > 3 || certified != n.Height() {
				t.Errorf("node %d has %d certificates, which prove %d blocks of %d", i, count, certified, n.Height())
			}
		}
	})
}

// A reader at one node is enough: the others sign with that node.
func TestCertificatesForAReaderThatWaits(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		tenASecond(c, func(r mempool.Receipt) {
			began := time.Now()
			if err := c.nodes[0].WaitCertificate(within(t), r.Block); err != nil || time.Since(began) > 100*time.Millisecond {
				t.Errorf("block %d: %v after %v", r.Block, err, time.Since(began))
			}
		})
	})
}

// A proof right after the receipt takes a round trip. The node keeps its certificate, and needs no other node for it again.
func TestProofsAtOnceAndAgain(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		var receipts []mempool.Receipt
		prove := func(r mempool.Receipt) {
			began := time.Now()
			v, p, err := c.nodes[0].Prove(within(t), r.Block, r.Index)
			if err == nil {
				err = p.Verify(c.key(), v)
			}
			if err != nil || time.Since(began) > 10*time.Millisecond {
				t.Errorf("block %d: %v after %v", r.Block, err, time.Since(began))
			}
		}
		tenASecond(c, func(r mempool.Receipt) { prove(r); receipts = append(receipts, r) })
		if count := ownCertificates(c.nodes[1]); count > 3 {
			t.Errorf("a node that nobody has asked has %d certificates", count)
		}
		c.killAll()
		c.start(0)
		for _, r := range receipts {
			prove(r)
		}
	})
}
