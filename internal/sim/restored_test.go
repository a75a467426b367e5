package sim

import (
	"cmp"
	"slices"
	"testing"

	"abad/internal/testing/statetest"
	"abad/internal/testing/tier"
	"abad/ledger"
)

// notStored has the fields of a replica that a restart does not bring back as they were. All others must be the same.
var notStored = []string{
	// What only sets the pace.
	"replica.Replica.peers", "replica.Replica.trip", "replica.Replica.silent", "replica.Replica.opened", "replica.Replica.last",
	"replica.Replica.alone", "replica.Replica.furthest", "replica.Replica.packed", "replica.Replica.pacer", "replica.Replica.phase",
	"replica.Replica.headers", "replica.Replica.timeouts", "replica.Replica.lateness", "replica.Replica.together", "replica.Replica.stragglers", "replica.Replica.signing",
	"ledger.Machine.leaders", "ledger.Machine.eager", "ledger.pool.changed", "ledger.held.since", "ledger.shares.charges",
	// What is on its way out, or asked for again.
	"replica.Replica.ready", "replica.Replica.synced", "replica.Replica.given", "replica.Replica.framed", "ledger.epoch.wanted",
	// What peers and the driver say again.
	"replica.Replica.answers", "replica.Replica.grown", "replica.Replica.unsealed", "ledger.Machine.up", "ledger.Machine.needed",
	"ledger.Machine.lagging", "ledger.joining.joined", "ledger.joining.began",
	"ledger.ending.own", "ledger.ending.names", "ledger.ending.epochs",
	"ledger.certificate.shares", "ledger.certificate.from", "ledger.certificate.bad", "ledger.certificate.combining",
	// What follows from headers and held batches, which are compared.
	"ledger.slot.missing", "ledger.slot.awaited", "ledger.slot.named", "ledger.pool.awaited",
	// The restored one has not resumed, because then it may say something new.
	"replica.Replica.replaying", "ledger.Machine.replaying",
	// What is compared by its meaning, see meaning.
	"ledger.memory.age", "ledger.taken.age", "ledger.taken.first", "ledger.memory.values", "ledger.Machine.opened", "ledger.pool.waiting",
	// Package decision has this test for itself.
	"replica.Replica.decisions",
}

func meaning(n *node) []any { return []any{n.r, n.m.StateDigest(), n.m.Open(), n.m.Waiting()} }

// Whenever a node has synced, the replica that a restart would make equals the one that runs: its past, its blocks
// and batches, and every vote of the epochs that have no certificate. Everything is drawn, also liars and eras.
func TestRestoredEqualsRanThrough(t *testing.T) {
	tier.Slow(t)
	var open, carried, silent, laterEra int
	for seed := range uint64(30) {
		o := Defaults(seed)
		if o.Nodes = 4; seed%10 == 0 {
			o.Eras = 2
		}
		w, d := newWorld(o, new(letters)), newDice(seed)
		w.synced = func(n *node) {
			if !n.correct() || n.m.CertifiedHeight() != n.disk.certified || !d.oneIn(16) {
				return
			}
			if slices.ContainsFunc(n.open, n.disk.holds) { // early values are stored before the replica hears of them
				return
			}
			if n.jumped > n.disk.certified+uint64(cmp.Or(w.plan.limits.Uncertified, ledger.MaxUncertified)) { // it has left epochs that a restart replays
				return
			}
			twin := restoredTwin(n)
			if diff := statetest.Diff(meaning(n), meaning(twin), notStored...); diff != "" {
				w.fail(Safety, "restored equals ran through", "node %d:\n%s", n.id, diff)
			}
			open += len(n.m.Open())
			laterEra += len(n.disk.ended)
			if height := n.disk.height(); height > 0 {
				carried += len(n.disk.blocks[height-1].Carried)
			}
			if n.r.Past().Silent > 0 {
				silent++
			}
		}
		if w.run(); w.broken != nil || w.failure != nil {
			t.Fatalf("%s: %v %v", o.Command(), w.broken, w.failure)
		}
	}
	if min(open, carried, silent, laterEra) == 0 {
		t.Errorf("the seeds are too tame: %d open epochs, %d carried names, %d silent nodes, %d ended eras", open, carried, silent, laterEra)
	}
}

// restoredTwin restarts a copy of the node.
func restoredTwin(n *node) *node {
	twin := &node{w: n.w, id: n.id, disk: *n.disk.clone()}
	twin.restore()
	twin.input(ledger.Clock{Now: n.told})
	twin.input(ledger.Join{Height: n.m.Joined()})
	// A share of a certificate is not stored, and may be all that the node has heard of an epoch.
	share := n.signer().Sign([]byte("any"))
	for e := n.disk.certified + 1; e <= n.w.windowOf(n); e++ {
		if n.m.Slots(e) != nil && twin.m.Slots(e) == nil {
			twin.m.Handle(n.place(n.id), ledger.Msg{Epoch: e, Cert: ledger.Cert{Block: share, Beacon: share}})
		}
	}
	return twin
}
