package admin

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/bft"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/lab"
	"abad/internal/member/home"
	"abad/internal/monitor/survey"
	"abad/internal/node/offline"
	"abad/ledger"
	"abad/store"
)

func ReopenCommand() *cli.Command {
	return &cli.Command{
		Name:      "reopen",
		Usage:     "force a restart after quorum loss (disaster recovery)",
		UsageText: "abad reopen --cluster DIR [--json]\nabad reopen --home DIR --after BLOCK",
		Description: "Use this command only if abad status reports that too many nodes have lost their stores for them to\n" +
			"recover. A forced restart discards the votes on open decisions and every block that survives on no\n" +
			"node, even if clients hold receipts for it. A restored backup is believed without confirmation by peers.\n\n" +
			"With --cluster, the command changes nothing. It queries all nodes, or reads the stores of stopped\n" +
			"ones, reports whether a forced restart is needed, and prints the commands to run, which use --after.\n" +
			"Stop all nodes, run the command for each home, and start the nodes again.\n\n" +
			"Example:\n   abad reopen --cluster cluster",
		Flags: []cli.Flag{
			homeFlag(), connect.ClusterFlag(),
			&cli.StringSliceFlag{Name: "after", Usage: "last surviving `BLOCK`, as printed by abad reopen --cluster"},
			&cli.BoolFlag{Name: "json", Usage: "with --cluster: print a JSON object for each command to run"},
		},
		Action: command.MaxArgs(0, reopen),
	}
}

func reopen(c *cli.Context) error {
	switch {
	case c.IsSet("cluster") && c.IsSet("after"):
		return command.Usagef("--cluster and --after cannot be combined: --cluster only inspects, and --after applies the restart")
	case c.IsSet("cluster"):
		return lookBeforeReopen(c)
	case c.IsSet("after"):
		return reopenHome(c)
	}
	return command.Hintf(command.Usagef("--cluster is missing"), "with --cluster, this command reports whether a forced restart is needed, and what to run")
}

// standing is the state of a node, which may be running or stopped.
type standing struct {
	offline.StoreState
	name  string
	home  string // "" if unknown
	ended bft.Ended
	eras  int   // how many of these ended before the members or the key last changed
	err   error // why the state is unknown
}

func lookBeforeReopen(c *cli.Context) error {
	targets, err := connect.ClusterTargets(c)
	if err != nil {
		return err
	}
	defer connect.CloseTargets(targets)
	homes, err := lab.Find(c.String("cluster")) // none if --cluster has URLs, or is a file
	if err != nil {
		return err
	}
	asked := survey.Ask(c.Context, targets)
	if !slices.ContainsFunc(asked.Answers, func(a survey.Answer) bool { return !connect.Unauthorized(a.Err) }) {
		return connect.APIError(asked.Answers[0].Name, asked.Answers[0].Err) // all run, so starting them is no advice
	}
	count := max(asked.Nodes(), len(targets))
	var nodes []standing
	for i, a := range asked.Answers {
		st := standing{name: a.Name, ended: a.Status.Ended, err: a.Err}
		if a.Node >= 0 {
			st.name = asked.Label(a.Node)
		}
		st.Last, st.Silent = bft.Tip{Height: a.Status.Height, Hash: a.Status.Hash}, a.Status.Silent > 0
		if st.Converted = a.Status.Converted != nil; st.Converted {
			st.Forgotten = *a.Status.Converted
		}
		if a.Err == nil {
			known, err := targets[i].Client.Eras(c.Context)
			if st.err = err; err == nil {
				st.eras, st.err = erasBeforeShares(known)
			}
		}
		if i < len(homes) {
			st.home = homes[i].Dir
		}
		if errors.Is(a.Err, survey.ErrStranger) {
			fmt.Fprintf(c.App.ErrWriter, "abad: %s: %s\n", a.Name, text.OneLine(a.Err.Error()))
		}
		if a.Err != nil && st.home != "" {
			h, err := home.Load(st.home)
			if errors.Is(err, home.ErrLeft) {
				h, err = home.LoadWithoutShare(st.home)
			}
			if err != nil {
				return err
			}
			count, st.ended, st.eras = len(h.Roster.Nodes), h.Roster.Ended, len(h.Roster.Former)
			if name := h.Roster.Nodes[h.Self].Name; name != "" {
				st.name = name
			}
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

// erasBeforeShares returns how many eras ended before the members last got new shares.
func erasBeforeShares(e api.Eras) (int, error) {
	known, err := home.ReadEras(e)
	return len(known.Roster.Former), err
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
			names = append(names, s.Names.Label(id))
		}
	}
	return names
}

// lookAtStore returns the state of a stopped node. It checks that the store fits a log
// with these ended eras.
func lookAtStore(h *home.Home, ended bft.Ended) (offline.StoreState, error) {
	return offline.CheckStore(h.Data(), ledger.Config{Cluster: h.Roster.Cluster, Roster: h.Roster.Hash(), Ended: ended}, h.First)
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
			return command.Usagef("--after: %w", err)
		}
	}
	if err := store.Free(h.Data()); err != nil {
		return err
	}
	w, old, last := c.App.ErrWriter, h.Roster.Ended, ended.Last()
	if slices.Equal(old, ended) {
		if err := acceptBackup(w, h); err != nil {
			return err
		}
		fmt.Fprintf(w, "%s already continues after block %d: start the node\n", h.Dir, last.Height)
		return nil
	}
	ran := old // the ended eras of the last era in which the node may have voted
	if h.First && len(old) > 0 {
		ran = old[:len(old)-1]
	}
	if len(ended) < len(old) || !ended.Extends(ran) {
		return command.Hintf(fmt.Errorf("%s is already in era %d, which continues after block %s", h.Dir, old.Era(), old.Last()),
			"if the other nodes are right, replace %s with their copy: the node will not vote at first", filepath.Join(h.Dir, home.ClusterFile))
	}
	st, err := lookAtStore(h, ended)
	switch {
	case errors.Is(err, ledger.ErrEra) && st.Last.Height > last.Height:
		return command.Hintf(fmt.Errorf("the node has block %d, but the log would continue after block %d: refusing to discard a block that a node still has", st.Last.Height, last.Height),
			"run abad reopen --cluster again, including this node. If the other nodes have already restarted, move %s away, and run this command again", h.Data())
	case errors.Is(err, ledger.ErrEra):
		return command.Hintf(err, "compare the command with the one that abad reopen --cluster prints")
	case err != nil:
		return err
	case st.Next:
		return command.Hintf(fmt.Errorf("the membership changed after block %d, and there was no forced restart", last.Height), "start the node: it catches up automatically")
	}
	if st.Forgotten > ended.Forgotten() {
		ended[len(ended)-1].Forgotten = min(st.Forgotten, last.Height)
		return command.Hintf(fmt.Errorf("the node has pruned the values of blocks up to %d, and all nodes must agree on what is pruned", st.Forgotten),
			"run this for every home, ending in the highest number that any of them asks for: %s", ended.Command("DIR"))
	}
	if err := h.Reopen(ended); err != nil {
		return err
	}
	if err := acceptBackup(w, h); err != nil {
		return err
	}
	fmt.Fprintf(w, "%s continues after block %d, in era %d: start the node once this has been run for every home\n", h.Dir, last.Height, ended.Era())
	return nil
}

// acceptBackup makes a node believe a restored backup, which no peers may be left to confirm.
func acceptBackup(w io.Writer, h *home.Home) error {
	was, err := offline.AcceptBackup(h.Data())
	if was && err == nil {
		fmt.Fprintf(w, "%s now believes its restored backup without confirmation: if you do not trust the backup's source, move it away\n", h.Data())
	}
	return errors.Join(err, h.ChownStore())
}

// outlook describes what remains of a log, and whether the nodes can continue it.
type outlook struct {
	quorum  bft.Quorum
	ended   bft.Ended // ended eras of the log, from the node that knows most of them
	last    bft.Tip   // the last remaining block
	forgot  uint64    // the last block whose values some node does not know any more
	having  []string  // names of the nodes that have this block
	homes   []string  // homes of all nodes on this machine
	lost    []string  // names of the nodes that lost their stores
	old     int       // how many of these have only been converted
	apart   []string  // names of the nodes in another era
	away    []string  // homes of the nodes in another era
	late    []string  // names of the nodes that missed a change of the members; they follow by themselves
	unknown []string  // names of the nodes whose state is unknown, with the reason
	left    int       // number of nodes that were not asked
	unasked []string  // names of the nodes that are running but were not asked
}

func newOutlook(quorum bft.Quorum, nodes []standing, unasked []string) outlook {
	o := outlook{quorum: quorum, left: quorum.All() - len(nodes), unasked: unasked}
	eras := 0
	for _, st := range nodes {
		if st.err == nil && len(st.ended) > len(o.ended) {
			o.ended, eras = st.ended, st.eras
		}
	}
	for _, st := range nodes {
		missed := st.err == nil && len(st.ended) < eras // its home cannot go on with the old share
		if st.home != "" && !missed {
			o.homes = append(o.homes, st.home)
		}
		switch {
		case missed:
			o.late = append(o.late, st.name)
		case st.err != nil:
			o.unknown = append(o.unknown, fmt.Sprintf("%s (%v)", st.name, st.err))
			continue
		case !slices.Equal(st.ended, o.ended):
			o.apart = append(o.apart, st.name)
			if st.home != "" {
				o.away = append(o.away, st.home)
			}
		case st.Silent:
			o.lost = append(o.lost, st.name)
			if st.Converted {
				o.old++
			}
		}
		if !o.fits(st) {
			continue
		}
		o.forgot = max(o.forgot, st.Forgotten)
		if st.Last.Height > o.last.Height {
			o.last, o.having = st.Last, nil
		}
		if st.Last == o.last {
			o.having = append(o.having, st.name)
		}
	}
	return o
}

// fits reports whether the blocks of a node belong to the log. The node may not know
// yet that its era has ended.
func (o outlook) fits(st standing) bool {
	if slices.Equal(st.ended, o.ended) {
		return true
	}
	if !o.ended.Extends(st.ended) {
		return false
	}
	end := o.ended[len(st.ended)]
	return st.Last.Height < end.Height || st.Last.Height == end.Height && st.Last.Hash == end.Hash
}

// advise prints the commands that reopen the log, or returns an error that says why it
// must not be reopened.
func (o outlook) advise(c *cli.Context) error {
	may, dark := o.quorum.Faulty(), len(o.unknown)+o.left
	why := fmt.Sprintf("%d of %d nodes have lost their stores, and the cluster tolerates %d", len(o.lost), o.quorum.All(), may)
	if o.left > 0 {
		why += fmt.Sprintf("; %d were not asked", o.left)
	}
	start := o.ended.Last()
	if o.last.Height < start.Height {
		why = fmt.Sprintf("the log continues after block %d, and no node that was asked has it", start.Height)
	}
	w := c.App.ErrWriter
	if len(o.late) > 0 {
		fmt.Fprintf(w, "%s missed a membership change. Do not run the command for these homes: start their nodes once the cluster is working, and those that are still members catch up automatically\n", strings.Join(o.late, ", "))
	}
	switch {
	case len(o.lost)+dark > may || o.last.Height < start.Height: // the log must be reopened
	case len(o.apart) > 0:
		fmt.Fprintf(w, "the forced restart after block %d has not been applied to %s yet: stop them, run this for the home of each, and start them:\n", start.Height, strings.Join(o.apart, ", "))
		return printLines(c, o.ended, o.away)
	case len(o.lost) == 0:
		return fmt.Errorf("not needed: no node has lost its store")
	default:
		return fmt.Errorf("not needed: %s: they recover automatically", why)
	}
	if silent := append(slices.Clone(o.unknown), o.unasked...); len(silent) > 0 || o.left > may {
		if len(silent) > 0 {
			why += ". State unknown for " + strings.Join(silent, ", ")
		}
		return command.Hintf(fmt.Errorf("%s", why),
			"start all nodes, including those without a store, and query all of them: the log may continue without a forced restart. If --cluster is a list of URLs, you can omit nodes whose machines are permanently lost")
	}
	next := append(slices.Clone(o.ended), o.last)
	next[len(next)-1].Forgotten = min(o.forgot, o.last.Height)
	if err := next.Check(); err != nil {
		return err
	}
	if len(o.lost) > 0 {
		why += ": " + strings.Join(o.lost, ", ")
	}
	whole := o.old == o.quorum.All()
	if whole {
		why = "the stores are from the first release, which used a different protocol"
	}
	fmt.Fprintln(w, why)
	if whole {
		fmt.Fprintf(w, "the last block is %d, at %s\n", o.last.Height, strings.Join(o.having, ", "))
	} else if o.last.Height > 0 {
		fmt.Fprintf(w, "the last surviving block is %d, at %s; all later blocks are lost, even if clients have receipts for them\n", o.last.Height, strings.Join(o.having, ", "))
	} else {
		fmt.Fprintln(w, "no block survives: the log starts from scratch, even if clients have receipts")
	}
	if forgotten := next.Last().Forgotten; forgotten > 0 {
		fmt.Fprintf(w, "some nodes have pruned the values up to block %d: resubmitting one of them is not detected as a duplicate\n", forgotten)
	}
	fmt.Fprintln(w, "to continue, stop all nodes, run this for the home of each, and start them:")
	return printLines(c, next, o.homes)
}

// printLines prints the command for each home, or a single one if the homes are on
// other machines.
func printLines(c *cli.Context, ended bft.Ended, homes []string) error {
	if len(homes) == 0 {
		homes = []string{"DIR"}
	}
	for _, dir := range homes {
		if err := command.PrintFact(c, "command", ended.Command(text.Word(dir))); err != nil {
			return err
		}
	}
	return nil
}
