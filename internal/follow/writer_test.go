package follow

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"abad/batch"
	"abad/internal/log/logstore"
	"abad/internal/log/logsync"
	"abad/ledger"
	"abad/store"
)

// Blocks that share a batch take several writes. Whichever of them fails, the copy keeps what proves the blocks that it has.
func TestBlocksThatShareABatchKeepTheirProof(t *testing.T) {
	for name, certified := range map[string]uint64{"by a certificate": 1, "by a bridge": 3} { // besides the last block
		t.Run(name, func(t *testing.T) {
			values := batch.NewBuilder([16]byte{})
			values.Add(batch.Value{ID: batch.ValueID{1}, Payload: []byte("again")})
			data, digest := values.Bytes(), batch.Digest(values.Bytes())
			var offer []logsync.Block
			for h := uint64(1); h <= 3; h++ {
				b := logsync.Block{Block: &ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: h}, Batches: []ledger.Taken{{Digest: digest, Total: 1}}}}
				if h == certified || h == 3 {
					b.Certificate.Block = fmt.Append(nil, "certificate ", h)
				}
				offer = append(offer, b)
			}
			heights := map[uint64]bool{}
			for writes := 0; !heights[3]; writes++ {
				s := storeUntilCrash(t, writes, offer, data)
				height := s.Height()
				heights[height] = true
				bridge, err := logstore.ReadBridge(s, height+1)
				if err != nil || s.Certified() < height && (height+uint64(len(bridge.Blocks)) != 3 || !bytes.Equal(bridge.Certificate.Block, offer[2].Certificate.Block)) {
					t.Errorf("after %d writes, nothing proves block %d: %v", writes, height, err)
				}
				if err := s.DropBatches(max(height, 1) - 1); err != nil {
					t.Fatal(err)
				}
				if got, err := s.TakenBatch(height, digest); height > 0 && !bytes.Equal(got, data) {
					t.Errorf("after %d writes, block %d has no copy of its own: %v", writes, height, err)
				}
			}
			if len(heights) != 4 {
				t.Errorf("the crashes left only the heights %v", heights)
			}
		})
	}
}

// storeUntilCrash copies an offer whose blocks all list one batch to a disk that takes so many writes, and opens the store again.
func storeUntilCrash(t *testing.T, writes int, offer []logsync.Block, data []byte) *store.Store {
	t.Helper()
	dir, crash, copying := t.TempDir(), errors.New("crash"), false
	s, err := store.Open(dir, store.Options{BeforeWrite: func() error {
		if !copying {
			return nil
		}
		if writes--; writes < 0 {
			return crash
		}
		return nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	copying = true
	w := (&Follower{store: s}).newWriter(offer, s.CommitCertified)
	for i := 0; i < len(offer) && err == nil; i++ {
		w.stored = append(w.stored, s.QueueBatch(batch.Digest(data), 0, data))
		err = w.add(offer[i], nil)
	}
	if err == nil {
		err = w.flush()
	}
	if s.Close(); err != nil && !errors.Is(err, crash) {
		t.Fatal(err)
	}
	if s, err = store.Open(dir, store.Options{}); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}
