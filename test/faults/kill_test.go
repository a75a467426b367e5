package faults

import (
	"slices"
	"testing"
	"time"

	"abad/bft"
	"abad/ledger"
)

// A trial that needs nothing but the released program: nodes are killed, one, some or all at once.
func TestKillLoop(t *testing.T) {
	t.Parallel()
	p := plan{Seed: seed(t), Rules: bft.NewestRules, Window: ledger.DefaultEpochs, Pace: 15 * time.Millisecond}
	p.Nodes = slices.Repeat([]settings{{Role: plain, Delays: []time.Duration{0}}}, 4)
	for _, o := range slices.Concat(logClients.operations, topicClients.operations) {
		if o.kind != manyNamesKind {
			p.Load = append(p.Load, o.kind)
		}
	}
	for i := range uint64(2) {
		p.Rounds = append(p.Rounds, round{Steps: []step{{Fault: killFault.name, Seed: p.Seed + i, moment: moment{After: 5 * short}}}})
	}
	total := tally{}
	runProcesses(t, p, false, total)
	t.Log(total)
}
