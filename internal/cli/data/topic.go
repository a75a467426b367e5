package data

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/topic"
)

func TopicCommand() *cli.Command {
	changing := func(own ...cli.Flag) []cli.Flag {
		return append(own, signFlag(), nonceFlag(), connect.APIFlag(), connect.KeyFlag(), &cli.BoolFlag{Name: "json", Usage: "print the receipt as JSON"})
	}
	const keyForms = "A KEY is a file or its text: lines of .pub files, authorized_keys or allowed_signers, RFC 4716, PEM\n" +
		"or a JSON Web Key. It can also be a fingerprint, if a topic's policy or a .pub file in the working\n" +
		"directory has the key.\n\n"
	const conditional = "The command reads the policy, changes it, and prints the result. It fails if the policy has changed\n" +
		"in between. With --key or several nodes in --api, the policy that it reads is proved. Otherwise it\n" +
		"trusts the one node, which could slip in a writer.\n\n"
	return &cli.Command{
		Name:      "topic",
		Usage:     "create and list topics, and manage their writers",
		UsageText: "abad topic create|list|show|writers|transfer|keygen [OPTIONS]",
		Description: "A topic is a named sequence of signed entries, numbered from 1. Its policy names its owner and its\n" +
			"writers, by their Ed25519 SSH keys. To write, read and prove entries, use --topic with abad submit,\n" +
			"log, get and proof.\n\n" +
			"Examples:\n   abad topic keygen billing\n   abad topic create audit --sign ~/.ssh/id_ed25519 --writer billing.pub\n" +
			"   abad submit --topic audit --sign billing 'invoice 77 paid'\n   abad log --topic audit",
		Action: func(c *cli.Context) error {
			if c.NArg() > 0 {
				return command.UnknownCommand(c.Command, c.Args().First())
			}
			return command.Hintf(command.Usagef("the subcommand is missing"), "abad help topic lists them")
		},
		Subcommands: []*cli.Command{{
			Name:      "create",
			Usage:     "create a topic",
			UsageText: "abad topic create NAME --sign FILE [--writer KEY]... [--anybody]",
			Description: "The key in --sign becomes the owner, who can always write. A name consists of a-z, 0-9 and\n" +
				"/ . - _ @ : +, and belongs to whoever uses it first. The first entry under an unused name also\n" +
				"creates a topic, to which only its owner can write.\n\n" + keyForms +
				"Example:\n   abad topic create audit --sign admin --writer billing.pub --writer hr.pub",
			Flags:  changing(keysFlag("writer", "allow this `KEY` to write: a file with public keys, or the text of one; can be repeated"), anybodyFlag()),
			Action: command.MaxArgs(1, createTopic),
		}, {
			Name:      "list",
			Usage:     "list the topics",
			UsageText: "abad topic list [OPTIONS] [PREFIX]",
			Description: "Prints one line per topic whose name begins with PREFIX: name, number of entries, and the fingerprint\n" +
				"of the owner's key, or its name in --signers. The list is not proved.\n\n" +
				"Example:\n   abad topic list names/",
			Flags:  []cli.Flag{connect.APIFlag(), connect.FreshFlag(), signersFlag(), &cli.BoolFlag{Name: "json", Usage: "print a JSON object for each topic"}},
			Action: command.MaxArgs(1, listTopics),
		}, {
			Name:      "show",
			Usage:     "show a topic's owner and writers, and their history",
			UsageText: "abad topic show [OPTIONS] NAME",
			Description: "Prints the number of entries, the policy, and who changed the policy when. With --key or several\n" +
				"nodes in --api, all of it is proved.\n\n" +
				"Example:\n   abad topic show audit",
			Flags:  []cli.Flag{connect.APIFlag(), connect.KeyFlag(), connect.FreshFlag(), signersFlag(), &cli.BoolFlag{Name: "json", Usage: "print a JSON object for the topic, and then one for each change"}},
			Action: command.MaxArgs(1, showTopic),
		}, {
			Name:      "writers",
			Usage:     "add or remove writers",
			UsageText: "abad topic writers NAME --sign FILE [--add KEY]... [--remove KEY]...",
			Description: "Only the owner can do this. The entries that a removed writer has written stay.\n\n" + keyForms + conditional +
				"Examples:\n   abad topic writers audit --sign admin --add sales.pub --remove hr.pub\n" +
				"   abad topic writers guestbook --sign admin --anybody=false",
			Flags: changing(keysFlag("add", "allow this `KEY` to write: a file with public keys, or the text of one; can be repeated"),
				keysFlag("remove", "remove this `KEY` from the writers; can be repeated"), anybodyFlag()),
			Action: command.MaxArgs(1, changeWriters),
		}, {
			Name:      "transfer",
			Usage:     "give a topic to a new owner",
			UsageText: "abad topic transfer NAME KEY --sign FILE",
			Description: "KEY is the new owner's public key. Only the new owner can undo this. The former owner can still\n" +
				"write only if it is among the writers.\n\n" + keyForms + conditional +
				"Example:\n   abad topic transfer names/example.org buyer.pub --sign registrar",
			Flags:  changing(),
			Action: command.MaxArgs(2, transferTopic),
		}, keygenCommand()},
	}
}

func anybodyFlag() cli.Flag {
	return &cli.BoolFlag{Name: "anybody", Usage: "allow every key to write, instead of a list of writers"}
}

func topicFlag(usage string) cli.Flag { return &cli.StringFlag{Name: "topic", Usage: usage} }

// topicName returns --topic, or for abad topic the first argument.
func topicName(c *cli.Context) (string, error) {
	name := c.String("topic")
	if !c.IsSet("topic") {
		if name = c.Args().First(); c.NArg() == 0 {
			return "", command.Usagef("NAME is missing")
		}
	}
	if err := topic.CheckName(name); err != nil {
		return "", command.Usagef("%w", err)
	}
	return name, nil
}

// checkTopicFlags refuses flags that need --topic without it, and those for plain values with it. A variable like
// ABAD_SIGN may be set for other commands.
func checkTopicFlags(c *cli.Context, with, without []string) error {
	for _, name := range with {
		if connect.Typed(c, name) && !c.IsSet("topic") {
			return command.Usagef("--%s needs --topic", name)
		}
	}
	for _, name := range without {
		if c.IsSet(name) && c.IsSet("topic") {
			return command.Usagef("--%s cannot be combined with --topic", name)
		}
	}
	return nil
}

func createTopic(c *cli.Context) error {
	return setPolicy(c, true, keysOf(c, "writer"), func(p *topic.Policy, known []topic.Key) error { return addWriters(c, p, known, "writer") })
}

func changeWriters(c *cli.Context) error {
	if !c.IsSet("add") && !c.IsSet("remove") && !c.IsSet("anybody") {
		return command.Usagef("--add, --remove or --anybody is missing")
	}
	return setPolicy(c, false, slices.Concat(keysOf(c, "add"), keysOf(c, "remove")), func(p *topic.Policy, known []topic.Key) error {
		removed, err := publicKeys("--remove", known, keysOf(c, "remove")...)
		if err != nil {
			return err
		}
		for _, key := range removed {
			if key == p.Owner && !slices.Contains(p.Writers, key) {
				return command.Hintf(fmt.Errorf("--remove: %s is the owner, who can always write", key.Fingerprint()), "abad topic transfer changes the owner")
			} else if !slices.Contains(p.Writers, key) {
				return command.Hintf(fmt.Errorf("--remove: %s is not in the list of writers", key.Fingerprint()), "nothing was changed; abad topic show lists the writers")
			}
		}
		p.Writers = slices.DeleteFunc(p.Writers, func(key topic.Key) bool { return slices.Contains(removed, key) })
		if err := addWriters(c, p, known, "add"); err != nil {
			return err
		}
		if i := slices.IndexFunc(removed, func(key topic.Key) bool { return slices.Contains(p.Writers, key) }); i >= 0 {
			return command.Usagef("%s is in both --add and --remove", removed[i].Fingerprint())
		}
		return nil
	})
}

// addWriters applies --anybody, and a flag with keys.
func addWriters(c *cli.Context, p *topic.Policy, known []topic.Key, flag string) error {
	added, err := publicKeys("--"+flag, known, keysOf(c, flag)...)
	if c.IsSet("anybody") {
		p.Anybody = c.Bool("anybody")
	}
	if p.Anybody && len(added) > 0 {
		return command.Hintf(command.Usagef("--%s: a topic to which anybody can write has no list of writers", flag), "--anybody=false restricts it to a list")
	} else if p.Anybody {
		p.Writers = nil
	}
	for _, key := range added {
		if !slices.Contains(p.Writers, key) {
			p.Writers = append(p.Writers, key)
		}
	}
	return err
}

func transferTopic(c *cli.Context) error {
	if c.NArg() == 1 {
		return command.Usagef("KEY, the new owner's public key, is missing")
	}
	return setPolicy(c, false, c.Args().Tail(), func(p *topic.Policy, known []topic.Key) (err error) {
		p.Owner, err = onePublicKey("KEY", known, c.Args().Get(1))
		return err
	})
}

// setPolicy replaces the policy of a new topic or of one that exists, unless somebody else does so first. change gets the keys
// that the fingerprints among keyArgs may mean.
func setPolicy(c *cli.Context, create bool, keyArgs []string, change func(p *topic.Policy, known []topic.Key) error) error {
	name, err := topicName(c)
	if err != nil {
		return err
	}
	nonce, err := givenNonce(c)
	if err != nil {
		return err
	}
	signer, me, err := loadSigner(c.Context, c)
	if err != nil {
		return err
	}
	return connect.WithTrustAnd(c, client.Config{Attempts: 1, Fresh: true}, func(node *client.Client, _ connect.Trust) (err error) {
		t := api.Topic{Policy: topic.Policy{Owner: me}}
		if !create {
			if t, err = findTopic(c, node, name); err != nil {
				return err
			}
		}
		if t.Policy.Owner != me {
			return fmt.Errorf("only the owner can change the topic %q: that is %s, and --sign is %s", name, t.Policy.Owner.Fingerprint(), me.Fingerprint())
		}
		known, err := keysOfCluster(c.Context, node, t, keyArgs)
		if err != nil {
			return err
		}
		if err := change(&t.Policy, known); err != nil {
			return err
		}
		signed, err := signEntry(c.Context, node, signer, topic.Entry{Topic: name, Nonce: nonce, Policy: &t.Policy, IfVersion: t.Version})
		if err != nil {
			return err
		}
		defer connect.SayWaiting(c.App.ErrWriter, "the cluster to decide")()
		var receipt api.TopicReceipt
		receipts, err := node.AppendSigned(c.Context, signed)
		if err == nil {
			receipt, err = receipts[0], receipts[0].Err()
		}
		if c.Bool("json") && receipt.Outcome != "" {
			err = cmp.Or(command.PrintJSON(c, receipt), err)
		}
		switch failed := errors.Is(err, topic.ErrConditionFailed); {
		case failed && create:
			return command.Hintf(fmt.Errorf("the topic %q exists already", name), "abad topic show %s shows its owner", name)
		case failed:
			return command.Hintf(fmt.Errorf("the policy of the topic %q has changed since this command read it", name), "this change was not made: check abad topic show %s, and run the command again", name)
		case errors.As(err, new(*client.UnsettledEntries)):
			return command.Hintf(fmt.Errorf("the change may still take effect: %v", errors.Unwrap(err)), "abad topic show --fresh %s shows whether it has; it is safe to run the command again", name)
		case err != nil || c.Bool("json"):
			return err
		}
		t.Name, t.Count, t.Version = name, receipt.Count, t.Version+1
		printTopic(c.App.Writer, t, nil)
		return nil
	})
}

// findTopic is [client.Client.Topic] with a hint.
func findTopic(c *cli.Context, node *client.Client, name string) (api.Topic, error) {
	t, err := node.Topic(c.Context, name)
	if errors.Is(err, client.ErrNoTopic) {
		err = command.Hintf(err, "abad topic list lists the topics")
	}
	return t, err
}

func listTopics(c *cli.Context) error {
	names, err := loadSigners(c)
	if err != nil {
		return err
	}
	return connect.WithCheckingClient(c, func(node *client.Client) error {
		none := true
		for t, err := range node.Topics(c.Context, c.Args().First()) {
			if none = false; err == nil && c.Bool("json") {
				err = command.PrintJSON(c, t)
			} else if err == nil {
				_, err = fmt.Fprintln(c.App.Writer, t.Name, t.Count, names.name(t.Policy.Owner))
			}
			if err != nil {
				return err
			}
		}
		if none && c.NArg() == 0 {
			fmt.Fprintln(c.App.ErrWriter, "abad: there are no topics yet")
		} else if none {
			fmt.Fprintf(c.App.ErrWriter, "abad: no topic's name begins with %q\n", c.Args().First())
		}
		return nil
	})
}

func showTopic(c *cli.Context) error {
	name, err := topicName(c)
	if err != nil {
		return err
	}
	names, err := loadSigners(c)
	if err != nil {
		return err
	}
	return connect.WithCheckingClient(c, func(node *client.Client) error {
		t, err := findTopic(c, node, name)
		if err != nil {
			return err
		}
		if c.Bool("json") {
			_ = command.PrintJSON(c, t) // dispatch reports a failed write
		} else {
			printTopic(c.App.Writer, t, names)
			fmt.Fprintln(c.App.Writer)
		}
		version, before := uint64(0), new(topic.Policy)
		for e, err := range node.Entries(c.Context, api.TopicQuery{Topic: name, Changes: true}) {
			if version++; err == nil && c.Bool("json") {
				err = command.PrintJSON(c, e)
			} else if err == nil {
				_, err = fmt.Fprintf(c.App.Writer, "version %d at %s, count %d, by %s\n%s", version, command.BlockTime(e.Time), e.Number, names.label(e.Writer), differences(before, e.Policy, names))
			}
			if before = e.Policy; err != nil || version == t.Version {
				return err
			}
		}
		return nil
	})
}

func printTopic(out io.Writer, t api.Topic, names signers) {
	fmt.Fprintf(out, "topic    %s\ncount    %d\nversion  %d\n", t.Name, t.Count, t.Version)
	fmt.Fprintln(out, strings.Join(roles(&t.Policy, names), "\n"))
}

// roles returns a line for each who may write.
func roles(p *topic.Policy, names signers) (lines []string) {
	if p.Owner != (topic.Key{}) {
		lines = append(lines, "owner    "+names.label(p.Owner))
	}
	for _, key := range p.Writers {
		lines = append(lines, "writer   "+names.label(key))
	}
	if p.Anybody {
		lines = append(lines, "writer   anybody")
	}
	return lines
}

// differences shows a change of the policy like a diff.
func differences(before, after *topic.Policy, names signers) (diff string) {
	only := func(sign string, in, notIn []string) {
		for _, line := range in {
			if !slices.Contains(notIn, line) {
				diff += "  " + sign + " " + line + "\n"
			}
		}
	}
	only("-", roles(before, names), roles(after, names))
	only("+", roles(after, names), roles(before, names))
	return diff
}
