package soak

import (
	"testing"

	"abad/bft"
	"abad/ledger"
)

// A trial that needs nothing but the released program: nodes are killed, one, some or all at once.
func TestKillLoop(t *testing.T) {
	t.Parallel()
	total := tally{}
	runTrial(t, plan{seed: seed(t), roles: plainRoles(4), rules: bft.NewestRules, window: ledger.DefaultEpochs, rounds: 2, faults: []fault{killFault}}, false, total)
	t.Log(total)
}
