package ledger

import (
	"slices"
	"testing"

	"abad/aba"
	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
)

// With these limits, a share has 40 values and the slack 10.
func sharesOf(n int) Limits { return Limits{Values: 2 * 40 * n} }

// sized makes a batch of so many new values.
func (w *world) sized(author bft.ID, values int) bft.Hash {
	names := make([]batch.Name, values)
	for i := range names {
		names[i] = named(uint64(w.salt<<16 + i))
	}
	return w.named(author, names...)
}

// lone is node 0, which hears only what a test tells it.
type lone struct {
	*Machine
	w *world
}

func newLone(t *testing.T, n int) lone {
	w := newLimited(t, n, 1, sharesOf(n))
	m := w.ledger(0)
	m.leaders = n // it opens no epoch by itself
	return lone{m, w}
}

func (l lone) holds(in Hold, values int) bft.Hash {
	in.Digest = l.w.sized(in.Author, values)
	in.Values = l.w.batches[in.Digest]
	l.w.input(0, 0, in)
	return in.Digest
}

func (l lone) of(author bft.ID, values int) bft.Hash { return l.holds(Hold{Author: author}, values) }

func (l lone) vouched(id bft.ID, epoch uint64) bool { return l.known(epoch).slots[id].held }

// sees gives the node a header, which it must vouch for or not.
func (l lone) sees(want bool, id bft.ID, epoch uint64, batches ...bft.Hash) {
	l.w.t.Helper()
	if l.Handle(id, val(id, epoch, Header{Batches: batches})); l.vouched(id, epoch) != want {
		l.w.t.Fatalf("header of node %d in epoch %d: vouched %t, want %t", id, epoch, !want, want)
	}
}

// block gives the node the next block, with the headers of all nodes.
func (l lone) block(time uint64, batches ...bft.Hash) {
	b := &Block{Header: BlockHeader{Era: 1, Epoch: l.height + 1, Previous: l.hash, Time: max(time, l.time+1), Accepted: l.w.everyone()}}
	for _, d := range batches {
		b.Batches = append(b.Batches, Taken{Digest: d, Total: uint32(len(l.w.batches[d]))})
		b.Header.Values += uint64(len(l.w.batches[d]))
	}
	l.w.input(0, 0, Adopt{Block: b})
}

func (l lone) crowd() { l.block(0, l.of(2, l.cfg.Limits.Values/2+1)) }

func TestOpenHeadersShareOneLimit(t *testing.T) {
	for _, n := range []int{4, 7} {
		l := newLone(t, n)
		first := l.of(3, 30)
		l.sees(true, 3, 3, l.of(1, 20)) // an orphan
		l.sees(true, 3, 1, first)
		l.sees(false, 3, 2, l.of(3, 1))
		l.sees(true, 3, 4)
		if l.block(0, first); !l.vouched(3, 2) {
			t.Error("a block has made room, and the header still waits")
		}
	}
}

// Release 0.4.0 lists all batches that are a few blocks old.
func TestABatchThatItsAuthorListsCountsOnce(t *testing.T) {
	l := newLone(t, 4)
	l.crowd()
	slow, own := l.of(1, 40), l.of(3, 40)
	l.sees(true, 1, 2, slow)
	l.sees(true, 3, 2, own, slow)
	l.block(0, own, slow)
	l.sees(true, 3, 3, l.of(3, 10))
}

func TestBlocksCountAgainstARefusedProposer(t *testing.T) {
	l := newLone(t, 4)
	l.crowd()
	refused, next := l.of(3, 51), l.of(3, 1)
	l.sees(false, 3, 2, refused)
	l.block(0, refused)
	l.sees(false, 3, 3, next)
	l.sees(true, 1, 3, l.of(1, 50))
	for range DefaultEpochs {
		l.block(0)
	}
	l.block(2*MemorySpan, l.of(2, 161)) // the memory stays crowded
	l.sees(true, 3, l.height+1, next)
}

func TestAStallLetsTheLightestHeaderIn(t *testing.T) {
	l := newLone(t, 4)
	l.crowd()
	first, second := l.of(3, 50), l.of(3, 10)
	l.sees(true, 3, 2, first)
	l.block(0, first)
	l.sees(false, 1, 3, l.of(1, 100))
	l.sees(false, 3, 3, second)
	if l.w.input(0, 0, Stalled{Epoch: 3}); l.vouched(1, 3) || !l.vouched(3, 3) {
		t.Fatal("the first turn is not for the lighter header alone")
	}
	l.sees(true, 3, 4, l.of(3, 10))
	if l.w.input(0, 0, Stalled{Epoch: 3}); !l.vouched(1, 3) {
		t.Error("the second turn is not for the other header")
	}
}

func TestOneLargeBatchInATurn(t *testing.T) {
	l := newLone(t, 4)
	l.sees(false, 1, DefaultEpochs-1, l.of(1, 100))
	l.sees(false, 2, DefaultEpochs, l.of(2, 100))
	l.sees(true, 1, DefaultEpochs, l.of(1, 50), l.of(1, 100))
	for l.crowd(); l.height < DefaultEpochs; {
		l.block(0)
	}
	l.sees(false, 2, 2*DefaultEpochs, l.of(2, 100))
}

// Neither the orphans of a faulty member nor the batches of a former one keep out clients, records, or a distant member.
func TestAHeaderLeavesRoomForOthers(t *testing.T) {
	l := newLone(t, 4)
	var want []bft.Hash
	for i := range 50 {
		if d := l.of(3, 1); i < 5 {
			want = append(want, d)
		}
		l.holds(Hold{Inherited: true}, 20)
	}
	want = append(want, l.of(1, 2), l.holds(Hold{Urgent: true}, 2), l.of(0, 39))
	l.of(0, 2)
	l.of(0, 1) // it would fit, but must not overtake
	l.crowd()
	l.block(0)
	l.up = bft.IDSet{}
	got := l.propose(3).Batches
	if len(got) != len(want) || slices.ContainsFunc(want, func(d bft.Hash) bool { return !slices.Contains(got, d) }) {
		t.Errorf("the header lists %v, want %v", got, want)
	}
	if own := l.Newer().Used; own != 44 {
		t.Errorf("%d own values wait, want 44", own)
	}
}

// Nodes make no larger batches. If one did not fit, its values could expire while later ones get in.
func TestAnOrphanOfThePromisedSizeFits(t *testing.T) {
	for _, values := range []int{92, 320, 2000, 20_000} {
		w := newLimited(t, 4, 1, Limits{Values: values})
		l := lone{w.ledger(0), w}
		l.leaders = 4
		for range l.slack() {
			l.of(3, 1)
		}
		orphan := l.of(1, l.Newer().Orphan)
		l.crowd()
		l.block(0)
		l.up = bft.IDSet{}
		if !slices.Contains(l.propose(3).Batches, orphan) {
			t.Errorf("with a memory of %d values, an orphan of %d is not listed", values, l.Newer().Orphan)
		}
	}
}

func TestOrphansBeyondTheSlackUseTheShare(t *testing.T) {
	l := newLone(t, 4)
	l.proposed(l.epoch(1), Header{Batches: []bft.Hash{l.of(0, 1), l.of(3, 15)}})
	if used := l.Newer().Used; used != 6 {
		t.Errorf("%d values of the share are used, want 6", used)
	}
}

// With f nodes gone, every block needs all headers. They get their echoes without a [Stalled], whatever waits.
func TestCorrectHeadersStayWithinTheirShares(t *testing.T) {
	tier.Slow(t)
	for rules := range bft.NewestRules + 1 {
		n, gone := 4, []bft.ID{3}
		if rules == bft.NewestRules {
			n, gone = 7, []bft.ID{3, 6}
		}
		limits := sharesOf(n)
		limits.Span = 4
		w := newWindow(t, n, 1, limits, 3, gone...).under(rules)
		r, made := w.rand(uint64(rules)), 0
		for i := range 8 * n {
			size := 1 + r.IntN(50)
			w.push(w.sized(bft.ID(i%n), size), w.everyone()...)
			made += size
		}
		w.RunSome(1_000_000)
		if got := len(w.check()); got != made {
			t.Errorf("version %d: the log has %d of %d values", rules, got, made)
		}
	}
}

// opens has the node propose in the next epoch, and returns what it lists.
func (l lone) opens() []bft.Hash {
	next := max(l.opened, l.height) + 1
	h := l.propose(next)
	l.proposed(l.epoch(next), h)
	return h.Batches
}

// commitsOwn gives the node the next block, with what the node has listed for it and some more.
func (l lone) commitsOwn(time uint64, more ...bft.Hash) {
	l.block(time, slices.Concat(l.known(l.height + 1).slots[0].header.Batches, more)...)
}

// Several epochs are open, so some orphans of a steady supply are always under way.
func TestOrphansGiveBackTheShareThatClientsNeed(t *testing.T) {
	const n, open = 31, 8
	l := newLone(t, n)
	l.up = bft.IDSet{}
	for range open {
		l.opens()
	}
	next := func() []bft.Hash {
		l.of(3, 2)
		l.commitsOwn(l.time + MemorySpan)
		return l.opens()
	}
	for range 2 * open {
		next()
	}
	own, waited := l.of(0, l.share()), 0
	for ; !slices.Contains(next(), own) && waited < 1000; waited++ {
	}
	if waited > open {
		t.Errorf("a batch within the share has waited for %d blocks", waited)
	}
}

// A node that has decided sees no stall. But under versions 0 to 2 its peers may still need its echo to decide.
func TestADecidedSlotGetsItsDelayedEcho(t *testing.T) {
	l := newLone(t, 4)
	l.w.under(2)
	l.sees(false, 1, 1, l.of(1, 51))
	for _, from := range []bft.ID{2, 3} {
		l.Handle(from, Msg{Epoch: 1, ACS: acs.Msg{Slot: 1, ABA: aba.Msg{Kind: aba.Decide, Values: aba.Zero}}})
	}
	if !l.known(1).slots[1].out() {
		t.Fatal("the slot is not decided")
	}
	if !l.vouched(1, 1) {
		t.Error("the header never gets its echo")
	}
}

// Node 1 is so far away that its headers are always left out. Node 3 floods the log, with headers that all get their echoes.
func TestAFloodDoesNotExpireADistantBatch(t *testing.T) {
	const n, blockTime = 7, 50
	l := newLone(t, n)
	l.up = bft.IDSet{}
	next := func() []bft.Hash {
		listed := l.opens()
		var flood []bft.Hash
		if room := l.maxLoad() - l.charged(3); room > 0 {
			flood = append(flood, l.of(3, room))
		}
		l.sees(true, 3, l.height+1, flood...)
		l.commitsOwn(l.time+blockTime, flood...)
		return listed
	}
	for range 5 {
		next()
	}
	if l.Newer().Crowded {
		t.Fatal("node 1 would give no 202")
	}
	distant, born := l.of(1, max(1, l.share()/16)), batch.FirstHeight+l.height // the largest batch of a daemon
	for !slices.Contains(next(), distant) {
		if l.height%DefaultEpochs == 0 && l.shares.turnOpen {
			return // another node may list it
		}
		if l.ExpiredHeights().Has(born) {
			t.Fatalf("the batch has expired in block %d, and no node could list it", l.height)
		}
	}
}
