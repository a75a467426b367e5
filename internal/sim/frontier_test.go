package sim

import (
	"slices"
	"testing"
	"time"

	"abad/internal/protocol/replica"
	"abad/internal/testing/tier"
)

// frontiers returns those of the correct nodes that answer, and for each faulty one what is given.
func frontiers(w *world, faulty ...replica.Frontier) (list []replica.Frontier) {
	for _, n := range w.nodes {
		switch {
		case !n.correct():
			list = append(list, faulty...)
		case n.r != nil && !n.r.Past().New:
			list = append(list, n.r.Frontier())
		}
	}
	return list
}

// As soon as one correct node has a block, no read takes the log before it for fresh, though the faulty nodes deny everything.
// When the cluster is at rest, the correct nodes alone confirm its height, also if they have voted in an epoch that never ends.
func TestFreshReads(t *testing.T) {
	tier.Slow(t)
	var alone, unfinished int
	first, end := tier.Seed(t, 0), time.Now().Add(tier.Hunt(t))
	for seed := first; seed < first+60 || time.Now().Before(end); seed++ {
		o := Defaults(seed)
		o.Eras = 1
		w := newWorld(o, new(letters))
		reopened := func() bool { return slices.ContainsFunc(w.nodes, func(n *node) bool { return len(n.disk.ended) > 0 }) }
		var top uint64
		w.synced = func(n *node) {
			if !n.correct() || n.disk.height() <= top || reopened() {
				return
			}
			top = n.disk.height()
			heard := frontiers(w, replica.Frontier{})
			if replica.NoneAfter(n.era().quorum, top-1, heard) {
				w.fail(Safety, "fresh reads", "node %d has block %d, and these frontiers deny it: %v", n.id, top, heard)
			}
			if len(slices.DeleteFunc(heard, func(f replica.Frontier) bool { return f.Settled >= top })) >= n.era().quorum.Wait() {
				alone++
			}
		}
		if w.run(); w.broken != nil || w.failure != nil {
			t.Fatalf("%s: %v %v", o.Command(), w.broken, w.failure)
		}
		if reopened() {
			continue
		}
		heard := frontiers(w)
		if !replica.NoneAfter(w.eras[0].quorum, top, heard) {
			t.Errorf("%s: at rest with block %d, the frontiers are %v", o.Command(), top, heard)
		}
		if slices.ContainsFunc(heard, func(f replica.Frontier) bool { return len(f.Spoken) > 0 }) {
			unfinished++
		}
	}
	t.Logf("%d blocks that n-f nodes lacked, %d runs with an epoch that never ends", alone, unfinished)
	if alone == 0 {
		t.Error("the seeds are too tame")
	}
}
