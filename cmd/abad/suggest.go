package main

import (
	"maps"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"abad/internal/member/home"
)

// foreignCommands says what to type here for a command of etcdctl, drand or rekor-cli.
var foreignCommands = map[string]string{
	// etcdctl
	"abad put":            "abad submit VALUE appends a value to the log; with --topic NAME, abad get --topic NAME reads the last one back",
	"abad txn":            "abad submit --topic NAME --sign FILE --if-count N VALUE is a compare-and-set: it appends only if the topic has N entries; see docs/audit-log.md",
	"abad del":            "the log is append-only; store.retain in config.toml prunes old values",
	"abad compaction":     "store.retain in config.toml prunes old values",
	"abad compact":        "store.retain in config.toml prunes old values",
	"abad defrag":         "the store compacts itself; store.retain in config.toml prunes old values",
	"abad watch":          "abad log --follow prints values as they are decided",
	"abad snapshot":       "abad backup saves a node's store, and abad restore restores it",
	"abad endpoint":       "abad status shows one node, and abad status --cluster URL,URL,... all of them",
	"abad alarm":          "abad status --cluster URL,URL,... lists the cluster's problems",
	"abad check":          "abad bench measures performance, and abad doctor checks a node",
	"abad auth":           "abad token manages access to the API",
	"abad user":           "abad token manages access to the API",
	"abad role":           "abad token manages access to the API",
	"abad make-mirror":    "abad follow runs a read-only copy of the log",
	"abad move-leader":    "there is no leader; abad member list shows the members",
	"abad elect":          "abad agree NAME VALUE lets the nodes agree on one of their proposals",
	"abad lock":           "there are no locks that expire; of several claims with abad submit --topic NAME --sign FILE --if-count 0 VALUE, exactly one wins; see docs/audit-log.md",
	"abad lease":          "there are no leases; store.retain_age in config.toml prunes old values",
	"abad member update":  "abad member replace changes a member; docs/members.md shows how to change only its address",
	"abad member promote": "a new member starts voting by itself; abad member list shows its progress",
	// drand
	"abad generate-keypair": "abad identity creates a node's key, and prints its public identity",
	"abad dkg":              "abad bootstrap creates a cluster by distributed key generation, and abad member renew rotates its key",
	"abad share":            "abad bootstrap creates a cluster by distributed key generation, and abad member renew --keep-key reshares its key",
	"abad reshare":          "abad member renew --keep-key reshares the cluster's key",
	"abad show":             "abad key prints the cluster's public key, abad member list its members, and abad beacon its randomness",
	"abad util":             "abad status and abad doctor check a node, and abad backup saves its store",
	"abad sync":             "abad follow runs a read-only copy of the log; a node catches up by itself",
	"abad load":             "abad start runs a node",
	"abad stop":             "SIGTERM or ctrl-C stops the node of abad start",
	"abad get public":       "abad beacon prints public randomness",
	"abad get chain-info":   "abad key prints the cluster's public key",
	// rekor-cli
	"abad upload":   "abad submit --file FILE appends a file to the log",
	"abad search":   "abad get ID finds a value by its id, and abad log lists the values",
	"abad loginfo":  "abad block prints the latest block; a follower with --tiles serves /tlog/checkpoint",
	"abad logproof": "abad proof ID prints an inclusion proof",
}

// foreignFlags lists, for each of our flags, what people type in its place: mostly its names in etcd, etcdctl, drand and rekor-cli.
var foreignFlags = map[string][]string{
	"api":      {"endpoints", "endpoint", "url", "rekor_server", "control", "connect", "sync-nodes"},
	"ca":       {"cacert", "trusted-ca-file", "tls-cert", "insecure-skip-tls-verify", "insecure"},
	"token":    {"user", "password", "cert"},
	"json":     {"w", "write-out", "o", "output", "format"},
	"timeout":  {"command-timeout", "dial-timeout"},
	"home":     {"data-dir", "folder", "config", "config-file", "api"},
	"file":     {"artifact", "entry"},
	"key":      {"chain-hash", "public-key"},
	"follow":   {"watch"},
	"from":     {"rev", "from-key"},
	"fresh":    {"consistency"},
	"address":  {"peer-urls", "initial-advertise-peer-urls"},
	"hosts":    {"initial-cluster"},
	"api-port": {"listen-client-urls", "public-listen"},
}

// foreignArguments are flags of these tools for what is an argument or a setting here.
var foreignArguments = map[string]string{
	"uuid":               "the id is an argument, as in abad get ID",
	"log-index":          "the position is an argument, as in abad get BLOCK.INDEX",
	"round":              "the round is an argument, as in abad beacon ROUND",
	"print-value-only":   "abad get prints only the value",
	"json":               "this command has no JSON output",
	"prefix":             "abad topic list PREFIX lists topics by name, and abad log lists the values",
	"peer-urls":          "the address is part of the line from abad identity, as in abad member add IDENTITY",
	"learner":            "abad follow runs a read-only copy of the log",
	"listen-client-urls": "that is the setting api in config.toml",
	"public-listen":      "that is the setting api in config.toml",
	"listen-peer-urls":   "that is the setting listen in config.toml",
	"private-listen":     "that is the setting listen in config.toml",
	"log-level":          "that is the setting log.level in config.toml; abad log-level changes it in a running node",
	"initial-cluster":    "abad init --hosts or abad bootstrap sets the first members",
}

// withForeignHint explains an error for words that are ours too, like get, but mean another thing in another tool.
func withForeignHint(c *cli.Context, err error) error {
	if hint := foreignCommands[c.Command.HelpName+" "+c.Args().First()]; hint != "" && err != nil {
		return hintf(err, "%s", hint)
	}
	return err
}

// unknownCommand returns the error for a word that is no subcommand of parent. It never suggests a deprecated name.
func unknownCommand(parent *cli.Command, name string) error {
	err := usagef("unknown command %q", name)
	if hint := foreignCommands[parent.HelpName+" "+strings.ToLower(name)]; hint != "" {
		return hintf(err, "%s", hint)
	}
	var names, deeper []string
	meant := map[string]string{}
	for _, c := range parent.VisibleCommands() {
		path := parent.HelpName + " " + c.Name
		names, meant[c.Name] = append(names, c.Name), c.Name
		if former := formerNames[path]; former != "" {
			meant[former] = c.Name
		}
		if slices.ContainsFunc(c.VisibleCommands(), func(below *cli.Command) bool { return below.Name == name }) {
			deeper = append(deeper, path+" "+name)
		}
	}
	switch near := home.Nearest(name, slices.Concat(names, slices.Sorted(maps.Keys(meant)))); {
	case len(deeper) > 0:
		return hintf(err, "did you mean %s?", strings.Join(deeper, " or "))
	case near != "":
		return hintf(err, "did you mean %q?", meant[near])
	case len(names) > 10:
		return hintf(err, "abad help lists the commands")
	}
	return hintf(err, "the commands are %s", strings.Join(names, ", "))
}

// checkSubcommand reports a misspelt subcommand. The library would first complain of the flags after it.
func checkSubcommand(app *cli.App, args []string) error {
	command, names, args := commandOf(app, args)
	if command == nil || len(command.Subcommands) == 0 || names == len(args) || strings.HasPrefix(args[names], "-") {
		return nil
	}
	return unknownCommand(&cli.Command{HelpName: app.Name + " " + strings.Join(args[1:names], " "), Subcommands: command.Subcommands}, args[names])
}

func unknownFlag(command *cli.Command, name string) error {
	err := usagef("unknown flag %s", dashed(name))
	meant := []string{name}
	for _, ours := range slices.Sorted(maps.Keys(foreignFlags)) {
		if slices.Contains(foreignFlags[ours], name) {
			meant = append(meant, ours)
		}
	}
	for _, ours := range meant {
		if hasFlag(command, ours) {
			return hintf(err, "use --%s: %s", ours, flagHelp(command, ours))
		}
	}
	for _, ours := range meant {
		for _, below := range command.VisibleCommands() {
			if hasFlag(below, ours) {
				return hintf(err, "it belongs to a command, as in %s %s %s", command.HelpName, below.Name, dashed(ours))
			}
		}
	}
	if hint := foreignArguments[name]; hint != "" {
		return hintf(err, "%s", hint)
	}
	names := []string{"help"}
	for _, flag := range command.VisibleFlags() {
		names = append(names, flag.Names()[0])
	}
	if near := home.Nearest(name, names); near != "" {
		return hintf(err, "did you mean --%s?", near)
	}
	hint := command.HelpName + " --help lists the flags"
	if takesArguments(command) {
		hint += "; " + dashHint
	}
	return hintf(err, "%s", hint)
}

func hasFlag(command *cli.Command, name string) bool {
	return slices.ContainsFunc(command.VisibleFlags(), func(f cli.Flag) bool { return slices.Contains(f.Names(), name) })
}
