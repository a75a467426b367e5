package ledger

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/statetest"
	"abad/internal/testing/tier"
)

const (
	someDay = 1_800_000_000_000
	anHour  = 3_600_000
)

// decide sets all clocks, and lets the cluster decide one batch of node 0.
func (w *world) decide(now uint64, names ...batch.Name) {
	for _, id := range w.everyone() {
		w.input(id, 0, Clock{Now: now})
	}
	w.push(w.named(0, names...), w.everyone()...)
	w.Run()
}

// under gives a new cluster these rules.
func (w *world) under(rules bft.Rules) *world {
	w.rules = rules
	for _, node := range w.Nodes {
		if node != nil {
			m := node.(*Machine)
			m.cfg.Rules, m.suspects = rules, newSuspects(m.cfg.Quorum, uint64(m.cfg.Epochs), rules)
		}
	}
	return w
}

// restartAtRest replaces the ledger of node 0 by a restored one.
func (w *world) restartAtRest() {
	w.Nodes[0] = w.restored(w.blocks[0], w.ledger(0).RestoreFrom(w.ledger(0).Height()))
	for _, peer := range w.everyone() {
		w.input(0, 0, Link{Peer: peer, Up: true})
	}
	w.input(0, 0, Resume{})
}

// differences compares all that two ledgers know of earlier blocks.
func differences(a, b *Machine) string {
	// Ages and places count from the first restored block, and the index has a random key. Their meaning is compared.
	type meaning struct {
		state   state
		ages    []uint64
		firsts  []uint32
		places  [][2]uint64
		indexed int
	}
	of := func(m *Machine) meaning {
		s := meaning{state: m.state, indexed: m.memory.values.len()}
		for _, e := range m.memory.epochs {
			s.ages = append(s.ages, m.memory.age-e.age)
			s.firsts = append(s.firsts, m.memory.values.next-e.first)
			for _, name := range e.values {
				place, found := m.memory.values.find(m.memory.values.hash(name), func(p uint32) bool { return m.memory.at(p) == name })
				block, _, _ := m.Place(name)
				if !found {
					panic(fmt.Sprintf("the index lacks %s", name))
				}
				s.places = append(s.places, [2]uint64{block, uint64(m.memory.values.next - place)})
			}
		}
		return s
	}
	return statetest.Diff(of(a), of(b), "ledger.memory.age", "ledger.taken.age", "ledger.taken.first", "ledger.memory.values")
}

// Four correct nodes, one of which restarts, make the same next block. One client's clock is an hour fast.
func TestRestartMakesTheSameBlock(t *testing.T) {
	w := newWindow(t, 4, 1, Limits{Blocks: 100, Values: 6, Span: 4000}, 1).under(1)
	now := uint64(someDay)
	step := func(names ...batch.Name) {
		now += 10_000
		w.decide(now, names...)
	}
	step(born(someDay+anHour, 0))
	for i := uint64(1); len(w.blocks[0][len(w.blocks[0])-1].Carried) == 0; i++ {
		step(born(now, i)) // until the log forgets block 1, and carries its value on
	}
	w.restartAtRest()
	step(born(someDay+25_000+MaxSkew, 99)) // a late value, just inside what the log remembers
	height := len(w.blocks[0])
	if a, b := w.blocks[0][height-1].Block, w.blocks[1][height-1].Block; a.Hash() != b.Hash() || a.Header.Values != 1 {
		t.Errorf("block %d is %s with %d values at the restarted node, and %s with %d at another; want the same, with one",
			height, a.Hash().Short(), a.Header.Values, b.Hash().Short(), b.Header.Values)
	}
}

// The same with the default limits. Each block has 65,536 values, and one in block 1 is from a fast clock.
func TestRestartWithDefaultLimits(t *testing.T) {
	tier.Slow(t)
	const each = 1 << 16
	var limits Limits
	limits.setDefaults()
	ran, restored := newMemory(limits, DefaultEpochs), newMemory(limits, DefaultEpochs)
	for epoch := uint64(1); epoch <= MemoryValues/each+1; epoch++ {
		b := &Block{Header: BlockHeader{Epoch: epoch, Time: someDay + 1000*epoch}}
		names := make([]batch.Name, each)
		for i := range names {
			names[i] = born(b.Header.Time, epoch*each+uint64(i))
		}
		if epoch == 1 {
			names[0] = born(someDay+anHour, 0)
		}
		ran.begin(b, 1)
		ran.admit(names, func(i int) { t.Fatalf("block %d skips value %d", epoch, i) })
		ran.end(epoch, b.Header.Time, true, nil)
		restored.begin(b, 1)
		restored.restore(slices.Clip(ran.epochs[len(ran.epochs)-1].values), each) // with the carried names
		restored.end(epoch, b.Header.Time, true, nil)
	}
	if ran.carried != 1 {
		t.Errorf("%d names were carried on, want 1", ran.carried)
	}
	if ran.horizon != restored.horizon {
		t.Errorf("one node refuses births up to %d, and one that has restarted up to %d", ran.horizon, restored.horizon)
	}
}

// After any block, a ledger that restores the stored blocks equals the one that ran through. Rules, limits, the
// clocks of the nodes and those of the clients are drawn together. Now and then the restored ledger takes over,
// and it must go on like one that never stopped.
func TestRestoredEqualsRanThrough(t *testing.T) {
	tier.Slow(t)
	var carried, crowded, partial, ahead int
	for seed := range uint64(16) {
		r := rand.New(rand.NewPCG(seed, 1))
		limits := Limits{Blocks: 4 + r.IntN(30), Values: 20 + r.IntN(60), Span: 10 + r.Uint64N(20), Skew: 5, Uncertified: 4}
		window, rules := 1+r.IntN(4), bft.Rules(min(seed%8, uint64(bft.NewestRules)))
		w, restarts := newWindow(t, 1, seed, limits, window).under(rules), newWindow(t, 1, seed, limits, window).under(rules)
		now, count, fast := uint64(someDay), uint64(0), 2+r.IntN(8)
		for range 200 {
			now += 1 + r.Uint64N(12)
			clock := now
			if seed%4 == 3 && count/100%3 == 1 {
				clock += 5000 // the nodes' clocks are ahead for a while
			}
			names := make([]batch.Name, 1+r.IntN(5))
			for i := range names {
				count++
				switch {
				case r.IntN(fast) == 0:
					names[i] = born(now+r.Uint64N(2000), count)
				case r.IntN(10) == 0:
					names[i] = named(r.Uint64N(count)) // no birth, and sometimes a repeat
				default:
					names[i] = born(now-r.Uint64N(10), count)
				}
			}
			w.decide(clock, names...)
			restarts.decide(clock, names...)
			ran := w.ledger(0)
			if r.IntN(3) == 0 && len(ran.pool.waiting) == 0 {
				restarts.restartAtRest()
			}
			from := ran.RestoreFrom(ran.Height())
			for how, m := range map[string]*Machine{"restored": w.restored(w.blocks[0], from), "restarted often": restarts.ledger(0)} {
				if diff := differences(ran, m); diff != "" {
					t.Fatalf("seed %d, height %d, ran through and %s:\n%s", seed, ran.Height(), how, diff)
				}
			}
			for counter, is := range map[*int]bool{
				&carried: ran.memory.carried > 0, &crowded: ran.memory.carried == limits.Values/2, &partial: from > 1, &ahead: ran.memory.lag > 0,
			} {
				if is {
					*counter++
				}
			}
		}
	}
	if min(carried, crowded, partial, ahead) == 0 {
		t.Errorf("the seeds are too tame: %d states with carried names, %d with as many as fit, %d restored from a later block, %d ahead of the clocks",
			carried, crowded, partial, ahead)
	}
}
