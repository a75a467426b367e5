package cli

import (
	"github.com/urfave/cli/v2"

	"abad/internal/base/system"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
)

// onlyWhereNodesRun makes a command refuse at once if it needs more than a client on a system that has no more.
func onlyWhereNodesRun(action cli.ActionFunc) cli.ActionFunc {
	return func(c *cli.Context) error {
		if err := system.CheckNode(); err != nil && needsNode(c) {
			return command.Hintf(err, "run %s on Linux, as in WSL 2, or on macOS. Commands like submit, log, status and verify work here", c.Command.HelpName)
		}
		return action(c)
	}
}

// needsNode reports whether a command line runs a node or a follower, or works on the home of one.
func needsNode(c *cli.Context) bool {
	switch c.Command.HelpName {
	case "abad init", "abad demo", "abad local", "abad play", "abad bench attack":
		return true
	case "abad generals":
		return c.Bool("real")
	case "abad bench":
		return !c.IsSet("cluster") || c.IsSet("suite")
	case "abad member", "abad member list":
		return c.String("home") != ""
	case "abad reopen":
		return !c.IsSet("cluster")
	}
	return command.HasFlag(c.Command, "home") && !connect.IsClient(c.Command)
}
