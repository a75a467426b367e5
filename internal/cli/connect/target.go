package connect

import (
	"crypto/ed25519"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"abad/client"
	"abad/internal/base/access"
	"abad/internal/cli/command"
	"abad/internal/lab"
	"abad/internal/member/home"
)

// A command with --api can also name its nodes with --cluster or --home. Both end up in --api, so the commands know nothing of them.

const ClusterVariable = "ABAD_CLUSTER"

// addTargetFlags gives --cluster and --home to a command with --api, unless they mean something else there.
func addTargetFlags(cmd *cli.Command) {
	if cmd.Name == "follow" { // its --key has the nodes
		return
	}
	if !command.HasFlag(cmd, "cluster") {
		cmd.Flags = append(cmd.Flags, &cli.StringFlag{Name: "cluster", TakesFile: true, EnvVars: []string{ClusterVariable},
			Usage: "the cluster's membership `FILE` (cluster.toml): use all its nodes, and verify their TLS certificates with it"})
	}
	if !command.HasFlag(cmd, "home") {
		cmd.Flags = append(cmd.Flags, &cli.StringFlag{Name: "home", TakesFile: true,
			Usage: "use the node or follower with this home `DIR`; over TLS, node.key stands in for a token"})
	}
	action := cmd.Action
	cmd.Action = func(c *cli.Context) error {
		if err := chooseTarget(c); err != nil {
			return err
		}
		return action(c)
	}
}

// clientHome returns the --home of a command that is only a client, or "".
func clientHome(c *cli.Context) string {
	if IsClient(c.Command) {
		return c.String("home")
	}
	return ""
}

// IsClient reports whether a command's --home only names the node to ask. That flag ignores ABAD_HOME, which people set for abad start.
func IsClient(c *cli.Command) bool {
	return command.HasFlag(c, "api") && slices.ContainsFunc(c.Flags, func(f cli.Flag) bool {
		home, is := f.(*cli.StringFlag)
		return is && home.Name == "home" && len(home.EnvVars) == 0
	})
}

// Typed reports whether a flag is on the command line, and does not just follow from a variable or from --cluster.
func Typed(c *cli.Context, flag string) bool {
	implied := flag == "key" && c.String(flag) == MembershipFile(c.String("cluster"))
	variable, set := os.LookupEnv("ABAD_" + strings.ToUpper(flag))
	inherited := set && variable == c.String(flag)
	return c.IsSet(flag) && !inherited && !implied
}

// chooseTarget sets --api. The command line comes before variables, and ABAD_API before ABAD_CLUSTER.
func chooseTarget(c *cli.Context) error {
	if dir := clientHome(c); dir != "" {
		if Typed(c, "api") || Typed(c, "cluster") {
			return command.Usagef("--home names the node, so it cannot be combined with --api or --cluster")
		}
		conf, err := home.ReadConfig(dir)
		if err != nil {
			return err
		}
		return c.Set("api", conf.OwnURL())
	}
	if c.Command.Name == "status" { // its --cluster compares all nodes
		return InheritCluster(c)
	}
	file := MembershipFile(c.String("cluster"))
	if file == "" {
		return nil
	}
	roster, err := home.ReadRoster(file)
	if err == nil && !Regular(file) {
		err = errors.New("it is read several times, so it cannot be a pipe")
	}
	if err != nil {
		return command.Hintf(command.Usagef("--cluster: %w", err), "every member has cluster.toml in its home, and it is not secret")
	}
	if Typed(c, "api") || c.IsSet("api") && !Typed(c, "cluster") {
		return nil
	}
	if command.HasFlag(c.Command, "key") && !c.IsSet("key") {
		if err := c.Set("key", file); err != nil {
			return err
		}
	}
	urls := roster.URLs(c.String("token"))
	if len(urls) < len(roster.Nodes) { // the files beside it may have the rest
		if places, err := rosterPlaces(file); err == nil {
			urls = nil
			for _, p := range places {
				urls = append(urls, p.url)
			}
		} else if len(urls) == 0 {
			return err
		}
	}
	return errors.Join(beOperator(c), c.Set("api", strings.Join(urls, ",")))
}

// InheritCluster applies ABAD_CLUSTER to a command that shows all nodes. Those that load or reopen a cluster must name it.
func InheritCluster(c *cli.Context) error {
	if file := os.Getenv(ClusterVariable); file != "" && !c.IsSet("cluster") && !c.IsSet("api") {
		return c.Set("cluster", file)
	}
	return nil
}

// MembershipFile returns the cluster.toml in a directory or in the first home below it, or else the path itself.
func MembershipFile(path string) string {
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		if file := filepath.Join(path, home.ClusterFile); Regular(file) {
			return file
		}
		if homes, _ := lab.Find(path); len(homes) > 0 { // otherwise reading the path says what is wrong
			return filepath.Join(homes[0].Dir, home.ClusterFile)
		}
	}
	return path
}

func Regular(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.Mode().IsRegular()
}

// Pins returns whose keys vouch for the TLS certificates at these URLs, by the first cluster.toml that a command has.
func Pins(c *cli.Context, urls ...string) map[string]ed25519.PublicKey {
	for _, path := range []string{c.String("cluster"), c.String("key"), os.Getenv(ClusterVariable)} {
		if file := MembershipFile(path); Regular(file) { // a pipe can be read only once
			if roster, err := home.ReadRoster(file); err == nil { // otherwise it has URLs or a bare key
				return roster.Pins(urls...)
			}
		}
	}
	return nil
}

// TrustHome makes a client trust the node of a home. Unless it has a token, it gets that of the node's key, which must go to no
// other program. So that takes TLS: anybody can listen on the port of a stopped node.
func TrustHome(c *cli.Context, conf *client.Config, dir string, settings home.Config) (err error) {
	key, keyErr := home.ReadNodeKey(dir) // a follower has none, and other users cannot read it
	if keyErr == nil {
		conf.Members = access.Pin(conf.URL, key.Public().(ed25519.PublicKey))
	} else if settings.Access.TLS && settings.Access.Certificate == "" {
		return command.Hintf(keyErr, "run the command as the node's user, or with --cluster FILE and a token")
	}
	if file := settings.Access.Certificate; file != "" && conf.RootCAs == nil {
		conf.RootCAs, err = access.Trusted(file)
	}
	// ABAD_TOKEN is usually for the cluster. abad doctor keeps a local one, which nodes of older releases need.
	inherited := !Typed(c, "token") && (IsClient(c.Command) || access.Token(conf.Token).OfMember())
	if keyErr == nil && settings.Access.HTTPS() && (conf.Token == "" || inherited) {
		conf.Token = string(access.HomeToken(key))
	}
	return err
}
