package main

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"abad/internal/generals"
	"abad/internal/lab"
)

func generalsCommand() *cli.Command {
	return &cli.Command{
		Name:      "generals",
		Usage:     "play the Byzantine generals on the real protocol",
		UsageText: "abad generals [OPTIONS]",
		Description: "Loyal generals run the real agreement code. Traitors lie, and the enemy captures messengers. You\n" +
			"see who wrote what to whom, what each loyal general does, and why. The same --seed gives the\n" +
			"same war.\n\n" +
			"With --real, each loyal general is a process.\n\n" +
			"Lies:\n" +
			"   split      attack to one half, retreat to the other, in everything\n" +
			"   silent     nothing\n" +
			"   random     anything to anybody\n" +
			"   commander  a traitor gives each loyal general another order, and goes on as with split\n\n" +
			"Examples:\n   abad generals\n   abad generals --generals 3\n   abad generals --generals 7 --traitors 2 --messengers-lost 30% --slow\n" +
			"   abad generals --lie silent --threshold 3/4 --orders attack,attack,retreat\n   abad generals --real",
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "generals", Value: 4, Usage: "number of generals"},
			&cli.IntFlag{Name: "traitors", Value: 1, Usage: "number of traitors among them"},
			&cli.StringFlag{Name: "lie", Value: string(generals.Split), Usage: "what traitors do: split, silent, random or commander"},
			&cli.StringFlag{Name: "messengers-lost", Value: "0%", Usage: "`SHARE` of messengers that the enemy captures"},
			&cli.StringFlag{Name: "orders", Usage: "what the loyal generals want: `ORDERS` like attack,retreat", DefaultText: "drawn"},
			&cli.StringFlag{Name: "threshold", Usage: "attack only if a `FRACTION` of all generals will, like 3/4", DefaultText: "one decision for all"},
			&cli.Uint64Flag{Name: "seed", Usage: "repeat the war with this seed", DefaultText: "drawn"},
			&cli.BoolFlag{Name: "slow", Usage: "print at reading speed"},
			&cli.BoolFlag{Name: "real", Usage: "run each loyal general as a process"},
		},
		Action: playGenerals,
	}
}

func playGenerals(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	o, err := generalsOptions(c)
	if err != nil {
		return err
	}
	t := &lab.Teller{Out: c.App.Writer, Colours: colourful(c.App.Writer)}
	if c.Bool("slow") {
		t.Pause = readingPace
	}
	if c.Bool("real") {
		report, err := lab.Generals(c.Context, o, t)
		if err != nil {
			return err
		}
		return brokenPromise(report)
	}
	report, err := generals.Play(o)
	if err != nil {
		return err
	}
	if err := t.Tell(c.Context, report.Story()); err != nil {
		return err
	}
	fmt.Fprintf(t.Out, "\nthe same again: abad generals %s\n", replayFlags(c, o.Seed))
	return brokenPromise(report)
}

func generalsOptions(c *cli.Context) (o generals.Options, err error) {
	o = generals.Options{Generals: c.Int("generals"), Traitors: c.Int("traitors"), Seed: c.Uint64("seed")}
	if !c.IsSet("seed") {
		o.Seed = rand.Uint64N(1000) // short enough to type
	}
	if o.Lie, err = generals.ParseLie(c.String("lie")); err != nil {
		return o, usagef("--lie: %w", err)
	}
	if o.Lost, err = generals.ParseShare(c.String("messengers-lost")); err != nil {
		return o, usagef("--messengers-lost: %w", err)
	}
	if c.IsSet("orders") {
		if o.Orders, err = generals.ParseOrders(c.String("orders")); err != nil {
			return o, usagef("--orders: %w", err)
		}
	}
	if c.IsSet("threshold") {
		if o.Threshold, err = generals.ParseFraction(c.String("threshold")); err != nil {
			return o, usagef("--threshold: %w", err)
		}
	}
	if err := o.Check(); err != nil {
		return o, usageError{err}
	}
	if c.Bool("real") && (o.Lost > 0 || c.IsSet("seed")) {
		return o, hintf(usagef("--real takes neither --seed nor --messengers-lost"), "the network of this machine does what it likes, and loses nothing for long")
	}
	return o, nil
}

// replayFlags returns the flags that reproduce a run.
func replayFlags(c *cli.Context, seed uint64) string {
	var flags []string
	for _, name := range []string{"generals", "traitors", "lie", "messengers-lost", "orders", "threshold"} {
		if c.IsSet(name) {
			flags = append(flags, fmt.Sprintf("--%s %v", name, c.Value(name)))
		}
	}
	return strings.Join(append(flags, fmt.Sprintf("--seed %d", seed)), " ")
}

// brokenPromise returns an error if the protocol broke a promise.
func brokenPromise(r *generals.Report) error {
	if r.Protected() && r.Outcome() != generals.Agreed {
		return errors.New("n > 3t, and the loyal generals did not agree: this is a bug of this program")
	}
	return nil
}

// readingPace is the pause after each line with --slow.
const readingPace = 400 * time.Millisecond
