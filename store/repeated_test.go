package store

import (
	"bytes"
	"errors"
	"fmt"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"sync/atomic"
	"testing"

	"abad/batch"
	"abad/bft"
)

// A faulty member can list an old batch again, and a copy that catches up stores both blocks at once.
func TestBlocksOfOneCallThatShareABatch(t *testing.T) {
	ways := map[string]func(*Store, []Block) error{
		"Commit":          func(s *Store, blocks []Block) error { return s.Commit(blocks, nil) },
		"CommitCertified": func(s *Store, blocks []Block) error { return s.CommitCertified(blocks, nil) },
		"Fill": func(s *Store, blocks []Block) error {
			must(t, s.Commit([]Block{{Height: 9, Record: []byte("after the gap"), AfterGap: true}}, nil))
			return s.Fill(blocks, nil)
		},
	}
	for name, store := range ways {
		for _, size := range []int{10, LargeBatch, 2 * maxRedo} {
			for _, stored := range []int{0, 1} { // blocks that have the batch before the call
				t.Run(fmt.Sprintf("%s, %d bytes, after %d", name, size, stored), func(t *testing.T) {
					s, data := open(t, t.TempDir(), Options{unsynced: true}), newModel(1).batch(size)
					digest := batch.Digest(data)
					var blocks []Block
					for h := uint64(1); h <= 4; h++ {
						blocks = append(blocks, Block{Height: h, Record: []byte("block"), Taken: []bft.Hash{digest}})
					}
					s.QueueBatch(digest, 0, data)
					must(t, s.Commit(blocks[:stored], nil), store(s, blocks[stored:]))
					for first := uint64(1); first <= 4; first++ {
						for h := first; h <= 4; h++ {
							if got, err := s.TakenBatch(h, digest); !bytes.Equal(got, data) {
								t.Fatalf("block %d, with %d blocks pruned: %v", h, first-1, err)
							}
						}
						must(t, s.DropBatches(first), s.free())
						s = open(t, crash(t, s.dir), Options{unsynced: true})
					}
				})
			}
		}
	}
}

func blockWith(height uint64, d bft.Hash) []Block {
	return []Block{{Height: height, Record: []byte("block"), Taken: []bft.Hash{d}}}
}

// A put reserves its batch before it finds out that an old block has it. A commit must not take that for a pending batch.
func TestARepeatedBatchIsCopiedWhileItIsPutAgain(t *testing.T) {
	s := open(t, t.TempDir(), Options{unsynced: true})
	d, data := payload(1, 100)
	must(t, s.PutBatch(d, 0, data), s.Commit(blockWith(1, d), nil))
	var putting sync.WaitGroup
	var stop atomic.Bool
	putting.Go(func() {
		for !stop.Load() {
			_ = s.PutBatch(d, 1, data)
		}
	})
	var err error
	for own := true; own && err == nil && s.Height() < 500; {
		err = s.Commit(blockWith(s.Height()+1, d), nil)
		_, missing := s.storedAt(s.Height(), d)
		own = missing == nil
	}
	stop.Store(true)
	putting.Wait()
	must(t, err, s.DropBatches(s.Height()-1))
	if got, err := s.TakenBatch(s.Height(), d); !bytes.Equal(got, data) {
		t.Fatalf("block %d, with those before it pruned: %v", s.Height(), err)
	}
}

// A repeated batch adds no values to its block, so a node fills in 256 such blocks at once.
func TestFillOfARepeatedBatchNeedsLittleMemory(t *testing.T) {
	const count, size = 64, 1 << 20
	s := open(t, t.TempDir(), Options{unsynced: true})
	d, data := payload(1, size)
	must(t, s.Commit([]Block{{Height: count + 1, Record: []byte("after the gap"), AfterGap: true}}, nil), s.PutBatch(d, 0, data))
	var blocks []Block
	for h := uint64(count); h > 0; h-- {
		blocks = append(blocks, blockWith(h, d)...)
	}
	defer debug.SetGCPercent(debug.SetGCPercent(1)) // so that garbage does not count
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	must(t, s.Fill(blocks, nil))
	runtime.ReadMemStats(&after)
	if grown := (int64(after.HeapSys) - int64(before.HeapSys)) >> 20; grown > count/2 {
		t.Fatalf("the heap grew by %d MiB for one batch of 1 MiB in %d blocks", grown, count)
	}
}

func TestARefusedCallWritesNoneOfTheBlocksThatShareABatch(t *testing.T) {
	s := open(t, t.TempDir(), Options{unsynced: true})
	d := putBatch(t, s, 1, 100)
	check := func(call string, err error) {
		t.Helper()
		if !errors.Is(err, ErrHeight) || s.HasBlock(1) {
			t.Fatalf("%s returns %v, and block 1 is stored: %v", call, err, s.HasBlock(1))
		}
	}
	check("Commit", s.Commit(slices.Concat(blockWith(1, d), blockWith(3, d)), nil))
	check("CommitCertified", s.CommitCertified(slices.Concat(blockWith(1, d), blockWith(2, d)), []Certificate{{3, []byte("too high")}}))
	must(t, s.Commit([]Block{{Height: 9, Record: []byte("after the gap"), AfterGap: true}}, nil))
	check("Fill", s.Fill(slices.Concat(blockWith(1, d), blockWith(10, d)), nil))
}
