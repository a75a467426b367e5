package acs

import (
	"slices"
	"testing"

	"abad/aba"
	"abad/bft"
	"abad/rbc"
)

// AUX(0,1) goes out with READY only if f < 2. With more faulty nodes, those beside the
// proposer can make one node ready and no other. Then 1 never joins a bin, and the others
// wait for an AUX that counts.
func TestAuxGoesOutWithReadyOnlyIfOneNodeMayBeFaulty(t *testing.T) {
	for n, want := range map[int]bool{4: true, 6: true, 7: false, 10: false, bft.MaxNodes: false} {
		for _, suspected := range []bool{false, true} {
			c := setup{n: n}
			if suspected {
				c.bench.Add(1)
			}
			m := c.net().Nodes[0].(*Machine)
			var sent []bft.Envelope[Msg]
			for from := range bft.ID(m.cfg.Quorum.Echo()) {
				sent = append(sent, m.Handle(from+1, Msg{Slot: 1, RBC: rbc.Msg{Kind: rbc.Echo, Hash: bft.Sum(header(1))}}).Send...)
			}
			if !m.Slot(1).Readied {
				t.Fatalf("n = %d: no READY", n)
			}
			if aux := slices.ContainsFunc(sent, func(e bft.Envelope[Msg]) bool { return e.Msg.ABA.Kind == aba.Aux }); aux != want {
				t.Errorf("n = %d, suspected: %v: AUX with READY is %v, want %v", n, suspected, aux, want)
			}
		}
	}
}
