package store

import (
	"bytes"
	"fmt"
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
