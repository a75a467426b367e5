package ledger

import (
	"slices"
	"testing"

	"abad/bft"
)

// Orphans of an author that is cut off are listed at once. One that is not could go on pushing to
// some nodes alone, and holds up a header only now and then.
func TestOrphansOfAMakerThatIsThere(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	m := New(Config{Quorum: q})
	m.hold(new(Step), Hold{Digest: bft.Hash{1}, Author: 3})
	m.height = PresentAge - 1
	for _, c := range []struct {
		epoch    uint64
		up       bool
		absences int
		listed   int
	}{
		{PresentAge - 1, true, 0, 0}, {PresentAge, true, 0, 1}, {PresentAge + AbsentAge, true, 0, 0},
		{AbsentAge - 1, true, 1, 0}, {AbsentAge, true, 1, 1}, {AbsentAge + 1, true, 1, 0},
		{AbsentAge - 1, false, 1, 1}, {AbsentAge - 1, false, 0, 1},
	} {
		m.link(Link{Peer: 3, Up: c.up})
		if m.accepted = (bft.IDSet{}); c.absences == 0 {
			m.accepted.Add(3)
		}
		if got := len(m.propose(c.epoch).Batches); got != c.listed {
			t.Errorf("epoch %d, up %v, %d absences: %d batches listed, want %d", c.epoch, c.up, c.absences, got, c.listed)
		}
	}
}

// A batch counts as listed when its own author has it in a header, whichever of the two is here
// first, and not when somebody else has.
func TestListedByItsMaker(t *testing.T) {
	w := newWorld(t, 4, 1)
	listed := map[bft.Hash]int{}
	react := w.React
	w.React = func(at bft.ID, depth int, out Out) {
		if l, ok := out.(Listed); ok && at == 0 {
			for _, d := range l.Batches {
				listed[d]++
			}
		}
		react(at, depth, out)
	}
	early, late := w.batch(1, 7), w.batch(2, 8)
	w.push(early, w.everyone()...)
	w.push(late, 2) // the others pull it when they have seen the header
	w.Run()
	if listed[early] == 0 || listed[late] == 0 || len(listed) != 2 {
		t.Errorf("listed: %v", listed)
	}

	m := w.ledger(0)
	var s Step
	m.hold(&s, Hold{Digest: bft.Hash{1}, Author: 3})
	if m.listedBy(&s, 1, Header{Batches: []bft.Hash{{1}}}); len(s.Out) > 0 {
		t.Errorf("a batch that another node lists: %v", s.Out)
	}
}

func TestSealedOrphansComeAFewAtATime(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	m := New(Config{Quorum: q})
	for i, b := range []Hold{{Author: 0, Sealed: 999}, {Author: 3, Sealed: MaxSealedOrphans - 1}, {Author: 3, Sealed: 2}, {Author: 2, Sealed: 1}, {Author: 2, Sealed: 1}, {Author: 3}} {
		b.Digest = bft.Hash{byte(i)}
		m.hold(new(Step), b)
	}
	m.height, m.certified = OrphanAge, OrphanAge
	first := m.propose(m.height + 1)
	if want := []bft.Hash{{0}, {1}, {3}, {5}}; !slices.Equal(first.Batches, want) {
		t.Errorf("the first header lists %v", first.Batches)
	}
	m.proposed(m.epoch(m.height+1), first)
	if second := m.propose(m.height + 2); len(second.Batches) > 0 {
		t.Errorf("beside the first header, the second lists %v", second.Batches)
	}
}

// A node vouches for a shelved batch, and does no more for it until it is unshelved.
func TestShelvedBatches(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	m := New(Config{Quorum: q})
	m.hold(new(Step), Hold{Digest: bft.Hash{1}, Author: 3, Shelved: true})
	m.height = OrphanAge
	for _, c := range []struct {
		author bft.ID
		listed int
	}{{2, 0}, {3, 1}} {
		if _, err := m.Input(Unshelve{Author: c.author}); err != nil {
			t.Fatal(err)
		}
		next := m.height + 1
		if listed, opens := len(m.propose(next).Batches), m.uncovered(next); !m.here(bft.Hash{1}) || listed != c.listed || opens != (c.listed > 0) {
			t.Errorf("after node %d is unshelved, %d batches are listed, and an epoch opens: %v", c.author, listed, opens)
		}
	}
}

// The faulty node 3 has pushed many batches, and has hung up. They take no turn away from node 0, whose first batches
// package outcome always reads.
func TestOrphansAreListedLast(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	m, own, urgent := New(Config{Quorum: q, Rules: bft.NewestRules}), bft.Hash{0xfe}, bft.Hash{0xff}
	for i := range 100 {
		m.hold(new(Step), Hold{Digest: bft.Hash{1, byte(i)}, Author: 3})
	}
	m.height, m.certified = OrphanAge, OrphanAge
	m.hold(new(Step), Hold{Digest: own, Author: 0})
	m.hold(new(Step), Hold{Digest: urgent, Author: 0, Urgent: true})
	ep := m.epoch(m.height + 1)
	m.proposed(ep, m.propose(ep.number))
	if order := m.order(ep, []bft.ID{0, 1, 2}); len(order) != 102 || order[0] != urgent || order[1] != own {
		t.Errorf("of %d batches, the first are %.1x", len(order), order[:2])
	}
	for i := range MaxListed {
		m.hold(new(Step), Hold{Digest: bft.Hash{2, byte(i), byte(i >> 8)}, Author: 0})
	}
	m.hold(new(Step), Hold{Digest: bft.Hash{0xfd}, Author: 0, Urgent: true})
	if h := m.propose(ep.number + 1); len(h.Batches) != MaxListed || h.Batches[0] != (bft.Hash{0xfd}) {
		t.Errorf("a full header has %d batches, and begins with %.1x", len(h.Batches), h.Batches[0])
	}
}

// A stale batch gets into the log if its author lists it. Otherwise it leaves the cluster idle.
func TestStaleBatchNeedsItsAuthor(t *testing.T) {
	w := newWorld(t, 4, 1)
	d := w.batch(3, 7)
	for id := range bft.ID(3) {
		w.held[id][d] = true
		w.input(id, 0, Hold{Digest: d, Author: 3, Values: w.batches[d], Stale: true})
	}
	if w.Run(); w.ledger(0).Height() > 0 {
		t.Fatal("a batch that nobody lists has opened an epoch")
	}
	w.push(d, 3)
	if w.Run(); len(w.check()) != 1 {
		t.Error("the batch is in no block")
	}
}

// Otherwise a later header could get in without it, and the one that makes up for the lost header would be too late.
func TestABatchThatMaySoonExpireIsInEveryHeader(t *testing.T) {
	const life = 4 * DefaultEpochs
	w := newLimited(t, 4, 1, Limits{Blocks: 2 * life, Values: sharesOf(4).Values})
	l := lone{w.ledger(0), w}
	l.leaders = 4
	old := l.of(0, 30)
	for l.height < life-2*DefaultEpochs-1 {
		l.block(0)
	}
	if first, second := l.opens(), l.opens(); !slices.Equal(first, []bft.Hash{old}) || len(second) > 0 {
		t.Fatalf("while there is time, two headers list %v and %v", first, second)
	}
	l.opens()
	l.known(l.height + 1).slots[0].decided = true // voted out
	l.opens()
	l.block(0)
	later := l.of(0, 10) // it fits into the share only if the old one counts once
	if got := l.opens(); !slices.Equal(got, []bft.Hash{old, later}) {
		t.Errorf("the header lists %v, want %v", got, []bft.Hash{old, later})
	}
	if got := l.opens(); !slices.Equal(got, []bft.Hash{old}) {
		t.Errorf("the next header lists %v, want %v", got, []bft.Hash{old})
	}
}

// The last batch of a header in its proposer's turn is exempt from the share, so the allowance does not have it yet.
func TestAnOldBatchFromATurnIsNotOvertaken(t *testing.T) {
	const life, turn = 4 * DefaultEpochs, 4 * DefaultEpochs
	for name, epoch := range map[string]uint64{"before the turn": turn - 2, "in the turn": turn} {
		t.Run(name, func(t *testing.T) {
			w := newLimited(t, 4, 1, Limits{Blocks: 2 * life, Values: sharesOf(4).Values})
			l := lone{w.ledger(0), w}
			l.leaders = 4
			old := l.of(0, 30)
			for l.height < epoch-1 {
				l.block(0)
			}
			if got := l.opens(); !slices.Contains(got, old) || l.hasTurn(0, epoch) != (epoch == turn) {
				t.Fatalf("the first header lists %v; turn: %t", got, l.hasTurn(0, epoch))
			}
			later := l.of(0, 20) // the share has no room for both
			if got := l.opens(); !slices.Contains(got, old) {
				t.Errorf("the next header lists %v: the old batch is %v, the later one %v", got, old, later)
			}
		})
	}
}
