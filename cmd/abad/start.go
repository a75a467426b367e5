package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/urfave/cli/v2"

	node "abad"
	"abad/client"
	"abad/internal/access"
	"abad/internal/home"
	"abad/internal/keygen"
	"abad/internal/lab"
	"abad/internal/netem"
	"abad/internal/server"
	"abad/internal/survey"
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

// testNetwork returns a wrapper for the node's socket that simulates the network.
func testNetwork(file, dir string) (func(net.PacketConn) net.PacketConn, error) {
	h, err := home.Load(dir)
	if err != nil {
		return nil, err
	}
	f, err := text.Open(file)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	network, err := netem.Read(f)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	var addrs []string
	for _, n := range h.Roster.Nodes {
		addrs = append(addrs, n.Addr)
	}
	wrap, err := network.Wrap(int(h.Self), addrs)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return wrap, nil
}

// profileWaits enables profiles of waiting goroutines: for one in a hundred mutex
// events, and for each 0.1 ms of blocking.
func profileWaits() {
	runtime.SetMutexProfileFraction(100)
	runtime.SetBlockProfileRate(100_000)
}

// defaultFollowerPort leaves the ports before it to nodes on the same machine.
const defaultFollowerPort = 7700

func followCommand() *cli.Command {
	return &cli.Command{
		Name:      "follow",
		Usage:     "keep a copy of the log, and serve it to readers",
		UsageText: "abad follow --home DIR --key cluster.toml [--api URL,URL,...]",
		Description: "A follower is no member of the cluster. It checks everything with the cluster's key, so it needs\n" +
			"to trust none of the nodes. If one lies or is silent, it asks another. abad log, abad proof and\n" +
			"other clients can read from it as from a node. After a restart it goes on where it was.\n\n" +
			"Example:\n   abad follow --home mirror --key cluster.toml --api https://a.example:7500",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "home", TakesFile: true, Usage: "`DIR` of the follower; it is made if there is none"},
			&cli.StringFlag{Name: "key", TakesFile: true, EnvVars: []string{"ABAD_KEY"}, Usage: "`FILE` cluster.toml of the cluster, from somebody you trust"},
			&cli.StringFlag{Name: "api", EnvVars: []string{"ABAD_API"}, Usage: "`URL`s of nodes with commas, or of other followers", DefaultText: "those in cluster.toml"},
			&cli.IntFlag{Name: "port", Value: defaultFollowerPort, Usage: "TCP port of a new follower for clients on this machine; config.toml in DIR can change it"},
		},
		Action: follow,
	}
}

func follow(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	conf := node.FollowConfig{Dir: c.String("home"), Port: c.Int("port"), Roster: c.String("key")}
	switch {
	case conf.Dir == "":
		return hintf(usagef("--home is missing"), "it is a new directory for the copy")
	case conf.Roster == "":
		return hintf(usagef("--key is missing"), "it is the cluster.toml of the cluster, from somebody you trust")
	case !strings.HasSuffix(conf.Roster, ".toml"):
		return hintf(usagef("--key: a follower needs the file cluster.toml"), "every node has it in its home, and it is not secret")
	}
	urls, err := followedURLs(c)
	if err != nil {
		return err
	}
	access, err := accessFlags(c)
	if err != nil {
		return err
	}
	for _, url := range urls {
		access.URL = url
		conf.Nodes = append(conf.Nodes, access)
	}
	asking, stop := context.WithCancel(c.Context)
	var done sync.WaitGroup
	done.Go(func() { nameStrangers(asking, c, conf.Nodes) })
	defer done.Wait()
	defer stop()
	return startHint(node.Follow(c.Context, conf, node.Options{Output: c.App.ErrWriter}), conf.Dir)
}

// nameStrangers warns of nodes in other clusters. The follower itself notices them only when they have blocks.
func nameStrangers(ctx context.Context, c *cli.Context, nodes []client.Config) {
	roster, err := home.ReadRoster(c.String("key"))
	if err != nil {
		return // the follower reports it
	}
	for _, conf := range nodes {
		api, err := client.New(conf)
		if err != nil {
			return
		}
		status, err := api.Status(ctx)
		api.Close()
		if err == nil {
			err = survey.Target{Node: -1, Cluster: roster.Cluster}.Check(status)
		}
		if errors.Is(err, survey.ErrStranger) {
			fmt.Fprintf(c.App.ErrWriter, "abad: %s: %v\n", conf.URL, err)
		}
	}
}

// followedURLs returns the URLs of the nodes: those of --api, or those that the roster knows.
func followedURLs(c *cli.Context) (urls []string, err error) {
	if urls := text.List(c.String("api")); len(urls) > 0 {
		return urls, nil
	}
	roster, err := home.ReadRoster(c.String("key"))
	if err != nil {
		return nil, err
	}
	for _, n := range roster.Nodes {
		if n.API != "" {
			urls = append(urls, home.APIURL(n.API))
		}
	}
	if len(urls) == 0 {
		return nil, hintf(usagef("--api is missing"), "%s does not say where the APIs of the nodes are", c.String("key"))
	}
	return urls, nil
}

// levels of a log, from the lowest to the highest.
var levels = []string{"debug", "info", "warn", "error"}

func logLevelCommand() *cli.Command {
	return &cli.Command{
		Name:      "log-level",
		Usage:     "show or change the log level of a running node",
		UsageText: "abad log-level [OPTIONS] [debug|info|warn|error]",
		Description: "The level lasts until the node restarts or gets a SIGHUP. Then config.toml counts again.\n\n" +
			"Example:\n   abad log-level --api http://127.0.0.1:7501 debug",
		Flags: []cli.Flag{apiFlag()},
		Action: func(c *cli.Context) error {
			if err := atMost(c, 1); err != nil {
				return err
			}
			level := c.Args().First()
			if level != "" && !slices.Contains(levels, level) {
				return usagef("%q is none of %s", level, strings.Join(levels, ", "))
			}
			node, err := newClient(c)
			if err != nil {
				return err
			}
			defer node.Close()
			if level == "" {
				level, err = node.LogLevel(c.Context)
			} else {
				err = node.SetLogLevel(c.Context, level)
			}
			if err != nil {
				return apiError(c.String("api"), err)
			}
			fmt.Fprintln(c.App.Writer, text.Printable(level))
			return nil
		},
	}
}
