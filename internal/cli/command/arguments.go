package command

import (
	"fmt"
	"net"
	"slices"

	"github.com/urfave/cli/v2"

	"abad/bft"
	"abad/internal/base/text"
	"abad/internal/member/home"
	"abad/internal/netem"
)

// AtMost returns an error if there are more than n arguments.
func AtMost(c *cli.Context, n int) error {
	if c.NArg() <= n {
		return nil
	}
	return Hintf(Usagef("unexpected argument %q", c.Args().Get(n)), "%s --help shows its arguments", c.Command.HelpName)
}

// NotOne returns the error for a command that takes one argument, and has none or several.
func NotOne(c *cli.Context, name string) error {
	if c.NArg() == 0 {
		return Usagef("%s is missing", name)
	}
	return AtMost(c, 1)
}

// MaxArgs runs an action unless it has more than n arguments.
func MaxArgs(n int, action cli.ActionFunc) cli.ActionFunc {
	return func(c *cli.Context) error {
		if err := AtMost(c, n); err != nil {
			return err
		}
		return action(c)
	}
}

func HasFlag(command *cli.Command, name string) bool {
	return slices.ContainsFunc(command.VisibleFlags(), func(f cli.Flag) bool { return slices.Contains(f.Names(), name) })
}

// NodesFlag returns --nodes, and checks its limits.
func NodesFlag(c *cli.Context) (int, error) {
	n := c.Int("nodes")
	if _, err := bft.NewQuorum(n); err != nil {
		return 0, Usagef("--nodes: %w", err)
	}
	return n, nil
}

// SimulatedNetwork returns a wrapper for the node's socket that simulates the network.
func SimulatedNetwork(file, dir string) (func(net.PacketConn) net.PacketConn, error) {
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

// KeyList is a flag that can be repeated. The library's would split the comment of a key at its commas.
type KeyList []string

func (l *KeyList) Set(arg string) error { *l = append(*l, arg); return nil }
func (l *KeyList) String() string       { return "" }

const SignVariable = "ABAD_SIGN"

func MisplacedKey(where string) error {
	return Hintf(Usagef("%s is a private key itself", where), "abad takes a private key only from a file, as in --sign FILE or --sign <(printenv KEY)")
}
