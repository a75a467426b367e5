package flp

import (
	"context"
	"errors"
	"fmt"
	"math"
	"runtime"
	"slices"

	"golang.org/x/sync/errgroup"
)

// AllFaulty stands for f liars.
const AllFaulty = -1

// Limits for a plan. A node keeps some 2 KB per round at n = 64 until it halts, so a
// run at both limits takes a few gigabytes.
const (
	MaxNodes  = 64
	MaxRounds = 1 << 15
	MaxSeeds  = 1 << 20
)

// noneRuns is the number of runs without a coin. They all have the maximum length and
// the same course.
const noneRuns = 5

// commonRuns is the number of runs with a common coin, per seed. They are short, and
// the tail shows only in many of them.
const commonRuns = 10

// Plan is a set of runs.
type Plan struct {
	Nodes     []int  `json:"nodes"`
	Coins     []Coin `json:"coins"`
	Liars     int    `json:"liars"` // AllFaulty, or a number
	First     uint64 `json:"first"` // the first seed
	Seeds     int    `json:"seeds"` // with a local coin; 10 times as many with a common one, at most 5 with none
	MaxRounds int    `json:"max_rounds"`
}

// Report is the result of a plan.
type Report struct {
	Plan  Plan   `json:"plan"`
	Cells []Cell `json:"cells"`
}

// Check returns an error if the plan cannot be run.
func (p Plan) Check() error {
	switch {
	case len(p.Nodes) == 0:
		return errors.New("no number of nodes is given")
	case len(p.Coins) == 0:
		return errors.New("no coin is given")
	case p.Seeds < 1 || p.Seeds > MaxSeeds:
		return fmt.Errorf("1 to %d seeds can be run, not %d", MaxSeeds, p.Seeds)
	case p.MaxRounds < 4 || p.MaxRounds > MaxRounds:
		return fmt.Errorf("a run has 4 to %d rounds, not %d: every fourth one takes a coin, and a node remembers them all", MaxRounds, p.MaxRounds)
	}
	for _, n := range p.Nodes {
		if n > MaxNodes {
			return fmt.Errorf("at most %d nodes can be run, not %d", MaxNodes, n)
		}
		if _, err := newWorld(p.config(n, Common, 0), true); err != nil {
			return err
		}
	}
	return nil
}

func (p Plan) config(n int, c Coin, seed uint64) Config {
	liars := p.Liars
	if liars == AllFaulty {
		liars = (n - 1) / 3
	}
	return Config{Nodes: n, Liars: liars, Coin: c, Seed: seed, MaxRounds: p.MaxRounds}
}

func (p Plan) runs(c Coin) int {
	switch c {
	case None:
		return min(p.Seeds, noneRuns)
	case Common:
		return p.Seeds * commonRuns
	}
	return p.Seeds
}

// Run runs the plan, with one run per core at a time. It passes each cell to done when
// it is complete. A [Failure] means that the protocol is wrong. If ctx ends, the report has what is finished.
func (p Plan) Run(ctx context.Context, done func(Cell)) (Report, error) {
	if err := p.Check(); err != nil {
		return Report{}, err
	}
	report := Report{Plan: p}
	for _, c := range p.Coins {
		for _, n := range p.Nodes {
			results, err := p.cell(ctx, n, c)
			if len(results) > 0 {
				cell := newCell(p.config(n, c, 0), results)
				report.Cells = append(report.Cells, cell)
				done(cell)
			}
			if err != nil {
				return report, err
			}
		}
	}
	return report, nil
}

// cell returns the results of the seeds up to the first one that did not finish. Those after it would favour
// short runs.
func (p Plan) cell(ctx context.Context, n int, c Coin) ([]Result, error) {
	results := make([]Result, p.runs(c))
	group, failed := errgroup.WithContext(ctx)
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i := range results {
		if failed.Err() != nil {
			break
		}
		group.Go(func() (err error) {
			cfg := p.config(n, c, p.First+uint64(i))
			if results[i], err = run(ctx, cfg, true); err != nil && ctx.Err() == nil {
				return &Failure{Config: cfg, Err: err}
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	if first := slices.IndexFunc(results, func(r Result) bool { return r.Rounds == 0 }); first >= 0 {
		results = results[:first]
	}
	return results, context.Cause(ctx)
}

// Cell sums up the runs with one kind of coin and one number of nodes.
type Cell struct {
	Coin   Coin `json:"coin"`
	Nodes  int  `json:"nodes"`
	Faulty int  `json:"faulty"`
	Liars  int  `json:"liars"`

	Runs    int   `json:"runs"`
	CutOff  int   `json:"cut_off"` // runs that were undecided after the last round
	Ended   []int `json:"ended"`   // [k] runs ended after k random rounds
	Rounds  int   `json:"rounds"`  // of all kinds, in all runs
	Random  int   `json:"random"`  // random rounds in all runs, also in those cut off
	Longest int   `json:"longest"` // rounds of the longest run
	Faults  int   `json:"faults"`  // evidence against the liars

	// Mean is the number of random rounds until the decision, or null if no run
	// decided.
	Mean *Estimate `json:"mean"`
	// Theory is the mean that the package comment derives; 0 if there is no bound.
	Theory float64 `json:"theory"`
}

// Estimate is a mean with its 95 % interval.
type Estimate struct {
	Value float64 `json:"value"`
	Low   float64 `json:"low"`
	High  float64 `json:"high"`
}

func newCell(cfg Config, results []Result) Cell {
	c := Cell{
		Coin: cfg.Coin, Nodes: cfg.Nodes, Faulty: (cfg.Nodes - 1) / 3, Liars: cfg.Liars,
		Runs: len(results),
	}
	for _, r := range results {
		c.Rounds += r.Rounds
		c.Random += r.Random
		c.Longest = max(c.Longest, r.Rounds)
		c.Faults += r.Faults
		if !r.Decided {
			c.CutOff++
			continue
		}
		for len(c.Ended) <= r.Random {
			c.Ended = append(c.Ended, 0)
		}
		c.Ended[r.Random]++
	}
	c.Mean = geometric(c.Random, c.Runs-c.CutOff)
	if p := ends(cfg); p > 0 {
		c.Theory = 1 / p
	}
	return c
}

// z95 is the two-sided 95 % point of the normal distribution.
const z95 = 1.96

// geometric estimates the mean of a geometric distribution by maximum likelihood. A
// trial is a random round, and it succeeds if its run ends there. Trials of runs that
// were cut off count too, so cutting off does not bias the estimate. The interval is
// normal in the logarithm, which has the variance (1-p)/successes.
func geometric(trials, successes int) *Estimate {
	if successes == 0 {
		return nil
	}
	mean := float64(trials) / float64(successes)
	factor := math.Exp(z95 * math.Sqrt((1-1/mean)/float64(successes)))
	return &Estimate{Value: mean, Low: mean / factor, High: mean * factor}
}

// ends returns the probability that a random round ends the adversary's game.
func ends(cfg Config) float64 {
	switch cfg.Coin {
	case None:
		return 0
	case Common:
		return 1.0 / 2
	}
	f := (cfg.Nodes - 1) / 3
	return atMost(f-cfg.Liars, cfg.Nodes-cfg.Liars)
}

// atMost returns P(Bin(n, 1/2) <= k).
func atMost(k, n int) float64 {
	term := math.Ldexp(1, -n)
	sum := term
	for i := 1; i <= k; i++ {
		term *= float64(n-i+1) / float64(i)
		sum += term
	}
	return sum
}

// Undecided returns the share of runs that went on after k random rounds. Runs that
// were cut off earlier do not count.
func (c Cell) Undecided(k int) float64 {
	ended := 0
	for i := 0; i <= k && i < len(c.Ended); i++ {
		ended += c.Ended[i]
	}
	return 1 - float64(ended)/float64(c.Runs)
}
