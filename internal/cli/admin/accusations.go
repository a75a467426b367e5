package admin

import (
	"cmp"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"abad/bft"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/log/health"
	"abad/internal/member/home"
	"abad/internal/node/accusation"
)

func accusationsCommand() *cli.Command {
	return &cli.Command{
		Name:      "accusations",
		Usage:     "show or clear what this node saw its peers do wrong",
		UsageText: "abad member accusations --home DIR [--clear NODE] [--json]",
		Description: "A node records a peer's violations of the protocol in its home: the first four\n" +
			"pairs of conflicting messages, and the first violation of each other kind. That\n" +
			"is less than 1 MiB per peer. The peer stays accused until you clear them.\n\n" +
			"Votes are not signed, so an accusation proves nothing to a third party.\n\n" +
			"NODE is a member's name or number, or the key that this command shows. Clearing\n" +
			"prints the records and deletes them. The node may be running or stopped.\n\n" +
			"Examples:\n   abad member accusations --home carol --json > accusations.json\n" +
			"   abad member accusations --home carol --clear dave",
		Flags: []cli.Flag{
			homeFlag(),
			&cli.StringFlag{Name: "clear", Usage: "delete the records about `NODE`"},
			&cli.BoolFlag{Name: "json", Usage: "print a JSON object, with the whole messages"},
		},
		Action: command.MaxArgs(0, showAccusations),
	}
}

// accusationsDocument is the output of `abad member accusations --json`.
type accusationsDocument struct {
	Note        string               `json:"note"`
	Accusations []accusationDocument `json:"accusations"`
}

type accusationDocument struct {
	File       string             `json:"file"`
	Key        string             `json:"key"`
	Member     bool               `json:"member"` // whether the key is still that of a member
	Error      string             `json:"error,omitempty"`
	Accusation *accusation.Record `json:"accusation,omitempty"`
}

func showAccusations(c *cli.Context) error {
	h, err := memberHome(c)
	if err != nil {
		return err
	}
	files, err := accusation.List(h.Accusations())
	if err != nil {
		return err
	}
	if c.IsSet("clear") {
		key, err := accusedKey(h.Roster, files, c.String("clear"))
		if err != nil {
			return err
		}
		if files = slices.DeleteFunc(files, func(f accusation.File) bool { return f.Key != key }); len(files) == 0 {
			return command.Hintf(fmt.Errorf("this node has no record about %q", c.String("clear")),
				"each operator clears the records of their own node; for a former member or key, pass the key")
		}
	}
	if c.Bool("json") {
		err = json.NewEncoder(c.App.Writer).Encode(documentAccusations(h.Roster, files))
	} else {
		err = printAccusations(c.App.Writer, h.Roster, files)
	}
	if err != nil {
		return err
	}
	if c.IsSet("clear") {
		if err = accusation.Clear(files); err == nil {
			fmt.Fprintln(c.App.ErrWriter, "abad: cleared; a running node notices that within a few seconds")
		}
		return err
	}
	for _, f := range files {
		if f.Err != nil {
			return command.Hintf(f.Err, "check the disk; the peer stays accused until you pass --clear")
		}
	}
	return nil
}

// accusedKey returns the key of the node that the operator means.
func accusedKey(r home.Roster, files []accusation.File, typed string) (string, error) {
	key := strings.ToLower(text.Trim(typed))
	if slices.ContainsFunc(files, func(f accusation.File) bool { return f.Key == key }) {
		return key, nil
	}
	id, err := r.Names().Find(typed)
	if err != nil {
		return "", command.Hintf(err, "for a former member, pass the key that abad member accusations shows")
	}
	return hex.EncodeToString(r.Nodes[id].Key), nil
}

// memberWith returns the member that has a key now, or -1.
func memberWith(r home.Roster, key string) bft.ID {
	return bft.ID(slices.IndexFunc(r.Nodes, func(n home.Node) bool { return hex.EncodeToString(n.Key) == key }))
}

func documentAccusations(r home.Roster, files []accusation.File) accusationsDocument {
	all := accusationsDocument{Note: health.NoProof, Accusations: []accusationDocument{}}
	for _, f := range files {
		d := accusationDocument{File: f.Path, Key: f.Key, Member: memberWith(r, f.Key) >= 0, Accusation: &f.Record}
		if f.Err != nil {
			d.Error, d.Accusation = f.Err.Error(), nil
		}
		all.Accusations = append(all.Accusations, d)
	}
	return all
}

func printAccusations(out io.Writer, r home.Roster, files []accusation.File) error {
	if len(files) == 0 {
		_, err := fmt.Fprintln(out, "this node has no record of a violation")
		return err
	}
	line := func(name string, value any) { fmt.Fprintf(out, "  %-7s %s\n", name, text.Printable(fmt.Sprint(value))) }
	for _, f := range files {
		who := "a former key of " + cmp.Or(f.Name, "a member")
		if id := memberWith(r, f.Key); id >= 0 {
			who = r.Label(id)
		}
		fmt.Fprintf(out, "%s: %s\n", text.Printable(who), f.Kind)
		line("key", f.Key)
		if f.Err != nil {
			line("error", f.Err)
			continue
		}
		line("time", f.Time.UTC().Format(time.RFC3339))
		line("in", f.Place())
		line("why", f.Why)
		if len(f.Messages) == 2 {
			line("first", f.Messages[0])
			line("second", f.Messages[1])
		}
	}
	_, err := fmt.Fprintln(out, health.NoProof)
	return err
}
