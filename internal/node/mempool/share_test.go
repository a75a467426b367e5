package mempool

import (
	"slices"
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
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: 10, Orphan: 10}})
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
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: 10, Orphan: 10, Crowded: true, Span: time.Second}})
		sends("when the memory is crowded", 10)
		b.landed(bft.Hash{}, 2)
		sends("right after that", 0)
		time.Sleep(time.Second)
		sends("a span later", 10)
		b.landed(bft.Hash{}, 3)
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: 10, Orphan: 10}})
		sends("when there is room again", 10)
		if _, err := b.enqueueRecord(time.Now(), batch.Value{ID: batch.ValueID{1}, Payload: []byte("vote")}); err != nil {
			t.Fatal(err)
		}
		sends("with a record", 1)
	})
}

// Records wait for no share. Values that went with them would overtake older ones, and push those out of the log's memory.
func TestAFloodDoesNotRideWithRecords(t *testing.T) {
	for name, c := range map[string]struct {
		crowded     bool
		piece, want int
	}{
		"one by one":     {piece: 1, want: 9},
		"in pieces":      {piece: 25, want: 9},
		"crowded memory": {piece: 1, crowded: true},
	} {
		b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: 10, Orphan: 10, Crowded: c.crowded, Span: time.Hour}})
		const records = 5
		for range records {
			if _, err := b.enqueueRecord(time.Now(), batch.Value{Payload: []byte("vote")}); err != nil {
				t.Fatal(err)
			}
			for left := 25; left > 0; {
				ticket, err := b.enqueue(time.Now(), slices.Repeat([]batch.Value{{Payload: []byte("v")}}, min(left, c.piece))...)
				if err != nil {
					t.Fatal(err)
				}
				left -= ticket.Len()
			}
		}
		sent := map[string]int{}
		for own, _ := b.take(); own != nil; own, _ = b.take() {
			for _, v := range batch.Values(own.data) {
				sent[string(v.Payload)]++
			}
		}
		if sent["vote"] != records || sent["v"] != c.want {
			t.Errorf("%s: it sends %d records and %d values before any block, want %d and %d", name, sent["vote"], sent["v"], records, c.want)
		}
	}
}

// A node whose headers are left out depends on the room that its peers have for orphans.
func TestBatchesAndPromisesFitAsOrphans(t *testing.T) {
	b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
	b.expiry.Store(&expiry{newer: ledger.Newer{Share: 160, Orphan: 10}})
	b.leftOut.Store(true)
	values := slices.Repeat([]batch.Value{{Payload: []byte("v")}}, 11)
	if ticket, err := b.enqueue(time.Now(), values...); err != nil || ticket.Len() != 10 || b.stranded() {
		t.Fatalf("a batch has %d values, stranded: %t, %v", ticket.Len(), b.stranded(), err)
	}
	if _, err := b.enqueue(time.Now(), values[0]); err != nil || !b.stranded() {
		t.Errorf("one more value gets a 202: %v", err)
	}
	if b.leftOut.Store(false); b.stranded() {
		t.Error("a node that is in the blocks gives no 202")
	}
}

// A batch can wait through any number of membership changes.
func TestABatchFitsTheShareOfTheLargestCluster(t *testing.T) {
	newer := func(nodes int) ledger.Newer {
		q, err := bft.NewQuorum(nodes)
		if err != nil {
			t.Fatal(err)
		}
		return ledger.New(ledger.Config{Quorum: q}).Newer()
	}
	share := newer(bft.MaxNodes).Share
	values := slices.Repeat([]batch.Value{{Payload: []byte("v")}}, share+1)
	for _, nodes := range []int{1, 4, 7} {
		b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
		b.expiry.Store(&expiry{newer: newer(nodes)})
		ticket, err := b.enqueue(time.Now(), values...)
		if err != nil {
			t.Fatal(err)
		}
		if ticket.Len() != share {
			t.Errorf("with %d nodes, a batch has %d values, want %d", nodes, ticket.Len(), share)
		}
	}
}
