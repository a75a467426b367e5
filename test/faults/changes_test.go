package faults

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"abad/bft"
	"abad/internal/member/home"
)

// prepareChange comes before a round with a change of members, while all are back.
func (t *trial) prepareChange() {
	for _, p := range t.with(byzantine) { // or its operator would approve a change of an earlier era
		t.try("the present era at "+p.name, func(ctx context.Context) error {
			s, err := p.client.Status(ctx)
			if err == nil && s.Era != t.era {
				err = fmt.Errorf("it is in era %d", s.Era)
			}
			return err
		})
	}
	if t.workload.oldRules.Load() && !t.workload.upgrade.Load() {
		t.beginUpgrade()
	}
}

// changeMembers makes the operators want a change. It comes whenever the cluster gets to it, at the latest in [trial.awaitAll].
func (f *trouble) changeMembers() {
	args, operators, gone := []string{oneOf(f.r, "renew", "renew", "replace", "add")}, f.with(plain, fragile, byzantine), f.with(departed)
	var leaver, newcomer *process
	switch last := len(f.members) - 1; {
	case args[0] == "add" && last < len(f.Nodes):
		newcomer = f.newcomer(&args, last+1)
		f.members = append(f.members, newcomer)
	case args[0] == "add" && (len(gone) == 0 || f.members[last].role == departed):
		leaver, args = f.members[last], []string{"remove", fmt.Sprint(last)}
		f.members = f.members[:last]
	case args[0] != "renew":
		if leaver = oneOf(f.r, f.with(plain)...); len(gone) > 0 { // n-f that stay must approve
			leaver = oneOf(f.r, gone...)
		}
		args = []string{"replace", fmt.Sprint(leaver.place)}
		newcomer = f.newcomer(&args, leaver.place)
		f.members[leaver.place] = newcomer
	}
	if f.r.IntN(3) == 0 {
		args = slices.Insert(args, 1, "--keep-key")
	}
	few := f.r.IntN(2) == 0 && len(gone) == 0 && len(f.with(plain)) == len(f.members)
	if few { // the others have to follow
		operators = someOf(f.r, len(operators)-(len(operators)-1)/3, slices.DeleteFunc(operators, func(p *process) bool { return p == leaver }))
	}
	f.needEverybody(few || leaver != nil || f.rules < bft.NewestRules)
	f.want(operators, args...)
	if newcomer != nil {
		correct := operators[slices.IndexFunc(operators, func(p *process) bool { return p.role != byzantine })]
		command(f.t, "join", "--home", newcomer.home, filepath.Join(correct.home, home.ChangeFile))
	}
	if leaver != nil {
		leaver.leaves = true
	}
	f.supervise()
}

func (t *trial) needEverybody(needs bool) {
	t.needsEverybody = needs
	for _, p := range t.with(byzantine) {
		t.tellKnobs(p)
	}
}

// want runs abad member for some operators.
func (t *trial) want(operators []*process, args ...string) {
	t.note("abad member %.40s, by %s", strings.Join(args, " "), names(operators))
	for _, p := range operators {
		command(t.t, slices.Concat([]string{"member", args[0], "--home", p.home}, args[1:])...)
	}
	t.era++
}

// newcomer makes the home of a new member, and adds its card to a command line.
func (t *trial) newcomer(args *[]string, place int) *process {
	card := (&members{cluster: t.cluster}).newcomer()
	*args = append(*args, card)
	like := t.Nodes[len(t.nodes)%len(t.Nodes)]
	public, _, _ := strings.Cut(card, "/")
	s := settings{Role: plain, Retain: like.Retain, Delays: like.Delays, Sync: like.Sync}
	p := t.adopt(t.nodes[len(t.nodes)-1], fmt.Sprint("new", len(t.nodes)), s, place, public)
	p.joins = true
	t.configure(p)
	return p
}

// enteredEra takes note of a change that all correct members have made.
func (t *trial) enteredEra() {
	roster := t.roster()
	t.keys, t.rules = append(t.keys, roster.Group.PublicKey()), roster.Rules
	t.needEverybody(false)
	// An upgrade needs each member to have been seen.
	absent := slices.ContainsFunc(t.members, func(p *process) bool { return p.wasAway || p.role == departed })
	if t.rules < bft.NewestRules && !absent {
		t.violate("progress", "era %d still has protocol version %d", t.era, t.rules)
	}
	if t.workload.upgrade.Load() && t.rules > 1 {
		t.endUpgrade()
	}
}

// renewAgain is the remedy of docs/upgrading.md for a change that has kept protocol version 1. All members are back, so it has no excuse.
func (t *trial) renewAgain() {
	t.prepareChange()
	t.needEverybody(true)
	t.want(t.with(plain, fragile, byzantine), "renew")
	t.awaitAll()
	if t.rules < bft.NewestRules {
		t.violate("progress", "era %d still has protocol version %d, after a second change", t.era, t.rules)
	}
	t.total[secondUpgrades]++
}

func (t *trial) roster() home.Roster {
	roster, err := home.ReadRoster(filepath.Join(t.with(plain)[0].home, home.ClusterFile))
	t.must(err)
	return roster
}
