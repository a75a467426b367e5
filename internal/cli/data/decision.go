package data

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/urfave/cli/v2"

	"abad/client"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/sim/generals"
)

func VoteCommand() *cli.Command {
	return &cli.Command{
		Name:      "vote",
		Usage:     "cast this node's yes or no on a decision (not a ballot)",
		UsageText: "abad vote [OPTIONS] NAME yes|no",
		Description: "The first vote on a NAME opens the decision (binary agreement). Each node votes once and cannot\n" +
			"change its vote. The cluster decides once n-f of its n nodes have voted. If all correct nodes vote\n" +
			"the same way, that is the outcome.\n\n" +
			"This is not a ballot: the majority need not win. If correct nodes disagree, either answer can be the\n" +
			"outcome, and three of seven nodes can carry it. Use it where the nodes need the same answer, and\n" +
			"any correct node's will do. To count votes, let each member write its own to a topic.\n\n" +
			"Examples:\n   abad vote \"bid 17 came in time\" yes\n   abad vote --wait --api http://127.0.0.1:7501 \"bid 17 came in time\" no",
		Flags: append([]cli.Flag{connect.APIFlag()}, waitFlags()...),
		Action: command.MaxArgs(2, func(c *cli.Context) error {
			if c.NArg() < 2 {
				return command.Hintf(command.Usagef("a name and a vote are missing"), "abad vote \"bid 17 came in time\" yes")
			}
			vote, err := parseVote(c.Args().Get(1))
			if err != nil {
				return err
			}
			return decisions.show(c, func(node *client.Client, ctx context.Context, name string) (client.Decision, error) {
				return node.Vote(ctx, name, vote)
			})
		}),
	}
}

func parseVote(word string) (bool, error) {
	switch strings.ToLower(text.Trim(word)) {
	case "yes":
		return true, nil
	case "no":
		return false, nil
	}
	return false, command.Usagef("%q is neither yes nor no", word)
}

func DecisionCommand() *cli.Command {
	return &cli.Command{
		Name:      "decision",
		Usage:     "show a decision, or wait for its outcome",
		UsageText: "abad decision [OPTIONS] NAME",
		Description: "A decision is waiting for votes, being decided, or decided. Shortly after it is decided, it gets a\n" +
			"certificate that anyone can verify with the cluster's public key; see abad help verify. --json\n" +
			"includes the certificate.\n\n" +
			"Examples:\n   abad decision \"bid 17 came in time\"\n   abad decision --wait --timeout 1h --json \"bid 17 came in time\"\n" +
			"   abad decision --prune \"bid 17 came in time\"",
		Flags: append([]cli.Flag{
			connect.APIFlag(),
			connect.FreshFlag(),
			&cli.BoolFlag{Name: "prune", Usage: "delete a certified decision from the node; do not reuse its name"},
		}, waitFlags()...),
		Action: command.MaxArgs(1, func(c *cli.Context) error {
			if c.NArg() == 0 {
				return command.Hintf(command.Usagef("NAME is missing"), "abad decisions lists them")
			}
			if c.Bool("prune") {
				return pruneDecision(c)
			}
			return decisions.show(c, nil)
		}),
	}
}

func DecisionsCommand() *cli.Command {
	return &cli.Command{
		Name:      "decisions",
		Usage:     "list all decisions",
		UsageText: "abad decisions [OPTIONS]",
		Description: "Lists open decisions first. The list includes decisions on which only other nodes have voted.\n\n" +
			"Examples:\n   abad decisions\n   abad decisions --json | jq -r 'select(.state == \"waiting\").name'",
		Flags: []cli.Flag{
			connect.APIFlag(),
			&cli.BoolFlag{Name: "json", Usage: "print a JSON object for each decision"},
		},
		Action: command.MaxArgs(0, listDecisions),
	}
}

func waitFlags() []cli.Flag {
	return []cli.Flag{
		&cli.BoolFlag{Name: "wait", Usage: "wait for the outcome"},
		&cli.BoolFlag{Name: "json", Usage: "print a JSON object"},
	}
}

// subject is how to learn and print what the nodes decide, agree on or attest.
type subject[T any] struct {
	get, wait func(node *client.Client, ctx context.Context, name string) (T, error)
	print     func(io.Writer, T) error
}

var (
	decisions    = subject[client.Decision]{(*client.Client).Decision, (*client.Client).WaitDecision, printDecision}
	agreements   = subject[client.Agreement]{(*client.Client).Agreement, (*client.Client).WaitAgreement, printAgreement}
	attestations = subject[client.Attestation]{(*client.Client).Attestation, (*client.Client).WaitAttestation, printAttestation}
)

// show prints what became of the name in the first argument. With --wait, it waits for
// the outcome. If there is a function to take part, it calls that first.
func (t subject[T]) show(c *cli.Context, takePart func(*client.Client, context.Context, string) (T, error)) error {
	if c.Bool("fresh") && (takePart != nil || c.Bool("wait")) {
		return command.Usagef("--fresh reads the current state, so it cannot be combined with a value or --wait")
	}
	newClient := connect.NewClient
	if takePart != nil {
		newClient = connect.NewOwnClient
	}
	node, err := newClient(c)
	if err != nil {
		return err
	}
	defer node.Close()
	var state T
	ctx, name, wait := c.Context, c.Args().First(), c.Bool("wait")
	switch {
	case takePart != nil:
		state, err = takePart(node, ctx, name)
	case !wait:
		state, err = t.get(node, ctx, name)
	}
	if err == nil && wait {
		stop := connect.SayWaiting(c.App.ErrWriter, "the outcome")
		state, err = t.wait(node, ctx, name)
		stop()
		if takePart != nil && errors.As(err, new(*client.Error)) { // it must not read as if the first request was refused
			return fmt.Errorf("the node has taken part, but the outcome is unknown: %w", connect.APIError(c.String("api"), err))
		}
	}
	if late, is := errors.AsType[connect.TimedOut](err); is && wait { // show how far it is
		ctx, cancel := connect.Afterword(ctx)
		defer cancel()
		err = connect.WithTrouble(connect.Undecided(late), connect.TroubleOf(ctx, node))
		var unknown error
		if state, unknown = t.get(node, ctx, name); unknown != nil {
			return err
		}
	} else if err != nil {
		return connect.APIError(c.String("api"), err)
	}
	if c.Bool("json") {
		return errors.Join(err, json.NewEncoder(c.App.Writer).Encode(state))
	}
	return errors.Join(err, t.print(c.App.Writer, state))
}

// action shows the subject that the first argument names. If a value follows, it sends that first.
func (t subject[T]) action(arg, hint string, send func(*client.Client, context.Context, string, []byte) (T, error)) cli.ActionFunc {
	return command.MaxArgs(2, func(c *cli.Context) error {
		if c.NArg() == 0 {
			return command.Hintf(command.Usagef("%s is missing", arg), "%s", hint)
		}
		if c.NArg() == 1 {
			return t.show(c, nil)
		}
		value, err := oneValue(c.Args().Get(1), c.App.ErrWriter)
		if err != nil {
			return err
		}
		return t.show(c, func(node *client.Client, ctx context.Context, name string) (T, error) {
			return send(node, ctx, name, value)
		})
	})
}

func printDecision(out io.Writer, d client.Decision) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "name\t%s\nstate\t%s\n", plain([]byte(d.Name)), text.Printable(d.State))
	if d.Value != nil {
		fmt.Fprintf(w, "value\t%s\n", shownBit(d.Value))
	}
	fmt.Fprintf(w, "own vote\t%s\nvotes\t%d heard, %d needed\n", shownBit(d.Vote), d.Votes, d.Needed)
	fmt.Fprintf(w, "rounds\t%d entered, %s\n", d.Rounds, generals.Coins(d.Coins))
	if d.Proof != nil {
		fmt.Fprintf(w, "certificate\t%s\n", text.Printable(d.Proof.Certificate))
	}
	return w.Flush()
}

func pruneDecision(c *cli.Context) error {
	node, err := connect.NewOwnClient(c)
	if err != nil {
		return err
	}
	defer node.Close()
	return connect.APIError(c.String("api"), node.PruneDecision(c.Context, c.Args().First()))
}

func listDecisions(c *cli.Context) (err error) {
	node, err := connect.NewClient(c)
	if err != nil {
		return err
	}
	defer node.Close()
	w := tabwriter.NewWriter(c.App.Writer, 0, 0, 2, ' ', 0)
	defer func() { err = errors.Join(err, w.Flush()) }()
	for from, total := 0, 1; from < total; {
		page, err := node.Decisions(c.Context, from, 0)
		if err != nil {
			return connect.APIError(c.String("api"), err)
		}
		if from == 0 && page.Total > 0 && !c.Bool("json") {
			fmt.Fprintln(w, "state\tvalue\town vote\tvotes\trounds\tcoins\tname")
		}
		if page.Total == 0 && !c.Bool("json") {
			fmt.Fprintln(c.App.ErrWriter, "abad: there are no decisions")
		}
		for _, d := range page.Decisions {
			if c.Bool("json") {
				if err := json.NewEncoder(c.App.Writer).Encode(d); err != nil {
					return err
				}
				continue
			}
			fmt.Fprintf(w, "%s\t%s\t%s\t%d of %d\t%d\t%d\t%s\n", text.Printable(d.State), shownBit(d.Value), shownBit(d.Vote),
				d.Votes, d.Needed, d.Rounds, d.Coins, plain([]byte(d.Name)))
		}
		from, total = page.Next, page.Total
	}
	return nil
}

// shownBit returns "yes", "no", or "-" for nil.
func shownBit(v *bool) string {
	if v == nil {
		return "-"
	}
	return command.YesNo(*v)
}

func AgreeCommand() *cli.Command {
	return &cli.Command{
		Name:      "agree",
		Usage:     "propose a value as this node, or show the agreed value",
		UsageText: "abad agree [OPTIONS] NAME VALUE\nabad agree [OPTIONS] NAME",
		Description: "Each node proposes one VALUE for a NAME and cannot change it. The first n-f proposals in the log are\n" +
			"counted, and the most frequent value wins; a tie goes to the earliest. If all correct nodes propose\n" +
			"the same value, that value wins. Otherwise, a faulty node's value may win. If VALUE is -, it is read\n" +
			"from standard input.\n\n" +
			"Examples:\n   abad agree capital byzantium\n   abad agree --wait --api http://127.0.0.1:7501 capital athens\n" +
			"   abad agree --json capital",
		Flags:  append([]cli.Flag{connect.APIFlag(), connect.FreshFlag()}, waitFlags()...),
		Action: agreements.action("NAME", "abad agree capital byzantium proposes a value", (*client.Client).Propose),
	}
}

func printAgreement(out io.Writer, a client.Agreement) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "name\t%s\nstate\t%s\n", plain([]byte(a.Name)), text.Printable(a.State))
	if a.State == "agreed" {
		var nodes []string
		for _, id := range a.For {
			nodes = append(nodes, fmt.Sprint(id))
		}
		fmt.Fprintf(w, "value\t%s\nnamed by\t%s, of the first %d\n", plain(a.Value), strings.Join(nodes, ", "), a.Needed)
	} else {
		fmt.Fprintf(w, "proposals\t%d, %d needed\n", len(a.Proposals), a.Needed)
	}
	for _, p := range a.Proposals {
		fmt.Fprintf(w, "node %d\t%s\n", p.Node, plain(p.Value))
	}
	fmt.Fprintf(w, "at\t%s\n", a.At)
	return w.Flush()
}

func AttestCommand() *cli.Command {
	return &cli.Command{
		Name:      "attest",
		Usage:     "attest a value as this node, or show an attestation",
		UsageText: "abad attest [OPTIONS] TOPIC VALUE\nabad attest [OPTIONS] TOPIC",
		Description: "Each node attests something that it has determined independently, such as the hash of a build. It\n" +
			"attests one VALUE per TOPIC and cannot change it. Once f+1 nodes have signed the same value, the\n" +
			"value is attested: at least one correct node stands behind it. Their threshold signature proves\n" +
			"this; see abad help verify. --json includes the signature. If VALUE is -, it is read from standard\n" +
			"input.\n\n" +
			"Examples:\n   abad attest release/1.4 \"$(sha256sum <bin/abad)\"\n   abad attest --wait --json release/1.4",
		Flags:  append([]cli.Flag{connect.APIFlag()}, waitFlags()...),
		Action: attestations.action("TOPIC", "abad attest release/1.4 VALUE attests that release/1.4 is VALUE", (*client.Client).Attest),
	}
}

func printAttestation(out io.Writer, a client.Attestation) error {
	w := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "topic\t%s\nstate\t%s\n", plain([]byte(a.Topic)), text.Printable(a.State))
	if a.State == "attested" {
		fmt.Fprintf(w, "value\t%s\n", plain(a.Value))
	} else {
		fmt.Fprintf(w, "needed\t%d nodes that attest the same value\n", a.Needed)
	}
	if len(a.Said) > 0 {
		fmt.Fprintf(w, "this node\t%s\n", plain(a.Said))
	}
	for _, s := range a.Others {
		fmt.Fprintf(w, "node %d\t%s\n", s.Node, plain(s.Value))
	}
	return w.Flush()
}
