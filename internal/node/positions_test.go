package node

import (
	"slices"
	"testing"

	"abad/bft"
	"abad/net"
)

// A peer that has stopped answering is not asked for blocks, whatever it has reported.
func TestOnlyPeersThatAnswerAreAsked(t *testing.T) {
	p := unstarted(t).peers.positions
	p.answers = func(id bft.ID) bool { return id != 2 }
	p.set(1, net.Position{Committed: 9, Certified: 8})
	p.set(2, net.Position{Committed: 9, Certified: 9})
	p.set(3, net.Position{Committed: 9, Certified: 9})
	if proving, having := p.proving(9), p.having(9); !slices.Equal(proving, []bft.ID{3}) || !slices.Equal(having, []bft.ID{1, 3}) {
		t.Errorf("%v can prove the block, %v have it", proving, having)
	}
}

// The catch-up begins without a wait as soon as a correct peer has deleted the votes for the next block.
func TestMissedVotesWakeTheCatchUp(t *testing.T) {
	d := unstarted(t).driver
	for peer, want := range []int{0, 1} {
		d.peers.positions.set(bft.ID(peer+1), net.Position{Committed: 1, Certified: 1})
		if err := d.finishTick(); err != nil || len(d.catchUp.missed) != want {
			t.Errorf("%d peers have a certificate: woken %d times, want %d (%v)", peer+1, len(d.catchUp.missed), want, err)
		}
	}
}
