package ledger

import (
	"testing"

	"abad/bft"
	"abad/internal/testing/tier"
)

// An idle cluster ends its era K blocks after the block in which f+1 nodes name the next one, also if
// the others know nothing of it.
func TestEndOfAnEra(t *testing.T) {
	tier.Slow(t)
	next := NextEra([]byte("key"), bft.Sum([]byte("members")))
	for _, n := range []int{1, 4, 7, 10} {
		for seed := range uint64(20) {
			w := newWindow(t, n, seed, Limits{}, 1+int(seed%5))
			w.rand(seed)
			ready := (n-1)/3 + 1
			for id := range ready {
				w.input(bft.ID(id), 0, Succeed{next})
			}
			w.Run()
			w.check()
			last, named := w.ledger(0).End()
			if last == 0 || named != next || w.ledger(0).Height() != last || !w.ledger(0).Done() {
				t.Fatalf("n=%d seed %d: at block %d the era ends with %d, %s", n, seed, w.ledger(0).Height(), last, named.Short())
			}
			for _, c := range w.blocks[0] {
				h := c.Block.Header
				if says := !h.Next.IsZero(); says != (h.Epoch == last || h.Epoch == last-uint64(w.epochs)) {
					t.Errorf("n=%d seed %d: K=%d, and block %d of %d names %s", n, seed, w.epochs, h.Epoch, last, h.Next.Short())
				}
			}
			for _, e := range w.journal[n-1][1] {
				if h, err := DecodeHeader(e.Header); e.Kind == Propose && (err != nil || h.Next != next) {
					t.Errorf("n=%d seed %d: the last node does not help", n, seed)
				}
			}
			w.push(w.batch(0, 1), w.everyone()...)
			w.Run()
			if w.ledger(0).Height() != last {
				t.Fatalf("n=%d seed %d: there is a block after the last one", n, seed)
			}
		}
	}
}

// f nodes cannot end an era, and neither can nodes that want different things.
func TestTooFewEndNoEra(t *testing.T) {
	w := newWorld(t, 7, 1)
	wants := func(id bft.ID, next string) {
		w.input(id, 0, Succeed{bft.Sum([]byte(next))})
		w.push(w.batch(0, uint64(w.salt+1)), w.everyone()...)
		w.RunSome(20000)
	}
	wants(0, "a")
	wants(1, "a")
	if last, _ := w.ledger(0).End(); last != 0 {
		t.Errorf("with f nodes for it, the era ends with block %d", last)
	}
	wants(2, "b")
	if last, _ := w.ledger(0).End(); last != 0 {
		t.Errorf("the era ends with block %d", last)
	}
	wants(2, "a") // it changes its mind
	w.Run()
	w.check()
	if last, _ := w.ledger(0).End(); last == 0 {
		t.Error("f+1 nodes want the same, and the era does not end")
	}
}

// A restart anywhere around the end leads to the same end.
func TestRestartKnowsTheEnd(t *testing.T) {
	w := newWindow(t, 4, 3, Limits{}, 3)
	for id := range 2 {
		w.input(bft.ID(id), 0, Succeed{bft.Sum([]byte("next"))})
	}
	w.Run()
	last, next := w.ledger(0).End()
	for height := range w.blocks[0] {
		m := New(w.config(0))
		for _, c := range w.blocks[0][:height+1] {
			if err := m.Restore(c.Block, c.Values, true); err != nil {
				t.Fatal(err)
			}
		}
		end, named := m.End()
		if knows := uint64(height+1) >= last-3; knows && (end != last || named != next) || !knows && end != 0 {
			t.Errorf("at height %d the end is %d, not %d", height+1, end, last)
		}
		if m.reach() > last || m.Done() != (uint64(height+1) == last) {
			t.Errorf("at height %d epoch %d can be open", height+1, m.reach())
		}
	}
}
