package main

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"github.com/urfave/cli/v2"

	"abad/internal/sim/flp"
)

func flpCommand() *cli.Command {
	return &cli.Command{
		Name:      "flp",
		Usage:     "measure why the protocol needs a common coin",
		UsageText: "abad sim flp [OPTIONS]",
		Description: "Fischer, Lynch and Paterson proved that agreement without chance may never end. Here an\n" +
			"adversary who controls the order of messages and up to f faulty nodes keeps the others undecided\n" +
			"for as long as he can: with no coin, with a coin for each node, and with a common coin. Runs\n" +
			"that do not end are cut off.\n\n" +
			"Examples:\n   abad sim flp\n   abad sim flp --nodes 4,7 --seeds 50\n   abad sim flp --coin none --liars 0\n   abad sim flp --json flp.json --png flp.png",
		Flags: []cli.Flag{
			&cli.IntSliceFlag{Name: "nodes", Usage: "numbers of nodes: 4, 7, 10 and so on", Value: cli.NewIntSlice(4, 7, 10, 13)},
			&cli.StringSliceFlag{Name: "coin", Usage: "coins: none, local, common", Value: cli.NewStringSlice("none", "local", "common")},
			&cli.IntFlag{Name: "liars", Usage: "number of faulty nodes, up to f", Value: flp.AllFaulty, DefaultText: "f"},
			&cli.Uint64Flag{Name: "seed", Usage: "the first seed"},
			&cli.IntFlag{Name: "seeds", Usage: "runs with local coins for each number of nodes; ten times as many with the common coin, at most 5 with none", Value: 200},
			&cli.IntFlag{Name: "rounds", Usage: "stop a run after so many rounds", Value: 10000},
			&cli.StringFlag{Name: "json", Usage: "write all results to `FILE`"},
			&cli.StringFlag{Name: "png", Usage: "draw the results to `FILE`"},
		},
		Action: interruptible(showFLP),
	}
}

func showFLP(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	plan := flp.Plan{
		Nodes: c.IntSlice("nodes"), Liars: c.Int("liars"),
		First: c.Uint64("seed"), Seeds: c.Int("seeds"), MaxRounds: c.Int("rounds"),
	}
	for _, name := range c.StringSlice("coin") {
		coin, err := flp.ParseCoin(name)
		if err != nil {
			return usagef("--coin: %w", err)
		}
		plan.Coins = append(plan.Coins, coin)
	}
	if err := plan.Check(); err != nil {
		return usageError{err}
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
	if err := toFile(c.String("json"), func(w io.Writer) error { return json.NewEncoder(w).Encode(report) }); err != nil {
		return err
	}
	return cmp.Or(toFile(c.String("png"), report.PNG), err)
}

// flpOutcome adds the exit code for the violated property, and the command that
// reproduces it.
func flpOutcome(err error) error {
	var failed *flp.Failure
	if !errors.As(err, &failed) {
		return err
	}
	code := exitLiveness
	if errors.Is(err, flp.ErrDisagree) {
		code = exitSafety
	}
	cfg := failed.Config
	return hintf(simFailure{err, code}, "abad sim flp --coin %v --nodes %d --liars %d --seed %d --seeds 1 --rounds %d",
		cfg.Coin, cfg.Nodes, cfg.Liars, cfg.Seed, cfg.MaxRounds)
}
