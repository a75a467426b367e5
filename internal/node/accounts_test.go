package node

import (
	"testing"
	"testing/synctest"
	"time"

	"abad/bft"
)

// A peer can push unlisted batches at unlistedRate. Once its header lists them, it can go on at
// once.
func TestPushesThatAreNotListed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const size = 1 << 20
		k := newIntake(4, 1<<30, nil, nil)
		push := func(i byte) time.Duration {
			began := time.Now()
			if err := k.beginPush(t.Context(), 2, size); err != nil {
				t.Fatal(err)
			}
			k.charge(bft.Hash{i}, pendingBatch{account: account{id: 2}, size: size})
			k.endPush(2, size)
			return time.Since(began)
		}
		const spare = unlistedBurst / size
		for i := range byte(spare + 1) {
			if took := push(i); took > 0 {
				t.Errorf("batch %d waits for %v", i, took)
			}
		}
		if took := push(spare + 1); took != size*time.Second/unlistedRate {
			t.Errorf("one too many waits for %v", took)
		}
		k.listed([]bft.Hash{{0}, {1}})
		if took := push(spare + 2); took > 0 {
			t.Errorf("after a header that lists two it waits for %v", took)
		}
		began := time.Now()
		if err := k.beginPush(t.Context(), 3, size); err != nil || time.Since(began) > 0 {
			t.Error("others wait too")
		}
	})
}
