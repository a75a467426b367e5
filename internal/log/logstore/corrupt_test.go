package logstore

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"

	"abad/batch"
	"abad/ledger"
	"abad/store"
)

// No peer may have the header any longer, so a reader that waited for its repair would never get to the next block.
func TestPrunedValuesNeedNoHeader(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	ids := map[uint64]batch.ValueID{}
	for height := uint64(1); height <= 3; height++ {
		ids[height] = batch.NewIDAfter(0, [16]byte{15: byte(height)})
		b := batch.NewBuilder([16]byte{})
		b.Add(batch.Value{ID: ids[height], Payload: []byte("pay")})
		digest := batch.Digest(b.Bytes())
		block := ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: height, Values: 1}, Batches: []ledger.Taken{{Digest: digest, Total: 1}}}
		block.Header.Root = ledger.MerkleRoot(block.Leaves())
		err = errors.Join(err, s.QueueBatch(digest, 0, b.Bytes())(), s.Commit([]store.Block{{Height: height, Record: block.Encode(), Taken: Digests(&block)}}, nil))
	}
	r := NewReader(ReaderConfig{
		Store: s, Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler), Height: s.Height, Keys: Keys{Rules: 2},
		Wait: func(ctx context.Context, _ func() bool) error { <-ctx.Done(); return ctx.Err() },
	})
	var indexing sync.WaitGroup
	defer indexing.Wait()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	indexing.Go(func() { r.Index(ctx) })
	r.ids.Await(ctx, 1, 3)

	rot := func(height uint64) error {
		return s.Repair(store.Corruption{Kind: store.KindBlock, Height: height}, []byte("rot"))
	}
	if err := errors.Join(err, SetPruned(s, 1), rot(1), rot(2)); err != nil {
		t.Fatal(err)
	}
	for height, want := range map[uint64]error{1: ErrPruned, 2: store.ErrCorrupt} {
		if _, err := r.Values(height); !errors.Is(err, want) {
			t.Errorf("the values of block %d: %v, want %v", height, err, want)
		}
		if _, _, err := r.Prove(ctx, height, 0); !errors.Is(err, want) {
			t.Errorf("a proof in block %d: %v, want %v", height, err, want)
		}
		if _, err := r.Find(ctx, ids[height]); !errors.Is(err, want) {
			t.Errorf("a lookup in block %d: %v, want %v", height, err, want)
		}
		if _, err := r.Block(height); !errors.Is(err, store.ErrCorrupt) {
			t.Errorf("the header of block %d: %v", height, err)
		}
	}
}
