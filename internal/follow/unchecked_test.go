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
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/internal/server"
	"abad/internal/testing/apitest"
	"abad/ledger"
)

// No certificate says which values a block of the first release skipped. A follower that lacks the blocks before it cannot check
// that, and counts the block as a gap although it has its batches. Readers must not get the word of one source.
func TestAnUncheckedOldBlockHasNoValues(t *testing.T) {
	t.Run("a wrong skip", func(t *testing.T) {
		f := followerWithoutValues(t, 1)
		blocks, batches := oldBlocks(t, ledger.Taken{Total: 2, Skip: []byte{2}})
		if lie, err := f.write(blocks, batches, 2); lie != nil || err != nil {
			t.Fatal(lie, err)
		}
		wantNoValues(t, f)
	})
	t.Run("a hidden skip", func(t *testing.T) {
		f := followerWithoutValues(t, 2)
		headers, _ := oldBlocks(t, ledger.Taken{Total: 1})
		if lie, err := f.write(headers, nil, 3); lie != nil || err != nil {
			t.Fatal(lie, err)
		}
		truth, batches := oldBlocks(t, ledger.Taken{Total: 2, Skip: []byte{1}}) // an attempt to fill it in leaves the batch
		w := f.newWriter(truth[1:], f.commitValues)
		if _, checked, lie, err := w.readValues(batches, truth[1], &f.filler.skips); checked || lie != nil || err != nil {
			t.Fatal(checked, lie, err)
		}
		if err := w.flush(); err != nil {
			t.Fatal(err)
		}
		wantNoValues(t, f)
	})
}

func followerWithoutValues(t *testing.T, last uint64) *Follower {
	c := apitest.StartCluster(t, 1, nil)
	f, err := New(config(t, c, c.URLs[0]))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { f.store.Close() })
	if err := logstore.SkipValues(f.store, 1, last); err != nil {
		t.Fatal(err)
	}
	return f
}

// oldBlocks returns two blocks of the first release, and a stream with the batch of the second. In truth that block skipped "once"
// and took "more". claim is what a source says of it.
func oldBlocks(t *testing.T, claim ledger.Taken) (blocks []logsync.Block, _ *logsync.Stream) {
	var data []byte
	var previous bft.Hash
	for i, values := range [][]string{{"once"}, {"once", "more"}} {
		b := batch.NewBuilder([16]byte{byte(i)})
		for _, v := range values {
			b.Add(batch.Value{ID: batch.ValueID{v[0]}, Payload: []byte(v)})
		}
		data = b.Bytes()
		block := &ledger.Block{Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: 1}}, Header: ledger.BlockHeader{
			Version: ledger.BlockVersion, Epoch: uint64(i) + 1, Previous: previous, Values: 1, Root: ledger.MerkleRoot([]bft.Hash{batch.Digest(data)}),
		}}
		previous, blocks = block.Hash(), append(blocks, logsync.Block{Block: block})
	}
	blocks[1].Batches[0].Total, blocks[1].Batches[0].Skip = claim.Total, claim.Skip

	body := []byte{0, 0, 0, 5, 0xa2, 0, 1, 1, 0} // an offer without blocks
	body = append(binary.BigEndian.AppendUint32(body, uint32(len(data))), data...)
	o, err := logsync.Receive(t.Context(), logsync.Request{From: 1}, 1, time.Minute, func(context.Context) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(body)), nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return blocks, o.Stream
}

func wantNoValues(t *testing.T, f *Follower) {
	if f.Height() != 2 || !f.Lacks(2) {
		t.Fatalf("%d blocks, without the values of %v", f.Height(), f.Lacking())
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
	err := f.Scan(2, func(bft.Hash) bool { return false }, func([]byte) bool { return true }, func(int, uint64, batch.Value) error { return nil })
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
