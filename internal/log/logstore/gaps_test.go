package logstore

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"log/slog"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"abad/batch"
	"abad/coin"
	"abad/internal/base/pace"
	"abad/internal/testing/testnet"
	"abad/ledger"
	"abad/seal"
	"abad/store"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func wantLacking(t *testing.T, s *store.Store, bounds ...uint64) {
	t.Helper()
	var want Ranges
	for r := range slices.Chunk(bounds, 2) {
		want = append(want, store.Range{First: r[0], Last: r[1]})
	}
	if got, err := Lacking(s); err != nil || !slices.Equal(got, want) {
		t.Fatalf("the store lacks %v, want %v: %v", got, want, err)
	}
}

func TestRangesAreASet(t *testing.T) {
	dice := rand.New(rand.NewPCG(1, 2))
	var set Ranges
	var model [50]bool
	for range 2000 {
		first, add := 1+dice.Uint64N(40), dice.IntN(2) == 0
		last := first + dice.Uint64N(6) - 1
		if add {
			set = set.With(first, last)
		} else {
			set = set.Without(first, last)
		}
		for h := first; h <= last; h++ {
			model[h] = add
		}
		for h, want := range model {
			if set.Has(uint64(h)) != want || model[set.Next(uint64(h))] || model[set.Previous(uint64(h))] {
				t.Fatalf("%v is wrong about %d", set, h)
			}
		}
	}
}

func TestGapsAreBounded(t *testing.T) {
	s := hourlyLog(t, 1)
	var many gaps
	for i := range uint64(MaxGaps) {
		many.Lacking = many.Lacking.With(10*i+10, 10*i+12)
	}
	must(t, many.write(s))
	if got, _ := Lacking(s); len(got) != MaxGaps {
		t.Fatalf("%d gaps", len(got))
	}
	must(t, SkipValues(s, 15, 15))
	if got, _ := Lacking(s); len(got) != MaxGaps || got[0] != (store.Range{First: 10, Last: 15}) {
		t.Fatalf("%d gaps, the first is %v", len(got), got[0])
	}
}

// valueAt returns a block with one value, whose id has its height. With values, its batch is stored.
func valueAt(t *testing.T, s *store.Store, height uint64, values bool) (store.Block, batch.ValueID) {
	t.Helper()
	id := batch.NewID(0, [16]byte{12: byte(height >> 24), 13: byte(height >> 16), 14: byte(height >> 8), 15: byte(height)})
	builder := batch.NewBuilder([16]byte{})
	builder.Add(batch.Value{ID: id, Payload: []byte("value")})
	data := builder.Bytes()
	b := &ledger.Block{
		Header:  ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: height, Time: height * 1000, Values: 1},
		Batches: []ledger.Taken{{Digest: batch.Digest(data), Total: 1}},
	}
	b.Header.Root = ledger.MerkleRoot(b.Leaves())
	stored := store.Block{Height: height, Record: b.Encode(), Taken: Digests(b), AfterGap: true}
	if values {
		stored.Names = make([]byte, len(batch.Name{}))
		must(t, s.PutBatch(batch.Digest(data), 0, data))
	}
	return stored, id
}

func commitAt(t *testing.T, s *store.Store, values bool, heights ...uint64) {
	t.Helper()
	for _, h := range heights {
		b, _ := valueAt(t, s, h, values)
		must(t, s.Commit([]store.Block{b}, nil))
	}
}

// The gap is so long that nothing would end which took a step for each of its blocks.
func TestLongGap(t *testing.T) {
	const far = 1 << 31
	s := hourlyLog(t, 0)
	var grown pace.Broadcast
	r := NewReader(ReaderConfig{Store: s, Dir: t.TempDir(), Log: slog.New(slog.DiscardHandler), Keys: Keys{Present: new(coin.PublicKey)}, Height: s.Height, Wait: grown.Wait})
	defer testnet.Go(t, func(ctx context.Context) error { r.Index(ctx); return nil })()
	finds := func(height uint64, want error) {
		t.Helper()
		_, id := valueAt(t, s, height, false)
		testnet.Eventually(t, "the lookup is right", func() bool {
			got, err := r.Find(t.Context(), id)
			if errors.Is(err, ErrNotFound) {
				t.Fatalf("the value of block %d: %v", height, err)
			}
			return errors.Is(err, want) && (err != nil || got.Block == height)
		})
	}
	commitAt(t, s, true, 1, 2)
	must(t, SkipValues(s, 3, far-1))
	commitAt(t, s, true, far, far+1)
	grown.Signal()
	finds(2, nil)
	finds(far, nil)
	finds(3, ErrPruned)
	if _, err := r.Block(7); err == nil || err.Error() != "the headers of blocks 3 to 2147483647 are missing here; headers continue with block 2147483648" {
		t.Error(err)
	}

	b, _ := valueAt(t, s, 3, true)
	must(t, s.Fill([]store.Block{b}, nil), Filled(s, 3, 3))
	r.IndexFilled()
	finds(3, nil)
	wantLacking(t, s, 4, far-1)

	for _, c := range []struct {
		retain Retention
		want   []uint64
	}{
		{Retention{Bytes: 1 << 20}, []uint64{4, far - 1}},
		{Retention{Age: (far - 1) * time.Second}, []uint64{1, 1, 4, far - 1}},
		{Retention{Blocks: 100}, []uint64{1, far - 1}},
		{Retention{Bytes: 1, Least: 1}, []uint64{1, far}},
	} {
		p, err := NewPruner(PrunerConfig{Store: s, Retain: c.retain, Unneeded: s.Height, Now: func() time.Time { return time.Unix(far+1, 0) }})
		for more := true; more && err == nil; {
			more, err = p.Prune(s.Height())
		}
		must(t, err)
		wantLacking(t, s, c.want...)
	}
	must(t, Filled(s, 5, 6))
	wantLacking(t, s, 1, far)
}

// Earlier releases have recorded where the last gap ends, and how far they have pruned.
func TestGapsOfAnEarlierRelease(t *testing.T) {
	s := hourlyLog(t, 0)
	commitAt(t, s, true, 1, 2, 3)
	commitAt(t, s, false, 4, 5)
	commitAt(t, s, true, 6)
	commitAt(t, s, false, 7)
	must(t, s.DropBatches(1), s.SetMeta(droppedMeta, binary.BigEndian.AppendUint64(nil, 1)), s.SetMeta(prunedMeta, binary.BigEndian.AppendUint64(nil, 9)))
	for range 2 {
		must(t, FindGaps(s, t.TempDir()))
		wantLacking(t, s, 1, 1, 4, 5, 7, 9)
	}
}

func TestBackupHasTheGaps(t *testing.T) {
	s := hourlyLog(t, 0)
	commitAt(t, s, true, 1)
	must(t, SkipValues(s, 2, 999))
	commitAt(t, s, false, 2, 3)
	commitAt(t, s, true, 1000)
	var backup bytes.Buffer
	dir := filepath.Join(t.TempDir(), "data")
	must(t, s.Backup(&backup))
	must(t, store.Restore(dir, store.Options{}, bytes.NewReader(backup.Bytes())))
	s, err := store.Open(dir, store.Options{})
	must(t, err)
	defer s.Close()
	wantLacking(t, s, 2, 999)
	b, _ := valueAt(t, s, 2, true)
	must(t, s.Fill([]store.Block{b}, nil), Filled(s, 2, 2))
	for height, want := range map[uint64]error{1: nil, 2: nil, 3: store.ErrNotFound, 4: ErrPruned, 1000: nil} {
		block, err := ReadBlock(s, height)
		if err == nil {
			_, err = readValues(s, block)
		}
		if !errors.Is(err, want) {
			t.Errorf("block %d: %v", height, err)
		}
	}
	if corrupt := s.Corruptions(); len(corrupt) > 0 {
		t.Errorf("corrupt: %v", corrupt)
	}
}

// The batches of a skipped block can be here, for example while a node tries in vain to fill the blocks after it.
func TestASkippedBlockHasNoSealedValuesByChance(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	b := batch.NewBuilder([16]byte{})
	b.Add(batch.Value{ID: batch.ValueID{1}, Payload: seal.New(generatorKey(t), batch.ValueID{1}, []byte("bid"))})
	digest := batch.Digest(b.Bytes())
	block := ledger.Block{Header: ledger.BlockHeader{Version: ledger.BlockVersion, Epoch: 1, Values: 1}, Batches: []ledger.Taken{{Digest: digest, Total: 1}}}
	block.Header.Root = ledger.MerkleRoot(block.Leaves())
	err = errors.Join(SkipValues(s, 1, 1), s.Commit([]store.Block{{Height: 1, Record: block.Encode()}}, nil), s.PutBatch(digest, 0, b.Bytes()))
	if err != nil {
		t.Fatal(err)
	}
	r := &Reader{conf: ReaderConfig{Store: s}}
	if values, err := r.Values(1); !errors.Is(err, ErrPruned) {
		t.Errorf("%d values: %v", len(values), err)
	}
	if err := Filled(s, 1, 1); err != nil {
		t.Fatal(err)
	}
	if values, err := r.Values(1); err != nil || len(values) != 1 {
		t.Errorf("%d values after the block is filled in: %v", len(values), err)
	}
}

// A node drops the batches that it has fetched in vain, and must not take back what it has shown.
func TestPendingBatchesShowNoValuesInAGap(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.Options{})
	must(t, err)
	defer s.Close()
	must(t, SkipValues(s, 1, 1))
	commitAt(t, s, false, 1, 2)
	block, _ := valueAt(t, s, 1, true)
	r := &Reader{conf: ReaderConfig{Store: s}}
	if values, err := r.Values(1); !errors.Is(err, ErrPruned) {
		t.Errorf("%d values: %v", len(values), err)
	}
	must(t, s.Fill([]store.Block{block}, nil))
	if values, err := r.Values(1); err != nil || len(values) != 1 {
		t.Errorf("%d values after the block has taken its batch: %v", len(values), err)
	}
}
