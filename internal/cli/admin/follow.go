package admin

import (
	"os"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	node "abad"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/member/home"
	"abad/internal/transparency"
)

// DefaultFollowerPort leaves the ports before it to nodes on the same machine.
const DefaultFollowerPort = 7700

func FollowCommand() *cli.Command {
	return &cli.Command{
		Name:      "follow",
		Usage:     "run a read-only follower that mirrors and serves the log",
		UsageText: "abad follow --home DIR --key cluster.toml [OPTIONS]",
		Description: "A follower is not a member of the cluster. It verifies everything against the cluster's public key,\n" +
			"so it does not have to trust any node. If a node misbehaves or does not respond, the follower\n" +
			"switches to another. abad log, abad proof and other clients can read from it as they would from a\n" +
			"node. After a restart it resumes where it left off. It logs and handles signals like abad start.\n\n" +
			"With --tiles, it publishes all values as a transparency log, both as static files for any web server\n" +
			"and under its own /tlog/, which requires no token. See abad help tlog for how members cosign the\n" +
			"log.\n\n" +
			"Examples:\n   abad follow --home mirror --key cluster.toml --api https://a.example:7500\n" +
			"   abad follow --home m --key cluster.toml --tiles www --origin a.example/log",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "home", TakesFile: true, EnvVars: []string{"ABAD_HOME"}, Usage: "home `DIR` of the follower, created if it does not exist"},
			&cli.StringFlag{Name: "key", TakesFile: true, EnvVars: []string{"ABAD_KEY"}, Usage: "membership `FILE` (cluster.toml), from a source that you trust"},
			&cli.StringFlag{Name: "api", EnvVars: []string{"ABAD_API"}, Usage: "comma-separated `URL`s of nodes or other followers", DefaultText: "those in cluster.toml"},
			&cli.IntFlag{Name: "port", Value: DefaultFollowerPort, Usage: "TCP port on which a new follower serves local clients; change it later in its config.toml"},
			&cli.StringFlag{Name: "tiles", TakesFile: true, EnvVars: []string{"ABAD_TILES"}, Usage: "publish a transparency log as files in `DIR`"},
			&cli.StringFlag{Name: "origin", EnvVars: []string{"ABAD_ORIGIN"}, Usage: "`NAME` of the transparency log, such as logs.example/minutes", DefaultText: "the origin in the policy"},
			&cli.StringFlag{Name: "policy", TakesFile: true, EnvVars: []string{"ABAD_POLICY"}, Usage: "policy `FILE` from abad tlog policy, which lists the cosigners", DefaultText: "no cosigners"},
			&cli.DurationFlag{
				Name: "witness-interval", EnvVars: []string{"ABAD_WITNESS_INTERVAL"}, Value: transparency.DefaultInterval,
				Usage: "interval between requests to a witness that is not a follower, to stay within its rate limit",
			},
			pprofFlag(),
		},
		Action: command.MaxArgs(0, follow),
	}
}

func follow(c *cli.Context) error {
	conf := node.FollowConfig{Dir: c.String("home"), Port: c.Int("port"), Roster: c.String("key"), Reload: command.Hangups()}
	conf.Tiles, conf.Origin, conf.Policy = c.String("tiles"), text.Trim(c.String("origin")), c.String("policy")
	conf.WitnessInterval = c.Duration("witness-interval")
	switch {
	case conf.Dir == "":
		return command.Hintf(command.Usagef("--home is missing"), "pass a new directory for the follower with --home DIR, or set ABAD_HOME")
	case conf.Roster == "":
		return command.Hintf(command.Usagef("--key is missing"), "it is the cluster.toml of the cluster, from a source that you trust")
	case !strings.HasSuffix(conf.Roster, ".toml"):
		return command.Hintf(command.Usagef("--key: a follower needs the file cluster.toml"), "every node has it in its home, and it is not secret")
	case conf.Tiles == "" && (conf.Origin != "" || conf.Policy != "" || c.IsSet("tiles") && !blankVariable("ABAD_TILES")):
		return command.Hintf(command.Usagef("--tiles is missing"), "it is a directory for the files of the transparency log")
	case conf.Tiles != "" && conf.Origin == "" && conf.Policy == "":
		return command.Hintf(command.Usagef("--origin is missing"), "it is the permanent name of the transparency log, such as logs.example/minutes")
	case conf.WitnessInterval < time.Second || conf.WitnessInterval > 24*time.Hour:
		return command.Hintf(command.Usagef("--witness-interval: %v is not between 1s and 24h", conf.WitnessInterval), "divide a day by the witness's daily quota of requests")
	case conf.Origin != "":
		if err := checkName("origin", conf.Origin); err != nil {
			return err
		}
	}
	urls, err := followedURLs(c)
	if err != nil {
		return err
	}
	access, err := connect.AccessFlags(c)
	if err != nil {
		return err
	}
	conf.WitnessCAs = access.RootCAs
	for _, url := range urls {
		access.URL = url
		conf.Nodes = append(conf.Nodes, access)
	}
	return startHint(tlogHint(node.Follow(c.Context, conf, daemonOptions(c)), conf), conf.Dir)
}

// blankVariable reports whether a variable is set to nothing, as templates for units and pods leave those that are not used.
func blankVariable(name string) bool {
	value, set := os.LookupEnv(name)
	return set && value == ""
}

// followedURLs returns the URLs of --api, or an empty one, which stands for the members of each era.
func followedURLs(c *cli.Context) (urls []string, err error) {
	if urls := text.List(c.String("api")); len(urls) > 0 {
		return urls, nil
	}
	roster, err := home.ReadRoster(c.String("key"))
	if err != nil {
		return nil, err
	}
	if len(roster.URLs("")) == 0 {
		return nil, command.Hintf(command.Usagef("--api is missing"), "%s lists no API addresses", c.String("key"))
	}
	return []string{""}, nil
}
