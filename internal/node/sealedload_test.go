package node

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"abad/internal/testing/testnet"
	"abad/ledger"

	"abad/api"
	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/node/mempool"
	"abad/internal/testing/tier"
)

// flood returns sealed values that cost their sender nearly nothing.
func (c *cluster) flood(from, count int) (vs []batch.Value) {
	model := c.sealed(0)
	for i := range count {
		vs = append(vs, resigned(model, value(from+i).ID))
	}
	return vs
}

// force makes a node send a batch, whatever its limits say.
func force(t *testing.T, n *Node, vs ...batch.Value) {
	data := testnet.Batch(vs)
	digest := batch.Digest(data)
	names, err := batch.Check(data)
	if err = errors.Join(err, n.store.PutBatch(digest, n.config.Self, data), n.driver.tell(t.Context(), ledger.Hold{Digest: digest, Author: n.config.Self, Values: names})); err != nil {
		t.Fatal(err)
	}
	for id := range n.peers.Others() {
		n.peers.Push(id, digest[:], func() ([]byte, error) { return data, nil })
	}
}

func TestOwnSealedValuesAreLimited(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c, hears := newCluster(t, 4), make(chan struct{})
		c.meddle = deaf(hears)
		c.startAll()
		vs := c.flood(0, mempool.OwnSealed+1)
		for taken := 0; taken < mempool.OwnSealed; taken += mempool.MaxSealed {
			if ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), vs[taken:]...); err != nil || ticket.Len() != mempool.MaxSealed {
				t.Fatalf("a batch takes %+v, %v", ticket, err)
			} else if _, err := ticket.Wait(within(t), 0); err != nil {
				t.Fatal(err)
			}
		}
		if _, err := c.nodes[0].Mempool.Enqueue(time.Now(), vs[mempool.OwnSealed]); !errors.Is(err, mempool.ErrBusy) {
			t.Errorf("one too many: %v", err)
		}
		c.submit(0, value(1000)) // plain values go on, and so do the sealed ones of other nodes
		c.submit(1, c.sealed(1001))
		close(hears)
		eventually(t, "room", func() bool { return c.nodes[0].copy.Unsealer.Height() >= c.nodes[0].Height() })
		c.shows(c.submit(0, vs[mempool.OwnSealed]), api.SealedGarbled, "", 0)
	})
}

// A faulty node sends what no limit of its own allows. The others' sealed values are opened all the same, and a batch
// that has too many gets into no block.
func TestAFloodOfSealedValues(t *testing.T) {
	tier.Slow(t)
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.startAll()
		c.submit(3, value(0))
		tooMany := c.flood(1000, mempool.MaxSealed+1)
		c.linked(3)
		force(t, c.nodes[3], tooMany...)
		taken := c.flood(2000, mempool.MaxSealed)
		force(t, c.nodes[3], taken...)
		eventually(t, "the other batch is in a block", func() bool { // as an orphan: the liar's headers list both
			_, err := c.nodes[3].Find(within(t), taken[0].ID)
			return err == nil
		})
		for i := range 3 {
			c.shows(c.submit(i, c.sealed(1+i)), api.SealedOpen, fmt.Sprint("value ", 1+i), 0, 1, 2)
		}
		if _, err := c.nodes[0].Find(within(t), tooMany[0].ID); !errors.Is(err, logstore.ErrNotFound) {
			t.Errorf("the batch with too many: %v", err)
		}
	})
}

// A liar fills both of its accounts at one node, and falls silent. That node's headers are needed, and list it all.
func TestSealedOrphansHoldNobodyUp(t *testing.T) {
	inBubble(t, func(t *testing.T) {
		c := newCluster(t, 4)
		c.meddle = func(n *Node) {
			if n.config.Self > 0 { // only the limit on a header's orphans is left
				n.Mempool.StopTrickle(0)
			}
		}
		for i := range 3 {
			c.start(i)
		}
		c.submit(0, value(0))
		const batches = 2 * mempool.PeerSealed / mempool.MaxSealed
		var given [][]byte
		for i := range batches {
			var vs []batch.Value
			for k := range mempool.MaxSealed {
				vs = append(vs, batch.Value{ID: value(1000 + i*mempool.MaxSealed + k).ID, Payload: []byte("abad/sealed/v1")})
			}
			given = append(given, testnet.Batch(vs))
		}
		for i, data := range given {
			if err := c.nodes[0].Mempool.Inject(within(t), 3, i%2 == 0, data); err != nil {
				t.Fatal(err)
			}
		}
		for i := 1; len(c.log(1, c.nodes[1].Height())) < i+batches*mempool.MaxSealed; i++ {
			c.submit(1, value(-1-i))
		}
	})
}

// Under rules 0 a liar can give a node any batch. If that listed it under rules 1, nobody would vouch for its headers.
func TestTooManySealedValuesOfAnEarlierEra(t *testing.T) {
	c := newCluster(t, 4)
	for count, listed := range map[int]bool{mempool.MaxSealed: true, mempool.MaxSealed + 1: false} {
		data := testnet.Batch(c.flood(0, count))
		c.confs[0].Dir = t.TempDir()
		for range 2 {
			n, err := New(c.confs[0])
			if err != nil {
				t.Fatal(err)
			}
			if n.store.IsPending(batch.Digest(data)) && (n.Mempool.Backlog().Held[3] > 0) != listed {
				t.Errorf("a batch of %d is listed: %v", count, !listed)
			}
			if err := errors.Join(n.store.PutBatch(batch.Digest(data), 3, data), n.store.Close()); err != nil {
				t.Fatal(err)
			}
		}
	}
}
