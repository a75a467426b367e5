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

// Block 1 is under rules 1, which take any id. Its value has a height at which the log has rules 2.
func TestFindAHeightThatEarlierRulesTook(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	v, b := batch.Value{ID: batch.NewIDAfter(2, [16]byte{15: 1}), Payload: []byte("pay")}, batch.NewBuilder([16]byte{})
	b.Add(v)
	data := b.Bytes()
	err = s.QueueBatch(batch.Digest(data), 0, data)()
	for height := uint64(1); height <= 3; height++ {
		block := ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: height}}
		if height == 1 {
			block.Header.Values, block.Batches = 1, []ledger.Taken{{Digest: batch.Digest(data), Total: 1}}
		}
		block.Header.Root = ledger.MerkleRoot(block.Leaves())
		err = errors.Join(err, s.Commit([]store.Block{{Height: height, Record: block.Encode(), Taken: Digests(&block)}}, nil))
	}
	if err != nil {
		t.Fatal(err)
	}
	r := NewReader(ReaderConfig{
		Store: s, Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler), Height: s.Height,
		Keys: Keys{Former: []Former{{Rules: 1}}, Ended: bft.Ended{{Height: 1}}, Rules: 2},
		Wait: func(ctx context.Context, _ func() bool) error { <-ctx.Done(); return ctx.Err() },
	})
	if _, err := r.find(t.Context(), v.ID, 2); !errors.Is(err, ErrUnsure) {
		t.Errorf("without an index: %v", err)
	}
	var indexing sync.WaitGroup
	defer indexing.Wait()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	indexing.Go(func() { r.Index(ctx) })
	r.ids.Await(ctx, 1, 3)
	if got, err := r.Find(ctx, v.ID); err != nil || got.Block != 1 {
		t.Errorf("the value is at %+v: %v", got, err)
	}
	if _, err := r.Find(ctx, batch.NewIDAfter(2, [16]byte{})); !errors.Is(err, ErrNotFound) {
		t.Errorf("another id with that height: %v", err)
	}
}
