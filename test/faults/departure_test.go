package faults

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"abad/internal/testing/knobs"
)

// In the last phase of a trial, f nodes stay dead, mute or lying for good. The others must keep all promises without them.

// What becomes of a departed node. A tally has these.
const (
	dead  = "dead for good"
	mute  = "mute for good"
	lying = "lying for good"
)

// depart begins the last phase.
func (f *trouble) depart() {
	if f.needsEverybody {
		f.until("the end of the era to be scheduled", f.endIsScheduled)
	}
	victims := chooseDeparting(f.r, f.members)
	for _, p := range f.with(fragile) { // the f are chosen
		p.role = plain
	}
	for _, p := range victims {
		p.role = departed
		for _, to := range append(p.guests, p.target) {
			to.faulty.Store(true)
		}
	}
	mend := func() {}
	if f.moment.At != knobs.LastBlock && f.r.IntN(4) > 0 {
		mend = f.lastWords(victims)
	}
	for _, p := range victims {
		fate := oneOf(f.r, dead, dead, mute, lying)
		switch fate {
		case dead:
			f.hold(down, p)
		case mute:
			p.Lies = knobs.Lies{NoVotes: true, NoBatches: true, Answers: map[byte]knobs.Lie{}}
			for kind := range requestKinds {
				p.Lies.Answers[kind] = knobs.Ignore
			}
		case lying:
			p.Lies = drawLies(f.r)
			p.Lies.NoVotes = f.r.IntN(2) == 0
			f.note("%s lies: %+v", p.name, p.Lies)
		}
		f.note("%s is %s", p.name, fate)
		f.total[fate]++
		f.tellKnobs(p)
	}
	if f.r.IntN(2) == 0 { // otherwise each is heard by one peer only, for good
		mend()
	}
}

// chooseDeparting returns f members. Among them are all that count as faulty already.
func chooseDeparting(r *rand.Rand, members []*process) []*process {
	sparesAbsent := r.IntN(4) > 0 // so that they return to a cluster that needs them
	rank := func(p *process) int {
		switch {
		case p.role == byzantine, p.recovering, p.damaged:
			return 0
		case p.joins: // the change would wait for it
			return 3
		case p.isAway() && sparesAbsent:
			return 2
		}
		return 1
	}
	order := someOf(r, len(members), members)
	slices.SortStableFunc(order, func(a, b *process) int { return rank(a) - rank(b) })
	return order[:(len(members)-1)/3]
}

// endIsScheduled returns nil if the pending change needs no more approvals.
func (t *trial) endIsScheduled() error {
	for _, p := range t.with(plain) {
		if bytes.Contains(p.unread(new(p.checked)), []byte("the end of the era is scheduled")) {
			return nil
		}
	}
	return errors.New("no node has logged it")
}

// checkPruning wants each correct node to hold at most twice its retention, although a departed peer may never fetch the rest.
func (t *trial) checkPruning() {
	const longestLease = 10 * time.Minute // of a snapshot
	for _, p := range t.with(plain, fragile) {
		end, most := t.end().Block, 2*p.Retain.Blocks+leastRetain
		if p.prunes() && end > most {
			t.awaitWith(t.tick, longestLease+patience, "pruning at "+p.name, func() error { return prunedPast(end-most, []*process{p}) })
		}
	}
}

// mostDelays bounds the median latency in the end. A delay is that of the slowest link, and a write to the slowest disk.
const mostDelays = 20

// checkLatency needs simulated time, in which processors take none.
func (t *trial) checkLatency() {
	var link, disk time.Duration
	for _, s := range t.Nodes {
		link, disk = max(link, slices.Max(s.Delays)), max(disk, s.Sync)
	}
	var took []time.Duration
	for r, correct := rand.New(rand.NewPCG(t.Seed, 5)), t.with(plain, fragile); len(took) < 11; {
		// A client uses a height for a second, which a real log remembers. With small limits its id would expire, and cost a retry.
		if len(took)%len(correct) == 0 {
			time.Sleep(time.Second)
		}
		began, p := time.Now(), correct[len(took)%len(correct)]
		t.try("a receipt from "+p.name, func(ctx context.Context) error { return t.workload.sendNew(ctx, p.target, t.workload.newValue(r)) })
		took = append(took, time.Since(began))
	}
	slices.Sort(took)
	median := took[len(took)/2]
	text := fmt.Sprintf("the median latency is %v, which is %.1f delays", median, float64(median)/float64(link+disk))
	if t.note("%s", text); median > mostDelays*(link+disk) {
		t.violate("progress", "%s", text)
	}
}
