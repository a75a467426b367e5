package main

import (
	"context"
	"fmt"
	"io"
	"math"
	"runtime"
	"runtime/debug"
	"time"

	"github.com/urfave/cli/v2"

	"abad/internal/sim"
)

// Exit codes of abad sim, in addition to the common ones.
const (
	exitSafety   = 3
	exitLiveness = 4
)

func simCommand() *cli.Command {
	return &cli.Command{
		Name:      "sim",
		Usage:     "test the protocol against a simulated adversary",
		UsageText: "abad sim [OPTIONS]\nabad sim explain [OPTIONS] FILE\nabad sim flp [OPTIONS]",
		Description: "The adversary decides which message arrives next, which nodes crash, and what faulty nodes say.\n" +
			"A run depends only on its seed, which also decides what you do not choose. The last line of a\n" +
			"failure is the command that repeats it.\n\n" +
			"Exit codes:\n" +
			"   0  all seeds are clean\n" +
			"   1  the simulator failed\n" +
			"   2  the command line is wrong\n" +
			"   3  something happened that must never happen (safety)\n" +
			"   4  something did not happen that must happen in the end (liveness)\n\n" +
			simNames() +
			"\nExamples:\n   abad sim --seeds 1000\n   abad sim --nodes 7 --faulty 2 --adversary split --seeds 500\n" +
			"   abad sim --seed 42 --nodes 4 --trace 42.trace && abad sim explain 42.trace",
		Flags: []cli.Flag{
			&cli.Uint64Flag{Name: "seed", Usage: "the first seed"},
			&cli.Uint64Flag{Name: "seeds", Usage: "how many seeds to run", Value: 1},
			&cli.DurationFlag{Name: "for", Usage: "run seeds for so long", DefaultText: "as many as --seeds says"},
			&cli.IntFlag{Name: "nodes", Usage: "number of nodes", Value: sim.Drawn, DefaultText: "drawn"},
			&cli.IntFlag{Name: "faulty", Usage: "number of faulty nodes, less than a third", Value: sim.Drawn, DefaultText: "drawn"},
			&cli.IntFlag{Name: "eras", Usage: "number of eras: after each one the members and the key change", DefaultText: "one in most seeds"},
			&cli.IntFlag{Name: "epochs", Usage: "number of blocks before clients stop", Value: sim.Drawn, DefaultText: "by the size"},
			&cli.StringFlag{Name: "adversary", Usage: "`NAME` of the adversary", Value: sim.Mixed},
			&cli.StringSliceFlag{Name: "byzantine", Usage: "what all faulty nodes do: `NAME,...`", DefaultText: "drawn for each"},
			&cli.StringFlag{Name: "coin", Usage: "common, local or none; the protocol needs the common one", Value: sim.CommonCoin},
			&cli.IntFlag{Name: "steps", Usage: "number of events after which the adversary relents", DefaultText: "by the size"},
			&cli.IntFlag{Name: "jobs", Usage: "number of seeds to run at the same time", Value: runtime.NumCPU(), DefaultText: "one per processor"},
			&cli.StringFlag{Name: "trace", TakesFile: true, Usage: "record the run in `FILE`, for abad sim explain"},
		},
		Subcommands:  []*cli.Command{simExplainCommand(), flpCommand()},
		Action:       interruptible(simulate),
		OnUsageError: badFlag,
	}
}

// simNames returns a list of the adversaries and behaviours.
func simNames() string {
	text := "Adversaries:\n"
	for _, a := range sim.DescribeAdversaries() {
		text += fmt.Sprintf("   %-14s %s\n", a.Name, a.Says)
	}
	text += "\nByzantine behaviours:\n"
	for _, b := range sim.DescribeBehaviours() {
		text += fmt.Sprintf("   %-14s %s\n", b.Name, b.Says)
	}
	return text
}

func simulate(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	o := sim.Options{
		Seed: c.Uint64("seed"), Nodes: c.Int("nodes"), Faulty: c.Int("faulty"), Epochs: c.Int("epochs"), Eras: c.Int("eras"),
		Adversary: c.String("adversary"), Byzantine: c.StringSlice("byzantine"), Coin: c.String("coin"), Steps: c.Int("steps"),
	}
	if err := o.Check(); err != nil {
		return usageError{err}
	}
	count, ctx := c.Uint64("seeds"), c.Context
	if d := c.Duration("for"); d > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, d)
		defer cancel()
		count = math.MaxUint64
	}
	if c.Int("jobs") < 1 {
		return usagef("--jobs: %d seeds at a time", c.Int("jobs"))
	}
	if c.IsSet("trace") {
		if count != 1 {
			return usagef("--trace shows one seed, not %d", count)
		}
		return traceSeed(c, o)
	}
	debug.SetGCPercent(400) // each seed is short and makes much garbage
	began := time.Now()
	show, seeds := progress(c.App.ErrWriter), 0
	total, err := sim.Many(ctx, o, count, c.Int("jobs"), func() {
		if seeds++; seeds%100 == 0 {
			show("%d seeds, %.0f per second", seeds, float64(seeds)/time.Since(began).Seconds())
		}
	})
	show("")
	if err != nil {
		return err
	}
	if total.Seeds == 0 && c.Context.Err() != nil {
		return context.Cause(c.Context)
	}
	printTotal(c.App.Writer, total, time.Since(began))
	return simOutcome(total.Failed)
}

func traceSeed(c *cli.Context, o sim.Options) error {
	var r sim.Result
	err := toFile(c.String("trace"), func(w io.Writer) (err error) {
		o.Trace = w
		r, err = sim.Run(o)
		return err
	})
	if err != nil {
		return err
	}
	fmt.Fprintf(c.App.Writer, "%s\n%d events, %d blocks, %d values, digest %016x\n", r.Plan, r.Steps, r.Blocks, r.Values, r.Digest)
	if r.Failure == nil {
		return nil
	}
	return simOutcome(&r)
}

func printTotal(out io.Writer, t sim.Total, took time.Duration) {
	clean := t.Seeds
	if t.Failed != nil {
		clean--
	}
	fmt.Fprintf(out, "%d of %d seeds clean, %.0f per second\n", clean, t.Seeds, float64(t.Seeds)/took.Seconds())
	if t.Failed == nil {
		fmt.Fprintln(out, "the correct nodes always had one log, whatever the adversary did")
	}
	fmt.Fprintf(out, "%d blocks, %d values, %d events, %d messages, %d crashes, %d lost disks, %d blocks adopted, %d common coins, %d faults found, round %d at most\n",
		t.Blocks, t.Values, t.Steps, t.Messages, t.Crashes, t.Lost, t.Adopted, t.Coins, t.Blames, t.Rounds)
}

// simFailure is the error for a violated property.
type simFailure struct {
	error
	code int
}

func (e simFailure) Unwrap() error { return e.error }

// ExitCode returns the exit code for the process.
func (e simFailure) ExitCode() int { return e.code }

// simOutcome turns a failed seed into an error. Its hint is printed last, and is the
// command that reproduces the failure.
func simOutcome(failed *sim.Result) error {
	if failed == nil {
		return nil
	}
	code := exitLiveness
	if failed.Failure.Class == sim.Safety {
		code = exitSafety
	}
	return hintf(simFailure{fmt.Errorf("seed %d, %s: %w", failed.Options.Seed, failed.Plan, failed.Failure), code}, "%s", failed.Options.Command())
}
