package admin

import (
	"cmp"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/bft"
	"abad/internal/base/names"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/member"
	"abad/internal/member/home"
	"abad/store"
)

// keepKeyHelp names the price wherever the flag is offered.
const keepKeyHelp = "The cluster's key is rotated unless every member that approves the change passes --keep-key. With\n" +
	"--keep-key the key is reshared: only the shares change, and clients that verify proofs, beacons or\n" +
	"attestations are unaffected. This has a cost. Until the next change without --keep-key, f+1 former\n" +
	"members who kept their shares, or an attacker with f+1 old homes or copies of them, can sign for the\n" +
	"cluster and predict its randomness. So can the members of an aborted change, and the dealer who ran\n" +
	"abad init.\n\n"

const approvalHelp = "The change takes effect once the operators of n-f members have run the same command.\n\n"

func keepKeyFlag() cli.Flag {
	return &cli.BoolFlag{Name: "keep-key", Usage: "reshare: keep the cluster's public key; f+1 former members can then still sign with it"}
}

func MemberCommand() *cli.Command {
	edit := func(name, args, usage, about, example string, least, most int, change func(args []string, cards []home.Card) ([]home.Card, error)) *cli.Command {
		return &cli.Command{
			Name: name, Usage: usage, UsageText: "abad member " + name + " --home DIR [--keep-key] [--json]" + args,
			Description: about + " " + approvalHelp + keepKeyHelp + "Example:\n   " + example,
			Flags:       []cli.Flag{homeFlag(), keepKeyFlag(), command.JSONFlag()},
			Action: command.MaxArgs(most, func(c *cli.Context) error {
				if c.NArg() < least {
					return command.Usagef("missing arguments: expected%s", args)
				}
				return wantMembers(c, func(cards []home.Card) ([]home.Card, error) { return change(c.Args().Slice(), cards) })
			}),
		}
	}
	return &cli.Command{
		Name:      "member",
		Usage:     "change a running cluster's membership, or rotate its key",
		UsageText: "abad member list [OPTIONS]\nabad member add [OPTIONS] IDENTITY...\nabad member remove [OPTIONS] NODE...\nabad member replace [OPTIONS] NODE IDENTITY\nabad member rename [OPTIONS] NODE=NAME...\nabad member renew|rekey|abort [OPTIONS]\nabad member accusations [OPTIONS]",
		Description: "To approve a membership change, the operators of n-f members each run the same command on the home\n" +
			"of their running node. Compare the fingerprint that it prints: it must be the same for everyone. The\n" +
			"nodes then generate a new key together and switch to it without downtime. A new member runs abad\n" +
			"identity beforehand and abad join afterward.\n\n" +
			keepKeyHelp +
			"Example:\n   abad member replace --home alice bob erin@erin.example:7400/5f3a...",
		Flags: []cli.Flag{homeFlag(), connect.APIFlag(), command.JSONFlag()},
		Subcommands: []*cli.Command{
			{
				Name: "list", Usage: "list the members and pending membership changes", UsageText: "abad member list [--api URL | --home DIR] [--json]",
				Description: "Also shows the cluster's recent public keys, and which members have yet to approve a change. With\n" +
					"--home, it reads the files in that home instead of querying a node. This is the default subcommand\n" +
					"of abad member.\n\n" +
					"Example:\n   abad member list --api http://127.0.0.1:7501",
				Flags:  []cli.Flag{homeFlag(), connect.APIFlag(), command.JSONFlag()},
				Action: command.MaxArgs(0, showMembers),
			},
			edit("renew", "", "rotate or reshare the cluster's key",
				"Starts a new era with the same members and new key shares.",
				"abad member renew --home alice", 0, 0,
				func(_ []string, cards []home.Card) ([]home.Card, error) { return cards, nil }),
			edit("add", " IDENTITY...", "add members to the cluster",
				"IDENTITY is the line that abad identity prints for a new node, which then runs abad join.",
				"abad member add --home alice erin@erin.example:7400/5f3a...", 1, bft.MaxNodes,
				func(args []string, cards []home.Card) ([]home.Card, error) {
					for _, arg := range args {
						card, err := home.ParseCard(arg)
						if err != nil {
							return nil, err
						}
						cards = append(cards, card)
					}
					return cards, nil
				}),
			edit("remove", " NODE...", "remove members from the cluster",
				"NODE is a member's name or number, as shown by abad member list. The members after it are\n"+
					"renumbered, so repeating the command with a number removes another member. Names do not change.\n"+
					"Prefer them.",
				"abad member remove --home alice dave", 1, bft.MaxNodes,
				func(args []string, cards []home.Card) ([]home.Card, error) {
					var leave bft.IDSet
					for _, arg := range args {
						i, err := home.Names(cards).Find(arg)
						if err != nil {
							return nil, err
						}
						leave.Add(i)
					}
					var stay []home.Card
					for i, card := range cards {
						if !leave.Has(bft.ID(i)) {
							stay = append(stay, card)
						}
					}
					return stay, nil
				}),
			edit("replace", " NODE IDENTITY", "replace a member with a new node",
				"NODE is a member's name or number, as shown by abad member list. IDENTITY is the line that abad\n"+
					"identity prints for the new node, which then runs abad join.",
				"abad member replace --home alice bob erin@erin.example:7400/5f3a...", 2, 2,
				func(args []string, cards []home.Card) ([]home.Card, error) {
					i, err := home.Names(cards).Find(args[0])
					if err != nil {
						return nil, err
					}
					cards[i], err = home.ParseCard(args[1])
					return cards, err
				}),
			edit("rename", " NODE=NAME...", "give members names, or change them",
				"NODE is a member's current name or number. An empty NAME removes the name. Like every\n"+
					"membership change, this starts a new era. If any member, follower or client runs an older release,\n"+
					"upgrade it first: see docs/upgrading.md.",
				"abad member rename --home alice 0=alice 1=bob 2=carol 3=dave", 1, bft.MaxNodes, renameMembers),
			{
				Name: "rekey", Usage: "rotate this node's own key (node.key)", UsageText: "abad member rekey --home DIR [--keep-key] [--json]",
				Description: "Use this command if node.key may have been compromised. The node keeps its name, number, home and its\n" +
					"log. The output includes the command that the other members must run.\n\n" + keepKeyHelp + "Example:\n   abad member rekey --home alice",
				Flags:  []cli.Flag{homeFlag(), keepKeyFlag(), command.JSONFlag()},
				Action: command.MaxArgs(0, rekeyMember),
			},
			caCommand(),
			accusationsCommand(),
			{
				Name: "abort", Usage: "withdraw this member's approval of a pending change", UsageText: "abad member abort --home DIR",
				Description: "Deletes the pending membership change (" + home.ChangeFile + ") from this home. Other members withdraw\n" +
					"their approval by running the command on their own homes.\n\n" +
					"Example:\n   abad member abort --home alice",
				Flags: []cli.Flag{homeFlag()},
				Action: command.MaxArgs(0, func(c *cli.Context) error {
					if _, err := memberHome(c); err != nil {
						return err
					}
					return home.WriteChange(c.String("home"), nil)
				}),
			},
		},
		Action: func(c *cli.Context) error {
			if c.NArg() > 0 {
				return command.UnknownCommand(c.Command, c.Args().First())
			}
			return showMembers(c)
		},
	}
}

// memberHome reads a home. Its node may be about to get its share of a new key.
func memberHome(c *cli.Context) (*home.Home, error) {
	if c.String("home") == "" {
		return nil, command.Hintf(command.Usagef("--home is missing"), "pass --home DIR, or set ABAD_HOME")
	}
	return home.LoadWithoutShare(c.String("home"))
}

// renameMembers finds all members by the names that they had before, so two can swap theirs.
func renameMembers(args []string, cards []home.Card) ([]home.Card, error) {
	before := home.Names(cards)
	var renamed bft.IDSet
	for _, arg := range args {
		node, name, ok := strings.Cut(arg, "=")
		if !ok {
			return nil, fmt.Errorf("%.100q is not NODE=NAME", arg)
		}
		id, err := before.Find(node)
		if err != nil {
			return nil, err
		}
		if !renamed.Add(id) {
			return nil, fmt.Errorf("%s is given twice", before.Label(id))
		}
		cards[id].Name = text.Unquote(name)
	}
	return cards, nil
}

// rekeyMember puts this node in its own place, with a new key.
func rekeyMember(c *cli.Context) error {
	h, err := memberHome(c)
	if err != nil {
		return err
	}
	card, err := h.NextCard(rand.Reader)
	if err != nil {
		return err
	}
	err = wantMembers(c, func(cards []home.Card) ([]home.Card, error) {
		cards[h.Self] = card
		return cards, nil
	})
	if err == nil {
		flags := "--home DIR"
		if c.Bool("keep-key") {
			flags += " --keep-key"
		}
		fmt.Fprintf(c.App.ErrWriter, "abad: the other members must run: abad member replace %s %s %s\n", flags, cmp.Or(card.Name, strconv.Itoa(int(h.Self))), card)
	}
	return err
}

// wantMembers writes into the home what its operator wants.
func wantMembers(c *cli.Context, change func([]home.Card) ([]home.Card, error)) error {
	h, err := memberHome(c)
	if err != nil {
		return err
	}
	cards, err := change(h.Roster.Cards())
	if err != nil {
		return command.Usagef("%w", err)
	}
	var taken names.List
	for _, card := range cards { // before a name gets into a text that is parsed
		if err := taken.Add(card.Name); err != nil {
			return command.Usagef("%w", err)
		}
	}
	wants := home.Change{After: h.Roster.Hash(), Members: cards, KeepKey: c.Bool("keep-key")}
	if _, err := home.ParseChange("the new membership", wants.Encode()); err != nil {
		return command.Usagef("%w", err)
	}
	err = member.Want(h, wants, func(replaced *home.Change) error {
		if replaced != nil {
			fmt.Fprintf(c.App.ErrWriter, "abad: this replaces the change %s: only one can be pending at a time\n", replaced.Fingerprint())
		}
		return command.PrintBefore(c, "fingerprint", wants.Fingerprint())
	})
	if err != nil {
		return err
	}
	w := c.App.ErrWriter
	printMembers(w, wants, h.Roster)
	sayWhoLosesAccess(c, h, wants.Members)
	fmt.Fprintf(w, "abad: %d of the members that stay must approve this change. Compare the fingerprint above with theirs: it must be the same\n", h.Roster.Quorum().Wait())
	if len(member.Joiners(wants, h.Roster)) > 0 && c.Command.Name != "rekey" {
		fmt.Fprintf(w, "abad: each new member needs the file %s, and then runs: abad join --home DIR FILE\n", home.ChangeFile)
	}
	return nil
}

func printMembers(w io.Writer, wants home.Change, old home.Roster) {
	q, err := bft.NewQuorum(len(wants.Members))
	if err != nil {
		return
	}
	joiners := member.Joiners(wants, old)
	key := "a new key"
	if wants.KeepKey {
		key = "the same key"
	}
	fmt.Fprintf(w, "abad: era %d will have %d members, of which %d may be faulty, and %s:\n", old.Ended.Era()+1, q.All(), q.Faulty(), key)
	for i, m := range wants.Members {
		is := ""
		if id, stays := old.Index(m.Key); stays && old.Nodes[id].Name != m.Name {
			is = "  (was " + old.Label(id) + ")"
		}
		if slices.Contains(joiners, bft.ID(i)) {
			is = "  (new)"
			if slices.ContainsFunc(old.Nodes, func(n home.Node) bool { return n.Addr == m.Addr }) {
				is = "  (new key)"
			}
		}
		fmt.Fprintf(w, "abad:   %d  %s%s\n", i, m.Who(), is)
	}
	for _, m := range old.Cards() { // the numbers change, so a second "remove 0" is another member
		if !slices.ContainsFunc(wants.Members, func(next home.Card) bool { return next.Key.Equal(m.Key) || next.Addr == m.Addr }) {
			fmt.Fprintf(w, "abad:   -  %s  (leaves)\n", m.Who())
		}
	}
	if wants.KeepKey {
		fmt.Fprintf(w, "abad: any %d of the current shares can still sign with that key: wipe the homes of departing members, and all old copies of homes\n", old.Group.Threshold())
		if q.Amplify() < old.Group.Threshold() {
			fmt.Fprintf(w, "abad: as soon as enough members approve, any %d of the next members can sign with it, even if the change is aborted\n", q.Amplify())
		}
	}
}

// HomeMembers is the part of [api.Members] that a home knows without its node.
type HomeMembers struct {
	Node    bft.ID       `json:"node"`
	Era     uint64       `json:"era"`
	Needed  int          `json:"needed"`
	Members []homeMember `json:"members"`
}

type homeMember struct {
	Node bft.ID `json:"node"`
	Name string `json:"name,omitempty"`
	API  string `json:"api,omitempty"`
	Addr string `json:"addr"`
	Key  string `json:"key"`
}

// memberAt returns a member's name and address for a line of output.
func memberAt(name, addr string) string {
	return text.Printable(home.Card{Name: name, Addr: addr}.Who())
}

func (list HomeMembers) print(c *cli.Context) error {
	if c.Bool("json") {
		return command.PrintJSON(c, list)
	}
	for _, m := range list.Members {
		own := ""
		if m.Node == list.Node {
			own = "  (this node)"
		}
		fmt.Fprintf(c.App.Writer, "%d  %s%s\n", m.Node, memberAt(m.Name, m.Addr), own)
	}
	return nil
}

func showMembers(c *cli.Context) error {
	if c.String("home") == "" {
		return askMembers(c)
	}
	h, err := memberHome(c)
	if err != nil {
		return err
	}
	eras := home.Introduction{Roster: h.Roster}.Document()
	list := HomeMembers{Node: h.Self, Era: eras.Era, Needed: h.Roster.Quorum().Wait()}
	for i, m := range h.Roster.Cards() {
		list.Members = append(list.Members, homeMember{bft.ID(i), m.Name, m.URL(), m.Addr, hex.EncodeToString(m.Key)})
	}
	if err := list.print(c); err != nil {
		return err
	}
	printKeys(c.App.ErrWriter, "abad: ", eras)
	wants, err := home.ReadChange(h.Dir)
	if wants == nil || err != nil {
		return err
	}
	if wants.After != h.Roster.Hash() {
		return command.Hintf(fmt.Errorf("%s refers to an earlier membership and has no effect", home.ChangeFile), "abad member abort --home %s deletes it", text.Word(h.Dir))
	}
	fmt.Fprintf(c.App.ErrWriter, "abad: this member has approved the change %s\n", wants.Fingerprint())
	printMembers(c.App.ErrWriter, *wants, h.Roster)
	return nil
}

func JoinCommand() *cli.Command {
	return &cli.Command{
		Name:      "join",
		Usage:     "join a new node to a running cluster",
		UsageText: "abad join --home DIR [--json] FILE",
		Description: "Create the home with abad identity first. FILE is " + home.ChangeFile + " from the home of any member\n" +
			"that has approved the new node. Then start the node: it joins once enough members have approved.\n\n" +
			"Example:\n   abad join --home erin " + home.ChangeFile,
		Flags: []cli.Flag{homeFlag(), command.JSONFlag()},
		Action: func(c *cli.Context) error {
			if c.NArg() != 1 {
				return command.NotOne(c, "FILE")
			}
			if c.String("home") == "" {
				return command.Hintf(command.Usagef("--home is missing"), "abad identity creates the home")
			}
			data, err := text.Read(c.Args().First(), maxCards)
			if err != nil {
				return err
			}
			change, err := home.ParseChange(text.FileName(c.Args().First()), data)
			if err != nil {
				return command.Usagef("%w", err)
			}
			before, _ := home.LoadJoining(c.String("home")) // if the home is wrong, Join says why
			err = home.Join(c.String("home"), change)
			if errors.Is(err, home.ErrFounded) {
				return command.Hintf(err, "create a new home with abad identity")
			}
			if err != nil {
				return err
			}
			if err := command.PrintFact(c, "fingerprint", change.Fingerprint()); err != nil {
				return err
			}
			fmt.Fprintf(c.App.ErrWriter, "abad: compare the fingerprint above with that of the members, then run: abad start --home %s\n", text.Word(c.String("home")))
			if before != nil && before.Cluster != change.ID() && store.Free(before.Journal()) != nil {
				fmt.Fprintln(c.App.ErrWriter, "abad: the node is still running with the previous membership: stop it first")
			}
			suggestAccess(c)
			return nil
		},
	}
}

// askMembers shows what a node says of the members and of the changes that they want.
func askMembers(c *cli.Context) error {
	node, err := connect.NewClient(c)
	if err != nil {
		return err
	}
	defer node.Close()
	m, err := node.Members(c.Context)
	if err != nil {
		return connect.APIError(c.String("api"), err)
	}
	if c.Bool("json") {
		return command.PrintJSON(c, m)
	}
	eras, err := node.Eras(c.Context)
	if err != nil {
		return connect.APIError(c.String("api"), err)
	}
	w := tabwriter.NewWriter(c.App.Writer, 0, 0, 2, ' ', 0)
	fmt.Fprintf(w, "era %d\n", m.Era)
	for _, member := range m.Members {
		is := "down"
		if member.Up {
			is = "up"
		} else if member.Since != nil {
			is += " since " + member.Since.Local().Format("2006-01-02 15:04:05 MST")
		}
		fmt.Fprintf(w, "%d\t%s\t%s\n", member.Node, memberAt(member.Name, member.Addr), is)
	}
	fmt.Fprintln(w)
	printKeys(w, "", eras)
	if len(m.Changes) == 0 {
		fmt.Fprintln(w, "\nno membership change is pending")
	}
	for _, change := range m.Changes {
		printChange(w, change, m)
	}
	if m.Last > 0 {
		fmt.Fprintf(w, "\nthe era ends with block %d\n", m.Last)
	}
	return w.Flush()
}

// shownKeys is how many keys of a cluster abad member shows. /v1/eras has all.
const shownKeys = 5

// printKeys shows which eras had which key of the cluster, the newest first.
func printKeys(w io.Writer, prefix string, e api.Eras) {
	eras := append(slices.Clone(e.Before), api.Era{Era: e.Era, Key: e.Key})
	for shown := 0; len(eras) > 0 && shown < shownKeys; shown++ {
		last := eras[len(eras)-1]
		first := last
		for ; len(eras) > 0 && eras[len(eras)-1].Key == last.Key; eras = eras[:len(eras)-1] {
			first = eras[len(eras)-1]
		}
		key := text.Printable(fmt.Sprintf("%.16s", last.Key))
		switch {
		case shown == 0:
			fmt.Fprintf(w, "%sthe cluster has had the key %s... since era %d\n", prefix, key, first.Era)
		case first.Era == last.Era:
			fmt.Fprintf(w, "%sit had %s... in era %d\n", prefix, key, first.Era)
		default:
			fmt.Fprintf(w, "%sit had %s... in eras %d to %d\n", prefix, key, first.Era, last.Era)
		}
	}
}

func printChange(w io.Writer, c api.Change, now api.Members) {
	fmt.Fprintf(w, "\nchange %s\n%d of %d required approvals\n", text.Printable(c.Fingerprint), c.Yes, now.Needed)
	if c.KeepKey {
		fmt.Fprintln(w, "the cluster keeps its key")
	} else {
		fmt.Fprintln(w, "the cluster gets a new key")
	}
	if c.Error != "" {
		fmt.Fprintf(w, "it cannot be applied: %s\n", text.Printable(c.Error))
	}
	for i, m := range c.Members {
		is := ""
		switch {
		case m.Node == nil && slices.ContainsFunc(now.Members, func(old api.Member) bool { return old.Addr == m.Addr }):
			is = "new key"
		case m.Node == nil:
			is = "new"
		case slices.Contains(c.Wanted, *m.Node):
			is = "approved"
		default:
			is = "not yet approved"
		}
		switch {
		case m.Ready:
			is += ", ready"
		case m.Node == nil && m.Here:
			is += ", participating"
		case m.Node == nil && m.Error != "":
			is += ", not participating yet: " + text.Printable(m.Error)
		case m.Node == nil && slices.Contains(c.Wanted, now.Node) && (!c.KeepKey || c.Yes >= now.Needed): // until then the node does not look
			is += ", not participating yet"
		}
		fmt.Fprintf(w, "%d\t%s\t%s\n", i, memberAt(m.Name, m.Addr), is)
	}
	for _, m := range now.Members {
		if !slices.ContainsFunc(c.Members, func(next api.NextMember) bool { return next.Node != nil && *next.Node == m.Node || next.Addr == m.Addr }) {
			fmt.Fprintf(w, "-\t%s\tleaves\n", memberAt(m.Name, m.Addr))
		}
	}
	printWayOut(w, c, now)
}

// printWayOut says what to do if a change cannot get its approvals without members that are down.
func printWayOut(w io.Writer, c api.Change, now api.Members) {
	var down []string
	up, possible := 0, 0
	for _, m := range now.Members {
		stays := slices.ContainsFunc(c.Members, func(next api.NextMember) bool { return next.Node != nil && *next.Node == m.Node })
		if m.Up {
			up++
		}
		if stays && (m.Up || slices.Contains(c.Wanted, m.Node)) {
			possible++
		} else if stays {
			down = append(down, cmp.Or(text.Printable(m.Name), fmt.Sprint("node ", int(m.Node))))
		}
	}
	if possible >= now.Needed || len(down) == 0 || now.Last > 0 {
		return
	}
	fmt.Fprintf(w, "the change waits for the approval of a member that is down: %s\n", strings.Join(down, ", "))
	if up < now.Needed {
		fmt.Fprintf(w, "start it: no change is possible with fewer than %d members running\n", now.Needed)
		return
	}
	fmt.Fprintln(w, "start it, or if it is gone for good, replace or remove it first (abad member replace, abad member remove), and then repeat this change")
}

func RekeyCommand() *cli.Command {
	return &cli.Command{
		Name: "rekey", Usage: "deprecated: abad member rekey", Hidden: true,
		Flags: []cli.Flag{homeFlag()}, Action: command.MaxArgs(0, rekeyMember),
	}
}
