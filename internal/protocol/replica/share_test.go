package replica

import (
	"testing"

	"abad/batch"
	"abad/bft"
	"abad/coin/cointest"
	"abad/ledger"
	"abad/rbc"
)

// Under versions 0 to 2, an AUX goes out with READY, and counts only once all correct nodes have echoed a correct header.
// Nodes 1 and 2 know no shares, like release 0.4.0. Node 0 delays the header of node 1, and node 3 echoes it to node 2 alone.
func TestADelayedEchoDoesNotStopAnOldVersion(t *testing.T) {
	q, _ := bft.NewQuorum(4)
	for rules := range bft.NewestRules + 1 {
		var logs []*ledger.Machine
		var todo []func()
		var absorb func(bft.ID, ledger.Step)
		input := func(id bft.ID, in ledger.In) {
			step, err := logs[id].Input(in)
			if err != nil {
				t.Fatal(err)
			}
			absorb(id, step)
		}
		absorb = func(from bft.ID, step ledger.Step) {
			for _, e := range step.Send {
				for to := range q.IDs() {
					withheld := from == 3 && e.Msg.ACS.Slot == 1 && (to != 2 || e.Msg.ACS.RBC.Kind != rbc.Echo)
					if (e.To == to || e.To == bft.Everyone) && !withheld {
						todo = append(todo, func() { absorb(to, logs[to].Handle(from, e.Msg)) })
					}
				}
			}
			for _, out := range step.Out {
				if start, is := out.(ledger.StartTimeout); is {
					todo = append(todo, func() { input(from, ledger.TimedOut(start)) })
				}
			}
		}
		large := ledger.Hold{Digest: bft.Hash{1}, Author: 1, Values: make([]batch.Name, 51)}
		for id := range q.IDs() {
			c := ledger.Config{Quorum: q, Self: id, Rules: rules, Signer: cointest.Signers(4, q.Amplify(), 1)[id]}
			if id == 0 {
				c.Limits.Values = 320
			}
			logs = append(logs, ledger.New(c))
			input(id, large)
			input(id, ledger.Resume{})
		}
		for range 5 {
			for ; len(todo) > 0; todo = todo[1:] {
				todo[0]()
			}
			for id := range q.IDs() {
				if epoch := LacksHeaders(logs[id], q); epoch != 0 {
					input(id, ledger.Stalled{Epoch: epoch})
				}
			}
		}
		for id, log := range logs[:3] {
			if log.Height() == 0 {
				t.Errorf("version %d: node %d has no block", rules, id)
			}
		}
	}
}
