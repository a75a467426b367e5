package mempool

import (
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/protocol/replica"
	"abad/ledger"
)

// Held values do not count as waiting, so they do not stop further 202s. They counted in no recent span either.
func TestHeldValuesKeepToTheShare(t *testing.T) {
	const rounds, share = 5, 10
	p := newTurnPool(t)
	log := replica.New(replica.Config{Config: ledger.Config{Quorum: p.peers.Quorum, Epochs: 8}}).Log()
	for range rounds { // this node's clock is fast, and it is out of touch when it answers
		var tickets []*Ticket
		for range share {
			tickets = append(tickets, p.submit("held", 1))
		}
		own := p.send(p.batcher.takeOpen())
		digest := batch.Digest(own.data)
		full := ledger.Committed{Block: &ledger.Block{
			Header:  ledger.BlockHeader{Era: 1, Epoch: 1, Time: p.clock() - 3_600_000, Accepted: []bft.ID{0, 1, 2}},
			Batches: []ledger.Taken{{Digest: digest, Total: share, Skip: []byte{0xff, 0x03}}},
		}}
		for i, ticket := range tickets {
			p.accept(ticket)
			full.Early = append(full.Early, ledger.EarlyValue{Batch: digest, Index: i, Name: batch.At(own.data, i).Name()})
		}
		blocks := []replica.Block{{Committed: full}}
		if err := p.RetryEarly(blocks, log); err != nil {
			t.Fatal(err)
		}
		p.receipts.give(blocks, log)
	}
	if len(p.batcher.held) != rounds {
		t.Fatalf("%d batches are held, want %d", len(p.batcher.held), rounds)
	}
	p.setCrowded(true)
	p.batcher.release(p.clock())
	if sent := share * len(p.drain()); sent > 2*share {
		t.Errorf("it sends %d values in one span while the memory is crowded, and its share is %d", sent, share)
	}
}

// If a block takes longer than a span, the limit on values in flight is the stricter one. The span must not slow the node further.
func TestSlowBlocksTakeAWholeShare(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const share, span, tick, ticksToLand, trips = 8_000, 5 * time.Second, 100 * time.Millisecond, 60, 20
		b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: share, Orphan: share, Span: span, Crowded: true}})
		lands := map[int][]bft.Hash{}
		sent := 0
		for now := range trips * ticksToLand {
			for b.waiting.Load() < 3*share {
				if _, err := b.enqueue(time.Now(), batch.Value{Payload: []byte("v")}); err != nil {
					t.Fatal(err)
				}
			}
			send := func() {
				for own, _ := b.take(); own != nil; own, _ = b.take() {
					digest := batch.Digest(own.data)
					b.launched(digest, own)
					lands[now+ticksToLand] = append(lands[now+ticksToLand], digest)
					sent += len(own.submitted)
				}
			}
			for _, digest := range lands[now] {
				b.landed(digest, uint64(now))
				send() // the first batch of a block wakes the launcher
			}
			send()
			time.Sleep(tick)
		}
		if want := trips * share * 9 / 10; sent < want {
			t.Errorf("it sends %d values in %d round trips, want at least %d: its share is %d", sent, trips, want, share)
		}
	})
}
