package mempool

import (
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/ledger"
)

// acceptedBatch returns a batch like those of retryBatch. skippedBy is 0 for held values.
func acceptedBatch(values int, skippedBy uint64) *ownBatch {
	own := newOwnBatch()
	own.skippedBy = skippedBy
	for i := range values {
		own.add(batch.Value{Payload: []byte("v")}, time.Now())
		own.result.promise(i)
	}
	return own
}

// sendAndLand lets blocks take all that may be sent now, and returns the number of values.
func sendAndLand(b *batcher) (sent int) {
	for own, _ := b.take(); own != nil; own, _ = b.take() {
		digest := batch.Digest(own.data)
		b.launched(digest, own)
		b.landed(digest, 2)
		sent += len(own.submitted)
	}
	return sent
}

// A block has skipped a share of accepted values after the end of their span. Their retries are queued, and not in flight.
func TestQueuedRetriesCountInANewSpan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const share, each = 16_000, 1000
		b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: share, Orphan: share, Span: 5 * time.Second, Crowded: true}})
		for range share / each {
			b.requeue(acceptedBatch(each, 0))
		}
		if sent := sendAndLand(b); sent != share {
			t.Fatalf("the first try has %d values", sent)
		}
		time.Sleep(5 * time.Second)
		for range share / each {
			b.requeue(acceptedBatch(each, 1))
		}
		for range 2 * share {
			if _, err := b.enqueue(time.Now(), batch.Value{Payload: []byte("v")}); err != nil {
				t.Fatal(err)
			}
		}
		if sent := sendAndLand(b); sent > share*5/4 {
			t.Errorf("blocks take %d values in one span, and the share is %d", sent, share)
		}
	})
}

func TestARetryWithRoomDoesNotWaitBehindHeldValues(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const share = 10
		b := newBatcher(Limits{}.WithDefaults(), newSealedLoad(true), 0)
		b.expiry.Store(&expiry{newer: ledger.Newer{Share: share, Orphan: share, Span: 5 * time.Second, Crowded: true}})
		b.requeue(acceptedBatch(share, 0))
		sendAndLand(b) // the try that a block skips
		for range 5 {
			b.hold(heldBatch{ownBatch: acceptedBatch(share, 0), birth: 1}, time.Hour)
		}
		b.release(1)
		retry, began := acceptedBatch(share, 1), time.Now()
		b.requeue(retry)
		for sendAndLand(b); retry.data == nil && time.Since(began) < time.Minute; sendAndLand(b) {
			time.Sleep(time.Second)
		}
		if waited := time.Since(began); waited > 0 {
			t.Errorf("a retry that has room waits %s, with nothing in flight", waited)
		}
	})
}
