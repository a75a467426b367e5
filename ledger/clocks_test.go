package ledger

import (
	"testing"

	"abad/batch"
	"abad/bft"
)

// Most of these tests are about rules 1, which go by the clocks. births_test.go has those of rules 2.

// tries enters a value into the next epoch, and reports whether that took it.
func (m *memory) tries(name batch.Name) (taken bool) {
	taken = true
	m.admit([]batch.Name{name}, func(int) { taken = false })
	return taken
}

// A faulty node says that its clock is 0, and that of a correct one is ten minutes slow. So the log's time is
// slow as long as the headers of another node are late. The client's clock is right, and it tries again after
// the log would have forgotten its value.
func TestSlowTimeTakesNothingTwice(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	const step, slow = 1000, 600_000
	m := newMemory(Limits{Blocks: 20, Values: 2000, Span: 2 * MaxSkew}, 4)
	now := uint64(1_800_000_000_000)
	early, taken, before := born(now+5*step, 1), 0, uint64(0)
	for epoch := uint64(1); epoch < 2*slow/step; epoch++ {
		now += step
		clocks := []uint64{0, now - slow, now}
		h := BlockHeader{Epoch: epoch, Accepted: []bft.ID{1, 2, 3}, Time: blockTime(q, clocks, before)}
		m.begin(&Block{Header: h, Clock: clockBehind(q, clocks, h.Time, m.lag, MaxSkew)}, 1)
		if epoch > 5 && m.tries(early) {
			taken++
		}
		if !m.tries(born(now, epoch+10)) {
			t.Fatalf("epoch %d refuses a new value", epoch)
		}
		m.end(epoch, h.Time, true, nil)
		before = h.Time
	}
	if taken != 1 {
		t.Errorf("the log has the value %d times", taken)
	}
}

// The clocks of all nodes are hours ahead, and then right again. The log's time cannot go back, but it takes
// new values at once, also if all that it remembers is from when the clocks were ahead. One node cannot hide it
// by saying that its clock is still ahead, even while the headers of another one are missing.
func TestClocksThatComeBack(t *testing.T) {
	const hours = 8 * 3_600_000
	for _, c := range []struct {
		ahead int    // blocks
		liar  uint64 // how far the clock of node 3 is ahead then
		down  []bft.ID
	}{{ahead: 3}, {ahead: 30}, {ahead: 30, liar: hours}, {ahead: 30, liar: hours, down: []bft.ID{2}}} {
		w := newLimited(t, 4, 1, tight, c.down...).under(1)
		now, count := uint64(1_000_000), 0
		put := func(off, liar uint64, names ...batch.Name) {
			now += 1000
			count++
			for id, node := range w.Nodes {
				if node == nil {
					continue
				}
				clock := Clock{Now: now + off}
				if id == 3 {
					clock.Now += liar
				}
				w.input(bft.ID(id), 0, clock)
			}
			w.push(w.named(0, append(names, born(now+off, now))...), w.everyone()...)
			w.Run()
		}
		for range 10 {
			put(0, 0)
		}
		for range c.ahead {
			put(hours, 0)
		}
		old := born(now, 7)
		put(0, 0, old)
		for range 40 {
			put(0, c.liar, old) // it is submitted again and again
			if w.ledger(0).Expired(born(now, now+1)) {
				t.Fatalf("%+v: a new value has expired", c)
			}
		}
		if got := len(w.check()); got != count+1 {
			t.Errorf("%+v: the log has %d of %d values", c, got, count+1)
		}
		last := w.blocks[0][len(w.blocks[0])-1].Block
		if last.Clock == 0 || last.Clock > now || last.Header.Time <= now+MaxSkew {
			t.Errorf("%+v: the last block has time %d, and the clocks say %d, not %d", c, last.Header.Time, last.Clock, now)
		}
	}
}

// Values from fast clocks are remembered until their time has come, even if so many others come that the log
// forgets all the time. But a client cannot fill the memory with them: half of it is left for the others.
func TestFastClocksHaveTheirLimit(t *testing.T) {
	const each, hour = 40, 3_600_000
	for _, flood := range []int{0, each} {
		m := newMemory(Limits{Blocks: 1 << 20, Values: 1000, Span: 2 * MaxSkew}, 2)
		now := uint64(1_800_000_000_000)
		first := born(now+hour, 0)
		for epoch := uint64(1); epoch <= 200; epoch++ {
			now += 1000
			m.begin(&Block{Header: BlockHeader{Epoch: epoch, Time: now}}, 1)
			if flood == 0 && m.tries(first) != (epoch == 1) {
				t.Fatalf("epoch %d takes a value again", epoch)
			}
			if room := m.room(now); room < 2*each {
				t.Fatalf("epoch %d has room for %d values", epoch, room)
			}
			for i := range each {
				m.tries(born(now, 1000*epoch+uint64(i)))
				if i < flood {
					m.tries(born(now+hour, 1000*epoch+uint64(i)))
				}
			}
			m.end(epoch, now, true, nil)
			carried := 0
			for _, e := range m.epochs {
				carried += len(e.values) - e.own
			}
			if carried != m.carried || carried > 500 {
				t.Fatalf("epoch %d: %d values were carried on, and %d counted", epoch, carried, m.carried)
			}
		}
		if flood > 0 && m.carried < 500 {
			t.Errorf("only %d values were carried on, so the test shows nothing", m.carried)
		}
	}
}

// Not every id that looks like a UUIDv7 was made from a clock. Such values are not refused for their births.
func TestBirthsThatAreNone(t *testing.T) {
	m := newMemory(Limits{Blocks: 6, Values: 100, Span: 2 * MaxSkew}, 2)
	const began = 1_800_000_000_000
	for epoch := uint64(1); epoch <= 40; epoch++ {
		h := BlockHeader{Epoch: epoch, Time: began + 1000*epoch}
		m.begin(&Block{Header: h}, 1)
		for i, birth := range []uint64{1, began - MaxWait, h.Time + 2*maxEarly, 1<<48 - 1} {
			if !m.tries(born(birth, 10*epoch+uint64(i))) {
				t.Errorf("epoch %d refuses a value with birth %d", epoch, birth)
			}
		}
		m.end(epoch, h.Time, true, nil)
	}
	if m.values.len() > 6*4 {
		t.Errorf("the log carries values on that have no birth: it remembers %d", m.values.len())
	}
	if !m.expired(born(began+1000, 1)) {
		t.Error("an old value has not expired, so the test shows nothing")
	}
}

// The clock of a full block leaves room for itself, otherwise nobody could prove the values.
func TestFullBlocksHaveProofs(t *testing.T) {
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	for _, clock := range []uint64{0, 1} {
		m := New(Config{Quorum: q, Rules: bft.NewestRules})
		var s Step
		var digests []bft.Hash
		for i := range uint64(MaxBatches + 1) {
			name := born(1, i)
			digests = append(digests, bft.Sum(name[:]))
			m.hold(&s, Hold{Digest: digests[i], Author: 1, Values: []batch.Name{name}})
		}
		b := &Block{Header: BlockHeader{Era: 1, Epoch: 1, Time: 10_000}, Clock: clock}
		m.fill(b, digests)
		leaves := b.Leaves()
		if len(leaves) != MaxBatches || !VerifyPath(b.Header.Root, leaves[0], 0, len(leaves), MerklePath(leaves, 0)) {
			t.Errorf("clock %d: a full block has %d leaves", clock, len(leaves))
		}
	}
}
