package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"math"
	"strings"
	"text/tabwriter"
	"time"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/internal/pace"
	"abad/internal/survey"
)

func statusCommand() *cli.Command {
	return &cli.Command{
		Name:      "status",
		Usage:     "show the state of a node, or of a whole cluster",
		UsageText: "abad status [OPTIONS]",
		Description: "A node is ready when it can take part in decisions: it is not behind, and has links to enough\n" +
			"peers.\n\n" +
			"With --cluster, all nodes are asked and their logs compared. The exit code is 1 if there is a\n" +
			"problem. The columns:\n" +
			"   height     how many blocks the node has\n" +
			"   certified  how many of them can be proved to outsiders\n" +
			"   open       blocks that are being agreed on\n" +
			"   rtt        median time to another node and back\n" +
			"   faults     messages it received that no correct node sends\n" +
			"   sees       the links of the node: + works, - does not, ? is unknown\n\n" +
			"Examples:\n   abad status\n   abad status --json --api http://127.0.0.1:7501\n   abad status --wait 30s && abad submit hello\n   abad status --cluster cluster",
		Flags: []cli.Flag{
			apiFlag(), clusterFlag(),
			&cli.BoolFlag{Name: "json", Usage: "print a JSON object"},
			&cli.DurationFlag{Name: "wait", Usage: "wait until the node is ready, or with --cluster until there is no problem; fail after so long", DefaultText: "do not wait"},
		},
		Action: showStatus,
	}
}

func showStatus(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	if c.IsSet("cluster") {
		return showCluster(c)
	}
	node, err := newClient(c)
	if err != nil {
		return err
	}
	defer node.Close()
	var status api.Status
	if wait := c.Duration("wait"); wait > 0 {
		status, err = awaitReady(c.Context, node, wait)
	} else {
		status, err = node.Status(c.Context)
	}
	if err != nil {
		return apiError(c.String("api"), err)
	}
	if c.Bool("json") {
		return json.NewEncoder(c.App.Writer).Encode(status)
	}
	return printStatus(c.App.Writer, status)
}

// readyPoll is the pause between two requests while waiting for a node.
const readyPoll = 50 * time.Millisecond

// awaitReady waits until the node is ready. It also waits if the node does not answer
// yet.
func awaitReady(ctx context.Context, node *client.Client, wait time.Duration) (api.Status, error) {
	why := fmt.Errorf("no answer within %v", wait)
	waiting, cancel := context.WithTimeoutCause(ctx, wait, why)
	defer cancel()
	last := why // the last reason for waiting
	for {
		status, err := node.Status(waiting)
		if err == nil && status.Ready || survey.Barred(err) {
			return status, err
		}
		if err == nil {
			err = fmt.Errorf("node %d is not ready after %v: %s", status.Node, wait, strings.Join(status.Unready, "; "))
		}
		if waiting.Err() == nil {
			last = err
		}
		if pace.Sleep(waiting, readyPoll) != nil {
			if ctx.Err() != nil {
				last = context.Cause(ctx)
			}
			return status, last
		}
	}
}

// busy reports whether the same request may succeed later.
func busy(err error) bool {
	var refused *client.Error
	return errors.As(err, &refused) && refused.Passing()
}

func printStatus(out io.Writer, s api.Status) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	if s.Node < 0 {
		fmt.Fprintf(w, "node\ta read-only follower of %d nodes, which survive %d faulty\n", s.Nodes, s.Faulty)
	} else {
		fmt.Fprintf(w, "node\t%d of %d, which survive %d faulty\n", s.Node, s.Nodes, s.Faulty)
	}
	fmt.Fprintf(w, "cluster\t%s, era %d\n", s.Cluster.Short(), s.Era)
	fmt.Fprintf(w, "ready\t%s\n", yesNo(s.Ready))
	fmt.Fprintf(w, "height\t%d\n", s.Height)
	if s.First > 1 {
		fmt.Fprintf(w, "pruned\tup to %d\n", s.First-1)
	}
	fmt.Fprintf(w, "hash\t%v\n", s.Hash)
	fmt.Fprintf(w, "certified\t%d\n", s.Certified)
	if s.NewRules > 0 {
		fmt.Fprintf(w, "rules\t%d; once all members run this release, abad member renew brings rules %d\n", s.Rules, s.NewRules)
	}
	if s.Behind > 0 {
		fmt.Fprintf(w, "behind\t%d\n", s.Behind)
	}
	switch {
	case s.Stuck && s.Converted != nil:
		fmt.Fprintln(w, "silent\tuntil abad reopen, because the store is that of the first release")
	case s.Stuck:
		fmt.Fprintf(w, "silent\tfor ever, because more nodes have lost their stores than the %d that may fail: see abad reopen\n", s.Faulty)
	case s.Silent == math.MaxUint64:
		fmt.Fprintln(w, "silent\tuntil enough of the others have said how far they are, because its memory was lost")
	case s.Silent > 0:
		fmt.Fprintf(w, "silent\tup to epoch %d, because its memory was lost; the others make these blocks by themselves\n", s.Silent)
	}
	if s.Skew != 0 {
		off := time.Duration(s.Skew * float64(time.Second)).Round(time.Second)
		which := "ahead of"
		if off < 0 {
			which = "behind"
		}
		fmt.Fprintf(w, "clock\t%v %s those of the other nodes: set it\n", off.Abs(), which)
	}
	if s.Node >= 0 {
		fmt.Fprintf(w, "epochs\t%s\n", openEpochs(s))
		fmt.Fprintf(w, "waiting\t%d batches, %d bytes of own values\n", s.Waiting, s.Queued)
	}
	if err := w.Flush(); err != nil || len(s.Peers) == 0 {
		return err
	}
	fmt.Fprintln(out)
	w = tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintln(w, "peer\tup\theight\trtt\taddress\tfaults\terror")
	for _, p := range s.Peers {
		rtt, problem := "-", "-"
		if p.Up {
			rtt = milliseconds(p.RTT)
		} else if p.Error != "" {
			problem = fmt.Sprintf("%q", p.Error) // the text may come from a faulty peer
		}
		fmt.Fprintf(w, "%d\t%s\t%d\t%s\t%s\t%d\t%s\n", p.Node, yesNo(p.Up), p.Height, rtt, p.Addr, p.Faults, problem)
	}
	return w.Flush()
}

func openEpochs(s api.Status) string {
	if len(s.Open) == 0 {
		return "none open"
	}
	var open []string
	for _, e := range s.Open {
		open = append(open, fmt.Sprintf("%d (%d of %d slots decided)", e.Epoch, e.Decided, s.Nodes))
	}
	return strings.Join(open, ", ")
}

func yesNo(b bool) string {
	if b {
		return "yes"
	}
	return "no"
}

// milliseconds formats a latency with one decimal.
func milliseconds(ms float64) string { return survey.Milliseconds(ms) }
