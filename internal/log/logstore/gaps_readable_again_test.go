package logstore

import (
	"context"
	"errors"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/internal/log/idindex"
	"abad/ledger"
	"abad/store"
)

// beforeIDs is the log of an index of ids, with something that happens just before a block is read.
type beforeIDs struct {
	indexed
	happen func()
}

func (l beforeIDs) IDs(height uint64, visit func(uint64, batch.ValueID)) (int, error) {
	l.happen()
	return l.indexed.IDs(height, visit)
}

// runIndex runs the index of ids of a reader, until stop is called or the test ends.
func runIndex(t *testing.T, r *Reader) (stop func()) {
	r.conf.Wait = func(ctx context.Context, holds func() bool) error {
		for !holds() && ctx.Err() == nil {
			time.Sleep(time.Millisecond)
		}
		return ctx.Err()
	}
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { r.Index(ctx) })
	stop = func() { cancel(); running.Wait() }
	t.Cleanup(stop)
	return stop
}

// indexAsGapsReturn starts an index while the record of the gaps is unreadable. It is readable again when the first block is read.
func indexAsGapsReturn(t *testing.T, h *history) (r *Reader, stop func()) {
	record, err := h.store.Meta(gapsMeta)
	h.must(err)
	h.must(h.store.SetMeta(gapsMeta, []byte{0xff}))
	r = h.reader()
	back := make(chan struct{})
	r.ids = idindex.New(filepath.Join(r.conf.Dir, indexDir), beforeIDs{indexed{r}, sync.OnceFunc(func() {
		if err := h.store.SetMeta(gapsMeta, record); err != nil {
			t.Error(err)
		}
		close(back)
	})}, r.conf.Log)
	stop = runIndex(t, r)
	select {
	case <-back:
	case <-time.After(time.Second): // an index may read no block at all meanwhile
		h.must(h.store.SetMeta(gapsMeta, record))
	}
	r.awaitIndex(t.Context(), 1, r.Height())
	r.IndexFilled()
	return r, stop
}

// Block 2 is in a gap, and has skipped its second value. The source says that it was the first.
func TestSkipsInAGapStayDoubtedWhenItsRecordIsReadableAgain(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := newHistory(t)
		h.grow(1, [32]byte{})
		skipped := batch.Value{ID: batch.ValueID{0xee, 2}, Payload: []byte("skipped")}
		values := batch.NewBuilder([16]byte{})
		values.Add(batch.Value{ID: batch.ValueID{0xee, 1}, Payload: []byte("taken")})
		values.Add(skipped)
		data := values.Bytes()
		b := ledger.Block{Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: 2}}}
		b.Header = ledger.BlockHeader{Version: ledger.BlockVersion, Era: h.keys.Ended.Era(), Epoch: 2, Values: 1, Root: ledger.MerkleRoot(b.Leaves())}
		b.Batches[0].Skip = []byte{1}
		h.last = b.Header
		h.must(SkipValues(h.store, 2, 2))
		h.must(h.store.QueueBatch(batch.Digest(data), 0, data)())
		h.must(h.store.Commit([]store.Block{{Height: 2, Record: b.Encode(), Taken: Digests(&b)}}, nil))

		r, _ := indexAsGapsReturn(t, h)
		if _, err := r.Values(2); !errors.Is(err, ErrPruned) {
			t.Fatal(err)
		}
		if got, err := r.Find(t.Context(), skipped.ID); err == nil {
			t.Errorf("Find has the skipped value at %d.%d, want an error", got.Block, got.Index)
		}
		if _, got, err := r.Recall(t.Context(), 2, skipped); err == nil && got.Block > 0 {
			t.Errorf("a retry of the skipped value gets the receipt %d.%d, want none", got.Block, got.Index)
		}
	})
}

func TestAFilledGapIsIndexedAfterItsRecordWasUnreadable(t *testing.T) {
	for _, name := range []string{"always readable", "readable again"} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				h := newHistory(t)
				h.grow(1, [32]byte{}) // the index drops what it has of a gap that begins the log
				v := batch.Value{ID: batch.ValueID{0xee, 1}, Payload: []byte("taken")}
				values := batch.NewBuilder([16]byte{})
				values.Add(v)
				data := values.Bytes()
				b := ledger.Block{Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: 1}}}
				b.Header = ledger.BlockHeader{Version: ledger.BlockVersion, Era: h.keys.Ended.Era(), Epoch: 2, Values: 1, Root: ledger.MerkleRoot(b.Leaves())}
				h.last = b.Header
				h.must(SkipValues(h.store, 2, 2))
				h.must(h.store.Commit([]store.Block{{Height: 2, Record: b.Encode()}}, nil))

				var r *Reader
				var stop func()
				if name == "readable again" {
					r, stop = indexAsGapsReturn(t, h)
				} else {
					r = h.reader()
					stop = runIndex(t, r)
				}
				if _, err := r.Find(t.Context(), v.ID); !errors.Is(err, ErrPruned) {
					t.Fatal(err)
				}

				h.must(h.store.QueueBatch(batch.Digest(data), 0, data)())
				h.must(Filled(h.store, 2, 2))
				r.IndexFilled()
				if got, err := r.Values(2); err != nil || len(got) != 1 {
					t.Fatal(got, err)
				}
				check := func(when string) {
					if got, err := r.Find(t.Context(), v.ID); err != nil || got.Block != 2 {
						t.Errorf("%s, Find gives block %d and the error %q, want block 2", when, got.Block, err)
					}
					if unused, got, err := r.Recall(t.Context(), 2, v); unused > 0 || got.Block != 2 {
						t.Errorf("%s, a retry has %d unused ids, block %d and the error %v, want the receipt of block 2", when, unused, got.Block, err)
					}
				}
				check("after the gap is filled")
				stop()
				r = NewReader(r.conf)
				runIndex(t, r)
				check("after a restart")
			})
		})
	}
}

// A block that the log has not reached is in no doubt.
func TestAFutureBlockIsNotFoundWhileTheGapsAreUnreadable(t *testing.T) {
	eachRecordOfGaps(t, gapWithFalseSkip, func(t *testing.T, r *Reader) {
		if _, err := r.Values(9); !errors.Is(err, ErrNotFound) {
			t.Errorf("the error is %q, want %q", err, ErrNotFound)
		}
	})
}
