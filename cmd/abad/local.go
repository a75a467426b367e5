package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	"abad/bft"
	"abad/internal/home"
	"abad/internal/lab"
	"abad/internal/text"
)

func localCommand() *cli.Command {
	return &cli.Command{
		Name:      "local",
		Usage:     "run a whole cluster on this machine",
		UsageText: "abad local [--nodes 4] [--dir DIR] [--verbose]",
		Description: "Each node is a process of its own. The command prints the addresses of their APIs, and the\n" +
			"warnings of the nodes, until ctrl-C. Without --dir, the cluster is deleted at the end. With it,\n" +
			"the cluster in DIR is started, or created if there is none. Up to 7 nodes make the cluster's key\n" +
			"together, as after abad found. For more, this command makes it, because that is faster.\n\n" +
			"Examples:\n   abad local\n   abad local --nodes 7 --dir cluster",
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "nodes", Value: 4, Usage: "number of nodes of a new cluster"},
			&cli.StringFlag{Name: "dir", TakesFile: true, Usage: "directory of the cluster", DefaultText: "a temporary one"},
			&cli.BoolFlag{Name: "verbose", Usage: "print everything that the nodes log"},
		},
		Action: runLocal,
	}
}

func runLocal(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	dir, stop := c.String("dir"), "ctrl-C"
	if dir == "" {
		temp, err := os.MkdirTemp("", "abad-local-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(temp)
		dir, stop = temp, "ctrl-C, which also deletes the log; --dir DIR keeps it"
	}
	homes, err := localHomes(c, dir)
	if err != nil {
		return err
	}
	own, err := withPorts(c.Context, homes, c.App.ErrWriter)
	if err != nil {
		return err
	}
	return lab.Local{
		Homes: homes, Free: own, Out: c.App.Writer, Errs: c.App.ErrWriter, Verbose: c.Bool("verbose"),
		Banner: func(ready bool) string { return banner(own, len(homes), stop, ready) },
	}.Run(c.Context)
}

// withPorts returns the homes whose ports are free, and names who has those of the others. It fails if too
// few are left for a decision.
func withPorts(ctx context.Context, homes []lab.Home, errs io.Writer) (own []lab.Home, err error) {
	quorum, err := bft.NewQuorum(len(homes))
	if err != nil {
		return nil, err
	}
	var reasons []string
	for i, who := range lab.Occupants(ctx, homes) {
		if h := homes[i]; who == "" {
			own = append(own, h)
		} else {
			reasons = append(reasons, fmt.Sprintf("node %d cannot start: %s", h.Owner.Node, who))
		}
	}
	if len(own) < quorum.Wait() {
		reason := reasons[0]
		if more := len(reasons) - 1; more > 0 {
			reason += fmt.Sprintf("; %d more cannot either", more)
		}
		return nil, hintf(errors.New(reason), "stop what runs there, for example with ctrl-C in its terminal; abad init --port and --api-port make a cluster with other ports")
	}
	for _, reason := range reasons {
		fmt.Fprintln(errs, "abad:", reason)
	}
	return own, nil
}

// localHomes returns the cluster in dir, or creates one.
func localHomes(c *cli.Context, dir string) ([]lab.Home, error) {
	nodes, err := nodesFlag(c)
	if err != nil {
		return nil, err
	}
	homes, err := lab.Find(dir)
	if err != nil {
		return nil, err
	}
	if len(homes) > 0 {
		if c.IsSet("nodes") && nodes != len(homes) {
			return nil, hintf(usagef("--nodes: %s has a cluster of %d nodes, not %d", dir, len(homes), nodes),
				"leave --nodes out to start it, or give another --dir")
		}
		return homes, nil
	}
	want := lab.Ports{Peer: defaultPort, API: defaultAPIPort}
	homes, took, err := lab.Create(dir, nodes, lab.Founded, want)
	if err == nil && took != want {
		fmt.Fprintf(c.App.ErrWriter, "abad: the ports from %d and %d on are not all free: taking those from %d and %d on\n",
			want.Peer, want.API, took.Peer, took.API)
	}
	return homes, err
}

// banner returns a message that says what to do next. homes are those of the nodes that run, of so many.
// stop says how to end them, and what is left then.
func banner(homes []lab.Home, of int, stop string, ready bool) string {
	api := homes[0].API
	program := text.Word(os.Args[0])
	submit := program + " submit hello" // works where abad is not in the path
	watch := api + " in a browser"
	dir := filepath.Dir(homes[0].Dir)
	env := filepath.Join(dir, home.OperatorDir, home.EnvFile)
	if _, err := os.Stat(env); err == nil {
		submit = ". " + text.Word(env) + " && " + submit
		watch += ", which warns of the certificate; the token is in " + env
	} else if api != defaultAPI {
		submit = "ABAD_API=" + api + " " + submit
	}
	state := "are ready"
	if !ready {
		state = "have started"
	}
	count := fmt.Sprintf("%d nodes", of)
	if len(homes) < of {
		count = fmt.Sprintf("%d of %s", len(homes), count)
	}
	if of == 1 {
		count, state = "the node", strings.NewReplacer("are", "is", "have", "has").Replace(state)
	}
	return fmt.Sprintf("%s %s\n\n"+
		"   try    %s\n"+
		"   watch  %s\n"+
		"          %s top --cluster %s in a terminal\n"+
		"   stop   %s\n", count, state, submit, watch, program, text.Word(dir), stop)
}
