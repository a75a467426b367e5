package mempool

import (
	"bytes"
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/internal/base/codec"
	"abad/internal/node/peers"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/net"
)

func batchOfSize(i, size int) (bft.Hash, []byte) {
	v := testnet.Value(i)
	v.Payload = make([]byte, size)
	data := testnet.Batch([]batch.Value{v})
	return batch.Digest(data), data
}

func TestABulkResponseIsBounded(t *testing.T) {
	n := newPool(t)
	put := func(i, size int) bft.Hash {
		d, data := batchOfSize(i, size)
		if err := n.conf.Store.PutBatch(d, 1, data); err != nil {
			t.Fatal(err)
		}
		return d
	}
	small, large, unknown := put(1, 100), put(2, 600_000), bft.Hash{1}
	for name, c := range map[string]struct {
		digests []bft.Hash
		want    int
	}{
		"one is unknown":     {[]bft.Hash{unknown, small}, 1},
		"one does not fit":   {[]bft.Hash{large, large, small}, 2},
		"many do not fit":    {append(slices.Repeat([]bft.Hash{large}, 100), small), 1},
		"too many are asked": {slices.Repeat([]bft.Hash{small}, 1900), peers.MaxBatches},
		"none is asked":      {nil, 0},
	} {
		batches, err := n.serveBulk(t.Context(), 2, c.digests)
		got := 0
		for i, data := range batches {
			if len(data) > 0 && batch.Digest(data) == c.digests[i] {
				got++
			}
		}
		if size := len(codec.Marshal(batches)); err != nil || got != c.want || size > peers.AskBatches.Limit {
			t.Errorf("%s: %d batches in %d bytes, want %d: %v", name, got, size, c.want, err)
		}
	}
}

// A block needs 100 batches of node 2, and no single pull gets on. Node 3 is asked first, and node 1 is correct.
func TestBulkRequestsBesideAFaultyPeer(t *testing.T) {
	const count = 100
	all := map[bft.Hash][]byte{}
	for i := range count {
		d, data := batchOfSize(i, 1)
		all[d] = data
	}
	for name, lie := range map[string]func(ctx context.Context, truth [][]byte) ([][]byte, error){
		"refuses":       func(context.Context, [][]byte) ([][]byte, error) { return nil, &net.AnswerError{} },
		"is silent":     func(ctx context.Context, _ [][]byte) ([][]byte, error) { <-ctx.Done(); return nil, ctx.Err() },
		"gives one":     func(_ context.Context, truth [][]byte) ([][]byte, error) { return truth[:1], nil },
		"gives more":    func(_ context.Context, truth [][]byte) ([][]byte, error) { return slices.Repeat(truth, 2), nil },
		"mixes them up": func(_ context.Context, truth [][]byte) ([][]byte, error) { return append(truth[1:], truth[0]), nil },
	} {
		synctest.Test(t, func(t *testing.T) {
			disk := testnet.OpenStore(t)
			f := askedFetcher(nil)
			f.height = func() uint64 { return 0 }
			f.intake = newIntake(4, 1<<20, disk, newSealedLoad(true), func(context.Context, ledger.In) error { return nil })
			f.puller = newPuller(4, testnet.Requester(func(ctx context.Context, peer bft.ID, _ byte, body []byte, _ int, _ func()) ([]byte, error) {
				var digests []bft.Hash
				err := codec.Unmarshal(body, &digests)
				var batches [][]byte
				for _, d := range digests {
					batches = append(batches, all[d])
				}
				if time.Sleep(time.Millisecond); peer == 3 {
					batches, err = lie(ctx, batches)
				}
				return codec.Marshal(batches), err
			}))
			for d := range all {
				f.want(ledger.Want{Proposer: 2, Digest: d, Epoch: 1, Decided: true})
			}
			ctx, cancel := context.WithTimeout(t.Context(), f.turn()+5*time.Millisecond)
			defer cancel()
			f.runBulk(ctx, 2)
			got := 0
			for d, want := range all {
				if err := f.intake.awaitStored(d); err != nil {
					t.Error(err)
				}
				if data, _ := disk.Batch(d); bytes.Equal(data, want) {
					got++
				}
			}
			if got != count-pullsPerProposer {
				t.Errorf("a peer %s, and %d batches have come", name, got)
			}
		})
	}
}

func TestBulkRequestsForBatchesThatNobodyHas(t *testing.T) {
	disk := testnet.OpenStore(t)
	synctest.Test(t, func(t *testing.T) {
		var asked atomic.Int64
		f := askedFetcher(nil)
		f.height, f.intake = func() uint64 { return 0 }, newIntake(4, 1<<20, disk, newSealedLoad(true), nil)
		f.puller = newPuller(4, testnet.Requester(func(context.Context, bft.ID, byte, []byte, int, func()) ([]byte, error) {
			asked.Add(1)
			time.Sleep(time.Millisecond)
			return codec.Marshal([][]byte{}), nil
		}))
		ctx, cancel := context.WithCancel(t.Context())
		var work sync.WaitGroup
		defer work.Wait()
		defer cancel()
		work.Go(func() { f.runBulk(ctx, 2) })
		list := func() {
			for i := range 100 {
				f.want(ledger.Want{Proposer: 2, Digest: bft.Hash{byte(i), 1}, Epoch: 1})
				time.Sleep(10 * time.Millisecond)
			}
		}
		if list(); asked.Load() > 0 {
			t.Errorf("%d requests before any batch was found", asked.Load())
		}
		f.endGrace(want{Want: ledger.Want{Proposer: 2}})
		if list(); asked.Load() == 0 || asked.Load() > 3*int64(time.Second/pullPause) {
			t.Errorf("%d requests in a second", asked.Load())
		}
	})
}
