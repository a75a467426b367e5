package mempool

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/testnet"
	"abad/ledger"
)

// An author lists an old batch in each open header, and the ledger wants it for each.
func TestABatchInEveryHeaderIsPulledOnce(t *testing.T) {
	data := make([]byte, 100<<10)
	disk := testnet.OpenStore(t)
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		var pulls atomic.Int32
		f := askedFetcher(nil)
		f.ask, f.height = f.askPeer, func() uint64 { return 0 }
		f.intake = newIntake(4, 1<<20, disk, newSealedLoad(true), nil)
		f.puller = newPuller(4, testnet.Requester(func(context.Context, bft.ID, byte, []byte, int, func()) ([]byte, error) {
			pulls.Add(1)
			time.Sleep(10 * time.Millisecond)                   // a round trip
			f.intake.charge(batch.Digest(data), pendingBatch{}) // as if it were taken in
			return data, nil
		}))
		for epoch := range uint64(ledger.DefaultEpochs) {
			f.want(ledger.Want{Proposer: 2, Digest: batch.Digest(data), Epoch: 1 + epoch})
		}
		var work sync.WaitGroup
		for range pullsPerProposer {
			work.Go(func() { f.run(ctx, 2) })
		}
		time.Sleep(time.Second)
		cancel()
		work.Wait()
		if pulls.Load() != 1 {
			t.Errorf("the batch was requested %d times", pulls.Load())
		}
	})
}
