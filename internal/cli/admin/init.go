package admin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"abad/bft"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/lab"
	"abad/internal/member/home"
)

func InitCommand() *cli.Command {
	return &cli.Command{
		Name:      "init",
		Usage:     "create the home directories and keys of a new cluster",
		UsageText: "abad init --dir DIR [OPTIONS]",
		Description: "Creates a home directory for each node (DIR/node0, DIR/node1 and so on) with everything that abad\n" +
			"start needs. Copy each home to its machine. Existing files are never overwritten.\n\n" +
			"The command acts as a trusted dealer: it sees the keys of all nodes, so run it on a machine that you\n" +
			"trust. If no single party may see all keys, use abad identity and abad bootstrap instead.\n\n" +
			"Examples:\n   abad init --dir cluster\n   abad init --dir cluster --hosts 10.0.0.1,10.0.0.2,10.0.0.3,10.0.0.4\n" +
			"   abad init --dir cluster --hosts hosts.txt --tls\n   abad init --dir cluster --names alice,bob,carol,dave",
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "nodes", Value: 4, Usage: "number of nodes; n nodes tolerate (n-1)/3 faulty ones"},
			&cli.StringFlag{Name: "dir", TakesFile: true, Usage: "directory for the homes"},
			&cli.StringFlag{Name: "hosts", Usage: "one host for all nodes, or one per node: a comma-separated list, or a file with one host per line", DefaultText: "127.0.0.1"},
			&cli.StringFlag{Name: "names", Usage: "the members' names, one per node, separated by commas", DefaultText: "none"},
			&cli.IntFlag{Name: "port", Value: connect.DefaultPort, Usage: "UDP port of the first node on a host; further nodes on that host use the following ports"},
			&cli.IntFlag{Name: "api-port", Value: connect.DefaultAPIPort, Usage: "TCP port of the first API on a host; further nodes on that host use the following ports"},
			&cli.BoolFlag{Name: "tls", Usage: "enable remote access to the APIs: create TLS certificates and an operator token"},
			&cli.BoolFlag{Name: "json", Usage: "print a JSON object for each home"},
		},
		Action: command.MaxArgs(0, initCluster),
	}
}

func initCluster(c *cli.Context) error {
	options, err := initOptions(c)
	if err != nil {
		return err
	}
	homes, err := home.Create(options)
	if errors.Is(err, fs.ErrExist) {
		return command.Hintf(err, "choose another --dir; abad local --dir %s runs the cluster that is there", options.Dir)
	}
	if err != nil {
		return err
	}
	for _, dir := range homes {
		if err := command.PrintFact(c, "home", dir); err != nil {
			return err
		}
	}
	q, err := bft.NewQuorum(options.Nodes)
	if err != nil {
		return err
	}
	w := c.App.ErrWriter
	if q.All() == 1 {
		fmt.Fprintln(w, "abad: 1 node, which must not fail")
	} else {
		fmt.Fprintf(w, "abad: %d nodes, of which %d may be faulty\n", q.All(), q.Faulty())
	}
	fmt.Fprintf(w, "abad: this command was the trusted dealer of the threshold keys: it knew all of them for a moment and kept none\n")
	if len(options.Hosts) > 1 {
		for i, host := range options.Hosts {
			fmt.Fprintf(w, "abad: copy %s to %s and nowhere else\n", homes[i], host)
		}
		fmt.Fprintf(w, "abad: then delete them here: each contains its node's private keys\n")
		fmt.Fprintf(w, "abad: start each node on its machine: abad start --home %s\n", text.Word(filepath.Base(homes[0])))
	} else {
		fmt.Fprintf(w, "abad: start each node with: abad start --home %s\n", text.Word(homes[0]))
		if len(options.Hosts) == 0 {
			fmt.Fprintf(w, "abad: or all of them together with: abad local --dir %s\n", options.Dir)
			warnOfOccupants(c.Context, homes, w)
		}
	}
	if options.TLS {
		fmt.Fprintf(w, "abad: reach them from here with: . %s; keep that file secret\n", text.Word(filepath.Join(options.Dir, home.OperatorDir, home.EnvFile)))
	}
	return nil
}

// warnOfOccupants names the first port of a new cluster that is not free now.
func warnOfOccupants(ctx context.Context, dirs []string, errs io.Writer) {
	homes, err := lab.Load(dirs)
	if err != nil {
		return // who starts the nodes learns why
	}
	for i, who := range lab.Occupants(ctx, homes) {
		if who != "" {
			fmt.Fprintf(errs, "abad: node %d could not start now: %s; stop that first, or use other ports (--port, --api-port)\n", homes[i].Owner.Node, who)
			return
		}
	}
}

func initOptions(c *cli.Context) (home.CreateOptions, error) {
	o := home.CreateOptions{Dir: c.String("dir"), Port: c.Int("port"), APIPort: c.Int("api-port"), TLS: c.Bool("tls")}
	if o.Dir == "" {
		return o, command.Hintf(command.Usagef("--dir is missing"), "abad init --dir cluster creates cluster/node0 and so on")
	}
	var err error
	if o.Nodes, err = command.NodesFlag(c); err != nil {
		return o, err
	}
	if o.Names = text.List(c.String("names")); len(o.Names) > 0 && !c.IsSet("nodes") {
		o.Nodes = len(o.Names)
	}
	if c.IsSet("hosts") {
		if o.Hosts, err = readHosts(c.String("hosts")); err != nil {
			return o, err
		}
		if !c.IsSet("nodes") && len(o.Hosts) > 1 {
			o.Nodes = len(o.Hosts)
		}
		if len(o.Hosts) != 1 && len(o.Hosts) != o.Nodes {
			return o, command.Usagef("--hosts: %d hosts for %d nodes: give one for all or one for each", len(o.Hosts), o.Nodes)
		}
	}
	for _, name := range []string{"port", "api-port"} {
		if port := c.Int(name); port < 1 || port > 65535 {
			return o, command.Usagef("--%s: %d is not a valid port: must be 1 to 65535", name, port)
		}
	}
	return o, nil
}

// readHosts parses a list of hosts with commas, or reads a file with one host per line.
func readHosts(spec string) (hosts []string, err error) {
	if info, err := os.Stat(spec); spec != text.Dash && (err != nil || info.IsDir()) {
		hosts = text.List(spec)
	} else {
		data, err := text.Read(spec, maxHostsFile)
		if err != nil {
			return nil, command.Usagef("--hosts: %w", err)
		}
		if hosts, err = text.Column(data); err != nil {
			return nil, command.Usagef("--hosts: %s: %w", text.FileName(spec), err)
		}
	}
	if len(hosts) == 0 {
		return nil, command.Usagef("--hosts: %s contains no host", text.FileName(spec))
	}
	return hosts, nil
}

// maxHostsFile has room for 256 of the longest names, with comments.
const maxHostsFile = 256 << 10
