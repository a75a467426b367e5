package logstore

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/ledger"
	"abad/store"
)

// Rules 1 have taken an id an hour before its time. Its block is pruned, and the header is corrupt.
func TestAPrunedIDFromTheFutureNeedsNoHeader(t *testing.T) {
	const now, hour = 1_800_000_000_000, 3_600_000
	early := batch.Value{ID: batch.NewID(now+hour, [16]byte{})}
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for height := uint64(1); height <= 3; height++ {
		block, names := ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: height, Time: now + height}}, []byte{}
		if height == 1 {
			block.Header.Values, block.Batches = 1, []ledger.Taken{{Digest: bft.Hash{1}, Total: 1}}
			names = JoinNames([]batch.Name{early.Name()})
		}
		block.Header.Root = ledger.MerkleRoot(block.Leaves())
		err = errors.Join(err, s.Commit([]store.Block{{Height: height, Record: block.Encode(), Names: names}}, nil))
	}
	if err := errors.Join(err, SetPruned(s, 2), s.Repair(store.Corruption{Kind: store.KindBlock, Height: 1}, []byte("rot"))); err != nil {
		t.Fatal(err)
	}
	r := NewReader(ReaderConfig{
		Store: s, Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler), Height: s.Height, Keys: Keys{Rules: 1},
		Wait: func(ctx context.Context, _ func() bool) error { <-ctx.Done(); return ctx.Err() },
	})
	var indexing sync.WaitGroup
	defer indexing.Wait()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	indexing.Go(func() { r.Index(ctx) })
	r.ids.Await(ctx, 3, 3)
	if _, err := r.Find(ctx, early.ID); !errors.Is(err, ErrPruned) {
		t.Errorf("a lookup of the pruned value: %v, want %v", err, ErrPruned)
	}
	if _, err := r.Find(ctx, batch.NewID(now+2*hour, [16]byte{})); errors.Is(err, store.ErrCorrupt) {
		t.Errorf("a lookup of a later id, which no block has: %v", err)
	}
}
