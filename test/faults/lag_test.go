package faults

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"abad/bft"
)

// A node that votes ahead seconds headers that it cannot check, so a liar can get an old batch past the nodes that remember it.
// Catching up takes only moments, and the other faults almost never meet that.
var lagFault = fault{name: "lag", part: outageFault.part, inject: (*trouble).lag, needs: byzantine}

// drawLag gives some plans that attack: the liars replay a batch that blocks have no room for, and only then depart.
// It has its own random numbers, so a seed draws the same other faults. The departure gets a round of its own.
func (p *plan) drawLag() {
	r := rand.New(rand.NewPCG(p.Seed, 7))
	last := p.Rounds[len(p.Rounds)-1]
	at := slices.IndexFunc(last.Steps, func(s step) bool { return s.Fault == departureFault.name })
	if at < 0 || p.Rules < bft.NewestRules || !p.forgets() || !lagFault.possible(*p) || r.IntN(2) == 0 {
		return
	}
	for i, s := range p.Nodes {
		p.Nodes[i].Lies.HugeBatch = isByzantine(s)
	}
	departure, number := last.Steps[at], p.steps()-len(last.Steps)+at
	departure.moment = moment{At: outageEnds}
	*p = p.without(number, number+1)
	if len(p.Rounds) > 0 {
		p.Rounds[len(p.Rounds)-1].Calm = true
	}
	p.Rounds = append(p.Rounds, round{Steps: append(drawSteps(r, []fault{lagFault}), departure)})
}

// lag keeps a node down for some blocks, and does not let it fetch them for a while after its return. In the end all nodes restart.
func (f *trouble) lag() {
	p := oneOf(f.r, f.with(plain, fragile)...)
	f.note("keep %s down", p.name)
	start := f.hold(down, p)
	f.grow(3 * f.Window)
	f.withholdBlocks(true)
	f.note("%s returns, and gets no blocks", p.name)
	start()
	for _, liar := range f.with(byzantine) { // it replays when it makes a batch
		v := f.workload.newValue(f.r)
		f.background.Go(func() { briefly(func(ctx context.Context) error { return f.workload.sendNew(ctx, liar.target, v) }) })
	}
	turns := len(f.members) * f.Window // in so many blocks each member can list one batch of any size
	f.grow(turns + f.r.IntN(turns))
	f.endOutage()
	f.note("the lag of %s ends", p.name)
	f.withholdBlocks(false)
	f.pause(0, 2*time.Second)
	f.note("kill %s", names(f.members))
	f.hold(down, f.members...)()
}

func (t *trial) withholdBlocks(on bool) {
	t.withholdsBlocks = on
	for _, p := range t.members {
		t.tellKnobs(p)
	}
}

// grow makes so many blocks. The liars can prevent that while a node is down, so it gives up after a while.
func (f *trouble) grow(blocks int) {
	wanted := f.end().Block + uint64(blocks)
	f.workload.wanted.Store(wanted)
	for late := time.Now().Add(5 * time.Second); time.Now().Before(late) && f.end().Block < wanted; {
		f.sleep(short / 10)
	}
}
