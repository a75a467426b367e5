package demo

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"abad/bft"
	"abad/examples/play"
	"abad/internal/base/freeport"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/lab"
	"abad/internal/member/home"
	"abad/internal/sim/generals"
)

func DemoCommand() *cli.Command {
	return &cli.Command{
		Name:      "demo",
		Usage:     "watch four nodes agree despite a crash and a Byzantine node",
		UsageText: "abad demo [--verbose]",
		Description: "Starts a cluster of four processes on free local ports and submits values. It then kills one node\n" +
			"and replaces it with a Byzantine node that holds the same keys. Nothing is left behind. The exit\n" +
			"code is 0 if all correct nodes end up with the same log, containing every value exactly once.\n\n" +
			"Example:\n   abad demo --verbose",
		Flags: []cli.Flag{&cli.BoolFlag{Name: "verbose", Usage: "show every value and every block"}},
		Action: command.MaxArgs(0, func(c *cli.Context) error {
			return lab.Demo(c.Context, text.Raw(c.App.Writer), c.App.ErrWriter, c.Bool("verbose"), command.Colourful(c.App.Writer))
		}),
	}
}

func LocalCommand() *cli.Command {
	return &cli.Command{
		Name:      "local",
		Usage:     "run a local cluster on this machine",
		UsageText: "abad local [--nodes 4] [--dir DIR] [--verbose]",
		Description: "Runs each node as a separate process until you press Ctrl-C, and prints the nodes' API addresses and\n" +
			"warnings. Without --dir, the cluster is deleted on exit. With --dir, the command starts the cluster\n" +
			"in DIR, creating it if necessary.\n\n" +
			"A cluster of up to 7 nodes uses distributed key generation, as with abad bootstrap. For larger\n" +
			"clusters the command generates the key itself, which is faster.\n\n" +
			"Examples:\n   abad local\n   abad local --nodes 7 --dir cluster",
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "nodes", Value: 4, Usage: "number of nodes in a new cluster"},
			&cli.StringFlag{Name: "dir", TakesFile: true, Usage: "directory of the cluster", DefaultText: "a temporary directory"},
			&cli.BoolFlag{Name: "verbose", Usage: "print everything that the nodes log"},
		},
		Action: command.MaxArgs(0, runLocal),
	}
}

func runLocal(c *cli.Context) error {
	dir, stop := c.String("dir"), "Ctrl-C"
	if dir == "" {
		temp, err := os.MkdirTemp("", "abad-local-")
		if err != nil {
			return err
		}
		defer os.RemoveAll(temp)
		dir, stop = temp, "Ctrl-C, which also deletes the log; --dir DIR keeps it"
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
			reason += fmt.Sprintf("; nor can %d more", more)
		}
		return nil, command.Hintf(errors.New(reason), "stop the process that uses the port, for example with Ctrl-C in its terminal; or create a cluster on other ports with abad init --port and --api-port")
	}
	for _, reason := range reasons {
		fmt.Fprintln(errs, "abad:", reason)
	}
	return own, nil
}

// localHomes returns the cluster in dir, or creates one.
func localHomes(c *cli.Context, dir string) ([]lab.Home, error) {
	nodes, err := command.NodesFlag(c)
	if err != nil {
		return nil, err
	}
	homes, err := lab.Find(dir)
	if err != nil {
		return nil, err
	}
	if len(homes) > 0 {
		if c.IsSet("nodes") && nodes != len(homes) {
			return nil, command.Hintf(command.Usagef("--nodes: %s has a cluster of %d nodes, not %d", dir, len(homes), nodes),
				"omit --nodes to start it, or choose another --dir")
		}
		return homes, nil
	}
	want := lab.Ports{Peer: connect.DefaultPort, API: connect.DefaultAPIPort}
	homes, took, err := lab.Create(dir, nodes, lab.Founded, want)
	if err == nil && took != want {
		fmt.Fprintf(c.App.ErrWriter, "abad: some ports starting at %d and %d are in use: using %d and %d instead\n",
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
		watch += ", which will warn about the TLS certificate; the token is in " + env
	} else if api != connect.DefaultAPI {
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

// playPort is the first port of the hosts, where users expect it.
const playPort = 7600

func PlayCommand() *cli.Command {
	return &cli.Command{
		Name:      "play",
		Usage:     "try the example applications on four nodes, in a browser",
		UsageText: "abad play [--port 7600]",
		Description: "Runs four nodes on this machine, each with an application host that serves all example applications.\n" +
			"Open the address of any host in a browser. From there you can stop nodes and hosts, and make a host\n" +
			"compute wrong results or give false answers. Ctrl-C stops everything and deletes all data.\n\n" +
			"Example:\n   abad play",
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "port", Value: playPort, Usage: "port of the first host; 0 picks free ports"},
		},
		Action: command.MaxArgs(0, runPlay),
		Subcommands: []*cli.Command{{
			Name:      "host",
			Hidden:    true, // abad play runs it
			Usage:     "run the application host for one node",
			UsageText: "abad play host JSON",
			Action:    runPlayHost,
		}},
	}
}

func runPlay(c *cli.Context) error {
	first := c.Int("port")
	if first < 0 || first > 65536-lab.PlayPorts {
		return command.Usagef("--port: %d is not a valid port", first)
	}
	if first == 0 || !freeport.Free(first, lab.PlayPorts) {
		took, err := freeport.Reserve(lab.PlayPorts)
		if err != nil {
			return err
		}
		if first != 0 {
			fmt.Fprintf(c.App.ErrWriter, "abad: some ports starting at %d are in use: using %d instead\n", first, took)
		}
		first = took
	}
	return lab.Play(c.Context, first, c.App.Writer, func(url string) {
		fmt.Fprintf(c.App.ErrWriter, "abad: four nodes and their hosts are ready\n\n   play   %s in a browser\n   stop   Ctrl-C, which deletes everything\n", url)
	})
}

func runPlayHost(c *cli.Context) error {
	var h play.Host
	if err := json.Unmarshal([]byte(c.Args().First()), &h); err != nil {
		return command.Usagef("invalid host configuration: %v", err)
	}
	return h.Run(c.Context)
}

func GeneralsCommand() *cli.Command {
	return &cli.Command{
		Name:      "generals",
		Usage:     "act out the Byzantine generals problem on the real protocol",
		UsageText: "abad generals [OPTIONS]",
		Description: "The loyal generals run the real agreement code, while traitors lie and the enemy captures\n" +
			"messengers. The output shows who wrote what to whom, what each loyal general does, and why. The same\n" +
			"--seed reproduces the same war.\n\n" +
			"With --real, each loyal general runs as a separate process.\n\n" +
			"Lies:\n" +
			"   split      always tell one half to attack and the other half to retreat\n" +
			"   silent     send nothing\n" +
			"   random     send anything to anyone\n" +
			"   commander  give each loyal general a different order, then continue as in split\n\n" +
			"Examples:\n   abad generals\n   abad generals --generals 3\n" +
			"   abad generals --generals 7 --traitors 2 --messengers-lost 30% --slow\n" +
			"   abad generals --lie silent --threshold 3/4 --orders attack,attack,retreat\n" +
			"   abad generals --real",
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "generals", Value: 4, Usage: "number of generals"},
			&cli.IntFlag{Name: "traitors", Value: 1, Usage: "number of traitors among them"},
			&cli.StringFlag{Name: "lie", Value: string(generals.Split), Usage: "what traitors do: split, silent, random or commander"},
			&cli.StringFlag{Name: "messengers-lost", Value: "0%", Usage: "`PERCENT` of messengers that the enemy captures"},
			&cli.StringFlag{Name: "orders", Usage: "initial `ORDERS` of the loyal generals, such as attack,retreat", DefaultText: "random"},
			&cli.StringFlag{Name: "threshold", Usage: "attack only if a `FRACTION` of all generals will, such as 3/4", DefaultText: "one decision for all"},
			&cli.Uint64Flag{Name: "seed", Usage: "random seed, to reproduce a war", DefaultText: "random"},
			&cli.BoolFlag{Name: "slow", Usage: "print at reading speed"},
			&cli.BoolFlag{Name: "real", Usage: "run each loyal general as a process"},
		},
		Action: command.MaxArgs(0, playGenerals),
	}
}

func playGenerals(c *cli.Context) error {
	o, err := generalsOptions(c)
	if err != nil {
		return err
	}
	t := &lab.Teller{Out: text.Raw(c.App.Writer), Colours: command.Colourful(c.App.Writer)}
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
		return o, command.Usagef("--lie: %w", err)
	}
	if o.Lost, err = generals.ParseShare(c.String("messengers-lost")); err != nil {
		return o, command.Usagef("--messengers-lost: %w", err)
	}
	if c.IsSet("orders") {
		if o.Orders, err = generals.ParseOrders(c.String("orders")); err != nil {
			return o, command.Usagef("--orders: %w", err)
		}
	}
	if c.IsSet("threshold") {
		if o.Threshold, err = generals.ParseFraction(c.String("threshold")); err != nil {
			return o, command.Usagef("--threshold: %w", err)
		}
	}
	if err := o.Check(); err != nil {
		return o, command.Usagef("%w", err)
	}
	if c.Bool("real") && (o.Lost > 0 || c.IsSet("seed")) {
		return o, command.Hintf(command.Usagef("--real cannot be combined with --seed or --messengers-lost"), "a real network is not reproducible, and lost messages are retransmitted")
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
		return errors.New("n > 3t, and the loyal generals did not agree: this is a bug in abad")
	}
	return nil
}

// readingPace is the pause after each line with --slow.
const readingPace = 400 * time.Millisecond
