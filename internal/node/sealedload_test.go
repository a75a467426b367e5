package node

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/logstore"
	"abad/internal/pace"
	"abad/internal/tier"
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
func force(n *Node, vs ...batch.Value) *Ticket {
	b := newOwnBatch()
	for _, v := range vs {
		b.builder.Add(v)
		b.submitted = append(b.submitted, time.Now())
	}
	n.Mempool.batcher.mu.Lock()
	defer n.Mempool.batcher.mu.Unlock()
	n.Mempool.batcher.full = append(n.Mempool.batcher.full, b)
	pace.Wake(n.Mempool.batcher.wake)
	return &Ticket{result: b.result}
}

func TestOwnSealedValuesAreLimited(t *testing.T) {
	tier.Slow(t)
	c, hears := newCluster(t, 4), make(chan struct{})
	c.meddle = deaf(hears)
	c.startAll()
	vs := c.flood(0, ownSealed+1)
	for taken := 0; taken < ownSealed; taken += maxSealed {
		if ticket, err := c.nodes[0].Mempool.Enqueue(time.Now(), vs[taken:]...); err != nil || ticket.Len() != maxSealed {
			t.Fatalf("a batch takes %+v, %v", ticket, err)
		} else if _, err := ticket.Wait(within(t), 0); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := c.nodes[0].Mempool.Enqueue(time.Now(), vs[ownSealed]); !errors.Is(err, ErrBusy) {
		t.Errorf("one too many: %v", err)
	}
	c.submit(0, value(1000)) // plain values go on, and so do the sealed ones of other nodes
	c.submit(1, c.sealed(1001))
	close(hears)
	eventually(t, "room", func() bool { return c.nodes[0].Mempool.batcher.load.of(account{}) == 0 })
	c.shows(c.submit(0, vs[ownSealed]), api.SealedGarbled, "", 0)
}

// A faulty node sends what no limit of its own allows. The others' sealed values are opened all the same, and a batch
// that has too many gets into no block.
func TestAFloodOfSealedValues(t *testing.T) {
	tier.Slow(t)
	c := newCluster(t, 4)
	c.startAll()
	c.submit(3, value(0))
	tooMany := c.flood(1000, maxSealed+1)
	force(c.nodes[3], tooMany...)
	taken := force(c.nodes[3], c.flood(2000, maxSealed)...)
	if _, err := taken.Wait(within(t), 0); err != nil { // as an orphan: the liar's headers list the other batch too
		t.Fatal(err)
	}
	for i := range 3 {
		c.shows(c.submit(i, c.sealed(1+i)), api.SealedOpen, fmt.Sprint("value ", 1+i), 0, 1, 2)
	}
	if _, err := c.nodes[0].Find(within(t), tooMany[0].ID); !errors.Is(err, logstore.ErrNotFound) {
		t.Errorf("the batch with too many: %v", err)
	}
}

// Pushes come side by side, and each sees the room that the others leave.
func TestPushesOfSealedValuesAreLimited(t *testing.T) {
	n, flooder := unstarted(t), newCluster(t, 1)
	var batches [][]byte
	for i := range 3 * peerSealed / maxSealed {
		batches = append(batches, batchOfAll(flooder.flood(i*maxSealed, maxSealed)))
	}
	var pushing sync.WaitGroup
	for _, data := range batches {
		pushing.Go(func() {
			if err := n.Mempool.intake.accept(within(t), account{id: 3}, batch.Digest(data), data, false); err != nil && !errors.Is(err, errSealed) {
				t.Error(err)
			}
		})
	}
	if pushing.Wait(); n.Mempool.batcher.load.of(account{id: 3}) != peerSealed {
		t.Errorf("%d are taken", n.Mempool.batcher.load.of(account{id: 3}))
	}
}

func TestSealedLoad(t *testing.T) {
	l, now := newSealedLoad(true), time.Now()
	pushed, pulled := account{id: 1}, account{1, true}
	admits := func(of account, count int, want bool) {
		t.Helper()
		if l.admits(of, count, now) != want {
			t.Errorf("%+v has %d, and %d more are admitted: %v", of, l.of(of), count, !want)
		}
	}
	admits(pulled, maxSealed, true)
	admits(pulled, maxSealed+1, false)
	l.add(pushed, peerSealed-1)
	l.add(pulled, peerSealed)
	admits(pushed, 1, true)
	admits(pushed, 2, false)
	admits(account{id: 2}, 2, true)
	// Pulls trickle on while no block has anything to open, however small their batches are.
	for range trickleRate/4 + 1 {
		admits(pulled, 1, true)
	}
	admits(pulled, 1, false)
	admits(pulled, 0, true)
	now = now.Add(time.Second)
	l.place(pushed, 1, 7)
	admits(pulled, 1, false)
	l.unsealed(6, 0)
	admits(pushed, 2, false)
	l.unsealed(7, 0)
	admits(pushed, 2, true)
	admits(pulled, 1, true)
	l.place(pushed, 2, 7) // the unsealer was faster
	if got := fmt.Sprint(l.of(pushed), len(l.placed)); got != fmt.Sprint(peerSealed-4, 0) {
		t.Error(got)
	}
	// A node that is far behind makes room as fast as it works, and one that is not counts no opening twice.
	l.place(pushed, 10, 1000)
	l.place(pulled, 10, 1001)
	l.unsealed(8, 4)
	l.unsealed(1000, 6)
	if got := fmt.Sprint(l.of(pushed), l.of(pulled)); got != fmt.Sprint(peerSealed-14, peerSealed) {
		t.Error(got)
	}
	l.unsealed(1000, 3)
	if got := l.of(pulled); got != peerSealed-3 {
		t.Error(got)
	}
}

// A liar fills both of its accounts at one node, and falls silent. That node's headers are needed, and list it all.
func TestSealedOrphansHoldNobodyUp(t *testing.T) {
	c := newCluster(t, 4)
	c.meddle = func(n *Node) {
		if n.config.Self > 0 { // only the limit on a header's orphans is left
			n.Mempool.batcher.load.trickle[account{0, true}] = func() (never pace.Bucket) { never.Add(time.Hour, time.Now()); return }()
		}
	}
	for i := range 3 {
		c.start(i)
	}
	c.submit(0, value(0))
	const batches = 2 * peerSealed / maxSealed
	var given [][]byte
	for i := range batches {
		var vs []batch.Value
		for k := range maxSealed {
			vs = append(vs, batch.Value{ID: value(1000 + i*maxSealed + k).ID, Payload: []byte("abad/sealed/v1")})
		}
		given = append(given, batchOfAll(vs))
	}
	for i, data := range given {
		if err := c.nodes[0].Mempool.intake.accept(within(t), account{3, i%2 == 0}, batch.Digest(data), data, false); err != nil {
			t.Fatal(err)
		}
	}
	for i := 1; len(c.log(1, c.nodes[1].Height())) < i+batches*maxSealed; i++ {
		c.submit(1, value(-1-i))
	}
}

// What a node has taken under rules 0 must fit a block under rules 1.
func TestOwnBatchesHaveFewSealedValuesUnderAllRules(t *testing.T) {
	b := newBatcher(Limits{}.withDefaults(), newSealedLoad(false), 0)
	if ticket, err := b.enqueue(time.Now(), newCluster(t, 1).flood(0, maxSealed+1)...); err != nil || ticket.Len() != maxSealed {
		t.Errorf("%+v, %v", ticket, err)
	}
}

func batchOfAll(vs []batch.Value) []byte {
	b := batch.NewBuilder([16]byte{})
	for _, v := range vs {
		b.Add(v)
	}
	return b.Bytes()
}

func TestSealedValuesInFramesAreLimited(t *testing.T) {
	n, flooder := unstarted(t), newCluster(t, 4)
	const perBatch = 16
	for i := range peerSealed/perBatch + 1 {
		if taken := received(n, 3, batchOfAll(flooder.flood(i*perBatch, perBatch))); taken != (i < peerSealed/perBatch) {
			t.Errorf("batch %d is taken: %v", i, taken)
		}
	}
	if !received(n, 3, batchOfAll([]batch.Value{value(0)})) {
		t.Error("a plain batch is not taken")
	}
	needed := batchOfAll(flooder.flood(10_000, maxSealed))
	if err := n.Mempool.intake.accept(within(t), account{id: 3}, batch.Digest(needed), needed, true); err != nil {
		t.Errorf("a batch that a block needs: %v", err)
	}
}

// Under rules 0 a liar can give a node any batch. If that listed it under rules 1, nobody would vouch for its headers.
func TestTooManySealedValuesOfAnEarlierEra(t *testing.T) {
	c := newCluster(t, 4)
	for count, listed := range map[int]bool{maxSealed: true, maxSealed + 1: false} {
		data := batchOfAll(c.flood(0, count))
		for range 2 {
			n, err := New(c.confs[0])
			if err != nil {
				t.Fatal(err)
			}
			if n.store.IsPending(batch.Digest(data)) && n.Mempool.intake.isPending(batch.Digest(data)) != listed {
				t.Errorf("a batch of %d is listed: %v", count, !listed)
			}
			if err := errors.Join(n.store.PutBatch(batch.Digest(data), 3, data), n.store.Close()); err != nil {
				t.Fatal(err)
			}
		}
	}
}
