package sim

import (
	"bytes"
	"errors"
	"strings"
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// clean runs a seed that must not fail.
func clean(t *testing.T, runner *Runner, o Options) Result {
	t.Helper()
	r, err := runner.Run(o)
	if err != nil {
		t.Fatalf("%s: %v", o.Command(), err)
	}
	if r.Failure != nil {
		t.Fatalf("%v\n%s\n%s", r.Failure, r.Plan, o.Command())
	}
	return r
}

// Seeds with everything drawn do not fail, and they exercise what they should: crashes,
// lost disks, catch-up, common coins, and lies that are found.
func TestSeeds(t *testing.T) {
	tier.Slow(t)
	var runner Runner
	var total Total
	for seed := range uint64(50) {
		total.add(clean(t, &runner, Defaults(5000+seed)))
	}
	if total.Crashes == 0 || total.Lost == 0 || total.Adopted == 0 || total.Ahead == 0 || total.Nothings == 0 || total.Passes == 0 || total.Coins < 20 || total.Blames == 0 || total.Rounds < 7 || total.Outcomes == 0 {
		t.Errorf("the seeds are too tame: %+v", total.Stats)
	}
	t.Logf("%+v", total.Stats)
}

// Most seeds begin under the rules that new clusters run. The others begin under each earlier one, and some upgrade.
func TestMostSeedsBeginUnderTheNewestRules(t *testing.T) {
	const seeds = 3000
	var begin, upgrade [bft.NewestRules + 1]int
	for seed := range uint64(seeds) {
		p := draw(Defaults(seed), newDice(seed))
		if begin[p.rules]++; p.eras > 1 {
			upgrade[p.rules]++
		}
	}
	if 3*begin[bft.NewestRules] < 2*seeds {
		t.Errorf("of %d seeds, so many begin under each version: %v", seeds, begin)
	}
	for rules := range bft.NewestRules {
		if begin[rules] < seeds/20 || upgrade[rules] < seeds/500 {
			t.Errorf("of %d seeds, %d begin under version %d, and %d of them upgrade", seeds, begin[rules], rules, upgrade[rules])
		}
	}
}

// A batch that does not fit beside the carried names waits for hours. No real one is that large, so no simulated one is.
func TestBatchesFitBesideCarriedNames(t *testing.T) {
	daemon := plan{limits: ledger.Limits{Values: ledger.MemoryValues}}
	if most := batch.MaxSize / batch.Overhead; !daemon.fitsBesideCarried(most) {
		t.Errorf("a real batch can have %d values", most)
	}
	clean(t, new(Runner), Defaults(852)) // eight values wait at one node, and the log remembers eight
}

// Under version 1, an id from a faulty node's fast clock takes room in the memory like one from a client's.
func TestNamesCarriedForAFaultyNode(t *testing.T) {
	o := Defaults(89006121)
	if p := draw(o, newDice(o.Seed)); p.rules != 1 || p.fast > 0 || p.anyClocks || p.limits.Values != 5 {
		t.Fatalf("the seed now draws %v", p)
	}
	clean(t, new(Runner), o)
}

// A seed determines a run: the same events in the same order, whatever ran before.
func TestSameSeedSameRun(t *testing.T) {
	tier.Slow(t)
	var reused Runner
	digests := map[uint64]bool{}
	for seed := range uint64(10) {
		var traces [2]bytes.Buffer
		o := Defaults(seed)
		o.Trace = &traces[0]
		first := clean(t, &reused, o)
		o.Trace = &traces[1]
		second := clean(t, new(Runner), o)
		o.Trace = nil
		third := clean(t, &reused, o)
		if first.Digest != second.Digest || first.Digest != third.Digest || first.Stats != second.Stats || first.Stats != third.Stats {
			t.Fatalf("seed %d: three runs, digests %x, %x and %x", seed, first.Digest, second.Digest, third.Digest)
		}
		if !bytes.Equal(traces[0].Bytes(), traces[1].Bytes()) {
			t.Fatalf("seed %d: two runs, two traces", seed)
		}
		digests[first.Digest] = true
	}
	if len(digests) != 10 {
		t.Errorf("10 seeds are %d different runs", len(digests))
	}
}

// Every scheduler and every behaviour on its own, with seven nodes.
func TestEachAdversary(t *testing.T) {
	tier.Slow(t)
	var runner Runner
	for _, name := range Adversaries() {
		for seed := range uint64(3) {
			o := Defaults(seed)
			o.Nodes, o.Faulty, o.Epochs, o.Adversary = 7, 2, 4, name
			clean(t, &runner, o)
		}
	}
	for _, name := range Behaviours() {
		for seed := range uint64(2) {
			o := Defaults(seed)
			o.Nodes, o.Faulty, o.Epochs, o.Byzantine = 7, 2, 4, []string{name}
			clean(t, &runner, o)
		}
	}
}

// Nodes that receive lies with evidence in them blame the liar.
func TestLiesAreBlamed(t *testing.T) {
	tier.Slow(t)
	for _, name := range []string{"equivocate", "bad-shares", "malformed", "far", "two-faced", "decide", "random"} {
		o := Defaults(3)
		o.Nodes, o.Faulty, o.Epochs, o.Byzantine = 4, 1, 6, []string{name}
		blames := 0
		for o.Seed = range uint64(12) {
			blames += clean(t, new(Runner), o).Blames
		}
		if name != "two-faced" && blames == 0 {
			t.Errorf("%s: nobody is blamed", name)
		}
	}
}

// Clusters that tolerate no faulty node, including a single node.
func TestFewNodes(t *testing.T) {
	tier.Slow(t)
	var runner Runner
	for _, n := range []int{1, 2, 3, 4, 5} {
		for seed := range uint64(8) {
			o := Defaults(seed)
			o.Nodes, o.Faulty = n, 0
			clean(t, &runner, o)
		}
	}
}

// The simulator shows that a coin of each node's own is not good enough.
func TestLocalCoinFails(t *testing.T) {
	o := Defaults(0)
	o.Nodes, o.Faulty, o.Coin, o.Adversary, o.Byzantine = 4, 1, LocalCoin, split, []string{twoFaced}
	total, err := Many(t.Context(), o, 5000, 2, func() {})
	if err != nil {
		t.Fatal(err)
	}
	if total.Failed == nil {
		t.Fatalf("%d seeds do not fail with local coins", total.Seeds)
	}
	t.Logf("seed %d: %v", total.Failed.Options.Seed, total.Failed.Failure)
	again, err := Run(total.Failed.Options)
	if err != nil || again.Failure == nil || *again.Failure != *total.Failed.Failure {
		t.Errorf("the seed run again: %v, %v", again.Failure, err)
	}
}

// Without a coin, the split scheduler keeps an agreement undecided for as long as it
// likes. Fischer, Lynch and Paterson show this for every deterministic protocol.
func TestNoCoinNeverEnds(t *testing.T) {
	tier.Slow(t)
	o := Defaults(0)
	o.Nodes, o.Faulty, o.Coin, o.Adversary, o.Byzantine = 4, 1, NoCoin, split, []string{twoFaced}
	total, err := Many(t.Context(), o, 1000, 1, func() {})
	if err != nil {
		t.Fatal(err)
	}
	if total.Failed == nil || total.Failed.Failure.Property != "agreements end" {
		t.Fatalf("%d seeds: %+v", total.Seeds, total.Failed)
	}
	t.Logf("seed %d: %v", total.Failed.Options.Seed, total.Failed.Failure)
}

func TestOptions(t *testing.T) {
	for name, c := range map[string]struct {
		change func(*Options)
		want   string
	}{
		"3f >= n":           {func(o *Options) { o.Nodes, o.Faulty = 6, 2 }, "7 nodes or more"},
		"no node":           {func(o *Options) { o.Nodes = 0 }, "1 to 256"},
		"too many nodes":    {func(o *Options) { o.Nodes = 257 }, "1 to 256"},
		"too many faulty":   {func(o *Options) { o.Faulty = 86 }, "tolerates 85"},
		"unknown adversary": {func(o *Options) { o.Adversary = "nobody" }, "coin-aware"},
		"unknown behaviour": {func(o *Options) { o.Byzantine = []string{"nice"} }, "two-faced"},
		"unknown coin":      {func(o *Options) { o.Coin = "gold" }, "common, local, none"},
		"no epoch":          {func(o *Options) { o.Epochs = 0 }, "0 epochs"},
	} {
		o := Defaults(1)
		c.change(&o)
		if _, err := Run(o); !errors.Is(err, ErrOptions) || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: %v", name, err)
		}
	}
	o := Options{Seed: 7, Nodes: 7, Faulty: 2, Epochs: 3, Adversary: split, Byzantine: []string{"flip", "far"}, Coin: NoCoin, Steps: 9}
	want := "abad sim --seed 7 --nodes 7 --faulty 2 --epochs 3 --adversary split --byzantine flip,far --coin none --steps 9"
	if got := o.Command(); got != want {
		t.Errorf("%s\nwant %s", got, want)
	}
}

// An epoch completes with 40 nodes, 13 of them faulty.
func TestFortyNodes(t *testing.T) {
	tier.Slow(t)
	o := Options{Nodes: 40, Faulty: 13, Epochs: 1, Adversary: randomOrder, Byzantine: []string{"crash", "bad-shares"}, Coin: CommonCoin}
	if r := clean(t, new(Runner), o); r.Blocks == 0 {
		t.Error("no block")
	} else {
		t.Logf("%d blocks, %d events", r.Blocks, r.Steps)
	}
}

// Clocks jump hours ahead and back, and a memory of 13 blocks forgets values that are two seconds old. The log
// does not promise to refuse those.
func TestClocksJumpAndComeBack(t *testing.T) {
	o := Defaults(4928)
	if p := draw(o, newDice(o.Seed)); !p.ahead || p.limits.Blocks != 13 {
		t.Fatalf("the seed now draws %v", p)
	}
	clean(t, new(Runner), o)
}
