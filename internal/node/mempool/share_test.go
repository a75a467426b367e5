package mempool

import (
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/ledger"
)

func TestAFloodGetsItsShare(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: 10}})
		for i := range 45 {
			if _, err := b.enqueue(time.Now(), batch.Value{ID: batch.ValueID{15: byte(i)}, Payload: []byte("v")}); err != nil {
				t.Fatal(err)
			}
		}
		sends := func(when string, want int) {
			t.Helper()
			own, _ := b.take()
			if own == nil {
				own = b.takeOpen()
			}
			got := 0
			if own != nil {
				got = len(own.submitted)
				b.launched(bft.Hash{}, own)
			}
			if got != want {
				t.Fatalf("%s it sends %d values, want %d", when, got, want)
			}
		}
		sends("at first", 10)
		sends("before a block", 0)
		b.landed(bft.Hash{}, 1)
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: 10, Crowded: true, Span: time.Second}})
		sends("when the memory is crowded", 10)
		b.landed(bft.Hash{}, 2)
		sends("right after that", 0)
		time.Sleep(time.Second)
		sends("a span later", 10)
		b.landed(bft.Hash{}, 3)
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: 10}})
		sends("when there is room again", 10)
		if _, err := b.enqueueRecord(time.Now(), batch.Value{ID: batch.ValueID{1}, Payload: []byte("vote")}); err != nil {
			t.Fatal(err)
		}
		sends("with a record", 6)
	})
}
