package demo

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"runtime"
	"runtime/debug"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/sim"
	"abad/internal/sim/flp"
)

// Exit codes of abad sim, in addition to the common ones.
const (
	ExitSafety   = 3
	ExitLiveness = 4
)

var exitCodes = map[sim.Class]int{sim.Safety: ExitSafety, sim.Liveness: ExitLiveness}

func SimCommand() *cli.Command {
	return &cli.Command{
		Name:      "sim",
		Usage:     "test the protocol in a deterministic adversarial simulation",
		UsageText: "abad sim [OPTIONS]\nabad sim play [OPTIONS] [LEVEL]\nabad sim replay [OPTIONS] TRACE\nabad sim explain [OPTIONS] FILE\nabad sim flp [OPTIONS]",
		Description: "The adversary decides which message is delivered next, which nodes crash, and what faulty nodes\n" +
			"send. A run is fully determined by its seed, which also picks every parameter that you do not set.\n" +
			"On failure, the last line of output is the command that reproduces it.\n\n" +
			"Exit codes:\n" +
			"   0  all seeds passed\n" +
			"   1  the simulator itself failed\n" +
			"   2  invalid command line\n" +
			"   3  safety violation: something happened that must never happen\n" +
			"   4  liveness violation: something that must eventually happen did not\n\n" +
			simNames() +
			"\nExamples:\n   abad sim --seeds 1000\n   abad sim --nodes 7 --faulty 2 --adversary split --seeds 500\n" +
			"   abad sim --seed 42 --nodes 4 --trace 42.trace && abad sim explain 42.trace",
		Flags: []cli.Flag{
			&cli.Uint64Flag{Name: "seed", Usage: "first seed to run"},
			&cli.Uint64Flag{Name: "seeds", Usage: "number of seeds to run", Value: 1},
			&cli.DurationFlag{Name: "for", Usage: "keep running seeds for this long", DefaultText: "run the number given by --seeds"},
			&cli.IntFlag{Name: "nodes", Usage: "number of nodes", Value: sim.Drawn, DefaultText: "chosen by the seed"},
			&cli.IntFlag{Name: "faulty", Usage: "number of faulty nodes, less than a third", Value: sim.Drawn, DefaultText: "chosen by the seed"},
			&cli.IntFlag{Name: "eras", Usage: "number of eras; the membership and the key change after each", DefaultText: "1 for most seeds"},
			&cli.IntFlag{Name: "epochs", Usage: "number of blocks before clients stop", Value: sim.Drawn, DefaultText: "depends on the cluster size"},
			&cli.StringFlag{Name: "adversary", Usage: "`NAME` of the adversary", Value: sim.Mixed},
			&cli.StringSliceFlag{Name: "byzantine", Usage: "behaviors of all faulty nodes: `NAME,...`", DefaultText: "chosen by the seed for each node"},
			&cli.StringFlag{Name: "coin", Usage: "kind of coin: common, local or none; the protocol requires a common coin", Value: sim.CommonCoin},
			&cli.IntFlag{Name: "steps", Usage: "number of events after which the adversary relents", DefaultText: "depends on the cluster size"},
			&cli.IntFlag{Name: "jobs", Usage: "number of seeds to run in parallel", Value: runtime.NumCPU(), DefaultText: "one per CPU"},
			&cli.StringFlag{Name: "trace", TakesFile: true, Usage: "record the run in `FILE`, for abad sim explain"},
			&cli.BoolFlag{Name: "json", Usage: "print the summary as JSON"},
		},
		Subcommands: []*cli.Command{simPlayCommand(), simReplayCommand(), simExplainCommand(), flpCommand()},
		Action:      command.Interruptible(command.MaxArgs(0, simulate)),
	}
}

// simNames returns a list of the adversaries and behaviours.
func simNames() string {
	text := "Adversaries:\n"
	for _, a := range sim.DescribeAdversaries() {
		text += fmt.Sprintf("   %-14s %s\n", a.Name, a.Says)
	}
	text += "\nByzantine behaviors:\n"
	for _, b := range sim.DescribeBehaviours() {
		text += fmt.Sprintf("   %-14s %s\n", b.Name, b.Says)
	}
	return text
}

func simulate(c *cli.Context) error {
	o := sim.Options{
		Seed: c.Uint64("seed"), Nodes: c.Int("nodes"), Faulty: c.Int("faulty"), Epochs: c.Int("epochs"), Eras: c.Int("eras"),
		Adversary: c.String("adversary"), Byzantine: c.StringSlice("byzantine"), Coin: c.String("coin"), Steps: c.Int("steps"),
	}
	if err := o.Check(); err != nil {
		return command.Usagef("%w", err)
	}
	count, ctx := c.Uint64("seeds"), c.Context
	if d := c.Duration("for"); d < 0 {
		return command.Usagef("--for: %v is negative", d)
	} else if d > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, d)
		defer cancel()
		count = math.MaxUint64
	}
	if c.Int("jobs") < 1 {
		return command.Usagef("--jobs: %d is not a positive integer", c.Int("jobs"))
	}
	if c.IsSet("trace") {
		if count != 1 {
			return command.Usagef("--trace records one seed, not %d", count)
		}
		return traceSeed(c, o)
	}
	debug.SetGCPercent(400) // each seed is short and makes much garbage
	began := time.Now()
	show, seeds := command.Progress(c.App.ErrWriter), 0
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
	if c.Bool("json") {
		return simJSON(c, total)
	}
	printTotal(c.App.Writer, total, time.Since(began))
	return simOutcome(total.Failed)
}

func traceSeed(c *cli.Context, o sim.Options) error {
	var r sim.Result
	err := command.ToFile(c.String("trace"), func(w io.Writer) (err error) {
		o.Trace = w
		r, err = sim.Run(o)
		return err
	})
	if err != nil {
		return err
	}
	total := sim.Total{Seeds: 1, Stats: r.Stats}
	if r.Failure != nil {
		total.Failed = &r
	}
	if c.Bool("json") {
		return simJSON(c, total)
	}
	fmt.Fprintf(c.App.Writer, "%s\n%d events, %d blocks, %d values, digest %016x\n", r.Plan, r.Steps, r.Blocks, r.Values, r.Digest)
	return simOutcome(total.Failed)
}

// SimDocument is what abad sim --json prints.
type SimDocument struct {
	Seeds    uint64 `json:"seeds"`
	Blocks   uint64 `json:"blocks"`
	Values   int    `json:"values"`
	Events   int    `json:"events"`
	Messages int    `json:"messages"`
	Failure  string `json:"failure,omitempty"` // of the lowest seed that failed
}

func simJSON(c *cli.Context, t sim.Total) error {
	document := SimDocument{Seeds: t.Seeds, Blocks: t.Blocks, Values: t.Values, Events: t.Steps, Messages: t.Messages}
	failure := simOutcome(t.Failed)
	if failure != nil {
		document.Failure = failure.Error()
	}
	return cmp.Or(command.PrintJSON(c, document), failure)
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
	if t.Healing > 0 {
		fmt.Fprintf(out, "%d partitions with all epochs open; after each, the first receipt took %d message delays at most\n", t.Outages, t.Healing)
	}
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
	err := fmt.Errorf("seed %d, %s: %w", failed.Options.Seed, failed.Plan, failed.Failure)
	return command.Hintf(simFailure{err, exitCodes[failed.Failure.Class]}, "%s", failed.Options.Command())
}

func simExplainCommand() *cli.Command {
	return &cli.Command{
		Name:      "explain",
		Usage:     "explain a recorded run step by step, and draw it",
		UsageText: "abad sim explain [OPTIONS] FILE",
		Description: "Prints what each node sent, and why. FILE is a trace from abad sim --trace. With --svg, it also\n" +
			"draws a diagram of all messages over time.\n\n" +
			"Examples:\n   abad sim explain 42.trace\n   abad sim explain --epoch 3 --slot 1 --svg 42.svg 42.trace",
		Flags: []cli.Flag{
			&cli.Uint64Flag{Name: "epoch", Usage: "show only this epoch", DefaultText: "all; the last one in a diagram"},
			&cli.IntFlag{Name: "slot", Usage: "show only this slot", Value: -1, DefaultText: "all"},
			&cli.IntFlag{Name: "node", Usage: "show only what this node sends", Value: -1, DefaultText: "all"},
			&cli.BoolFlag{Name: "heard", Usage: "also print what each node receives"},
			&cli.StringFlag{Name: "svg", Usage: "write a diagram of all messages over time to `FILE`"},
		},
		Action: command.Interruptible(command.MaxArgs(1, explain)),
	}
}

func explain(c *cli.Context) error {
	if c.NArg() == 0 {
		return command.Hintf(command.Usagef("FILE is missing"), "abad sim --seed 1 --trace FILE writes one")
	}
	trace, err := readTrace(c.Args().First())
	if err != nil {
		return err
	}
	view := sim.View{Epoch: c.Uint64("epoch"), Slot: c.Int("slot"), Node: c.Int("node"), Deliveries: c.Bool("heard")}
	about := func(r sim.Record) bool {
		return r.Kind != "" && (view.Epoch == 0 || r.Epoch == view.Epoch) && (view.Slot < 0 || r.Slot == view.Slot)
	}
	if (view.Epoch > 0 || view.Slot >= 0) && !slices.ContainsFunc(trace, about) {
		return command.Hintf(errors.New("the run has no message about this epoch and slot"), "slots are numbered from 0 to n-1, and epochs from 1")
	}
	if err := sim.Explain(c.App.Writer, trace, view); err != nil {
		return err
	}
	if view.Epoch == 0 {
		for _, r := range trace {
			view.Epoch = max(view.Epoch, r.Epoch)
		}
	}
	return command.ToFile(c.String("svg"), func(w io.Writer) error { return sim.Diagram(w, trace, view) })
}

func readTrace(name string) (trace []sim.Record, err error) {
	file, err := text.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	if trace, err = sim.ReadTrace(text.NewReader(file)); err != nil {
		return nil, command.Hintf(fmt.Errorf("%q: %w", text.FileName(name), err), "abad sim --trace FILE writes one; for a game from abad sim play, use abad sim replay")
	}
	return trace, nil
}

func flpCommand() *cli.Command {
	return &cli.Command{
		Name:      "flp",
		Usage:     "demonstrate FLP impossibility and the need for a common coin",
		UsageText: "abad sim flp [OPTIONS]",
		Description: "Fischer, Lynch and Paterson (FLP) proved that deterministic agreement in an asynchronous network may\n" +
			"never terminate. In this experiment, an adversary that controls the message order and up to f faulty\n" +
			"nodes keeps the correct nodes undecided for as long as possible: with no coin, with a local coin on\n" +
			"each node, and with a common coin. Runs that do not terminate are cut off.\n\n" +
			"Examples:\n   abad sim flp\n   abad sim flp --nodes 4,7 --seeds 50\n   abad sim flp --coin none --liars 0\n" +
			"   abad sim flp --json flp.json --png flp.png",
		Flags: []cli.Flag{
			&cli.IntSliceFlag{Name: "nodes", Usage: "cluster sizes: 4, 7, 10 and so on", Value: cli.NewIntSlice(4, 7, 10, 13)},
			&cli.StringSliceFlag{Name: "coin", Usage: "kinds of coin to try: none, local, common", Value: cli.NewStringSlice("none", "local", "common")},
			&cli.IntFlag{Name: "liars", Usage: "number of faulty nodes, up to f", Value: flp.AllFaulty, DefaultText: "f"},
			&cli.Uint64Flag{Name: "seed", Usage: "first seed to run"},
			&cli.IntFlag{Name: "seeds", Usage: "runs per cluster size with local coins; ten times as many with the common coin, and at most 5 with no coin", Value: 200},
			&cli.IntFlag{Name: "rounds", Usage: "stop a run after this many rounds", Value: 10000},
			&cli.StringFlag{Name: "json", Usage: "write all results to `FILE`"},
			&cli.StringFlag{Name: "png", Usage: "plot the results to `FILE`"},
		},
		Action: command.Interruptible(command.MaxArgs(0, showFLP)),
	}
}

func showFLP(c *cli.Context) error {
	plan := flp.Plan{
		Nodes: c.IntSlice("nodes"), Liars: c.Int("liars"),
		First: c.Uint64("seed"), Seeds: c.Int("seeds"), MaxRounds: c.Int("rounds"),
	}
	for _, name := range c.StringSlice("coin") {
		coin, err := flp.ParseCoin(name)
		if err != nil {
			return command.Usagef("--coin: %w", err)
		}
		plan.Coins = append(plan.Coins, coin)
	}
	if err := plan.Check(); err != nil {
		return command.Usagef("%w", err)
	}
	report, err := plan.Run(c.Context, func(cell flp.Cell) {
		fmt.Fprintf(c.App.ErrWriter, "abad: %v coin, n = %d: %d runs, %d cut off\n", cell.Coin, cell.Nodes, cell.Runs, cell.CutOff)
	})
	if err != nil && (c.Context.Err() == nil || len(report.Cells) == 0) {
		return flpOutcome(err)
	}
	if err := report.Print(c.App.Writer); err != nil {
		return err
	}
	if err := command.ToFile(c.String("json"), func(w io.Writer) error { return json.NewEncoder(w).Encode(report) }); err != nil {
		return err
	}
	return cmp.Or(command.ToFile(c.String("png"), report.PNG), err)
}

// flpOutcome adds the exit code for the violated property, and the command that
// reproduces it.
func flpOutcome(err error) error {
	var failed *flp.Failure
	if !errors.As(err, &failed) {
		return err
	}
	code := ExitLiveness
	if errors.Is(err, flp.ErrDisagree) {
		code = ExitSafety
	}
	cfg := failed.Config
	return command.Hintf(simFailure{err, code}, "abad sim flp --coin %v --nodes %d --liars %d --seed %d --seeds 1 --rounds %d",
		cfg.Coin, cfg.Nodes, cfg.Liars, cfg.Seed, cfg.MaxRounds)
}
