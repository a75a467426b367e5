package admin

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	node "abad"
	"abad/bft"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/member/home"
	"abad/internal/node/keygen"
	"abad/store"
)

func CardCommand() *cli.Command {
	return &cli.Command{
		Name:      "identity",
		Usage:     "create a node's home and key, and print its public identity",
		UsageText: "abad identity --home DIR --address HOST:PORT [OPTIONS]",
		Description: "This is the first step in bootstrapping a cluster whose members do not trust each other. Each member\n" +
			"creates a node identity and sends it to all the others. Each then runs abad bootstrap with the full\n" +
			"list.\n\n" +
			"It is also the first step in joining a running cluster: the existing members run abad member add or\n" +
			"abad member replace with the identity, and then the new member runs abad join.\n\n" +
			"The identity is public. The home is secret: the node's private key never leaves it.\n\n" +
			"A name has up to 32 ASCII letters, digits and hyphens, and begins with a letter. Names that look alike\n" +
			"cannot be in one cluster. If a member runs an older release, see docs/upgrading.md.\n\n" +
			"Example:\n   abad identity --home a --name alice --address a.example:7400 \\\n      --api-address a.example:7500",
		Flags: []cli.Flag{
			homeFlag(),
			&cli.StringFlag{Name: "name", Usage: "the member's `NAME` in commands, status and metrics, such as alice"},
			&cli.StringFlag{Name: "address", Usage: "UDP address at which peers reach the node, such as alice.example:7400"},
			&cli.StringFlag{Name: "api-address", Usage: "TCP address at which clients reach the node over TLS, such as alice.example:7500"},
			&cli.IntFlag{Name: "api-port", Value: connect.DefaultAPIPort, Usage: "TCP port on which the API listens; with --api-address, the default is its port"},
			command.JSONFlag(),
		},
		Action: command.MaxArgs(0, makeCard),
	}
}

func makeCard(c *cli.Context) error {
	dir := c.String("home")
	if dir == "" {
		return command.Hintf(command.Usagef("--home is missing"), "abad identity --home a --address alice.example:7400 creates the home in the directory a")
	}
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) && c.String("address") == "" {
		return command.Hintf(command.Usagef("--address is missing"), "it is the address at which peers reach this node, such as alice.example:7400")
	}
	card := home.Card{Name: text.Trim(c.String("name")), Addr: c.String("address"), API: strings.TrimPrefix(c.String("api-address"), "https://")}
	port := c.Int("api-port")
	if _, public, err := net.SplitHostPort(card.API); err == nil && !c.IsSet("api-port") {
		port, _ = strconv.Atoi(public) // NewCard refuses a wrong one
	}
	if c.IsSet("api-port") && connect.Regular(filepath.Join(dir, home.CardFile)) {
		fmt.Fprintf(c.App.ErrWriter, "abad: warning: --api-port is ignored for a home that exists: that is the setting api in its %s\n", home.ConfigFile)
	}
	card, err := home.NewCard(dir, card, port, rand.Reader)
	if errors.Is(err, fs.ErrExist) {
		return command.Hintf(err, "choose another --home")
	}
	if err != nil {
		return err
	}
	if err := command.PrintFact(c, "identity", card.String()); err != nil {
		return err
	}
	w := c.App.ErrWriter
	fmt.Fprintf(w, "abad: send this node identity to all other members\n")
	fmt.Fprintf(w, "abad: to bootstrap a cluster, put all members' identities in one file, then run: abad bootstrap --home %s FILE\n", text.Word(dir))
	fmt.Fprintf(w, "abad: to join a running cluster, get %s from a member that has approved this node, then run: abad join --home %s %[1]s\n", home.ChangeFile, text.Word(dir))
	return nil
}

func FoundCommand() *cli.Command {
	return &cli.Command{
		Name:      "bootstrap",
		Usage:     "bootstrap a cluster by distributed key generation (DKG)",
		UsageText: "abad bootstrap --home DIR [--protocol-version N] [--json] FILE",
		Description: "FILE lists the node identities of all members, one per line, in any order. The command prints a\n" +
			"fingerprint. Compare it with the other members out of band, for example by phone. If all\n" +
			"fingerprints match, each member starts their node. The nodes then generate the cluster's key\n" +
			"together, so that no single party ever holds the private key.\n\n" +
			"You need --protocol-version only if a member runs an older release: see docs/upgrading.md.\n\n" +
			"Example:\n   abad bootstrap --home a identities.txt",
		Flags: []cli.Flag{
			homeFlag(), command.JSONFlag(),
			&cli.IntFlag{Name: "protocol-version", Value: int(bft.NewestRules), Usage: "start the log with protocol version `N`"},
			&cli.IntFlag{Name: "rules", Hidden: true, Usage: "deprecated: --protocol-version"},
		},
		Action: found,
	}
}

// maxCards has room for as many cards as possible, with comments.
const maxCards = 256 << 10

func found(c *cli.Context) error {
	if c.NArg() != 1 {
		return command.NotOne(c, "FILE")
	}
	dir, file := c.String("home"), c.Args().First()
	if dir == "" {
		return command.Hintf(command.Usagef("--home is missing"), "abad identity creates the home")
	}
	data, err := text.Read(file, maxCards)
	if err != nil {
		return err
	}
	cards, err := home.ParseCards(text.FileName(file), data)
	if err != nil {
		return command.Hintf(command.Usagef("%w", err), "ask for the node identity again: abad identity --home DIR prints it")
	}
	flag := command.FlagOrFormer(c, "protocol-version", "rules")
	rules := c.Int(flag)
	if rules < 0 || rules > int(bft.NewestRules) {
		return command.Usagef("--%s: this release supports protocol versions 0 to %d", flag, bft.NewestRules)
	}
	if err := stopped(dir, cards, bft.Rules(rules)); err != nil {
		return err
	}
	f, err := home.FoundBy(dir, cards, bft.Rules(rules))
	if err != nil {
		return command.Hintf(err, "create the home with abad identity; each home can bootstrap only one cluster")
	}
	q, err := bft.NewQuorum(len(cards))
	if err != nil {
		return err
	}
	if err := command.PrintFact(c, "fingerprint", f.Fingerprint()); err != nil {
		return err
	}
	w := c.App.ErrWriter
	fmt.Fprintf(w, "abad: %d members, of which %d may be faulty:\n", q.All(), q.Faulty())
	for i, m := range f.Members {
		own := ""
		if bft.ID(i) == f.Self {
			own = "  (this node)"
		}
		fmt.Fprintf(w, "abad:   %d  %s%s\n", i, m.Who(), own)
	}
	if q.Faulty() == 0 {
		fmt.Fprintf(w, "abad: with fewer than 4 members, each of them will know the cluster's entire private key\n")
	}
	fmt.Fprintf(w, "abad: compare the fingerprint above with all other members, for example by phone: it must be the same for everyone\n")
	fmt.Fprintf(w, "abad: then run: abad start --home %s\n", text.Word(dir))
	suggestAccess(c)
	return nil
}

// stopped returns an error if the node is running with another list. It would not notice the new one,
// and could still found the cluster of the old one.
func stopped(dir string, cards []home.Card, rules bft.Rules) error {
	old, err := home.LoadFounding(dir)
	same := func(a, b home.Card) bool { return a.String() == b.String() }
	if err != nil || old == nil || old.Rules == rules && slices.EqualFunc(old.Members, cards, same) {
		return nil // if the home is not right, home.Found says why
	}
	return store.Free(old.Journal())
}

func RecoverCommand() *cli.Command {
	return &cli.Command{
		Name:      "recover-share",
		Usage:     "recover a node's lost key share from its peers",
		UsageText: "abad recover-share --home DIR [--timeout TIME]",
		Description: "Use this command if coin.key, the node's share of the cluster's key, is lost or damaged. Stop the\n" +
			"node first. At least f+1 other nodes must be running, and the home must still have cluster.toml and\n" +
			"node.key.\n\n" +
			"Example:\n   abad recover-share --home a",
		Flags: []cli.Flag{
			homeFlag(),
			&cli.DurationFlag{Name: "timeout", Value: time.Minute, Usage: "how long to wait for the other nodes"},
		},
		Action: command.MaxArgs(0, recoverShare),
	}
}

func recoverShare(c *cli.Context) error {
	if c.String("home") == "" {
		return command.Hintf(command.Usagef("--home is missing"), "pass --home DIR, or set ABAD_HOME")
	}
	ctx, cancel := context.WithTimeoutCause(c.Context, c.Duration("timeout"), fmt.Errorf("too few peers answered within %v", c.Duration("timeout")))
	defer cancel()
	err := node.Recover(ctx, c.String("home"))
	if errors.Is(err, keygen.ErrRefused) {
		return command.Hintf(err, "restore coin.key from your backup of the home")
	}
	if err == nil {
		fmt.Fprintf(c.App.ErrWriter, "abad: recovered the key share; start the node with: abad start --home %s\n", text.Word(c.String("home")))
	}
	return err
}

func AdoptCommand() *cli.Command {
	return &cli.Command{
		Name:      "adopt",
		Usage:     "create or update a home from a bundle of files",
		UsageText: "abad adopt --from BUNDLE --home DIR [--follower] [--json]",
		Description: "Use this command with orchestrators that provide read-only files, such as Kubernetes. It copies the\n" +
			"keys, the membership file and the configuration into the node's own home. Run it again to apply\n" +
			"changes. It rejects a bundle that belongs to another node. Tokens that were added or revoked in the\n" +
			"home stay that way.\n\n" +
			"The file first-start is copied only into a new home. Remove it from the bundle once the node has\n" +
			"run. Otherwise, a node that loses its home would start as if it had never voted.\n\n" +
			"Example:\n   abad adopt --from /bundle --home node && abad start --home node",
		Flags: []cli.Flag{
			&cli.StringFlag{Name: "from", TakesFile: true, Usage: "directory `BUNDLE` with the node's files from abad init"},
			homeFlag(),
			&cli.BoolFlag{Name: "follower", Usage: "adopt a follower's bundle: config.toml, and any tokens and keys"},
			command.JSONFlag(),
		},
		Action: command.MaxArgs(0, adoptBundle),
	}
}

func adoptBundle(c *cli.Context) error {
	for _, name := range []string{"from", "home"} {
		if c.String(name) == "" {
			return command.Usagef("--%s is missing", name)
		}
	}
	adopt := home.Adopt
	if c.Bool("follower") {
		adopt = home.AdoptFollower
	}
	done, err := adopt(c.String("from"), c.String("home"))
	if err != nil {
		return err
	}
	for _, g := range done.Barred {
		fmt.Fprintf(c.App.ErrWriter, "abad: the token %s was revoked and remains revoked: remove it from the bundle too, or a new home would accept it\n", g.Name)
	}
	if c.Bool("json") {
		return command.PrintJSON(c, map[string]any{"home": c.String("home"), "created": done.Made})
	}
	what := "refreshed"
	if done.Made {
		what = "made"
	}
	_, err = fmt.Fprintf(c.App.Writer, "%s %s\n", what, c.String("home"))
	return err
}
