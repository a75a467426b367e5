package exhaust

import (
	"testing"

	"abad/internal/sim/flp"
)

// One random round, in every order of deliveries and with every lie.
//
// Binding: once a correct node has sent its share, so that the adversary can know the
// coin, V = {0} and V = {1} are not both possible any more.
//
// Agreement: when a node decides v, no node can go on with another value.
//
// Progress: when everything is delivered, every node has sent its share. If it has the
// coin, it has decided or gone on.
//
// shares is the number of shares from other correct nodes that can arrive. With its own share, a
// node needs one to learn the coin. If none can arrive, the game ends at the coin.
func testRandomRound(t *testing.T, shares int) {
	first := Said(0)
	found := search(t, abaQuotients(t, flp.Common, shares), func(s State) string {
		first = s.Future // search visits the first state last
		if bad := abaBad(s); bad != "" {
			return bad
		}
		return abaStuck(s, shares)
	})
	// Both outcomes must exist. Otherwise binding would mean nothing.
	if first>>abaOn&3 != 3 {
		t.Errorf("of V = {0} and V = {1}, only %b is ever reached", first>>abaOn&3)
	}
	if shares > 0 && (first>>abaToss&3 == 0 || first>>abaDecide == 0) {
		t.Errorf("nobody tosses or nobody decides: %b", first)
	}
	if found.Quiet == 0 {
		t.Error("no state is quiet")
	}
}

// The same round where every node tosses for itself: whatever happens, nobody decides, and
// everybody goes on.
func testTossedRound(t *testing.T) {
	found := search(t, abaQuotients(t, flp.Local, 0), func(s State) string {
		if s.Any()>>abaDecide != 0 {
			return "a node decides by its own toss"
		}
		for _, said := range s.Said {
			if s.Quiet && said>>abaOn&3 == 0 {
				return "all is delivered, and a node has not gone on"
			}
		}
		return ""
	})
	if found.Quiet == 0 {
		t.Error("no state is quiet")
	}
}

func abaBad(s State) string {
	said, future := s.Any(), s.Future
	if said>>abaShare&1 != 0 && future>>abaOn&3 == 3 {
		return "a share is out, and both V = {0} and V = {1} can still come"
	}
	if said>>abaConf&3 == 3 {
		return "correct nodes have vals = {0} and vals = {1}"
	}
	for v := range 2 {
		if said>>(abaDecide+v)&1 != 0 && (future>>(abaOn+1-v)|future>>(abaToss+1-v)|future>>(abaDecide+1-v))&1 != 0 {
			return "a node decides, and another one can go on with the other value"
		}
	}
	return ""
}

func abaStuck(s State, shares int) string {
	for _, said := range s.Said {
		if s.Quiet && said>>abaShare&1 == 0 {
			return "all is delivered, and a node has not asked for the coin"
		}
		if s.Quiet && shares > 0 && said>>abaOn == 0 {
			return "all is delivered, and a node has neither gone on nor decided"
		}
	}
	return ""
}
