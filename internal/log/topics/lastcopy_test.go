package topics

import (
	"testing"
	"time"

	"abad/internal/log/logstore"
	"abad/internal/testing/testnet"
)

// Once the gap is filled, this node may have the only copy.
func TestAGapDoesNotFreeTheBlocksAfterTheHead(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		h := prunedHistory(5, r)
		r.silent.Store(true)
		r.asks(nil).Store(true)
		r.start()
		h.add(r)
		must(t, logstore.SkipValues(r.config.Store, 7, 7))
		h.add(r)
		if got := r.Prunable(7); got != r.signedHeight() {
			t.Fatalf("it may prune block %d, and its head is of block %d", got, r.signedHeight())
		}
	})
}

// The peer answers once. An older head is of no use to others, because this node lacks the blocks after it.
func TestFetchedRecordsKeepTheirHead(t *testing.T) {
	for name, entries := range map[string]int{"the same root": 0, "a new root": 5} {
		inBubble(t, name, func(t *testing.T) {
			r, peer := newRig(t), newRig(t)
			h := prunedHistory(1, r, peer)
			peer.start()
			must(t, logstore.SkipValues(r.config.Store, 6, 6))
			h.write(h.dice, entries, r, peer)
			answer, err := peer.Answer(t.Context(), Request{Height: 6, From: r.saved.Records + 1}, nil)
			must(t, err)
			r.silent.Store(true)
			r.getsOnce(answer)
			r.start()
			rest()
			r.stop()
			r.start()
			if status, _ := r.Status(); status.Height != 6 || status.Signed != 6 {
				t.Fatalf("%+v, want the topics and the head of block 6", status)
			}
		})
	}
}

func TestTheLastHeadOutlastsManyRecords(t *testing.T) {
	testnet.Bubble(t, func(t *testing.T) {
		r := newRig(t)
		h := prunedHistory(1, r)
		r.silent.Store(true)
		r.asks(nil).Store(true)
		r.start()
		h.add(r)
		h.add(r)
		r.stop()
		st, err := openState(r.path(indexDir))
		must(t, err)
		defer st.close()
		a := &applier{Service: r.Service, st: st, flushed: time.Now()}
		a.show()
		st.last.Records += keptRecords // signing so many would take seconds
		if must(t, a.upkeep()); !r.provable(0) {
			t.Fatal("the map of the only head is gone")
		}
	})
}
