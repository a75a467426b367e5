package main

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/bft"
	"abad/internal/home"
	"abad/internal/lab"
	"abad/internal/node"
	"abad/internal/survey"
	"abad/ledger"
	"abad/store"
)

func reopenCommand() *cli.Command {
	return &cli.Command{
		Name:      "reopen",
		Usage:     "continue the log when too many nodes have lost their stores",
		UsageText: "abad reopen --cluster DIR\nabad reopen --home DIR/node0 --after BLOCK",
		Description: "Use this only if abad status says that nodes are silent for ever. It costs the blocks that no\n" +
			"node has any more, even if clients have receipts for them, and the votes on open decisions.\n\n" +
			"With --cluster it changes nothing. It asks all nodes, or reads the stores of stopped ones, says\n" +
			"whether you need to reopen the log, and prints the lines to run. Those have --after: stop all\n" +
			"nodes, run the line for the home of each, and start them.\n\n" +
			"Example:\n   abad reopen --cluster cluster",
		Flags: []cli.Flag{
			homeFlag(), clusterFlag(),
			&cli.StringSliceFlag{Name: "after", Usage: "the last `BLOCK` that is left, as abad reopen --cluster prints it"},
		},
		Action: reopen,
	}
}

func reopen(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	switch {
	case c.IsSet("cluster") && c.IsSet("after"):
		return usagef("--cluster looks and --after acts: one at a time")
	case c.IsSet("cluster"):
		return lookBeforeReopen(c)
	case c.IsSet("after"):
		return reopenHome(c)
	}
	return hintf(usagef("--cluster is missing"), "with it this command says whether the log has to be reopened, and with which line")
}

// standing is the state of a node, which may be running or stopped.
type standing struct {
	node.StoreState
	name  string
	home  string // "" if unknown
	ended bft.Ended
	eras  int   // how many of these ended before the members or the key last changed
	err   error // why the state is unknown
}

func lookBeforeReopen(c *cli.Context) error {
	targets, err := clusterTargets(c)
	if err != nil {
		return err
	}
	defer closeTargets(targets)
	homes, err := lab.Find(c.String("cluster")) // none if --cluster has URLs
	if err != nil {
		return err
	}
	asked := survey.Ask(c.Context, targets)
	count := max(asked.Nodes(), len(targets))
	var nodes []standing
	for i, a := range asked.Answers {
		st := standing{name: a.Name, ended: a.Status.Ended, err: a.Err}
		if a.Node >= 0 {
			st.name = fmt.Sprint("node ", a.Node)
		}
		st.Last, st.Silent = bft.Tip{Height: a.Status.Height, Hash: a.Status.Hash}, a.Status.Silent > 0
		if st.Converted = a.Status.Converted != nil; st.Converted {
			st.Forgotten = *a.Status.Converted
		}
		if a.Err == nil {
			known, err := targets[i].Client.Eras(c.Context)
			st.eras, st.err = erasBeforeKey(known), err
		}
		if i < len(homes) {
			st.home = homes[i].Dir
		}
		if errors.Is(a.Err, survey.ErrStranger) {
			fmt.Fprintf(c.App.ErrWriter, "abad: %s: %v\n", a.Name, a.Err)
		}
		if a.Err != nil && st.home != "" {
			h, err := home.Load(st.home)
			if err != nil {
				return err
			}
			count, st.ended, st.eras = len(h.Roster.Nodes), h.Roster.Ended, len(h.Roster.Former)
			st.StoreState, st.err = lookAtStore(h, st.ended)
		}
		nodes = append(nodes, st)
	}
	quorum, err := bft.NewQuorum(count)
	if err != nil {
		return err
	}
	return newOutlook(quorum, nodes, unasked(asked)).advise(c)
}

// erasBeforeKey returns how many eras ended before the key last changed.
func erasBeforeKey(e api.Eras) int {
	count := 0
	for i, before := range e.Before {
		if before.Key != e.Key {
			count = i + 1
		}
	}
	return count
}

// unasked returns the names of running nodes that were not asked. Others have links to
// them.
func unasked(s survey.Survey) (names []string) {
	asked, linked := map[bft.ID]bool{}, map[bft.ID]bool{}
	for _, a := range s.Answers {
		if a.Node >= 0 {
			asked[bft.ID(a.Node)] = true
		}
		for _, p := range a.Status.Peers {
			linked[p.Node] = linked[p.Node] || p.Up
		}
	}
	for _, id := range slices.Sorted(maps.Keys(linked)) {
		if linked[id] && !asked[id] {
			names = append(names, fmt.Sprint("node ", id))
		}
	}
	return names
}

// lookAtStore returns the state of a stopped node. It checks that the store fits a log
// with these ended eras.
func lookAtStore(h *home.Home, ended bft.Ended) (node.StoreState, error) {
	there, err := store.Exists(h.Data())
	if !there || err != nil {
		return node.StoreState{Silent: !h.First}, err
	}
	st, err := node.CheckStore(h.Data(), ledger.Config{Cluster: h.Roster.Cluster, Roster: h.Roster.Hash(), Ended: ended}, h.First)
	return st, errors.Join(err, h.Settle())
}

// reopenHome moves the home of a stopped node to another era.
func reopenHome(c *cli.Context) error {
	h, err := loadHome(c)
	if err != nil {
		return err
	}
	ended := make(bft.Ended, len(c.StringSlice("after")))
	for i, text := range c.StringSlice("after") {
		if err := ended[i].UnmarshalText([]byte(text)); err != nil {
			return usagef("--after: %w", err)
		}
	}
	if err := store.Free(h.Data()); err != nil {
		return err
	}
	w, old, last := c.App.ErrWriter, h.Roster.Ended, ended.Last()
	if slices.Equal(old, ended) {
		fmt.Fprintf(w, "%s goes on after block %d already: start the node\n", h.Dir, last.Height)
		return nil
	}
	ran := old // the ended eras of the last era in which the node may have voted
	if h.First && len(old) > 0 {
		ran = old[:len(old)-1]
	}
	if len(ended) < len(old) || !ended.Extends(ran) {
		return hintf(fmt.Errorf("%s is in era %d already, which goes on after block %s", h.Dir, old.Era(), old.Last()),
			"if the other nodes are right, put their %s in the place of this one: the node will be silent at first", filepath.Join(h.Dir, home.ClusterFile))
	}
	st, err := lookAtStore(h, ended)
	switch {
	case errors.Is(err, ledger.ErrEra) && st.Last.Height > last.Height:
		return hintf(fmt.Errorf("the node has block %d, and the log would go on after block %d: nothing is given up that a node still has", st.Last.Height, last.Height),
			"run abad reopen --cluster again, with this node among the others. If they have gone on already, move %s away, and run this line again", h.Data())
	case errors.Is(err, ledger.ErrEra):
		return hintf(err, "compare the line with the one that abad reopen --cluster gives")
	case err != nil:
		return err
	case st.Next:
		return hintf(fmt.Errorf("the members have changed after block %d, and the log was not reopened", last.Height), "start the node: it follows the others by itself")
	}
	if st.Forgotten > ended.Forgotten() {
		ended[len(ended)-1].Forgotten = min(st.Forgotten, last.Height)
		return hintf(fmt.Errorf("the node does not know the values of blocks up to %d any more, and all nodes must remember the same", st.Forgotten),
			"run this for all homes, with the highest last number that one of them asks for: %s", ended.Command("DIR"))
	}
	if err := h.Reopen(ended); err != nil {
		return err
	}
	fmt.Fprintf(w, "%s goes on after block %d, in era %d: start the node when all homes do\n", h.Dir, last.Height, ended.Era())
	return nil
}
