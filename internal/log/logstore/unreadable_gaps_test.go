package logstore

import (
	"errors"
	"testing"

	"abad/batch"
	"abad/ledger"
	"abad/store"
)

// The block is of the first release and has skipped its second value. The source says that it was the first.
func TestUnreadableGapsConfirmNoSkips(t *testing.T) {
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
	r := h.reader()
	if _, err := r.Values(1); !errors.Is(err, ErrPruned) {
		t.Fatal(err)
	}
	h.must(h.store.SetMeta(gapsMeta, []byte{0xff}))
	if _, err := Lacking(h.store); err == nil {
		t.Fatal("the record of the gaps is readable")
	}
	if got, err := r.Values(1); err == nil {
		t.Errorf("it serves the value %q", got[0].Payload)
	}
}
