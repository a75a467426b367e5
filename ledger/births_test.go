package ledger

import (
	"math/rand/v2"
	"slices"
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
)

// The clocks of the client and of nodes 0 to 2 are right. The network stalls for ten seconds after nodes 0 and 1 have
// proposed in two epochs. Node 3 is faulty: in the second one it says that its clock is 1, and lists an old value again.
func TestOneLiarRepeatsNoValue(t *testing.T) {
	const window = 4
	w := newWindow(t, 4, 1, Limits{Blocks: 6}, window)
	now := uint64(1_800_000_000_000)
	victim := born(now, 0)
	w.decide(now, victim)
	for i := range uint64(2 * window) {
		now += 100
		w.decide(now, born(now, 1+i))
	}
	height, usual, react := w.ledger(0).Height(), w.Wait, w.React
	w.Wait = func(p packet) bool { return true }
	for i := range uint64(2) {
		w.push(w.named(0, born(now, 100+i)), 0)
		w.push(w.named(1, born(now, 200+i)), 1)
	}
	now += 10_000
	for _, id := range w.everyone() {
		w.input(id, 0, Clock{Now: now})
	}
	w.React = func(at bft.ID, depth int, out Out) {
		if at == 3 && out == (Opened{Epoch: height + 1}) {
			w.input(3, depth, Clock{Now: 1})
			w.push(w.named(3, victim), 3, 0, 1, 2)
		}
		react(at, depth, out)
	}
	w.Wait = usual
	w.Run()
	var blocks []uint64
	for _, c := range w.blocks[0] {
		for _, name := range c.Values {
			if name == victim {
				blocks = append(blocks, c.Block.Header.Epoch)
			}
		}
	}
	if len(blocks) != 1 {
		last := w.blocks[0][blocks[len(blocks)-1]-1].Block
		t.Errorf("the value is in blocks %v; the clock of the last one is %d ms behind its time", blocks, last.Header.Time-last.Wall())
	}
}

// The same with the default limits, for the memory alone. The faulty node fills four blocks, so that
// the log forgets.
func TestOneLiarRepeatsNoValueWithDefaultLimits(t *testing.T) {
	tier.Slow(t)
	q, err := bft.NewQuorum(4)
	if err != nil {
		t.Fatal(err)
	}
	var limits Limits
	limits.setDefaults()
	m := newMemory(limits, DefaultEpochs)
	epoch, before, count := uint64(0), uint64(0), uint64(0)
	block := func(clocks []uint64, names ...batch.Name) (taken int) {
		epoch++
		h := BlockHeader{Epoch: epoch, Time: blockTime(q, clocks, before)}
		m.begin(&Block{Header: h, Clock: clockBehind(q, clocks, h.Time, m.lag, limits.Skew)}, bft.NewestRules)
		if len(names) > min(m.room(h.Time), MaxValues) {
			t.Fatalf("block %d has no room for %d values", epoch, len(names))
		}
		m.admit(names, func(int) {})
		taken, before = len(m.open), h.Time
		m.end(epoch, h.Time, true, nil)
		return taken
	}
	flood := func() []batch.Name {
		names := make([]batch.Name, MaxValues)
		for i := range names {
			count++
			names[i] = named(count)
		}
		return names
	}
	now := uint64(1_800_000_000_000)
	victim := born(now, 0)
	times := block([]uint64{now, now, now, now}, victim)
	block([]uint64{now, now, now, now}, flood()...)
	for range 2 * DefaultEpochs {
		now += 20
		block([]uint64{now, now, now, now})
	}
	stale := now // the headers of nodes 0 and 1 for the next four epochs
	now += 10_000
	for range 3 {
		block([]uint64{stale, stale, now, now}, flood()...)
	}
	if times += block([]uint64{stale, stale, now, 1}, victim); times != 1 {
		t.Errorf("the log has the value %d times", times)
	}
}

// Whatever the clocks say, no value whose id has a time or a height is in the log twice, and a restart changes nothing.
// Such a height is in the field of the time, after twelve 1 bits. Clients with a fresh one are never refused.
func TestNoClockRepeatsAValue(t *testing.T) {
	tier.Slow(t)
	const start, hour, heights = 1_800_000_000_000, 3_600_000, 0xfff << 36
	var taken, twice [2]int // with a time, with a height
	refused, differ := 0, 0
	for seed := range uint64(40) {
		r := rand.New(rand.NewPCG(seed, 2))
		w := newWindow(t, 1, seed, Limits{Blocks: 4 + r.IntN(20), Values: 100 * r.IntN(3), Span: 20, Skew: 5, Uncertified: 4}, 1+r.IntN(4))
		var all []batch.Name
		now, off := uint64(start), uint64(0)
		for i := range uint64(300) {
			if now += 10 + r.Uint64N(10); r.IntN(30) == 0 {
				off = []uint64{0, 0, 50, 8 * hour, 48 * hour}[r.IntN(5)]
			}
			height := w.ledger(0).Height()
			fresh := born(heights+height, 4*i)
			all = append(all, fresh, born(now, 4*i+1), born(now+r.Uint64N(300), 4*i+2), born(heights+r.Uint64N(height+50), 4*i+3))
			w.decide(now+off, append([]batch.Name{all[r.IntN(len(all))], all[r.IntN(len(all))]}, all[len(all)-4:]...)...)
			ran := w.ledger(0)
			if _, _, logged := ran.Place(fresh); !logged && ran.Waiting() == 0 {
				refused++
			}
			if r.IntN(20) == 0 && w.restored(w.blocks[0], ran.RestoreFrom(ran.Height())).StateDigest() != ran.StateDigest() {
				differ++
			}
		}
		seen := map[batch.Name]bool{}
		for _, c := range w.blocks[0] {
			for _, name := range c.Values {
				kind := name.Birth() / heights
				if taken[kind]++; seen[name] {
					twice[kind]++
				}
				seen[name] = true
			}
		}
	}
	t.Logf("%d values with a time, %d with a height", taken[0], taken[1])
	if twice != [2]int{} || refused > 0 || differ > 0 {
		t.Errorf("repeats: %d with a time, %d with a height; %d fresh heights refused; %d restarts differ", twice[0], twice[1], refused, differ)
	}
}

// A block skips a value from the future, and tells its author. A later block takes it.
func TestEarlyValuesComeLater(t *testing.T) {
	w := newWindow(t, 4, 1, Limits{}, 2)
	inTime := []batch.Name{born(someDay+MaxSkew, 1), born(batch.FirstHeight, 2), born(endOfTimes, 3)}
	early := []batch.Name{born(someDay+MaxSkew+1, 4), born(batch.FirstHeight+1, 5), born(endOfTimes-1, 6)}
	w.decide(someDay, slices.Concat(inTime, early)...)
	first, m := w.blocks[0][0], w.ledger(0)
	if !slices.Equal(first.Values, inTime) || len(first.Early) != len(early) || len(w.blocks[1][0].Early) > 0 {
		t.Fatalf("block 1 has %v, and %v are early", first.Values, first.Early)
	}
	for i, v := range first.Early {
		if v.Name != early[i] || m.Expired(v.Name) || m.Retries(v, first.Block, 1) {
			t.Errorf("%v has expired, or is tried again although the node's clock is behind it", v)
		}
	}
	w.input(0, 0, Clock{Now: someDay + 1})
	later := &Block{Header: first.Block.Header}
	later.Header.Epoch += 2
	if !m.Retries(first.Early[0], first.Block, 1) || m.Retries(first.Early[0], later, 1) {
		t.Error("a time that the node's clock has reached must be tried again until K blocks later, and no longer")
	}
	w.decide(someDay+1, early...)
	if got := w.check(); !slices.Equal(got, slices.Concat(inTime, early[:2])) {
		t.Errorf("the log has %v", got)
	}
}

// Clocks that were ahead keep no right id out afterwards.
func TestClocksAheadLeaveTheHorizon(t *testing.T) {
	w := newWindow(t, 4, 1, tight, 2)
	now := uint64(someDay)
	for i := range uint64(60) {
		now += 1000
		clock := now
		if i/20 == 1 {
			clock += 8 * anHour
		}
		w.decide(clock, born(now, 2*i), born(batch.FirstHeight+w.ledger(0).Height(), 2*i+1))
	}
	if got := len(w.check()); got != 120 || w.ledger(0).Horizon() < someDay+40_000 {
		t.Errorf("the log has %d of 120 values, and refuses times up to %d", got, w.ledger(0).Horizon())
	}
}

// Nor do ids from that future, if the log still remembers them when the clocks are right again. Too many move the horizon.
func TestIDsFromFastClocksLeaveTheHorizon(t *testing.T) {
	for fast, wantAhead := range map[uint64]bool{20: false, 21: true} {
		w := newWindow(t, 4, 1, Limits{Blocks: 6, Values: 40, Span: 1}, 2)
		var ahead []batch.Name
		for i := range fast {
			ahead = append(ahead, born(someDay+8*anHour, i))
		}
		w.decide(someDay+8*anHour, ahead...)
		for i := range uint64(30) {
			now := someDay + 1000*i
			w.decide(now, born(now, 100+i), ahead[0])
			if ran := w.ledger(0); w.restored(w.blocks[0], ran.RestoreFrom(ran.Height())).StateDigest() != ran.StateDigest() {
				t.Fatalf("%d ids: a restart after block %d differs", fast, ran.Height())
			}
		}
		if got := uint64(len(w.check())); (w.ledger(0).Horizon() > someDay+anHour) != wantAhead || !wantAhead && got != fast+30 {
			t.Errorf("%d ids: the log has %d values, and refuses times up to %d", fast, got, w.ledger(0).Horizon())
		}
	}
}

// What earlier rules remember or refuse when they end is not taken again, even when the time in its id has come.
func TestNoRepeatAcrossRules(t *testing.T) {
	for _, before := range []bft.Rules{0, 1} {
		m := newMemory(Limits{Blocks: 6, Values: 4, Span: 2 * MaxSkew}, 2)
		var all []batch.Name
		for epoch := uint64(1); epoch <= 200; epoch++ {
			b, rules := &Block{Header: BlockHeader{Epoch: epoch, Time: someDay + epoch*anHour}}, before
			if epoch > 20 {
				b.Horizon, rules = m.nextHorizon(), 2
			}
			m.begin(b, rules)
			for _, name := range all {
				if m.tries(name) {
					t.Fatalf("after rules %d, block %d takes %s again", before, epoch, name)
				}
			}
			names := []batch.Name{born(b.Header.Time, epoch)}
			if epoch == 20 {
				names = append(names, born(b.Header.Time+8*anHour, 0), born(b.Header.Time+100*anHour, 0), born(batch.FirstHeight+90, 0))
			}
			for _, name := range names {
				if !m.tries(name) {
					t.Fatalf("after rules %d, block %d refuses the new value %s", before, epoch, name)
				}
			}
			all = append(all, names...)
			m.end(epoch, b.Header.Time, true, nil)
		}
		if m.carried > 0 {
			t.Errorf("after rules %d, %d names are still carried on", before, m.carried)
		}
	}
}
