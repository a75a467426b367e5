package ledger

import (
	"slices"
	"testing"

	"abad/acs"
	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
	"abad/rbc"
)

// tight has limits that a short test can reach.
var tight = Limits{Blocks: 6, Values: 80, Span: 2 * MaxSkew, Uncertified: 8}

// born returns the name of a value with a birth.
func born(ms, n uint64) batch.Name {
	name := named(n)
	name[0], name[1], name[2], name[3], name[4], name[5] = byte(ms>>40), byte(ms>>32), byte(ms>>24), byte(ms>>16), byte(ms>>8), byte(ms)
	return name
}

// restored returns a ledger that has restored the blocks from a height on, as after a
// restart.
func (w *world) restored(blocks []Committed, from uint64) *Machine {
	w.t.Helper()
	m := New(w.config(0))
	m.Began(blocks[0].Block.Header.Time)
	for _, c := range blocks[from-1:] {
		if err := m.Restore(c.Block, slices.Concat(c.Values, c.Carried), true); err != nil {
			w.t.Fatal(err)
		}
	}
	return m
}

// The state at a height is the same, however a node got there: it voted, it restored
// all blocks or only the necessary ones, or it adopted blocks from others.
func TestStateIsAFunctionOfTheLog(t *testing.T) {
	tier.Slow(t)
	carried, behind := 0, 0
	for seed := range uint64(6) {
		n := []int{4, 7}[seed%2]
		const window = 8
		w := newWindow(t, n, seed, Limits{Blocks: 6, Values: 90, Span: 20, Uncertified: 8}, window)
		w.rules = bft.Rules(min(seed, uint64(bft.NewestRules)))
		for id := range w.Nodes {
			m := w.Nodes[id].(*Machine)
			m.cfg.Rules, m.suspects = w.rules, newSuspects(m.cfg.Quorum, window, w.rules)
		}
		r := w.rand(seed)
		adopts := New(w.config(0))
		if _, err := adopts.Input(Resume{}); err != nil {
			t.Fatal(err)
		}
		far := 0
		for i := range uint64(130) {
			author := bft.ID(r.IntN(n))
			values := make([]batch.Name, 1+r.IntN(9))
			for k := range values {
				v := r.Uint64N(20 * (i + 1)) // some of them twice
				values[k] = born(1000+1500*(v/20), v)
				if r.IntN(8) == 0 { // its client's clock is fast
					values[k] = born(1000+1500*i+r.Uint64N(60_000), v)
				}
			}
			// Some nodes are late now and then, so their slots are out.
			late := bft.ID(r.IntN(n))
			w.Wait = func(p packet) bool {
				return p.Msg.Epoch > w.ledger(p.To).Height()+window ||
					p.From == late && p.Msg.ACS.RBC.Kind == rbc.Val && w.ledger(p.To).Height() < p.Msg.Epoch
			}
			for id := range w.everyone() {
				now := 1000 + 1500*i
				if i/20%3 == 1 { // the clocks are ahead for a while
					now += 100_000
				}
				w.input(bft.ID(id), 0, Clock{Now: now})
			}
			w.push(w.named(author, values...), append([]bft.ID{author}, w.everyone()...)...)
			w.Run()
			blocks := w.blocks[0]
			height := w.ledger(0).Height()
			for adopts.Height() < height {
				c := blocks[adopts.Height()]
				in := Adopt{Block: c.Block, Certificate: w.certs[0][c.Block.Header.Epoch]}
				for _, b := range c.Block.Batches {
					in.Batches = append(in.Batches, Hold{Digest: b.Digest, Author: w.authors[b.Digest], Values: w.batches[b.Digest]})
				}
				if _, err := adopts.Input(in); err != nil {
					t.Fatal(err)
				}
			}
			want := w.ledger(0).StateDigest()
			from := adopts.RestoreFrom(height)
			for how, m := range map[string]*Machine{
				"another node": w.ledger(bft.ID(1 + r.IntN(n-1))), "from others": adopts,
				"all blocks": w.restored(blocks, 1), "a restart": w.restored(blocks, from),
			} {
				if got := m.StateDigest(); got != want {
					t.Fatalf("seed %d: at height %d the state is %s, by way of %s %s", seed, height, want.Short(), how, got.Short())
				}
			}
			if from > 1 {
				far++
			}
		}
		w.check()
		for _, c := range w.blocks[0] {
			carried += len(c.Carried)
			if c.Block.Clock > 0 {
				behind++
			}
		}
		if far == 0 {
			t.Errorf("seed %d: no restart could leave blocks out", seed)
		}
	}
	if carried == 0 || behind == 0 {
		t.Errorf("%d values were carried on, and the time was ahead in %d blocks", carried, behind)
	}
}

// Epochs without a certificate are replayed with the suspects that they had, although
// there are newer blocks.
func TestARestartKnowsItsSuspects(t *testing.T) {
	const certified, height = 1340, 1400
	w := newWorld(t, 4, 1).under(2)
	var blocks []*Block
	for e := uint64(1); e <= height; e++ {
		accepted := []bft.ID{0, 1}
		if e < certified-20 {
			accepted = append(accepted, 2)
		}
		if e < certified-30 {
			accepted = append(accepted, 3) // out for longer than node 2
		}
		conf := w.config(0)
		b := &Block{Header: BlockHeader{Version: BlockVersion, Cluster: conf.Cluster, Era: 1, Epoch: e, Time: e, Accepted: accepted, Root: MerkleRoot(nil)}}
		if e > 1 {
			b.Header.Previous = blocks[e-2].Hash()
		}
		blocks = append(blocks, b)
	}
	w.limits = Limits{Blocks: 1, Span: 1} // otherwise all blocks would be read
	read := func(from uint64) *Machine {
		m := New(w.config(0))
		for e := from; e <= height; e++ {
			if err := m.Restore(blocks[e-1], nil, e <= certified); err != nil {
				t.Fatal(err)
			}
		}
		return m
	}
	all, some := read(1), read(New(w.config(0)).RestoreFrom(height))
	suspected := 0
	for e := uint64(certified + 1); e <= height; e++ {
		slots := some.Slots(e)
		for id, s := range all.Slots(e) {
			if slots[id].Benched != s.Benched {
				t.Fatalf("epoch %d: slot %d was suspected out: %v, and is: %v", e, id, s.Benched, slots[id].Benched)
			}
			if s.Benched && id == 3 {
				suspected++
			}
		}
	}
	if suspected == 0 {
		t.Error("nobody is out for longest")
	}
}

// A value is in the log only once, however late it is repeated, and however many values
// come in between.
func TestAValueIsNeverTwiceInTheLog(t *testing.T) {
	w := newLimited(t, 4, 1, tight)
	now := uint64(1_000_000)
	put := func(names ...batch.Name) {
		now += 1000
		for id := range bft.ID(4) {
			w.input(id, 0, Clock{Now: now})
		}
		w.push(w.named(0, names...), w.everyone()...)
		w.Run()
	}
	first := born(now, 7)
	put(first)
	for i := range uint64(40) {
		put(born(now, 100+i), first)
		if _, _, remembered := w.ledger(0).Place(first); !remembered && !w.ledger(0).Expired(first) {
			t.Fatalf("after %d blocks the value is neither remembered nor expired", i+1)
		}
	}
	if _, _, remembered := w.ledger(0).Place(first); remembered {
		t.Error("the log still remembers the value, so the test shows nothing")
	}
	second := born(now, 8)
	put(second)
	for i := range uint64(30) {
		put(born(now, 1000+i), born(now, 2000+i)) // so many that others fall out
	}
	put(second)
	if got := w.check(); len(got) != 1+40+1+2*30 {
		t.Errorf("%d values in the log", len(got))
	}
}

// A faulty node lists a batch that the others remember when they see the header, but
// not when the block is made. The block skips the batch, and no node needs to have it.
func TestHeaderListsBatchThatIsBeingForgotten(t *testing.T) {
	w := newLimited(t, 4, 1, Limits{Blocks: 6, Span: 1}, 3)
	old := w.batch(0, 1)
	w.push(old, 0, 1, 2)
	w.Run()
	first := w.blocks[0][0].Block
	if first.Header.Values != 1 {
		t.Fatalf("block 1 has %d values", first.Header.Values)
	}
	i := uint64(2)
	for ; w.ledger(0).Height() < DefaultEpochs+1; i++ {
		w.push(w.batch(0, i), 0, 1, 2)
		w.Run()
	}
	epoch := w.ledger(0).Height() + 3
	for to := range bft.ID(3) {
		w.Send(3, to, 0, Msg{Epoch: epoch, ACS: acs.Msg{Slot: 3, RBC: rbc.Msg{Kind: rbc.Val, Payload: Header{Time: 5, Batches: []bft.Hash{old}}.Encode()}}})
	}
	w.Run()
	if !w.ledger(0).Logged(old) {
		t.Error("the log has forgotten the batch already, so the test shows nothing")
	}
	delete(w.batches, old) // all nodes have pruned it
	for ; w.ledger(0).Height() < epoch+3; i++ {
		before := w.ledger(0).Height()
		w.push(w.batch(0, i), 0, 1, 2)
		w.Run()
		if w.ledger(0).Height() == before {
			t.Fatalf("no block comes after block %d", before)
		}
	}
	if b := w.blocks[0][epoch-1].Block; len(b.Header.Accepted) != 4 {
		t.Errorf("block %d has slots %v; the test shows nothing", epoch, b.Header.Accepted)
	}
	w.check()
}

// A single wrong clock cannot set the time of the log, even if another node is slow.
func TestOneClockDoesNotSetTheTime(t *testing.T) {
	w := newWorld(t, 4, 1).under(2) // later versions have no such blocks
	window := w.Wait
	w.Wait = func(p packet) bool {
		late := p.Msg.ACS.RBC.Kind == rbc.Val && (p.From == 0 || p.From == 1 && p.Msg.Epoch >= DefaultEpochs+3)
		return window(p) || late && w.ledger(p.To).Height() < p.Msg.Epoch
	}
	for id := 1; id < 4; id++ {
		w.input(bft.ID(id), 0, Link{Peer: 0, Up: false}) // it does not answer at present
	}
	w.input(3, 0, Clock{Now: 1<<48 - 1})
	two := 0
	for i := range uint64(DefaultEpochs + 8) {
		w.push(w.batch(2, i), append([]bft.ID{2}, w.everyone()...)...)
		w.Run()
	}
	last := uint64(0)
	for _, c := range w.blocks[2] {
		h := c.Block.Header
		if len(h.Accepted) == 2 {
			two++
		}
		if h.Time <= last || h.Time > 1_000_000 {
			t.Errorf("correct clocks say about 1000; the time of block %d is %d, of the one before it %d", h.Epoch, h.Time, last)
		}
		last = h.Time
	}
	if two == 0 {
		t.Error("no block has only two slots")
	}
}

// Headers are made up to K blocks ahead, so the time of a block can be long before the
// birth of its values. These values are still refused once the log has forgotten them.
func TestABlockIsOlderThanItsValues(t *testing.T) {
	m := newMemory(Limits{Blocks: 6, Values: 100}, 2)
	m.rules = 1
	late := born(60_000, 1)
	in := func() (taken bool) {
		taken = true
		m.admit([]batch.Name{late}, func(int) { taken = false })
		return taken
	}
	for epoch := uint64(1); epoch <= 20; epoch++ {
		time := 60_000 + 1000*epoch
		if epoch <= 2 {
			time = 1000 + epoch
		}
		if taken := in(); taken != (epoch == 1) {
			t.Fatalf("block %d has the value: %v", epoch, taken)
		}
		m.end(epoch, time, true, nil)
	}
}

// A faulty node whose clock has stopped cannot bring a value into the log twice while a
// correct node is cut off. It ignores the headers of another one, so the blocks have two
// clocks, and the lower one counts. The log must not forget by such a time.
func TestStoppedClock(t *testing.T) {
	tier.Slow(t)
	limits := tight
	limits.Values *= 2 // one node has all values, and must not wait for its share
	w := newLimited(t, 4, 1, limits).under(1)
	now, cut, faulty := uint64(1_000_000), false, false
	window := w.Wait
	w.Wait = func(p packet) bool { return window(p) || cut && p.From != p.To && (p.From == 0 || p.To == 0) }
	w.Lose = func(p packet) bool {
		return faulty && p.To == 2 && p.From != 2 && p.Msg.ACS.Slot == 3 && p.Msg.ACS.RBC.Kind != 0
	}
	step := func(names ...batch.Name) {
		now += 300
		for id := range bft.ID(4) {
			clock := now
			if faulty && id == 2 {
				clock = 0
			}
			w.input(id, 0, Clock{clock})
		}
		w.push(w.named(1, append(names, born(now, now))...), 1, 2, 3)
		w.Run()
	}
	many := func(times int, names ...batch.Name) {
		for range times {
			step(names...)
		}
	}
	cut = true
	for id := range bft.ID(3) {
		w.input(id+1, 0, Link{Peer: 0, Up: false})
	}
	many(2 * DefaultEpochs)
	faulty = true
	many(DefaultEpochs / 2)
	victim := born(now, 7)
	step(victim)
	if _, _, logged := w.ledger(1).Place(victim); !logged {
		t.Error("the log waits for the node that is cut off")
	}
	many(DefaultEpochs)
	last := w.blocks[1][len(w.blocks[1])-1].Block.Header
	if last.Time+MaxSkew > victim.Birth() {
		t.Errorf("block %d of %v has time %d, so the test shows nothing", last.Epoch, last.Accepted, last.Time)
	}
	cut, faulty = false, false
	many(4*DefaultEpochs, victim) // it is submitted again and again
	if _, _, remembered := w.ledger(1).Place(victim); remembered {
		t.Error("the log still remembers the value, so the test shows nothing")
	}
	w.check()
}
