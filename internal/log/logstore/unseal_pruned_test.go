package logstore

import (
	"context"
	"encoding/hex"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"abad/batch"
	"abad/bft"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/ledger"
	"abad/seal"
	"abad/store"
)

// Pruning does not wait for the openings that are left to the background, and nobody fetches them afterwards.
func TestUnsealEndsWhenItsBlockIsPruned(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, err := store.Open(t.TempDir(), store.Options{})
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close()
		key := generatorKey(t)
		b, id := batch.NewBuilder([16]byte{}), batch.ValueID{1}
		b.Add(batch.Value{ID: id, Payload: seal.New(key, id, []byte("bid"))})
		digest := batch.Digest(b.Bytes())
		block := ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: 1, Values: 1}, Batches: []ledger.Taken{{Digest: digest, Total: 1}}}
		block.Header.Root = ledger.MerkleRoot(block.Leaves())
		if err := errors.Join(s.PutBatch(digest, 0, b.Bytes()), s.Commit([]store.Block{{Height: 1, Record: block.Encode(), Taken: []bft.Hash{digest}}}, nil)); err != nil {
			t.Fatal(err)
		}
		var changed pace.Broadcast
		r := &Reader{conf: ReaderConfig{Store: s, Keys: Keys{Present: key, Rules: 3}, Wait: changed.Wait}}
		values, err := r.Values(1)
		if err != nil {
			t.Fatal(err)
		}
		time.AfterFunc(time.Second, func() {
			if err := errors.Join(SetPruned(s, 1), s.DropBatches(1)); err != nil {
				t.Error(err)
			}
		})
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, err := r.Unseal(ctx, 1, values); !errors.Is(err, ErrPruned) {
			t.Errorf("a minute after its block was pruned: %v", err)
		}
	})
}

func generatorKey(t *testing.T) *coin.PublicKey {
	raw, _ := hex.DecodeString("93e02b6052719f607dacd3a088274f65596bd0d09920b61ab5da61bbdc7f5049334cf11213945d57e5ac7d055d042b7e" +
		"024aa2b2f08f0a91260805272dc51051c6e47ad4fa403b02b4510b647ae3d1770bac0326a805bbefd48056c8c121bdb8")
	key, err := coin.ParsePublicKey(raw)
	if err != nil {
		t.Fatal(err)
	}
	return key
}
