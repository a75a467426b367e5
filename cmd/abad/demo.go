package main

import (
	"github.com/urfave/cli/v2"

	"abad/internal/lab"
)

func demoCommand() *cli.Command {
	return &cli.Command{
		Name:      "demo",
		Usage:     "watch four nodes agree, while one crashes and then lies",
		UsageText: "abad demo [--verbose]",
		Description: "It starts a cluster of four processes on free ports of this machine and submits values. Then it\n" +
			"kills a node, and puts a liar with the node's keys in its place. Nothing is left behind. The exit\n" +
			"code is 0 if all honest nodes have the same log, with every value exactly once.\n\n" +
			"Example:\n   abad demo --verbose",
		Flags: []cli.Flag{&cli.BoolFlag{Name: "verbose", Usage: "show every value and every block"}},
		Action: func(c *cli.Context) error {
			if err := atMost(c, 0); err != nil {
				return err
			}
			return lab.Demo(c.Context, c.App.Writer, c.App.ErrWriter, c.Bool("verbose"), colourful(c.App.Writer))
		},
	}
}
