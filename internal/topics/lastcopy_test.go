package topics

import (
	"testing"

	"abad/internal/logstore"
	"abad/internal/testnet"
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
