package logstore

import (
	"context"
	"errors"
	"testing"
	"time"

	"abad/batch"
	"abad/ledger"
	"abad/store"
)

// gapWithFalseSkip has one block, in a gap. It is of the first release and has skipped its second value, with the id 2. The
// source says that it was the first.
func gapWithFalseSkip(t *testing.T) *history {
	h := newHistory(t)
	values := batch.NewBuilder([16]byte{})
	values.Add(batch.Value{ID: batch.ValueID{1}, Payload: []byte("taken")})
	values.Add(batch.Value{ID: batch.ValueID{2}, Payload: []byte("skipped")})
	data := values.Bytes()
	b := ledger.Block{Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: 2}}}
	b.Header = ledger.BlockHeader{Version: ledger.BlockVersion, Era: h.keys.Ended.Era(), Epoch: 1, Values: 1, Root: ledger.MerkleRoot(b.Leaves())}
	b.Batches[0].Skip = []byte{1}
	h.last = b.Header
	h.must(SkipValues(h.store, 1, 1))
	h.must(h.store.QueueBatch(batch.Digest(data), 0, data)())
	h.must(h.store.Commit([]store.Block{{Height: 1, Record: b.Encode(), Taken: Digests(&b)}}, nil))
	return h
}

// eachRecordOfGaps runs a test with a readable record of the gaps, and with an unreadable one.
func eachRecordOfGaps(t *testing.T, setUp func(*testing.T) *history, test func(*testing.T, *Reader)) {
	for _, name := range []string{"readable", "unreadable"} {
		t.Run(name, func(t *testing.T) {
			h := setUp(t)
			if name == "unreadable" {
				h.must(h.store.SetMeta(gapsMeta, []byte{0xff}))
			}
			test(t, h.reader())
		})
	}
}

// indexing returns a reader whose index of ids has seen the record of the gaps.
func (h *history) indexing() *Reader {
	r := h.reader()
	r.conf.Wait = func(ctx context.Context, holds func() bool) error {
		for !holds() && ctx.Err() == nil {
			time.Sleep(time.Millisecond)
		}
		return ctx.Err()
	}
	ctx, cancel := context.WithCancel(h.t.Context())
	done := make(chan struct{})
	go func() { defer close(done); r.Index(ctx) }()
	h.t.Cleanup(func() { cancel(); <-done })
	h.must(r.conf.Wait(ctx, func() bool { return r.ids.LastSkipped() > 0 }))
	return r
}

// nextBlock does to the index of ids what a new block does.
func nextBlock(r *Reader) {
	r.IndexFilled()
	r.awaitIndex(context.Background(), 1, r.Height())
}

func TestTheIndexOfIDsDoubtsSkipsInAGap(t *testing.T) {
	h := gapWithFalseSkip(t)
	r, skipped := h.indexing(), batch.Value{ID: batch.ValueID{2}, Payload: []byte("skipped")}
	if _, err := r.Find(t.Context(), skipped.ID); !errors.Is(err, ErrPruned) {
		t.Fatal(err)
	}
	h.must(h.store.SetMeta(gapsMeta, []byte{0xff}))
	nextBlock(r)
	if got, err := r.Find(t.Context(), skipped.ID); err == nil {
		t.Errorf("Find has the skipped value at %d.%d, want an error", got.Block, got.Index)
	}
	if _, got, err := r.Recall(t.Context(), 1, skipped); err == nil && got.Block > 0 {
		t.Errorf("a retry of the skipped value gets the receipt %d.%d, want none", got.Block, got.Index)
	}
}

// A block in a gap gets no openings, so a reader that gets its sealed values waits for ever.
func TestAGapHasNoSealedValues(t *testing.T) {
	sealedInGap := func(t *testing.T) *history {
		h := newHistory(t)
		h.grow(certifiedEvery-1, [32]byte{})
		h.seals = true
		h.grow(1, [32]byte{})
		h.answers = true
		h.must(SkipValues(h.store, certifiedEvery, certifiedEvery))
		return h
	}
	eachRecordOfGaps(t, sealedInGap, func(t *testing.T, r *Reader) {
		if values, err := r.Values(certifiedEvery); err == nil {
			t.Errorf("it serves %d sealed values, want an error", len(values))
		}
		if _, _, err := r.Prove(t.Context(), certifiedEvery, 0); err == nil || errors.Is(err, ErrNotFound) {
			t.Errorf("the proof of a sealed value has the error %v, want that of the gap or of its record", err)
		}
	})
}
