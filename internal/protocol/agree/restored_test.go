package agree

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"abad/bft"
	"abad/internal/testing/statetest"
)

// A book that is stored and restored again and again equals one that has read the whole log.
func TestRestoredEqualsRanThrough(t *testing.T) {
	var atMaxOpen, atMaxKept, afterAnEra int
	for seed := range uint64(16) {
		r := rand.New(rand.NewPCG(seed, 1))
		n, names, blocks, size := []int{1, 2, 4, 7}[r.IntN(4)], []int{3, 10, 3 * MaxOpen}[r.IntN(3)], 30, 12
		if seed == 0 {
			n, names, blocks, size = 1, 4*MaxKept, 15, MaxKept/2
		}
		l := newLog(t, n)
		l.cfg.After = uint64(r.IntN(2) * r.IntN(100))
		ran, restored := New(l.cfg), New(l.cfg)
		l.book = ran
		var earlier [][]byte
		for range blocks {
			var block []Payload
			for i := range r.IntN(size) {
				data := l.proposal(bft.ID(r.IntN(2)*r.IntN(n)), fmt.Sprint(r.IntN(names)), fmt.Sprint(r.IntN(3)))
				switch r.IntN(10) {
				case 0: // forged, or no proposal at all
					data[r.IntN(len(data))] ^= 1
				case 1:
					if len(earlier) > 0 {
						data = earlier[r.IntN(len(earlier))]
					}
				}
				earlier, block = append(earlier, data), append(block, Payload{Index: uint64(i), Batch: i / 3, Data: data})
			}
			height := ran.Height() + 1
			ran.Block(height, block)
			restored.Block(height, block)
			before := statetest.Diff(ran, restored)
			var err error
			if restored, err = Restore(l.cfg, restored.Encode()); err != nil {
				t.Fatal(err)
			}
			if after := statetest.Diff(ran, restored); before+after != "" {
				t.Fatalf("seed %d, block %d, going on:\n%s\nrestored:\n%s", seed, height, before, after)
			}
			if ran.Open(0) == MaxOpen {
				atMaxOpen++
			}
			if ran.Reached() > MaxKept {
				atMaxKept++
			}
			if l.cfg.After > 0 {
				afterAnEra++
			}
		}
	}
	if atMaxOpen == 0 || atMaxKept == 0 || afterAnEra == 0 {
		t.Errorf("restored %d times at MaxOpen, %d times past MaxKept, and %d times in a later era", atMaxOpen, atMaxKept, afterAnEra)
	}
}
