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

// Rules 1 have taken an id an hour before its time, and its block is pruned. No copy may say that the log lacks it.
func TestFindAPrunedIDFromTheFuture(t *testing.T) {
	const now, hour = 1_800_000_000_000, 3_600_000
	early := batch.Value{ID: batch.NewID(now+hour, [16]byte{})}
	for name, c := range map[string]struct {
		nameless bool
		unused   uint64 // the time of an id that is not in the log for certain
	}{"node": {false, now + hour - 1}, "follower": {true, now + 25*hour}} {
		t.Run(name, func(t *testing.T) {
			s, err := store.Open(t.TempDir(), store.Options{})
			if err != nil {
				t.Fatal(err)
			}
			defer s.Close()
			for height := uint64(1); height <= 3; height++ {
				block, names := ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: height, Time: now + height}}, []byte{}
				if height == 1 {
					block.Header.Values, block.Batches = 1, []ledger.Taken{{Digest: bft.Hash{1}, Total: 1}}
				}
				if height == 1 && !c.nameless {
					names = JoinNames([]batch.Name{early.Name()})
				}
				block.Header.Root = ledger.MerkleRoot(block.Leaves())
				err = errors.Join(err, s.Commit([]store.Block{{Height: height, Record: block.Encode(), Names: names}}, nil))
			}
			if err := errors.Join(err, SetPruned(s, 2)); err != nil {
				t.Fatal(err)
			}
			r := NewReader(ReaderConfig{
				Store: s, Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler), Height: s.Height, Nameless: c.nameless,
				Keys: Keys{Former: []Former{{Rules: 1}}, Ended: bft.Ended{{Height: 1}}, Rules: 2},
				Wait: func(ctx context.Context, _ func() bool) error { <-ctx.Done(); return ctx.Err() },
			})
			var indexing sync.WaitGroup
			defer indexing.Wait()
			ctx, stop := context.WithCancel(t.Context())
			defer stop()
			indexing.Go(func() { r.Index(ctx) })
			r.ids.Await(ctx, 3, 3)
			for id, want := range map[batch.ValueID]error{early.ID: ErrPruned, batch.NewID(c.unused, [16]byte{}): ErrNotFound} {
				if _, err := r.Find(ctx, id); !errors.Is(err, want) || errors.Is(err, ErrPruned) != (want == ErrPruned) {
					t.Errorf("id %s: %v, want %v", id, err, want)
				}
			}
		})
	}
}
