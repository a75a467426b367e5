package main

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/urfave/cli/v2"

	"abad/internal/sim"
	"abad/internal/text"
)

func simExplainCommand() *cli.Command {
	return &cli.Command{
		Name:      "explain",
		Usage:     "explain a recorded run step by step, and draw it",
		UsageText: "abad sim explain [OPTIONS] FILE",
		Description: "It prints who said what, and why. With --svg it also draws all messages over time.\n\n" +
			"Examples:\n   abad sim explain 42.trace\n   abad sim explain --epoch 3 --slot 1 --svg 42.svg 42.trace",
		Flags: []cli.Flag{
			&cli.Uint64Flag{Name: "epoch", Usage: "only this epoch", DefaultText: "all; the last one in a diagram"},
			&cli.IntFlag{Name: "slot", Usage: "only this slot", Value: -1, DefaultText: "all"},
			&cli.IntFlag{Name: "node", Usage: "only what this node says", Value: -1, DefaultText: "all"},
			&cli.BoolFlag{Name: "heard", Usage: "also print what each node hears"},
			&cli.StringFlag{Name: "svg", Usage: "draw all messages over time, to `FILE`"},
		},
		Action:       interruptible(explain),
		OnUsageError: badFlag,
	}
}

func explain(c *cli.Context) error {
	if err := atMost(c, 1); err != nil {
		return err
	}
	if c.NArg() == 0 {
		return hintf(usagef("which trace"), "abad sim --seed 1 --trace FILE writes one")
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
		return hintf(errors.New("the run has no message about this epoch and slot"), "n nodes have the slots 0 to n-1, and the epochs begin with 1")
	}
	if err := sim.Explain(c.App.Writer, trace, view); err != nil {
		return err
	}
	if view.Epoch == 0 {
		for _, r := range trace {
			view.Epoch = max(view.Epoch, r.Epoch)
		}
	}
	return toFile(c.String("svg"), func(w io.Writer) error { return sim.Diagram(w, trace, view) })
}

func readTrace(name string) (trace []sim.Record, err error) {
	file, err := text.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	if trace, err = sim.ReadTrace(file); err != nil {
		return nil, fmt.Errorf("%q: %w", text.FileName(name), err)
	}
	return trace, nil
}
