package mempool

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"abad/internal/testing/testnet"

	"abad/batch"
)

// What a node has taken under rules 0 must fit a block under rules 1.
func TestOwnBatchesHaveFewSealedValuesUnderAllRules(t *testing.T) {
	b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(false), 0)
	if ticket, err := b.enqueue(time.Now(), flood(0, MaxSealed+1)...); err != nil || ticket.Len() != MaxSealed {
		t.Errorf("%+v, %v", ticket, err)
	}
}

// Pushes come side by side, and each sees the room that the others leave.
func TestPushesOfSealedValuesAreLimited(t *testing.T) {
	n := newPool(t)
	var batches [][]byte
	for i := range 3 * PeerSealed / MaxSealed {
		batches = append(batches, testnet.Batch(flood(i*MaxSealed, MaxSealed)))
	}
	var pushing sync.WaitGroup
	for _, data := range batches {
		pushing.Go(func() {
			if err := n.intake.accept(t.Context(), account{id: 3}, batch.Digest(data), data, false); err != nil && !errors.Is(err, errSealed) {
				t.Error(err)
			}
		})
	}
	if pushing.Wait(); n.batcher.load.of(account{id: 3}) != PeerSealed {
		t.Errorf("%d are taken", n.batcher.load.of(account{id: 3}))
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
	admits(pulled, MaxSealed, true)
	admits(pulled, MaxSealed+1, false)
	l.add(pushed, PeerSealed-1)
	l.add(pulled, PeerSealed)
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
	if got := fmt.Sprint(l.of(pushed), len(l.placed)); got != fmt.Sprint(PeerSealed-4, 0) {
		t.Error(got)
	}
	// A node that is far behind makes room as fast as it works, and one that is not counts no opening twice.
	l.place(pushed, 10, 1000)
	l.place(pulled, 10, 1001)
	l.unsealed(8, 4)
	l.unsealed(1000, 6)
	if got := fmt.Sprint(l.of(pushed), l.of(pulled)); got != fmt.Sprint(PeerSealed-14, PeerSealed) {
		t.Error(got)
	}
	l.unsealed(1000, 3)
	if got := l.of(pulled); got != PeerSealed-3 {
		t.Error(got)
	}
}

func TestSealedValuesInFramesAreLimited(t *testing.T) {
	n := newPool(t)
	const perBatch = 16
	for i := range PeerSealed/perBatch + 1 {
		if taken := received(n, 3, testnet.Batch(flood(i*perBatch, perBatch))); taken != (i < PeerSealed/perBatch) {
			t.Errorf("batch %d is taken: %v", i, taken)
		}
	}
	if !received(n, 3, testnet.Batch([]batch.Value{testnet.Value(0)})) {
		t.Error("a plain batch is not taken")
	}
	needed := testnet.Batch(flood(10_000, MaxSealed))
	if err := n.intake.accept(t.Context(), account{id: 3}, batch.Digest(needed), needed, true); err != nil {
		t.Errorf("a batch that a block needs: %v", err)
	}
}

// flood returns values that claim to be sealed.
func flood(from, count int) (vs []batch.Value) {
	for i := range count {
		vs = append(vs, batch.Value{ID: testnet.Value(from + i).ID, Payload: []byte("abad/sealed/v1")})
	}
	return vs
}
