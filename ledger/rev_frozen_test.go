package ledger

import (
	"testing"

	"abad/aba"
	"abad/acs"
	"abad/bft"
)

// A node that has decided sees no stall. But under versions 0 to 2 its peers may still need its echo to decide.
func TestADecidedSlotGetsItsDelayedEcho(t *testing.T) {
	l := newLone(t, 4)
	l.w.under(2)
	l.sees(false, 1, 1, l.of(1, 51))
	for _, from := range []bft.ID{2, 3} {
		l.Handle(from, Msg{Epoch: 1, ACS: acs.Msg{Slot: 1, ABA: aba.Msg{Kind: aba.Decide, Values: aba.Zero}}})
	}
	if !l.known(1).slots[1].out() {
		t.Fatal("the slot is not decided")
	}
	if !l.vouched(1, 1) {
		t.Error("the header never gets its echo")
	}
}
