package store

import (
	"testing"

	"abad/batch"
	"abad/bft"
)

// A node that catches up stores the batches of a range before its blocks. So block 100 names files 3 to 8, and pruning
// into the gap cannot have deleted any of them.
func TestALostFileThatARetainedBlockNamesIsReported(t *testing.T) {
	for name, crashes := range map[string]bool{"while it runs": false, "in a crash": true} {
		t.Run(name, func(t *testing.T) {
			s, m := open(t, t.TempDir(), Options{unsynced: true}), newModel(1)
			for _, heights := range [][]uint64{{1}, {2}, {100, 101, 102, 103, 104, 105}} {
				var blocks []Block
				for _, h := range heights {
					s.files.end = fullFile
					data := m.batch(LargeBatch)
					must(t, s.PutBatch(batch.Digest(data), 0, data))
					blocks = append(blocks, Block{Height: h, Record: []byte("block"), Taken: []bft.Hash{batch.Digest(data)}, AfterGap: true})
				}
				must(t, s.Commit(blocks, nil))
			}
			fold(t, s)
			must(t, s.DropBatches(50), s.free())
			dir := s.dir
			if crashes {
				dir = crash(t, dir)
			}
			must(t, disk{dir: dir}.remove(fileName(7)))
			if crashes {
				s = open(t, dir, Options{unsynced: true})
			}
			if !isReported(t, s) {
				t.Errorf("the loss of file 7 goes unnoticed: files below %d count as pruned", s.freed.Load().Files)
			}
		})
	}
}
