package store

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"abad/batch"
	"abad/bft"
)

// A gap is stepped over and filled in any order, after a crash and in a backup too.
func TestGaps(t *testing.T) {
	const far = 10_000_000
	m, batches := newModel(1), map[uint64][]byte{}
	s := open(t, t.TempDir(), Options{unsynced: true})
	block := func(height uint64, size int) Block {
		data := m.batch(size)
		must(t, s.PutBatch(batch.Digest(data), 0, data))
		batches[height] = data
		return Block{Height: height, Record: fmt.Append(nil, height), Names: fmt.Append(nil, "names ", height), Taken: []bft.Hash{batch.Digest(data)}, AfterGap: true}
	}
	check := func(want ...Range) {
		t.Helper()
		for _, s := range []*Store{s, open(t, crash(t, s.dir), Options{unsynced: true}), restored(t, s)} {
			if got := s.Gaps(); !slices.Equal(got, want) || s.FirstBlock() != want[len(want)-1].Last+1 {
				t.Fatalf("gaps %v, first block %d", got, s.FirstBlock())
			}
			for _, r := range want {
				if _, err := s.Block(r.Last); !errors.Is(err, ErrNotFound) || s.HasBlock(r.First) {
					t.Errorf("block %d: %v", r.Last, err)
				}
			}
			for height, data := range batches {
				record, err := s.Block(height)
				names, err2 := s.BlockNames(height)
				got, err3 := s.Batch(batch.Digest(data))
				_, err4 := s.Certificate(height)
				must(t, err, err2, err3, unlessNotFound(err4))
				if string(record) != fmt.Sprint(height) || string(names) != fmt.Sprint("names ", height) || !bytes.Equal(got, data) || s.IsPending(batch.Digest(data)) {
					t.Errorf("block %d is %q with %q", height, record, names)
				}
			}
			must(t, s.checkFiles(t.Context(), map[string]uint{}))
			if len(s.Corruptions())+len(s.CorruptionFound()) > 0 {
				t.Errorf("damage was found: %v", s.Corruptions())
			}
		}
	}
	must(t, s.Commit([]Block{block(1, 10), block(far, LargeBatch)}, nil), s.PutCertificate(far, []byte("last")))
	check(Range{2, far - 1})
	must(t, s.Fill([]Block{block(far-1, 10), block(50_000, LargeBatch), block(2, 10)}, []Certificate{{50_000, []byte("late")}}))
	check(Range{3, 49_999}, Range{50_001, far - 2})

	header := block(3, 10)
	must(t, s.Fill([]Block{{Height: 3, Record: header.Record, Gone: header.Taken}}, nil))
	if !s.IsPending(header.Taken[0]) {
		t.Error("a header has taken a batch")
	}
	must(t, s.Fill([]Block{header}, nil))
	check(Range{4, 49_999}, Range{50_001, far - 2})
	if c, err := s.Certificate(50_000); string(c) != "late" || s.Certified() != far {
		t.Errorf("certificate %q: %v", c, err)
	}
	for _, err := range []error{s.PutCertificate(4, []byte("x")), s.Fill(nil, []Certificate{{4, []byte("x")}}), s.Fill([]Block{{Height: far + 1}}, nil), s.Commit([]Block{{Height: 4, AfterGap: true}}, nil)} {
		if !errors.Is(err, ErrHeight) {
			t.Errorf("got %v", err)
		}
	}

	_, err := s.DropNames(1, 60_000)
	must(t, err, s.DropBatches(60_000), s.DropBlocks(60_000, nil), s.free())
	for _, height := range []uint64{1, 2, 3, 50_000} {
		delete(batches, height)
	}
	check(Range{60_001, far - 2})
}

// A crash must not leave the blocks without the certificate that proves them, however large they are.
func TestCommitCertifiedIsOneWrite(t *testing.T) {
	var writes atomic.Int32
	s := open(t, t.TempDir(), Options{unsynced: true, BeforeWrite: func() error { writes.Add(1); return nil }})
	blocks := []Block{{Height: 1, Record: []byte{1}, Names: make([]byte, maxGroup)}, {Height: 2, Record: []byte{2}, Names: make([]byte, maxGroup)}}
	if err := s.CommitCertified(blocks, []Certificate{{3, []byte{3}}}); !errors.Is(err, ErrHeight) || s.Height() != 0 {
		t.Errorf("a certificate without its block: %v", err)
	}
	before := writes.Load()
	must(t, s.CommitCertified(blocks, []Certificate{{2, []byte{3}}}))
	if got := writes.Load() - before; got != 1 || s.Height() != 2 || s.Certified() != 2 {
		t.Errorf("%d writes, for %d blocks of which %d are certified", got, s.Height(), s.Certified())
	}
}

// The fold of a fill changes the directories of old blocks before it writes the head. So after a crash a batch can be both pending and
// in its block, and the node drops such pending batches when it starts.
func TestAFillThatEndsBeforeTheHead(t *testing.T) {
	t.Run("the pending batch is dropped", func(t *testing.T) {
		s, d := interruptedFill(t)
		must(t, s.DropBatch(d), s.free())
		_, err := s.TakenBatch(2, d)
		must(t, err)
	})
	t.Run("it is dropped while the block cannot be read", func(t *testing.T) {
		s, d := interruptedFill(t)
		segment := filepath.Join(s.dir, s.values.fileName(0))
		must(t, os.Rename(segment, segment+".away"), s.DropBatch(d), os.Rename(segment+".away", segment), s.free())
		_, err := s.TakenBatch(2, d)
		must(t, err)
	})
	t.Run("the block is pruned", func(t *testing.T) {
		s, d := interruptedFill(t)
		must(t, s.DropBatches(2), s.free())
		_, err := s.Batch(d)
		must(t, err)
	})
	t.Run("it is pruned after another block has taken the batch", func(t *testing.T) {
		s, d := interruptedFill(t)
		must(t, s.Commit([]Block{{Height: 4, Taken: []bft.Hash{d}}}, nil), s.DropBatches(2), s.free())
		_, err := s.TakenBatch(4, d)
		must(t, err)
	})
}

// interruptedFill returns a store with a large batch that is both pending and in block 2.
func interruptedFill(t *testing.T) (*Store, bft.Hash) {
	s := open(t, t.TempDir(), Options{unsynced: true})
	must(t, s.Commit([]Block{{Height: 3, AfterGap: true}}, nil))
	d, data := payload(1, LargeBatch)
	must(t, s.Fill([]Block{{Height: 2, Gone: []bft.Hash{d}}}, nil), s.PutBatch(d, 0, data))
	dir := crash(t, s.dir)
	must(t, s.Fill([]Block{{Height: 2, Taken: []bft.Hash{d}}}, nil))
	segment := s.values.fileName(0)
	must(t, os.Remove(filepath.Join(dir, segment)), copySparse(filepath.Join(s.dir, segment), filepath.Join(dir, segment)))

	s = open(t, dir, Options{unsynced: true})
	if !s.IsPending(d) {
		t.Fatal("the fill is complete")
	}
	return s, d
}

// The store begins to close during a round of the upkeep, and then refuses the nested call in [Store.sharesPlace].
func TestAStopDuringPruningKeepsASharedBatch(t *testing.T) {
	s, d := interruptedFill(t)
	must(t, s.Commit([]Block{{Height: 4, Taken: []bft.Hash{d}}}, nil), s.DropBatches(2))
	closed := make(chan error)
	_ = s.calls.do(func() error { // as in maintain
		go func() { closed <- s.Close() }()
		for s.calls.closing() == nil {
			time.Sleep(time.Millisecond)
		}
		return s.free()
	})
	must(t, <-closed)
	_, err := open(t, s.dir, Options{unsynced: true}).TakenBatch(4, d)
	must(t, err)
}
