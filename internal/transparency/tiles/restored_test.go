package tiles

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"golang.org/x/mod/sumdb/tlog"

	"abad/internal/testing/statetest"
)

// A writer that resumes equals one that ran through, also if it had written more than it flushed.
func TestRestoredEqualsRanThrough(t *testing.T) {
	var atAnEdge, pastLostTiles int
	for seed := range uint64(4) {
		r := rand.New(rand.NewPCG(seed, 1))
		var values [][]byte
		extend := func(w *Writer, size int64) {
			for i := w.Size(); i < size; i++ {
				if i == int64(len(values)) {
					values = append(values, bytes.Repeat(value(i), []int{0, 1, 1, 2, 1 << 13}[r.IntN(4)+r.IntN(200)/199]))
				}
				check(t, w.Append(values[i]))
			}
		}
		d := must(Open(t.TempDir()))
		t.Cleanup(func() { d.Close() })
		ran, restored := must(open(t).Resume(tlog.Tree{})), must(d.Resume(tlog.Tree{}))
		for range 8 {
			size := ran.Size() + int64(r.IntN(2)*r.IntN(Width)+r.IntN(2))
			if r.IntN(2) == 0 {
				size = (size/Width+1)*Width + int64(r.IntN(3)-1)
			}
			compare := func(when string) {
				diff := statetest.Diff(ran, restored,
					"tiles.Writer.dir",                            // each has its own
					"tiles.Writer.writing", "tiles.Writer.failed", // nothing is being written
				)
				if diff != "" {
					t.Fatalf("seed %d, %d values, %s:\n%s", seed, size, when, diff)
				}
			}
			for _, w := range []*Writer{ran, restored} {
				extend(w, size)
				check(t, w.Flush())
			}
			compare("going on")
			tree := restored.Tree()
			extend(restored, size+int64(r.IntN(2)*r.IntN(2*Width)))
			check(t, restored.Wait())
			if size%Width == 0 {
				atAnEdge++
			} else if restored.Size()/Width > size/Width {
				pastLostTiles++
			}
			check(t, d.Close())
			d = must(Open(d.path))
			restored = must(d.Resume(tree))
			compare("restored")
		}
	}
	if atAnEdge == 0 || pastLostTiles == 0 {
		t.Errorf("resumed %d times at the end of a tile, and %d times in one that is full by now", atAnEdge, pastLostTiles)
	}
}
