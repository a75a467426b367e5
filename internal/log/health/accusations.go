package health

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"abad/api"
	"abad/bft"
	"abad/internal/base/names"
)

// NoProof goes with every accusation that people are shown.
const NoProof = "votes are not signed, so an accusation proves nothing to a third party"

// Sightings has what nodes say of each other: [by][accused] is the number of invalid messages. A row can be empty.
type Sightings [][]uint64

// Accusations lists who accuses whom, by the number of the accused. If at most f nodes accuse one, they may all be lying.
func (s Sightings) Accusations(q bft.Quorum, members names.List) (list []api.Accusation) {
	for id := range q.IDs() {
		a := api.Accusation{Node: id}
		for by := range q.IDs() {
			if count := s.count(by, id); count > 0 {
				a.By, a.Faults = append(a.By, by), a.Faults+min(count, math.MaxUint64-a.Faults)
			}
		}
		if len(a.By) == 0 {
			continue
		}
		doubt, plural := ", or is falsely accused", "s"
		if len(a.By) >= q.Amplify() {
			doubt = ""
		}
		if a.Faults == 1 {
			plural = ""
		}
		a.Text = fmt.Sprintf("%s violated the protocol%s: %s counted %d invalid message%s", members.Label(id), doubt, nodeList(members, a.By), a.Faults, plural)
		list = append(list, a)
	}
	return list
}

func (s Sightings) count(by, accused bft.ID) uint64 {
	if by == accused || int(by) >= len(s) || int(accused) >= len(s[by]) {
		return 0
	}
	return s[by][accused]
}

// nodeList returns a text like "node 0", "nodes 0, 2" or "alice, node 2".
func nodeList(members names.List, list []bft.ID) string {
	var numbers, labels []string
	for _, id := range list {
		numbers, labels = append(numbers, strconv.Itoa(int(id))), append(labels, members.Label(id))
	}
	if len(list) == 1 || members.Any() {
		return strings.Join(labels, ", ")
	}
	return "nodes " + strings.Join(numbers, ", ")
}

// Spare returns how many more nodes may fail; it is negative if too many have. Those in failed have. Of an accuser and
// the accused, one is faulty too. The fewest nodes that explain everything count, so a liar who accuses all counts once.
func Spare(q bft.Quorum, failed bft.IDSet, accusations []api.Accusation) int {
	c := cover{disputes: make([]bft.IDSet, q.All()), fewest: q.All(), steps: coverSteps}
	for _, a := range accusations {
		if len(a.By) >= q.Amplify() {
			failed.Add(a.Node)
		}
		for _, by := range a.By {
			c.disputes[by].Add(a.Node)
			c.disputes[a.Node].Add(by)
		}
	}
	c.search(failed)
	return q.Faulty() - c.fewest
}

// coverSteps limits the search to some milliseconds, because liars choose its input. If they run out, the result errs
// toward fewer spares. That takes dozens of nodes in dispute.
const coverSteps = 2000

// cover finds a minimum vertex cover.
type cover struct {
	disputes      []bft.IDSet // by node
	fewest, steps int
}

func (c *cover) search(faulty bft.IDSet) {
	size := faulty.Len()
	if size >= c.fewest || c.steps == 0 {
		return
	}
	c.steps--
	open := make([]int, len(c.disputes))
	for id, with := range c.disputes {
		if !faulty.Has(bft.ID(id)) {
			open[id] = with.Union(faulty).Len() - size
		}
	}
	if id := slices.Index(open, 1); id >= 0 { // its opponent explains at least as much
		c.search(faulty.Union(c.disputes[id]))
		return
	}
	most := slices.Max(open)
	if most == 0 {
		c.fewest = size
		return
	}
	id, with := slices.Index(open, most), faulty
	with.Add(bft.ID(id))
	c.search(with)
	c.search(faulty.Union(c.disputes[id]))
}

// SpareText says what [Spare] means.
func SpareText(q bft.Quorum, spare int) string {
	switch {
	case spare < 0:
		return fmt.Sprintf("%d of %d nodes are unhealthy, and the cluster tolerates %d", q.Faulty()-spare, q.All(), q.Faulty())
	case spare == 0:
		return "no further node may fail"
	case spare == 1:
		return "1 more node may fail"
	}
	return fmt.Sprintf("%d more nodes may fail", spare)
}

// Judge adds to what the nodes say of their links what follows from it, for the node self. A peer has failed if no node has
// a link to it, or if it is idle: it says that it does not vote.
func Judge(links *api.Links, q bft.Quorum, self bft.ID, members names.List) {
	seen, linked := make(Sightings, len(links.Views)), bft.IDSet{}
	linked.Add(self)
	var failed bft.IDSet
	for by, v := range links.Views {
		if v.Idle {
			failed.Add(v.Node)
		}
		for id, l := range v.Links {
			if seen[by] = append(seen[by], l.Faults); l.Up {
				linked.Add(bft.ID(id))
			}
		}
	}
	for id := range q.IDs() {
		if !linked.Has(id) {
			failed.Add(id)
		}
	}
	links.Accusations = seen.Accusations(q, members)
	spare := Spare(q, failed, links.Accusations)
	links.Spare = &spare
}
