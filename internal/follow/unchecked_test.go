package follow

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/client"
	"abad/internal/logstore"
	"abad/internal/logsync"
	"abad/internal/server"
	"abad/internal/server/apitest"
	"abad/ledger"
)

// No certificate says which values a block of the first release skipped. A follower that lacks the blocks before it cannot check
// that, and counts the block as a gap although it has its batches. Readers must not get the word of one source.
func TestAnUncheckedOldBlockHasNoValues(t *testing.T) {
	c := apitest.StartCluster(t, 1, nil)
	f, err := New(config(t, c, c.URLs[0]))
	if err != nil {
		t.Fatal(err)
	}
	defer f.store.Close()
	var blocks []logsync.Block
	var data []byte
	var previous bft.Hash
	for i, values := range [][]string{{"once"}, {"once", "more"}} {
		b := batch.NewBuilder([16]byte{byte(i)})
		for _, v := range values {
			b.Add(batch.Value{ID: batch.ValueID{v[0]}, Payload: []byte(v)})
		}
		data = b.Bytes()
		block := &ledger.Block{Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: uint32(len(values))}}, Header: ledger.BlockHeader{
			Version: ledger.BlockVersion, Epoch: uint64(i) + 1, Previous: previous, Values: 1, Root: ledger.MerkleRoot([]bft.Hash{batch.Digest(data)}),
		}}
		previous, blocks = block.Hash(), append(blocks, logsync.Block{Block: block})
	}
	blocks[1].Batches[0].Skip = []byte{2} // in truth it skipped "once", and took "more"

	body := []byte{0, 0, 0, 5, 0xa2, 0, 1, 1, 0} // an offer without blocks, and the batch of block 2
	body = append(binary.BigEndian.AppendUint32(body, uint32(len(data))), data...)
	o, err := logsync.Receive(t.Context(), logsync.Request{From: 1}, 1, time.Minute, func(context.Context) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(body)), nil
	})
	if err := errors.Join(err, logstore.SkipValues(f.store, 1, 1)); err != nil {
		t.Fatal(err)
	}
	if lie, err := f.write(blocks, o.Stream, 2); lie != nil || err != nil || f.Height() != 2 || !f.Lacks(2) {
		t.Fatalf("%d blocks, without the values of %v: %v, %v", f.Height(), f.Lacking(), lie, err)
	}

	if values, err := f.Values(2); !errors.Is(err, logstore.ErrPruned) {
		t.Errorf("block 2 has %d unchecked values: %v", len(values), err)
	}
	if _, _, err := f.Prove(t.Context(), 2, 0); !errors.Is(err, logstore.ErrPruned) {
		t.Errorf("the proof of an unchecked value: %v", err)
	}
	if _, err := f.ProveIndex(2); !errors.Is(err, logstore.ErrPruned) {
		t.Errorf("the proof of unchecked indexes: %v", err)
	}
	err = f.Scan(2, func(bft.Hash) bool { return false }, func([]byte) bool { return true }, func(int, uint64, batch.Value) error { return nil })
	if !errors.Is(err, logstore.ErrPruned) {
		t.Errorf("a scan of unchecked values: %v", err)
	}
	url, stop := apitest.Serve(t, server.Config{Follower: f})
	defer stop()
	for e, err := range connect(t, url).Log(t.Context(), client.Position{Block: 2}) {
		if err == nil {
			t.Errorf("a client reads %q at %v, where the log has \"more\"", e.Value, e.Position())
		}
		break
	}
}
