package main

import (
	"fmt"
	"io"
	"slices"
	"text/tabwriter"

	"github.com/urfave/cli/v2"

	"abad/api"
)

// askMembers shows what a node says of the members and of the changes that they want.
func askMembers(c *cli.Context) error {
	node, err := newClient(c)
	if err != nil {
		return err
	}
	defer node.Close()
	m, err := node.Members(c.Context)
	if err != nil {
		return apiError(c.String("api"), err)
	}
	eras, err := node.Eras(c.Context)
	if err != nil {
		return apiError(c.String("api"), err)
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
		fmt.Fprintf(w, "%d\t%s\t%s\n", member.Node, plain([]byte(member.Addr)), is)
	}
	fmt.Fprintln(w)
	printKeys(w, "", eras)
	if len(m.Changes) == 0 {
		fmt.Fprintln(w, "\nnobody wants a change")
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
		key := plain(fmt.Appendf(nil, "%.16s", last.Key))
		switch {
		case shown == 0:
			fmt.Fprintf(w, "%sthe cluster has the key %s... since era %d\n", prefix, key, first.Era)
		case first.Era == last.Era:
			fmt.Fprintf(w, "%sit had %s... in era %d\n", prefix, key, first.Era)
		default:
			fmt.Fprintf(w, "%sit had %s... in eras %d to %d\n", prefix, key, first.Era, last.Era)
		}
	}
}

func printChange(w io.Writer, c api.Change, now api.Members) {
	fmt.Fprintf(w, "\nchange %s\n%d of %d needed members want it\n", plain([]byte(c.Fingerprint)), c.Yes, now.Needed)
	if c.KeepKey {
		fmt.Fprintln(w, "the cluster keeps its key")
	} else {
		fmt.Fprintln(w, "the cluster gets a new key")
	}
	if c.Error != "" {
		fmt.Fprintf(w, "it cannot be made: %s\n", plain([]byte(c.Error)))
	}
	for i, m := range c.Members {
		is := ""
		switch {
		case m.Node == nil && slices.ContainsFunc(now.Members, func(old api.Member) bool { return old.Addr == m.Addr }):
			is = "new key"
		case m.Node == nil:
			is = "new"
		case slices.Contains(c.Wanted, *m.Node):
			is = "wants it"
		default:
			is = "does not want it yet"
		}
		switch {
		case m.Ready:
			is += ", is ready"
		case m.Node == nil && m.Here:
			is += ", is here"
		case m.Node == nil && m.Error != "":
			is += ", is not here yet: " + plain([]byte(m.Error))
		case m.Node == nil && slices.Contains(c.Wanted, now.Node):
			is += ", is not here yet"
		}
		fmt.Fprintf(w, "%d\t%s\t%s\n", i, plain([]byte(m.Addr)), is)
	}
	for _, m := range now.Members {
		if !slices.ContainsFunc(c.Members, func(next api.NextMember) bool { return next.Node != nil && *next.Node == m.Node || next.Addr == m.Addr }) {
			fmt.Fprintf(w, "-\t%s\tleaves\n", plain([]byte(m.Addr)))
		}
	}
}
