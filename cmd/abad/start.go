package main

import (
	"context"
	"errors"
	"io/fs"
	"net"
	"os"
	"path/filepath"

	"github.com/urfave/cli/v2"

	node "abad"
	"abad/internal/access"
	"abad/internal/home"
	"abad/internal/keygen"
	"abad/internal/lab"
	"abad/internal/server"
	"abad/internal/text"
)

func startCommand() *cli.Command {
	return &cli.Command{
		Name:      "start",
		Usage:     "run a node",
		UsageText: "abad start --home DIR/node0",
		Description: "The node logs to standard error. SIGTERM or ctrl-C stops it in order, a second ctrl-C at once;\n" +
			"neither loses anything. After SIGHUP it reads its log level in config.toml again.\n\n" +
			"Example:\n   abad start --home cluster/node0",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "home", TakesFile: true, EnvVars: []string{"ABAD_HOME"}, Usage: "home `DIR` of the node, from abad init or abad found"},
			&cli.DurationFlag{Name: "patience", Value: keygen.DefaultPatience, Usage: "after abad found: how long to wait for the last members, once enough are here"},
			&cli.BoolFlag{Name: "pprof", Usage: "serve profiles at /debug/pprof/ even if there are no tokens"},
			&cli.StringFlag{Name: lab.FlagNetwork, Hidden: true},
		},
		Action: startNode,
	}
}

func startNode(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	hangups := hangups()
	dir := c.String("home")
	if dir == "" {
		return hintf(usagef("--home is missing"), "abad init makes homes; ABAD_HOME can name one too")
	}
	options := node.Options{Output: c.App.ErrWriter, Profiles: c.Bool("pprof")}
	if file := c.String(lab.FlagNetwork); file != "" {
		var err error
		if options.Wrap, err = testNetwork(file, dir); err != nil {
			return err
		}
	}
	if options.Profiles {
		profileWaits()
	}
	err := node.Run(c.Context, dir, c.Duration("patience"), options, func(ctx context.Context, n *node.Node) { go reload(ctx, hangups, n) })
	return startHint(err, dir)
}

// reload makes the node read its home again after each SIGHUP.
func reload(ctx context.Context, hangups <-chan os.Signal, n *node.Node) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-hangups:
			n.Reload()
		}
	}
}

// startHint adds a hint to the error of a node that does not start.
func startHint(err error, dir string) error {
	var socket *net.OpError
	var file *fs.PathError
	switch {
	case errors.Is(err, fs.ErrNotExist) && errors.As(err, &file) && filepath.Base(file.Path) == home.CoinKeyFile:
		return hintf(err, "if the members have founded the cluster together, abad recover --home %s gets it from the others. Otherwise take it from your copy of the home", text.Word(dir))
	case errors.Is(err, home.ErrOwner):
		return hintf(err, "start it with sudo -u, or with User= of the service, or give the home to root (chown -R)")
	case errors.Is(err, server.ErrNoToken):
		return hintf(err, "abad token new --home %s --role operate NAME", text.Word(dir))
	case errors.Is(err, access.ErrCertificate):
		return hintf(err, "abad access --home %s makes a new one; get one of your own from where it came", text.Word(dir))
	case errors.As(err, &socket) && socket.Op == "listen" && socket.Net == "tcp":
		return listenHint(err, "api")
	case errors.As(err, &socket) && socket.Op == "listen":
		return listenHint(err, "listen")
	}
	return err
}
