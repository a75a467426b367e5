package admin

import (
	"crypto/rand"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	node "abad"
	"abad/internal/base/system"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/member/home"
	"abad/internal/transparency"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

func TlogCommand() *cli.Command {
	return &cli.Command{
		Name:      "tlog",
		Usage:     "set up witness cosigning for a transparency log",
		UsageText: "abad tlog identity|policy [OPTIONS]",
		Description: "Each member runs a follower with --tiles, and the followers cosign each other's checkpoints as\n" +
			"witnesses. First, each member creates a witness identity and sends it to all the others. abad tlog\n" +
			"policy combines the identities into a policy. Followers are started with the policy, and readers use\n" +
			"it to verify proofs.\n\n" +
			"Example:\n   abad tlog policy --key cluster.toml *.identity > policy",
		Action: func(c *cli.Context) error {
			if c.NArg() > 0 {
				return command.UnknownCommand(c.Command, c.Args().First())
			}
			return command.Hintf(command.Usagef("identity or policy is missing"), "abad help tlog explains them")
		},
		Subcommands: []*cli.Command{{
			Name:      "identity",
			Usage:     "create a follower's keys, and print its witness identity",
			UsageText: "abad tlog identity --home DIR --origin NAME --name NAME --url URL",
			Description: "A witness identity consists of the follower's two lines of the policy, and is public. The private\n" +
				"keys never leave the home, and running the command again reuses them.\n\n" +
				"Example:\n   abad tlog identity --home mirror --origin logs.example/minutes \\\n" +
				"      --name alice.example --url https://alice.example:7700 > alice.identity",
			Flags: []cli.Flag{
				&cli.StringFlag{Name: "home", TakesFile: true, EnvVars: []string{"ABAD_HOME"}, Usage: "home `DIR` of the follower, created if it does not exist"},
				&cli.StringFlag{Name: "origin", EnvVars: []string{"ABAD_ORIGIN"}, Usage: "`NAME` of the log, which must be the same for all members"},
				&cli.StringFlag{Name: "name", Usage: "`NAME` of this member in its cosignatures"},
				&cli.StringFlag{Name: "url", Usage: "`URL` at which the other members reach the follower; /tlog is appended if it has no path"},
			},
			Action: command.MaxArgs(0, tlogCard),
		}, {
			Name:      "policy",
			Usage:     "build a witness policy from witness identities",
			UsageText: "abad tlog policy --key cluster.toml FILE...",
			Description: "Reads the witness identities in the files and prints the policy. The policy requires f+1\n" +
				"cosignatures, so at least one correct member has computed each checkpoint. The same identities\n" +
				"produce the same policy in any order.\n\n" +
				"Example:\n   abad tlog policy --key cluster.toml *.identity > policy",
			Flags:  []cli.Flag{&cli.StringFlag{Name: "key", TakesFile: true, EnvVars: []string{"ABAD_KEY"}, Usage: "membership `FILE` (cluster.toml)"}},
			Action: tlogPolicy,
		}},
	}
}

func checkName(flag, name string) error {
	if err := c2sp.CheckName(name); err != nil {
		return command.Usagef("--%s: %v", flag, err)
	}
	return nil
}

func tlogCard(c *cli.Context) error {
	for _, flag := range []string{"home", "origin", "name", "url"} {
		if c.String(flag) == "" {
			return command.Hintf(command.Usagef("--%s is missing", flag), "abad tlog identity --help has an example")
		}
	}
	origin, name := text.Trim(c.String("origin")), text.Trim(c.String("name"))
	if err := checkName("origin", origin); err != nil {
		return err
	}
	if err := checkName("name", name); err != nil {
		return err
	}
	address, err := transparency.Address(text.Trim(c.String("url")))
	if err != nil {
		return command.Usagef("--url: %v", err)
	}
	logKey, cosignerKey, err := home.TlogKeys(c.String("home"), rand.Reader)
	if err != nil {
		return err
	}
	card, err := transparency.Card(origin, name, address, logKey, cosignerKey)
	if err != nil {
		return command.Usagef("%w", err)
	}
	if _, err := fmt.Fprint(c.App.Writer, card); err != nil {
		return err
	}
	fmt.Fprintln(c.App.ErrWriter, "abad: send this witness identity (both lines) to all other members; abad tlog policy needs the identities of all members")
	return nil
}

func tlogPolicy(c *cli.Context) error {
	switch {
	case !strings.HasSuffix(c.String("key"), ".toml"):
		return command.Hintf(command.Usagef("--key must be the file cluster.toml"), "it says how many members may be faulty")
	case c.NArg() == 0:
		return command.Hintf(command.Usagef("the witness identity files are missing"), "abad tlog identity creates one. A running follower publishes its policy next to the tiles")
	}
	roster, err := home.ReadRoster(c.String("key"))
	if err != nil {
		return err
	}
	var cards c2sp.Policy
	for _, file := range c.Args().Slice() {
		data, err := text.Read(file, c2sp.MaxPolicy)
		if err != nil {
			return err
		}
		before := len(cards.Witnesses) + len(cards.Logs)
		if err := cards.Add(data); err != nil {
			return fmt.Errorf("%s: %w", text.FileName(file), err)
		}
		if before == len(cards.Witnesses)+len(cards.Logs) {
			return fmt.Errorf("%s contains no witness identity", text.FileName(file))
		}
	}
	q := roster.Quorum()
	policy, err := transparency.NewPolicy(&cards, q)
	if err != nil {
		return err
	}
	if _, err := fmt.Fprint(c.App.Writer, policy); err != nil {
		return err
	}
	n := len(policy.Witnesses)
	fmt.Fprintf(c.App.ErrWriter, "abad: a checkpoint needs the cosignatures of %d of these %d members\n", q.Amplify(), n)
	if spare := n - q.Amplify(); spare < q.Faulty() {
		fmt.Fprintf(c.App.ErrWriter, "abad: the cluster tolerates %d faulty, but the checkpoints only %d: matching the cluster requires %d witnesses\n", q.Faulty(), spare, q.Deliver())
	}
	return nil
}

// tlogHint adds a hint to the error of a follower with tiles.
func tlogHint(err error, conf node.FollowConfig) error {
	switch {
	case errors.Is(err, transparency.ErrNoCard):
		return command.Hintf(err, "abad tlog identity --home %s prints it, and abad tlog policy combines it with those of the other members", text.Word(conf.Dir))
	case errors.Is(err, transparency.ErrNoPolicy):
		return command.Hintf(err, "start it with --policy, or with the --home that has signed so far. To sign alone, remove that file")
	case errors.Is(err, transparency.ErrOtherLog):
		return command.Hintf(err, "check that --key belongs to the right cluster. If a forced restart dropped blocks that were already signed, the log needs a new origin, home and directory")
	case errors.Is(err, transparency.ErrPruned):
		return command.Hintf(err, "move %s away, and add a node or follower that has all values to --api. With the members' --policy, their tiles are copied", text.Word(filepath.Join(conf.Dir, home.DataDir)))
	case errors.Is(err, tiles.ErrDiffers):
		return command.Hintf(err, "if %s is the right directory, move %s away: the follower writes all tiles again", text.Word(conf.Tiles), text.Word(filepath.Join(conf.Tiles, "tile")))
	case errors.Is(err, system.ErrLocked):
		return command.Hintf(err, "each follower needs its own directory for --tiles")
	}
	return err
}
