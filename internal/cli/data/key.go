package data

import (
	"github.com/urfave/cli/v2"

	"abad/client"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
)

func KeyCommand() *cli.Command {
	return &cli.Command{
		Name:      "key",
		Usage:     "print the cluster's public key",
		UsageText: "abad key [--api URL] [--key KEY] [--json]",
		Description: "The public key verifies proofs, blocks and beacons. By default it changes with each membership\n" +
			"change. With --key, the command verifies that the current key descends from the given one. Without\n" +
			"--key, it trusts the nodes in --api, so list all of them.\n\n" +
			"Examples:\n   abad key\n   abad key --key old/cluster.toml > key",
		Flags: []cli.Flag{connect.APIFlag(), connect.KeyFlag(), command.JSONFlag()},
		Action: command.MaxArgs(0, func(c *cli.Context) error {
			return connect.WithCheckingClient(c, func(node *client.Client) error {
				if _, err := connect.CurrentStatus(c, node); err != nil && !connect.Busy(err) {
					return err
				}
				key, err := node.Key(c.Context)
				if err != nil {
					return err
				}
				return command.PrintFact(c, "key", key.String())
			})
		}),
	}
}
