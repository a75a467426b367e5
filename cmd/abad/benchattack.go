package main

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"abad/bench"
	"abad/internal/attack"
	"abad/internal/lab"
)

func benchAttackCommand() *cli.Command {
	return &cli.Command{
		Name:      "attack",
		Usage:     "measure what hostile clients and a member cost the others",
		UsageText: "abad bench attack [OPTIONS]",
		Description: "For each deed it starts a cluster of its own: three processes, and a fourth member that has valid\n" +
			"keys and is hostile. Values come at a steady rate through the three, before the deed and during it.\n" +
			"Then it looks whether the logs keep to all receipts, and fails if a value was lost or is there\n" +
			"twice. The attackers work on the same machine, so that the ratio has their own work in it.\n\n" +
			"Examples:\n   abad bench attack\n   abad bench attack --only votes --seconds 10",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "only", Usage: "only deeds with `TEXT` in their name"},
			&cli.Float64Flag{Name: "seconds", Value: 3, Usage: "how long to measure, before and during each deed"},
			&cli.Float64Flag{Name: "rate", Value: 60, Usage: "values per second in all"},
		},
		Action: runAttack,
	}
}

func runAttack(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	conf := bench.Config{Nodes: make([]bench.Node, 3), Size: 250, Rate: c.Float64("rate"), Seconds: c.Float64("seconds"), Warmup: time.Second}
	if _, err := conf.Validate(); err != nil {
		return usageError{err}
	}
	const row = "%-40s %9s %9s %6s %11v %5v %6v\n"
	bad, heading := 0, fmt.Sprintf(row, "deed", "before", "during", "ratio", "unanswered", "lost", "twice")
	for _, deed := range attack.Deeds() {
		if !strings.Contains(deed.Name, c.String("only")) {
			continue
		}
		r, err := lab.Attack(c.Context, deed, conf, c.App.ErrWriter)
		if err != nil {
			return fmt.Errorf("%s: %w", deed.Name, err)
		}
		fmt.Fprintf(c.App.Writer, heading+row, deed.Name, milliseconds(r.Before.P50), milliseconds(r.During.P50),
			fmt.Sprintf("%.1f", r.During.P50/r.Before.P50), r.Before.Missing+r.During.Missing, r.Lost, r.Twice)
		bad, heading = bad+r.Lost+r.Twice, ""
	}
	switch {
	case heading != "":
		return usagef("--only: no deed has %q in its name", c.String("only"))
	case bad > 0:
		return errors.New("values were lost, or are in the log twice")
	}
	return nil
}
