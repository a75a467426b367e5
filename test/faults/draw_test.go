package faults

import (
	"math/rand/v2"
	"slices"
	"time"

	"abad/bft"
	"abad/internal/node/wire"
	"abad/internal/testing/knobs"
	"abad/ledger"
)

// drawPlan gives every eighth seed seven nodes. Each has only some kinds of faults and of operations, because a rare path needs a
// run in which nothing else interrupts it (swarm testing, Groce et al., 2012).
func drawPlan(seed uint64) plan {
	r, n := rand.New(rand.NewPCG(seed, 0)), 4
	if seed%8 == 7 {
		n = 7
	}
	p := plan{Seed: seed, Rules: bft.NewestRules, Window: oneOf(r, 2, 4, 4, ledger.DefaultEpochs)}
	p.Rules = oneOf(r, 1, 2, 2, p.Rules, p.Rules, p.Rules, p.Rules, p.Rules) // the first change of members brings the newest ones
	p.drawLimits(r)
	p.drawNodes(r, n)
	p.drawLoad(r)
	p.drawRounds(r)
	p.drawDiskErrors()
	p.drawLag()
	return p
}

// drawLimits mostly makes the log forget, again and again.
func (p *plan) drawLimits(r *rand.Rand) {
	if r.IntN(5) == 0 {
		return
	}
	p.Limits = ledger.Limits{
		Blocks: p.Window + oneOf(r, 4, 20, 50), Values: oneOf(r, 60, 200, 2000) + 8*p.Window,
		Span: oneOf[uint64](r, 20, 300, 1000), Uncertified: oneOf(r, 4, 16, 0),
	}
	if r.IntN(2) == 0 { // a start reads so few blocks that headers can be pruned
		p.Window = min(p.Window, 4)
		p.Limits.Blocks, p.Limits.Span, p.Limits.Uncertified = p.Window+4, 10, oneOf(r, 4, 8)
	}
	p.Limits.Skew = p.Limits.Span * ledger.MaxSkew / ledger.MemorySpan
}

func (p *plan) drawNodes(r *rand.Rand, n int) {
	pruners, longest := r.Perm(n)[:oneOf(r, 0, 1+r.IntN(n-1), n-1, n, n, n, n)], oneOf[time.Duration](r, 1, 5, 5, 20)*time.Millisecond
	retention := oneOf[uint64](r, 1, 2, 5, 5)
	for i := range n {
		s := settings{
			Role: plain, BatchTarget: oneOf(r, 0, 0, 1000), Quota: oneOf(r, 0, 0, 0, 64<<20), Scrub: oneOf(r, 0, 0, 0, time.Minute),
			Sync: oneOf[time.Duration](r, 0, 0, 1, 4) * time.Millisecond / 2, Busy: oneOf(r, 0, 0, 0, 1.0),
		}
		if slices.Contains(pruners, i) {
			s.Retain = drawRetention(r, retention)
		}
		if p.Rules >= 2 && r.IntN(4) == 0 {
			s.Clock = between(r, -time.Second, time.Second).Round(time.Millisecond)
		}
		for range n {
			s.Delays = append(s.Delays, between(r, longest/4, longest).Round(10*time.Microsecond))
		}
		p.Nodes = append(p.Nodes, s)
	}
	for _, i := range r.Perm(n)[:(n-1)/3] {
		switch s := &p.Nodes[i]; oneOf(r, plain, fragile, fragile, byzantine, byzantine) {
		case fragile:
			s.Role, s.Scrub = fragile, oneOf(r, 0, 10*time.Second)
		case byzantine:
			s.Role, s.Lies = byzantine, drawLies(r)
		}
	}
	if p.prunes() {
		p.Age = oneOf[uint64](r, 0, 2*leastRetain, 2*leastHeaders)
		p.Follower.Blocks = oneOf[uint64](r, 0, 0, 0, 2*leastRetain)
	}
}

func drawRetention(r *rand.Rand, longest uint64) retention {
	return retention{
		Blocks: leastRetain * oneOf(r, 1, 1, longest), Headers: oneOf[uint64](r, 0, leastHeaders), Anyway: r.IntN(3) == 0,
		Bytes: oneOf(r, 0, 0, 0, 0, 0, 50_000), Age: oneOf(r, 0, 0, 0, 0, 0, 5*time.Second),
	}
}

// requestKinds is more than package wire has.
const requestKinds = wire.AskTokenLists + 8

// drawLies has a node treat some kinds of requests badly, or none.
func drawLies(r *rand.Rand) knobs.Lies {
	lies := knobs.Lies{Answers: map[byte]knobs.Lie{}, NoBatches: r.IntN(5) == 0, OldBatches: r.IntN(5) == 0}
	ways := someOf(r, 1+r.IntN(2), []knobs.Lie{knobs.Refuse, knobs.Deny, knobs.Ignore, knobs.Delay, knobs.Garble})
	share := oneOf(r, 0, 0.2, 0.5, 0.5, 0.8)
	for kind := range requestKinds {
		if r.Float64() < share {
			lies.Answers[kind] = oneOf(r, ways...)
		}
	}
	return lies
}

func (p *plan) drawLoad(r *rand.Rand) {
	p.Pace, p.Tokens = oneOf[time.Duration](r, 10, 25, 25, 60, 60)*time.Duration(len(p.Nodes))*time.Millisecond, r.IntN(3) == 0
	for _, o := range slices.Concat(logClients.operations, topicClients.operations) {
		if o.kind == submitKind || r.IntN(2) == 0 && (o.kind != manyNamesKind || r.IntN(3) == 0) {
			p.Load = append(p.Load, o.kind)
		}
	}
}

// drawRounds puts the departure into one of the last two rounds, so that f nodes leave while others have their troubles.
func (p *plan) drawRounds(r *rand.Rand) {
	var kinds, possible []fault
	for _, f := range faults {
		if f.possible(*p) {
			possible = append(possible, slices.Repeat([]fault{f}, f.weight)...)
		}
	}
	for range 3 + r.IntN(5) {
		kinds = append(kinds, oneOf(r, possible...))
	}
	add := func(drawn []fault) {
		if len(drawn) > 0 {
			p.Rounds = append(p.Rounds, round{drawSteps(r, drawn), r.IntN(3) > 0})
		}
	}
	for range r.IntN(3) {
		add(drawFaults(r, p.affordable(kinds)))
	}
	kinds = slices.DeleteFunc(kinds, func(f fault) bool { return f.part == everything })
	last := drawFaults(r, kinds)
	add(slices.Insert(last, max(r.IntN(len(last)+1), r.IntN(len(last)+1)), departureFault))
	if r.IntN(2) == 0 {
		add(drawFaults(r, p.affordable(kinds)))
	}
}

// affordable leaves out the outage if the plan has one already: it takes hundreds of blocks.
func (p *plan) affordable(kinds []fault) []fault {
	had := slices.ContainsFunc(p.Rounds, func(r round) bool { return r.has(outageFault) })
	return slices.DeleteFunc(slices.Clone(kinds), func(f fault) bool { return had && f.name == outageFault.name })
}

// drawFaults returns up to four for a round. An outage takes longest, and comes first.
func drawFaults(r *rand.Rand, kinds []fault) (drawn []fault) {
	for _, f := range someOf(r, 1+r.IntN(4), kinds) {
		switch {
		case f.part == everything:
			return []fault{f}
		case slices.ContainsFunc(drawn, func(other fault) bool { return other.part == f.part }):
		case f.name == outageFault.name:
			drawn = slices.Insert(drawn, 0, f)
		default:
			drawn = append(drawn, f)
		}
	}
	return drawn
}

// drawSteps gives each fault a moment, more often an event that an earlier one brings about.
func drawSteps(r *rand.Rand, drawn []fault) (steps []step) {
	var caused, latest []knobs.Event
	for _, f := range drawn {
		events := []knobs.Event{"", "", knobs.Write, knobs.Write, knobs.Pruning}
		if len(caused) > 0 {
			events = oneOf(r, events, caused, latest, latest)
		}
		steps = append(steps, step{f.name, uint64(r.Uint32()), drawMoment(r, oneOf(r, events...))})
		if len(f.causes) > 0 {
			caused, latest = append(caused, f.causes...), f.causes
		}
	}
	return steps
}

func oneOf[T any](r *rand.Rand, list ...T) T { return list[r.IntN(len(list))] }

// someOf returns so many elements, or all if there are fewer.
func someOf[T any](r *rand.Rand, count int, list []T) (some []T) {
	for _, i := range r.Perm(len(list))[:min(count, len(list))] {
		some = append(some, list[i])
	}
	return some
}

func between(r *rand.Rand, least, most time.Duration) time.Duration {
	return least + time.Duration(r.Int64N(int64(most-least)+1))
}
